"""Finds the file and source line of a plug-in's definitions, for error messages."""

import ast
import sys
import traceback
from pathlib import Path, PurePath
from typing import Any

from engine.core.origin import Origin

PACKAGES = [Path(__file__).parents[2] / name for name in ("engine", "ringcast", "backend", "spark_batch")]


def of_protocol(text: str, variable: str) -> int:
    """Return the number of the last source line that assigns to this variable."""
    lines = (
        node.lineno
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.Name) and node.id == variable and isinstance(node.ctx, ast.Store)
    )
    return max(lines, default=1)


def of_caller() -> tuple[str, int]:
    """Return the file and source line of the innermost call from outside Ringcast."""
    outside = [
        frame
        for frame in traceback.extract_stack()
        if not any(Path(frame.filename).is_relative_to(package) for package in PACKAGES)
    ]
    return (outside[-1].filename, outside[-1].lineno or 1) if outside else ("plug-in", 1)


def of(origin: Origin, thing: Any = None, field: str = "") -> tuple[str, int]:
    """Return the file name and source line of `thing`: a function, a class or its `field`, or a string literal.

    Without a `thing`, `field` is the keyword of an argument. If nothing is found, return the line of the protocol.
    """
    if code := getattr(thing, "__code__", None):
        return PurePath(code.co_filename).name, code.co_firstlineno
    # A class is looked for in its own file first, because another file may have a class of the same name.
    home = getattr(sys.modules.get(getattr(thing, "__module__", "")), "__file__", None)
    for path, text in sorted(origin.texts.items(), key=lambda entry: entry[0] != home):
        if line := _line_in(text, thing, field):
            return PurePath(path).name, line
    return origin.file, origin.line


def _line_in(text: str, thing: Any, field: str) -> int | None:
    """Return the line of this source that `of` looks for, or None."""
    nodes = list(ast.walk(ast.parse(text)))
    # A name is declared by the call whose first argument it is, as in Param("buffer", 16).
    for node in [*(x.args[0] for x in nodes if isinstance(x, ast.Call) and x.args), *nodes]:
        if isinstance(thing, type) and isinstance(node, ast.ClassDef) and node.name == thing.__name__:
            field_definitions = (
                x for x in node.body if isinstance(x, ast.AnnAssign) and ast.unparse(x.target) == field
            )
            return next(field_definitions, node).lineno
        if isinstance(thing, str) and isinstance(node, ast.Constant) and node.value == thing:
            return node.lineno
        if thing is None and isinstance(node, ast.keyword) and node.arg == field:
            return node.lineno
    return None
