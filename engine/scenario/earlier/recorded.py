"""Writes the automatic values that another version has recorded into a stored document."""

from collections.abc import Mapping
from typing import Any

from engine.scenario.automatic.record import values_of_variant, written_into
from engine.scenario.earlier.pinned import (
    Document,
    from_runs,
    pinned,
    runs_of,
    with_omitted,
    without_link_selection,
)


def with_recorded_values(document: Document, automatic: Mapping[str, Any]) -> Document:
    """Return a copy of the document that has the recorded values, and for which nothing else is chosen."""
    of_main = {path: x for path, x in automatic.items() if not path.startswith("compare.")}
    compared = [
        written_into(variant, values_of_variant(document, automatic, k))
        for k, variant in enumerate(runs_of(document)[1:])
    ]
    return without_link_selection(pinned(from_runs([with_omitted(document, of_main), *compared])))
