"""Observes on a shared medium what the trace does not record: retries, busy channels, and the frames that collide.

The watch only reads the medium and draws no random number, so it changes no result.
"""

from collections import deque
from collections.abc import Callable, Collection, Iterator
from math import log10
from typing import Any

from engine.core.declare import NONE
from engine.core.medium import ieee802154, medium, transmissions
from engine.core.medium.medium import (
    M_BACKOFFS,
    M_HEARD,
    M_KIND,
    M_NODE,
    M_REASON,
    M_RETRIES,
    M_SEQ,
    M_SLOT,
    M_STATE,
)
from engine.core.trace import BUSY, COLLISION, DEAD_NODE, DROP, Record
from engine.run.air.notes import NOTE, Busy, Miss, Rival, Transmission

MOST_RIVALS = 8


class MediumWatch:
    """Adds notes about the frames of these `kinds` of message to the trace. `radio` is a `FramesInFlight`."""

    def __init__(self, radio: Any, kinds: Collection[int]) -> None:
        self.radio, self.sim, self.kinds = radio, radio.sim, kinds
        self._power_mw: Callable[[int, int, float], float] = radio.power_mw
        self._is_standard = bool(radio.mac[medium.STANDARD])
        self._recent = deque(self._already_on_air())

    def _already_on_air(self) -> Iterator[Transmission]:
        """Yield the transmissions that are going on. Those that are no node's current frame are ACKs."""
        radio, air = self.radio, transmissions.plain(self.radio)
        frames = {(frame[M_NODE], radio.start_s[x]): frame for x, frame in enumerate(radio.frames)}
        for v, (start, end) in zip(air["tx_node"], air["tx_time"], strict=True):
            frame = frames.get((v, start))
            if end >= self.sim.now:
                yield (
                    self.transmission_of(frame, start, end)
                    if frame
                    else Transmission(NONE, NONE, v, NONE, start, end)
                )

    def transmission_of(self, frame: list[int], start: float, end: float) -> Transmission:
        v, slot = frame[M_NODE], frame[M_SLOT]
        to = NONE if slot == NONE else self.sim.peers[v][slot]
        fragment = int(self.radio.transceiver[v][ieee802154.FRAGMENT]) if self._is_standard else 0
        return Transmission(frame[M_SEQ], frame[M_KIND], v, to, start, end, frame[M_RETRIES], fragment)

    # --- for the radio

    def transmitted(self, x: int, v: int, start: float, end: float) -> None:
        """Note that node v transmits frame x or its ACK."""
        frame, recent = self.radio.frames[x], self._recent
        while recent and recent[0].end < self.radio.tx_since[0]:
            recent.popleft()
        if v != frame[M_NODE]:
            recent.append(Transmission(frame[M_SEQ], NONE, v, frame[M_NODE], start, end))
            return
        recent.append(self.transmission_of(frame, start, end))
        if frame[M_KIND] in self.kinds:
            self.sim.trace.append((NOTE, start, recent[-1]))

    def found_busy(self, v: int, seq: int = NONE) -> None:
        """Note the strongest frame that node v senses now."""
        now, radio = self.sim.now, self.radio.radio
        since = now - (ieee802154.CCA * radio[medium.BIT_S] if self._is_standard and seq != NONE else 0.0)
        heard = self._heard(v, self.sent_between(since, now - radio[medium.DETECTION_S]), now)
        if heard:
            self.sim.trace.append((NOTE, now, Busy(v, seq, heard[0][0])))

    def play(self, x: int, t: float) -> int:
        """Let the radio simulate the next step of frame x, and note what became of the frame."""
        frame, trace = self.radio.frames[x], self.sim.trace
        state, backoffs, first = frame[M_STATE], frame[M_BACKOFFS], len(trace)
        events: int = self.radio.play(x, t)
        if frame[M_KIND] not in self.kinds:
            return events
        if state == medium.WAITING and self.was_busy(frame, backoffs):
            self.found_busy(frame[M_NODE], frame[M_SEQ])
        elif state in (medium.ON_AIR, medium.AWAITING_ACK, medium.ACK_ON_AIR):
            ended = next(self.ended(frame[M_SEQ], state, t), None)
            if ended is not None:
                losses = list(self._losses(frame, ended, trace[first:] if events else None))
                others = (
                    [one for one in self.sent_between(ended.start, t) if one is not ended] if losses else []
                )
                trace[first:first] = [(NOTE, t, self.measured(frame, miss, others)) for miss in losses]
        elif state == medium.CANCELLED:
            trace += [(NOTE, t, miss) for miss in self._aborted(frame[M_SEQ], t)]
        return events

    def was_busy(self, frame: list[int], backoffs: int) -> bool:
        """Whether the attempt that the frame has just made, after so many `backoffs`, found the channel busy."""
        return frame[M_BACKOFFS] > backoffs or frame[M_REASON] == BUSY

    def ended(self, seq: int, state: int, t: float) -> Iterator[Transmission]:
        """Yield the transmission of a message, or its ACK, that a step from this state has ended."""
        return (one for one in self._recent if one.end == t and one.seq == seq)

    # --- what was lost

    def _losses(self, frame: list[int], ended: Transmission, records: list[Record] | None) -> Iterator[Miss]:
        """Yield the losses of a transmission that has just ended. `records` is None before a message's last fragment."""
        radio = self.radio
        if ended.to != NONE and radio.mac[medium.ACKS]:
            if self._is_standard:
                is_lost = frame[M_STATE] == medium.AWAITING_ACK
            else:
                is_lost = frame[M_REASON] != NONE if ended.kind == NONE else not frame[M_HEARD]
            if is_lost:
                yield Miss(ended, ended.to, frame[M_REASON], is_retried=True)
        elif records is not None:
            drops = (record for record in records if record[0] == DROP and record[2] == ended.seq)
            yield from (Miss(ended, w, reason, is_drop=True) for _, _, _, w, _, _, reason in drops)
        elif self._is_standard:
            for signal in range(radio.signals_at[ended.sender], radio.signals_at[ended.sender + 1]):
                if radio.reassembly[signal] < 0:
                    yield Miss(ended, radio.signal_to[signal], ~radio.reassembly[signal])

    def _aborted(self, seq: int, t: float) -> Iterator[Miss]:
        """Yield the losses of a frame that would have ended now, but whose sender has failed."""
        for one in self._recent:
            if (one.seq, one.end) == (seq, t) and one.kind != NONE:
                for w in self.sim.receiver_nodes[one.sender] if one.to == NONE else [one.to]:
                    yield Miss(one, w, DEAD_NODE, is_retried=True)

    def measured(self, frame: list[int], miss: Miss, others: list[Transmission]) -> Miss:
        """Return the loss with its power, and a collision with its rivals among the `others`."""
        lost = miss.frame
        start, end = miss.judged or (lost.start, lost.end)
        heard = self._heard(miss.node, others, start) if miss.reason == COLLISION else []
        rivals = [Rival(one, self._dbm(mw), self._are_hidden(lost, one)) for one, mw in heard[:MOST_RIVALS]]
        if self._is_standard and miss.reason == COLLISION:
            receiver = self.radio.transceiver[miss.node]
            miss = miss._replace(locked_on=(int(receiver[ieee802154.FOLLOWED]), receiver[ieee802154.SINCE]))
        return miss._replace(dbm=self._dbm(self._power_mw(lost.sender, miss.node, end)), rivals=rivals)

    def sent_between(self, start: float, end: float) -> list[Transmission]:
        """Return the transmissions that began before `end` and ended after `start`."""
        return [one for one in self._recent if one.start < end and one.end > start]

    def _heard(self, w: int, frames: list[Transmission], t: float) -> list[tuple[Transmission, float]]:
        """Return the frames that node w sends, and then those that reach it by falling power in mW from time t on."""
        powers = ((one, self._power_mw(one.sender, w, max(t, one.start))) for one in frames)
        heard = ((one, mw) for one, mw in powers if mw > 0.0 or one.sender == w)
        return sorted(heard, key=lambda pair: (pair[0].sender != w, -pair[1], pair[0].sender))

    def _are_hidden(self, one: Transmission, other: Transmission) -> bool:
        """Whether the earlier transmission alone was too weak for the later sender to sense it."""
        earlier, later = (one, other) if one.start <= other.start else (other, one)
        radio = self.radio.radio
        least_mw = radio[medium.CARRIER_SENSE]
        if self._is_standard:  # its channel is also busy while the radio follows a frame
            followed_mw = max(ieee802154.FOLLOW_RATIO * radio[medium.NOISE], radio[medium.SENSITIVITY])
            least_mw = min(least_mw, followed_mw)
        mw = self._power_mw(earlier.sender, later.sender, later.start)
        return one.sender != other.sender and mw < least_mw

    def _dbm(self, mw: float) -> float | None:
        return None if self.radio.noise_floor_mw is None or mw <= 0.0 else round(10.0 * log10(mw), 2)
