"""Decides which of two nodes keeps a broker.

All nodes have the same client id, so each connection of one node ends the connection of the other node. On every
connection, a node reads a retained claim and replaces it with its own claim. The node that started first names the other
node as its rival there, and a node that finds itself named as the rival stops. Both nodes run on the broker's machine,
so their monotonic clocks agree.

A node also stamps its claim every second. The stamp is part of the broker's state, so it tells the next connection
since when the session's messages may have waited, also if the broker has loaded an old file.
"""

import time

from msgspec import DecodeError, Struct, field, json

from backend.real.context import printable
from backend.real.mqtt.packets import Publication
from backend.real.mqtt.session_memory import Memory
from engine.core.errors import ScenarioError

TOPIC = "$ringcast/node"
"""The filter # does not match a topic that begins with $, so neither applications nor the network get the claim."""
STAMP_S = 1.0
OLDEST_S = 1e9
"""The age that stands for an unknown time, which precedes every known publication."""


class Claim(Struct):
    """A node's claim to its broker. `rival_ns` is the start time of a node that has to stop, or 0.

    Only a node that stops cleanly sets `next_packet_id`. It is the first id that the node has not acknowledged, or 0
    if the node has seen no id. `retained_s` is `Exporter.retained_times`.

    This is a stored format without a version, which a node of a later release reads. A new field needs a default, and
    existing fields keep their names and types, also in `Memory`.
    """

    name: str
    started_ns: int
    rival_ns: int = 0
    memory: Memory = field(default_factory=Memory)
    stamp_s: float | None = None
    next_packet_id: int | None = None
    retained_s: dict[int, float] = field(default_factory=dict)


class Claimant:
    """Keeps this node's claim. `found` is the latest claim that the node has read from the broker."""

    def __init__(self, name: str, broker: str) -> None:
        self._own, self._broker = Claim(name, time.monotonic_ns()), broker
        self.found: Claim | None = None

    def read(self, payload: bytes) -> str | None:
        """Take note of the broker's retained claim. If it is unreadable, ignore it and return the reason."""
        if not payload:  # a client has deleted the retained message
            return None
        try:
            self.found = json.decode(payload.decode(), type=Claim)
        except (DecodeError, UnicodeError, RecursionError) as error:
            return printable(str(error))
        return None

    def contest(self) -> None:
        """Settle which of two nodes on one broker has to stop, by comparing their start times; the earlier node wins.

        Raise ScenarioError if the broker's claim names this node as the loser. If a later node wrote that claim, name
        it as the loser (`rival_ns`) in this node's next claim.
        """
        own_claim, broker_claim = self._own, self.found
        if broker_claim and broker_claim.rival_ns == own_claim.started_ns:
            problem = f"the node {printable(broker_claim.name[:64])} uses this broker already"
            raise ScenarioError("--mqtt", self._broker, "one node for each broker", problem)
        if broker_claim and broker_claim.started_ns > own_claim.started_ns:
            own_claim.rival_ns = broker_claim.started_ns

    def resign(self, next_packet_id: int) -> None:
        """Mark the claim as that of a cleanly stopping node, by adding the first packet id that it has not acknowledged."""
        self._own.next_packet_id = next_packet_id

    def publication(self, memory: Memory, retained_s: dict[int, float] | None = None) -> Publication:
        """Return the claim to publish, with this memory and these times of publication for the node's successor."""
        self._own.retained_s = retained_s or {}
        self._own.memory, self._own.stamp_s = memory, time.monotonic()
        return Publication(TOPIC, json.encode(self._own), qos=0, retain=True)

    @property
    def needs_stamp(self) -> bool:
        """Whether the claim is due to be published again."""
        return time.monotonic() - (self._own.stamp_s or 0.0) >= STAMP_S

    @property
    def retained_s(self) -> dict[int, float]:
        """When the unacknowledged retained messages were published, by packet id, according to the previous claim."""
        return (self.found or self._own).retained_s

    def absence_s(self) -> float | None:
        """Return the seconds for which the broker has been without a node, or None if the machine has restarted since.

        The time counts from the stamp in the latest claim, and is `OLDEST_S` if there is no stamp.
        """
        claim = self.found or self._own
        if claim.stamp_s is None:  # the broker may forbid the claim's topic
            return OLDEST_S
        passed_s = time.monotonic() - claim.stamp_s
        # A node that did not stop cleanly may have run for up to `STAMP_S` after its last stamp.
        unstamped_s = STAMP_S if claim.next_packet_id is None else 0.0
        # A stamp in the future shows that the monotonic clock has started again.
        return None if passed_s < 0 else max(0.0, passed_s - unstamped_s)
