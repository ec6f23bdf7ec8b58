"""Rewrites the comparisons and look-ups in a class's source, so that `engine.plain.node_numbers` can see their operands.

`a == b` becomes `SITE.see(0, a) == SITE.see(1, b) if SITE.watches else a == b`. The operands are still evaluated once and
in order, and the operation stays in the author's function, so results and tracebacks do not change.
"""

import ast
from copy import copy
from pathlib import PurePath
from typing import Any

from engine.plain.node_numbers import COMPARE, FIND, INDEX, MEMBER, PREFIX, SETS, Site

SEE, WATCHES = "_ringcast_see", "_ringcast_watches"
"""The attributes of a `Site` that the rewritten code reads."""
_METHODS = {
    **dict.fromkeys(("get", "pop", "setdefault"), INDEX),
    **dict.fromkeys(("index", "remove", "discard"), FIND),
    **dict.fromkeys(("intersection", "difference", "isdisjoint", "issubset", "issuperset"), COMPARE),
}
_RELATIONS = {ast.In: MEMBER, ast.NotIn: MEMBER}
_WITH_OWN_CODE = (ast.Lambda, ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp)
_LONGEST_TEXT = 60


class WatchedSites(ast.NodeTransformer):
    """Rewrites the tree of the file `path` with the source `text`. `sites` then has the globals that the code needs.

    It builds new nodes instead of changing expressions in place, because each expression is also needed as it was.
    """

    def __init__(self, path: str, text: str) -> None:
        # Results store the sites and their names, so the folder stays out. A warning shows only the file's name.
        self._file, self._lines = PurePath(path).name, text.encode().split(b"\n")
        self.sites: dict[str, Site] = {}

    def generic_visit(self, node: ast.AST) -> Any:
        """Return a copy of a node with rewritten children. Annotations stay as they are."""
        new = copy(node)
        for field, child in ast.iter_fields(node):
            if isinstance(child, list):
                setattr(new, field, [self.visit(x) if isinstance(x, ast.AST) else x for x in child])
            elif isinstance(child, ast.AST) and field not in ("annotation", "returns"):
                setattr(new, field, self.visit(child))
        return new

    def visit_Compare(self, node: ast.Compare) -> Any:
        """Watch a comparison. `parent >= 0` and `parent < 0` only tell nodes from a negative marker, and are right."""
        new = self.generic_visit(node)
        match node:
            case ast.Compare(_, [ast.GtE() | ast.Lt()], [ast.Constant(0)]):
                return new
        if any(isinstance(op, ast.Is | ast.IsNot) for op in node.ops):
            return new
        relations = [_RELATIONS.get(type(op), COMPARE) for op in node.ops]
        if (name := self._site(node, [node.left, *node.comparators], relations)) is None:
            return new
        new.left, *new.comparators = (_seen(name, *x) for x in enumerate([new.left, *new.comparators]))
        return _either(name, new, node)

    def visit_BinOp(self, node: ast.BinOp) -> Any:
        """Watch what may be an intersection or a difference of sets."""
        new, operands = self.generic_visit(node), [node.left, node.right]
        is_arithmetic = any(isinstance(x, ast.Constant) or getattr(x, "attr", "") == "now" for x in operands)
        if is_arithmetic or not isinstance(node.op, ast.BitAnd | ast.Sub):
            return new
        if (name := self._site(node, operands, [SETS])) is None:
            return new
        new.left, new.right = _seen(name, 0, new.left), _seen(name, 1, new.right)
        return _either(name, new, node)

    def visit_Subscript(self, node: ast.Subscript) -> Any:
        """Watch `container[key]`. The target of an assignment cannot be conditional, so there its operands are."""
        new = self.generic_visit(node)
        has_slice = any(isinstance(x, ast.Slice) for x in getattr(node.slice, "elts", [node.slice]))
        if has_slice or (name := self._site(node, [node.value, node.slice], [INDEX])) is None:
            return new
        new.value, new.slice = _seen(name, 0, new.value), _seen(name, 1, new.slice)
        if isinstance(node.ctx, ast.Load):
            return _either(name, new, node)
        new.value, new.slice = _either(name, new.value, node.value), _either(name, new.slice, node.slice)
        return new

    def visit_Call(self, node: ast.Call) -> Any:
        """Watch a method of a container that looks up its first argument, such as `get`."""
        new = self.generic_visit(node)
        match node:
            case ast.Call(ast.Attribute(owner, method), [key, *_]) if method in _METHODS:
                if (name := self._site(node, [owner, key], [_METHODS[method]])) is not None:
                    new.func.value, new.args[0] = _seen(name, 0, new.func.value), _seen(name, 1, new.args[0])
                    return _either(name, new, node)
        return new

    def visit_Match(self, node: ast.Match) -> Any:
        """Watch the subject of a `match` that has a number or a string as a pattern."""
        new = self.generic_visit(node)
        patterns = (x for case in node.cases for x in getattr(case.pattern, "patterns", [case.pattern]))
        values = (x.value for x in patterns if isinstance(x, ast.MatchValue))
        literal = next(
            (x for x in values if isinstance(x, ast.Constant) and type(x.value) in (int, str)), None
        )
        if literal is not None and (name := self._site(node.subject, [node.subject], [COMPARE])):
            pair = ast.Tuple([_seen(name, 0, copy(literal)), _seen(name, 1, new.subject)], ast.Load())
            subject = ast.copy_location(ast.Subscript(pair, ast.Constant(1), ast.Load()), node.subject)
            new.subject = _either(name, subject, node.subject)
        return new

    def _site(self, node: ast.expr, operands: list[ast.expr], relations: list[str]) -> str | None:
        """Create the site of an expression, and return its global name. Return None if it needs no watch."""
        if any(_is_harmless(x, is_key=INDEX in relations) for x in operands):
            return None
        is_one_line = node.end_lineno == node.lineno
        source = self._lines[node.lineno - 1][node.col_offset : node.end_col_offset if is_one_line else None]
        text = source.decode(errors="replace").strip()
        text = text if is_one_line and len(text) <= _LONGEST_TEXT else f"{text[:_LONGEST_TEXT]}…"
        site = Site(self._file, node.lineno, text, tuple(relations))
        name = f"{PREFIX}{(node.col_offset, node.end_lineno, node.end_col_offset, *site.__reduce__()[1])}"
        self.sites[name] = site
        return name


def _is_harmless(operand: ast.expr, *, is_key: bool) -> bool:
    """Whether the source shows that an operand is neither a node nor a node's number or name, or is no single value.

    A key in quotes, as in `entry["cost"]`, nearly always selects the field of a record, and is too common to watch.
    """
    match operand:
        case ast.Constant(value):
            return type(value) is not int and (is_key or type(value) is not str)
        case ast.JoinedStr() | ast.Starred() | ast.UnaryOp(ast.USub()) | ast.Name("self"):
            return True
    return False


def _seen(name: str, position: int, operand: ast.expr) -> ast.expr:
    """Return the syntax tree that passes an operand through the site `name`."""
    method = ast.Attribute(ast.Name(name, ast.Load()), SEE, ast.Load())
    call = ast.Call(method, [ast.Constant(position), operand], [])
    for part in (call, method, method.value, call.args[0]):
        part.lineno = part.end_lineno = operand.lineno
        part.col_offset = part.end_col_offset = operand.col_offset
    return call


def _either(name: str, watched: ast.expr, original: ast.expr) -> ast.expr:
    """Return the syntax tree that evaluates `watched` while the site `name` has a watch, and otherwise `original`.

    Lambdas and comprehensions are never duplicated, because snapshots refer to their code by its position.
    """
    if any(isinstance(x, _WITH_OWN_CODE) for x in ast.walk(original)):
        return watched
    test = ast.Attribute(ast.Name(name, ast.Load()), WATCHES, ast.Load())
    for part in (test, test.value):
        part.lineno = part.end_lineno = original.lineno
        part.col_offset = part.end_col_offset = original.col_offset
    return ast.copy_location(ast.IfExp(test, watched, original), original)
