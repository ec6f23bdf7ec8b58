"""Computes a lesson's measures of radio time and battery life. Like a run's metrics, they leave out the warm-up."""

from engine.run._measure.window import after_warmup
from engine.run.run import Run


def mean_on_percent(run: Run) -> float:
    """Return the mean share of time with the radio on, or 0 during the warm-up."""
    budget = after_warmup(run).radio_budget
    return 100 * (budget.mean(budget.on_shares) or 0.0)


def most_on_percent(run: Run) -> float:
    """Return the highest share of time with the radio on, or 0 during the warm-up."""
    budget = after_warmup(run).radio_budget
    return 100 * (budget.most(budget.on_shares) or 0.0)


def least_days(run: Run) -> float:
    """Return the shortest battery life, or 0 if it is unknown."""
    return after_warmup(run).radio_budget.least_battery_days or 0.0


def first_empty(run: Run) -> set[int]:
    """Return the node with the shortest battery life, or no node if it is unknown."""
    node = after_warmup(run).radio_budget.first_empty
    return set() if node is None else {node}
