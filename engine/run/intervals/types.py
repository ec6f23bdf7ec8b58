"""Declares the JSON data that describes a publication's copies on the virtual ring.

Nodes are indices into the world, and times are virtual seconds. A copy is named by its index in `Intervals.copies`. An
interval runs clockwise from `start` to `end`, and excludes both; equal ends mean the whole ring. The lists only grow and
their items never change, so a live session sends each item once.
"""

from typing import Annotated, Literal, TypedDict

from pydantic import Field


class Jump(TypedDict):
    """A position of a neighbour, as the sender of a copy knew it, to which the sender did not send that copy."""

    node: int
    position: int
    why: Annotated[
        Literal["shorter", "beyond", "barred", "off-path", "failed", "farther"],
        Field(
            description="`shorter`: the goal is farther; `beyond`: it would pass the sender's next subscriber; "
            "`barred`: it uses a tree link, which `shortcuts = non-tree` forbids; "
            "`off-path`: it leaves the tree's path to the next subscriber, which `shortcuts = on-path` forbids; "
            "`failed`: an earlier attempt to that node has failed; "
            "`farther`: it was allowed, and is farther than the goal"
        ),
    ]


class RingCopy(TypedDict):
    """A copy that jumps from the position `start` to `goal`, and must serve the interval from `start` to `end`."""

    t: float
    sender: int
    receiver: int
    start: int
    goal: int
    end: int
    parent: Annotated[
        int, Field(description="the copy that its sender had received; -1: the publisher sent it")
    ]
    replaces: Annotated[int, Field(description="the lost copy that it repeats, or -1")]
    length: Annotated[int, Field(description="the length of the ring, as the sender believed")]
    next: Annotated[int, Field(description="the next subscriber after `start` in the sender's table, or -1")]
    jumps: Annotated[
        list[Jump], Field(description="the alternatives in its interval that are nearest to the goal")
    ]
    more_jumps: Annotated[int, Field(description="the number of further alternatives")]
    is_farthest: Annotated[
        bool, Field(description="the goal is the farthest allowed position that does not pass `next`")
    ]
    fault: Annotated[
        Literal["", "goal-outside", "left", "overlap"],
        Field(
            description="`left`: its interval leaves what remains of its parent's interval after the parent's goal; "
            "`goal-outside`: its goal is not in its interval; `overlap`: its interval overlaps that of an earlier copy "
            "with the same parent; empty: it is correct"
        ),
    ]
    passed: Annotated[
        list[int],
        Field(description="the positions of the subscribers without the publication that it jumps over"),
    ]


class CopyEnd(TypedDict):
    """What has become of the copy `index`."""

    index: int
    t: float
    fate: Annotated[
        Literal["received", "delivered", "duplicate", "lost"],
        Field(description="`received`: it has arrived, and was not delivered"),
    ]
    cause: Annotated[
        int,
        Field(
            description="for a duplicate, the first copy with a `fault` on the routes of both deliveries; or -1"
        ),
    ]


class Gap(TypedDict):
    """An interval that `node` had to serve, and into which it has sent no copy, or which it floods after a loss."""

    t: float
    node: int
    parent: Annotated[int, Field(description="the copy that the node had received; -1: it is the publisher")]
    start: int
    end: int
    replaces: Annotated[int, Field(description="the lost copy whose interval the node floods instead, or -1")]
    missed: Annotated[
        list[int],
        Field(description="the positions in it of the subscribers that did not have the publication"),
    ]
    is_flooded: Annotated[bool, Field(description="the node has broadcast the publication instead")]


class Intervals(TypedDict):
    """The copies of a publication on the ring. The description fits only a picture of the ring `owners`."""

    number: int
    t: float
    node: int
    owners: Annotated[
        list[int],
        Field(
            description="by position of the publisher's ring at time `t`: its node; -1: none, or several nodes"
        ),
    ]
    copies: list[RingCopy]
    ends: list[CopyEnd]
    gaps: list[Gap]
    left_out: Annotated[
        int,
        Field(description="the further copies: beyond 1,000, outside the ring, or caused by a forged copy"),
    ]
