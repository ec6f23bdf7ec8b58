"""Tests `ringcast study` and `ringcast worst` on a few cases, including that a false claim is reported."""

import json
import re
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from engine import registry
from engine.core.rng import Stream
from engine.networks.topology import load_topology
from ringcast.cli import main
from ringcast.research.catalogue import STUDIES, Request
from ringcast.research.studies import upkeep
from ringcast.research.studies.common import Outcome, histogram, node_count, random_topology
from tests.engine.support import long_unless


def study(name: str, cases: int, *protocols: str) -> Outcome:
    """Run a study for one protocol with seed 1 on one thread, and return its outcome."""
    (outcome,) = STUDIES[name].run(
        Request(name, lambda share: None, cases=cases, threads=1, protocol=protocols)
    )
    return outcome


def test_the_control_overhead_study_counts_the_bytes_of_lists_in_messages(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(upkeep, "SITUATIONS", {"ring": {"topology": {"kind": "ring", "n": 8}, "events": []}})
    delivered, twice, _, messages, size = map(float, study("upkeep", 1, "flooding").lines[1].split()[1:])
    assert (delivered, twice, messages) == (100, 0, 1)
    assert size == pytest.approx(17 + 2 * 4, abs=0.3), "a hello has two numbers, and lists two neighbours"


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [long_unless(x == "psvr", x) for x in ("psvr", "psvr2", "token-ring")])
def test_the_convergence_study_finds_that_every_case_becomes_legitimate(protocol: str) -> None:
    outcome = study("convergence", 12, protocol)
    assert outcome.failed == []
    assert outcome.lines[0] == f"{protocol}: 12 cases, none failed"
    *bars, seconds = outcome.lines[2:]
    assert sum(int(line.split()[1]) for line in bars) == 12
    assert 1.0 < float(re.findall(r"median ([0-9.]+)", seconds)[0]) < 150.0


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr", long_unless(False, "sf")])
def test_the_exactly_once_study_finds_no_violation_in_converged_networks(protocol: str) -> None:
    outcome = study("exactly-once", 15, protocol)
    assert outcome.failed == []
    assert re.fullmatch(r".* 15 cases, [1-9]\d* receivers expected, zero violations", outcome.lines[0])


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "protocol"), [("convergence", "psvr"), ("joining", "psvr"), ("upkeep", "flooding")]
)
def test_the_command_prints_the_outcome_of_a_study(
    name: str, protocol: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(upkeep, "SITUATIONS", {"ring": {"topology": {"kind": "ring", "n": 8}, "events": []}})
    assert main(["study", name, "--cases", "2", "--protocol", protocol, "--threads", "1"]) == 0
    assert capsys.readouterr().out == "\n".join(study(name, 2, protocol).lines) + "\n"


@pytest.fixture
def as_printed(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make PSVR use the rule as printed in the paper, which delivers duplicates."""
    spec = registry.protocol("psvr")
    params = tuple(p._replace(default="as-printed") if p.name == "rule" else p for p in spec.params)
    monkeypatch.setitem(registry.PROTOCOLS, "psvr", replace(spec, params=params))


@pytest.mark.slow
@pytest.mark.usefixtures("as_printed")
def test_a_study_of_a_false_claim_exits_with_code_1_and_writes_the_failing_scenarios(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    arguments = ["--cases", "10", "--protocol", "psvr", "--threads", "1", "--out", str(tmp_path)]
    assert main(["study", "exactly-once", *arguments]) == 1
    assert "zero violations" not in capsys.readouterr().out
    case = json.loads(next(tmp_path.iterdir()).read_text(encoding="utf-8"))
    assert (case["version"], case["protocol"]["name"]) == (1, "psvr")


@pytest.mark.slow
def test_the_joining_study_reports_each_network_size_and_finds_no_failure(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("ringcast.research.studies.joining.SIZES", (6, 12))
    outcome = study("joining", 4, "psvr")
    assert outcome.failed == []
    assert [line.split()[0] for line in outcome.lines[2:4]] == ["6", "12"]
    assert outcome.lines[-1] == "  none took more than 3·n rounds"


@pytest.mark.slow
def test_the_random_networks_of_studies_cover_six_topology_kinds_and_can_be_built() -> None:
    drawn = [random_topology(Stream(1, "test", k)) for k in range(60)]
    assert {topology["kind"] for topology in drawn} == {"line", "ring", "star", "grid", "gnp", "geometric"}
    assert all(load_topology(topology).build(1).n == node_count(topology) for topology in drawn)


def test_a_text_histogram_shows_median_percentile_maximum_and_bars() -> None:
    assert histogram([1, 2, 2, 3], "rounds") == [
        "  rounds: median 2, 99th percentile 3, maximum 3",
        "          1      1 ████████████████████",
        "          2      2 ████████████████████████████████████████",
        "          3      1 ████████████████████",
    ]


def scenario_file(folder: Path) -> Path:
    document: dict[str, Any] = {
        "version": 1,
        "topology": {"kind": "line", "n": 6},
        "protocol": {"name": "psvr", "params": {"lease_s": 3.0, "forget_s": 8.0}},
        "events": [{"t": 0, "do": "subscribe", "node": "2", "channel": "c"}],
        "duration_s": 60.0,
    }
    path = folder / "base.json"
    path.write_text(json.dumps(document), encoding="utf-8")
    return path


@pytest.mark.slow
def test_the_worst_case_search_writes_a_scenario_that_reproduces_its_stabilisation_time(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    found, report = tmp_path / "worst.json", tmp_path / "report.json"
    assert (
        main(["worst", str(scenario_file(tmp_path)), "--tries", "5", "--threads", "1", "--out", str(found)])
        == 0
    )
    rounds = int(capsys.readouterr().err.split()[0])
    assert main(["run", str(found), "--report", str(report)]) == 0
    last = json.loads(report.read_text(encoding="utf-8"))["stabilisation"]["faults"][-1]
    assert last["layers"]["all"]["rounds"] == rounds > 0


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        (["study", "convergency"], "invalid choice"),
        (["study", "convergence", "--cases", "0"], "a whole number from 1"),
        (["study", "exactly-once", "--protocol", "token-ring"], "it has no subscribe and publish"),
        (["study", "convergence", "--protocol", "psv"], "unknown protocol"),
        (["worst", "-", "--seed", "x"], "a whole number from 0"),
        (["worst", "no-such-file.json"], "no such file"),
    ],
)
def test_invalid_arguments_of_study_and_worst_give_a_one_line_error(
    arguments: list[str], words: str, capsys: pytest.CaptureFixture[str]
) -> None:
    try:
        code = main(arguments)
    except SystemExit as ended:
        code = int(str(ended.code))
    errors = capsys.readouterr().err
    assert code == 2
    assert words in errors
    assert errors.count("\n") == 1
