"""Reads a run's trace records since the last frame, and sorts them into data for frames and lines for the log.

A busy network makes tens of thousands of records a second, so one pass looks at each of them once, and only the few
that are shown become lines of the log.
"""

from collections import deque
from dataclasses import dataclass, field

from backend.live.streaming import event_log
from backend.live.wire.binary_frames import Delivery
from backend.live.wire.log_lines import MAX_LINES, Line
from engine.core.trace import (
    AIRBORNE,
    COMMAND,
    DELIVER,
    DROP,
    FILTERED,
    RECV,
    RESCHEDULE,
    SEND,
    Record,
)
from engine.run.air.losses import LossFilter
from engine.run.run import Run

TRAFFIC = ("publication", "subscription")
"""Shapes of the messages that every viewer sees."""
REMEMBERED = 20_000
KEPT_SAMPLES = 100
LINES_OF_NODE = 30


@dataclass
class TraceBatch:
    """What happened since the last frame. `records` are all of them, for viewers who want to see more than traffic."""

    records: list[Record] = field(default_factory=list)
    traffic: list[Record] = field(default_factory=list)
    deliveries: list[Delivery] = field(default_factory=list)
    commands: list[int] = field(default_factory=list)
    samples: list[tuple[float, tuple[int, ...]]] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)
    rescheduled: list[Record] = field(default_factory=list)


class TraceReader:
    """Reads the trace of one run in batches, and remembers the latest records for the logs of single nodes."""

    def __init__(self, run: Run) -> None:
        messages = run.protocol.messages
        self.run = run
        self.kinds = messages
        self.spread = frozenset(k for k, m in enumerate(messages) if m.over)
        self.traffic = frozenset(k for k, m in enumerate(messages) if m.shape in TRAFFIC)
        self.publications = frozenset(k for k, m in enumerate(messages) if m.shape == "publication")
        self.local = frozenset(k for k, m in enumerate(messages) if m.shape == "local")
        self.remembered: deque[Record] = deque(maxlen=REMEMBERED)
        self._filter = LossFilter(run)
        self._sampled = len(run.samples)
        self._layers = event_log.LayerLines(run.layers)

    def read(self) -> TraceBatch:
        """Return the trace records, samples and log lines that are new since the last call.

        The records are sorted by their type into the lists of the batch; `engine.core.trace` defines their fields.
        """
        batch = TraceBatch(records=self._filter(self.run.drain()))
        self.remembered.extend(batch.records[-REMEMBERED:])
        traffic = self.traffic
        for record in batch.records:
            code = record[0]
            if code in (SEND, AIRBORNE):
                # Index 6 is the message kind. `traffic` has the kinds of publications and subscriptions.
                if record[6] in traffic:
                    batch.traffic.append(record)
            elif code == DROP:
                # A drop record has the message kind at index 5 and the reason at index 6. A broadcast on an overlay
                # (`spread`) also reaches nodes outside it. That they filter it out is not a loss.
                is_overheard = record[6] == FILTERED and record[5] in self.spread
                if record[5] in traffic and not is_overheard:
                    batch.traffic.append(record)
            elif code == DELIVER:
                batch.traffic.append(record)
                # A delivery row has the time, the node and the publication's number.
                batch.deliveries.append((record[1], record[3], record[5]))
            elif code == COMMAND:
                # Index 2 is the command's index in the scenario's events.
                batch.commands.append(record[2])
            elif code == RESCHEDULE:
                batch.rescheduled.append(record)
        # Take the samples of wrong variables that are not read yet. `_sampled` counts those already read.
        samples = self.run.samples
        batch.samples = [(t, tuple(wrong)) for t, wrong in samples[self._sampled :]]
        self._sampled = len(samples)
        if self._sampled > KEPT_SAMPLES:  # the curves keep what viewers see; a run may last for days
            del samples[:-1]
            self._sampled = 1
        batch.lines = [*self._layers.read(batch.samples), *self._traffic_lines(batch.traffic)]
        return batch

    def _traffic_lines(self, records: list[Record]) -> list[Line]:
        """Return log lines for at most MAX_LINES records, preferring those with the lowest `_rank`."""
        if len(records) > MAX_LINES:
            # Choose the records by priority, but keep the chosen records in their original order.
            by_priority = sorted(range(len(records)), key=lambda i: (self._rank(records[i]), i))
            records = [records[i] for i in sorted(by_priority[:MAX_LINES])]
        lines = (event_log.of_record(record, self.kinds, self.run.simulation) for record in records)
        return [line for line in lines if line is not None]

    def _rank(self, record: Record) -> int:
        """Return a record's priority for the log, lowest first: deliveries, then publications, then subscriptions.

        Within each of the last two groups, losses come before sends.
        """
        if record[0] == DELIVER:
            return 0
        # The kind of message is at index 6 of a send record, and at index 5 of a drop record.
        kind = record[6] if record[0] in (SEND, AIRBORNE) else record[5]
        return (1 if record[0] == DROP else 2) + (0 if kind in self.publications else 2)

    def node_lines(self, v: int) -> list[Line]:
        """Return the latest log lines of node v, of every kind, newest last."""
        newest_first: list[Line] = []
        for record in reversed(self.remembered):
            if self._concerns(record, v):
                line = event_log.of_record(record, self.kinds, self.run.simulation)
                if line is not None:
                    newest_first.append(line)
                    if len(newest_first) == LINES_OF_NODE:
                        break
        return newest_first[::-1]

    def structure_lines(self, batch: TraceBatch, v: int) -> list[Line]:
        """Return log lines for the batch's latest control messages that node v sent, or that were lost on the way to v.

        Publications and subscriptions (`traffic`) are left out, because every viewer gets their lines anyway.
        """
        # The message kind is at index 6 of a send record, and at index 5 of a drop record.
        control_records = [
            record
            for record in batch.records
            if record[0] in (SEND, DROP)
            and (record[6] if record[0] == SEND else record[5]) not in self.traffic
            and self._concerns(record, v)
        ]
        lines = (
            event_log.of_record(record, self.kinds, self.run.simulation)
            for record in control_records[-MAX_LINES // 4 :]
        )
        return [line for line in lines if line is not None]

    def _concerns(self, record: Record, v: int) -> bool:
        """Whether a record is a non-local send by node v, or a receipt, loss or delivery at node v."""
        code = record[0]
        # A send record has the sender at index 4 and the message kind at index 6. The others have the node at index 3.
        if code == SEND:
            return bool(record[4] == v) and record[6] not in self.local
        return code in (RECV, DROP, DELIVER) and bool(record[3] == v)
