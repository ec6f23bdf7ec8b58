"""Generates the table of deprecated modules from the forwards that keep them working."""

from collections import defaultdict

import backend
from docs_site.markup import blocks, table
from engine import compat
from engine.core.deprecation import Moved, _is_private


def reference() -> str:
    """Return a table of the moved modules that have a public replacement, and a summary of the others by package."""
    rows, internal = [], defaultdict(list)
    for old, moved in sorted((compat.MODULES | backend.MODULES).items()):
        if replacement := ", ".join(f"`{new}`" for new in moved.modules if not _is_private(new)):
            rows.append((f"`{old}`", replacement, _renamed(moved)))
        elif not _is_private(old):
            package, _, name = old.rpartition(".")
            internal[f"`{package}`"].append(f"`{name}`")
    summary = [(package, ", ".join(names)) for package, names in sorted(internal.items())]
    return blocks(
        table(("deprecated module", "replacement", "renamed names and arguments"), rows),
        "The following modules can still be imported too, but have no public replacement.",
        table(("package", "deprecated modules"), summary),
    )


def _renamed(moved: Moved) -> str:
    targets = {old: target.partition(":")[2] for old, target in moved.names.items()}
    names = [f"`{old}` → `{new}`" for old, new in targets.items() if new not in ("", old)]
    return ", ".join(names + [f"`{old}=` → `{new}=`" for old, new in moved.keywords.items()])
