"""Find what would make two runs of a plug-in differ: other random numbers, a real clock, or state outside the nodes."""

import ast
import inspect
import textwrap
from collections import deque
from collections.abc import Iterator, MutableMapping, MutableSet
from pathlib import PurePath
from types import FunctionType, ModuleType
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.errors import PluginError
from engine.core.source import reachable
from engine.plugins.parts import is_foreign

RANDOM = "Use net.uniform(v), a number from 0 to 1 that follows from the seed"
CLOCK = "Use net.now(), the virtual time"
STATE = "Keep it in the layer's state, which each node has for itself"
MODULES = dict.fromkeys(("random", "secrets", "uuid", "numpy.random"), RANDOM) | {
    "time": CLOCK,
    "datetime": CLOCK,
}
CONTAINERS = (list, bytearray, deque, MutableMapping, MutableSet)
CHANGES = {
    "add", "append", "appendleft", "clear", "discard", "extend", "insert", "pop", "popitem", "popleft", "remove",
    "setdefault", "update",
}  # fmt: skip


def check_determinism(spec: ProtocolSpec) -> None:
    """Raises PluginError for the first such line in a rule. It reads the source, and so finds only the plain ways."""
    for f in filter(is_foreign, reachable(spec.rules)):
        try:
            lines, first = inspect.getsourcelines(f)
            tree = ast.parse(textwrap.dedent("".join(lines)))
        except (OSError, SyntaxError):  # typed at a prompt, or a lambda within a longer statement
            continue
        for line, problem, remedy in _faults(tree, f):
            raise PluginError(PurePath(f.__code__.co_filename).name, first + line - 1, problem, remedy)


def _faults(tree: ast.AST, f: FunctionType) -> Iterator[tuple[int, str, str]]:
    def value_of(node: ast.AST) -> Any:
        """What a global name is, also within a module."""
        if isinstance(node, ast.Name) and node.id not in f.__code__.co_varnames:
            return f.__globals__.get(node.id)
        if isinstance(node, ast.Attribute) and isinstance(owner := value_of(node.value), ModuleType):
            return getattr(owner, node.attr, None)
        return None

    for node in ast.walk(tree):
        if isinstance(node, ast.Global):
            yield node.lineno, f"{node.names[0]} is shared by all nodes and all runs", STATE
        elif isinstance(node, ast.Import | ast.ImportFrom):
            names = [getattr(node, "module", "") or alias.name for alias in node.names]
            yield from (
                (node.lineno, f"{x} differs from run to run", MODULES[x]) for x in names if x in MODULES
            )
        elif isinstance(node, ast.Name | ast.Attribute) and (remedy := _remedy(value_of(node))):
            yield node.lineno, f"{ast.unparse(node)} differs from run to run", remedy
        if (changed := _changed(node)) is not None and isinstance(value_of(changed), CONTAINERS):
            yield changed.lineno, f"{ast.unparse(changed)} is shared by all nodes and all runs", STATE


def _remedy(value: Any) -> str:
    """For a module of MODULES, or something out of one; else empty."""
    if isinstance(value, ModuleType):
        return MODULES.get(value.__name__, "")
    homes = (getattr(value, "__module__", None), type(getattr(value, "__self__", None)).__module__)
    found = (text for name, text in MODULES.items() for home in homes if f"{home}.".startswith(f"{name}."))
    return next(found, "")


def _changed(node: ast.AST) -> ast.expr | None:
    """The container that this changes, by an assignment to an entry or by a method."""
    if isinstance(node, ast.Subscript) and not isinstance(node.ctx, ast.Load):
        target = node.value
    elif isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in CHANGES:
        target = node.func.value
    else:
        return None
    while isinstance(target, ast.Subscript):
        target = target.value
    return target
