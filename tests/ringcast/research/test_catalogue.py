"""Tests that `ringcast study` repeats the manual's measurements, and refuses arguments that a study cannot use."""

import csv
import json
import re
import subprocess
from itertools import islice

import pytest

from backend import examples
from backend.settings import ROOT
from backend.system import extras
from engine import ENGINE_VERSION
from ringcast.cli import main
from ringcast.research import (
    battery_comparison,
    equal_terms,
    failure_map,
    link_selection,
    lora_comparison,
    meshtasticator,
    paper_sweeps,
    renewal_period,
    wake_interval,
    winner_maps,
)
from ringcast.research.catalogue import STUDIES, usage
from ringcast.research.figures import FIGURES
from ringcast.research.figures.result import cell
from tests.engine.support import long_unless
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


def published(name):
    """Return a study's published file, as this version of the engine would write it."""
    data = (PUBLISHED / f"{name}.csv").read_bytes()
    return re.sub(rb"(?m),\d+\.\d+\.\d+$", f",{ENGINE_VERSION}".encode(), data)


def assert_published_rows(name, folder, count):
    """Assert that the study has written the head and this many rows of its published file."""
    lines = (folder / f"{name}.csv").read_bytes().splitlines()
    assert lines == [line for line in published(name).splitlines() if line in lines]
    assert len(lines) == 1 + count


def first_of(variants):
    return dict(islice(variants.items(), 1))


def rows_of(markdown):
    """Return the cells of each row of the Markdown tables in a text."""
    return [re.split(r" *\| *", line)[1:-1] for line in re.findall(r"(?m)^\| [^-:].*", markdown)]


@pytest.mark.long
@pytest.mark.parametrize("name", ["systems-equal-terms", "systems-lora", "sweep-psvr-fig7"])
def test_a_study_writes_its_published_file_apart_from_the_engine_version(name, tmp_path):
    assert main(["study", name, "--out", str(tmp_path)]) == 0
    assert (tmp_path / f"{name}.csv").read_bytes() == published(name)


@pytest.mark.slow
def test_the_first_variant_on_equal_terms_gives_its_published_row(tmp_path, monkeypatch):
    monkeypatch.setattr(equal_terms, "SETTINGS", equal_terms.SETTINGS[:1])
    monkeypatch.setattr(equal_terms, "VARIANTS", first_of(equal_terms.VARIANTS))
    assert main(["study", "systems-equal-terms", "--out", str(tmp_path)]) == 0
    assert_published_rows("systems-equal-terms", tmp_path, 1)


@pytest.mark.slow
def test_managed_flooding_on_lora_gives_its_published_rows(tmp_path, monkeypatch):
    fewest = lora_comparison.router_counts()[:1]
    monkeypatch.setattr(lora_comparison, "router_counts", lambda: fewest)
    monkeypatch.setattr(lora_comparison, "VARIANTS", first_of(lora_comparison.VARIANTS))
    assert main(["study", "systems-lora", "--out", str(tmp_path)]) == 0
    assert_published_rows("systems-lora", tmp_path, 3 + 2)


@pytest.mark.slow
@pytest.mark.parametrize("count", [1, long_unless(False, 4)])
def test_the_comparison_with_meshtasticator_prints_the_rows_of_the_manual(count, monkeypatch, capsys):
    monkeypatch.setattr(meshtasticator, "CASES", meshtasticator.CASES[:count])
    assert main(["study", "meshtasticator"]) == 0
    manual = rows_of((ROOT / "docs" / "trust.md").read_text("utf-8"))
    assert [row in manual for row in rows_of(capsys.readouterr().out)[1:]] == [True] * count


@pytest.mark.slow
def test_the_first_row_of_the_renewal_periods_is_in_the_manual(monkeypatch, capsys):
    monkeypatch.setattr(renewal_period, "PROTOCOLS", first_of(renewal_period.PROTOCOLS))
    monkeypatch.setattr(renewal_period, "SETTINGS", first_of(renewal_period.SETTINGS))
    assert main(["study", "renewal-period"]) == 0
    manual = rows_of((ROOT / "docs" / "defaults.md").read_text("utf-8"))
    assert [row in manual for row in rows_of(capsys.readouterr().out)] == [True, True]


def test_the_printed_sweep_of_the_failure_map_fails_each_of_the_210_nodes(capsys):
    assert main(["study", "failure-map"]) == 0
    assert len(json.loads(capsys.readouterr().out)["axes"][1]["values"]) == 1 + 210


@pytest.mark.slow
@pytest.mark.parametrize(
    ("table", "name", "columns"),
    [
        ("restarts", "Weak links, the subscriber reboots", ["selection off", "default"]),
        long_unless(
            False, "mobility", "`log-distance`, 10 mobile", ["selection off", "thresholds set by hand"]
        ),
    ],
    ids=["restarts", "mobility"],
)
def test_a_table_of_link_selection_has_a_row_for_each_case(table, name, columns, monkeypatch, capsys):
    cases, variants = link_selection.SMALL_TABLES[table]
    monkeypatch.setitem(link_selection.SMALL_TABLES, table, ({name: cases[name]}, variants))
    monkeypatch.setattr(link_selection, "FEW_SEEDS", range(301, 303))
    assert main(["study", f"link-selection-{table}"]) == 0
    head, row = rows_of(capsys.readouterr().out)
    assert (head, row[0]) == (["links", *columns], name)
    without_selection, with_selection = (float(x.split()[0]) for x in row[1:])
    assert 100 >= without_selection > with_selection > 0


def test_a_trace_adds_a_row_for_each_of_two_channels_to_the_table_of_link_selection(
    tmp_path, monkeypatch, capsys
):
    (trace := tmp_path / "small.k7").write_bytes(content().data)
    monkeypatch.setattr(link_selection, "delivered", lambda networks, variant: f"{len(networks)} networks")
    assert main(["study", "link-selection", str(trace)]) == 0
    assert re.findall(r"Grenoble, channel (\d+) +\| 3 networks", capsys.readouterr().out) == ["26", "11"]


@pytest.mark.long
def test_a_trace_without_losses_gives_the_protocols_the_results_of_lossless_links(tmp_path, capsys):
    nodes = "abcdefghijkl"  # enough for four publishers and eight subscribers
    (trace := tmp_path / "all.k7").write_bytes(
        content([{a + b: 1 for a in nodes for b in nodes if a != b}] * 2).data
    )
    assert main(["study", "measured-protocols", str(trace), "--protocol", "flooding"]) == 0
    rows = rows_of(capsys.readouterr().out)
    assert rows[::2] == [["protocol", "no loss", "generated", "channel 26", "channel 11"]] * 2
    for name, lossless, _, *measured in rows[1::2]:
        assert (name, measured) == ("Flooding", [lossless] * 2)
        assert float(lossless.split()[0]) > 99  # a few frames collide


@pytest.mark.long
def test_a_cell_of_the_winner_maps_gets_its_published_verdict_from_a_sweep_on_spark(tmp_path, monkeypatch):
    document = winner_maps.document(winner_maps.SHORTCUTS, winner_maps.IDEAL)
    *axes, protocols = document["axes"]
    one_cell = document | {"axes": [*(x | {"values": x["values"][:1]} for x in axes), protocols]}
    monkeypatch.setattr(winner_maps, "document", lambda name, radio: one_cell)
    monkeypatch.setattr(winner_maps, "SWEPT", winner_maps.SWEPT[:1])
    assert main(["study", "winner-maps", "--out", str(tmp_path), "--master", "local[1]"]) == 0
    assert_published_rows("winner-maps", tmp_path, 4)  # a row for each protocol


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
        ("wake-interval --out new --cases 3", 'not an argument of this study (found "--cases")'),
        ("contikimac --out new", 'not an argument of this study (found "--out")'),
        ("convergence small.k7", 'not an argument of this study (found "INPUT")'),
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
