"""Defines the updates that tell an engine which mobile nodes are in radio range of each other."""

from typing import Any, NamedTuple


class SlotChange(NamedTuple):
    """Assigns a slot of `node` to the neighbour `peer`, whose slot for `node` is `back`. A free slot has `peer == node`."""

    node: int
    slot: int
    peer: int
    back: int


class Reach(NamedTuple):
    """The current links of mobile nodes, as flat arrays with one entry per slot, ordered by node.

    The neighbour in a slot may be out of reach at present. Broadcasts go only to the neighbours in reach.
    """

    near: Any  # whether the node behind the slot is in reach
    works: Any  # the same, unless a command has failed the link
    mean_mw: Any  # the mean power that arrives at the node behind the slot
    signal_mw: Any  # the mean power for each ordered pair of different nodes
    changes: list[SlotChange]  # since the previous update
