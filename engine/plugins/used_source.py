"""Reduces a script to the part that a protocol uses, because the rest may hold passwords and is not to be published.

The protocol's functions and classes stay as they are written, in their lines, so that another Python can compile them.
The statements around them, and the assignments of the variables that they use, stay too. But these lose their comments,
and every literal that the protocol's pickle does not contain anyway.
"""

import ast
import io
import reprlib
import tokenize
from collections.abc import Iterator, Mapping, Sequence, Set
from contextlib import suppress
from types import CodeType
from typing import Any, NamedTuple, cast


class Used(NamedTuple):
    """What a protocol uses of a file. `constants` has the strings and numbers of its pickle, each with its type."""

    codes: Sequence[CodeType]
    classes: Sequence[type]
    variables: Mapping[str, Any]
    constants: Set[tuple[type, Any]]


def used_part(text: str, used: Used) -> str:
    """Return the text of a file with only the protocol's part. It is empty if the text is not Python."""
    try:
        statements = ast.parse(text).body
    except SyntaxError:
        return ""
    own = {node: cls for x in statements for node, cls in _definitions(x, used)}
    kept = [x for x in statements if _assigned(x) & used.variables.keys() or own.keys() & ast.walk(x)]
    lines, numbers = text.split("\n"), {k for x in kept for k in _lines_of(x)}
    for x in (*statements, *reversed(statements)):  # a semicolon may put other statements into these lines
        numbers.update(() if numbers.isdisjoint(_lines_of(x)) else _lines_of(x))
    in_definitions = {k for node in own if not isinstance(node, ast.Lambda) for k in _lines_of(node)}
    for token in tokenize.generate_tokens(io.StringIO(text).readline):
        if token.type == tokenize.COMMENT and (number := token.start[0]) not in in_definitions:
            lines[number - 1] = lines[number - 1][: token.start[1]].rstrip()
    foreign = {x: list(_foreign_literals(x, own, used.constants)) for x in statements}
    literals = [literal for found in foreign.values() for literal in found]
    for node, mask in sorted(literals, key=lambda x: (x[0].lineno, x[0].col_offset), reverse=True):
        _replace(lines, node, mask)
    assignments = [(x, used.variables, bool(foreign[x])) for x in kept]
    assignments += [(x, vars(cls), False) for node, cls in own.items() if cls for x in node.body]
    for statement, values, is_masked in assignments:
        for name in _other_values(statement, values, is_masked=is_masked):
            value = " ".join(reprlib.repr(values[name]).splitlines())
            lines[_lines_of(statement)[-1] - 1] += f"  # but {name} was loaded as {value}"
    return "\n".join(line if k in numbers else "" for k, line in enumerate(lines, 1))


def _lines_of(node: Any) -> range:
    """Return the numbers of a node's lines, including those of its decorators."""
    return range(min(x.lineno for x in (node, *getattr(node, "decorator_list", ()))), node.end_lineno + 1)


def _definitions(statement: ast.stmt, used: Used) -> Iterator[tuple[Any, type | None]]:
    """Yield the nodes within a statement that define the protocol's functions and classes, the latter with the class."""
    for node in ast.walk(statement):
        if isinstance(node, ast.ClassDef):
            first = _lines_of(node)[0]
            namesakes = (x for x in used.classes if x.__name__ == node.name)
            yield from ((node, x) for x in namesakes if vars(x).get("__firstlineno__") == first)
        elif isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda):
            yield from ((node, None) for code in used.codes if _defines(node, code))


def _defines(node: ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda, code: CodeType) -> bool:
    """Return whether this is the definition of the code. The columns tell lambdas in the same line apart."""
    if (code.co_firstlineno, code.co_name) != (_lines_of(node)[0], getattr(node, "name", "<lambda>")):
        return False
    if not isinstance(node, ast.Lambda):
        return True
    ends = {(line, column) for _, line, _, column in code.co_positions() if column}
    start, end = (node.lineno, node.col_offset), (node.end_lineno, node.end_col_offset)
    return not ends or any(start < x <= end for x in cast("Set[Any]", ends))


def _foreign_literals(
    node: Any, own: Mapping[Any, object], constants: Set[tuple[type, Any]]
) -> Iterator[tuple[Any, str]]:
    """Yield the literals outside the protocol's definitions that its pickle lacks, each with a text to replace it."""
    if isinstance(node, ast.Constant):
        if not (node.value in (None, ..., 0, 1, "") or (type(node.value), node.value) in constants):
            yield node, "..."
    elif isinstance(node, ast.JoinedStr | ast.TemplateStr):
        yield node, "..."
    elif node not in own:
        for child in ast.iter_child_nodes(node):
            found = list(_foreign_literals(child, own, constants))
            # A pattern allows no ellipsis, but a dotted name may replace each of its values.
            is_in_pattern = isinstance(node, ast.pattern) and isinstance(child, ast.expr)
            yield from [(child, "x.x")] if found and is_in_pattern else found


def _replace(lines: list[str], node: Any, mask: str) -> None:
    """Replace an expression by the mask. All other code keeps its line, and a lambda also keeps its column."""
    first, last = node.lineno - 1, node.end_lineno - 1
    # Python counts columns in bytes.
    before, after = (
        lines[first].encode()[: node.col_offset].decode(),
        lines[last].encode()[node.end_col_offset :].decode(),
    )
    width = node.end_col_offset - (node.col_offset if first == last else 0) if "lambda" in after else 0
    if first == last:
        lines[first] = before + ("_" if 0 < width < len(mask) else mask).ljust(width) + after
    else:
        lines[first : last + 1] = f"{before}({mask}", *[""] * (last - first - 1), ")".ljust(width) + after


def _assigned(statement: ast.stmt) -> set[str]:
    """Return the variables to which a statement assigns, if it is an assignment or a `type` statement."""
    if not isinstance(statement, ast.Assign | ast.AnnAssign | ast.AugAssign | ast.TypeAlias):
        return set()
    return {x.id for x in ast.walk(statement) if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store)}


def _other_values(statement: ast.stmt, values: Mapping[str, Any], *, is_masked: bool) -> Iterator[str]:
    """Yield the names of the plain values that an assignment does not show, because it is masked or has another literal."""
    for name in sorted(_assigned(statement) & values.keys()):
        if isinstance(values[name], int | float | str | tuple | list | Mapping | Set):
            with suppress(ValueError, TypeError):  # it is not a literal
                if (
                    is_masked
                    or ast.literal_eval(getattr(statement, "value", None) or ast.Pass()) != values[name]
                ):
                    yield name
