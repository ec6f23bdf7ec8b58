"""Does a run's delivery accounting (its "books"): the final state of each publication-subscriber pair, and the totals.

The delivery ratio is `delivered` ÷ `expected` over all publications after the warm-up, so no pair is left out because of
its outcome or its age. Counting pairs that are still on their way as lost would lower the ratio, and leaving them out
would raise it, because failures usually take longer than successes. A copy of the run therefore continues until no
publication travels any more, which also completes the counts of transmissions and duplicates.

The workload goes on meanwhile unless it has an `end_s`, because a quiet medium would favour the last publications. Its
further publications are only load, and are never counted. A table cannot grow, so if that load overflows a table whose
size was automatic, the run is simulated again with room for the load, and that run is continued if it has the same digest.

The continuation does not wait for a stored event that its subscriber already has, so a longer run can have a few more
transmissions and duplicates. In a declared protocol, a copy that has waited at a node continues with the hops of the
latest copy for the same subscriber, or else of the first copy that reached the node.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from copy import deepcopy
from functools import cached_property
from typing import Any
from weakref import WeakKeyDictionary

from engine.commands.publish import Publish
from engine.core.errors import ProtocolBug, ScenarioError
from engine.core.own_metrics import unknown_metrics, unknown_warning
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.documents.limits import MAX_TIME_S
from engine.documents.wording import plural
from engine.registry import is_built_in
from engine.run.measure.delivery_states import DeliveryState, is_travelling, pending, with_copies
from engine.run.measure.held import HeldPublications
from engine.run.measure.report_types import ReportedCounts, ReportedStates
from engine.run.measure.window import after_warmup
from engine.run.records.charges import Charge, Charged, charges
from engine.run.records.deliveries import Publication, made_between, tally
from engine.run.records.untraced import why_untraced
from engine.run.simulation.copies import idle_advice
from engine.run.state import RunState

FIRST_STEP_S, LONGEST_STEP_S = 0.125, 4.0
MOST_S = 300.0
"""How long a copy continues at most, in addition to the protocol's `deliver_s`."""
MOST_EVENTS, MOST_EVENTS_PER_NODE = 1_000_000, 1_000
"""A copy also stops after about this many events, as in a message storm."""
HIDDEN_S = 30.0
"""How long a plug-in may hold a copy unseen, in addition to the time that the copy needs to pass every node."""

_latest: WeakKeyDictionary[RunState, tuple[tuple[int, int, float], Books]] = WeakKeyDictionary()


def books_of(run: RunState, most_events: int | None = None) -> Books:
    """Return the delivery accounting of the run at its current time, without changing the run.

    `most_events` sets a stricter limit on the events that the continued copy of the run may simulate. With 0,
    nothing is simulated, and the accounting shows the deliveries so far.
    """
    if most_events is not None:
        return Books(run, most_events)
    # The accounting is expensive, so it is cached until a command, an engine event or the clock changes the run.
    moment = len(run.applied), run.events, run.now
    if run not in _latest or _latest[run][0] != moment:
        _latest[run] = moment, Books(run)
    return _latest[run][1]


class Books:
    """The final delivery results of a run, found by continuing a copy of the run until no publication is in transit.

    `publications` are the run's publications, including what happened to them in that continuation.
    `measured` are the publications that were made after the warm-up.
    `untraced` says why their hops and transmissions are unknown, and is empty if they are known.
    `causes` are those of the misses of `measured`, if they are known: see `causes_of`.
    """

    def __init__(self, run: RunState, most_events: int | None = None) -> None:
        """Simulate a copy of `run` for at most about `most_events` events, and keep what the counts and warnings need."""
        self._end_s, self._warmup_s = run.now, run.scenario.warmup_s
        # Note what is in transit now, and then simulate a copy of the run to learn the outcome.
        self.unfinished = {
            p.number
            for p in with_copies(run, run.publications)
            if DeliveryState.ON_ITS_WAY in pending(run, p).values()
        }
        continued, self._stopped, self._held = _continued(run, most_events)
        # Count the requests that failed nodes have ignored since the warm-up.
        ignored_earlier = (run.warmup_reading or {}).get("ignored_requests", 0)
        self._ignored = run.simulation.interventions.ignored_requests - ignored_earlier
        # Publications that were first made during the continuation are left out.
        self.publications = continued.publications[: len(run.publications)]
        self.measured = made_between(self.publications, self._warmup_s)
        # If requests to publish have led to no publication, failed nodes have ignored them all.
        commands = (run.event(index)[1] for index in run.applied if self._ignored and not self.measured)
        self._ignored_all = any(isinstance(c, Publish) and c.t >= self._warmup_s for c in commands)
        self._unknown = unknown_metrics(after_warmup(run).counters) if run.protocol.own_metrics else []
        if run.protocol.nodes.object_fields:  # a copy in an attribute shows only when it is delivered
            late = (p for p in self.publications if p.missing() != run.publications[p.number - 1].missing())
            self.unfinished.update(p.number for p in late)
        self._pending = {
            p.number: pending_states
            for p in with_copies(continued, self.publications)
            if (pending_states := pending(continued, p))
        }
        self._idle_advice = idle_advice(continued.simulation) if self._pending else ""
        # Overflows of tables that happened only in the continuation get a warning of their own.
        earlier_overflows = run.overflow_warnings()
        self._later_overflows = [
            warning._replace(wording=f"While the simulation was continued after its end, {warning.wording}.")
            for table, warning in continued.overflow_warnings().items()
            if table not in earlier_overflows
        ]
        self.untraced = why_untraced(run.protocol, self.publications)
        self.causes: dict[tuple[int, int], str] | None = None
        # Only the copy has the evidence of what happened after the end, and it is too large to keep.
        if run.records_causes and most_events != 0:
            misses = (
                (p.number, [v for v in p.missing() if self.state(p, v) is DeliveryState.MISSED])
                for p in self.measured
            )
            self.causes = continued.recorded_causes(misses)

    def counts(self, publications: Sequence[Publication] | None = None) -> ReportedCounts:
        """Count the publication-subscriber pairs by delivery state, for these publications or by default for `measured`.

        The top-level counts cover the subscribers that were reachable at the time of publication, and `out_of_reach`
        covers the others. `unfinished` counts the publications that were in transit at the end of the run, and `after_end`
        the expected deliveries that took place later.
        """
        return deepcopy(self._totals(publications)[1])

    def _totals(self, publications: Sequence[Publication] | None) -> tuple[dict[str, int], ReportedCounts]:
        """Return the `tally` and the `counts` of these publications. Those of `measured` are computed only once."""
        if publications is None or publications is self.measured:
            return self._measured_totals
        return self._count([self.publications[p.number - 1] for p in publications])

    @cached_property
    def _measured_totals(self) -> tuple[dict[str, int], ReportedCounts]:
        return self._count(self.measured)

    def _count(self, chosen: Sequence[Publication]) -> tuple[dict[str, int], ReportedCounts]:
        """Compute `_totals` for publications in their continued versions."""
        totals = tally(chosen)
        expected = Counter({DeliveryState.ARRIVED: totals["delivered"]})
        out_of_reach = Counter({DeliveryState.ARRIVED: totals["received"] - totals["delivered"]})
        for p in chosen:
            if p.number in self._pending:
                for v, state in self._pending[p.number].items():
                    (expected if v in p.expected else out_of_reach)[state] += 1
        # A pair that has neither arrived nor is pending has been missed.
        expected[DeliveryState.MISSED] = totals["expected"] - expected.total()
        out_of_reach[DeliveryState.MISSED] = totals["subscribed"] - totals["expected"] - out_of_reach.total()
        end_s = self._end_s
        after_end = sum(
            t > end_s and v in p.expected
            for p in chosen
            if p.last > end_s
            for v, (t, _) in p.delivered.items()
        )
        return totals, {
            "publications": len(chosen),
            "unfinished": sum(p.number in self.unfinished for p in chosen),
            "expected": expected.total(),
            **_by_name(expected),
            "after_end": after_end,
            "out_of_reach": {"pairs": out_of_reach.total(), **_by_name(out_of_reach)},
        }

    def charged(self, charge: Charge) -> ReportedCounts:
        """Return the `counts` of an episode's publications, in which the expected pairs are those of its charge."""
        states, after_end = Counter[DeliveryState](), 0
        for p, subscribers in charge.deliveries:
            arrivals = [p.delivered[v][0] for v in subscribers if v in p.delivered]
            states[DeliveryState.ARRIVED] += len(arrivals)
            states.update(self.state(p, v) for v in subscribers.difference(p.delivered))
            after_end += sum(t > self._end_s for t in arrivals)
        counts = self.counts(charge.made)
        return {**counts, "expected": states.total(), **_by_name(states), "after_end": after_end}

    def while_healing(self, run: RunState) -> list[Charged]:
        """Return the deliveries that are charged to the run's last fault, its repair and later harmless faults."""
        found = charges(run.recoveries.all, run.protocol, self.publications, run.healing.episodes[0].t)
        return [pair for x in found if x.episode.kind != "subscription" for pair in x.deliveries]

    def missed_while_healing(self, run: RunState) -> int | None:
        """Count the misses among `while_healing`, or return None if the run's recovery is not measured.

        The accounting is final, so a delivery that is still kept counts too, as in the delivery ratio.
        """
        recovery, _, is_cut_off = run.healing
        if is_cut_off or not recovery.is_judged(run.protocol):
            return None
        return sum(len(subscribers.difference(p.delivered)) for p, subscribers in self.while_healing(run))

    def state(self, p: Publication, v: int) -> DeliveryState:
        """Return the final state of a publication that subscriber v has not received."""
        return self._pending.get(p.number, {}).get(v, DeliveryState.MISSED)

    def sums(self, publications: Sequence[Publication] | None = None) -> dict[str, Any]:
        """Return the delivery counts and the totals of hops, duplicates and transmissions as the columns of a result row.

        They cover these publications, or by default all publications after the warm-up. An unknown total is None.
        """
        totals, counts = self._totals(publications)
        unknown = dict.fromkeys(("hops", "transmissions") if self.untraced else ())
        pairs = counts["out_of_reach"]["pairs"]
        return {**totals, **counts, "out_of_reach": pairs, **unknown}

    def warnings(self) -> list[RunWarning]:
        """Return warnings about circumstances that could make the delivery counts misleading."""
        counts, messages = self._measured_totals[1], WarningKind.WARMUP.of(*self._warmup_warnings())
        messages += WarningKind.UNKNOWN_METRIC.of(*map(unknown_warning, self._unknown))
        messages += self._later_overflows
        expected, left_out = counts["expected"], counts["out_of_reach"]
        if left_out["pairs"] > expected:
            messages += WarningKind.OUT_OF_REACH.of(
                f"The delivery ratio covers only {expected:,} of {expected + left_out['pairs']:,} pairs of a publication "
                "and a subscriber, because the other subscribers had failed or were in another partition at the time. "
                f"The protocol delivered {left_out['delivered']:,} of their {plural(left_out['pairs'], 'pair')}."
            )
        if self._ignored_all:
            messages += WarningKind.IGNORED_REQUESTS.of(
                f"Failed nodes ignored all requests to publish{' after the warm-up' if self._warmup_s else ''}, "
                "so there is no delivery ratio. Publish at a working node."
            )
        elif self._ignored > counts["publications"] > 0:
            messages += WarningKind.IGNORED_REQUESTS.of(
                f"Failed nodes ignored {self._ignored:,} requests to publish, subscribe, unsubscribe or leave. "
                f"The delivery ratio covers only the {plural(counts['publications'], 'publication')} of working nodes."
            )
        if self._stopped:
            messages += WarningKind.UNFINISHED.of(
                f"Publications were still travelling at the end of the run, and {self._stopped}. "
                "Their deliveries, duplicates and transmissions are counted up to that point. "
                f"Expected deliveries on their way: {counts['on_its_way']:,}."
            )
        messages += WarningKind.UNFINISHED.of(self._held)
        if stored := counts["kept"] + left_out["kept"]:
            outlook = (
                self._idle_advice or "The delivery ratios, delays and hops may be higher in a longer run."
            )
            messages += WarningKind.KEPT.of(
                f"The results count {plural(stored, 'pair')} of a stored publication and a subscriber as not delivered. "
                f"{outlook}"
            )
        return messages

    def _warmup_warnings(self) -> list[str]:
        """Return a warning if the warm-up has left no time or no publication to measure."""
        if self._warmup_s and self._end_s <= self._warmup_s:
            return [
                f"The run has reached only {self._end_s:g} s, and its warm-up lasts until {self._warmup_s:g} s, "
                f"so the metrics cover no time. Simulate for longer, or lower {titled('warmup_s')}."
            ]
        if self.publications and not self.measured and not self._ignored_all:
            return [
                f"All publications were made during the warm-up, before {self._warmup_s:g} s, "
                f"so the metrics count no delivery. Publish later, or lower {titled('warmup_s')}."
            ]
        return []


def _by_name(states: Counter[DeliveryState]) -> ReportedStates:
    """Return the counts of delivery states under their field names in the report."""
    return {
        "delivered": states[DeliveryState.ARRIVED],
        "kept": states[DeliveryState.KEPT],
        "on_its_way": states[DeliveryState.ON_ITS_WAY],
        "missed": states[DeliveryState.MISSED],
    }


def _any_travels(run: RunState, count: int, skip: int = 0) -> bool:
    """Return whether any of the first `count` publications, without the first `skip`, is still in transit."""
    return any(is_travelling(run, p) for p in reversed(with_copies(run, run.publications[skip:count])))


def may_change(run: RunState, count: int, skip: int = 0) -> bool:
    """Return whether any of the first `count` publications, without the first `skip`, may be sent or delivered soon.

    That is so if a copy is in transit, if a plug-in may hold a copy unseen, or if nodes are delivering stored copies.
    """
    if _any_travels(run, count, skip):
        return True
    published, spec = run.publications[skip:count], run.protocol
    # Ringcast may not see a plug-in's copies, so it waits for a while after each publication's last activity.
    if published and not is_built_in(spec):
        patience_s = run.scaled_time(HIDDEN_S) + run.sizes.demand.latest_copy_s
        if any(run.now < p.last + patience_s for p in published):
            return True
    if not any(copies.kept for number, copies in run.copies.items() if skip < number <= count):
        return False
    # Some copies are stored. A store that is being emptied pauses between bursts, so a recent delivery suggests more.
    since = run.now - run.scaled_time(spec.promised.deliver_s) - run.round_s
    return any(t > since for p in published for t, _ in p.arrivals())


def _continued(run: RunState, most_events: int | None) -> tuple[RunState, str, str]:
    """Continue a copy of the run until its publications stop moving, or until a limit is reached.

    Return the continued run (the run itself if nothing was left to simulate), the reason why it stopped if publications
    are still in transit, and a warning if timers may still send some of them.
    """
    if most_events == 0:
        return run, "", ""
    result = _continue(run, lambda: _copy_under_load(run), most_events)
    if most_events is None and _keeps_load(run) and result[0] is not run:
        overflowed = result[0].overflows().keys() - run.overflows().keys()
        if not overflowed.isdisjoint(run.sizes.automatic) and (roomy := _with_room_for_load(run)):
            return _continue(run, lambda: roomy, most_events)
    return result


def _keeps_load(run: RunState) -> bool:
    """Return whether the workload goes on in the continuation. In a run beyond its `duration_s`, it has already ended."""
    workload = run.scenario.workload
    return workload is not None and workload.end_s is None and run.now <= run.scenario.duration_s


def _copy_under_load(run: RunState) -> RunState:
    copy = run.copy()
    if _keeps_load(run):
        copy.schedule.prolong_workload(run.scenario)
    return copy


def _with_room_for_load(run: RunState) -> RunState | None:
    """Return the same run with a workload, and tables, for the longest continuation; None if it would be another run."""
    scenario, choice = run.scenario, run.scenario.protocol
    assert scenario.workload is not None
    # Automatic times and factors stay as they are, because they change what the nodes do.
    kept = {name: x for name, x in run.sizes.automatic.items() if isinstance(x, float)}
    longer = {
        "workload": scenario.workload.model_copy(update={"end_s": min(_time_limit_s(run), MAX_TIME_S)}),
        "protocol": choice.model_copy(update={"params": {**choice.params, **kept}}),
    }
    try:
        again = run.rerun(scenario.model_copy(update=longer), causes=run.records_causes)
    except ScenarioError:  # too many commands, or too little memory
        return None
    return again if again.digest == run.digest else None


def _time_limit_s(run: RunState) -> float:
    return run.now + run.scaled_time(MOST_S) + run.scaled_time(run.protocol.promised.deliver_s)


def _continue(
    run: RunState, copy: Callable[[], RunState], most_events: int | None
) -> tuple[RunState, str, str]:
    """Do the work of `_continued` on the run that `copy` returns. It is called only if something is left to simulate."""
    continued, count, step_s, held = run, len(run.publications), FIRST_STEP_S, HeldPublications()
    time_limit_s = _time_limit_s(run)
    event_limit = run.events + (most_events or MOST_EVENTS + MOST_EVENTS_PER_NODE * len(run.network.ids))
    # This reason applies if the loop never starts. The steps double in length, and the first step copies the run.
    reason = "a run of real processes cannot be continued"
    try:
        while not run.simulation.is_real and (
            may_change(continued, count) or held.waiting(continued, continued.publications[:count])
        ):
            if continued.now >= time_limit_s or continued.events >= event_limit:
                reason = f"its continuation reached the limit after {continued.now - run.now:g} s"
                break
            continued = copy() if continued is run else continued
            continued.advance(continued.now + step_s, event_limit - continued.events)
            step_s = min(2 * step_s, run.scaled_time(LONGEST_STEP_S))
    except (ScenarioError, ProtocolBug) as error:
        reason = f"its continuation failed ({error})"
    if _any_travels(continued, count):
        return continued, reason, ""
    if waiting := held.waiting(continued, continued.publications[:count]):
        return (
            continued,
            "",
            (
                f"Nodes still held {plural(waiting, 'undelivered publication')} and had pending timers "
                f"at the end of the run, and {reason}. They count as missed, but may arrive in a longer run."
            ),
        )
    return continued, "", ""
