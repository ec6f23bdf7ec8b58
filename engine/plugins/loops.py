"""Stop a plug-in's endless loop at its line, by counting rounds. No clock is read, so a slow machine stops nothing.

Theory of operation. `counted` puts a call of the counter at the top of each loop, comprehension and function that calls
itself. The call has the line of the loop, and a name that no source can have. Nothing else changes.

Every `STRIDE` rounds the counter looks at the stack. While the outermost call with a loop is the same, the rounds add up.
Past the limit, the loop that runs is often an inner one that would end. So the counter watches `STRIDE` more rounds, and
then raises in the outermost loop that went round meanwhile. It raises in every round from then on, so `try` does not help.

A long call of a built-in function, such as `sum(range(10**12))`, has no rounds to count.
"""

import ast
import sys
from collections.abc import Callable
from types import FrameType
from typing import Any

from engine.core.errors import ProtocolBug

COUNTER = "count a round"
STRIDE = 1_000
MOST_IN_RULE = 200_000
MOST_ELSEWHERE = 2_000_000
"""Rounds in one call. A rule works for one node; a judge may look at all pairs of nodes."""
REMEDY = (
    "Change a variable of the loop's condition in each iteration. To wait, end the rule and "
    "continue with net.after(v, delay, m)"
)


def counted(tree: ast.Module) -> ast.Module:
    """The same tree, with calls of the global `COUNTER`."""
    for node in list(ast.walk(tree)):
        if isinstance(node, ast.For | ast.While):
            node.body.insert(0, _placed(ast.Expr(_call()), node))
        elif isinstance(node, ast.comprehension):
            node.ifs.insert(0, _placed(_call(), node.iter))
        elif isinstance(node, ast.FunctionDef) and _calls_itself(node):
            first = int(ast.get_docstring(node) is not None)
            node.body.insert(first, _placed(ast.Expr(_call()), node.body[first]))
    return tree


def _call() -> ast.Call:
    return ast.Call(ast.Name(COUNTER, ast.Load()), [], [])


def _placed(new: Any, at: ast.stmt | ast.expr) -> Any:
    for node in ast.walk(new):
        node.__dict__.update(lineno=at.lineno, end_lineno=at.lineno, col_offset=0, end_col_offset=0)
    return new


def _calls_itself(function: ast.FunctionDef) -> bool:
    called = (node.func for line in function.body for node in ast.walk(line) if isinstance(node, ast.Call))
    return any(isinstance(name, ast.Name) and name.id == function.name for name in called)


def counter() -> Callable[[], bool]:
    """The value of `COUNTER` for one module. It returns True, or raises ProtocolBug."""
    left, watch = STRIDE, _Watch()

    def count() -> bool:
        nonlocal left
        left -= 1
        if left <= 0:
            left = watch.look(sys._getframe(1))
        return True

    return count


class _Watch:
    """The outermost call with a loop, and the rounds that it has taken."""

    def __init__(self) -> None:
        self._call: FrameType | None = None
        self._rounds = 0
        self._outermost = (sys.maxsize, 0)  # depth and line

    def look(self, frame: FrameType) -> int:
        """Returns the rounds until the next look. Raises ProtocolBug."""
        call, depth = frame, 0
        above: FrameType | None = frame
        while above := above and above.f_back:
            if COUNTER in above.f_code.co_names:
                call, depth = above, depth + 1
        if call is not self._call:
            self._call, self._rounds, self._outermost = call, 0, (sys.maxsize, 0)
        most = MOST_IN_RULE if "net" in call.f_code.co_varnames else MOST_ELSEWHERE
        if self._rounds < most:
            self._rounds += STRIDE
            return STRIDE
        self._rounds += 1
        here = depth, frame.f_lineno
        self._outermost = min(self._outermost, here)
        if self._rounds > most + (STRIDE if here == self._outermost else 2 * STRIDE):
            raise ProtocolBug(
                f"this loop does not end: it was stopped after {most:,} iterations", remedy=REMEDY
            )
        return 1
