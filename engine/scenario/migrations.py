"""Adapts the scenarios, links, sessions and counterexamples of earlier Ringcast versions to this version.

No other module knows how these versions differ. A document is adapted when it is used, and stays as it was written,
because the id of a sweep and the name of a short link are hashes of their documents, and must not change.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.scenario.expectation import NAME, Expectation, Expected
from engine.scenario.scenario import Scenario, load_scenario

SELECTS_LINKS_SINCE = "2.3"

REMOVED = {
    ("aodv", "subscribers"): "since version 2.0.1 AODV sends to the nodes that subscribe",
}
"""Maps (protocol, parameter) to the reason why the parameter no longer has an effect."""

_EXPECTED_BY_KIND: dict[str, Expected] = {
    "reads another node's state": "locality",
    "raises": "no-error",
    "stops": "no-error",
    "storm of messages": "no-error",
    "missed": "delivery",
    "twice": "delivery",
    "delivered without a subscription": "no-delivery",
    "judged correct, but missed": "judged-delivery",
    "never settles": "correct",
}
"""What a counterexample of 2.1.0 expects, by the kind of failure in its name."""


def _is_before(engine: str, release: str) -> bool:
    """Return whether the engine version `engine` is older than `release`, by their first two numbers."""
    stored, since = (re.match(r"([0-9]{1,9})\.([0-9]{1,9})", version) for version in (engine, release))
    if stored is None or since is None:
        return False
    return (int(stored[1]), int(stored[2])) < (int(since[1]), int(since[2]))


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
    is_earlier = _is_before(engine, SELECTS_LINKS_SINCE)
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


def expectation_of(scenario: Scenario) -> Expectation | None:
    """Return what the scenario expects, or None.

    Counterexamples of version 2.1.0 have no `expect`, so their expectation follows from the kind of failure in their name.
    """
    kind = scenario.name.removeprefix(NAME)
    if scenario.expect is None and scenario.name.startswith(NAME) and kind in _EXPECTED_BY_KIND:
        return Expectation(what=_EXPECTED_BY_KIND[kind], by_s=scenario.duration_s or 0.0)
    return scenario.expect


def meant_plugin(engine: str, hashes: Mapping[str, str], built_in: ProtocolSpec) -> bool:
    """Return whether the name of a built-in protocol meant a plug-in in a session that the version `engine` stored.

    It did if the session's plug-in `hashes` have that name, or if that version did not yet have the protocol.
    """
    return built_in.name in map(str.lower, hashes) or _is_before(engine, built_in.built_in_since)


def has_plugin_changed(stored_hash: str | None, loaded_hash: str, *, is_replayed_main_run: bool) -> bool:
    """Return whether a stored session may have used another version of a plug-in than the loaded version.

    Sessions of 2.1.0 have no hashes. Only a snapshot proves that the plug-in of their main run is the same.
    """
    return is_replayed_main_run if stored_hash is None else stored_hash != loaded_hash
