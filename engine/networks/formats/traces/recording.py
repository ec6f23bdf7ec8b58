"""A network whose links change, while its trace is being read."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_LINK_CHANGES, MAX_TIME_S, MAX_TRACE_S
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.link_trace import LinkTrace

History = list[tuple[float, float, float]]
_ABSENT = (0.0, 0.0, 0.0)


class Contact(NamedTuple):
    """Two nodes hear each other without loss from `start_s` until `end_s`. Without an end, they stay in contact."""

    start_s: float
    end_s: float | None
    a: str
    b: str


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
        is_back = (target, source) in self._histories
        history = self._histories.setdefault((target, source) if is_back else (source, target), [_ABSENT])
        since, there, back = history[-1]
        ratios = (there, ratio) if is_back else (ratio, back)
        if since == t:
            history.pop()
        if not history or history[-1][1:] != ratios:
            history.append((t, *ratios))

    def add_contacts(self, contacts: Iterable[Contact]) -> None:
        """Link nodes while they are in contact. Contacts that overlap or touch are merged."""
        steps = []
        for start, end, a, b in contacts:
            if a == b:
                self.draft.to_themselves += 1
                continue
            steps.append((start, 1, a, b))
            if end is not None:
                steps.append((end, -1, a, b))
        open_contacts: dict[frozenset[str], int] = {}
        for t, step, a, b in sorted(steps, key=lambda step: step[0]):
            pair = frozenset((a, b))
            open_contacts[pair] = open_contacts.get(pair, 0) + step
            self.set_ratio(t, a, b, float(open_contacts[pair] > 0))
            self.set_ratio(t, b, a, float(open_contacts[pair] > 0))

    def finish(self, kind: str, read_as: str) -> NetworkFile:
        """The topology, with every link that delivers anything at some time. Raises ScenarioError."""
        histories = {link: history for link, history in self._histories.items() if history != [_ABSENT]}
        count = sum(map(len, histories.values()))
        last_s = max((history[-1][0] for history in histories.values()), default=0.0)
        shorter = "cut the trace to a shorter period"
        if count > MAX_LINK_CHANGES:
            allowed = f"at most {MAX_LINK_CHANGES:,}; {shorter}"
            raise ScenarioError(self.name, f"{count:,} changes", allowed, "too many changes of links")
        if last_s > MAX_TRACE_S:
            allowed = f"times in seconds that span at most {MAX_TRACE_S:,.0f} s; or {shorter}"
            raise ScenarioError(self.name, f"{last_s:.6g} s", allowed, "the trace is too long")
        for a, b in histories:
            self.draft.link(a, b, self.name)
        later = [history[1][0] for history in histories.values() if len(history) > 1]
        if later:
            changes = count - len(histories)
            read_as += f"; links change {changes:,} times from {min(later):,.10g} s to {last_s:,.10g} s"
        file = self.draft.finish(kind, self.name)
        trace = LinkTrace.model_construct(ratios=tuple(map(tuple, histories.values())))
        return replace(file, read_as=read_as, topology=file.topology.model_copy(update={"trace": trace}))
