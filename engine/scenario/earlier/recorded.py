"""Writes the automatic values that another version has recorded into a stored document."""

from collections.abc import Mapping
from typing import Any

from engine.scenario.automatic.record import of_compared_run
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
    main = with_omitted(
        document, {path: x for path, x in automatic.items() if not path.startswith("compare.")}
    )
    compared = []
    for k, run in enumerate(runs_of(document)[1:]):
        values = of_compared_run(automatic, k)
        # A run that differs only in its radio must not inherit the parameters that suit the main run's radio.
        if run.get("protocol") is None and (values or main.get("protocol") != document.get("protocol")):
            run = run | {"protocol": document.get("protocol")}
        compared.append(with_omitted(run, values))
    return without_link_selection(pinned(from_runs([main, *compared])))
