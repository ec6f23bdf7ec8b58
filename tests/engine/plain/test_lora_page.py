"""Tests that the command and the programs in docs/lora.md run as the page says."""

import json
import re
import runpy
import warnings
from pathlib import Path

import pytest

from backend.cli import main

PAGE = (Path(__file__).parents[3] / "docs" / "lora.md").read_text("utf-8")
NODES, LINKS, COMMAND, QUESTIONS, OUTPUT, DIRECT = re.findall(r"```\w+\n(.*?)```", PAGE, re.DOTALL)
NEW_NODE, NEW_LINK = re.findall(r"`(hill,.*?)`", PAGE)
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_registry")]


def printed(mesh, new_row, program, capsys):
    """Run the command and the programs on this mesh, and return what the programs print."""
    Path("nodes.csv").write_text(mesh, "utf-8")
    Path("hill.csv").write_text(mesh + new_row, "utf-8")
    Path("compare.py").write_text(program + DIRECT, "utf-8")
    assert main(COMMAND.split()[1:]) == 0
    assert json.loads(Path("report.json").read_text("utf-8"))["delivery"]["delivered"] > 0
    capsys.readouterr()
    assert runpy.run_path("compare.py")["direct"].report["delivery"]["delivered"] == 1
    return capsys.readouterr().out


@pytest.mark.filterwarnings("ignore:The network starts with 2 partitions")
def test_the_command_and_the_program_of_the_lora_page_run_on_its_positions(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    with pytest.warns(UserWarning, match="partitions"):
        assert printed(NODES, NEW_NODE, QUESTIONS, capsys) == OUTPUT


@pytest.mark.filterwarnings("ignore:(nodes|hill).csv:UserWarning")  # the reader's notes on directions
def test_they_run_on_its_links_of_which_the_faster_preset_loses_one(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    program = QUESTIONS.replace('["role:router"]', "[]").replace("range(20)", "range(2)")
    with warnings.catch_warnings(record=True) as shown:
        today, faster, _ = map(int, re.findall(r": (\d+)%", printed(LINKS, NEW_LINK, program, capsys)))
    notes = [str(warning.message) for warning in shown if str(warning.message).startswith("hill.csv")]
    assert len(notes) == len(set(notes)) > 0
    # Short Fast needs −7.5 dB, so only the two pairs of six without the farm remain.
    assert today > 90
    assert 20 < faster < 45
