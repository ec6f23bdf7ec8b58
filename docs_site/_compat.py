"""Keeps the names that `docs_site` had in earlier versions working. `engine.compat` explains the table."""

from pathlib import Path

from engine.compat._forwards import Entry, constants, decorated, install, names
from engine.core.deprecation import renamed_argument

_LIMIT = renamed_argument("promise", "limit")

_CHANGED: dict[str, list[Entry]] = {
    "docs_site.promise_records": [decorated(_LIMIT, "smallest_run")],
    "docs_site.promises": [
        decorated(_LIMIT, "stored"),
        names("docs_site.promise_records", "SEARCHED SHRUNK WRONG_DELIVERIES", search="smallest_run"),
    ],
    "docs_site.settings": [
        constants(
            "docs_site.settings.reference",
            PAGE=Path(__file__).resolve().parents[1] / "docs" / "settings.md",
            MARK="<!-- python -m docs_site.settings writes this table -->",
        )
    ],
}

install({}, _CHANGED)
