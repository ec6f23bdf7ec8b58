"""The spanning tree, in which restless nodes leave out most periods. Stabilises: yes, since they become calm."""

from dataclasses import replace
from typing import Protocol

from engine.core.declare import Net
from engine.layers.motion import MOTION, MotionState, takes_turn
from engine.layers.neighbourhood import NEIGHBOURHOOD
from engine.layers.spanning_tree import SPANNING_TREE, TreeState, beacon


class QuietTreeState(TreeState, MotionState, Protocol):
    """A stack with these layers."""


def beacon_in_turn(st: QuietTreeState, net: Net, v: int) -> None:
    if takes_turn(st, net, v):
        beacon(st, net, v)


LAYERS = (NEIGHBOURHOOD, MOTION, replace(SPANNING_TREE, every={beacon_in_turn: "beacon_s"}))
