"""Runs the tests that an exercise adds to the random cases: its scenario, its stated limits, its budget and its leases."""

from collections.abc import Generator, Iterator
from dataclasses import dataclass, replace
from functools import partial

from engine.check import budget
from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.leases import lasting_routes
from engine.check.long_routes import NODES
from engine.check.memory import MemoryWatch
from engine.check.search import Checker
from engine.check.stale_routes import StaleRoutes
from engine.check.stated_limits import channel_names
from engine.check.targeted import FEWEST
from engine.check.task import Task


@dataclass
class Grading:
    """Runs the additional tests of one answer. Each generator yields `progress` between steps. Raises ScenarioError.

    `cost` and `overfull` are known after `at_limits` has found no failure. `overfull` is a counterexample in which a node
    holds too many entries.
    """

    checker: Checker
    task: Task
    example: Case
    cost: budget.Cost | None = None
    overfull: Counterexample | None = None

    def at_limits[P](self, progress: P, counting: P) -> Generator[P, None, Counterexample | None]:
        """Simulate the exercise's scenario and cases at its limits of size, delay and memory; return any counterexample.

        `counting` is yielded instead of `progress` before the long runs in which the memory of a class is counted.
        """
        checker, task, spec = self.checker, self.task, self.checker.spec
        channels = channel_names(spec, task.params)
        for case in (
            self.example,
            *task.limits.cases(spec, task.promises, task.seed, channels, trees=task.trees),
        ):
            yield progress
            if failure := checker.examine(case)[0]:
                return Counterexample(checker.protocol, case, failure)
        # The attributes of a protocol written as a class can grow, so its memory is measured during long runs.
        if not spec.nodes.declares_state and (max_entries := task.limits.memory) is not None:
            for case, watch in self._series(max_entries):
                yield counting
                if failure := checker.examine(case, on_second=watch.on_second)[0]:
                    return Counterexample(checker.protocol, case, failure)
                # Count once more at the end of the run.
                watch.count()
                if watch.failure is not None:
                    self.overfull = Counterexample(checker.protocol, case, watch.failure)
                    break
        if task.budget is not None:
            self.cost = budget.cost(self.example, checker.protocol, spec.promised.deliver_s)
        return None

    def _series(self, most: int) -> Iterator[tuple[Case, MemoryWatch]]:
        """Yield cases with ever more publications, each with a `MemoryWatch` that allows a node `most` entries.

        They reveal memory that grows with each publication. The caller must run each case with its watch before it takes
        the next, because the series get longer only until the measured peak has stopped growing.
        """
        task = self.task
        # `overflow(n)` returns a case with more publications than a node with n entries can remember.
        overflow = partial(
            task.limits.overflow, self.checker.spec, task.promises, task.seed, trees=task.trees
        )
        entries, watch = min(FEWEST, most), MemoryWatch(most)
        yield overflow(entries), watch
        if watch.peak > entries:
            # Endless growth usually shows without subscribers, in the publisher alone or in its neighbour. Such a small
            # network is much faster to simulate and to show.
            largest_case, first_watch, watch = overflow(most), watch, MemoryWatch(most)
            router_count = 1 if first_watch.fullest == largest_case.routers[0] else 2
            events = tuple(event for event in largest_case.events if event["do"] == "publish")
            yield (
                replace(
                    largest_case,
                    routers=largest_case.routers[:router_count],
                    links=largest_case.links[: router_count - 1],
                    events=events,
                ),
                watch,
            )
            watch.peak = max(watch.peak, first_watch.peak)
        # While the nodes hold more entries than the last case was built for, at least double that number, up to `most`.
        while watch.peak > entries:
            entries, watch = min(most, max(2 * entries, watch.peak)), MemoryWatch(most)
            yield overflow(entries), watch

    def stale_route[P](self, progress: P) -> Generator[P, None, Counterexample | None]:
        """Search for a route that remains after its subscriber has left, and return the counterexample, if any."""
        spec, nodes = self.checker.spec, self.task.limits.line or NODES
        times = spec.promised.settle_s, spec.promised.deliver_s
        channels = channel_names(spec, self.task.params)
        test = StaleRoutes(self.checker.protocol, self.example.seed, *times, channels, nodes)
        return _first(test.search(), progress)

    def lasting_routes[P](self, progress: P) -> Generator[P, None, str | None]:
        """Block the renewals of routes, and return an error message if the routes do not expire."""
        spec = self.checker.spec
        times = spec.promised.settle_s, spec.promised.deliver_s
        channels = channel_names(spec, self.task.params)
        return _first(lasting_routes(self.example, self.checker.protocol, *times, channels), progress)


def _first[T, P](results: Iterator[T | None], progress: P) -> Generator[P, None, T | None]:
    """Return the first result that is not empty, and yield `progress` for each empty result before it."""
    for result in results:
        if result:
            return result
        yield progress
    return None
