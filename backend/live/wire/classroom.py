"""Defines the messages between a presenter and the audience: the pointer, the view, the next session and polls."""

from typing import Annotated, Literal

from pydantic import Field

from backend.live.wire.base import Outgoing, Ref, Short, Strict

Pane = Annotated[
    Literal["network", "both", "overlay"] | None,
    Field(description="whether the owner sees the map, the protocol's structure or both; null: the default"),
]


class Point(Strict):
    """Where the owner points while presenting: in the network's coordinates; both null: nowhere."""

    type: Literal["point"]
    x: float | None
    y: float | None
    node: Short | None = Field(default=None, description="the id of the node at that point, if any")


Box = Annotated[list[float], Field(min_length=4, max_length=4, description="left, top, right, bottom")]

Selected = Annotated[
    list[Short], Field(max_length=2, description="the id of the selected node, or the ends of the link")
]


class ShownStep(Strict):
    """The step of a lesson that the owner shows. Watchers get its text from GET /api/lessons/{name}."""

    name: Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,100}$", description="of the lesson")]
    step: Annotated[int, Field(ge=1, le=1_000, description="1 is the first")]
    has_run: bool = Field(description="whether the step has run, so that its result is shown")
    solved_with: Short | None = Field(
        default=None, description="the result, such as `1 fault`, if the run has solved the step's challenge"
    )


class Look(Strict):
    """What the owner sees. `box` is the part of the network on the map, in its coordinates; null: all of it."""

    type: Literal["look"]
    box: Box | None
    pane: Pane = None
    selected: Selected = Field(default=[])
    lesson: ShownStep | None = None


class Follow(Strict):
    """Whether a watcher's map follows the owner's map. It follows until the watcher moves it."""

    type: Literal["follow"]
    value: bool


class Lead(Strict):
    """The owner goes on in another session, and watchers should come along."""

    type: Literal["lead"]
    session: Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,64}$")]
    ref: Ref | None = Field(
        default=None,
        description="if it is given, the server replies with `done`, and leads nobody on if the owner has since "
        "connected again",
    )


class Ask(Strict):
    """Ask all watchers a question, which replaces any earlier question."""

    type: Literal["ask"]
    question: Annotated[Short, Field(min_length=1)]
    about: Literal["link", "node", "option"] = Field(description="what an answer is")
    options: Annotated[list[Short], Field(max_length=8)] = Field(default=[])


class ReopenPoll(Strict):
    """Open a poll again that a restart of the server has lost. Ignored if the session has had a poll since then."""

    type: Literal["reopen-poll"]
    poll: Short = Field(description="its id")
    asked: Ask


class Vote(Strict):
    """Answer the question. This replaces an earlier answer of the same voter.

    Repeat the vote on each new connection; it counts only once.
    """

    type: Literal["vote"]
    poll: Short = Field(description="its id")
    voter: Short = Field(description="random, and new for each poll; it outlasts a lost connection")
    answer: Annotated[
        list[Short], Field(max_length=2, description="an option, a node id, or the ends of a link")
    ]
    serial: Annotated[int, Field(ge=0, le=2**53 - 1)] = Field(
        default=0,
        description="grows with each change of the answer, so that a delayed vote replaces no later vote",
    )
    ref: Ref | None = Field(default=None, description="if it is given, the server replies with `voted`")


class ClosePoll(Strict):
    """Take no more answers, and show them to everybody."""

    type: Literal["close-poll"]
    forget: bool = Field(default=False, description="remove question and answers instead")


class Pointed(Outgoing):
    """Where the owner points, for everybody else."""

    type: Literal["pointed"] = "pointed"
    x: float | None
    y: float | None
    node: str | None = Field(default=None, description="as in `point`")


class Looked(Outgoing):
    """What the owner sees, for watchers: see `Look`."""

    type: Literal["looked"] = "looked"
    box: Box | None
    pane: Pane = None
    selected: Selected = Field(default=[])
    lesson: ShownStep | None = None


class Led(Outgoing):
    """For watchers: the owner has gone on in another session."""

    type: Literal["led"] = "led"
    session: str


class Tally(Outgoing):
    """The number of votes for one answer."""

    answer: list[str]
    votes: int


class Poll(Outgoing):
    """A question to all watchers."""

    id: str
    asked: Ask
    votes: int = Field(description="only the owner is told of each new one")
    result: list[Tally] | None = Field(description="the most frequent first; null: it still takes answers")
    waiting: int = Field(
        default=0,
        description="the connected watchers who have not answered; only the owner is told of each change",
    )


class Polled(Outgoing):
    """The poll was opened, changed or removed."""

    type: Literal["polled"] = "polled"
    poll: Poll | None


class Voted(Outgoing):
    """Answers a `vote` that has a `ref`, even if the poll has ended."""

    type: Literal["voted"] = "voted"
    ref: int
    state: Literal["open", "closed", "replaced", "lost"] = Field(
        description="of the poll. replaced: other polls have followed, and its answers are no longer known; lost: the "
        "session has had no poll since it was last loaded"
    )
    answer: list[str] | None = Field(
        description="this voter's answer that counts; null: none does, or the poll was replaced or lost"
    )
