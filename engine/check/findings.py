"""Compares the deliveries of a run with the deliveries that the model requires, and lists the failures.

A delivery is required ("owed") if the last fault and the subscription are both `settle_s` old, and no fault comes while the
publication travels. Without the promise `churn`, the subscriptions of other nodes count as faults. A subscription that is
made in a settled network must be served after `subscribe_s`. With `stores`, publications for a disconnected subscriber are
required after its return.

The judges never excuse anything. They can only make a delivery required sooner, by calling every layer correct.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Set
from itertools import pairwise
from math import inf
from typing import Any

from engine.check.failure import Failure, Kind
from engine.check.model import Expectation, Model, matches
from engine.check.play import Delivery, Observed
from engine.core.declare import ProtocolSpec
from engine.core.promises import Promise, Promises
from engine.documents.wording import called

CALM_S = (
    2.0  # judges do not see messages in flight, so their verdict counts only after it has lasted this long
)


class Findings:
    """Lists the `failures` of a run that break one of `promises`, and counts the required deliveries in `owed`.

    `excused` says whether a further failure is ignored because the protocol declares no promises.
    """

    def __init__(self, spec: ProtocolSpec, promises: Set[Promise], model: Model, seen: Observed) -> None:
        """Compare the run's observations `seen` with the deliveries that `model` requires, and collect all failures."""
        self._spec, self._promises, self._model, self._seen = spec, promises, model, seen
        self._settle_s, self._deliver_s = spec.promised.settle_s, spec.promised.deliver_s
        self._disturbances = model.faults if Promise.CHURN in promises else self._changes_that_disturb()
        self.owed, self.excused = 0, False
        self._arrivals: defaultdict[tuple[int, str], list[float]] = defaultdict(list)
        for t, node, number in seen.deliveries:
            self._arrivals[number, node].append(t)
        self.failures = [*self._unwanted(), *self._unsettled(), *self._stored()]
        for number, publication in enumerate(model.publications, 1):
            # `stabilises` alone names no time, and a number that a fault has planted does harm only once.
            is_excused = spec.promises is None and number in model.planted
            # A publication is tested only if the promises cover every kind of fault that has preceded it.
            if publication.needs <= promises and not is_excused:
                self.failures += self._exactly_once(number, publication)
            elif publication.needs <= promises:
                # Note only whether the excused publication fails, and leave its deliveries out of the count.
                owed = self.owed
                self.excused |= bool(list(self._exactly_once(number, publication)))
                self.owed = owed

    def _changes_that_disturb(self) -> list[float]:
        """Return the times of the faults and subscription changes after which deliveries may fail for `settle_s`.

        This is for a protocol that does not promise to deliver while subscriptions change (`churn`). If it declares
        `single_leaver`, an unsubscription does not count if it is the only change within `settle_s`.
        """
        model, times = self._model, list(self._model.changes)
        unsubscription_times = [s.end for s in model.subscriptions]
        # The first time is the start of the run, which always counts.
        return times[:1] + [
            t
            for previous_t, t in pairwise(times)
            if not self._spec.promised.single_leaver
            or (model.actions[t], unsubscription_times.count(t)) != ({"unsubscribe"}, 1)
            or t < previous_t + self._settle_s
        ]

    def _exactly_once(self, number: int, p: Expectation) -> Iterator[Failure]:
        """Yield a failure for each subscriber that had to get the publication `p` exactly once, but did not.

        A subscriber has to get it if the network has had its settling time, if the shorter deadline for new
        subscriptions has passed, or if the judges call every layer correct. `number` counts publications from 1.
        """
        deadline = p.t + self._deliver_s
        last_disturbance = max(t for t in self._disturbances if t <= deadline)
        is_correct = self._is_judged_correct(p.t - CALM_S, deadline)
        # Map each node to the start of its oldest matching subscription that lasts beyond the deadline.
        subscribed_since = {s.node: s.begin for s in reversed((*p.subscriptions, *p.own)) if s.end > deadline}
        for node, begin in sorted(subscribed_since.items()):
            is_settled = max(last_disturbance, begin) + self._settle_s <= p.t
            if not is_settled and self._is_served(max(last_disturbance, begin), p.t, deadline):
                closing_clause = (
                    f", though the {self._spec.promised.subscribe_s:g} s for a new subscription have passed"
                )
                yield from self._owe(number, node, deadline, closing_clause)
            elif is_settled or is_correct:
                closing_clause = ", though the judges call every layer correct" if is_correct else ""
                yield from self._owe(
                    number, node, deadline, closing_clause, Kind.MISSED if is_settled else Kind.MISJUDGED
                )

    def _owe(
        self, number: int, node: str, deadline: float, though: str, kind: Kind = Kind.MISSED
    ) -> Iterator[Failure]:
        """Count one required delivery of publication `number` to `node`, and yield a failure if it is missed or repeated.

        It must arrive by `deadline`, and no second copy may arrive before the next fault. The publisher may get its own
        publication, but need not. `kind` and the closing clause `though` are used for the failure of a missed delivery.
        """
        p = self._model.publications[number - 1]
        self.owed += node != p.node
        next_fault = min((t for t in self._model.faults if t > deadline), default=inf)
        arrival_times = [t for t in self._arrivals[number, node] if t < next_fault]
        if node != p.node and (not arrival_times or arrival_times[0] > deadline):
            deadline_name = " (deliver_s)" if deadline == p.t + self._deliver_s else ""
            limit = f" within the deadline of {deadline - p.t:g} s{deadline_name}"
            late_clause = f"{limit}, but only after {arrival_times[0] - p.t:g} s" if arrival_times else ""
            yield Failure(
                kind,
                f"{called(node)} does not get {_named(p)}{late_clause}{though}",
                p.t,
                deadline,
                node,
                number,
            )
        elif len(arrival_times) > 1:
            copies_text = (
                f"{_named(p)} twice"
                if len(arrival_times) == 2
                else f"{len(arrival_times)} copies of {_named(p)}"
            )
            yield Failure(
                Kind.TWICE,
                f"{called(node)} gets {copies_text}",
                p.t,
                int(arrival_times[-1]) + 1,
                node,
                number,
            )

    def _is_served(self, last: float, t: float, deadline: float) -> bool:
        """Return whether the deadline `subscribe_s` requires a publication at time t to be delivered.

        It does if only new subscriptions disturb the network, and the latest change, at time `last`, is old enough.
        """
        promised = self._spec.promised
        if promised.subscribe_s is None or last + promised.subscribe_s > t:
            return False
        return settling_since(self._model, promised, deadline) + self._settle_s <= t

    def _stored(self) -> Iterator[Failure]:
        """Yield a failure for each publication that had to be stored for a disconnected node, but did not arrive once.

        A link outage from `cut` to `back` counts if it is the only change from `settle_s` before it until the stored
        publications are due, and if the subscriber has missed no more publications than the protocol promises to store.
        """
        model, times = self._model, [*self._model.changes, inf]
        # Look at each four consecutive changes, of which the middle two may be the start and the end of an outage.
        # `model.whole[t]` means that all nodes work and are connected after the change at time t.
        for before, cut, back, after in zip(times, times[1:], times[2:], times[3:], strict=False):
            deadline = back + self._settle_s + self._deliver_s
            if (
                before + self._settle_s <= cut
                and deadline < after
                and model.whole[before]
                and model.whole[back]
                and model.actions[cut] == {"fail-link"}
                and model.actions[back] <= {"restore-link", "attach"}
                and model.changes[cut] | model.changes[back] <= self._promises
            ):
                outage_publications = [
                    (k, p) for k, p in enumerate(model.publications, 1) if cut <= p.t < back
                ]
                # `p.away` has the matching subscriptions that the publication could not reach.
                stored_deliveries = sorted(
                    {(k, s.node) for k, p in outage_publications if p.needs <= self._promises for s in p.away}
                )
                missed_counts = Counter(
                    node for _, p in outage_publications for node in {s.node for s in p.away}
                )
                for number, node in stored_deliveries:
                    if missed_counts[node] <= self._spec.promised.stores:
                        yield from self._owe(number, node, deadline, ", though it must be stored meanwhile")

    def _is_judged_correct(self, begin: float, end: float) -> bool:
        """Return whether nothing changed between these times, and the judges called every layer correct throughout."""
        if self._spec.layers[-1].judge is None or any(begin < t <= end for t in self._model.changes):
            return False
        return not any(wrong for t, wrong in self._seen.verdicts if begin <= t <= end)

    def _unwanted(self) -> Iterator[Failure]:
        """Yield a failure for each delivery that has no subscription, no publication, or the wrong channel or content."""
        model = self._model
        for delivery in self._seen.deliveries:
            if self._may_be_corrupt(delivery):
                continue
            t, node, number = delivery
            if not 1 <= number <= len(model.publications):
                text = f"at {t:g} s {called(node)} gets something that nobody has published"
                yield Failure(Kind.UNWANTED, text, t, int(t) + 1, node)
                continue
            p = model.publications[number - 1]
            current_subscriptions = (
                s for s in model.subscriptions if s.node == node and s.begin <= t and s.end >= p.t
            )
            if not any(matches(s.wanted, p.content) for s in current_subscriptions):
                text = f"{called(node)} gets {_named(p)} without a subscription"
                yield Failure(Kind.UNWANTED, text, p.t, int(t) + 1, node, number)
            elif delivery in self._seen.altered and not self._may_be_altered(p, delivery):
                # The failure has no publication, because a correct protocol does deliver this one to the node.
                text = f"{called(node)} gets {_named(p)} {wrongly(self._spec)}"
                yield Failure(Kind.UNWANTED, text, p.t, int(t) + 1, node)

    def _may_be_altered(self, p: Expectation, delivery: Delivery) -> bool:
        """Return whether injected corruption may explain why `p` was delivered with another channel or content.

        A stored publication keeps such a change for any time, so every corruption up to the delivery counts.
        """
        is_exposed = any(p.t - self._settle_s < t <= delivery.t for t in self._model.corruptions)
        return is_exposed or delivery.publication in self._model.planted

    def _may_be_corrupt(self, delivery: Delivery) -> bool:
        """Return whether a corruption in the last `settle_s` may have invented or changed this delivery, which excuses it.

        A publication made after that corruption is not excused, unless a corruption has written its number on purpose.
        """
        model, (t, _, number) = self._model, delivery
        # The corruption with the index `earlier_count - 1` is the latest at or before the delivery.
        earlier_count = bisect_right(model.corruptions, t)
        if earlier_count == 0 or t >= model.corruptions[earlier_count - 1] + self._settle_s:
            return False
        is_real = 1 <= number <= len(model.publications) and number not in model.planted
        return not (is_real and model.corruptions[earlier_count - 1] < model.publications[number - 1].t <= t)

    def _unsettled(self) -> Iterator[Failure]:
        """Yield a failure if a judge still calls a layer wrong `settle_s` after the last change."""
        changes = self._model.changes
        for t, wrong_layers in self._seen.verdicts:
            last_change = max(change for change in changes if change <= t)
            # `changes` maps each time to the promises that a protocol must make to be required to recover from it.
            if wrong_layers and t >= last_change + self._settle_s and changes[last_change] <= self._promises:
                text = f"layer {wrong_layers[0]} is wrong at {t:g} s, {t - last_change:g} s after the last change"
                yield Failure(Kind.UNSETTLED, text, t, t)
                return


def settling_since(model: Model, promised: Promises, until: float = inf) -> float:
    """Return the time of the latest change up to `until` after which the protocol may take `settle_s` to recover.

    A subscription in a settled network does not count if the protocol declares `subscribe_s`.
    """
    since = 0.0
    for t, actions in model.actions.items():
        is_quick = promised.subscribe_s is not None and actions == {"subscribe"}
        if t <= until and not (is_quick and since + promised.settle_s <= t):
            since = t
    return since


def in_words(content: Mapping[str, Any]) -> str:
    """Format a channel, a filter or the content of a publication for a message."""
    if content.keys() == {"channel"}:
        return str(content["channel"])
    return "{" + ", ".join(f"{name}: {value}" for name, value in content.items()) + "}"


def wrongly(spec: ProtocolSpec) -> str:
    """Return the phrase for a delivery that does not have the channel or the content of its publication."""
    return "with the wrong content" if spec.by_content else "on the wrong channel"


def _named(p: Expectation) -> str:
    """Return a phrase that identifies a publication by its publisher, content and time."""
    return f"what {called(p.node)} publishes on {in_words(p.content)} at {p.t:g} s"
