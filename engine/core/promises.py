"""Defines the promises that a protocol can make. `ringcast check` tests each promise, and the documentation lists them."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

CHECKED_NODES = 24
"""The checker's largest networks. A protocol's times hold up to this size."""


class Promise(StrEnum):
    """A kind of fault or change that a protocol guarantees to cope with.

    After it, and a settling time, each publication reaches each connected subscriber exactly once, and no other node.
    """

    QUIET = "quiet"
    BURST = "burst"
    CHURN = "churn"
    LINK_FAILS = "link-fails"
    ONE_WAY = "one-way"
    NODE_FAILS = "node-fails"
    REBOOT = "reboot"
    JOIN = "join"
    PARTITION = "partition"
    MERGE = "merge"
    CLIENT_MOVES = "client-moves"
    CORRUPTION = "corruption"


TITLES = {
    Promise.QUIET: "nothing fails",
    Promise.BURST: "many publish at once",
    Promise.CHURN: "subscribers come and go",
    Promise.LINK_FAILS: "a link fails",
    Promise.ONE_WAY: "a link fails one way",
    Promise.NODE_FAILS: "a node fails",
    Promise.REBOOT: "a node restarts",
    Promise.JOIN: "nodes join",
    Promise.PARTITION: "the network splits",
    Promise.MERGE: "split parts meet again",
    Promise.CLIENT_MOVES: "a client moves",
    Promise.CORRUPTION: "memory is corrupted",
}
"""Each ends the sentence "It delivers when"."""
MEANINGS = {
    Promise.QUIET: "Nothing fails. Nodes subscribe to several channels, also at 0 s, and unsubscribe.",
    Promise.BURST: "Many publications are in flight at once.",
    Promise.CHURN: "Nodes subscribe and unsubscribe. No other subscriber is skipped meanwhile.",
    Promise.LINK_FAILS: "Links fail, and may come back. The network stays connected.",
    Promise.ONE_WAY: "Links fail in one direction. The other links connect the network.",
    Promise.NODE_FAILS: "Nodes fail, also the root, the leader or a hub. The rest stays connected.",
    Promise.REBOOT: "Nodes start again with empty memory. Their applications still subscribe.",
    Promise.JOIN: "Nodes and links are added.",
    Promise.PARTITION: "The network splits into partitions. Publications are delivered within each partition.",
    Promise.MERGE: "The network splits, and its partitions merge again.",
    Promise.CLIENT_MOVES: "Clients change their router.",
    Promise.CORRUPTION: "Variables and messages get arbitrary values.",
}


class Assumption(StrEnum):
    """A property of the network without which a protocol promises nothing."""

    FIFO = "fifo"
    """Each link delivers messages in the order in which they were sent."""


ASSUMED = {Assumption.FIFO: "Each link delivers messages in the order in which they were sent (FIFO)."}


@dataclass(frozen=True)
class Promises:
    """A protocol makes every promise but those in `weaknesses`, where a sentence gives the reason and its source.

    The times hold for default parameters, an ideal radio and up to 24 nodes.

    settle_s: from the start, a fault or a subscription until the promises hold.
    deliver_s: from a publication to its last delivery.
    assumptions: what the promises require of the network, each with a sentence that gives the reason and its source.
    subscribe_s: from a new subscription in a settled network until the promises hold again. By default this is `settle_s`.
    stores: how many publications are kept for a disconnected subscriber, and delivered after it has reconnected.
    reconstructed: the weaknesses that come from Ringcast's reconstruction, and not from the published protocol.
    single_leaver: whether one unsubscription in a settled network skips no other subscriber, even without `churn`.
    """

    weaknesses: Mapping[Promise, str] = field(default_factory=dict)
    settle_s: float = 90.0
    deliver_s: float = 2.0
    assumptions: Mapping[Assumption, str] = field(default_factory=dict)
    subscribe_s: float | None = None
    stores: int = 0
    reconstructed: tuple[Promise, ...] = ()
    single_leaver: bool = False

    @property
    def made(self) -> tuple[Promise, ...]:
        """The promises that are made."""
        return tuple(promise for promise in Promise if promise not in self.weaknesses)


def undeclared(stabilises: bool) -> Promises:
    """Return the default promises of a protocol that declares none. If it stabilises, it recovers from every fault."""
    if stabilises:
        return Promises(dict.fromkeys((Promise.BURST, Promise.CHURN), "Stabilisation does not imply it."))
    return Promises({p: "The protocol does not stabilise." for p in Promise if p is not Promise.QUIET})
