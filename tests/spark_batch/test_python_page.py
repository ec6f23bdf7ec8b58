"""Tests that the examples in the manual's pages on Python print what they say, and that the whole API is named."""

import linecache
import re
from pathlib import Path

import pytest

import ringcast

DOCS = Path(__file__).parents[2] / "docs"
PAGE = (DOCS / "python.md").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.usefixtures("session", "own_registry")
@pytest.mark.filterwarnings("ignore:graph. the links' weight")  # the karate club has weights
@pytest.mark.filterwarnings("ignore:Gradient reaches 88 %")  # the guide mentions this warning
@pytest.mark.parametrize("name", ["python.md", "sweep-documents.md", "why-it-loses.md"])
def test_the_examples_in_the_python_manual_print_their_documented_output(name, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    page = (DOCS / name).read_text("utf-8")
    examples = re.findall(r"```python\n(.*?)```(?:\n\n```text\n(.*?)```)?", page, re.DOTALL)
    assert examples
    scope, printed = {"__name__": "__main__"}, []  # the examples of a page continue each other
    for k, (code, _) in enumerate(examples):
        path = f"<example {k}>"  # a notebook keeps the source of its cells in this way
        monkeypatch.setitem(linecache.cache, path, (len(code), None, code.splitlines(keepends=True), path))
        exec(compile(code, path, "exec"), scope)
        printed.append(capsys.readouterr().out)
    assert printed == [expected for _, expected in examples]


def test_the_python_manual_mentions_every_public_name():
    assert [name for name in ringcast.__all__ if f"`{name}`" not in PAGE] == []
