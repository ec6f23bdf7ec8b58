"""Collects the nodes and the changes of links while a trace is being read."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from heapq import heappop, heappush
from math import inf
from operator import itemgetter
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_LINK_CHANGES, MAX_TIME_S, MAX_TRACE_S
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.link_trace import LinkTrace

History = list[tuple[float, float, float]]
_ABSENT = (0.0, 0.0, 0.0)


class Contact(NamedTuple):
    """Two nodes hear each other from `start_s` until `end_s`. Without an end, they stay in contact."""

    start_s: float
    end_s: float | None
    a: str
    b: str
    ratio: float = 1.0


def time_origin(first_s: float, notes: list[str]) -> float:
    """The time in a file that becomes second 0. Times stay as they are, unless no run would reach the earliest."""
    if first_s <= MAX_TIME_S:
        return 0.0
    notes.append(f"second 0 is the earliest time, {first_s:.15g}")
    return first_s


@dataclass
class Recording:
    """The nodes, and the history of each pair of nodes. Nothing arrives on a link before its first change.

    `name` is what errors call the file.
    """

    name: str
    draft: Draft = field(default_factory=Draft)
    _histories: dict[tuple[str, str], History] = field(default_factory=dict)

    def set_ratio(self, t: float, source: str, target: str, ratio: float) -> None:
        """From second t on, this share of the frames of `source` reaches `target`. Call it in the order of time."""
        if source == target:
            self.draft.to_themselves += 1
            return
        # Both directions share one history of (time, forward ratio, reverse ratio), under the order that came first.
        is_reverse = (target, source) in self._histories
        history = self._histories.setdefault((target, source) if is_reverse else (source, target), [_ABSENT])
        last_time, forward, reverse = history[-1]
        ratios = (forward, ratio) if is_reverse else (ratio, reverse)
        # A change at the same time replaces the last entry, and an entry that changes nothing is not stored.
        if last_time == t:
            history.pop()
        if not history or history[-1][1:] != ratios:
            history.append((t, *ratios))

    def add_ratios(self, rows: Sequence[tuple[float, str, str, float]]) -> None:
        """Record rows of (time, sender, receiver, delivery ratio), which may be in any order.

        If a pair of nodes has rows for one direction only, the other direction gets the same ratios.
        """
        measured = {(source, target) for _, source, target, _ in rows}
        for t, source, target, ratio in sorted(rows, key=itemgetter(0)):
            self.set_ratio(t, source, target, ratio)
            if (target, source) not in measured:
                self.set_ratio(t, target, source, ratio)

    def note_first_failures(self, switches: Iterable[tuple[float, str, str, float]]) -> None:
        """Add a note on links that go down before they came up, as in a log of outages. A switch is `t, a, b, is up`."""
        first_switch: dict[frozenset[str], tuple[float, str, str, float]] = {}
        for switch in sorted(switches, key=itemgetter(0)):
            first_switch.setdefault(frozenset(switch[1:3]), switch)
        if initially_down := [
            f"{a} – {b}" for t, a, b, is_up in first_switch.values() if t and not is_up and a != b
        ]:
            self.draft.notes.append(
                f"links that are off from the start, because their earliest row switches them off: "
                f"{len(initially_down):,}, such as {initially_down[0]}; "
                "if they worked until then, add rows that switch them on at the start"
            )

    def add_contacts(self, contacts: Sequence[Contact], *, directed: bool = False) -> None:
        """Link nodes while they are in contact. Where contacts overlap, the highest ratio counts.

        `directed`: a contact applies only from `a` to `b` if there is also a contact from `b` to `a`.
        """
        directed_pairs = {(contact.a, contact.b) for contact in contacts if directed}
        # One step for the start and one for the end of each contact: time, directions, ratio, and when it expires.
        steps = []
        for start_s, end_s, a, b, ratio in contacts:
            if a == b:
                self.draft.to_themselves += 1
                continue
            directions = ((a, b),) if (b, a) in directed_pairs else ((a, b), (b, a))
            steps.append((start_s, directions, ratio, inf if end_s is None else end_s))
            if end_s is not None:
                steps.append((end_s, directions, ratio, end_s))
        heaps: dict[tuple[str, str], list[tuple[float, float]]] = defaultdict(list)  # the best contact first
        for t, directions, ratio, until_s in sorted(steps, key=itemgetter(0)):
            for direction in directions:
                # Each direction has a heap of (negated ratio, expiry). Once the expired contacts are popped from its
                # top, the top has the highest current ratio. The step for an end expires at once.
                heappush(heap := heaps[direction], (-ratio, until_s))
                while heap and heap[0][1] <= t:
                    heappop(heap)
                self.set_ratio(t, *direction, -heap[0][0] if heap else 0.0)

    def finish(self, kind: str, read_as: str) -> NetworkFile:
        """Return the network with its trace, and with every link that delivers anything at some time.

        `kind` is the format's name, and `read_as` a summary for the user, to which the number and the times of the
        changes are appended. Raises ScenarioError if the trace has too many changes or is too long.
        """
        histories = {link: history for link, history in self._histories.items() if history != [_ABSENT]}
        entry_count = sum(map(len, histories.values()))
        last_s = max((history[-1][0] for history in histories.values()), default=0.0)
        shorter = "cut the trace to a shorter period"
        if entry_count > MAX_LINK_CHANGES:
            allowed = f"at most {MAX_LINK_CHANGES:,}; {shorter}"
            raise ScenarioError(self.name, f"{entry_count:,} changes", allowed, "too many changes of links")
        if last_s > MAX_TRACE_S:
            allowed = f"times in seconds that span at most {MAX_TRACE_S:,.0f} s; or {shorter}"
            raise ScenarioError(self.name, f"{last_s:.6g} s", allowed, "the trace is too long")
        for a, b in histories:
            self.draft.link(a, b, self.name)
        # The first entry of a history is the state at second 0, so the second entry is the link's first change.
        first_change_times = [history[1][0] for history in histories.values() if len(history) > 1]
        if first_change_times:
            changes = entry_count - len(histories)
            how_often = "once" if changes == 1 else f"{changes:,} times"
            when = (
                ", at" if min(first_change_times) == last_s else f" from {min(first_change_times):,.10g} s to"
            )
            read_as += f"; links change {how_often}{when} {last_s:,.10g} s"
        self.draft.is_trace = True
        file = self.draft.finish(kind, self.name)
        trace = LinkTrace.model_construct(ratios=tuple(map(tuple, histories.values())))
        return replace(file, read_as=read_as, topology=file.topology.model_copy(update={"trace": trace}))
