"""Tells from a sweep's document which metrics depend on relapses, or on whether a harmless move is a fault.

Folder formats 1 to 7 counted every later error towards the last fault, and every move as a fault. No network is built and
no random number is drawn, so a sweep counts as affected wherever the answer depends on either.
"""

import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from engine.core.errors import ScenarioError
from engine.sweeps.earlier.timelines import documents
from engine.sweeps.grid import Sweep

_OF_RECOVERY = re.compile(r"healed_s|delivery_while_healing|stabilised_(s|rounds)(\..*)?")
_CHANGES_CHANCE = re.compile(r"(radio|mobility)(\.(kind|loss))?")
_SETS_LOSS = re.compile(r'"(set-loss|loss-burst)"|"trace": \{')
"""Finds the commands that set a loss, and a trace of links."""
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
