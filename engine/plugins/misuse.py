"""Finds beginners' errors that Python itself accepts: a growing row, a node used as a slot, and a forgotten `[v]`.

They can go unnoticed in a run, so they are found in the source. The editor and the checker refuse them, and
other runs warn of them. The *meaning* of an expression is what it stands for: NODE, SLOT, NUMBER, or "" if unknown.
"""

import ast
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import replace
from itertools import product
from pathlib import PurePath

from engine.core.declare import Field, ProtocolSpec, fields
from engine.core.errors import PluginError
from engine.plugins.containers import instead_of
from engine.plugins.node_names import NODE, SLOT, meanings

TAKES_A_SLOT = (
    "net.unicast takes a slot, not a node. Write net.unicast(v, k, m), where k is j or comes from "
    "`for k in slots(st, v)`"
)
COMPARE_ALIKE = (
    "Compare a slot with a slot, as in `k != j`, where j is the slot through which the message arrived. "
    "To compare nodes, write net.sender(v, k) for the node in slot k"
)
NO_HANDLE = (
    "A timer cannot be cancelled. Store a counter in the state and in the timer's message, and let the rule ignore a "
    "message whose counter is out of date"
)
NUMBER = "number"
"""The meaning of a value that is neither a node nor a slot, such as a channel."""
GROWS, SHRINKS = ("append", "extend", "insert"), ("pop", "remove", "clear")
Mistake = tuple[int, str, str]
"""The line, the problem and the remedy."""


def check_use(spec: ProtocolSpec) -> None:
    """Raise PluginError for the first line in a declared plug-in that misuses a row, a node or a slot."""
    assert spec.origin is not None
    if spec.objects is not None:  # a class has neither rows nor slots
        return
    declared = {(layer.key, f.name): f for layer in spec.layers for f in fields(layer.state)}
    files = {path: list(ast.walk(ast.parse(text))) for path, text in spec.origin.texts.items()}
    shrinks = any(_may_shorten(x) for nodes in files.values() for x in nodes)
    for path, nodes in files.items():
        functions = _functions(nodes, declared)
        if first_mistake := min((x for f in functions for x in f.mistakes(shrinks=shrinks)), default=None):
            raise PluginError(PurePath(path).name, *first_mistake)


def with_warning(spec: ProtocolSpec) -> ProtocolSpec:
    """Return the protocol with a warning for the line that `check_use` refuses. The protocol still runs."""
    try:
        check_use(spec)
    except PluginError as error:
        warning, check = str(error).removesuffix("."), spec.check
        return replace(spec, check=lambda parameters: [warning, *(check(parameters) if check else ())])
    return spec


def _functions(nodes: list[ast.AST], declared: dict[tuple[str, str], Field]) -> list[_Function]:
    """Return an analyser for each function among a file's syntax `nodes`. `declared` has the state's fields.

    Whether a helper's parameter is a node, a slot or a plain number is inferred from its calls, if they all agree.
    """
    defined = [x for x in nodes if isinstance(x, ast.FunctionDef)]
    uses = Counter(x.id for x in nodes if isinstance(x, ast.Name))
    uses.update(x.name for x in defined)
    parameter_meanings: dict[str, dict[str, str]] = {}
    while True:  # each iteration reaches the helpers one call further from the rules
        functions = [_Function(x, declared, parameter_meanings.get(x.name)) for x in defined]
        calls: defaultdict[str, list[tuple[_Function, ast.Call]]] = defaultdict(list)
        for caller in functions:
            for name, call in caller.calls():
                calls[name].append((caller, call))
        known_count = len(parameter_meanings)
        for x in defined:
            # The name has no other use than its definition and these calls, which all come from rules.
            if uses[x.name] == 1 + len(calls[x.name]) > 1 and all(f.is_known for f, _ in calls[x.name]):
                parameter_meanings[x.name] = _agreed([f.arguments(call, x) for f, call in calls[x.name]])
        if len(parameter_meanings) == known_count:
            return [_Function(x, declared, parameter_meanings.get(x.name)) for x in defined]


def _agreed(calls: list[dict[str, str]]) -> dict[str, str]:
    """Return what each parameter stands for (node, slot or number) if all calls agree. Passing NONE does not count."""
    meanings_by_name = {name: {call.get(name, "") for call in calls} - {"NONE"} for name in calls[0]}
    return {name: candidates.pop() for name, candidates in meanings_by_name.items() if len(candidates) == 1}


def _may_shorten(x: ast.AST) -> bool:
    """Whether this syntax node may remove entries from a list: a partial slice, `del`, `pop`, `remove` or `clear`."""
    if isinstance(x, ast.Slice):
        return x.lower is not None or x.upper is not None
    return isinstance(x, ast.Delete) or getattr(x, "attr", "") in SHRINKS


class _Function:
    """Finds misuses in one function. `passed` has its parameters' meanings, if only rules and their helpers call it."""

    def __init__(
        self, function: ast.FunctionDef, declared: dict[tuple[str, str], Field], passed: dict[str, str] | None
    ) -> None:
        """Infer which variables of the function are nodes, slots or loop counters, and which are assigned only once.

        `declared` has the state's fields by (layer key, field name).
        """
        self._nodes, self._declared = list(ast.walk(function)), declared
        parameters = [argument.arg for argument in function.args.args]
        # Only in the parameters of a rule is v certain to be a node, and j certain to be a slot.
        is_rule = parameters[1:3] == ["net", "v"] and "j" not in (parameters[0], *parameters[4:])
        known = ({"v": NODE, "j": SLOT} if is_rule else {}) | {k: x for k, x in (passed or {}).items() if x}
        self.is_known = is_rule or passed is not None
        self._meanings = meanings(function, known) if self.is_known else {}
        assignment_counts = Counter(
            x.id for x in self._nodes if isinstance(x, ast.Name) and type(x.ctx) is ast.Store
        )
        assignment_counts.update(x.arg for x in self._nodes if isinstance(x, ast.arg))
        self._counters: set[str] = set()  # the variables of loops over a range
        self._values: dict[str, ast.expr] = {}  # of the local variables that are assigned only once
        for x in self._nodes:
            match x:
                case ast.Assign([ast.Name(name)], value) if assignment_counts[name] == 1:
                    self._values[name] = value
                case ast.For(
                    ast.Name(name), ast.Call(ast.Name("range" | "own")) as items
                ) | ast.comprehension(ast.Name(name), ast.Call(ast.Name("range" | "own")) as items) if (
                    self.is_known
                ):
                    # A loop such as `range(st.env.n)` visits the nodes, so its variable is not a plain counter.
                    is_over_nodes = any(getattr(y, "attr", "") == "n" for y in ast.walk(items))
                    if assignment_counts[name] == 1 and not is_over_nodes and not self._meanings.get(name):
                        self._counters.add(name)

    def calls(self) -> Iterator[tuple[str, ast.Call]]:
        """Yield (name, call) for each call that this function makes of a plain name."""
        return (
            (x.func.id, x) for x in self._nodes if isinstance(x, ast.Call) and isinstance(x.func, ast.Name)
        )

    def arguments(self, call: ast.Call, called: ast.FunctionDef) -> dict[str, str]:
        """Return, by parameter name, whether each argument in a `call` of `called` is a node, a slot or a plain number."""
        if any(isinstance(x, ast.Starred) for x in call.args):
            return {}
        given = dict(zip((x.arg for x in called.args.args), call.args, strict=False))
        given |= {x.arg: x.value for x in call.keywords if x.arg}
        return {name: self._as_argument(x) for name, x in given.items()}

    def _as_argument(self, x: ast.expr) -> str:
        """Classify an argument as NODE, SLOT or NUMBER, as "NONE" for the constant NONE, or as "" if it is unknown."""
        if getattr(x, "id", "") == "NONE":
            return "NONE"
        return self._meaning(x) or (NUMBER if self._is_no_node(x) else "")

    def mistakes(self, *, shrinks: bool) -> Iterator[Mistake]:
        """Yield (line, problem, remedy) for each misuse in the function.

        `shrinks` means that the file may drop an entry of a row for each new entry, so that the row keeps its size.
        """
        for x in self._nodes:
            match x:
                case ast.Call(ast.Attribute(_, "unicast"), [_, to, _]) if self._is_node(to):
                    yield x.lineno, f"{ast.unparse(to)} is a node, but a slot is needed here", TAKES_A_SLOT
                case ast.Call(ast.Attribute(_, "unicast"), [_, ast.Constant(str(name)), _]):
                    yield x.lineno, f"{name!r} is a text, but a slot is needed here", TAKES_A_SLOT
                case ast.Compare(left, [ast.Eq() | ast.NotEq() | ast.In() | ast.NotIn()], [right]):
                    yield from self._unlike(left, right)
                case ast.Call(ast.Attribute(row, method)) if method in GROWS and not shrinks:
                    yield from self._growing(row)
                case ast.AugAssign(row, ast.Add(), ast.List()) if not shrinks:
                    yield from self._growing(row)
                case ast.Assign() | ast.AugAssign():
                    yield from self._assigned(x)
                case ast.Subscript(field, index) if self._is_no_node(index):
                    yield from self._without_node(field, index)

    def _assigned(self, x: ast.Assign | ast.AugAssign) -> Iterator[Mistake]:
        """Yield an error if a part of the state is given a value that it cannot hold."""
        match x:
            case ast.Assign([ast.Subscript() as target], value) if kind := self._container(value):
                if part := self._part(target):
                    problem = f"{ast.unparse(target)} is given a {kind}, but state holds only numbers"
                    yield x.lineno, problem, instead_of(kind, *part[0], has_state=True)
            case ast.Assign([target], ast.Call(ast.Attribute(ast.Name("net"), "after"))) if self._part(
                target
            ):
                yield x.lineno, "net.after returns nothing, but state holds only numbers", NO_HANDLE
            case ast.Assign([row], value) | ast.AugAssign(row, _, value) if self._is_number(value):
                yield from self._whole_row(row)

    def _without_node(self, field: ast.expr, index: ast.expr) -> Iterator[Mistake]:
        """Yield an error if `field` is a state field, whose first index must be the node, and `index` is not a node."""
        # `part` is ((layer key, field name), number of indices).
        if (part := self._part(field)) and part[1] == 0:
            name, index_text = ast.unparse(field), ast.unparse(index)
            corrected = f"{name}[v][{index_text}]" if self._declared[part[0]].axes else f"{name}[v]"
            problem = f"the first index of {name} must be the node v, but is {index_text}"
            yield field.lineno, problem, f"Each node has its own part of the state. Write {corrected}"

    def _whole_row(self, row: ast.expr) -> Iterator[Mistake]:
        """Yield an error if `row`, to which a number is assigned, is a whole row of the state."""
        # `part` is ((layer key, field name), number of indices). A single entry has one index more than the field has axes.
        part = self._part(row) if isinstance(row, ast.Subscript) else None
        if part and part[1] <= len(self._declared[part[0]].axes) and self._begins_with_node(row):
            name = ast.unparse(row)
            remedy = f"Assign to one of its entries: {name}[k]"
            yield row.lineno, f"{name} is a whole row, but is given a number", remedy

    def _begins_with_node(self, x: ast.expr) -> bool:
        """Whether the first index of an expression such as `table[v][k]` is a node."""
        while isinstance(x, ast.Subscript) and isinstance(x.value, ast.Subscript):
            x = x.value
        return isinstance(x, ast.Subscript) and self._meaning(x.slice) == NODE

    def _is_number(self, x: ast.expr) -> bool:
        """Whether the expression is certainly a single number."""
        match self._value(x):
            case ast.Constant(int() | float()) | ast.UnaryOp(ast.USub()) | ast.BinOp(_, ast.Mod()):
                return True
            case ast.Attribute(ast.Name(), "publication" | "channel") | ast.Name("NONE"):
                return True
            case ast.Name(name):
                return name in self._counters or (name, self._meanings.get(name)) in (
                    ("v", NODE),
                    ("j", SLOT),
                )
        return False

    def _is_no_node(self, x: ast.expr) -> bool:
        """Return whether the expression is certainly not a node.

        That holds for a slot, a channel, a loop counter or a publication's number, also modulo something.
        """
        match self._value(x):
            case ast.BinOp(left, ast.Mod()):
                x = left
        if getattr(self._value(x), "attr", "") in ("publication", "channel"):
            return True
        return self._meaning(x) in (SLOT, NUMBER) or getattr(x, "id", "") in self._counters

    def _unlike(self, left: ast.expr, right: ast.expr) -> Iterator[Mistake]:
        """Yield an error if a comparison of `left` and `right` compares a node with a slot or with a string."""
        # In `x in (a, b)`, x is compared with each item.
        for pair in product([left], getattr(right, "elts", [right])):
            text_by_meaning = {self._meaning(x): ast.unparse(x) for x in pair}
            if text_by_meaning.keys() == {SLOT, NODE}:
                problem = f"{text_by_meaning[SLOT]} is a slot, but it is compared with the node {text_by_meaning[NODE]}"
                yield left.lineno, problem, COMPARE_ALIKE
            elif NODE in text_by_meaning and any(
                isinstance(x, ast.Constant) and isinstance(x.value, str) for x in pair
            ):
                problem = f"{text_by_meaning[NODE]} is the number of a node, so it never equals a text"
                yield (
                    left.lineno,
                    problem,
                    f"`print` shows the name of a node. For its number, print int({text_by_meaning[NODE]})",
                )

    def _meaning(self, x: ast.expr) -> str:
        """Return what an expression stands for: NODE, SLOT, NUMBER, or "" if that is unknown."""
        if self._is_node(x):
            return NODE
        # For a part of the state, `part[0]` is (layer key, field name), and the field's declaration decides.
        if part := self._part(x):
            return SLOT if self._declared[part[0]].kind.name == SLOT else ""
        return self._meanings.get(x.id, "") if isinstance(x, ast.Name) else ""

    def _growing(self, row: ast.expr) -> Iterator[Mistake]:
        """Yield an error if `row`, which the code appends to, is a row of the state and so has a fixed size."""
        # `part` is ((layer key, field name), number of indices). A row has the node's index, but lacks the last index.
        if (part := self._part(row)) and 0 < part[1] <= len(self._declared[part[0]].axes):
            problem = f"{ast.unparse(row)} has a fixed number of entries, and cannot grow"
            yield row.lineno, problem, instead_of("list", *part[0], has_state=True)

    def _value(self, x: ast.expr) -> ast.expr:
        """Resolve a local variable that is assigned only once to its value. Return any other expression unchanged."""
        return self._values.get(x.id, x) if isinstance(x, ast.Name) else x

    def _part(self, x: ast.expr) -> tuple[tuple[str, str], int] | None:
        """Return ((KEY, FIELD), number of indices) for an expression `st.KEY.FIELD[…]…`; None for anything else."""
        # Remove one index in each iteration. A field has at most three: the node and two axes.
        for indices in range(4):
            match self._value(x):
                case ast.Subscript(outer, index) if not isinstance(index, ast.Slice):
                    x = outer
                case ast.Attribute(layer, name):
                    match self._value(layer):
                        case ast.Attribute(ast.Name("st"), key) if (key, name) in self._declared:
                            return (key, name), indices
                    break
                case _:
                    break
        return None

    def _is_node(self, x: ast.expr) -> bool:
        """Return whether the expression is certainly a node: `net.sender(…)`, or a state field that holds nodes."""
        match self._value(x):
            case ast.Call(ast.Attribute(ast.Name("net"), "sender")):
                return True
        if (part := self._part(x)) is None:
            return False
        # A plain number that is bounded by the number of nodes may well hold a slot.
        return part[0] == ("hood", "peer") or self._declared[part[0]].kind.name == "node"

    def _container(self, x: ast.expr) -> str:
        """Return "set" or "dict" if the expression builds such a container, and otherwise ""."""
        match self._value(x):
            case ast.Set() | ast.SetComp() | ast.Call(ast.Name("set" | "frozenset")):
                return "set"
            case ast.Dict() | ast.DictComp() | ast.Call(ast.Name("dict")):
                return "dict"
        return self._container(x.left) or self._container(x.right) if isinstance(x, ast.BinOp) else ""
