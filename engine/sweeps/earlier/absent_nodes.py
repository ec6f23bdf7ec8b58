"""Tells from a sweep's document which metrics depend on how nodes count that are not switched on all the time.

Folder formats 1 to 5 counted such nodes like all others. No network is built and no random number is drawn, so a metric
counts as affected wherever the answer depends on either.
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from math import inf
from typing import NamedTuple

from engine.commands.add_node import AddNode
from engine.commands.fail_node import FailNode, RestoreNode
from engine.commands.leave import Leave
from engine.commands.node_command import NodeCommand, NodesByRole
from engine.commands.plant import Plant
from engine.commands.remove_node import RemoveNode
from engine.commands.storm import Storm
from engine.commands.subscribe import Subscribe
from engine.layers.leaving import LEAVE_S
from engine.networks.node_choice import REST, is_pattern
from engine.run.measure.radio_budget import least_on_s
from engine.sweeps.earlier.timelines import Timeline, timelines
from engine.sweeps.grid import Sweep

_OVER_TIME = {
    "upkeep.subscriptions",
    "upkeep.structure",
    "sent_by.mean",
    "sent_by.brokers",
    "sent_by.clients",
}
_AT_THE_END = {"memory.subscriptions", "memory.structure", "records.mean", "records.most"}
_EXTREMES = {"most_air_time_share", "least_battery_days"}
_PER_SUBSCRIPTION = {"transmissions_per_subscription"}
_ALL = _OVER_TIME | _AT_THE_END | _EXTREMES | _PER_SUBSCRIPTION
_SWITCHES_NODES = re.compile('"((fail|remove|add)-node|leave|storm|silent-node)"')
_CHANGES_TIMELINE = re.compile(r"duration_s|warmup_s|events.*|workload(\.(subscribers.*|churn_per_s))?")


class _Absence(NamedTuple):
    """A period in which a node may be off. `node` is an id, or else the index of the command that chooses nodes."""

    node: str | int
    begin_s: float
    end_s: float = inf
    keeps_subscriptions: bool = True


def affected_by_absent_nodes(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics whose values may differ if nodes count only while they are switched on."""
    affected: set[str] = set()
    if not _ALL.isdisjoint(metrics) and _SWITCHES_NODES.search(json.dumps(sweep.plain)):
        for timeline in timelines(sweep, _CHANGES_TIMELINE):
            affected |= _ALL if timeline is None else _affected(timeline)
    return [name for name in metrics if name in affected]


def _affected(timeline: Timeline) -> set[str]:
    """Return the metrics that the absent nodes of one timeline may change."""
    begin_s, end_s = timeline.warmup_s, timeline.duration_s
    affected, off_s = set[str](), defaultdict[str | int, float](float)
    for absence in _absences(timeline):
        if absence.begin_s <= end_s < absence.end_s:
            affected |= _AT_THE_END
        if (seconds := min(absence.end_s, end_s) - max(absence.begin_s, begin_s)) > 0:
            off_s[absence.node] += seconds
            affected |= _OVER_TIME
            if absence.keeps_subscriptions and _may_subscribe(timeline, absence.node):
                affected |= _PER_SUBSCRIPTION
    # A node that is off throughout never had a share. The nodes of a fault storm may be on for any part of its time.
    storms = {k for k, event in enumerate(timeline.events) if isinstance(event, Storm)}
    for node, seconds in off_s.items():
        on_s = end_s - begin_s - seconds
        if (on_s > 0 or node in storms) and on_s < least_on_s(end_s - begin_s):
            affected |= _EXTREMES
    return affected


def _absences(timeline: Timeline) -> Iterator[_Absence]:
    """Yield the periods in which nodes may be off, or may not have joined yet."""
    off: dict[str | int, _Absence] = {}
    removed: dict[str | int, _Absence] = {}
    commands = (
        x.ordinary_command() if isinstance(x, Plant) and not x.corrupts else x for x in timeline.events
    )
    events = [(k, event) for k, event in enumerate(commands) if event.t <= timeline.duration_s]
    for k, event in sorted(events, key=lambda item: item[1].t):
        if isinstance(event, FailNode | Leave):
            is_crash = isinstance(event, FailNode)
            nodes: Sequence[str | int] = _ids(event)
            for node in nodes or [k]:
                off.setdefault(node, _Absence(node, event.t + (0 if is_crash else LEAVE_S), inf, is_crash))
        elif isinstance(event, RestoreNode):
            restored = list(off) if _restores_all(event) else [node for node in _ids(event) if node in off]
            yield from (off.pop(node)._replace(end_s=event.t) for node in restored)
        elif isinstance(event, RemoveNode):
            removed[event.node] = off.pop(event.node, _Absence(event.node, event.t))
        elif isinstance(event, AddNode):
            yield _Absence(event.id, 0.0, event.t, keeps_subscriptions=False)
        elif isinstance(event, Storm):
            yield from _of_storm(event, k)
    yield from (*off.values(), *removed.values())


def _of_storm(storm: Storm, index: int) -> Iterator[_Absence]:
    """Yield the longest absences that a fault storm can cause."""
    end_s = storm.t + (storm.duration_s or inf)
    if storm.joins_per_s:
        yield _Absence(index, 0.0, end_s, keeps_subscriptions=False)
    if storm.crashes_per_s or storm.leaves_per_s:
        yield _Absence(index, storm.t, end_s if storm.repair_all and not storm.leaves_per_s else inf)


def _ids(command: NodeCommand) -> Sequence[str]:
    """Return the ids that a command lists, or nothing if its nodes depend on the network or on chance."""
    return _listed(command.nodes) if command.node is None else [command.node]


def _listed(choice: object) -> Sequence[str]:
    """Return the ids in a choice of nodes if it is a list without patterns, and otherwise nothing."""
    return choice if isinstance(choice, tuple) and not any(is_pattern(x, ()) for x in choice) else ()


def _restores_all(command: RestoreNode) -> bool:
    """Return whether the command switches on all failed nodes."""
    return command.nodes in (REST, NodesByRole(role="failed"))


def _may_subscribe(timeline: Timeline, node: str | int) -> bool:
    """Return whether this node, or a node that this command chooses, may ever subscribe."""
    workload = timeline.workload
    if isinstance(node, int) or any(getattr(x, "churn_per_s", 0) for x in (workload, *timeline.events)):
        return True
    if workload is not None and node in (_listed(workload.subscribers) or [node]):
        return True
    return any(isinstance(event, Subscribe) and event.node == node for event in timeline.events)
