"""Tells from a sweep's document whether a subscription can change after the last fault of a run.

Folder formats 1 to 4 measured the healing times from such a change, and also from a command without effect. No network
is built and no random number is drawn, so the answer is yes wherever it depends on either.
"""

import re
from collections.abc import Iterator, Sequence
from operator import attrgetter

from engine.commands.command import Command
from engine.commands.fail_link import FailLink, RestoreLink
from engine.commands.fail_node import FailNode, RestoreNode
from engine.commands.leave import Leave
from engine.commands.partition import Partition, RestoreAll
from engine.commands.reschedule import Reschedule
from engine.commands.storm import Storm
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.sweeps.earlier.timelines import Timeline, timelines
from engine.sweeps.grid import Sweep

_CHANGES_TIMELINE = re.compile(
    r"duration_s|events(\.\d+(\.(t|do|node|link|duration_s|churn_per_s))?)?|workload(\.(subscribe_s|end_s|churn_per_s))?"
)


def _subscribes_late(timeline: Timeline) -> bool:
    """Return whether a subscription can change, or a command can be without effect, after the last certain fault."""
    commands = [
        event
        for event in timeline.events
        if event.t <= timeline.duration_s and event.disturbs and not event.service
    ]
    commands.sort(key=attrgetter("t"))
    idle = set(_without_effect(commands))
    # `leave` does nothing if its nodes are off. The faults that commands generate are not certain either.
    faults_s = (c.t for k, c in enumerate(commands) if k not in idle and not isinstance(c, Leave))
    last_fault_s = max(faults_s, default=0.0)
    return any(commands[k].t > last_fault_s for k in idle) or any(
        first_s <= timeline.duration_s and min(last_s, timeline.duration_s) > last_fault_s
        for first_s, last_s in _changes(timeline)
    )


def _changes(timeline: Timeline) -> Iterator[tuple[float, float]]:
    """Yield the beginning and the end of each period in which subscriptions can change, in seconds."""
    for event in timeline.events:
        if isinstance(event, Subscribe | Unsubscribe):
            yield event.t, event.t
        elif isinstance(event, Storm) and event.churn_per_s:
            yield event.t, event.t + (event.duration_s or timeline.duration_s)
    if (workload := timeline.workload) is not None:
        yield workload.subscribe_s, workload.subscribe_s
        if workload.churn_per_s:
            yield workload.subscribe_s, timeline.duration_s if workload.end_s is None else workload.end_s


def _without_effect(commands: Sequence[Command]) -> Iterator[int]:
    """Yield the index of each command that may find no message, or its nodes or links already in the wanted state."""
    latest: dict[str, str] = {}  # by target: the last command that named it
    for k, command in enumerate(commands):
        target = command.model_dump_json(exclude={"t", "do"})
        if isinstance(command, RestoreAll):
            is_idle = not k or commands[k - 1].do == command.do
        elif isinstance(command, RestoreNode | RestoreLink):
            is_idle = latest.get(target, command.do) == command.do
        elif isinstance(command, FailNode | FailLink | Partition):
            is_idle = latest.get(target) == command.do
        else:
            is_idle = isinstance(command, Reschedule)
        latest[target] = command.do
        if is_idle:
            yield k


def may_subscribe_late(sweep: Sweep) -> bool:
    """Return whether some run can subscribe or unsubscribe later than its last fault, or than time 0 without a fault."""
    return any(x is None or _subscribes_late(x) for x in timelines(sweep, _CHANGES_TIMELINE))
