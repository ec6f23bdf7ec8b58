"""Builds test cases at the limits that an exercise states, which its random cases do not reach.

These limits are the longest line, the highest degree, the most subscribers and channels, the slowest links and the largest
memory.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import combinations, pairwise
from typing import Any

from engine.check.case import Case, Event, Link
from engine.check.generate import CHANNELS
from engine.check.long_routes import GAP_S, long_routes
from engine.check.memory import caches, declared_entries
from engine.check.model import BURST
from engine.check.networks import NAMES
from engine.core.declare import ProtocolSpec, Role
from engine.core.promises import Promise

LARGEST_BURST = 48  # as in the random cases
HANDSHAKE_HOPS = 8  # time for neighbours to agree on a slow link
CHANNEL_NAMES = "xyzuvwst"  # as many as a protocol has room for by default


@dataclass(frozen=True)
class Limits:
    """The limits that an exercise states. None means that the exercise states no such limit.

    line: the nodes of the largest networks, which are a line, a star, and a star with a tail.
    hop_s: the longest time that a message takes over a link.
    memory: the most entries that the tables of a node may have together, or the attributes and timers of a class.
    has_long_routes: whether its networks include those of `long_routes`.
    """

    line: int | None = None
    hop_s: float | None = None
    memory: int | None = None
    has_long_routes: bool = False

    def objection(self, spec: ProtocolSpec) -> str:
        """Return an error message if the answer's tables are too large or its memory cannot be counted, or else ""."""
        if self.memory is not None and (cache := next(caches(spec), "")):
            return (
                f"{cache} has a cache, which all nodes share, but this exercise limits the memory of each node. "
                "Keep what a node remembers in an attribute of self."
            )
        if self.memory is None or (entries := declared_entries(spec)) <= self.memory:
            return ""
        return (
            f"The tables of a node have {entries:,} entries, but this exercise allows at most {self.memory:,}. "
            "A larger table only delays the moment at which it is full, so reuse its entries."
        )

    def cases(
        self,
        spec: ProtocolSpec,
        promises: Sequence[Promise],
        seed: int,
        channels: Sequence[str],
        *,
        trees: bool,
    ) -> Iterator[Case]:
        """Yield fault-free cases that reach each stated limit. With `trees`, no network has a cycle.

        The memory of a class is known only during a run, so `Grading` builds the `overflow` cases of a class.
        """
        begin = 2 * spec.promised.settle_s  # a settling time that suits the random cases must not fail here
        small = _small(seed, trees=trees)
        small_routers = small.routers
        has_bursts = Promise.BURST in promises
        if self.has_long_routes:
            yield from long_routes(seed, spec.promised.settle_s, trees=trees)
        if self.line is not None:
            # The largest networks are a line whose ends publish to each other, and a star in which all nodes subscribe.
            nodes = tuple(NAMES[: self.line])
            line, ends = Case(seed, nodes, tuple(pairwise(nodes))), (nodes[0], nodes[-1])
            yield replace(line, events=_events(ends, ends, begin, 1))
            yield Case(seed, nodes, star(nodes), events=crowded(nodes, channels, begin))
            if len(nodes) > len(small_routers):
                # On a virtual ring, a copy can pass nearly all positions at the hub, and still need one more hop.
                with_tail = ((nodes[0], nodes[1]), *star(nodes[1:]))
                yield Case(seed, nodes, with_tail, events=_events(nodes[:1], nodes, begin, GAP_S))
        if self.hop_s is not None:
            # The slowest links are tested on three nodes and on the line, with a burst if the exercise includes bursts.
            publishers = small_routers[:1] * (LARGEST_BURST if has_bursts else 1)
            yield self._slow(spec, replace(small, events=_events(small_routers, publishers, begin, 0)))
            if self.line is not None:
                publishers = (nodes * LARGEST_BURST)[:LARGEST_BURST] if has_bursts else ends
                yield self._slow(spec, replace(line, events=_events(nodes, publishers, begin, 0)))
        if self.memory is not None and spec.nodes.declares_state:
            yield self.overflow(spec, promises, seed, declared_entries(spec), trees=trees)

    def overflow(
        self, spec: ProtocolSpec, promises: Sequence[Promise], seed: int, entries: int, *, trees: bool
    ) -> Case:
        """Return a case with more publications than a node with this number of entries can remember."""
        small, gap_s = _small(seed, trees=trees), 1 / BURST
        if self.hop_s is not None and Promise.BURST in promises:
            # A copy returns just before its publication ceases to be one of the latest LARGEST_BURST.
            gap_s = min(gap_s, max(2 * self.hop_s / (LARGEST_BURST - 0.5), 1 / (2 * BURST)))
        publishers = small.routers[:1] * (entries + 2 * LARGEST_BURST)
        events = _events(small.routers[1:], publishers, 2 * spec.promised.settle_s, gap_s)
        return self._slow(spec, replace(small, events=events))

    def _slow(self, spec: ProtocolSpec, case: Case) -> Case:
        """Return the case with the slowest allowed links, and with more time to settle and to deliver."""
        if self.hop_s is None:
            return case
        # Allow two hops per router for a message to cross the network. Publications also wait for the handshakes.
        crossing_s = 2 * len(case.routers) * self.hop_s
        postponement_s = HANDSHAKE_HOPS * self.hop_s + crossing_s
        events = tuple(
            {**e, "t": e["t"] + postponement_s} if e["do"] == "publish" else e for e in case.events
        )
        return replace(
            case, events=events, delay_s=self.hop_s, deliver_s=spec.promised.deliver_s + crossing_s
        )


def channel_names(spec: ProtocolSpec, params: Mapping[str, Any]) -> Sequence[str]:
    """Return a name for each channel that the protocol's parameters allow, but at most eight."""
    channel_counts = (params.get(p.name, p.default) for p in spec.all_params() if p.role is Role.CHANNELS)
    return CHANNEL_NAMES[: int(next(channel_counts, len(CHANNELS)))]


def star(nodes: Sequence[str]) -> tuple[Link, ...]:
    """Return the links of a star whose centre is the last node."""
    return tuple((leaf, nodes[-1]) for leaf in nodes[:-1])


def crowded(nodes: Sequence[str], channels: Sequence[str], begin: float) -> tuple[Event, ...]:
    """Return events that load the network with many subscribers and use every channel. Publications start at `begin`.

    Every node subscribes and publishes on the first channel. To each further channel, the last node and one node in turn
    subscribe.
    """
    everyone = [(v, channels[0]) for v in nodes]
    subscriptions = everyone + [
        (v, c) for k, c in enumerate(channels) if k for v in (nodes[k % len(nodes)], nodes[-1])
    ]
    publications = everyone + [(nodes[0], c) for c in channels[1:]]
    return (
        *({"t": 0, "do": "subscribe", "node": v, "channel": c} for v, c in subscriptions),
        *(
            {"t": begin + k * GAP_S, "do": "publish", "node": v, "channel": c}
            for k, (v, c) in enumerate(publications)
        ),
    )


def _events(
    subscribers: Sequence[str], publishers: Sequence[str], begin: float, gap_s: float
) -> tuple[Event, ...]:
    """Return events on one channel: subscriptions at 0 s, then publications from `begin` on, `gap_s` apart."""
    return (
        *({"t": 0, "do": "subscribe", "node": v, **CHANNELS[0]} for v in subscribers),
        *(
            {"t": begin + k * gap_s, "do": "publish", "node": v, **CHANNELS[0]}
            for k, v in enumerate(publishers)
        ),
    )


def _small(seed: int, *, trees: bool) -> Case:
    """Return a case without events on a triangle, or with `trees` on a line of three nodes."""
    three = tuple(NAMES[:3])
    return Case(seed, three, tuple(pairwise(three) if trees else combinations(three, 2)))
