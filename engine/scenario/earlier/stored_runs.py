"""Returns the scenario document that repeats a stored run."""

import json
from collections.abc import Mapping
from typing import Any

from engine import ENGINE_VERSION
from engine.scenario.earlier.defaults import with_old_defaults
from engine.scenario.earlier.first_network import with_first_network
from engine.scenario.earlier.pinned import part_of, without_link_selection, without_lora_acks
from engine.scenario.earlier.recorded import with_recorded_values
from engine.scenario.earlier.versions import is_before
from engine.scenario.scenario import Scenario

SELECTS_LINKS_SINCE, CHOOSES_SETTINGS_SINCE = "2.3", "3.0"
STARTS_STEADY_SINCE = HAS_LORA_ACKS_SINCE = "3.1"


def as_simulated_by(
    engine: str, document: dict[str, Any], automatic: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Return the document that repeats a run of the engine version `engine`. Corrections of the model are not undone.

    `automatic` has the values that this version has recorded, if any. The argument `document` is not changed. It may be
    invalid, and then its loader reports the error.
    """
    if is_before(engine, STARTS_STEADY_SINCE):
        document = with_first_network(document)
    document = _with_automatic_values(engine, document, automatic)
    return without_lora_acks(document) if is_before(engine, HAS_LORA_ACKS_SINCE) else document


def _with_automatic_values(
    engine: str, document: dict[str, Any], automatic: Mapping[str, Any] | None
) -> dict[str, Any]:
    if is_before(engine, CHOOSES_SETTINGS_SINCE):
        document = with_old_defaults(document)
        # Later versions selected links unless a node was mobile. With declared defaults, today's choice is theirs.
        is_static = part_of(document, "mobility").get("kind", "static") == "static"
        selects_links = is_static and not is_before(engine, SELECTS_LINKS_SINCE)
        return document if selects_links else without_link_selection(document)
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
    if not (engine.startswith("2.3.") and scenario.may_have_weak_links and scenario.mobility.moves):
        return ""
    return (
        "That engine selected links by default if up to a quarter of the nodes were mobile. Its runs with mobile nodes "
        "are now repeated without link selection."
    )
