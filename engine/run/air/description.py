"""Builds the description of one publication's frames."""

from collections import defaultdict, deque
from collections.abc import Sequence

from engine.core.declare import NONE
from engine.core.trace import BUSY, REASONS, TOO_LONG
from engine.run.air.notes import Miss, Transmission, Withheld
from engine.run.air.types import Air

MOST_ITEMS = 12_000
"""With this many frames, losses and waits, further messages are only counted."""
MOST_WAITS = 100
"""So many of the latest busy channels that a protocol itself has found are kept until its node acts."""


class Description:
    """Fills `air`. `message_names` has the name of each kind of message."""

    def __init__(self, air: Air, message_names: Sequence[str]) -> None:
        self.air, self._message_names = air, message_names
        self.withheld: dict[int, Withheld] = {}
        self.misses: dict[tuple[int, int], Miss] = {}
        """By sequence number and receiver: the loss that explains a drop."""
        self.sent: dict[int, Transmission] = {}
        """By sequence number: each message as it was handed to the radio."""
        self._frames: dict[Transmission, int] = {}
        self._latest: dict[int, int] = {}  # by sequence number: the message's latest frame
        self._received = {air["node"]: NONE}  # by node that has a copy: the latest frame that it got
        self._waited: set[tuple[int, Transmission]] = set()
        self._sensed = defaultdict[int, deque[tuple[float, Transmission]]](lambda: deque(maxlen=MOST_WAITS))

    def admit(self, message: Transmission) -> bool:
        """Follow a message that a node sends, and return True, unless the description is full."""
        air = self.air
        if max(len(self.sent), len(air["frames"])) + len(air["losses"]) + len(air["waits"]) >= MOST_ITEMS:
            air["left_out"] += 1
            return False
        self.sent[message.seq] = message
        self._confirm_waits(message.sender)
        return True

    def frame(self, one: Transmission) -> int:
        """Return the index of a transmission, and add it if it is new."""
        if (k := self._frames.get(one)) is None:
            k = self._frames[one] = len(self.air["frames"])
            is_own = one.kind != NONE and one.seq in self.sent
            if is_own:
                self._latest[one.seq] = k
            self.air["frames"].append(
                {
                    "sender": one.sender,
                    "to": one.to,
                    "start": one.start,
                    "end": one.end,
                    "message": "" if one.kind == NONE else self._message_names[one.kind],
                    "is_other": not is_own,
                    "retry": one.retry,
                    "fragment": one.fragment,
                }
            )
            if is_own and one.woken:
                self.air["frames"][k]["woken"] = [
                    {"node": w, "start": start, "end": end} for w, start, end in one.woken
                ]
        return k

    def frame_of(self, seq: int, end: float) -> int:
        """Return the latest frame of a message. A message that needs no medium gets a frame until `end`."""
        k = self._latest.get(seq)
        return self.frame(self.sent[seq]._replace(end=end)) if k is None else k

    def receive(self, seq: int, t: float, nodes: Sequence[int]) -> None:
        """Add that these nodes have received a message."""
        k, received = self.frame_of(seq, t), self._received
        first, again = [w for w in nodes if w not in received], [w for w in nodes if w in received]
        received.update(dict.fromkeys(nodes, k))
        self.air["receptions"].append({"frame": k, "t": t, "first": first, "again": again})

    def miss(self, miss: Miss, t: float) -> None:
        """Add the loss of an attempt, a fragment or an ACK, and keep each loss for its drop."""
        key = miss.frame.seq, miss.node
        if key in self.misses and not miss.is_retried:  # an earlier fragment has decided
            return
        self.misses[key] = miss
        if not miss.is_drop:
            self._lose(self.frame(miss.frame), miss, t, is_final=False)

    def drop(self, seq: int, t: float, node: int, reason: int) -> None:
        """Add that a node has finally missed a message."""
        miss = self.misses.get((seq, node))
        if miss is not None and miss.reason == reason:
            self._lose(self.frame(miss.frame), miss, t, is_final=True)
        else:
            k = NONE if reason in (BUSY, TOO_LONG) else self.frame_of(seq, t)
            self._lose(k, Miss(self.sent[seq], node, reason, is_drop=True), t, is_final=True)

    def _lose(self, k: int, miss: Miss, t: float, *, is_final: bool) -> None:
        self.air["losses"].append(
            {
                "frame": k,
                "sender": miss.frame.sender,
                "node": miss.node,
                "t": t,
                "reason": REASONS[miss.reason],
                "is_final": is_final,
                "dbm": miss.dbm,
                "rivals": [
                    {"frame": self.frame(rival.frame), "dbm": rival.dbm, "is_hidden": rival.is_hidden}
                    for rival in miss.rivals
                ],
            }
        )
        if miss.judged is not None:
            self.air["losses"][-1]["judged"] = list(miss.judged)
        if miss.locked_on is not None:
            frames = [miss.frame, *(rival.frame for rival in miss.rivals)]
            followed = (self.frame(one) for one in frames if (one.sender, one.start) == miss.locked_on)
            self.air["losses"][-1]["locked_on"] = next(followed, NONE)

    def wait(self, node: int, t: float, frame: Transmission) -> None:
        """Add that a node waits for a frame to end, unless that is known."""
        if (node, frame) not in self._waited:
            self._waited.add((node, frame))
            self.air["waits"].append({"node": node, "t": t, "frame": self.frame(frame)})

    def sense(self, node: int, t: float, frame: Transmission) -> None:
        """Keep a busy channel that the protocol has found. It was a wait if the node later sends or withholds."""
        if node in self._received:
            self._sensed[node].append((t, frame))

    def _confirm_waits(self, node: int) -> None:
        for t, frame in self._sensed.pop(node, ()):
            self.wait(node, t, frame)

    def withhold(self, withheld: Withheld, names: Sequence[str]) -> None:
        """Add a node's first reason for not passing the publication on."""
        node = withheld.node
        if self.withheld.setdefault(node, withheld) is withheld:
            self._confirm_waits(node)
            k = self._received.get(node, NONE)
            reason = withheld.clause(names, NONE if k == NONE else self.air["frames"][k]["sender"])
            self.air["silences"].append({"node": node, "t": withheld.t, "frame": k, "reason": reason})
