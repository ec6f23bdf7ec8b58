"""Tests that the protocols in docs/your-own-protocol.md run as the guide says."""

import ast
import re
import runpy
from pathlib import Path

import pytest

import ringcast
from ringcast.cli import main
from ringcast.declare import Count

GUIDE = (Path(__file__).parents[3] / "docs" / "your-own-protocol.md").read_text("utf-8")
FIRST, SECOND = re.findall(r"```python\n(.*?)```", GUIDE, re.DOTALL)

pytestmark = pytest.mark.usefixtures("own_registry")


def test_the_first_protocol_of_the_guide_equals_the_template_without_its_comments(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    main(["new", "my-flood", "--plain"])
    written = re.sub(r'""".*"""', "", (tmp_path / "my-flood.py").read_text("utf-8"))
    assert ast.dump(ast.parse(written)) == ast.dump(ast.parse(FIRST))


def test_the_second_protocol_of_the_guide_prints_the_documented_output(tmp_path, capsys):
    (tmp_path / "repairing.py").write_text(SECOND, "utf-8")
    runpy.run_path(str(tmp_path / "repairing.py"))
    assert f"```text\n{capsys.readouterr().out}```" in GUIDE


@pytest.mark.slow
def test_the_self_repairing_protocol_of_the_guide_delivers_everything_in_the_guides_fault_scenario(tmp_path):
    _, with_faults = re.findall(r"```py\n(.*?)```", GUIDE, re.DOTALL)
    program = SECOND + with_faults.replace("ringcast.run", "run = ringcast.run")
    (tmp_path / "repairing.py").write_text(program, "utf-8")
    delivery = runpy.run_path(str(tmp_path / "repairing.py"))["run"].report["delivery"]
    assert delivery["delivered"] == delivery["expected"] > 0


def test_a_protocol_class_without_source_code_warns_but_its_counters_are_still_found():
    source = SECOND.replace("self.known = {}", "self.known = {}; 'a'.count('b')")
    with pytest.warns(UserWarning, match="has not kept the source"):
        exec(source, {})
    assert ringcast.protocols()["repairing"].own_names(Count) == ["repairs"]
