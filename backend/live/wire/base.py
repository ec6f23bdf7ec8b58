"""Defines the base classes of all messages, and the field types and limits that several groups of messages share."""

from typing import Annotated

from pydantic import BaseModel, ConfigDict, Field

MAX_SENDS = 4_000
Short = Annotated[str, Field(max_length=200)]
Ref = Annotated[int, Field(ge=0, le=2**53 - 1, description="chosen by the browser, repeated in the answer")]


class Strict(BaseModel):
    """A model that refuses unknown fields, and does not convert values of the wrong type."""

    model_config = ConfigDict(extra="forbid", strict=True)


class Outgoing(BaseModel):
    """A message from the server."""

    model_config = ConfigDict(extra="forbid")
