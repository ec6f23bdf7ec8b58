"""Shows nodes by their names in a plug-in's `print` output and in its errors.

Rules always get plain integers, so indices, messages, snapshots and digests are not affected. Instead, `naming` rewrites
the arguments of each call of `print`. An expression that stands for a node or a slot is passed through the global `NAMED`,
which returns an integer that prints as a name. These expressions are the acting node `v`, the slot `j`, the variable of a
loop over slots or neighbours, the result of `net.sender(…)`, fields that are declared as nodes or slots, and local
variables that are only ever given such values. `print(int(v))` shows the number.
"""

import ast
import sys
from collections.abc import Iterable, Iterator
from functools import partial
from traceback import walk_stack, walk_tb
from types import FrameType, TracebackType
from typing import Any

from engine.core.declare import NONE, Field, fields
from engine.interpreted.simulator_state import SimulatorState
from engine.plain.protocol import Protocol

NAMED = "name a node"
NODE, SLOT = "node", "slot"
_FORMATTING = ("str", "repr", "format")


def naming(tree: ast.Module) -> ast.Module:
    """Wrap the arguments of `print` that may be nodes or slots in calls of the global `NAMED`. Return the same tree."""
    for function in [x for x in ast.walk(tree) if isinstance(x, ast.FunctionDef)]:
        calls = [x for x in ast.walk(function) if isinstance(x, ast.Call) and _called(x) == "print"]
        arguments = _Arguments(meanings(function) if calls else {})
        for call in calls:
            call.args = [arguments.visit(argument) for argument in call.args]
    return ast.fix_missing_locations(tree)


def _called(call: ast.Call) -> str:
    """Return the name of the function or method that is called."""
    return str(getattr(call.func, "id", getattr(call.func, "attr", "")))


def meanings(function: ast.FunctionDef, known: dict[str, str] | None = None) -> dict[str, str]:
    """Return what each local variable stands for, such as NODE or SLOT. Variables with mixed meanings are left out.

    known: what the parameters stand for. By default, their names tell.
    """
    parameters = [argument.arg for argument in function.args.args]
    # A rule has the parameters (st, net, v, j, m): the acting node comes after `net`, and j is a neighbour slot.
    node_parameter = parameters[2] if parameters[1:2] == ["net"] and len(parameters) > 2 else "v"
    known = {node_parameter: NODE, "j": SLOT} if known is None else known
    meanings_by_name = {name: {known.get(name, "")} for name in parameters}
    assigned = {x.id for x in ast.walk(function) if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store)}
    unchanged = {name: meaning for name, meaning in known.items() if name not in assigned}
    target_meanings: dict[ast.expr, str] = {}
    # `ast.walk` visits a statement before its target, so the target's meaning is known when its name is reached.
    for x in ast.walk(function):
        match x:
            case ast.For(target, items) | ast.comprehension(target, items):
                target_meanings[target] = _meaning_of_items(items)
            case ast.Assign([ast.Tuple([target, *_])], ast.Call() as call) if _called(call) == "closest":
                target_meanings[target] = SLOT
            case ast.Assign([target], value):
                target_meanings[target] = _meaning(value, unchanged)
            case ast.Name(name, ast.Store()):
                meanings_by_name.setdefault(name, set()).add(target_meanings.get(x, ""))
    return {name: next(iter(kinds)) for name, kinds in meanings_by_name.items() if len(kinds) == 1}


def _meaning_of_items(items: ast.expr) -> str:
    """Return NODE or SLOT if a loop over this expression gives nodes or slots, and otherwise ""."""
    match items:
        case ast.Call(ast.Name("range"), [count]):
            return SLOT if _meaning(count, {}) == "hood.degree" else ""
        case ast.Call():
            return SLOT if _called(items) == "slots" else ""
    return NODE if _meaning(items, {}) == "hood.peer" else ""


def _meaning(x: ast.expr, variables: dict[str, str]) -> str:
    """Return what an expression stands for: NODE, SLOT, `KEY.FIELD` for an entry of the state, or "" if unknown."""
    match x:
        case ast.Name(name):
            return variables.get(name, "")
        case ast.Call():
            return NODE if _called(x) == "sender" else ""
        case ast.Subscript(ast.Attribute(ast.Attribute(ast.Name("st"), key), field)):
            return f"{key}.{field}"
        case ast.Subscript(row):
            # An entry of a row has the meaning of its state field. Only the meanings of such fields contain a dot.
            return meaning if "." in (meaning := _meaning(row, variables)) else ""
    return ""


class _Arguments(ast.NodeTransformer):
    """Wraps an argument of `print` in `NAMED`. It wraps only formatted values, so no other code gets a named integer."""

    def __init__(self, variables: dict[str, str]) -> None:
        self._variables = variables

    def visit(self, node: Any) -> Any:
        """Wrap an expression that may be a node or a slot in a call of `NAMED`, so that `print` shows its name.

        Other expressions are searched recursively, except where the value would be passed on instead of being formatted.
        """
        if not isinstance(getattr(node, "ctx", ast.Load()), ast.Load):
            return node
        extra_arguments: list[ast.expr] = []
        meaning = _meaning(node, self._variables)
        # In `m.field`, the meaning depends on the type of m, so m is passed along and examined at run time.
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
            meaning, extra_arguments = node.attr, [node.value]
        if meaning or isinstance(node, ast.Name):
            call = ast.Call(ast.Name(NAMED, ast.Load()), [node, ast.Constant(meaning), *extra_arguments], [])
            return ast.copy_location(call, node)
        if isinstance(node, ast.Call) and _called(node) in _FORMATTING:
            node.args = [self.visit(argument) for argument in node.args]
        opaque_types = ast.Call | ast.Subscript | ast.Attribute | ast.Lambda | ast.NamedExpr
        return node if isinstance(node, opaque_types) else self.generic_visit(node)


class _Named(int):
    """An integer that prints as a name, unless a format asks for a number."""

    name: str

    def __repr__(self) -> str:
        return self.name

    def __format__(self, spec: str) -> str:
        try:
            return format(self.name, spec)
        except ValueError:
            return format(int(self), spec)


def _named(value: Any, meaning: str, message: Any = None) -> Any:
    """Return the value with its nodes and slots replaced by integers that print as names.

    `meaning` is what the value stands for. With a `message`, it is the name of the message's field that has this value.
    """
    # Find the simulator and the acting node on the call stack. Outside a rule, the value stays as it is.
    acting = next(_rules(walk_stack(sys._getframe(1))), None)
    if acting is None or acting[0].spec.objects is not None:  # its nodes print their names themselves
        return value
    sim, v = acting

    def shown(value: Any, meaning: str) -> Any:
        """Replace the nodes and slots in a number, a list or a message by named integers."""
        if type(value) in sim.kinds:
            return value._make(shown(getattr(value, f.name), _of_field(f)) for f in fields(value.__class__))
        if meaning and type(value) in (list, tuple):
            return type(value)(shown(entry, meaning) for entry in value)
        if type(value) is not int or not meaning:
            return value
        named = _Named(value)
        if value == NONE:
            named.name = "NONE"
        elif meaning == SLOT and 0 <= value < len(sim.peers[v]):
            named.name = f"{_name(sim, sim.peers[v][value])} (slot {value})"
        else:
            named.name = _name(sim, value) if meaning == NODE else str(value)
        return named

    # Resolve the name of a message's field, or `KEY.FIELD` of the state, to NODE, SLOT or "" by its declaration.
    if message is not None:
        declared = fields(message.__class__) if type(message) in sim.kinds else ()
        meaning = next((_of_field(f) for f in declared if f.name == meaning), "")
    elif "." in meaning:
        state = {f"{x.key}.{f.name}": f for x in sim.spec.layers for f in fields(x.state)}
        meaning = _of_field(state[meaning]) if meaning in state else ""
    return shown(value, meaning)


name_in_print = partial(_named)
"""The value of `NAMED`. It is no plain function, because those count as part of the rules that call them."""


def acting_node(call: TracebackType | None) -> str:
    """The name of the node whose rule has raised an exception; empty if no rule has."""
    if (node := node_in(walk_tb(call))) is not None:
        return str(node.id)
    return next((_name(sim, v) for sim, v in _rules(walk_tb(call))), "")


def node_in(frames: Iterable[tuple[FrameType, int]]) -> Protocol | None:
    """The node's object, if these calls belong to a run of a protocol in ordinary Python."""
    candidates = (frame.f_locals.get(name) for frame, _ in frames for name in ("node", "self"))
    return next((x for x in candidates if isinstance(x, Protocol) and hasattr(x, "_ringcast_id")), None)


def _of_field(f: Field) -> str:
    """Return NODE or SLOT if the field holds nodes or slots, and otherwise ""."""
    return NODE if f.kind.hi == NODE else SLOT if f.kind.name == SLOT else ""


def _name(sim: SimulatorState, v: int) -> str:
    """Return the name of node v, or its number as text if it has no name."""
    return sim.names[v] if 0 <= v < len(sim.names) else str(v)


def _rules(frames: Iterator[tuple[FrameType, int]]) -> Iterator[tuple[SimulatorState, int]]:
    """Yield the simulator and the acting node for each stack frame of a call with the arguments (st, net, v, …)."""
    for frame, _ in frames:
        if frame.f_code.co_argcount >= 3:
            _, net, node = frame.f_code.co_varnames[:3]
            # A frame counts as a rule's frame if its second argument, `net`, leads to the simulator.
            sim = getattr(frame.f_locals.get(net), "_sim", None)
            is_fused = node.startswith("receivers")  # see engine.interpreted.loop_fusion
            v = frame.f_locals.get("v" if is_fused else node)
            # A fused rule handles all receivers of a broadcast in one loop, whose variable is v.
            if v is None and is_fused:  # before the loop, on behalf of the first receiver
                v = next((receiver for receiver, _ in frame.f_locals[node]), None)
            if isinstance(sim, SimulatorState) and type(v) is int and 0 <= v < sim.n:
                yield sim, v
