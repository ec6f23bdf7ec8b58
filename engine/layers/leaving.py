"""Declares the message that the command `leave` sends to a node, if its protocol has a rule for `Leave`."""

from typing import Annotated, NamedTuple

from engine.core.declare import NodeId

LEAVE_S = 1.0  # from the command until the node is switched off


class Leave(NamedTuple):
    """The node will be switched off in LEAVE_S seconds."""

    node: Annotated[int, NodeId("node")]
