"""Defines the requests and responses of the workbench, which loads the code from the editor."""

from pydantic import BaseModel, ConfigDict, Field

from backend.catalogue.protocols import Protocol

MAX_TEXT = 200_000


class Code(BaseModel):
    """A plug-in's file."""

    model_config = ConfigDict(extra="forbid")

    file: str = Field(pattern=r"^\w[\w .()-]{0,96}\.py$", description="its name, such as my-psvr.py")
    text: str = Field(max_length=MAX_TEXT)


class Mistake(BaseModel):
    """What is wrong at a line of the edited file, and what to do."""

    line: int
    message: str
    remedy: str
    detail: str = Field(description="Python's own error message, if it differs from the message")
    begins_with_name: bool = Field(
        default=False,
        description="whether the message begins with a name from the code, whose case must stay",
    )


class Printed(BaseModel):
    """The text of one call of `print`, and the line of the call."""

    line: int
    text: str


class Output(BaseModel):
    """What the loaded code has raised and printed."""

    mistake: Mistake | None = Field(description="the latest")
    printed: list[Printed] = Field(description="the latest, the oldest first")


class Loaded(Output):
    """The protocol of a file, or its error. After an error the previous code stays loaded."""

    protocol: Protocol | None
