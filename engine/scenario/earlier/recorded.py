"""Writes the automatic values that another version has recorded into a stored document."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from engine.core.errors import ScenarioError
from engine.scenario.automatic.record import OF_VARIANTS, Automatic, automatic_values, of_compared_run
from engine.scenario.automatic.traffic import settled
from engine.scenario.earlier.pinned import (
    Document,
    from_runs,
    pinned,
    runs_of,
    with_omitted,
    without_link_selection,
)
from engine.scenario.scenario import load_scenario


def with_recorded_values(document: Document, automatic: Mapping[str, Any]) -> Document:
    """Return a copy of the document that has the recorded values, and for which nothing else is chosen."""
    variants = runs_of(document)[1:]
    records = [of_compared_run(automatic, k) for k in range(len(variants))]
    unequal = {path for record in records for path in record if not path.startswith(OF_VARIANTS)}
    of_main = {path: x for path, x in automatic.items() if not path.startswith("compare.")}
    runs = [with_omitted(document, {path: x for path, x in of_main.items() if path not in unequal})]
    for variant, record in zip(variants, records, strict=True):
        values = {path: x for path, x in record.items() if path not in unequal}
        # A run that differs only in its radio must not inherit the parameters that suit the main run's radio.
        if variant.get("protocol") is None and (
            values or runs[0].get("protocol") != document.get("protocol")
        ):
            values = {"protocol": document.get("protocol"), **values}
        runs.append(with_omitted(variant, values))
    document = without_link_selection(pinned(from_runs(runs)))
    return with_omitted(
        document, _changed(document, {path: x for path, x in of_main.items() if path in unequal})
    )


def _changed(document: Document, recorded: Automatic) -> Automatic:
    """Return those of the main run's values that this version would choose differently.

    A document has one area and one start of the traffic, but runs on different radios may have had their own. Such a value
    stays automatic as long as that repeats the main run, so that the compared runs get their own values again.
    """
    today: Automatic = {}
    with suppress(ScenarioError):
        today = automatic_values(settled(load_scenario(document))[0], {}) if recorded else {}
    return {path: x for path, x in recorded.items() if today.get(path) != x}
