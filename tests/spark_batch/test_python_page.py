"""Tests that the examples in python.md and sweep-documents.md print what they say, and that the whole API is named."""

import linecache
import re
from pathlib import Path

import pytest

import ringcast

DOCS = Path(__file__).parents[2] / "docs"
PAGE = (DOCS / "python.md").read_text("utf-8")
SWEEP_PAGE = (DOCS / "sweep-documents.md").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.filterwarnings(
    "ignore:graph. the links' weight"
)  # the karate club has weights, as the page says
def test_the_examples_in_the_python_manual_print_their_documented_output(
    session, tmp_path, monkeypatch, capsys
):
    monkeypatch.chdir(tmp_path)
    for page in (PAGE, SWEEP_PAGE):
        examples = re.findall(r"```python\n(.*?)```\n\n```text\n(.*?)```", page, re.DOTALL)
        assert len(examples) == page.count("```python") > 0
        scope, printed = {"__name__": "__main__"}, []  # the examples of a page continue each other
        for k, (code, _) in enumerate(examples):
            path = f"<example {k}>"  # a notebook keeps the source of its cells in this way
            lines = code.splitlines(keepends=True)
            monkeypatch.setitem(linecache.cache, path, (len(code), None, lines, path))
            exec(compile(code, path, "exec"), scope)
            printed.append(capsys.readouterr().out)
        assert printed == [expected for _, expected in examples]


def test_the_python_manual_mentions_every_public_name():
    assert [name for name in ringcast.__all__ if f"`{name}`" not in PAGE] == []
