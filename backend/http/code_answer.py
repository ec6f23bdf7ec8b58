"""The source of a protocol, and what its rules did in a step."""

from typing import Literal

from pydantic import BaseModel, Field


class SourceFile(BaseModel):
    """A file of a protocol or of one of its layers."""

    file: str = Field(description="such as `engine/protocols/psvr.py`; for a plug-in, only the file's name")
    text: str
    layers: list[str] = Field(description="titles of the layers whose rules begin here")


class ProtocolSource(BaseModel):
    """The code that a protocol runs."""

    files: list[SourceFile] = Field(description="the protocol's own first, then its layers from the top down")
    note: str = Field(description="why the protocol's own file is missing; empty if the file is present")


class CodePlace(BaseModel):
    """A line in a file of the protocol's source; the first is 1."""

    file: str
    function: str
    line: int


class FileLines(BaseModel):
    """The lines of a file that ran. A statement counts with all its lines."""

    file: str
    lines: list[int] = Field(description="ascending")


class FieldValue(BaseModel):
    """A field of a message."""

    name: str
    value: str = Field(description="the value as the code sees it, followed by its meaning, such as `2 (c)`")


class MessageValue(BaseModel):
    """A message with its fields."""

    name: str
    fields: list[FieldValue]


class RuleOutput(BaseModel):
    """A call of `net` by a rule."""

    how: Literal["broadcast", "unicast", "send", "forward", "after", "deliver"]
    to: str | None = Field(description="a node's id; null: all neighbours, or the node itself")
    message: MessageValue = Field(description="for `deliver`: the channel and the publication")
    place: CodePlace | None = Field(description="null: not in a file that is shown")


class VariableChange(BaseModel):
    """An entry of the node's state that a rule has changed. Values have the same notation as message fields."""

    name: str = Field(description="as in the code, such as `st.flood.seen[v][0]`")
    label: str = Field(description="in words, with the neighbour or channel that the entry is for")
    old: str
    new: str


class RuleCall(BaseModel):
    """One node has handled one event."""

    node: str
    cause: Literal["message", "timer", "command", "own-message", "returned"] = Field(
        description="`own-message`: from `net.after`; `returned`: nobody acknowledged it"
    )
    sender: str | None = Field(description="the neighbour that the message came from, or was meant for")
    message: MessageValue | None = Field(description="null: a timer")
    rule: CodePlace | None = Field(
        description="where it begins; null: not in a file that is shown, or the node only forwarded"
    )
    lines: list[FileLines] = Field(description="in the order in which the files were entered")
    outputs: list[RuleOutput]
    more_outputs: int = Field(description="how many are left out")
    changes: list[VariableChange]
    more_changes: int


class StepTrace(BaseModel):
    """The rules that ran in the latest step or command; otherwise, those of all events at exactly the time shown."""

    t: float
    events: int = Field(description="as in the socket's `run` message: the moment that this is about")
    commands: list[str] = Field(description="`do` of the commands that took effect")
    calls: list[RuleCall] = Field(description="in order; empty: no rule ran, as when a message is lost")
    more_calls: int = Field(description="how many are left out")
