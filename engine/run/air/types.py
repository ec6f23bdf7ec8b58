"""Declares the JSON data that describes a publication's frames.

Nodes are indices into the world, and times are virtual seconds since the start of the run. A frame is named by its index
in `Air.frames`. The lists only grow and their items never change, so a live session sends each item once.
"""

from typing import Annotated, NotRequired, TypedDict

from pydantic import Field


class AirWoken(TypedDict):
    """A sleeping radio wakes during a transmission, and stays on to receive a copy."""

    node: int
    start: float
    end: float


class AirSleep(TypedDict):
    """When sleeping radios wake."""

    interval_s: float
    check_s: Annotated[float, Field(description="how long a radio listens if nobody sends")]
    wake_ups: Annotated[list[float], Field(description="by node: its first wake-up from the publication on")]
    off: Annotated[
        list[int], Field(description="the nodes that were switched off when the description began")
    ]


class AirFrame(TypedDict):
    """One transmission. Each retry and each fragment is another frame."""

    sender: int
    to: Annotated[int, Field(description="-1: a broadcast")]
    start: float
    end: Annotated[float, Field(description="without air time, when it is first due to arrive")]
    message: Annotated[str, Field(description="its name; empty: the radio's own acknowledgement (ACK)")]
    is_other: Annotated[bool, Field(description="it is other traffic, which caused a wait or a loss")]
    retry: Annotated[int, Field(description="0: the first attempt")]
    fragment: Annotated[int, Field(description="0: the whole message, or its first fragment")]
    woken: NotRequired[
        Annotated[
            list[AirWoken],
            Field(
                description="the sleeping neighbours that wake while the frame is repeated",
                json_schema_extra={"x-optional": True},
            ),
        ]
    ]


class AirReception(TypedDict):
    """The nodes that got the publication from a frame at one time."""

    frame: int
    t: float
    first: Annotated[list[int], Field(description="the nodes for which it was the first copy")]
    again: Annotated[list[int], Field(description="the nodes that already had a copy")]


class AirRival(TypedDict):
    """A frame that overlapped a lost frame. Its sender may be the receiver, which cannot listen while it sends."""

    frame: int
    dbm: Annotated[float | None, Field(description="its power at the receiver; null: unknown")]
    is_hidden: Annotated[
        bool, Field(description="the earlier frame was too weak for the carrier sense of the later sender")
    ]


class AirLoss(TypedDict):
    """A node has missed a frame, or the acknowledgement of its own frame.

    The drop of a message repeats the loss of the attempt or fragment that caused it.
    """

    frame: Annotated[int, Field(description="-1: the sender's radio gave up before sending")]
    sender: int
    node: int
    t: float
    reason: Annotated[str, Field(description="a drop reason, such as `collision`")]
    is_final: Annotated[
        bool, Field(description="it is a drop in the trace; false: only an attempt, a fragment or an ACK")
    ]
    dbm: Annotated[float | None, Field(description="the frame's power at the node; null: unknown")]
    rivals: Annotated[
        list[AirRival],
        Field(description="of a collision: the node's own frame, then the strongest; at most eight"),
    ]
    judged: NotRequired[
        Annotated[
            list[float],
            Field(
                description="the start and the end of the copy that a sleeping radio tried to receive",
                json_schema_extra={"x-optional": True},
            ),
        ]
    ]
    locked_on: NotRequired[
        Annotated[
            int,
            Field(
                description="of an IEEE 802.15.4 collision: the frame that the node last followed; -1: no listed frame",
                json_schema_extra={"x-optional": True},
            ),
        ]
    ]


class AirWait(TypedDict):
    """A node that had the publication found the channel busy."""

    node: int
    t: float
    frame: Annotated[int, Field(description="the strongest frame on the air there")]


class AirSilence(TypedDict):
    """A node's first call of `withhold`. The node may have sent the publication before, or may send it later."""

    node: int
    t: float
    frame: Annotated[int, Field(description="the latest frame that it had received; -1: none")]
    reason: Annotated[str, Field(description='a clause that can follow "because"')]


class Air(TypedDict):
    """The frames of one publication, and what became of them. Its own frames are in the order of their start."""

    number: int
    t: float
    node: Annotated[int, Field(description="the publisher")]
    has_air_time: Annotated[bool, Field(description="whether frames occupy a shared medium")]
    capture_db: Annotated[
        float | None,
        Field(description="how much stronger than its rivals a frame must be; null: no fixed threshold"),
    ]
    frames: list[AirFrame]
    receptions: list[AirReception]
    losses: list[AirLoss]
    waits: list[AirWait]
    silences: list[AirSilence]
    left_out: Annotated[int, Field(description="the number of further messages, beyond the limit")]
    sleep: NotRequired[
        Annotated[
            AirSleep,
            Field(
                description="only if the radios sleep; a live session sends it once",
                json_schema_extra={"x-optional": True},
            ),
        ]
    ]
