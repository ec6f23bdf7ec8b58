"""Finds measured time without the workload, which makes the batteries of sleeping radios seem to last longer."""

from engine.core._warning_kinds import Advice, RunWarning, WarningKind
from engine.run._measure.figure_types import TrafficGap
from engine.run.state import RunState

MOST_IDLE_SHARE = 0.1
SHORT_GAP_S = 60.0
"""A gap up to this length is judged against the planned duration, so that a session does not warn as it begins."""


def traffic_gap(run: RunState) -> TrafficGap | None:
    """Return the larger gap if radios sleep, and the workload misses a notable part of the time measured so far."""
    scenario, workload = run.scenario, run.scenario.workload
    if workload is None or not workload.publishers or not scenario.radio.sleeps:
        return None
    end_s = scenario.duration_s if workload.end_s is None else workload.end_s
    before_s = max(0.0, min(workload.start_s, run.now) - scenario.warmup_s)
    after_s = max(0.0, run.now - max(end_s, workload.start_s, scenario.warmup_s))
    idle_s = before_s + after_s
    until_s = run.now if idle_s > SHORT_GAP_S else max(run.now, scenario.duration_s)
    if not idle_s or idle_s <= MOST_IDLE_SHARE * (until_s - scenario.warmup_s):
        return None
    return {"edge": "end", "t": end_s} if after_s > before_s else {"edge": "start", "t": workload.start_s}


def of_traffic_gap(run: RunState) -> list[RunWarning]:
    """Return the warning about a gap."""
    if (gap := traffic_gap(run)) is None:
        return []
    verb, remedy = {
        "start": ("starts only", "Give warmup_s and workload.start_s the same value"),
        "end": ("ends", "Measure only until then, or raise workload.end_s"),
    }[gap["edge"]]
    return WarningKind.TRAFFIC_GAP.of(
        f"The workload {verb} at {gap['t']:,.10g} s, and is missing from over {100 * MOST_IDLE_SHARE:g} % of the measured "
        f"time. That idle time overstates battery lives, and can change which protocol wins. {remedy}",
        advice=Advice("traffic", f"{gap['edge']}_s"),
    )
