"""Analyses a function's source to find the variables that each statement may assign or change.

A tracer learns only the numbers of lines, so all code that shares a line counts as one statement. Of `if`, `for` and
other compound statements, only the head counts. The line that runs next tells whether the body was entered.
"""

import ast
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

_SCOPES = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef, ast.Lambda, ast.GeneratorExp)
_COMPREHENSIONS = (ast.ListComp, ast.SetComp, ast.DictComp)
_JUMPS = (ast.Return, ast.Continue, ast.Break)
_PATHS = (ast.Name, ast.Attribute, ast.Subscript)


@dataclass(eq=False)
class Statement:
    """A simple statement, or the head of a compound statement. Expressions are listed by their labels."""

    node: Any
    line: int
    body: range | None = None
    """The lines of its body, if that begins on a line of its own."""
    otherwise: range | None = None
    """For `if …: return` in one line: the lines of the statement that runs if the condition is false."""
    assigned: dict[str, ast.expr] = field(default_factory=dict)
    """What it certainly assigns, if it completes and enters its body."""
    watched: dict[str, ast.expr] = field(default_factory=dict)
    """What it may change, such as the list in `queue.append(p)`."""
    rebound: set[str] = field(default_factory=set)
    """The variables that it may assign."""
    calls: list[ast.Call] = field(default_factory=list)
    yields: bool = False

    def enters(self, line: int | None) -> bool | None:
        """Return whether the body was entered, given the line that runs next, or None if that is unknown."""
        if self.otherwise is not None:
            return line not in self.otherwise
        return None if self.body is None else line in self.body

    def include(self, node: Any, *, is_certain: bool) -> None:
        """Record the variables that the syntax node `node` assigns or may change, and the calls that it makes.

        `is_certain` says that the node runs whenever its line does, unlike the body of a one-line `if`.
        """
        parts = list(_own_parts(node))
        # An assignment with `:=` may be skipped, for example after `and`.
        walrus_targets = [part.target for part in parts if isinstance(part, ast.NamedExpr)]
        for part in parts:
            # A variable, attribute or entry that is assigned or deleted.
            if isinstance(part, _PATHS) and not isinstance(part.ctx, ast.Load):
                is_assigned = is_certain and isinstance(part.ctx, ast.Store) and part not in walrus_targets
                if isinstance(part.ctx, ast.Store):
                    (self.assigned if is_assigned else self.watched)[label_of(part)] = part
                if isinstance(part, ast.Name) and not is_assigned:
                    self.rebound.add(part.id)
                if isinstance(part, ast.Subscript):  # in case the entry is deleted, or cannot be looked up
                    self.watched[label_of(part.value)] = part.value
            elif isinstance(part, ast.Call):
                self.calls.append(part)
                # A call may change the object whose method it calls, and each of its arguments.
                operands = [
                    getattr(part.func, "value", None),
                    *part.args,
                    *(keyword.value for keyword in part.keywords),
                ]
                self.watched |= {label_of(path): path for path in operands if isinstance(path, _PATHS)}
            elif isinstance(part, ast.ExceptHandler | ast.MatchAs | ast.MatchStar) and part.name:
                (self.assigned if is_certain else self.watched)[part.name] = ast.Name(part.name, ast.Load())
        self.yields |= any(isinstance(part, ast.Yield | ast.YieldFrom | ast.Await) for part in parts)


@dataclass
class Function:
    """A parsed function. `line` is the line of `def`, and `statements` maps each line number to its statement."""

    line: int
    parameters: list[str]
    statements: dict[int, Statement]


def label_of(path: ast.expr) -> str:
    """Return an expression's source text, with a table such as `st.flood.seen[v][k]` shortened to `seen[v][k]`."""
    return re.sub(r"^st\.\w+\.(?=\w+\[)", "", ast.unparse(path))


@lru_cache(maxsize=1024)
def function_at(text: str, first_line: int) -> Function | None:
    """Parse the function whose `def` or first decorator is on this line of the source, or return None."""
    if (node := _definitions(text).get(first_line)) is None:
        return None
    arguments = node.args
    parameters = [
        *arguments.posonlyargs,
        *arguments.args,
        arguments.vararg,
        *arguments.kwonlyargs,
        arguments.kwarg,
    ]
    statements: dict[int, Statement] = {}
    _add_block(node.body, statements)
    return Function(node.lineno, [x.arg for x in parameters if x], statements)


@lru_cache(maxsize=64)
def _definitions(text: str) -> dict[int, ast.FunctionDef]:
    """Return all function definitions in a source, by their first line."""
    return {_lines(x).start: x for x in ast.walk(ast.parse(text)) if isinstance(x, ast.FunctionDef)}


def _add_block(block: list[Any], found: dict[int, Statement]) -> None:
    """Add the statements of a block and its nested blocks to `found`, by line number."""
    block = _with_code(block)
    for node, following in zip(block, [*block[1:], None], strict=False):
        # The line `try:` computes nothing, so only its blocks are added.
        if not isinstance(node, ast.Try | ast.TryStar):
            _add(node, following, found)
        for name in () if isinstance(node, _SCOPES) else ("body", "cases", "handlers", "orelse", "finalbody"):
            _add_block(getattr(node, name, []), found)


def _add(node: Any, following: Any, found: dict[int, Statement]) -> None:
    """Add one statement to `found` under each line of its header. `following` is the next statement in its block."""
    lines = _lines(node)
    nested_block = [] if isinstance(node, _SCOPES) else getattr(node, "body", getattr(node, "cases", []))
    # A compound statement keeps only the lines of its header, which ends before its first nested statement.
    if nested_block:
        header_ends = (getattr(x, "end_lineno", 0) for child in _own_children(node) for x in ast.walk(child))
        lines = range(lines.start, max(lines.start, _lines(nested_block[0]).start - 1, *header_ends) + 1)
    # Statements that share a line are merged into the first of them.
    is_first = lines.start not in found
    statement = found.get(lines.start) or Statement(node, lines.start)
    # Record which lines tell whether the body was entered: those of the body, or, if the body is a jump in the line of
    # its `if`, those of the following statement.
    if (body := _with_code(nested_block)) and _lines(body[0]).start not in lines:
        statement.body = range(_lines(body[0]).start, _lines(body[-1]).stop)
    elif body and isinstance(node, ast.If) and isinstance(body[-1], _JUMPS) and following and not node.orelse:
        statement.otherwise = _lines(following)
    statement.include(node, is_certain=is_first and (not nested_block or statement.body is not None))
    found.update(dict.fromkeys(lines, statement))


def _with_code(block: list[Any]) -> list[Any]:
    """Return the statements of a block without pure declarations, such as `global x` and `x: int`, which never run."""
    return [
        x
        for x in block
        if not isinstance(x, ast.Global | ast.Nonlocal) and not (isinstance(x, ast.AnnAssign) and not x.value)
    ]


def _lines(node: Any) -> range:
    """Return the line numbers that a syntax node spans, including its decorators."""
    if isinstance(node, ast.match_case):
        return range(node.pattern.lineno, _lines(node.body[-1]).stop)
    return range(min(x.lineno for x in [node, *getattr(node, "decorator_list", ())]), node.end_lineno + 1)


def _own_children(node: ast.AST) -> Iterator[ast.AST]:
    """Return the children of a syntax node, without its nested statements."""
    blocks = ast.stmt | ast.ExceptHandler | ast.match_case
    return (child for child in ast.iter_child_nodes(node) if not isinstance(child, blocks))


def _own_parts(node: ast.AST) -> Iterator[ast.AST]:
    """Yield a syntax node and its descendants, without nested statements and nested scopes such as comprehensions."""
    if not isinstance(node, _SCOPES + _COMPREHENSIONS):
        yield node
        for child in _own_children(node):
            yield from _own_parts(child)
