"""Records the frames of a run's publications from its trace, and from notes that exist only while it records."""

from collections.abc import Iterable
from itertools import groupby
from operator import itemgetter

from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.core.trace import AIRBORNE, DROP, FILTERED, RECV, SEND, Record
from engine.documents.wording import in_sentences
from engine.run.air.description import Description
from engine.run.air.losses import LossFilter
from engine.run.air.medium_watch import MediumWatch
from engine.run.air.notes import NOTE, Busy, Miss, Transmission, Withheld
from engine.run.air.sleep_watch import SleepWatch, sleep_of
from engine.run.air.types import Air
from engine.run.run import Run


class Recorder:
    """Describes the publications that `follow` names. The run must be interpreted, and must trace its publications.

    Create the recorder before they are published, and pass all records of the run to `read`.
    """

    def __init__(self, run: Run) -> None:
        self.run, self.sim = run, run.simulation.interpreted().sim
        self.described: dict[int, Description] = {}
        self._kinds, sim = run.simulation.deliveries.kinds, self.sim
        self._names: list[str] = []
        self._filter = LossFilter(run)

        def note(v: int, number: int, reason: str) -> None:
            sim.trace.append((NOTE, sim.now, Withheld(v, sim.now, sim.cause, reason), number))

        sim.on_withheld = note
        if sim.radio is not None and sim.shares_medium:
            sim.radio.watch = (SleepWatch if run.scenario.radio.sleeps else MediumWatch)(
                sim.radio, self._kinds
            )

    def stop(self) -> None:
        """Stop observing the run."""
        self.sim.on_withheld = None
        if self.sim.radio is not None:
            self.sim.radio.watch = None

    def follow(self, number: int) -> Description:
        """Describe this publication, whose records have not been read yet."""
        p = self.run.publications[number - 1]
        air: Air = {
            "number": number,
            "t": p.t,
            "node": p.node,
            "has_air_time": self.sim.shares_medium,
            "capture_db": getattr(self.run.scenario.radio, "capture_db", None),
            "frames": [],
            "receptions": [],
            "losses": [],
            "waits": [],
            "silences": [],
            "left_out": 0,
        }
        if self.sim.shares_medium and self.run.scenario.radio.sleeps:
            air["sleep"] = sleep_of(self.sim.radio, p.t)
        self.described[number] = Description(air, [m.name for m in self.run.protocol.messages])
        return self.described[number]

    def read(self, records: Iterable[Record]) -> None:
        """Add the next records of the trace to the descriptions."""
        kinds = self._kinds
        handlers = {SEND: self._send, AIRBORNE: self._airborne, DROP: self._drop, NOTE: self._note}
        wanted = [
            record
            for record in records
            if (code := record[0]) == NOTE
            or (code in (RECV, DROP) and record[5] in kinds)
            or (code in (SEND, AIRBORNE) and record[6] in kinds)
        ]
        # The receptions of a broadcast follow each other, with the same time and sequence number.
        for (code, t, seq), group in groupby(self._filter(wanted), itemgetter(0, 1, 2)):
            if code == RECV:
                nodes = [record[3] for record in group]
                for description in self._carried_by(seq):
                    description.receive(seq, t, nodes)
            else:
                handlers[code](list(group))

    def _carried_by(self, seq: int) -> list[Description]:
        return [description for description in self.described.values() if seq in description.sent]

    def _send(self, records: list[Record]) -> None:
        _, t, seq, _, v, to, kind, m = records[0]
        message = Transmission(seq, kind, v, to, t, t + self.sim.delay_s)
        for number in publications_in(m):
            description = self.described.get(number)
            if description is not None and description.admit(message) and self.sim.radio is None:
                description.frame(message)

    def _airborne(self, records: list[Record]) -> None:
        """Add one frame for the copies to which an unfair scheduler has given delays of their own."""
        if not self.sim.shares_medium:
            seq, end = records[0][2], min(record[3] for record in records)
            for description in self._carried_by(seq):
                description.frame_of(seq, end)

    def _drop(self, records: list[Record]) -> None:
        """Add the losses. A frame that its receiver has filtered out was not lost on the air."""
        for _, t, seq, w, _, _, reason in records:
            for description in self._carried_by(seq) if reason != FILTERED else ():
                description.drop(seq, t, w, reason)

    def _note(self, records: list[Record]) -> None:
        _, t, note = records[0][:3]
        if isinstance(note, Withheld):
            self._withhold(note, [record[3] for record in records])
        elif isinstance(note, Miss):
            for description in self._carried_by(note.frame.seq):
                description.miss(note, t)
        elif isinstance(note, Transmission):
            for description in self._carried_by(note.seq):
                description.frame(note)
        else:
            self._busy(note, t)

    def _busy(self, busy: Busy, t: float) -> None:
        for description in self.described.values():
            if busy.seq in description.sent:
                description.wait(busy.node, t, busy.frame)
            elif busy.seq == NONE and t >= description.air["t"]:
                description.sense(busy.node, t, busy.frame)

    def _withhold(self, withheld: Withheld, numbers: list[int]) -> None:
        if len(self._names) != len(self.run.network.names):
            self._names = in_sentences(self.run.network.names)
        for number in self.described.keys() & numbers:
            self.described[number].withhold(withheld, self._names)
