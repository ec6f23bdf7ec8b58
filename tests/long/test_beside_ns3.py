"""Compares the IEEE 802.15.4 radio with ns-3, on the large recorded floods and on other cases that ns-3 simulates here."""

import shutil
from pathlib import Path

import pytest

from ringcast.research.bench import main
from ringcast.research.bench.ns3 import traffic
from ringcast.research.bench.ns3.agreement import Comparison
from ringcast.research.bench.ns3.cases import CASES, SEEDS, Case, floods
from ringcast.research.bench.ns3.program import PACKAGES, Ns3
from tests.long import apt
from tests.ringcast.research.ns3_records import RECORDS, beside_the_records

OTHERS = (
    Case("broadcast", "circle", 2, 78, 20, 200, 100),
    Case("broadcast", "circle", 2, 97, 20, 200, 4),
    Case("broadcast", "circle", 2, 130, 20, 200, noise_dbm=-104),
    Case("unicast", "circle", 2, 95, 10, 400),
    Case("unicast", "circle", 2, 84, 10, 400, 60),
    Case("broadcast", "circle", 2, 10, 1000, 4, 7),  # the longest frame with the short pause
    Case("broadcast", "circle", 2, 10, 1000, 4, 8),
    Case("unicast", "circle", 2, 10, 600, 5, 5),
    Case("broadcast", "circle", 6, 12, 40, 20, 100),
    Case("broadcast", "circle", 21, 8, 25, 8, 6),
    Case("broadcast", "circle", 51, 20, 4, 20, 60),
    Case("unicast", "circle", 6, 15, 30, 25, 70),
    Case("unicast", "circle", 21, 10, 15, 12, 12),
    Case("broadcast", "circle", 5, 70, 30, 30, 50),  # neighbours on the circle hardly hear each other
    Case("unicast", "circle", 4, 75, 20, 60, 80),
    Case("unicast", "circle", 7, 33, 20, 30, 40, -92),
    Case("broadcast", "line", 5, 25, 60, 15),  # near senders drown far ones
    Case("unicast", "line", 4, 27, 40, 30, 50),
    Case("broadcast", "square", 30, 150, 10, 12),
    Case("chain", "line", 6, 60, 10, 200),
    Case("chain", "line", 6, 60, 50, 40, 60),
    Case("chain", "line", 5, 20, 120, 20),
    Case("chain", "line", 9, 33, 30, 60, 40, -92),
    Case("flood", "square", 100, 400, 1, 30, 90),
    floods(120, 30, -96)._replace(payload_bytes=60),
)
DIFFERENT = {Case("flood", "line", 20, 45, 2, 100, 10): "delivers"}
"""The differences that docs/trust.md names."""


@pytest.fixture(scope="module")
def ns3(tmp_path_factory):
    if shutil.which("g++") is None or not Path("/usr/include/ns3").is_dir():
        apt.install("ns-3", *PACKAGES)
    return Ns3(tmp_path_factory.mktemp("ns3"))


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.title)
def test_the_compiled_engine_agrees_with_the_recorded_ns3_results(case):
    assert beside_the_records(case, "compiled").disagreements() == []


@pytest.mark.parametrize("case", CASES[2:-1:4], ids=lambda case: case.title)
def test_a_new_ns3_run_agrees_with_the_recorded_ns3_results(ns3, case):
    assert Comparison(case, RECORDS[case], [ns3.play(case, seed) for seed in SEEDS]).disagreements() == []


@pytest.mark.parametrize("case", [*OTHERS, *DIFFERENT], ids=lambda case: case.title)
def test_unrecorded_radio_scenarios_agree_with_a_live_ns3_run_except_for_known_differences(ns3, case):
    assert case not in RECORDS
    own = [traffic.play(case, seed, "compiled") for seed in SEEDS]
    found = Comparison(case, [ns3.play(case, seed) for seed in SEEDS], own).disagreements()
    assert [text.split()[0] for text in found] == ([DIFFERENT[case]] if case in DIFFERENT else []), found


def test_the_ns3_benchmark_writes_its_tables_and_names_the_ns3_build(ns3, tmp_path):
    assert main(["ns3", "--quick", "--write", str(tmp_path)]) == 0
    page = (tmp_path / "performance.md").read_text("utf-8")
    assert page.count("<!-- measured: ringcast bench ns3") == 1
    assert ns3.build() in page
    assert "5 of 5 cases agree" in (tmp_path / "benchmarks/ns3-agreement.csv").read_text("utf-8")
    assert (tmp_path / "benchmarks/ns3-growth.csv").is_file()
