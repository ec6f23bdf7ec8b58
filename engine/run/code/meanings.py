"""Infers which integers in a declared rule stand for a node, a neighbour slot or a channel.

Only declarations give a meaning: the arguments `v` and `j` of a rule, the fields of states and messages, and
`net.sender`. A meaning follows its value through assignments, loops, arguments and results. Arithmetic ends it.
"""

import ast
from collections.abc import Mapping
from typing import Any, TypeAlias

from engine.core.declare import ProtocolSpec, fields
from engine.run.code import words
from engine.run.code.outputs import WatchedNet
from engine.run.code.peek import look_up

Meaning: TypeAlias = "str | tuple[Meaning, ...]"
"""What an integer stands for, such as "node" or "slot", or "" if that is unknown; see `words.number`.

A list has the meaning of its entries, and a tuple has one meaning for each entry.
"""
Declared: TypeAlias = dict[type, dict[str, str]]
_DEGREE = "number of slots"


def declared_meanings(spec: ProtocolSpec, st: Any) -> Declared:
    """Return what each field stands for, such as "node" or "slot", by state or message type and field name."""
    meanings: Declared = {}
    for message in spec.message_types:
        meanings[message] = {f.name: words.stands_for(f.name, f.kind) for f in fields(message)}
    for layer in spec.layers:
        state_meanings = meanings[type(getattr(st, layer.key))] = {
            f.name: words.stands_for("", f.kind) for f in fields(layer.state)
        }
        # The degree in the neighbourhood layer is marked, because a loop over `range(degree)` gives neighbour slots.
        if layer.key == "hood":
            state_meanings["degree"] = _DEGREE
    return meanings


class Meanings:
    """Tracks what the local variables and call results stand for during one call of a function."""

    def __init__(self, declared: Declared) -> None:
        self._declared = declared
        self.of_names: dict[str, Meaning] = {}
        self.of_results: dict[ast.Call, Meaning] = {}

    def of(self, x: ast.expr | None, variables: Mapping[str, Any]) -> Meaning:
        """Return what the value of an expression stands for, such as "node", or "" if that is unknown."""
        match x:
            case ast.Name(name):
                return self.of_names.get(name, "")
            case ast.Attribute(owner, name):
                return self._declared.get(type(look_up(owner, variables, [])), {}).get(name, "")
            case ast.Subscript(row):
                return meaning if isinstance(meaning := self.of(row, variables), str) else ""
            case ast.Tuple(parts) if not any(isinstance(part, ast.Starred) for part in parts):
                return tuple(self.of(part, variables) for part in parts)
            case ast.Call(ast.Name("range"), [count]):
                return "slot" if self.of(count, variables) == _DEGREE else ""
            case ast.Call(ast.Attribute(net, "sender")) if type(look_up(net, variables, [])) is WatchedNet:
                return "node"
            case ast.Call():
                return self.of_results.get(x, "")
        return ""

    def given_by(self, statement: Any, variables: Mapping[str, Any]) -> dict[str, Meaning]:
        """Return what each variable that an assignment or a `for` loop sets stands for, such as "node", by its name."""
        match statement:
            case ast.Assign([target], value) | ast.AnnAssign(target, _, value):
                return _unpacked(target, self.of(value, variables))
            case ast.For(ast.Name(name), items) if isinstance(meaning := self.of(items, variables), str):
                return {name: meaning}
        return {}


def _unpacked(target: ast.expr, meaning: Meaning) -> dict[str, Meaning]:
    """Return the meaning of each variable in an assignment's target, unpacking nested tuples."""
    if isinstance(target, ast.Tuple) and isinstance(meaning, tuple) and len(target.elts) == len(meaning):
        pairs = zip(target.elts, meaning, strict=True)
        return {name: x for pair in pairs for name, x in _unpacked(*pair).items()}
    return {target.id: meaning} if isinstance(target, ast.Name) else {}
