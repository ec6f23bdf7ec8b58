"""Defines the requests with which a client controls time, changes the scenario, debugs, and chooses what it sees."""

from typing import Annotated, Any, Literal

from pydantic import Field

from backend.live.wire.base import Outgoing, Ref, Short, Strict
from backend.live.wire.radio_use import Tint

MIN_SPEED, MAX_SPEED = 0.1, 100.0
MAX_COMPARED = 3


class Play(Strict):
    """Let virtual time pass."""

    type: Literal["play"]


class Pause(Strict):
    """Stop virtual time."""

    type: Literal["pause"]


class Seek(Strict):
    """Show another moment of the run to everybody; the run itself stays as it is."""

    type: Literal["seek"]
    t: Annotated[float, Field(ge=0)] | None = Field(
        description="the time to show; null, or a time in the future, returns to the present"
    )


class Until(Strict):
    """Run until this next happens, then pause."""

    type: Literal["until"]
    what: Literal["layer", "receive", "miss", "time"] = Field(
        description="a layer becomes incorrect, a node gets a publication, a publication misses "
        "a subscriber, or time t is reached"
    )
    name: Short = Field(default="", description="the name of the layer, or the id of the node")
    t: Annotated[float, Field(ge=0)] = Field(default=0, description="virtual time")


class Speed(Strict):
    """Set how fast virtual time passes."""

    type: Literal["speed"]
    value: Annotated[float, Field(ge=MIN_SPEED, le=MAX_SPEED, description="virtual seconds a second")]


class Step(Strict):
    """Pause, then advance by one engine event, one round (every live node's timers fire) or one second."""

    type: Literal["step"]
    what: Literal["event", "round", "second"]
    back: bool = Field(default=False, description="towards the past")


Lines = dict[Annotated[str, Field(max_length=300)], Annotated[list[int], Field(max_length=2000)]]


class Breakpoints(Strict):
    """From now on, pause the run after each event in which a rule executes one of these lines.

    Breakpoints never change the digest, and end with the connection.
    """

    type: Literal["breakpoints"]
    lines: Lines = Field(max_length=50, description="as in `find`; without a file, there are no breakpoints")
    node: Short | None = Field(default=None, description="as in `find`")
    run: Annotated[int, Field(ge=0)] = Field(default=0, description="as in `find`")


class Find(Strict):
    """Pause, and go to the next or previous event in which a rule executes one of these lines or sends this message.

    The search covers at most 300 s ahead and 3 s of CPU time, and also stops at a rule that raises an error. The reply is
    `done`, or an `error` if nothing matches or a later `find` replaces it.
    """

    type: Literal["find"]
    ref: Ref
    lines: Lines = Field(
        default={}, max_length=50, description="line numbers by file; an empty list means any line"
    )
    sends: Short | Annotated[list[Short], Field(max_length=256)] | None = Field(
        default=None, description="the name of a message, or several names"
    )
    node: Short | None = Field(
        default=None, description="the id of the node that runs the rule; null: any node"
    )
    back: bool = Field(default=False, description="towards the past")
    from_s: Annotated[float, Field(ge=0)] | None = Field(
        default=None, description="the virtual time at which the search begins; null: the moment shown"
    )
    from_events: Annotated[int, Field(ge=0)] | None = Field(
        default=None,
        description="with `from_s`: the number of events up to the end of the step at which it begins",
    )
    run: Annotated[int, Field(ge=0)] = Field(
        default=0, description="0: the session's run; 1 and up: a compared run"
    )


class Command(Strict):
    """A scenario event without `t`: takes effect now and is appended to the document.

    If a past time is shown, it first starts a new branch there.
    """

    type: Literal["command"]
    ref: Ref
    event: dict[str, Any]
    seq: Annotated[int, Field(ge=0)] | None = Field(
        default=None,
        description="for a command on a message in flight: its `seq` in the list, from which the server sets `nth`",
    )


class Fork(Strict):
    """Continue from the moment shown, without the commands given after it. The run so far is kept as a branch."""

    type: Literal["fork"]
    ref: Ref


class Undo(Strict):
    """Remove the latest command from the scenario and return to the moment before it, or take back a fork.

    A command that was given in the past is taken back together with its fork.
    """

    type: Literal["undo"]
    ref: Ref


class Redo(Strict):
    """Return to the branch and time at which the latest undo was requested."""

    type: Literal["redo"]
    ref: Ref


class Switch(Strict):
    """Change to another branch. The run so far is kept as a branch."""

    type: Literal["switch"]
    ref: Ref
    branch: int = Field(description="its id")


class Rename(Strict):
    """Name a branch, which may be the current branch."""

    type: Literal["rename"]
    branch: int
    name: Annotated[str, Field(max_length=60)]


class Delete(Strict):
    """Delete a branch permanently."""

    type: Literal["delete"]
    branch: int


class Compare(Strict):
    """Simulate exactly these runs alongside the session's own run.

    A run that the server cannot simulate has no track, but stays in the scenario and counts towards the limit.
    """

    type: Literal["compare"]
    ref: Ref
    runs: Annotated[
        list[dict[str, Any]],
        Field(max_length=MAX_COMPARED, description="`compare` of a scenario: protocol, radio"),
    ]


class Select(Strict):
    """Ask for `inspect` messages about this node, until another one is selected."""

    type: Literal["select"]
    node: Short | None = Field(description="id")
    channel: Short | None = Field(None, description="whose routing table to send")


class Show(Strict):
    """Choose what to stream besides the publications and subscriptions in flight and their losses."""

    type: Literal["show"]
    messages: Annotated[list[Short], Field(max_length=64, description="names: these in flight, and lost")]
    losses: bool = Field(False, description="also show every message that the radio loses")
    totals: bool = Field(False, description="send `radio-use` messages")
    tint: Tint | None = Field(None, description="also send the value of this metric for each node")
    towards: Short | None = Field(None, description="the id of the subscriber for `next_hops` in `routes`")
    entries: Short | None = Field(None, description="the channel for `ring` in `routes`")


class Link(Strict):
    """Ask for a share link to the moment shown. Answered by `linked`."""

    type: Literal["link"]


class Linked(Outgoing):
    """The answer to `link`, with the share link."""

    type: Literal["linked"] = "linked"
    fragment: str = Field(
        description="a share link's part after `#`; it has no digest at 0 s, or directly after a step or command"
    )
