"""Tells from a sweep's document which metrics depend on relapses, outages or harmless commands.

Folder formats 1 to 7 counted every later error towards the last fault, and every move as a fault. Formats 1 to 8 measured
from the last command, even if it was a repair or harmless. No network is built and no random number is drawn, so a sweep
counts as affected wherever the answer depends on either.
"""

import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from engine.core.errors import ScenarioError
from engine.sweeps.earlier.timelines import documents, timelines
from engine.sweeps.grid import Sweep

_OF_RECOVERY = re.compile(r"healed_s|delivery_while_healing|stabilised_(s|rounds)(\..*)?")
_CHANGES_CHANCE = re.compile(r"(radio|mobility)(\.(kind|loss))?")
_SETS_LOSS = re.compile(r'"(set-loss|loss-burst)"|"trace": \{')
"""Finds the commands that set a loss, and a trace of links."""
_GENERATES_FAULTS = re.compile(r'"storm"|"trace": \{')
_CHANGES_FAULTS = re.compile(r"events(\.\d+(\.(t|do))?)?")
_MOVES = re.compile(r'"(move-node|attach)"(?!:)')


def affected_by_relapses(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics whose values may differ if errors that chance causes leave a final recovery alone."""
    names = _of_recovery(sweep, metrics)
    if not names or _SETS_LOSS.search(json.dumps(sweep.plain)):
        return names
    return names if any(x is None or _has_chance(x) for x in documents(sweep, _CHANGES_CHANCE)) else []


def affected_by_moves(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics whose values may differ if a move that changes nothing for the protocol is no fault."""
    return _of_recovery(sweep, metrics) if _MOVES.search(json.dumps(sweep.plain)) else []


def affected_by_outages(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics that may lack the misses of an outage, or of the copies in flight at a fault."""
    names = [name for name in metrics if name.endswith("_while_healing")]
    return names if names and _may_have_faults(sweep, 1) else []


def affected_by_harmless_faults(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the recovery times that a later, harmless fault may have replaced."""
    names = _of_recovery(sweep, [name for name in metrics if not name.endswith("_while_healing")])
    return names if names and _may_have_faults(sweep, 2) else []


def _may_have_faults(sweep: Sweep, count: int) -> bool:
    """Return whether a run may have faults at `count` or more times after the start. Repairs are not counted."""
    if _GENERATES_FAULTS.search(json.dumps(sweep.plain)):
        return True
    return any(
        x is None
        or len({e.t for e in x.events if e.t and e.effect in ("fault", "change") and not e.service}) >= count
        for x in timelines(sweep, _CHANGES_FAULTS)
    )


def _of_recovery(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics that depend on when a recovery begins and ends. Without a judge, nothing does."""
    with suppress(ScenarioError):  # an unknown plug-in may have a judge
        sweep.check_plugins()
        if not any(spec.judged for spec in sweep.protocols):
            return []
    return list(filter(_OF_RECOVERY.fullmatch, metrics))


def _has_chance(scenario: Mapping[str, Any]) -> bool:
    """Return whether the radio can lose frames, or nodes are mobile. Only the ideal radio can be free of loss."""
    radio, mobility = scenario.get("radio", {}), scenario.get("mobility", {})
    is_lossless = radio.get("kind", "ideal") == "ideal" and not radio.get("loss")
    return not is_lossless or mobility.get("kind", "static") != "static"
