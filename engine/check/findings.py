"""Compare what a run did with what the model expects.

A delivery is owed if the last fault and the subscription are both `settle_s` old, and no fault comes while the publication
travels. Without the promise `churn`, the subscriptions of others count as faults.

The judges never excuse anything. They can only make a delivery owed sooner, by calling every layer correct.
"""

from collections.abc import Iterator, Mapping, Set
from math import inf
from typing import Any

from engine.check.failure import Failure, Kind
from engine.check.model import Expectation, Model, matches
from engine.check.play import Observed
from engine.core.declare import ProtocolSpec
from engine.core.promises import Promise

CALM_S = 2.0  # judges do not see messages under way, so their verdict counts when it has stood so long


class Findings:
    """The failures of a run, as far as they break `promises`, and how many deliveries were `owed`."""

    def __init__(self, spec: ProtocolSpec, promises: Set[Promise], model: Model, seen: Observed) -> None:
        self._spec, self._promises, self._model, self._seen = spec, promises, model, seen
        self._settle_s, self._deliver_s = spec.promised.settle_s, spec.promised.deliver_s
        self.owed = 0
        self.failures = [*self._unwanted(), *self._unsettled()]
        for number, publication in enumerate(model.publications, 1):
            if publication.needs <= promises:
                self.failures += self._exactly_once(number, publication)

    def _exactly_once(self, number: int, p: Expectation) -> Iterator[Failure]:
        deadline = p.t + self._deliver_s
        disturbances = self._model.faults if Promise.CHURN in self._promises else self._model.changes
        last = max(t for t in disturbances if t <= deadline)
        next_fault = min((t for t in self._model.faults if t > deadline), default=inf)
        is_correct = self._is_judged_correct(p.t - CALM_S, deadline)
        arrivals = [d for d in self._seen.deliveries if d.publication == number and d.t < next_fault]
        since = {s.node: s.begin for s in reversed(p.subscriptions) if s.end > deadline}
        for node, begin in sorted(since.items()):
            is_settled = max(last, begin) + self._settle_s <= p.t
            if not (is_settled or is_correct):
                continue
            self.owed += 1
            times = [d.t for d in arrivals if d.node == node]
            if not times or times[0] > deadline:
                late = f" within {self._deliver_s:g} s" if times else ""
                though = ", though the judges call every layer correct" if is_correct else ""
                text = f"{node} does not get {_named(p)}{late}{though}"
                yield Failure(Kind.MISSED if is_settled else Kind.MISJUDGED, text, p.t, deadline)
            elif len(times) > 1:
                often = "twice" if len(times) == 2 else f"{len(times)} times"
                yield Failure(Kind.TWICE, f"{node} gets {_named(p)} {often}", p.t, int(times[-1]) + 1)

    def _is_judged_correct(self, begin: float, end: float) -> bool:
        if self._spec.layers[-1].judge is None or any(begin < t <= end for t in self._model.changes):
            return False
        return not any(wrong for t, wrong in self._seen.verdicts if begin <= t <= end)

    def _unwanted(self) -> Iterator[Failure]:
        model = self._model
        for t, node, number in self._seen.deliveries:
            if any(fault <= t < fault + self._settle_s for fault in model.corruptions):
                continue
            if not 1 <= number <= len(model.publications):
                text = f"at {t:.1f} s {node} gets something that nobody has published"
                yield Failure(Kind.UNWANTED, text, t, int(t) + 1)
                continue
            p = model.publications[number - 1]
            own = (s for s in model.subscriptions if s.node == node and s.begin <= t and s.end >= p.t)
            if not any(matches(s.wanted, p.content) for s in own):
                text = f"{node} gets {_named(p)} without a subscription"
                yield Failure(Kind.UNWANTED, text, p.t, int(t) + 1)

    def _unsettled(self) -> Iterator[Failure]:
        changes = self._model.changes
        for t, wrong in self._seen.verdicts:
            last = max(change for change in changes if change <= t)
            if wrong and t >= last + self._settle_s and changes[last] <= self._promises:
                text = f"layer {wrong[0]} is wrong at {t:g} s, {t - last:g} s after the last change"
                yield Failure(Kind.UNSETTLED, text, t, t)
                return


def in_words(content: Mapping[str, Any]) -> str:
    """A channel, a filter or the content of a publication."""
    if content.keys() == {"channel"}:
        return str(content["channel"])
    return "{" + ", ".join(f"{name}: {value}" for name, value in content.items()) + "}"


def _named(p: Expectation) -> str:
    return f"what {p.node} publishes on {in_words(p.content)} at {p.t:g} s"
