"""This variant of the spanning tree skips most periods at restless nodes. Stabilises: yes, since they become calm."""

from dataclasses import replace
from typing import Protocol

from engine.core.declare import Net
from engine.layers.motion import MOTION, MotionState, takes_turn
from engine.layers.neighbourhood import NEIGHBOURHOOD
from engine.layers.spanning_tree import SPANNING_TREE, TreeState, beacon


class QuietTreeState(TreeState, MotionState, Protocol):
    """A stack with the motion layer and the spanning tree."""


def beacon_in_turn(st: QuietTreeState, net: Net, v: int) -> None:
    """Run the tree's `beacon` rule, unless v is restless and skips this period."""
    if takes_turn(st, net, v):
        beacon(st, net, v)


LAYERS = (NEIGHBOURHOOD, MOTION, replace(SPANNING_TREE, every={beacon_in_turn: "beacon_s"}))
