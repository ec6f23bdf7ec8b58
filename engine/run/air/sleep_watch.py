"""Observes sleeping radios, whose transmission is a train of copies of which each neighbour receives one."""

from collections.abc import Collection, Iterator
from typing import Any

from engine.core.declare import NONE
from engine.core.medium import medium
from engine.core.medium.low_power_listening import awake_s, judged_frame, next_wake_up
from engine.core.medium.medium import BIT_S, M_BITS, M_STATE, ON_AIR
from engine.run.air.medium_watch import MediumWatch
from engine.run.air.notes import Miss, Transmission
from engine.run.air.types import AirSleep


def sleep_of(radio: Any, t: float) -> AirSleep:
    """Return when the nodes wake from time t on. `radio` is a `FramesInFlight`."""
    return {
        "interval_s": radio.radio[medium.WAKE_INTERVAL_S],
        "check_s": radio.radio[medium.WAKE_CHECK_S],
        "wake_ups": [next_wake_up(radio, v, t) for v in range(radio.sim.n)],
        "off": [v for v, is_on in enumerate(radio.sim.alive) if not is_on],
    }


class SleepWatch(MediumWatch):
    """The watch for the MAC `low-power-listening`."""

    def __init__(self, radio: Any, kinds: Collection[int]) -> None:
        self._latest: dict[int, Transmission] = {}  # by sender
        super().__init__(radio, kinds)

    def _frame_s(self, frame: list[int]) -> float:
        return float(frame[M_BITS] * self.radio.radio[BIT_S])

    def transmission_of(self, frame: list[int], start: float, end: float) -> Transmission:
        """Count only earlier trains as retries, because this MAC also spends retries on a busy channel."""
        one, on_s = super().transmission_of(frame, start, end), awake_s(self._frame_s(frame))
        before = self._latest.get(one.sender)
        neighbours = self.sim.receiver_nodes[one.sender] if one.kind in self.kinds else ()
        wake_ups = ((w, next_wake_up(self.radio, w, start)) for w in neighbours)
        self._latest[one.sender] = one._replace(
            retry=before.retry + 1 if before and before.seq == one.seq else 0,
            woken=tuple((w, t, t + on_s) for w, t in wake_ups if t < end),
        )
        return self._latest[one.sender]

    def was_busy(self, frame: list[int], backoffs: int) -> bool:
        return frame[M_STATE] != ON_AIR

    def ended(self, seq: int, state: int, t: float) -> Iterator[Transmission]:
        """Tell a train from its ACK, which ends at the same time."""
        return (one for one in super().ended(seq, state, t) if (one.kind != NONE) == (state == ON_AIR))

    def sent_between(self, start: float, end: float) -> list[Transmission]:
        """Leave out the ACKs, which take no time and disturb no frame."""
        return [one for one in super().sent_between(start, end) if one.start < one.end]

    def measured(self, frame: list[int], miss: Miss, others: list[Transmission]) -> Miss:
        """Consider only the copy for which the receiver was awake."""
        lost = miss.frame
        if lost.kind != NONE:
            start, end = judged_frame(self.radio, miss.node, self._frame_s(frame), lost.start, lost.end)
            miss = miss._replace(judged=(start, end))
            others = [one for one in others if one.start < end and one.end > start]
        return super().measured(frame, miss, others)
