"""Returns the scenario document that repeats a stored run."""

import json
from collections.abc import Mapping
from typing import Any

from engine import ENGINE_VERSION
from engine.scenario.earlier.defaults import with_old_defaults
from engine.scenario.earlier.pinned import without_link_selection
from engine.scenario.earlier.recorded import with_recorded_values
from engine.scenario.earlier.versions import is_before
from engine.scenario.scenario import Scenario

SELECTS_LINKS_SINCE, CHOOSES_SETTINGS_SINCE = "2.3", "3.0"


def as_simulated_by(
    engine: str, document: dict[str, Any], automatic: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Return the document that repeats a run of the engine version `engine`. Corrections of the model are not undone.

    `automatic` has the values that this version has recorded, if any. The argument `document` is not changed. It may be
    invalid, and then its loader reports the error.
    """
    if is_before(engine, CHOOSES_SETTINGS_SINCE):
        document = with_old_defaults(document)
        return without_link_selection(document) if is_before(engine, SELECTS_LINKS_SINCE) else document
    if engine == ENGINE_VERSION or automatic is None:
        return document
    return with_recorded_values(document, automatic)


def document_of_row(
    engine: str, document: dict[str, Any], automatic: str | Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Return the document that repeats a row of a sweep. `automatic` is the row's column of that name, if it has one."""
    return as_simulated_by(
        engine, document, json.loads(automatic) if isinstance(automatic, str) else automatic
    )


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
