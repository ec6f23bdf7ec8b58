"""Adapts the protocol parameters and scenarios of earlier Ringcast versions to this version.

Parameters are migrated when a scenario is simulated. The document stays as it was written, because the id of a sweep
and the name of a short link are hashes of their documents, and must not change.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from engine.core.errors import ScenarioError
from engine.scenario.scenario import Scenario, load_scenario

SELECTS_LINKS_SINCE = (2, 3)

REMOVED = {
    ("aodv", "subscribers"): "since version 2.0.1 AODV sends to the nodes that subscribe",
}
"""Maps (protocol, parameter) to the reason why the parameter no longer has an effect."""


def migrated(protocol: str, params: Mapping[str, Any]) -> dict[str, Any]:
    """Return a document's protocol parameters without the parameters that this version has removed."""
    return {name: value for name, value in params.items() if (protocol, name) not in REMOVED}


def migration_warnings(protocol: str, params: Mapping[str, Any]) -> list[str]:
    """Return a warning for each parameter that `migrated` leaves out."""
    return [
        f"{name} has no effect: {REMOVED[protocol, name]}" for name in params if (protocol, name) in REMOVED
    ]


def as_simulated_by(engine: str, scenario: Scenario) -> Scenario:
    """Return the scenario that reproduces a run of the engine version `engine`.

    Versions before 2.3 had no automatic link selection, so it is switched off for them. Corrections are not undone.
    """
    version = re.match(r"([0-9]{1,9})\.([0-9]{1,9})", engine)
    is_earlier = version is not None and (int(version[1]), int(version[2])) < SELECTS_LINKS_SINCE
    return scenario.without_link_selection() if is_earlier else scenario


def correction_note(engine: str, scenario: Scenario) -> str:
    """Return sentences that explain why a run of the engine version `engine` now gives other results, or ""."""
    may_select = scenario.link_selection == "auto" and scenario.may_have_weak_links
    if not (engine.startswith("2.3.") and may_select and scenario.mobility.moves):
        return ""
    return (
        "That engine selected links automatically if up to a quarter of the nodes were mobile, which lost "
        "publications. Any mobile node now turns the selection off. To get the earlier run, set the parameters that the "
        "note on link selection lists."
    )


def document_of_row(engine: str, document: dict[str, Any]) -> dict[str, Any]:
    """Apply `as_simulated_by` to the scenario document of a sweep's row. Only `link_selection` can change."""
    with suppress(ScenarioError):  # the row already reports the error
        if as_simulated_by(engine, load_scenario(document)).link_selection == "off":
            return {**document, "link_selection": "off"}
    return document
