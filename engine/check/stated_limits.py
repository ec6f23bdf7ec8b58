"""Cases at the limits that an exercise states, which its random cases do not reach: the longest line, the slowest links
and the largest memory.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations, pairwise
from math import prod

from engine.check.case import Case, Event
from engine.check.domains import own_fields
from engine.check.generate import CHANNELS
from engine.check.long_routes import long_routes
from engine.check.model import BURST
from engine.check.networks import NAMES
from engine.core.declare import ProtocolSpec
from engine.core.promises import Promise

LARGEST_BURST = 48  # as in the random cases
HANDSHAKE_HOPS = 8  # time for neighbours to agree on a slow link


@dataclass(frozen=True)
class Limits:
    """What an exercise states; None: nothing.

    line: the nodes of the longest line.
    hop_s: the longest time that a message takes over a link.
    memory: the most entries that the tables of a node may have together.
    has_long_routes: whether its networks include those of `long_routes`.
    """

    line: int | None = None
    hop_s: float | None = None
    memory: int | None = None
    has_long_routes: bool = False

    def objection(self, spec: ProtocolSpec) -> str:
        """A sentence about tables that are too large; empty if they are not."""
        if self.memory is None or (entries := _entries(spec)) <= self.memory:
            return ""
        return (
            f"The tables of a node have {entries:,} entries, but this exercise allows at most {self.memory:,}. "
            "A larger table only delays the moment at which it is full, so reuse its entries."
        )

    def cases(
        self, spec: ProtocolSpec, promises: Sequence[Promise], seed: int, *, trees: bool
    ) -> Iterator[Case]:
        """The cases, none of which has a fault. `trees`: no network may have a cycle."""
        begin = 2 * spec.promised.settle_s  # a settling time that suits the random cases is not to fail here
        three = tuple(NAMES[:3])
        links = tuple(pairwise(three) if trees else combinations(three, 2))
        if self.has_long_routes:
            yield from long_routes(seed, spec.promised.settle_s, trees=trees)
        if self.line is not None:
            line = tuple(NAMES[: self.line])
            ends = (line[0], line[-1])
            yield Case(seed, line, tuple(pairwise(line)), events=_events(ends, ends, begin, 1))
        if self.hop_s is not None:
            count = LARGEST_BURST if Promise.BURST in promises else 1
            events = _events(three, three[:1] * count, begin + HANDSHAKE_HOPS * self.hop_s, 0)
            deliver_s = spec.promised.deliver_s + 2 * len(three) * self.hop_s
            yield Case(seed, three, links, events=events, delay_s=self.hop_s, deliver_s=deliver_s)
        if self.memory is not None:
            publishers = three[:1] * (_entries(spec) + 2 * BURST)
            yield Case(seed, three, links, events=_events(three[1:], publishers, begin, 1 / BURST))


def _events(
    subscribers: Sequence[str], publishers: Sequence[str], begin: float, gap_s: float
) -> tuple[Event, ...]:
    return (
        *({"t": 0, "do": "subscribe", "node": v, **CHANNELS[0]} for v in subscribers),
        *(
            {"t": begin + k * gap_s, "do": "publish", "node": v, **CHANNELS[0]}
            for k, v in enumerate(publishers)
        ),
    )


def _entries(spec: ProtocolSpec) -> int:
    """The entries of a node's own tables. An axis whose size depends on the network counts as 1."""
    sizes = {p.name: p.default for p in spec.all_params() if isinstance(p.default, int)}
    tables = (f.axes for _, f in own_fields(spec) if f.axes)
    return sum(prod(int(axis) if axis.isdigit() else sizes.get(axis, 1) for axis in axes) for axes in tables)
