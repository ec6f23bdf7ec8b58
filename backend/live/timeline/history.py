"""Keeps a run's history in bounded memory: the wrong variables of each layer, and the reach of each publication."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from backend.live.wire.log_lines import Line
from backend.live.wire.timeline import MAX_HISTORY, Attached, CommandEffect, History, Reached
from engine.run.measure.delivery_states import DeliveryState, awaited
from engine.run.run import Run

Sample = tuple[float, tuple[int, ...]]
"""A time, and the number of wrong variables in each layer."""

MAX_ATTACHED = 5_000
MAX_TARGETS = 10_000
"""The history lists the effects of the latest commands until they have about this many targets."""


@dataclass
class Curves:
    """The number of wrong variables in each layer over a whole run, in at most `limit` rows.

    Beyond the limit, adjacent rows are merged in pairs. A merged row has the larger counts, so that a short fault remains
    visible. `stride` is the number of samples that a row now stands for, and `fill` is the number in the last row.
    """

    limit: int = MAX_HISTORY
    stride: int = 1
    rows: list[Sample] = field(default_factory=list)
    fill: int = 0
    attached: list[tuple[float, int, int]] = field(default_factory=list)
    """(time, node, broker): from that time on, the node was attached to this broker, or to none."""

    def follow(self, t: float, brokers: Sequence[int]) -> None:
        """Record the nodes whose broker has changed. `brokers` gives the broker of each node at time t."""
        broker_by_node = {node: broker for _, node, broker in self.attached}
        self.attached += [
            (t, v, broker) for v, broker in enumerate(brokers) if broker_by_node.get(v) != broker
        ]
        if len(self.attached) > MAX_ATTACHED:
            del self.attached[: MAX_ATTACHED // 2]

    def add(self, t: float, wrong: Sequence[int]) -> None:
        """Append a sample with the number of wrong variables in each layer. t must not lie before the last sample.

        `stride` samples are merged into each row. When there are too many rows, they are merged in pairs.
        """
        row = tuple(wrong)
        # `fill` counts the samples in the last row. A merged row has the latest time and the largest counts.
        if 0 < self.fill < self.stride:
            self.rows[-1] = (t, _larger(self.rows[-1][1], row))
            self.fill += 1
        else:
            self.rows.append((t, row))
            self.fill = 1
        if len(self.rows) > self.limit:
            pairs = [self.rows[i : i + 2] for i in range(0, len(self.rows), 2)]
            self.rows = [(pair[-1][0], _larger(pair[0][1], pair[-1][1])) for pair in pairs]
            self.stride *= 2
            # A last row that had no partner is only half full.
            self.fill = self.stride if len(pairs[-1]) == 2 else self.stride // 2

    def until(self, t: float) -> Curves:
        """Return a copy of the curves that ends at time t."""
        copy = replace(self, rows=self.rows[:], attached=self.attached[:])
        copy.cut(t)
        return copy

    def end_with(self, t: float, wrong: Sequence[int]) -> None:
        """Make this sample (wrong variables by layer at time t) the last row, after a switch to another branch.

        Later rows, and differing rows of the same time, are removed because they belong to the previous branch.
        """
        rows, sample = self.rows, (t, tuple(wrong))
        # A row is (time, counts). If `stride` exceeds 1, a row of time t also stands for earlier samples, so it stays.
        while rows and (rows[-1][0] > t or (rows[-1][0] == t and rows[-1] != sample and self.stride == 1)):
            rows.pop()
        # This makes the next sample start a row of its own.
        self.fill = 0
        if rows[-1:] != [sample]:
            self.add(*sample)

    def cut(self, t: float) -> None:
        """Remove the samples and broker changes after time t."""
        while self.rows and self.rows[-1][0] > t:
            self.rows.pop()
        self.fill = 0
        self.attached = [entry for entry in self.attached if entry[0] <= t]


def _larger(a: Sequence[int], b: Sequence[int]) -> tuple[int, ...]:
    """Return the element-wise maximum of two rows."""
    return tuple(max(x, y) for x, y in zip(a, b, strict=True))


def thinned(samples: list[Sample], limit: int) -> list[Sample]:
    """Return the samples merged into at most `limit` samples, keeping the largest counts."""
    if len(samples) <= limit:
        return samples
    curves = Curves(limit)
    for t, wrong in samples:
        curves.add(t, wrong)
    return curves.rows


def reached(run: Run) -> Reached:
    """Count the expected, reached and still waiting subscribers of each of the latest publications."""
    latest = run.publications[-MAX_HISTORY:]
    # For each publication, list the states of the expected deliveries that are in transit or stored for later.
    waiting = [awaited(run, p) for p in latest]
    return Reached(
        first=latest[0].number if latest else 1,
        t=[p.t for p in latest],
        expected=[len(p.expected) for p in latest],
        reached=[len(p.expected & p.delivered.keys()) for p in latest],
        on_its_way=[states.count(DeliveryState.ON_ITS_WAY) for states in waiting],
        kept=[states.count(DeliveryState.KEPT) for states in waiting],
    )


def effect_of(run: Run, index: int) -> CommandEffect | None:
    """Return what an executed command has done, or None if it has an effect but no `outage`, like a hidden fault."""
    command, has_effect = run.event(index)[1], index not in run.without_effect
    if has_effect and not command.outage:
        return None
    return CommandEffect(
        index=index if index >= 0 else None,
        t=command.t,
        has_effect=has_effect,
        change=command.outage.change if command.outage else None,
        targets=[list(target) for target in run.schedule.targets[index]] if command.outage else [],
    )


def effects(run: Run) -> list[CommandEffect]:
    """Return the effects of the latest commands, in order."""
    found, room = [], MAX_TARGETS
    for index in reversed(run.applied):
        is_listed = index in run.schedule.targets or (index >= 0 and index in run.without_effect)
        if is_listed and (effect := effect_of(run, index)):
            found.append(effect)
            room -= max(len(effect.targets), MAX_TARGETS // MAX_HISTORY)
            if room <= 0:
                break
    return found[::-1]


def history(run: Run, curves: Curves, log: list[Line]) -> History:
    """Return the `history` message, which a viewer needs to draw the time line and the event log.

    It has the wrong variables of each layer over time, the reach of the latest publications, the changes of broker,
    and the log lines. Rows are turned into one list for each field.
    """
    played, events = run.schedule.played, enumerate(run.scenario.events)
    choosers = (k for k, event in events if played.get(k, event) is not event and played[k] != event)
    return History(
        named={k: run.named_command(k) for k in choosers},
        effects=effects(run),
        t=[t for t, _ in curves.rows],
        wrong=[[row[k] for _, row in curves.rows] for k in range(len(run.layers))],
        since=list(run.since),
        publications=reached(run),
        attached=Attached(
            t=[t for t, _, _ in curves.attached],
            node=[v for _, v, _ in curves.attached],
            broker=[broker for _, _, broker in curves.attached],
        ),
        log=log,
    )
