"""Confirms and minimises the failures that a search suspects, by simulating their schedules as ordinary scenarios.

This is the only source of counterexamples in the exhaustive check.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from engine.check.case import SCHEDULING, Case, Event, InvalidCase
from engine.check.counterexample import Counterexample
from engine.check.exhaustive.job import Result
from engine.check.failure import Kind
from engine.check.guard import Guard, NotLocal, TimeStands
from engine.check.model import Model
from engine.check.search import Checker
from engine.check.task import Task
from engine.core.errors import ScenarioError
from engine.core.promises import Assumption
from engine.run.environment.inputs import Inputs
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

MOST_EVENTS = 500_000
GAP_S = 0.25  # between two publications that test the outcome of a schedule


class Stop(Exception):
    """Raised to end a job once its result is known."""


class Breakdown(Exception):
    """A failure that a search suspects at time `t`, before the referee has confirmed it. The text is a clause."""

    def __init__(self, clause: str, t: float) -> None:
        super().__init__(clause)
        self.t = t


class Setting:
    """A protocol and what it is checked for. `params` are added to those of the task. Raises ScenarioError."""

    def __init__(self, name: str, task: Task, params: Mapping[str, Any] | None = None) -> None:
        self.task = task
        all_params = {**task.params, **(params or {})}
        self.checker = Checker(name, task.promises, all_params, task.times, trees=task.trees)
        self.spec, self.promises = self.checker.spec, self.checker.promises
        self.promised = self.spec.promised
        self.is_fifo = Assumption.FIFO in self.promised.assumptions
        self.publishes = {"subscribe", "publish"} <= self.spec.services.keys()
        self.unsubscribes = self.publishes and "unsubscribe" in self.spec.services

    def network(self, links: Iterable[Sequence[str]], homes: Sequence[str] = ()) -> Case:
        """Return a case without events that has these links, and a client at each router in `homes`."""
        pairs = tuple((a, b) for a, b in links)
        routers = tuple(sorted({end for pair in pairs for end in pair}))
        return Case(self.task.seed, routers, pairs, tuple(homes))

    def tested(self, case: Case, contents: Sequence[Event]) -> Case:
        """Return the case with test publications added: after the settling time, each node publishes each content.

        Failed nodes do not publish, and nor do routers if only the clients may use the protocol.
        """
        model = Model(case)
        only_clients = case.homes and Inputs(self.spec).only_peers
        users = [node for node in (case.clients if only_clients else case.nodes) if node not in model.failed]
        begin = max((event["t"] for event in case.events), default=0) + self.promised.settle_s
        pairs = [(node, content) for content in contents for node in users] if self.publishes else []
        tests = (request(begin + k * GAP_S, "publish", *pair) for k, pair in enumerate(pairs))
        return extended(case, tests)

    def prolonged(self, case: Case, t: float) -> Case:
        """Return the case extended beyond time t. A simulation otherwise ends soon after its last event."""
        later = int(max([t, *(event["t"] for event in case.events)])) + 1
        return replace(case, until_s=later + self.promised.deliver_s)


def request(t: float, do: str, node: str, about: Event) -> Event:
    """Return the event by which a node subscribes, unsubscribes or publishes. `about` is the filter or the content."""
    return {"t": t, "do": do, "node": node, **(about if about.keys() == {"channel"} else {"content": about})}


def extended(case: Case, events: Iterable[Event]) -> Case:
    """Return the case with these events appended."""
    return replace(case, events=(*case.events, *events))


class Referee:
    """Simulates the cases of a job and keeps its result. The methods yield after each simulation; Stop ends the job."""

    def __init__(self, setting: Setting) -> None:
        self.setting, self.result = setting, Result()

    def examine(self, case: Case) -> Iterator[None]:
        """Simulate a case. If it fails, store the minimised counterexample in the result and raise Stop."""
        checker = self.setting.checker
        failure, _ = checker.examine(case)
        yield
        if failure is not None:
            self.result.found = Counterexample(checker.protocol, case, failure)
            yield from self._minimise(self.result.found)
            self.result.needs_reordering = _reorders(self.result.found)
            raise Stop

    def confirm(self, case: Case, suspicion: Breakdown) -> Iterator[None]:
        """Simulate a case in which the search suspects a failure, and raise Stop.

        The result then has a counterexample, or is marked as unconfirmed if the simulation does not fail.
        """
        case = replace(case, guarded=True)
        # `examine` raises Stop if the case fails. If it passes, simulate it again, beyond the time of the suspicion.
        yield from self.examine(case)
        yield from self.examine(self.setting.prolonged(case, suspicion.t))
        network = ", ".join("–".join(link) for link in case.links)
        state = self.setting.spec.nodes.wording.state
        self.result.unconfirmed = (
            f"In the network {network}, the search saw that {suspicion}, but the simulation of that schedule does not "
            f"fail, so there is no verdict. One possible cause is data that the protocol keeps outside {state}."
        )
        raise Stop

    def _minimise(self, found: Counterexample) -> Iterator[None]:
        """Remove events from the counterexample while it keeps its kind of failure, and store it in `result.found`.

        Yields between simulations.
        """
        kind, checker = found.failure.kind, self.setting.checker
        # No event is then needed only to make the simulation last until the failure.
        found = replace(found, case=replace(found.case, until_s=found.failure.end_s))

        def fails_with(events: Iterable[Event]) -> bool:
            """Return whether the case still fails with only these events, and if so make it the current counterexample."""
            nonlocal found
            # Only under the guard does a traceback show the rules as they are written.
            case = replace(found.case, events=tuple(events), guarded=kind in (Kind.NOT_LOCAL, Kind.RAISES))
            try:
                failure, _ = checker.examine(case, kind)
            except InvalidCase, ScenarioError:
                return False
            if failure is None or failure.kind is not kind:
                return False
            smaller = Counterexample(checker.protocol, case, failure)
            # Without an earlier event, a command may deliver a message ahead of an older message on its link.
            if self.setting.is_fifo and _reorders(smaller):
                return False
            self.result.found = found = smaller
            return True

        # First drop the events after the failure. Then repeat until no more events can be removed: try the case
        # without any scheduling commands, and without each block of events.
        fails_with(e for e in found.case.events if e["t"] <= found.failure.end_s)
        yield
        previous_size = None
        while previous_size != len(found.case.events):
            previous_size = len(found.case.events)
            if any(event["do"] in SCHEDULING for event in found.case.events):
                fails_with(e for e in found.case.events if e["do"] not in SCHEDULING)
            # A message that goes back and forth can be left out only together with its answer.
            for block_size in (1, 2, 4):
                for k in reversed(range(len(found.case.events))):
                    events = found.case.events
                    if block_size == 1 or len(events) > max(k + block_size, 3 * block_size):
                        fails_with(events[:k] + events[k + block_size :])
                        yield


def _reorders(found: Counterexample) -> bool:
    """Simulate a counterexample, and return whether its commands make a message overtake another on the same link."""
    commands = (event for event in found.case.events if event["do"] in ("deliver-message", "delay-message"))
    arrival_times = [event["t"] + event.get("by_s", 0) for event in commands]
    if not arrival_times:
        return False
    run = Run(load_scenario(found.document()), trace="none", drawn=False, judged=False)
    Guard(run.simulation.interpreted().sim)
    with suppress(Exception, NotLocal, TimeStands):  # the failure itself may end the run
        run.advance(min(max(arrival_times) + run.round_s, found.failure.end_s), MOST_EVENTS)
    return run.simulation.interventions.reordered_s is not None
