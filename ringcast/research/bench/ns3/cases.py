"""Defines the traffic cases that both Ringcast and ns-3 simulate, and the outcome of a run."""

import math
import random
from typing import Literal, NamedTuple

from engine.radios.log_distance import LogDistance

DRAIN_S = 5.0  # after the last offer, for the queues to empty
NOISY_DBM = -92.0  # with this noise half of the frames arrive at 39 m
SEEDS = (1, 2, 3)


class Case(NamedTuple):
    """A traffic pattern on static nodes, without shadowing.

    broadcast, unicast: all nodes but 0 send, and node 0 counts the messages. chain: the last node sends, and each node
    forwards to the node before it. flood: each node forwards a message when it first receives it, and all nodes count.
    The nodes lie on a circle of radius `size_m` around node 0, on a line at this spacing, or at random in a square of this
    width. The gaps between a node's messages are uniform from 0 to twice their mean; floods are regular.
    """

    pattern: Literal["broadcast", "unicast", "chain", "flood"]
    layout: Literal["circle", "line", "square"]
    nodes: int
    size_m: float
    rate_per_s: float
    duration_s: float
    payload_bytes: int = 26
    noise_dbm: float = -100.0

    @property
    def title(self) -> str:
        """A description that distinguishes this case from the others."""
        return (
            f"{self.pattern}, {self.nodes:,} nodes, {self.layout} of {self.size_m:g} m, {self.rate_per_s:g}/s, "
            f"{self.payload_bytes} bytes{'' if self.noise_dbm == -100 else f', noise {self.noise_dbm:g} dBm'}"
        )

    @property
    def radio(self) -> LogDistance:
        """The IEEE 802.15.4 radio, set up so that a message consists only of its payload."""
        return LogDistance(
            kind="log-distance",
            mac="ieee802.15.4",
            shadowing_db=0.0,
            noise_dbm=self.noise_dbm,
            field_bytes=0,
            payload_bytes=self.payload_bytes,
        )

    @property
    def receivers(self) -> int:
        """The number of nodes that should receive each message."""
        return self.nodes - 1 if self.pattern == "flood" else 1

    @property
    def origins(self) -> list[int]:
        """The node at which each flood starts."""
        floods = int(self.duration_s * self.rate_per_s) if self.pattern == "flood" else 0
        # Steps of 37, a prime, spread the origins over the nodes without random numbers.
        return [37 * k % self.nodes for k in range(1, floods + 1)]

    def positions(self, seed: int) -> list[tuple[float, float]]:
        """Return the coordinates of the nodes, in metres."""
        size, others = self.size_m, self.nodes - 1
        if self.layout == "line":
            return [(v * size, 0.0) for v in range(self.nodes)]
        if self.layout == "circle":
            angles = [math.tau * v / others for v in range(others)]
            return [(0.0, 0.0)] + [(size * math.cos(angle), size * math.sin(angle)) for angle in angles]
        stream = random.Random(seed)
        return [(size * stream.random(), size * stream.random()) for _ in range(self.nodes)]


class Outcome(NamedTuple):
    """The result of one run: messages offered and delivered, their total delay, and CPU seconds to set up and simulate."""

    offered: int
    delivered: int
    delay_sum_s: float
    setup_cpu_s: float = 0.0
    play_cpu_s: float = 0.0


def floods(nodes: int, count: int, noise_dbm: float = NOISY_DBM) -> Case:
    """Return a case with `count` floods, one each second, in a square with 380 m² for each node."""
    return Case("flood", "square", nodes, round(19.5 * math.sqrt(nodes)), 1, count, noise_dbm=noise_dbm)


LINKS = (
    *(Case("broadcast", "circle", 2, m, 20, 50) for m in (30, 34, 38, 42, 46, 70, 80, 85, 90, 100)),
    *(Case("broadcast", "circle", 2, m, 20, 50, noise_dbm=NOISY_DBM) for m in (34, 38, 42)),
    Case("broadcast", "circle", 2, 10, 10, 10, 116),
    Case("unicast", "circle", 2, 10, 5, 200),
    Case("unicast", "circle", 2, 40, 5, 200, noise_dbm=NOISY_DBM),
    *(Case("unicast", "circle", 2, 10, 400, 5, size) for size in (26, 116)),
)
CROWDS = (
    *(Case("broadcast", "circle", 11, 5, rate, max(5, 200 / rate)) for rate in (5, 20, 40, 60, 100)),
    Case("broadcast", "circle", 31, 5, 10, 5),
    Case("unicast", "circle", 11, 5, 20, 10),
    Case("unicast", "circle", 11, 5, 200, 3),
)
HIDDEN = (
    Case("broadcast", "circle", 3, 29, 50, 20),
    *(Case("broadcast", "circle", 3, 29, rate, 1000 / rate, noise_dbm=NOISY_DBM) for rate in (10, 50, 100)),
    Case("unicast", "circle", 3, 29, 50, 20, noise_dbm=NOISY_DBM),
)
FLOODS = (floods(50, 20, -100.0), floods(50, 40), floods(200, 10), floods(1000, 3))
CASES = (*LINKS, *CROWDS, *HIDDEN, *FLOODS)
