"""Search for a small case in which a protocol breaks a promise.

checker = Checker("psvr")
if found := checker.search(range(100)):
    print(checker.shrink(found).sentence())
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from engine.check.case import Case, InvalidCase
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.check.findings import Findings
from engine.check.generate import generate
from engine.check.model import Model
from engine.check.networks import Dice, size_of, tree
from engine.check.play import Interim, Observed, play
from engine.check.shrink import shrinking
from engine.core.errors import ScenarioError
from engine.core.promises import Promise, Promises
from engine.registry import protocol


class Checker:
    """Checks a protocol for `promises`, by default those that it makes. Raises ScenarioError.

    `passed` counts the cases by the promise that they are about, `deliveries` those that they owed.
    With `times`, the protocol's own promises and judges do not count. With `trees`, no network has a cycle.
    With `times` and the promise of corruption, `stray` tells of the first value that was outside its domain.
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
        self.spec, self._is_judged = protocol(name), times is None
        if times is not None:
            layers = tuple(replace(layer, judge=None) for layer in self.spec.layers)
            self.spec = replace(self.spec, promises=times, layers=layers)
        self.promises = tuple(dict.fromkeys(promises)) or self.spec.promised.made
        if not self.promises:
            raise ScenarioError("protocol", name, "a protocol that makes a promise", "nothing to check")
        self.protocol = {"name": name, **({"params": dict(params)} if params else {})}
        self.stray = ""
        self.passed: Counter[Promise] = Counter()
        self.deliveries: Counter[Promise] = Counter()

    def search(
        self, numbers: Iterable[int], seed: int = 1, on_progress: Callable[[int], None] = lambda done: None
    ) -> Counterexample | None:
        """Play the cases with these numbers, smallest first, up to the first that fails."""
        for number in sorted(numbers, key=size_of):
            on = tree(Dice(seed, "tree", number), size_of(number)) if self._trees else None
            case = generate(self.spec, self.promises, seed, number, on)
            try:
                failure, owed = self.examine(case)
            except ScenarioError as error:
                if not error.path.startswith("events"):
                    raise
                problem = f"the checker cannot run a case with these parameters: {error.problem}"
                raise ScenarioError(
                    "params", self.protocol.get("params", {}), error.allowed, problem
                ) from error
            if failure is not None:
                return Counterexample(self.protocol, case, failure)
            promise = self.promises[number % len(self.promises)]
            self.passed[promise] += 1
            self.deliveries[promise] += owed
            on_progress(self.passed.total())
        return None

    def examine(self, case: Case, sought: Kind | None = None) -> tuple[Failure | None, int]:
        """Play a case: its gravest failure, and how many deliveries it owed. Raises InvalidCase, ScenarioError.

        sought: only a failure of this kind is of interest. The case is given up as soon as it cannot have one.
        """
        model, promised = Model(case), self.spec.promised

        def findings(seen: Observed) -> Findings:
            judged = seen if self._is_judged else replace(seen, verdicts=[])
            return Findings(self.spec, {Promise.QUIET, *self.promises}, model, judged)

        interim = None
        if sought in (Kind.MISSED, Kind.MISJUDGED, Kind.TWICE):
            # A run that delivers nothing, and that no judge calls wrong, misses all that any run can owe.
            deadlines = [f.end_s for f in findings(Observed()).failures if sought in (f.kind, Kind.TWICE)]
            if not deadlines:
                return None, 0
            if sought is not Kind.TWICE:  # a second copy may come at any time
                interim = Interim(
                    max(deadlines), lambda seen: any(f.kind is sought for f in findings(seen).failures)
                )
        ends = [max(model.changes) + promised.settle_s, *(p.t for p in model.publications)]
        document = case.document(self.protocol, max(ends) + promised.deliver_s)
        domains = not self._is_judged and Promise.CORRUPTION in self.promises and sought is None
        seen = play(document, guarded=case.guarded, interim=interim, domains=domains)
        self.stray = self.stray or seen.stray
        if seen.failure is not None:
            return seen.failure, 0
        found = findings(seen)
        return min(found.failures, key=lambda f: (f.kind.rank, f.t), default=None), found.owed

    def shrink(self, found: Counterexample) -> Counterexample:
        """A case that fails in the same way, and that no single step makes smaller."""
        return [found, *self.shrinking(found)][-1]

    def shrinking(self, found: Counterexample) -> Iterator[Counterexample]:
        """The same step by step: the smallest so far, after each case that is played."""

        def still_fails(case: Case) -> bool:
            nonlocal found
            try:
                failure, _ = self.examine(case, found.failure.kind)
            except (InvalidCase, ScenarioError):
                return False
            if failure is None or failure.kind is not found.failure.kind:
                return False
            found = Counterexample(self.protocol, case, failure)
            return True

        # The guard is slow. But only under it a traceback has the rules as they are written.
        case = replace(found.case, guarded=found.failure.kind in (Kind.NOT_LOCAL, Kind.RAISES))
        needed = tuple(e for e in case.events if e["do"] != "publish" or e["t"] == found.failure.t)
        if not still_fails(replace(case, events=needed)):
            still_fails(case)
        yield found
        for _ in shrinking(found.case, still_fails, self.spec.promised.settle_s):
            yield found
