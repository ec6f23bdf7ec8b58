"""Finds the written settings of a scenario that do not suit a slow radio, and offers to leave them to the engine.

A written value always wins. So a run that was written for a fast radio keeps its timers and times on a slow radio.
"""

from typing import Any

from backend.choices.remedies import Remedy, sample_traffic
from engine.core.warning_kinds import PROTOCOL, RunWarning, WarningKind
from engine.documents.wording import enumerated
from engine.run.setup.setup import Setup
from engine.scenario.automatic.parameters import timers
from engine.scenario.automatic.rate import usual_rate_per_s
from engine.scenario.automatic.start_up import start_up_s
from engine.scenario.scenario import as_document


def for_fast_settings(made: Setup) -> list[Remedy]:
    """Return a remedy for the timers and another for the traffic, as far as they were written for a faster radio."""
    if made.scenario.radio.time_scale == 1:
        return []
    return [remedy for remedy in (_for_timers(made), _for_traffic(made)) if remedy]


def warning_of(remedies: list[Remedy]) -> list[RunWarning]:
    """Return the warning that gives the reasons of these remedies, if there are any."""
    if not remedies:
        return []
    text = f"This radio is slow, but {enumerated(remedy.reason for remedy in remedies)}."
    return WarningKind.OVERLOAD.of(text, advice=PROTOCOL)


def start_up_note(made: Setup) -> list[str]:
    """Return a note on the long warm-up of a slow radio, if the run has one."""
    scenario = made.scenario
    if scenario.radio.time_scale == 1 or not scenario.warmup_s:
        return []
    return [f"The run hurries through a start-up of {scenario.warmup_s:,g} s, which the metrics leave out."]


def _for_timers(made: Setup) -> Remedy | None:
    scenario = made.scenario
    given, suited = scenario.protocol.params, timers(made.protocol, scenario.radio, {})
    is_declared = scenario.protocol_defaults == "declared"
    short = {name for name, x in suited.items() if name in given and (made.params[name] or x) < x}
    if not short and not (is_declared and suited.keys() - given.keys()):
        return None
    params = {name: x for name, x in given.items() if name not in short}
    change: dict[str, Any] = {"protocol": {"name": scenario.protocol.name, "params": params}}
    if is_declared:
        change["protocol_defaults"] = "auto"
    return Remedy(f"the scenario gives {made.protocol.title} short timers", "with automatic timers", change)


def _for_traffic(made: Setup) -> Remedy | None:
    scenario, workload = made.scenario, made.scenario.workload
    # A protocol without periodic messages is ready at once.
    has_start_up = any(layer.every for layer in made.protocol.layers)
    ready_s = start_up_s(scenario, made.first_network, made.protocol) if has_start_up else 0.0
    is_early = any(event.t < ready_s and event.do not in ("subscribe", "note") for event in scenario.events)
    is_hasty = workload is not None and (
        workload.start_s < ready_s or workload.rate_per_s > usual_rate_per_s(scenario.radio)
    )
    if not is_early and not is_hasty:
        return None
    change: dict[str, Any] = {"duration_s": None, "warmup_s": None}
    if workload is not None:
        times = ("start_s", "end_s", "rate_per_s")
        change["workload"] = {k: x for k, x in as_document(scenario)["workload"].items() if k not in times}
    if not is_early:
        return Remedy(
            "the traffic is too early or too frequent", "with automatic times for the traffic", change
        )
    change["events"] = []
    reason = f"the actions begin within the start-up of {ready_s:,g} s"
    if workload is None and (sample := sample_traffic(made.protocol, len(made.first_network.served()))):
        return Remedy(reason, "with sample traffic instead of the actions", change | {"workload": sample})
    return Remedy(reason, "without the earlier actions", change)
