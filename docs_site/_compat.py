"""Keeps the names that `docs_site` had in earlier versions working. `engine.compat` explains the table."""

from engine.compat._forwards import Entry, decorated, install, names
from engine.core.deprecation import renamed_argument

_LIMIT = renamed_argument("promise", "limit")

_CHANGED: dict[str, list[Entry]] = {
    "docs_site.promise_records": [decorated(_LIMIT, "smallest_run")],
    "docs_site.promises": [
        decorated(_LIMIT, "stored"),
        names("docs_site.promise_records", "SEARCHED SHRUNK WRONG_DELIVERIES", search="smallest_run"),
    ],
}

install({}, _CHANGED)
