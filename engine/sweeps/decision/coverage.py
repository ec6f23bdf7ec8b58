"""Names the radio, faults and idle time of a sweep, because the best choice may be another under other conditions."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from engine.commands.registry import COMMANDS
from engine.core.errors import ScenarioError
from engine.documents.wording import enumerated
from engine.radios.registry import load_radio
from engine.run.measure.traffic_gap import MOST_IDLE_SHARE
from engine.scenario.earlier.stored_runs import document_of_row
from engine.scenario.field_titles import title_of
from engine.sweeps.checks import checked_indices
from engine.sweeps.goal import SweepGoal
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import declaration
from engine.sweeps.names import in_sentence

_FAULTS = {command.name(): command.wording.many for command in COMMANDS if command.effect == "fault"}


def coverage(sweep: Sweep, engine: str) -> list[str]:
    """Return a sentence about the conditions of the runs, which this engine version simulated, if they are known."""
    points = {0: None}
    for k, axis in enumerate(sweep.axes):
        if axis.changes("radio", "topology", "events"):
            for j in checked_indices(axis.size):
                points[sweep.point_of([j * (i == k) for i in range(len(sweep.axes))])] = None
    radios, losses, faults = dict[str, None](), set[float](), dict[str, None]()
    for point in points:
        with suppress(ScenarioError):  # the runs of such a point have failed
            document = document_of_row(engine, sweep.as_written(point * sweep.repetitions), None)
            radio = load_radio({"kind": sweep.radio_kind(point)} | document.get("radio", {}))
            facts = next(x for x in radio.facts() if x.mac == getattr(radio, "mac", x.mac))
            settings = radio.model_dump(exclude_defaults=True)
            phrases = (
                x for x in facts.phrases if x.setting in settings and x.value in (None, settings[x.setting])
            )
            radios[next((x.text for x in phrases), facts.phrase)] = None
            losses.add(radio.loss)
            faults |= dict.fromkeys(_faults(document))
    if not radios:
        return []
    loss = f" with {'up to ' * (len(losses) > 1)}{100 * max(losses):.10g} % loss" * (max(losses) > 0)
    which = f"and only these faults: {', '.join(faults)}" if faults else "without faults"
    return [f"The answer covers {enumerated(radios)}{loss}, {which}."]


def idle_start(sweep: Sweep, goal: SweepGoal, engine: str) -> list[str]:
    """Return a sentence if the goal has a cost over time, and much of the measured time passes before the traffic."""
    metrics = map(declaration, goal.metrics.values())
    if not any(x.covers == "time" and x.group == "Cost" for x in metrics):
        return []
    for point in (0, sweep.points - 1):
        with suppress(ScenarioError):  # the runs of such a point have failed
            document = document_of_row(engine, sweep.as_written(point * sweep.repetitions), None)
            # The warm-up follows only an automatic start.
            start_s = (document.get("workload") or {}).get("start_s") or 0
            warmup_s = document.get("warmup_s") or 0
            if start_s - warmup_s > MOST_IDLE_SHARE * max(0, (document.get("duration_s") or 0) - warmup_s):
                return [
                    f"The costs include {start_s - warmup_s:,.10g} s before the traffic starts, which can change the "
                    f"winner. To leave that time out, set the warm-up (warmup_s) to {start_s:,.10g} s."
                ]
    return []


def _faults(document: Mapping[str, Any]) -> Iterator[str]:
    """Yield the kinds of fault in a scenario. A fault storm counts with the kinds that it has a rate for."""
    for event in document.get("events", ()):
        if event.get("do") == "storm":
            yield from (
                in_sentence(title_of(x)) for x, rate in event.items() if x.endswith("_per_s") and rate
            )
        elif words := _FAULTS.get(event.get("do")):
            yield words
