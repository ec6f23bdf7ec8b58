"""Defines the messages that open, check and close a connection, and the general replies to a request."""

from typing import Literal

from pydantic import Field

from backend.errors import ProblemKind, Searched
from backend.live.wire.base import Outgoing, Ref, Short, Strict
from engine.documents.field_types import if_set

VERSION = 1


class Hello(Strict):
    """The first message of a connection. With the owner's token the viewer is an owner, and without it a watcher."""

    type: Literal["hello"]
    v: int = Field(description="the version of this protocol, 1")
    token: Short | None = None
    pieces: bool = Field(
        default=False, description="send messages and frames of more than about 16 kB as `pieces`"
    )
    air: bool = Field(default=False, description="describe the latest publications in `air` and `intervals`")
    client: Short | None = Field(
        default=None,
        description="a random secret that stays the same when the client reconnects; the server then closes the "
        "client's earlier connection",
    )


class More(Strict):
    """Ask for the next description that `deferred` has announced."""

    type: Literal["more"]


class Ping(Strict):
    """Check that the connection is alive. The server answers with `pong`."""

    type: Literal["ping"]
    ref: Ref


class Deferred(Outgoing):
    """Descriptions of earlier publications are waiting. Send `more` to get the next description."""

    type: Literal["deferred"] = "deferred"
    left: int = Field(description="how many are waiting; 0: the viewer has all of them")


class Done(Outgoing):
    """The command with this `ref` was applied."""

    type: Literal["done"] = "done"
    ref: int
    index: int = Field(
        description="the command's index in the scenario's events; after `fork`, `undo`, `redo` and `switch`, the"
        " first index at which the scenario has changed"
    )


class ErrorMessage(Outgoing):
    """A request was refused."""

    type: Literal["error"] = "error"
    ref: int | None = Field(
        description="null if the message had no `ref`, or if the run has paused because a command in its scenario"
        " cannot be applied"
    )
    path: str
    value: str
    allowed: str
    message: str
    kind: ProblemKind | None = if_set("only for errors on which clients act")
    searched: Searched | None = if_set("only if `find` has found nothing")


class Bye(Outgoing):
    """The server is about to close the connection."""

    type: Literal["bye"] = "bye"
    message: str
    code: int = Field(description="the close code that follows")


class Pieces(Outgoing):
    """The next binary messages are the pieces of one long message or frame. They show that a slow link still works."""

    type: Literal["pieces"] = "pieces"
    size: int = Field(description="the bytes of all pieces together")
    is_text: bool = Field(description="true: a message in UTF-8; false: a frame")


class Pong(Outgoing):
    """Answers `ping`."""

    type: Literal["pong"] = "pong"
    ref: int


class Close:
    """Close codes (RFC 6455 §7.4; 4000 and up are this protocol's own)."""

    GOING_AWAY = 1001
    UNSUPPORTED = 1003
    TOO_BIG = 1009
    MISTAKE = 1011
    RESTARTING = 1012
    FULL = 1013
    NO_HELLO = 4000
    VERSION = 4001
    TOKEN = 4003
    UNKNOWN_SESSION = 4004
    TOO_SLOW = 4008
    GARBAGE = 4010
    ENDED = 4011
