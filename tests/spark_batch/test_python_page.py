"""The examples of docs/python.md print what the page says."""

import linecache
import re
from pathlib import Path

import pytest

import ringcast

PAGE = (Path(__file__).parents[2] / "docs/python.md").read_text("utf-8")


@pytest.mark.slow
def test_the_examples_print_what_follows_them(session, tmp_path, monkeypatch, capsys):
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


def test_the_page_has_every_name():
    assert [name for name in ringcast.__all__ if f"`{name}`" not in PAGE] == []
