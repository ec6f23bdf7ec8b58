"""Compares the IEEE 802.15.4 radio with recorded runs of ns-3. tests/long has the large floods, and runs ns-3 itself."""

import re

import pytest

from engine.radios.registry import load_radio
from ringcast.research.bench import main
from ringcast.research.bench.ns3 import REPETITIONS, TURNS, speed, traffic
from ringcast.research.bench.ns3.agreement import Comparison
from ringcast.research.bench.ns3.cases import CASES, Case, Outcome
from tests.engine.support import long_unless
from tests.ringcast.research.ns3_records import RECORDS, TOO_LONG, beside_the_records

IN_CI = (
    "broadcast, 2 nodes, circle of 46 m, 20/s, 26 bytes",
    "broadcast, 2 nodes, circle of 10 m, 10/s, 116 bytes",
    "broadcast, 11 nodes, circle of 5 m, 20/s, 26 bytes",
    "unicast, 11 nodes, circle of 5 m, 20/s, 26 bytes",
    "broadcast, 3 nodes, circle of 29 m, 50/s, 26 bytes, noise -92 dBm",
    "flood, 50 nodes, square of 138 m, 1/s, 26 bytes",
)
"""Weak signals, long frames, contention, acknowledgements, hidden terminals and a flood. The others vary these."""


def test_the_benchmark_cases_match_the_cases_recorded_from_ns3():
    assert len(RECORDS) == 36
    assert {*CASES, TOO_LONG} == set(RECORDS)


@pytest.mark.slow
@pytest.mark.parametrize(
    "case",
    [long_unless(case.title in IN_CI, case) for case in CASES if case.nodes <= 50],
    ids=lambda case: case.title,
)
def test_delivery_and_delay_agree_with_ns3(case):
    assert beside_the_records(case, "interpreted").disagreements() == []


def test_a_payload_that_ns3_drops_as_too_long_is_delivered_by_ringcast_in_two_fragments():
    found = beside_the_records(TOO_LONG, "interpreted")
    assert (found.delivery(found.ns3), found.delivery(found.ringcast)) == (0, 100)
    longest = TOO_LONG._replace(payload_bytes=116)
    second_fragment_ms = 0.64 + 0.32 + 19 * 0.032  # at least a pause, listening, and two bytes with a header
    assert found.delay_ms(found.ringcast) > found.delay_ms(RECORDS[longest]) + second_fragment_ms


def test_the_simple_csma_model_disagrees_with_ns3_in_delivery_and_delay():
    case = Case("broadcast", "circle", 11, 5, 40, 5)
    simple = load_radio(
        {"kind": "log-distance", "mac": "simple", "shadowing_db": 0, "field_bytes": 0, "payload_bytes": 26}
    )
    found = Comparison(case, RECORDS[case], [traffic.play(case, 1, "interpreted", simple)])
    assert [text.split()[0] for text in found.disagreements()] == ["delivers", "takes"]


@pytest.mark.parametrize(
    ("delivered", "delay_ms", "wrong"),
    [(781, 3.61, 0), (839, 5.49, 0), (779, 4, 1), (841, 4, 1), (800, 3.59, 1), (800, 5.51, 1), (0, 0, 2)],
)
def test_agreement_with_ns3_allows_two_percentage_points_in_delivery_and_ten_percent_in_delay(
    delivered, delay_ms, wrong
):
    theirs = [Outcome(1000, 800, 800 * 0.004), Outcome(1000, 820, 820 * 0.005)]
    own = [Outcome(1000, delivered, delivered * delay_ms / 1000)]
    assert len(Comparison(CASES[0], theirs, own).disagreements()) == wrong


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings",
    [
        {},
        {"tx_dbm": -24},
        {"sensitivity_dbm": -90, "fading_db": 3, "coherence_s": 0.01},
        {"mac": "ieee802.15.4"},
        {"mac": "ieee802.15.4", "loss": 0.3, "exponent": 3},
    ],
    ids=str,
)
def test_half_of_the_frames_arrive_at_the_distance_that_the_radio_summary_gives_as_its_range(settings):
    radio = load_radio(
        {"kind": "log-distance", "mac": "simple", "shadowing_db": 0, "field_bytes": 0, "payload_bytes": 26}
        | settings
    )
    metres = float(re.search(r"43 bytes arrive ([\d.]+) m away", radio.summary())[1])
    run = traffic.play(Case("broadcast", "circle", 2, metres, 20, 100), 1, "interpreted", radio)
    assert run.delivered / run.offered == pytest.approx(0.5, abs=0.06)  # the metres are rounded


def test_without_a_compiler_the_benchmark_says_what_to_install(monkeypatch, tmp_path, capsys):
    monkeypatch.setenv("PATH", str(tmp_path))
    assert main(["ns3"]) == 2
    assert "g++ is missing" in (said := capsys.readouterr().err)
    assert "apt-get install g++ libns3-dev" in said


def test_without_ns3_the_benchmark_says_what_to_install(monkeypatch, tmp_path, capsys):
    error = "fatal error: ns3/core-module.h: No such file or directory"
    (tmp_path / "g++").write_text(f"#!/bin/sh\necho '{error}' >&2\nexit 1\n", "utf-8")
    (tmp_path / "g++").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert main(["ns3"]) == 2
    assert error in (said := capsys.readouterr().err)
    assert "apt-get install g++ libns3-dev" in said


def test_the_simulators_take_turns_and_each_pair_of_turns_gives_a_ratio(monkeypatch):
    order, ns3_seconds, own_seconds = [], [10, 60, 40, 15, 30], [1, 2, 2, 1, 3]

    class Peer:
        def play(self, case, seed):
            order.append("ns-3")
            return Outcome(20, 974, 0.0, 0.0, ns3_seconds[order.count("ns-3") - 1])

    def play(*arguments):
        order.append("Ringcast")
        seconds = own_seconds[order.count("ns-3") - 1]
        return Outcome(20, 975, 0.0, seconds, seconds)

    monkeypatch.setattr(traffic, "play", play)
    row = speed(Peer(), (50,)).splitlines()[-1]
    assert order == ["ns-3", *["Ringcast"] * REPETITIONS] * TURNS
    assert [cell.strip() for cell in row.split("|")[1:-1]] == [
        "50",
        "974",
        "975",
        "30",
        "2",
        "10 to 30",
        "5 to 15",
    ]
