"""Checks statically that rules respect locality and layering, even in code that a run-time check would never reach.

The first index of every state field must be the acting node `v`. A rule may write only fields of its own layer. The check
follows names for a layer (`tree = st.tree`) or for one of its rows (`near = st.ring.near[v][j]`).
A judge's functions of (st, truth) without v see the complete network and may read all of it.
"""

import ast
from collections.abc import Iterator

FREE = {"env", "par", "content"}  # what all nodes know: not state


def violations(source: str, own: str, name: str = "<source>") -> list[str]:
    """`file:line: problem` for each violation in a module whose rules belong to the layer with key `own`."""
    messages: list[str] = []
    for node in ast.parse(source).body:
        names = [a.arg for a in node.args.args] if isinstance(node, ast.FunctionDef) else []
        if (
            isinstance(node, ast.FunctionDef)
            and names[:1] == ["st"]
            and (names[1:2] != ["truth"] or "v" in names)
        ):
            messages += [f"{name}:{line}: {problem}" for line, problem in _in_function(node, own)]
    return messages


class _Aliases:
    """The local names of a function that stand for a layer's state, or for a part of it."""

    def __init__(self, function: ast.FunctionDef) -> None:
        self.bound: dict[str, str] = {}  # local name: its layer
        for node in ast.walk(function):
            if isinstance(node, ast.Assign):
                for target in node.targets:
                    for left, right in _pairs(target, node.value):
                        origin = self.layer(right) or (
                            self.root(right) if isinstance(right, ast.Subscript) else None
                        )
                        if isinstance(left, ast.Name) and origin is not None:
                            self.bound[left.id] = origin

    def layer(self, node: ast.expr) -> str | None:
        """Return the key of the layer that an expression such as `st.tree`, or an alias of it, refers to."""
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name) and node.value.id == "st":
            return node.attr
        return self.bound.get(node.id) if isinstance(node, ast.Name) else None

    def root(self, node: ast.expr) -> str | None:
        """The layer that an indexed expression belongs to."""
        while isinstance(node, ast.Subscript):
            node = node.value
        if isinstance(node, ast.Name):
            return self.bound.get(node.id)
        return self.layer(node.value) if isinstance(node, ast.Attribute) else None


def _in_function(function: ast.FunctionDef, own: str) -> Iterator[tuple[int, str]]:
    """Yield (line, problem) for each access to another node's state, and each write to a layer other than `own`."""
    aliases = _Aliases(function)
    indexed = {id(x.value): x for x in ast.walk(function) if isinstance(x, ast.Subscript)}
    for node in ast.walk(function):
        if (
            isinstance(node, ast.Attribute)
            and (of := aliases.layer(node.value)) is not None
            and of not in FREE
        ):
            subscript = indexed.get(id(node))
            if subscript is None:
                yield node.lineno, f"{of}.{node.attr} is used without the index of a node"
            elif not (isinstance(subscript.slice, ast.Name) and subscript.slice.id == "v"):
                yield node.lineno, f"{of}.{node.attr}[{ast.unparse(subscript.slice)}] is another node's state"
        if isinstance(node, ast.Subscript) and isinstance(node.ctx, ast.Store):
            of = aliases.root(node)
            if of is not None and of != own:
                yield node.lineno, f"writes layer {of} from layer {own}"


def _pairs(target: ast.expr, value: ast.expr) -> list[tuple[ast.expr, ast.expr]]:
    """Return the (target, value) pairs of an assignment, with a tuple assignment split into its elements."""
    if isinstance(target, ast.Tuple) and isinstance(value, ast.Tuple):
        return list(zip(target.elts, value.elts, strict=False))
    return [(target, value)]
