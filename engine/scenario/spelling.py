"""Normalises the spelling of a document's `protocol` field: `PSVR` becomes `psvr`, and the root 1 becomes "1".

Only `engine.registry` knows the protocols and plug-ins, and this package may not import it. So the registry adds its
normalising function here when it is imported.
"""

from collections.abc import Callable, Mapping
from typing import Any, TypeAlias

Rule: TypeAlias = Callable[[Mapping[str, Any]], dict[str, Any]]

_rules: list[Rule] = []


def add_rule(rule: Rule) -> None:
    """Register a function that normalises the field `protocol` of every document that is loaded from now on."""
    _rules.append(rule)


def respelt(choice: Any) -> Any:
    """Return the field `protocol` in its canonical spelling. Malformed or unknown values are returned unchanged."""
    for rule in _rules if isinstance(choice, Mapping) else ():
        choice = rule(choice)
    return choice


def needed_protocols(document: Mapping[str, Any]) -> list[str]:
    """Return the names of the protocols on which a scenario's run depends: its own, and those in `compare`."""
    return list(dict.fromkeys([str(document.get("protocol", {}).get("name")), *compared_protocols(document)]))


def compared_protocols(document: Mapping[str, Any]) -> list[str]:
    """Return the names of the protocols in a scenario's `compare`. A run needs them too, because it shares their start."""
    entries, names = document.get("compare"), []
    for entry in entries if isinstance(entries, list | tuple) else ():
        match entry:
            case {"protocol": {"name": str(name)}}:
                names.append(respelt({"name": name})["name"])
    return names
