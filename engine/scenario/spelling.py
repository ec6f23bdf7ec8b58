"""The one spelling of a document's protocol: `psvr` for `PSVR`, and the root "1" for the root 1.

Only the registry knows protocols and plug-ins, and it lies above the documents. It adds its rule here when it is imported.
"""

from collections.abc import Callable, Mapping
from typing import Any, TypeAlias

Rule: TypeAlias = Callable[[Mapping[str, Any]], dict[str, Any]]

_rules: list[Rule] = []


def add_rule(rule: Rule) -> None:
    """From now on, this function respells the field `protocol` of every document."""
    _rules.append(rule)


def respelt(choice: Any) -> Any:
    """The field `protocol` in its canonical spelling. What is malformed or unknown stays as it is."""
    for rule in _rules if isinstance(choice, Mapping) else ():
        choice = rule(choice)
    return choice
