"""Decides whether sleeping radios are overloaded while their run still goes on."""

from engine.radios.sleep import VALIDATED_LOAD
from engine.run.measure.radio_budget import RadioBudget
from engine.run.state import RunState

LEAST_PERIOD_S = 30.0
"""The load is averaged over at least this time, because a single flood fills the channel for a second or more."""


def is_overloaded(run: RunState, budget: RadioBudget) -> bool:
    """Return whether the load after the warm-up is too high. At the scenario's end, this agrees with the report."""
    least_s = min(LEAST_PERIOD_S, run.scenario.duration_s - run.scenario.warmup_s)
    return bool(budget.of_load(run.network.names)) and max(budget.trains_s) > VALIDATED_LOAD * least_s
