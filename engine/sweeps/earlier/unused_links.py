"""Tells from a sweep's document which metrics depend on whether an unused good link is an error.

Folder formats 1 to 6 accepted such links where nodes measure their links. No network is built, so a sweep counts as
affected wherever automatic link selection may have set a threshold.
"""

import json
import re
from collections.abc import Sequence
from contextlib import suppress

from engine.core.errors import ScenarioError
from engine.sweeps.grid import Sweep

_MEASURES_LINKS = re.compile(r'"(unit-disk|log-distance|lora|measured)"|quality_in"|"trace": \{')
"""Finds the radios of these formats that share a medium or have weak links, a threshold, and a trace of links."""
_AFFECTED = re.compile(
    r"healed_s|delivery_while_healing|(stabilised_s|stabilised_rounds|legitimate_s|wrong)(\.neighbourhood)?"
)


def affected_by_unused_links(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics whose values may differ if the neighbourhood is wrong while good links are unused."""
    names = list(filter(_AFFECTED.fullmatch, metrics))
    if not names or not _MEASURES_LINKS.search(json.dumps(sweep.plain)):
        return []
    with suppress(ScenarioError):  # an unknown plug-in may have a neighbourhood
        sweep.check_plugins()
        if not any("neighbourhood" in spec.overlays for spec in sweep.protocols):
            return []
    return names
