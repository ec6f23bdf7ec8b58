"""Runs the examples in the docstrings of the file readers, so that the examples stay true."""

import ast
import doctest
from importlib import import_module

import pytest

from engine.networks.formats.format import Content
from engine.networks.formats.tables.ends import Ends
from engine.networks.formats.tables.rows import rows_in
from engine.networks.formats.tables.table import table_of
from tools.console import ROOT

FILES = sorted(p for p in ROOT.glob("engine/*/formats/**/*.py") if ">>> " in p.read_text("utf-8"))


def content(*lines, name="example", **options):
    return Content("\n".join(lines).encode(), name, **options)


def table(*lines, **options):
    return table_of(content(*lines, **options))


def rows(*lines):
    return rows_in(content(*lines)).rows


def ends(*lines, at=(0, 1)):
    """Parse the lines as a table, and return its columns `at` as the two nodes of links."""
    return Ends(table(*lines), *at)


def show(readings):
    """Print the format, the strength of the evidence and the column roles of each interpretation of a table."""
    for reading in readings:
        print(reading.format, reading.fit.name, ",".join(reading.columns))  # noqa: T201


def docstrings(path):
    """Unlike doctest's own search, this also finds the docstrings of cached properties."""
    for node in ast.walk(ast.parse(path.read_text("utf-8"))):
        if isinstance(node, ast.Module | ast.ClassDef | ast.FunctionDef) and ast.get_docstring(node):
            yield node.body[0].lineno, ast.get_docstring(node)


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.relative_to(ROOT / "engine").as_posix())
def test_the_examples_in_the_docstrings_give_the_stated_results(path):
    module = import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))
    names = vars(module) | {helper.__name__: helper for helper in (content, table, rows, ends, show)}
    runner, report = doctest.DocTestRunner(verbose=False, optionflags=doctest.NORMALIZE_WHITESPACE), []
    for line, text in docstrings(path):
        examples = doctest.DocTestParser().get_doctest(text, names, module.__name__, str(path), line - 1)
        runner.run(examples, out=report.append)
    assert not report, "".join(report)
    assert runner.tries
