"""Turns commands into the steps of an engine, and plans the steps that it can take without returning to the run.

A publication changes neither the network nor the subscriptions, so the run can log it after the engine has made it. The
check of each second changes nothing unless a table is full or the tree has reached its depth limit, which the engine
notices itself. All other commands end a series of steps.
"""

from collections.abc import Iterator
from itertools import islice
from math import inf

from engine.commands.command import Command
from engine.commands.publish import Publish
from engine.commands.request import Request
from engine.core.declare import NONE
from engine.core.steps import AHEAD, APPLIED, DUE, LOOK, Step
from engine.run.simulation.simulation import Simulation
from engine.scenario.schedule import Schedule

CHECK_S = 1.0  # between two checks of tables and depth: fixed times, whatever the engine, judges and slices
MOST_STEPS = 256


def due_step(simulation: Simulation, index: int, event: Command, *, is_sampled: bool) -> Step:
    """Return the step that completes the command which the run has just applied."""
    if not isinstance(event, Request):
        return Step(simulation.sim.now, APPLIED, index, is_sampled)
    publication = len(simulation.deliveries.all) if isinstance(event, Publish) else 0
    return _request(simulation, DUE, index, event, event.number(simulation), publication, is_sampled)


def apply_now(simulation: Simulation, index: int, event: Command) -> None:
    """Apply a command of another time now, for an experiment on a copy of a run. Nothing is simulated or recorded."""
    event = event.model_copy(update={"t": simulation.sim.now}) if isinstance(event, Request) else event
    event.apply(simulation, index)
    if (step := due_step(simulation, index, event, is_sampled=False)).node != NONE:
        simulation.sim.inject(step.node, step.request(simulation.spec))


def _request(
    simulation: Simulation,
    action: int,
    index: int,
    event: Request,
    topic: int,
    publication: int,
    is_sampled: bool,
) -> Step:
    """Return the step of a request. A failed node's request is only recorded."""
    v = simulation.network.index(event.node)
    if not simulation.sim.alive[v]:
        return Step(event.t, action, index)
    return Step(event.t, action, index, is_sampled, v, simulation.request_kinds[event.do], topic, publication)


class Agenda:
    """Plans steps ahead. Plans are short while the engine stops early, because unused steps must be planned again."""

    def __init__(self, schedule: Schedule) -> None:
        self._schedule, self._most = schedule, 1

    def ahead(
        self, simulation: Simulation, check_s: float, until_s: float, depth_limit: int, *, is_sampled: bool
    ) -> tuple[list[Step], float]:
        """Return the next steps up to `until_s`, and the time of the check or command after them, which may be infinite.

        `check_s` is the time of the next check.
        """
        steps = list(
            islice(self._steps(simulation, check_s, until_s, depth_limit, is_sampled), self._most + 1)
        )
        return steps, steps.pop().t

    def learn(self, planned: int, taken: int) -> None:
        """Adapt the length of the next plan to how many steps of the last plan the engine has taken."""
        if taken < planned:
            self._most = taken + 1
        elif planned == self._most:
            self._most = min(4 * planned, MOST_STEPS)

    def _steps(
        self, simulation: Simulation, check_s: float, until_s: float, depth_limit: int, is_sampled: bool
    ) -> Iterator[Step]:
        """Yield the steps in order, and finally a step with the time of the first unplanned check or command."""
        upcoming, publication = self._schedule.upcoming(), len(simulation.deliveries.all) + 1
        while True:
            index, event = next(upcoming, (0, None))
            t = inf if event is None else event.t
            while check_s <= t and check_s <= until_s and check_s < inf:
                yield Step(check_s, LOOK, depth_limit=depth_limit)
                check_s += CHECK_S
            # A new topic must get its number at its time, and a request that a node may not make raises an error then.
            if (
                type(event) is not Publish
                or t > until_s
                or not self._schedule.shows_successor(event)
                or (topic := simulation.topics.known_event(event.about)) is None
                or not simulation.serves(simulation.network.index(event.node))
                or (simulation.witness is not None and simulation.witness.is_full(publication))
            ):
                yield Step(min(t, check_s), LOOK)
                return
            yield (step := _request(simulation, AHEAD, index, event, topic, publication, is_sampled))
            publication += step.publication > 0
