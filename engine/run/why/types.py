"""Declares the JSON data that explains a publication's deliveries, and the origin of a value at a node."""

from typing import Annotated, Literal, NotRequired, TypedDict

from pydantic import Field

from engine.run.air.types import Air
from engine.run.code.types import CodePlace
from engine.run.intervals.types import Intervals


class WhyEntry(TypedDict):
    """An entry of a node's routing table, as it was when the node handled the publication."""

    node: str
    t: Annotated[float, Field(description="when that was")]
    key: Annotated[int, Field(description="the key with which to ask for the entry's origin")]
    columns: list[str]
    cells: list[str]
    wrong: Annotated[
        bool, Field(description="compared with what it should have been in the network of that moment")
    ]


class MessageHop(TypedDict):
    """A message to one receiver. Times are seconds after the answer's `t`."""

    message: Annotated[str, Field(description="its name")]
    sender: str
    receiver: Annotated[str | None, Field(description="null: a broadcast that is still in flight")]
    start: float
    end: float | None
    outcome: Annotated[
        str,
        Field(
            description="`delivered`, `duplicate`, `passed-on`, `ignored`, `on-its-way`, or the drop reason"
        ),
    ]
    parent: Annotated[int | None, Field(description="the hop that caused it; null: none of those listed")]


class WhyHop(MessageHop):
    """A hop of the publication."""

    positions: Annotated[
        list[int] | None, Field(description="on the ring: where it left from, and where it went")
    ]
    entry: Annotated[WhyEntry | None, Field(description="what decided this hop; null: that is not known")]
    rule: Annotated[
        CodePlace | None,
        Field(
            default=None,
            description="the line that sent it; null: routing forwarded it, or the file is not shown",
        ),
    ]


class WhyRow(TypedDict):
    """A subscriber. `title` and `text` say why it lacks the publication, or why its route is unknown or uncertain."""

    node: str
    state: Literal["on-its-way", "arrived", "kept", "missed"]
    t: Annotated[
        float | None, Field(description="when it arrived, in seconds after publishing; null: it has not")
    ]
    way: Annotated[
        list[int],
        Field(
            description="the hops of its route, by index; for a missed subscriber, as far as the publication came"
        ),
    ]
    stopped_at: NotRequired[
        Annotated[
            str | None,
            Field(default=None, description="the cause of a miss, as in the metric `missed_by`; else null"),
        ]
    ]
    kind: NotRequired[Annotated[str, Field(default="", description="the kind of reason")]]
    title: NotRequired[Annotated[str, Field(default="")]]
    text: NotRequired[Annotated[str, Field(default="")]]
    about: NotRequired[
        Annotated[list[str], Field(default=[], description="the other nodes that the reason is about")]
    ]
    entry: NotRequired[
        Annotated[WhyEntry | None, Field(default=None, description="the entry that decided it")]
    ]


class WhyBelief(TypedDict):
    """What a node believed, beside what was true. The truth is the value with which the replay succeeded."""

    layer: str
    variable: Annotated[str, Field(description="its name in the protocol's code")]
    label: Annotated[str, Field(description="the variable in words")]
    about: Annotated[str | None, Field(description="the node that the belief is about, if there is one")]
    believed: Annotated[str, Field(description="a short phrase, such as `b is at 1`")]
    truth: Annotated[str, Field(description="a short phrase, such as `b belongs at 7`")]
    tiles: NotRequired[
        Annotated[
            list[str],
            Field(default=[], description="the variable, the belief and the truth, without repeated words"),
        ]
    ]
    believed_positions: Annotated[list[int], Field(description="on the ring; empty for other values")]
    true_positions: list[int]
    since: Annotated[float | None, Field(description="when the node came to believe it; null: unknown")]
    until: Annotated[float | None, Field(description="when the node stopped believing it; null: not yet")]


class WhyCorrection(TypedDict):
    """A change to the run with which the publication gets further in a replay."""

    kind: Annotated[
        Literal["message", "state", "command"],
        Field(
            description="a lost or withheld message arrives, a node's state is corrected, or a command is left out or "
            "made earlier"
        ),
    ]
    t: float
    node: Annotated[str, Field(description="the sender of the message, or the node that was corrected")]
    to: Annotated[str | None, Field(description="the node that got no copy from it; null: unknown")]
    text: Annotated[str, Field(description="what went wrong, as a sentence")]
    beliefs: Annotated[list[WhyBelief], Field(description="the values that were corrected")]


class WhyStep(TypedDict):
    """A moment on the way from a fault to a missed delivery."""

    kind: Literal["fault", "belief", "omitted", "misdirected", "lost", "observed", "learns"]
    t: float
    title: Annotated[str, Field(description="a few words, without a full stop")]
    text: str
    nodes: Annotated[list[str], Field(description="the nodes to mark; the first node acts")]
    link: Annotated[list[str] | None, Field(description="the two ends of the link to mark, sender first")]


class WhyCause(TypedDict):
    """Why one subscriber lacks the publication. Times are those of the run."""

    subscriber: str
    sentence: Annotated[str, Field(description="says `because` only if the cause is confirmed")]
    also: NotRequired[
        Annotated[list[str], Field(default=[], description="the other subscribers that the sentence names")]
    ]
    confirmed: Annotated[
        bool, Field(description="whether the subscriber receives it in a replay with the corrections")
    ]
    note: Annotated[str, Field(description="how the cause was confirmed, or why it was not")]
    node: Annotated[
        str, Field(description="the node that decided, or the last node that was seen to have it")
    ]
    t: Annotated[float, Field(description="the deciding moment")]
    link: Annotated[
        list[str] | None, Field(description="the ends of the link of the lost, misdirected or omitted copy")
    ]
    belief: Annotated[WhyBelief | None, Field(description="of the deciding node; null for a loss")]
    steps: Annotated[list[WhyStep], Field(description="in the order of time; at least one")]
    deciding_step: Annotated[int, Field(description="the index of the step at the deciding moment")]
    corrections: Annotated[
        list[WhyCorrection], Field(description="in the order of time; empty unless confirmed")
    ]


class WhyNetwork(TypedDict):
    """The positions of the nodes and their links at the time of a publication."""

    ids: list[str]
    x: list[float]
    y: list[float]
    links: Annotated[
        list[int], Field(description="two node indices for each link, including the failed links")
    ]
    absent: Annotated[
        list[int], Field(description="the indices of nodes that had been removed, or were added later")
    ]


class Why(TypedDict):
    """What became of a publication."""

    id: str
    channel: Annotated[str, Field(description="the channel, or the content in words")]
    t: float
    node: str
    until: Annotated[float, Field(description="the virtual time up to which this is known")]
    expected: int
    out_of_reach: Annotated[int, Field(description="how many other subscribers there were")]
    ring: Annotated[int | None, Field(description="how many positions the ring had; null: there was none")]
    failed_nodes: Annotated[list[str], Field(description="the nodes that were switched off at time `t`")]
    failed_links: Annotated[
        list[list[str]],
        Field(description="the two ends of each link that was cut at time `t`, in at least one direction"),
    ]
    network: WhyNetwork
    rows: Annotated[
        list[WhyRow],
        Field(
            description="first the subscribers that missed it, then those still waiting, then the "
            "rest from slowest to fastest"
        ),
    ]
    hops: Annotated[list[WhyHop], Field(description="in the order in which they ended")]
    air: NotRequired[Annotated[Air | None, Field(default=None, description="the publication's frames")]]
    intervals: NotRequired[
        Annotated[Intervals | None, Field(default=None, description="the publication's copies on the ring")]
    ]
    cause: NotRequired[
        Annotated[
            WhyCause | None,
            Field(
                default=None, description="for the `subscriber` of the request, unless it has the publication"
            ),
        ]
    ]


class OriginMessage(TypedDict):
    """A message that led to a value that a node shows. A multi-hop message has one entry per hop."""

    name: str
    sender: str
    receiver: str
    sent: float
    received: float


class Origin(TypedDict):
    """Which node or command set a value that a node shows, and what caused that."""

    t: Annotated[float, Field(description="since when the node shows it")]
    text: Annotated[str, Field(description='the answer in words; goes on from "At 58.2 s" unless t is 0')]
    messages: Annotated[
        list[OriginMessage], Field(description="the messages that led to the value, the latest first")
    ]


class LayerMessages(TypedDict):
    """The messages that nodes sent in one layer during a period."""

    t: float
    until: Annotated[
        float, Field(description="all messages that arrived or were lost before this time are listed")
    ]
    hops: Annotated[list[MessageHop], Field(description="in the order in which they ended")]
