"""Finds the publishers and the subscribers of a run without simulating it."""

from math import inf
from operator import attrgetter
from typing import NamedTuple

from engine.commands.command import Command
from engine.commands.publish import Publish
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.run.setup.settled import settled
from engine.scenario.scenario import Scenario
from engine.scenario.workload import expand


class Roles(NamedTuple):
    """The ids of the nodes with each role."""

    publishers: list[str]
    subscribers: list[str]
    seed: int | None
    """The run's seed, or None if every seed gives the roles to the same nodes."""


def roles_of(scenario: Scenario) -> Roles:
    """Return the roles that the workload and the events give. Raises ScenarioError."""
    scenario, network = settled(scenario)
    commands: list[Command] = [event for event in scenario.events if event.t <= scenario.duration_s]
    published = [c for c in commands if isinstance(c, Publish)]
    publishers, begin_s = {c.node for c in published}, min((c.t for c in published), default=inf)
    is_drawn = False
    if (workload := scenario.workload) is not None:
        chosen = workload.chosen_nodes(network, scenario.seed)
        # A publisher of the workload keeps its role with a seed that happens to give it no publication.
        publishers.update(network.ids[v] for v in chosen["publishers"])
        if chosen["publishers"]:
            begin_s = min(begin_s, workload.start_s)
        is_drawn = workload.churn_per_s > 0 or any(
            not isinstance(getattr(workload, role), str | list | tuple)
            and 0 < len(nodes) < len(network.served())
            for role, nodes in chosen.items()
        )
        silent = workload.model_copy(update={"start_s": inf})  # its publications would only cost time
        commands = expand(silent, network, scenario.seed, scenario.duration_s) + commands
    subscribers = _subscribers(commands, begin_s if publishers else 0)
    return Roles(sorted(publishers), sorted(subscribers), scenario.seed if is_drawn else None)


def _subscribers(commands: list[Command], begin_s: float) -> set[str]:
    """Return the nodes that have a subscription at `begin_s` or later."""
    subscriptions: set[tuple[str, str]] = set()
    for command in sorted(commands, key=attrgetter("t")):
        if isinstance(command, Subscribe):
            subscriptions.add((command.node, command.topic))
        elif isinstance(command, Unsubscribe) and command.t < begin_s:
            subscriptions.discard((command.node, command.topic))
    return {node for node, _ in subscriptions}
