"""Tests that `ringcast study` repeats the manual's measurements, and refuses arguments that a study cannot use."""

import csv
import json
import re
import subprocess

import pytest

from backend import examples
from backend.settings import ROOT
from backend.system import extras
from engine import ENGINE_VERSION
from ringcast.cli import main
from ringcast.research import (
    battery_comparison,
    failure_map,
    link_selection,
    paper_sweeps,
    wake_interval,
    winner_maps,
)
from ringcast.research.catalogue import STUDIES, usage
from ringcast.research.figures import FIGURES
from ringcast.research.figures.result import cell
from tests.ringcast.research.test_measured_links import content

PUBLISHED = ROOT / "docs" / "figures"


def test_a_figure_or_a_study_has_the_name_of_every_published_file():
    names = {path.name.partition(".")[0] for path in PUBLISHED.iterdir() if path.suffix != ".md"}
    assert names - FIGURES.keys() - STUDIES.keys() == set()


def test_the_manual_names_only_existing_studies_and_no_module_of_the_research_tools():
    manual = "\n".join(path.read_text("utf-8") for path in (ROOT / "README.md", *ROOT.glob("docs/**/*.md")))
    assert set(re.findall(r"ringcast study ([a-z][\w-]*)", manual)) - STUDIES.keys() == set()
    assert re.findall(r"python -m (?:ringcast|backend)\.\S+", manual) == []


def test_the_help_lists_every_study_with_its_arguments(capsys):
    with pytest.raises(SystemExit, match="0"):
        main(["study", "--help"])
    lines = [line.strip() for line in capsys.readouterr().out.splitlines()]
    assert "measured-protocols INPUT [--protocol NAME]" in lines
    assert set(map(usage, STUDIES)) <= set(lines)


def test_the_shipped_sweeps_of_the_comparison_can_be_written_again(tmp_path, capsys):
    assert main(["study", "systems-sweeps", "--out", str(tmp_path / "new")]) == 0
    written = {path.name: json.loads(path.read_bytes()) for path in (tmp_path / "new").iterdir()}
    assert written == {
        path.name: json.loads(path.read_bytes()) for path in examples.SWEEPS_FOLDER.glob("protocols*.json")
    }
    assert sorted(capsys.readouterr().out.splitlines()) == sorted(str(tmp_path / "new" / x) for x in written)


@pytest.mark.parametrize(
    ("name", "module", "function", "steps"),
    [
        ("failure-counts", failure_map, "counted", 7),
        ("wake-interval", wake_interval, "measured", 16),
        ("sweep-psvr-fig7", paper_sweeps, "measured", 12),
        ("sweep-psvr-fig8", paper_sweeps, "measured", 3),
        ("sweep-subscription-changes", paper_sweeps, "measured", 4),
        ("systems-battery", battery_comparison, "cells", 12),
    ],
)
def test_a_study_writes_the_results_of_all_its_steps_to_a_file_with_its_name(
    name, module, function, steps, tmp_path, monkeypatch
):
    """Other tests compare the results of single steps with the published files."""
    monkeypatch.setattr(battery_comparison, "tuned", lambda *setting: setting)
    monkeypatch.setattr(module, function, lambda *step: [cell(str(step), {}, "metric", [1, 3])])
    assert main(["study", name, "--out", str(tmp_path / "new")]) == 0
    (file,) = (tmp_path / "new").iterdir()
    rows = list(csv.DictReader(file.read_text("utf-8").splitlines()))
    assert (file.name, len({row["series"] for row in rows})) == (f"{name}.csv", steps)


@pytest.mark.long
@pytest.mark.parametrize("name", ["systems-equal-terms", "systems-lora", "sweep-psvr-fig7"])
def test_a_study_writes_its_published_file_apart_from_the_engine_version(name, tmp_path):
    assert main(["study", name, "--out", str(tmp_path)]) == 0
    published = re.sub(
        rb"(?m),\d+\.\d+\.\d+$", f",{ENGINE_VERSION}".encode(), (PUBLISHED / f"{name}.csv").read_bytes()
    )
    assert (tmp_path / f"{name}.csv").read_bytes() == published


def test_the_printed_sweep_of_the_failure_map_fails_each_of_the_210_nodes(capsys):
    assert main(["study", "failure-map"]) == 0
    assert len(json.loads(capsys.readouterr().out)["axes"][1]["values"]) == 1 + 210


@pytest.mark.slow
def test_a_table_of_link_selection_has_a_row_for_each_case(monkeypatch, capsys):
    cases, variants = link_selection.SMALL_TABLES["restarts"]
    name = "Weak links, the subscriber reboots"
    monkeypatch.setitem(link_selection.SMALL_TABLES, "restarts", ({name: cases[name]}, variants))
    monkeypatch.setattr(link_selection, "FEW_SEEDS", range(301, 303))
    assert main(["study", "link-selection-restarts"]) == 0
    head, _, row = (re.split(r" *\| *", x)[1:-1] for x in capsys.readouterr().out.splitlines())
    assert (head, row[0]) == (["links", "selection off", "default"], name)
    without_selection, with_selection = (float(x.split()[0]) for x in row[1:])
    assert 100 >= without_selection > with_selection > 0


def test_a_trace_adds_a_row_for_each_of_two_channels_to_the_table_of_link_selection(
    tmp_path, monkeypatch, capsys
):
    (trace := tmp_path / "small.k7").write_bytes(content().data)
    monkeypatch.setattr(link_selection, "delivered", lambda networks, variant: f"{len(networks)} networks")
    assert main(["study", "link-selection", str(trace)]) == 0
    assert re.findall(r"Grenoble, channel (\d+) +\| 3 networks", capsys.readouterr().out) == ["26", "11"]


def test_the_winner_maps_continue_an_earlier_sweep_and_end_with_the_code_of_a_failed_sweep(
    tmp_path, monkeypatch
):
    commands = []

    def failing(command, **_):
        commands.append(command)
        return subprocess.CompletedProcess(command, 2)

    (started := tmp_path / "map-shortcuts-ideal").mkdir()
    monkeypatch.setattr(winner_maps.subprocess, "run", failing)
    with pytest.raises(SystemExit, match="2"):
        main(["study", "winner-maps", "--out", str(tmp_path), "--master", "local[1]"])
    assert [x[-5:] for x in commands] == [["--out", str(started), "--resume", "--master", "local[1]"]]
    assert list(tmp_path.iterdir()) == [started]


@pytest.mark.parametrize(
    ("words", "error"),
    [
        ("wake-interval", "--out: this study needs it"),
        ("measured-links", "INPUT: this study needs it"),
        ("wake-interval --out new --cases 3", "it takes no --cases"),
        ("contikimac --out new", "it takes no --out"),
        ("convergence small.k7", "it takes no INPUT"),
        ("wake-interval --out taken", "is a directory"),
        ("measured-links missing.k7", "no such file"),
        ("link-selection missing.k7", "no such file"),
        ("measured-links notes.txt", "notes.txt"),
        ("measured-protocols small.k7 --protocol psv", "not in the comparison"),
        ("systems missing --out new", "missing"),
    ],
)
def test_unusable_arguments_give_one_line_and_write_nothing(words, error, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "taken" / "wake-interval.csv").mkdir(parents=True)
    (tmp_path / "small.k7").write_bytes(content().data)
    (tmp_path / "notes.txt").write_text("This is no trace.\n")
    assert main(["study", *words.split()]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert error in line
    assert not (tmp_path / "new").exists()


def test_a_study_says_how_to_install_its_missing_extra(tmp_path, monkeypatch, capsys):
    monkeypatch.setitem(extras.MODULES, "spark", "no_such_module")
    assert main(["study", "winner-maps", "--out", str(tmp_path)]) == 2
    assert "study winner-maps needs the extra `spark`" in capsys.readouterr().err
