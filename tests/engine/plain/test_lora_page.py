"""Tests that the command and the program in docs/lora.md run as the page says."""

import json
import re
import runpy
from pathlib import Path

import pytest

from backend.cli import main

PAGE = (Path(__file__).parents[3] / "docs" / "lora.md").read_text("utf-8")
BLOCKS = dict(re.findall(r"```(\w+)\n(.*?)```", PAGE, re.DOTALL))


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
def test_the_command_and_the_program_of_the_lora_page_run_on_its_positions(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("nodes.csv").write_text(BLOCKS["csv"], "utf-8")
    Path("compare.py").write_text(BLOCKS["python"], "utf-8")
    assert main(BLOCKS["sh"].split()[1:]) == 0
    report = json.loads(Path("report.json").read_text("utf-8"))
    assert report["delivery"]["delivered"] > 0
    capsys.readouterr()
    runpy.run_path("compare.py")
    assert capsys.readouterr().out == BLOCKS["text"]
