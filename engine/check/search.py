"""Searches random and targeted cases for a small case in which a protocol breaks a promise.

checker = Checker("psvr")
if found := checker.search(range(100)):
    print(checker.shrink(found).sentence())
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from engine.check.case import Case, InvalidCase
from engine.check.converging import GRACE_S, converging_cases, spoilt
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.check.findings import Findings, settling_since
from engine.check.generate import CHANNELS, generate
from engine.check.model import Model
from engine.check.networks import ROUND, Dice, size_of, tree
from engine.check.play import Interim, Observed, play
from engine.check.resuming import difference
from engine.check.shrink import shrinking, with_only
from engine.check.stand_ins import document_of
from engine.check.stated_limits import channel_names
from engine.check.targeted import brief_cases, settled_cases
from engine.commands.corrupt import DEFINE_CORRUPT, why_not_corruptible
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.promises import Promise, Promises
from engine.registry import protocol
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.scenario import load_scenario

AFTERMATH_S = 1.0  # how long a brief case goes on after its last event
OVERDUE_S = 30.0  # how long after its deadline a missed publication is still looked for
_RESUMED = range(1, 43, 7)  # the cases of each series that are also resumed from snapshots


class Checker:
    """Checks a protocol for `promises`, by default the promises that it makes. Raises ScenarioError.

    `times` has the deadlines of an exercise, which replace the protocol's own promises and judges. With `trees`, no network
    has a cycle. If there is no promise to check, `may_miss` is true: the cases of `quiet` are run, and they may fail in any
    way except by a missed delivery. The other attributes record the progress:

    passed: the number of random cases that have passed, by the promise that they test.
    deliveries: the number of deliveries that these cases required, by promise.
    short_cases: the number of targeted cases that have passed.
    stray: with `times`, a message about the first variable that has outgrown its size or, under corruption, its domain.
    excused: whether a failure was ignored because the protocol declares no promises.
    sent: the number of messages in all cases that were examined.
    """

    def __init__(
        self,
        name: str,
        promises: Sequence[Promise] = (),
        params: Mapping[str, Any] | None = None,
        times: Promises | None = None,
        *,
        trees: bool = False,
    ) -> None:
        self._trees = trees
        # `times` is given only for an exercise, so `_is_judged` means that this check is not an exercise.
        self.spec, self._is_judged = protocol(name), times is None
        if times is not None:
            self.spec = _without_judges(replace(self.spec, promises=times))
        self.may_miss = not (promises or self.spec.promised.made)
        self.promises = tuple(dict.fromkeys(promises)) or self.spec.promised.made or (Promise.QUIET,)
        # For an exercise, `Task.objection` reports a protocol that cannot be corrupted.
        if (
            self._is_judged
            and Promise.CORRUPTION in self.promises
            and (why := why_not_corruptible(self.spec))
        ):
            raise ScenarioError("promise", Promise.CORRUPTION, f"another promise, or {DEFINE_CORRUPT}", why)
        # Outside exercises, start from the parameter values under which the protocol makes its promises.
        params = {**(self.spec.promised_with if self._is_judged else {}), **(params or {})}
        self.protocol: dict[str, Any] = {"name": name, **({"params": params} if params else {})}
        self.stray, self.short_cases, self.excused = "", 0, False
        self.sent = 0
        self.passed: Counter[Promise] = Counter()
        self.deliveries: Counter[Promise] = Counter()

    def search(
        self, numbers: Iterable[int], seed: int = 1, on_progress: Callable[[int], None] = lambda done: None
    ) -> Counterexample | None:
        """Simulate the cases with these numbers, each with its targeted cases: smallest first, up to the first failure."""
        for number in sorted(numbers, key=size_of):
            try:
                found = self._search(number, seed)
            except ScenarioError as error:
                # Only an invalid event is blamed on the parameters, because the checker has generated the events itself.
                if not error.path.startswith("events"):
                    raise
                params = self.protocol.get("params", {})
                raise unusable(params, "the checker cannot run a case", error) from error
            if found is not None:
                return found
            on_progress(self.passed.total())
        return None

    def _search(self, number: int, seed: int) -> Counterexample | None:
        """Simulate one random case and its targeted cases, and return the first counterexample, if any."""
        tree_network = tree(Dice(seed, "tree", number), size_of(number)) if self._trees else None
        case = generate(self.spec, self.promises, seed, number, tree_network)
        # An exercise is graded without the comparisons of runs.
        is_resumed = self._is_judged and number % ROUND in _RESUMED
        failure, required_deliveries = self.examine(case, Kind.DIVERGES if is_resumed else None)
        if failure is not None:
            return Counterexample(self.protocol, case, failure)
        for case in converging_cases(self.spec, self.promises, seed, number) if self._is_judged else ():
            if failure := self.examine(case, Kind.SPOILT)[0]:
                return Counterexample(self.protocol, case, failure)
            self.short_cases += 1
        # The case above has validated the parameters. An exercise states its own limits.
        channels = channel_names(self.spec, self.protocol.get("params", {})) if self._is_judged else ()
        for case in settled_cases(
            self.spec, self.promises, seed, number, trees=self._trees, channels=channels
        ):
            if failure := self.examine(case)[0]:
                return Counterexample(self.protocol, case, failure)
            self.short_cases += 1
        # Brief cases end just after their last event, so they cannot reveal missed deliveries.
        for case in brief_cases(self.spec, self.promises, seed, number, trees=self._trees):
            failure = self._glance(case, case.events[-1]["t"] + AFTERMATH_S)
            if failure and not self._is_excused(case, failure):
                return Counterexample(self.protocol, case, failure)
            self.short_cases += 1
        promise = self.promises[number % len(self.promises)]
        self.passed[promise] += 1
        self.deliveries[promise] += required_deliveries
        return None

    def _is_excused(self, case: Case, failure: Failure) -> bool:
        """Return whether to ignore this failure, because it is a message storm after corruption in an exercise.

        The code that the exercise provides can cause such a storm, so the student's answer is not to blame.
        """
        is_storm = failure.kind is Kind.STORM or "messages multiply" in failure.text
        return is_storm and not self._is_judged and bool(Model(case).corruptions)

    def _glance(self, case: Case, until_s: float) -> Failure | None:
        """Simulate a case up to `until_s` without judges or required deliveries, and return its most serious failure."""
        model = Model(case)
        seen = play(document_of(case, self.protocol, until_s), guarded=case.guarded, judged=False)
        self.sent += seen.sent
        if failure := self._failure_in(seen):
            return failure
        found = Findings(_without_judges(self.spec), {Promise.QUIET, *self.promises}, model, seen)
        return _gravest(f for f in found.failures if f.kind is Kind.UNWANTED)

    def examine(
        self, case: Case, sought: Kind | None = None, on_second: Callable[[Run], None] | None = None
    ) -> tuple[Failure | None, int]:
        """Simulate a case, and return its most serious failure and the number of deliveries that it required.

        sought: only a failure of this kind is of interest. The case is given up as soon as it cannot have such a failure.
        The kinds SPOILT and DIVERGES need further simulations, so they are found only if they are sought.
        on_second: called before each second of the run.
        Raises InvalidCase, ScenarioError.
        """
        spec, model = self._spec_for(case), Model(case)
        promised, findings = spec.promised, partial(self._findings, spec, model)
        interim = None
        if sought in (Kind.MISSED, Kind.MISJUDGED, Kind.TWICE):
            # An empty observation misses every delivery that can be required, so its failures list all deadlines.
            deadlines = [f.end_s for f in findings(Observed()).failures if sought in (f.kind, Kind.TWICE)]
            # Without a required delivery the failure is impossible, unless a publisher gets its own publication twice.
            if not deadlines and not (sought is Kind.TWICE and any(p.own for p in model.publications)):
                return None, 0
            if sought is not Kind.TWICE:  # a second copy may come at any time
                interim = Interim(
                    max(deadlines), lambda seen: any(f.kind is sought for f in findings(seen).failures)
                )
        # Simulate until the network has settled and the last event has happened, plus the time for a delivery.
        end_times = [
            settling_since(model, promised) + promised.settle_s,
            *(event["t"] for event in case.events),
        ]
        document = document_of(case, self.protocol, max(max(end_times) + promised.deliver_s, case.until_s))
        # An exercise with corruption also checks that every variable stays within its declared range.
        domains = not self._is_judged and Promise.CORRUPTION in self.promises and sought is None
        seen = play(
            document,
            guarded=case.guarded,
            interim=interim,
            domains=domains,
            rows=not self._is_judged,
            on_second=on_second,
        )
        self.sent += seen.sent
        self.stray = self.stray or seen.stray
        if failure := self._failure_in(seen):
            return failure, 0
        found = findings(seen)
        self.excused = self.excused or found.excused
        failure = _gravest(found.failures)
        if failure is None and sought is Kind.DIVERGES:
            failure = difference(settled(load_scenario(document))[0])
        elif failure is None and sought is Kind.SPOILT:
            failure = spoilt(case, self._wrong_deliveries(model, seen, GRACE_S), self._has_converged)
        return failure, found.owed

    def _failure_in(self, seen: Observed) -> Failure | None:
        """Return the failure that has ended a run, or else its warning. Warnings do not affect the grade of an exercise."""
        return seen.failure or (seen.warned if self._is_judged else None)

    def _wrong_deliveries(self, model: Model, seen: Observed, settle_s: float) -> list[Failure]:
        """Return the missed and repeated deliveries of a run, as if the protocol promised this settling time."""
        promises = replace(self.spec.promised, settle_s=settle_s, subscribe_s=None, stores=0)
        failures = self._findings(replace(self.spec, promises=promises), model, seen).failures
        return [failure for failure in failures if failure.kind in (Kind.MISSED, Kind.TWICE)]

    def _has_converged(self, case: Case, settle_s: float) -> bool:
        """Simulate a case, and return whether it has no wrong delivery from `settle_s` after each change on."""
        end_s = case.events[-1]["t"] + self.spec.promised.deliver_s
        seen = play(document_of(case, self.protocol, end_s), guarded=False, judged=False)
        self.sent += seen.sent
        return seen.failure is None and not self._wrong_deliveries(Model(case), seen, settle_s)

    def _spec_for(self, case: Case) -> ProtocolSpec:
        """Return the protocol's declaration, with the delivery deadline of the case if the case sets its own."""
        if case.deliver_s is None:
            return self.spec
        return replace(self.spec, promises=replace(self.spec.promised, deliver_s=case.deliver_s))

    def _findings(self, spec: ProtocolSpec, model: Model, seen: Observed) -> Findings:
        """Compare a run with the model for the promises under test. An exercise ignores the judges."""
        judged = seen if self._is_judged else replace(seen, verdicts=[])
        found = Findings(spec, {Promise.QUIET, *self.promises}, model, judged)
        if self.may_miss:
            found.failures = [f for f in found.failures if f.kind in (Kind.TWICE, Kind.UNWANTED)]
        return found

    def explained(self, found: Counterexample) -> Counterexample:
        """Return the counterexample, with a text that names the deadline if its missed publication is only late.

        A case ends at its last deadline, so it takes a longer simulation to tell a late publication from a lost one.
        """
        case, failure = found.case, found.failure
        if failure.kind not in (Kind.MISSED, Kind.MISJUDGED):
            return found
        seen = play(document_of(case, found.protocol, failure.end_s + OVERDUE_S), guarded=False)
        for other in self._findings(self._spec_for(case), Model(case), seen).failures:
            if (other.kind, other.node, other.publication) == (
                failure.kind,
                failure.node,
                failure.publication,
            ):
                return replace(found, failure=other)
        return found

    def shrink(self, found: Counterexample) -> Counterexample:
        """Return a counterexample with the same kind of failure that no single simplification makes smaller."""
        return [found, *self.shrinking(found)][-1]

    def shrinking(self, found: Counterexample) -> Iterator[Counterexample]:
        """Shrink a counterexample step by step, and yield the smallest version so far after each simulation."""

        # A failure that ends the run can be shrunk in fast runs without judges, unless a judge has caused it.
        is_brief = found.failure.ends_run and self._glance(found.case, found.failure.end_s) is not None

        def still_fails(case: Case) -> bool:
            """Return whether the case has the same kind of failure, and if so make it the current counterexample."""
            nonlocal found
            try:
                if is_brief:
                    failure = self._glance(case, found.failure.end_s + AFTERMATH_S)
                else:
                    failure, _ = self.examine(case, found.failure.kind)
            except InvalidCase, ScenarioError:
                return False
            if failure is None or failure.kind is not found.failure.kind:
                return False
            found = Counterexample(self.protocol, case, failure)
            return True

        # Watching the state is slow, but only then does a traceback show the rules as they are written.
        case = replace(found.case, guarded=found.failure.kind in (Kind.NOT_LOCAL, Kind.RAISES))
        # As a shortcut, first try to drop all publications except those at the time of the failure.
        needed = [e for e in case.events if e["do"] != "publish" or e["t"] == found.failure.t]
        if not any(map(still_fails, with_only(case, needed))):
            still_fails(case)
        yield found
        for _ in shrinking(found.case, still_fails, self.spec.promised.settle_s):
            yield found
        if not is_brief and self._is_after_deadline(found):
            # Some events may remain only because they make the simulation last until the failure.
            watched = replace(found.case, until_s=found.failure.end_s)
            for _ in shrinking(watched, still_fails, self.spec.promised.settle_s):
                yield found

    def _is_after_deadline(self, found: Counterexample) -> bool:
        """Return whether a failure other than a missed delivery shows only after the preceding publication's deadline."""
        case, failure = found.case, found.failure
        publication_times = (e["t"] for e in case.events if e["do"] == "publish" and e["t"] <= failure.t)
        deadline = max(publication_times, default=0) + self._spec_for(case).promised.deliver_s
        return failure.kind not in (Kind.MISSED, Kind.MISJUDGED, Kind.DIVERGES) and failure.end_s > deadline


def unusable(params: object, consequence: str, error: ScenarioError) -> ScenarioError:
    """Return the error to report when an event of a generated case is invalid, which the user's parameters have caused."""
    allowed = error.allowed
    if error.path.endswith(".channel"):
        allowed = f"at least {len(CHANNELS)} channels, which the cases of the checker use"
    return ScenarioError("params", params, allowed, f"{consequence} with these parameters: {error.problem}")


def _without_judges(spec: ProtocolSpec) -> ProtocolSpec:
    return replace(spec, layers=tuple(replace(layer, judge=None) for layer in spec.layers))


def _gravest(failures: Iterable[Failure]) -> Failure | None:
    """Return the earliest failure of the most serious kind, or None if there is no failure."""
    return min(failures, key=lambda f: (f.kind.rank, f.t), default=None)
