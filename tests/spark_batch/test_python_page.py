"""Tests that the examples in docs/python.md print what the manual says, and that it covers the whole API."""

import linecache
import re
from pathlib import Path

import pytest

import ringcast

PAGE = (Path(__file__).parents[2] / "docs/python.md").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.filterwarnings(
    "ignore:graph. the links' weight"
)  # the karate club has weights, as the page says
@pytest.mark.covers("guides")
def test_the_examples_in_the_python_manual_print_their_documented_output(
    session, tmp_path, monkeypatch, capsys
):
    monkeypatch.chdir(tmp_path)
    examples = re.findall(r"```python\n(.*?)```\n\n```text\n(.*?)```", PAGE, re.DOTALL)
    assert len(examples) == PAGE.count("```python") > 0
    scope, printed = {"__name__": "__main__"}, []
    for k, (code, _) in enumerate(examples):
        path = f"<example {k}>"  # a notebook keeps the source of its cells in this way
        monkeypatch.setitem(linecache.cache, path, (len(code), None, code.splitlines(keepends=True), path))
        exec(compile(code, path, "exec"), scope)
        printed.append(capsys.readouterr().out)
    assert printed == [expected for _, expected in examples]


def test_the_python_manual_mentions_every_public_name():
    assert [name for name in ringcast.__all__ if f"`{name}`" not in PAGE] == []
