"""Validates the value of one protocol parameter, and converts it to the form in which documents hold it.

JSON has no infinity, enumerations or sets. A document therefore has the text "inf", the name of a member, and a list.
"""

from collections.abc import Mapping, Sequence, Set
from enum import Enum
from math import inf
from typing import Annotated, Any

from engine.core.declare import Param
from engine.core.errors import ScenarioError
from engine.documents.field_types import Text, as_id
from engine.documents.validation import load_part
from engine.documents.wording import did_you_mean
from engine.networks.node_choice import REST, NodeChoice

INFINITE = {"inf": inf, "-inf": -inf}
_Text = Annotated[str, Text(1000)]


def spelt(p: Param, value: Any) -> Any:
    """Return a value of this parameter in its canonical spelling for documents. An invalid value stays as it is."""
    if p.holds == "enum" and isinstance(value, Enum):
        return value.name
    if p.chooses_nodes:
        if isinstance(value, Set):
            return sorted(map(as_id, value), key=str)
        return list(map(as_id, value)) if isinstance(value, list | tuple) else value
    if p.kind in ("node", "text"):
        return as_id(value)
    return str(value) if p.kind == "float" and isinstance(value, float) and abs(value) == inf else value


def infinities(p: Param) -> list[str]:
    """Return the infinite values that the parameter allows: its default, and the infinite ends of its range."""
    return [text for text, x in INFINITE.items() if p.kind == "float" and x in (p.default, p.lo, p.hi)]


def names_in(p: Param, value: Any) -> list[Any]:
    """Return the nodes that a value of this parameter lists by name. A pattern, a count and a share list none."""
    value = spelt(p, value)
    if p.kind != "node" or value in ("", None):
        return []
    if not p.chooses_nodes:
        return [value]
    # A class's set may be written as "A,B", which is convenient on the command line.
    if p.holds and isinstance(value, str) and not value.endswith(REST):
        return [name.strip() for name in value.split(",")]
    return value if isinstance(value, list) else []


def is_one_name(p: Param, value: Any, known: Set[str]) -> bool:
    """Return whether a text is the name of a node, although it has commas. A list of `known` nodes stays a list."""
    return isinstance(value, str) and value in known and not known >= set(names_in(p, value))


def renamed(p: Param, value: Any, new_names: Mapping[str, str]) -> Any:
    """Return a value of this parameter in which the listed nodes are replaced by their entries in `new_names`."""
    names = [new_names.get(x, x) if isinstance(x, str) else x for x in names_in(p, value)]
    return value if not names else names if p.chooses_nodes else names[0]


def checked_value(p: Param, value: Any, ids: Sequence[str] | None) -> Any:
    """Validate one parameter value, and return it converted to the parameter's type. Raises ScenarioError.

    `ids` are the nodes that the value may name, or None if the network is not known yet.
    """
    path, value = f"protocol.params.{p.name}", spelt(p, value)
    if value is None and p.optional:
        return None
    if p.kind == "choice":
        choices = [choice for choice, _ in p.choices]
        if value not in choices:
            allowed = did_you_mean(value, choices) + " or ".join(choices + ["null"] * p.optional)
            raise ScenarioError(path, value, allowed, "not one of the choices")
        return value
    if p.kind == "text":
        return load_part(_Text, value, path)
    if p.chooses_nodes:
        value = names_in(p, value) or value
        # A class's set may be empty. The count 0 lets a sweep's axis of counts begin without such nodes.
        is_empty = value in ([], "", 0) and value is not False
        return () if p.holds and is_empty else load_part(NodeChoice, value, path)
    return _node(p, value, ids, path) if p.kind == "node" else _number(p, value, path)


def _node(p: Param, value: Any, ids: Sequence[str] | None, path: str) -> str:
    """Return the id of a single node, or "" for the node at the centre of the network. Raises ScenarioError."""
    if isinstance(value, str) and (value == "" or ids is None or value in ids):
        return value
    known = list(ids or ())
    some = f" ({', '.join(known[:8])}{', …' * (len(known) > 8)})" if known else ""
    allowed = f"{did_you_mean(value, known)}a node of the network{some} or empty"
    problem = "the default is not a node of this network" if value == p.default else "unknown node"
    raise ScenarioError(path, value, allowed, problem)


def _number(p: Param, value: Any, path: str) -> int | float:
    """Return a number within the parameter's range, or an infinity that it allows. Raises ScenarioError."""
    if value in infinities(p):
        return INFINITE[value]
    unit = f" {p.unit}" if p.unit else ""
    numbers = f"{'a whole number' if p.kind == 'int' else 'a number'} from {p.lo:g} to {p.hi:g}{unit}"
    allowed = ", or ".join([numbers, *(f'"{text}"' for text in infinities(p)), *["null"] * p.optional])
    if isinstance(value, bool) or not isinstance(value, (int, float)):
        is_infinite = p.kind == "float" and value in list(INFINITE)
        raise ScenarioError(path, value, allowed, "out of range" if is_infinite else "not a number")
    if not p.lo <= value <= p.hi or abs(value) == inf:
        raise ScenarioError(path, value, allowed, "out of range")
    if p.kind == "int":
        if value != int(value):
            raise ScenarioError(path, value, allowed, "not a whole number")
        return int(value)
    return float(value)
