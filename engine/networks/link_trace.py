"""Defines link traces: the delivery ratios over time of each link of an explicit network.

A ratio of 0 means that nothing arrives, whereas a `quality` of 0 means "not reported". A link works only while neither
the trace nor `fail-link` keeps it down, and `set-loss` on one link replaces the loss of the trace. The report's
`dead-link` counts each broadcast once for every neighbour that is out of contact.
"""

from collections.abc import Sequence
from math import inf
from operator import attrgetter
from typing import Annotated, Self, TypeAlias

from pydantic import Field, model_validator

from engine.documents.field_types import FieldType, Fraction, Number, Part, invalid
from engine.documents.limits import MAX_LINK_CHANGES, MAX_LINKS, MAX_TRACE_S
from engine.networks.network import LinkChange, Network

TraceTime = Annotated[float, Number(0, MAX_TRACE_S, "seconds")]
Ratios: TypeAlias = tuple[TraceTime, Fraction, Fraction]
"""From this second on, the link delivers these shares of its frames, there and back."""


class _History(FieldType):
    """Checks that the changes of one link are rows of three values, in the order of time."""

    def allowed(self) -> str:
        return "[seconds, there, back] for each change, in the order of time, such as [[0, 0.9, 0.7], [60, 0, 0]]"

    def check(self, value: object) -> object:
        """Return the value if it is a list of [time, ratio, ratio] rows whose times do not decrease; raise otherwise."""
        if not isinstance(value, list | tuple):
            raise invalid("not a list of changes", self.allowed())
        previous_time = 0.0
        for row in value:
            if not isinstance(row, list | tuple) or len(row) != 3:
                raise invalid("not a list of changes", self.allowed())
            if isinstance(row[0], int | float) and row[0] >= 0:  # the type of the field refuses anything else
                if row[0] < previous_time:
                    raise invalid("a step back in time", self.allowed())
                previous_time = row[0]
        return value


class LinkTrace(Part):
    """How the links change over time. The ratios apply on every radio, and a ratio of 0 means that nothing arrives."""

    ratios: tuple[Annotated[tuple[Ratios, ...], _History()], ...] = Field(
        max_length=MAX_LINKS,
        description="per link: [seconds, delivery ratio there, delivery ratio back] for each change; "
        "a link works until its first change",
    )
    start_s: TraceTime = Field(default=0.0, description="the second of the trace at which the run begins")
    speed: Annotated[float, Number(0, 1e6)] = Field(
        default=1.0,
        description="seconds of the trace per second of the run; 0 keeps the links as they are at `start_s`",
    )

    @model_validator(mode="after")
    def _not_too_long(self) -> Self:
        if (count := sum(map(len, self.ratios))) > MAX_LINK_CHANGES:
            raise invalid(f"{count:,} changes of links", f"at most {MAX_LINK_CHANGES:,}")
        return self

    def first_change_s(self) -> float:
        """Return the second of the run at which the first link changes after the start, or infinity."""
        times = (change[0] for history in self.ratios for change in history if change[0] > self.start_s)
        return (min(times, default=inf) - self.start_s) / self.speed if self.speed else inf

    def end_s(self) -> float:
        """Return the second of the trace at which the last link changes, or 0."""
        return max((history[-1][0] for history in self.ratios if history), default=0.0)

    def last_change_s(self) -> float:
        """Return the second of the run at which the last link changes after the start, or infinity."""
        last_s = self.end_s()
        return (last_s - self.start_s) / self.speed if self.speed and last_s > self.start_s else inf

    def changes(self, links: Sequence[tuple[str, str]], ids: Sequence[str]) -> tuple[LinkChange, ...]:
        """Return the changes, with their times converted to seconds of the run. `links` and `ids` are the topology's."""
        link_changes, index = [], {node: v for v, node in enumerate(ids)}
        for (first, second), history in zip(links, self.ratios, strict=True):
            a, b = index[first], index[second]
            by_time = {}  # the last of several rows with the same time counts
            for t, there, back in history:
                # Rows up to `start_s` set the initial state. Later rows are scaled by `speed`, and are left out if they
                # would come after MAX_TRACE_S in the run, which at speed 0 applies to all of them.
                if t <= self.start_s:
                    by_time[0.0] = there, back
                elif t - self.start_s <= self.speed * MAX_TRACE_S:
                    by_time[round((t - self.start_s) / self.speed, 9)] = there, back
            # A LinkChange has the smaller node index first, so the two directions may have to be swapped.
            for t, (there, back) in by_time.items():
                link_changes.append(
                    LinkChange(t, a, b, there, back) if a < b else LinkChange(t, b, a, back, there)
                )
        return tuple(sorted(link_changes, key=attrgetter("t", "a", "b")))


def trace_of(network: Network) -> LinkTrace | None:
    """Return the trace that reproduces the changes of a network's links, or None if they never change."""
    if not network.changes:
        return None
    ratios: dict[tuple[int, int], list[tuple[float, float, float]]] = {link: [] for link in network.links}
    for t, a, b, there, back in network.changes:
        ratios[a, b].append((t, there, back))
    return LinkTrace.model_construct(ratios=tuple(map(tuple, ratios.values())))
