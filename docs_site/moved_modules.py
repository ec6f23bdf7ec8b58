"""Generates the table of deprecated modules from the forwards that keep them working."""

import backend
from docs_site.markup import table
from engine import compat
from engine.core.deprecation import Moved, _is_private


def reference() -> str:
    """Return a table with a row for each module that has moved."""
    modules = sorted((compat.MODULES | backend.MODULES).items())
    rows = [(f"`{old}`", _replacement(moved), _renamed(moved)) for old, moved in modules]
    return table(("deprecated module", "replacement", "renamed names and arguments"), rows)


def _replacement(moved: Moved) -> str:
    return ", ".join(f"`{new}`" for new in moved.modules if not _is_private(new)) or "None that is public"


def _renamed(moved: Moved) -> str:
    targets = {old: target.partition(":")[2] for old, target in moved.names.items()}
    names = [f"`{old}` → `{new}`" for old, new in targets.items() if new not in ("", old)]
    return ", ".join(names + [f"`{old}=` → `{new}=`" for old, new in moved.keywords.items()])
