"""Tests `ringcast bench live`."""

import csv
import re
from unittest.mock import Mock

import pytest

from backend.settings import ROOT
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.cli import main as ringcast
from ringcast.research.bench import live

pytestmark = pytest.mark.slow
SMALLEST = ["bench", "live", "--nodes", "1"]


@pytest.fixture(autouse=True)
def short_visit(monkeypatch):
    """Shorten the time at full speed, which takes most of the benchmark's CPU time."""
    monkeypatch.setattr(live, "WATCH_S", 0.1)


def results(path):
    """Return the rows of the benchmark's CSV file, without the line that describes the machine."""
    return dict(csv.reader(path.read_text("utf-8").splitlines()[1:]))


def test_the_live_benchmark_measures_each_published_action_and_its_commands_take_effect(
    monkeypatch, tmp_path
):
    plain_run = Mock(wraps=Run)
    monkeypatch.setattr(live, "Run", plain_run)
    assert ringcast([*SMALLEST, "--write", str(tmp_path)]) == 0
    measured, published = results(tmp_path / live.CSV), results(ROOT / "docs" / live.CSV)
    assert measured.pop("4 nodes") == published.pop("10000 nodes")
    assert list(measured) == list(published)
    for action, text in measured.items():
        assert re.sub(r"\d[\d.,]*", "N", text) == re.sub(r"\d[\d.,]*", "N", published[action]), action
    # The session reports a refused command only to its viewer. The first failure, at 26 s, has been undone.
    (scenario,) = plain_run.call_args.args
    assert [(event.do, event.t > 26) for event in scenario.events] == [
        ("fail-node", True),
        ("add-link", True),
    ]


def test_the_live_benchmark_fails_if_a_plain_run_has_another_digest(monkeypatch, capsys):
    def other_run(scenario, **options):
        grid = {"kind": "grid", "rows": 2, "cols": 3}
        return Run(load_scenario({"version": 1, "topology": grid, "protocol": {"name": "psvr"}}), **options)

    monkeypatch.setattr(live, "Run", other_run)
    assert ringcast(SMALLEST) != 0
    printed = capsys.readouterr()
    assert "the session's digest is" in printed.err
    assert printed.out == ""
