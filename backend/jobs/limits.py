"""Enforces the server's limits on the size of a sweep, the number of sweeps, and their disk space."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import product
from typing import Any

from backend.errors import Refusal
from backend.settings import Settings
from backend.system.extras import missing
from backend.system.platforms import spark_problem
from engine.core.errors import ScenarioError
from engine.networks.node_count import node_count
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep, load_sweep
from engine.sweeps.axes import Axis
from engine.sweeps.pair_limit import check_pairs


def load_within_limits(document: Mapping[str, Any], settings: Settings) -> Sweep:
    """Load a client's sweep document. Raises ScenarioError if it is wrong or too big for this server."""
    sweep = load_sweep(document)
    if sweep.runs > settings.max_sweep_runs:
        allowed = f"at most {settings.max_sweep_runs:,} runs on this server: fewer values or repetitions"
        raise ScenarioError("axes", sweep.runs, allowed, "too many runs")
    check_pairs(sweep)
    for digits in product(*map(_sizing_values, sweep.axes)):
        check_nodes(sweep.as_written(sweep.point_of(digits) * sweep.repetitions), settings)
    return sweep


def _sizing_values(axis: Axis) -> Sequence[int]:
    """Return the indices of those values of an axis that may give the largest network."""
    if not axis.changes("topology", "clients"):
        return [0]
    column, *zipped = axis.columns
    if zipped or column.type not in ("int64", "double") or column.labels is not None:
        return range(axis.size)
    # No number in a topology lowers its size by rising. A range may be very long, and has its maximum at an end.
    return [max(range(axis.size) if column.steps.values else (0, axis.size - 1), key=column.at)]


def check_nodes(document: Mapping[str, Any], settings: Settings) -> None:
    """Raises ScenarioError if the network of a scenario is too large for this server."""
    nodes = 0
    with suppress(
        ScenarioError, AttributeError, TypeError, ValueError
    ):  # an invalid run fails with its own error
        clients = document.get("clients")
        stated, stated_clients = node_count(document["topology"]), int((clients or {}).get("count") or 0)
        nodes = stated + stated_clients
        # A built-in network does not state its size, and neither do clients that are placed at chosen routers.
        if nodes <= settings.max_nodes and (not stated or (clients and not stated_clients)):
            nodes = load_scenario(dict(document)).network(drawn=False).n
    if nodes > settings.max_nodes:
        allowed = f"at most {settings.max_nodes:,} nodes on this server"
        raise ScenarioError("base.topology", nodes, allowed, "too many nodes")


def spark_advice() -> str | None:
    """Return a message that says what this server lacks to run sweeps, or None if it can run them."""
    return spark_problem() or missing("spark")


def check_spark() -> None:
    """Raises Refusal if Spark is not installed, or does not run on this system."""
    if advice := spark_advice():
        raise Refusal(503, "spark", None, "a server with Spark", f"a sweep {advice}", retry_s=3_600)


def check_sweeps(settings: Settings, sweeps: int) -> None:
    """Raises Refusal if sweeps are disabled, or if the server already stores the maximum number of sweeps."""
    limit = settings.max_sweeps
    if limit == 0:
        raise Refusal(503, "sweeps", 0, "another server", "sweeps are disabled on this server", retry_s=3_600)
    if sweeps >= limit:
        allowed = "another attempt after a sweep has been deleted"
        raise Refusal(503, "sweeps", sweeps, allowed, f"this server keeps {limit} sweeps at most", retry_s=60)


def check_queue(settings: Settings, queued: int) -> None:
    """Raises Refusal if the queue is full."""
    limit = settings.max_sweeps_queued
    if queued >= limit:
        message = f"{limit} sweeps are already waiting"
        raise Refusal(503, "queue", queued, "another attempt in a few minutes", message, retry_s=60)


def check_disk(settings: Settings, mb: float, expected_mb: float, used_mb: float, free_mb: float) -> None:
    """Raises Refusal if `mb` megabytes of new results would exceed the quota or the free disk space.

    `expected_mb` is what other sweeps have yet to write, and `used_mb` is what all sweeps have written.
    """
    if used_mb + expected_mb + mb > settings.sweeps_mb:
        message = f"this sweep needs about {mb:,.1f} MB, and the others take {used_mb + expected_mb:,.1f} MB"
        allowed = f"{settings.sweeps_mb:,g} MB for all sweeps: delete some, or take fewer runs or metrics"
        raise Refusal(503, "disk", round(mb, 1), allowed, message, retry_s=60)
    free = free_mb - settings.min_free_mb - expected_mb
    if mb > free:
        message = f"this sweep needs about {mb:,.1f} MB, and {max(0.0, free):,.1f} MB are free for it"
        allowed = f"free space on the server's disk, of which {settings.min_free_mb:,g} MB are reserved"
        raise Refusal(503, "disk", round(mb, 1), allowed, message, retry_s=60)
