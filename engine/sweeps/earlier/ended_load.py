"""Tells from a sweep's document whether its results depend on the load after the end of its runs.

Folder formats 1 to 8 ended a workload without `end_s` with the run.
"""

import re
from collections.abc import Mapping
from typing import Any

from engine.sweeps.earlier.timelines import documents
from engine.sweeps.grid import Sweep

_CHANGES_LOAD = re.compile(r"radio(\.kind)?|workload(\.(end_s|churn_per_s))?")


def may_end_load_early(sweep: Sweep) -> bool:
    """Return whether a workload without `end_s` may have loaded a shared medium, or have moved subscriptions."""
    return sweep.method != "routes" and any(
        x is None or _load_matters(x) for x in documents(sweep, _CHANGES_LOAD)
    )


def _load_matters(scenario: Mapping[str, Any]) -> bool:
    workload, radio = scenario.get("workload"), scenario.get("radio", {})
    if workload is None or workload.get("end_s") is not None:
        return False
    return radio.get("kind", "ideal") not in ("ideal", "measured") or bool(workload.get("churn_per_s"))
