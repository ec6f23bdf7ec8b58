"""Stops a plug-in's endless loop at its line by counting iterations. No clock is read, so a slow machine stops nothing.

Theory of operation. `counted` puts a call of the counter at the top of each loop, comprehension and function that calls
itself. The call has the line of the loop, and a name that no source can have. Nothing else changes, and the
loops of a script's functions have a limit only in a run of their protocol.

Every `STRIDE` iterations the counter inspects the stack. While the outermost call with a loop is the same, the iterations
add up. Past the limit, the running loop is often an inner loop that would end. So the counter watches `STRIDE` more
iterations, and then raises in the outermost loop that iterated meanwhile. It raises in every iteration from then on, so
`try` does not help.

The methods of a protocol's class count as rules. Their limit also grows with the containers in the node's attributes.

The limit grows with the network. Functions that are copied unchanged from a built-in protocol have no limit of their own
for their `for` loops, which end: these loops call the counter by another name, and count only towards a caller's limit.

A long call of a built-in function, such as `sum(range(10**12))`, has no iterations to count.
"""

import ast
import sys
from collections import deque
from collections.abc import Callable
from functools import cache
from itertools import takewhile
from traceback import walk_stack
from types import FrameType
from typing import Any

from engine.core.author_code.simulating import current_scope
from engine.core.errors import ProtocolBug
from engine.plugins.node_names import node_in
from engine.plugins.starting_point import PROTOCOLS

COUNTER = "count a round"
FOR_CALLER = "count a round for the caller"
STRIDE = 1_000
MOST_IN_RULE = 200_000
MOST_ELSEWHERE = 2_000_000
"""The most iterations that one call may take on a small network; see `limit`."""
REMEDY = (
    "Change a variable of the loop's condition in each iteration. To wait, end the rule and "
    "continue with net.after(v, delay, m)"
)
REMEDY_IN_CLASS = (
    "Make sure that the loop ends. No time passes and no message arrives while a method runs, so to wait, end the "
    "method and continue with self.after(seconds, function)"
)


def limit(n: int, *, is_rule: bool) -> int:
    """Return the most iterations allowed in one call with n nodes. A rule may visit all pairs, a judge all triples."""
    return max(MOST_IN_RULE, 20 * n**2) if is_rule else max(MOST_ELSEWHERE, 20 * n**3)


def counted(tree: ast.Module, text: str = "") -> ast.Module:
    """Insert calls of `COUNTER` or `FOR_CALLER` into the tree's loops and recursions. `text` is the tree's source."""
    lines = text.split("\n")
    for statement in tree.body:
        # In a definition that is copied unchanged from a built-in protocol, the `for` loops are known to end. So they count
        # only towards a caller's limit.
        source = "\n".join(["", *lines[statement.lineno - 1 : statement.end_lineno], ""])
        is_copy = (
            isinstance(statement, ast.FunctionDef | ast.ClassDef) and text and source in _built_in_source()
        )
        for_loop_counter = FOR_CALLER if is_copy else COUNTER
        for node in list(ast.walk(statement)):
            if _is_over_a_dictionary(node):
                continue
            if isinstance(node, ast.For | ast.While):
                name = for_loop_counter if isinstance(node, ast.For) else COUNTER
                node.body.insert(0, _placed(ast.Expr(_call(name)), node))
            elif isinstance(node, ast.comprehension):
                node.ifs.insert(0, _placed(_call(for_loop_counter), node.iter))
            elif isinstance(node, ast.FunctionDef) and _calls_itself(node):
                # The call goes after the docstring, which must remain the first statement.
                insert_at = int(ast.get_docstring(node) is not None)
                node.body.insert(insert_at, _placed(ast.Expr(_call(COUNTER)), node.body[insert_at]))
    return tree


def _is_over_a_dictionary(node: ast.AST) -> bool:
    """Whether this loop iterates over `items()`, `keys()` or `values()`, and therefore is not counted.

    Such a loop ends, because a dictionary cannot grow meanwhile. Counting it would cost as much as a short body.
    """
    match node:
        case (
            ast.For(iter=ast.Call(ast.Attribute(attr=view), []))
            | ast.comprehension(iter=ast.Call(ast.Attribute(attr=view), []))
        ):
            return view in ("items", "keys", "values")
    return False


@cache
def _built_in_source() -> str:
    """Return the source of all built-in protocols as one text, to recognise code that a plug-in has copied unchanged."""
    return "".join(file.read_text("utf-8") for file in sorted(PROTOCOLS.glob("*.py")))


def _call(name: str) -> ast.Call:
    """Return the syntax tree of the call `name()`."""
    return ast.Call(ast.Name(name, ast.Load()), [], [])


def _placed(new: Any, at: ast.stmt | ast.expr) -> Any:
    """Give the syntax tree `new` the line number of `at`, and return it."""
    for node in ast.walk(new):
        node.__dict__.update(lineno=at.lineno, end_lineno=at.lineno, col_offset=0, end_col_offset=0)
    return new


def _calls_itself(function: ast.FunctionDef) -> bool:
    """Return whether the function is directly recursive, by its own name or through `self`."""
    called = (node.func for line in function.body for node in ast.walk(line) if isinstance(node, ast.Call))
    return any(ast.unparse(name) in (function.name, f"self.{function.name}") for name in called)


# Stored sweeps hold pickles that refer to this function by its module and name, so both must stay.
def counter() -> Callable[[], bool]:
    """Create one module's iteration counter for `COUNTER` and `FOR_CALLER`. It returns True, or raises ProtocolBug."""
    left, watch = STRIDE, _Watch()

    def count() -> bool:
        """Count one loop iteration, and check the limit when the countdown ends. Return True, to serve as a filter too."""
        nonlocal left
        left -= 1
        if left <= 0:
            left = watch.look(sys._getframe(1))
        return True

    return count


class _Watch:
    """Tracks the outermost call that contains a loop, and how many iterations it has taken."""

    def __init__(self) -> None:
        self._call: FrameType | None = None
        self._rounds = self._most = 0
        self._held: int | None = None  # entries in the attributes of the node, if the protocol is a class
        self._outermost = (sys.maxsize, 0)  # depth and line

    def look(self, frame: FrameType) -> int:
        """Check whether the loop in `frame` has run too long, and return the number of iterations until the next check.

        Iterations add up while the outermost call with a loop stays the same. Past the limit, each iteration is checked
        for a while, to find the outermost loop that still runs. ProtocolBug is then raised in that loop.
        """
        # Collect the frames with counted loops, innermost first, up to the simulator's call of the rule.
        stack = (above for above, _ in walk_stack(frame))
        in_event = takewhile(
            lambda above: above.f_globals.get("__name__") != "engine.interpreted.simulator", stack
        )
        looping_frames = [above for above in in_event if _is_limited(above)]
        if not looping_frames:
            return STRIDE
        outermost_call = looping_frames[-1]
        # A generator expression has a frame of its own, so find the function that contains it.
        function = next(
            (above for above, _ in walk_stack(outermost_call) if above.f_code.co_name != "<genexpr>"),
            outermost_call,
        )
        if is_new := outermost_call is not self._call:
            self._call, self._rounds, self._outermost = outermost_call, 0, (sys.maxsize, 0)
            self._held = _entries(outermost_call)  # only once, because an endless loop may add entries
        is_rule = "net" in function.f_code.co_varnames or self._held is not None
        if is_new:
            self._most = limit(0, is_rule=is_rule)
        # Only when the basic limit is reached is it raised to fit the network and the node's state.
        if self._rounds == self._most:
            self._most = max(limit(_nodes(outermost_call), is_rule=is_rule), 20 * (self._held or 0))
        most = self._most
        if self._rounds < most:
            self._rounds = min(most, self._rounds + STRIDE)
            return STRIDE
        self._rounds += 1
        if frame is not looping_frames[0]:  # an unchanged function is never blamed
            return 1
        # Raise in the outermost running loop after STRIDE further iterations, or in any loop after twice as many.
        depth_and_line = len(looping_frames), frame.f_lineno
        self._outermost = min(self._outermost, depth_and_line)
        if self._rounds > most + (STRIDE if depth_and_line == self._outermost else 2 * STRIDE):
            problem = (
                f"this loop exceeded {most:,} iterations, and was stopped because it probably does not end"
            )
            raise ProtocolBug(problem, remedy=REMEDY if self._held is None else REMEDY_IN_CLASS)
        return 1


def _is_limited(call: FrameType) -> bool:
    """Whether a call has counted loops, and belongs to the running protocol or to a file that was loaded with limits."""
    is_in_scope = call.f_globals.get("__name__", "builtins") in current_scope().modules
    return COUNTER in call.f_code.co_names and (is_in_scope or FOR_CALLER in call.f_globals)


def _entries(call: FrameType) -> int | None:
    """Count the items in the containers of the node that this call runs for; None if the protocol is not a class."""
    node = node_in(walk_stack(call))
    if node is None:
        return None
    # The length of an object of the author could run further loops.
    return sum(len(x) for x in vars(node).values() if isinstance(x, list | tuple | set | dict | deque))


def _nodes(call: FrameType) -> int:
    """The size of the network, from the state that this call or a caller was given; 0 outside a run."""
    if (node := node_in(walk_stack(call))) is not None:
        return int(node._ringcast_st.env.n)
    for frame, _ in walk_stack(call):
        for name in frame.f_code.co_varnames[: frame.f_code.co_argcount]:
            # The state `st` is recognised as a named tuple with a field `env`, whose `n` is the number of nodes.
            argument: Any = frame.f_locals.get(name)
            if (
                "env" in getattr(type(argument), "_fields", ())
                and type(n := getattr(argument.env, "n", None)) is int
            ):
                return n
    return 0
