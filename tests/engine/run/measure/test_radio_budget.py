"""Tests the share of time spent sending, the duty cycle's warning and the projected battery life."""

import pytest

from engine.core.trace import AIRBORNE
from engine.radios.currents import SX1262
from engine.run.batch import play_one
from engine.run.interactive.moments import moment_of
from engine.run.measure.metrics import Results
from engine.run.report import run_report
from tests.engine.support import document_of, play, publish

FRAME_S = 0.681984  # 56 bytes on Long Fast, by Semtech's driver
LINE = {
    "kind": "explicit",
    "nodes": [{"id": v, "x": 1000 * k, "y": 0} for k, v in enumerate("abc")],
    "range_m": 1200,
}


def mesh(events, duration_s, hop_limit=3, warmup_s=0, **radio):
    radio = radio if "kind" in radio else {"shadowing_db": 0, **radio}
    document = document_of("managed-flooding", LINE, events, duration_s, radio={"kind": "lora"} | radio)
    protocol = {"name": "managed-flooding", "params": {"hop_limit": hop_limit}}
    return document | {"protocol": protocol, "warmup_s": warmup_s}


def one_percent(**radio):
    """Return a scenario in which only node b sends, for 1 % of the time."""
    return mesh([publish("b", 1)], 100 * FRAME_S, hop_limit=0, **radio)


@pytest.mark.parametrize(("board_ma", "days"), [(0, 21.8), (40, 2.7)])
def test_a_battery_of_3000_mah_lasts_as_long_as_calculated_by_hand(board_ma, days):
    document = one_percent(battery_mah=3000, board_ma=board_ma)
    report, row = run_report(play(document)), play_one(document, {})
    budget = report["radio_budget"]
    assert budget["nodes"]["air_time_share"] == [0, 0.01, 0]
    expected = [3000 / (board_ma + ma) / 24 for ma in (4.6, 5.734, 4.6)]
    assert budget["nodes"]["battery_days"] == pytest.approx(expected)
    assert budget["busiest"] == {
        "node": "b",
        "air_time_share": 0.01,
        "battery_days": pytest.approx(expected[1]),
    }
    assert row["most_air_time_share"] == pytest.approx(0.01)
    assert round(row["least_battery_days"], 1) == days
    assert (report["warnings"], row["warnings"], budget["currents_note"]) == ([], None, None)
    assert report["radio_use"]["nodes"]["energy_j"] == pytest.approx(
        [3.3 * ma / 1000 * FRAME_S for ma in (4.6, 118, 4.6)]
    )


def test_there_is_no_battery_life_without_a_battery():
    assert run_report(play(one_percent()))["radio_budget"]["nodes"]["battery_days"] == [None] * 3
    assert play_one(one_percent(), {})["least_battery_days"] is None


def test_shares_and_battery_lives_match_the_trace_with_a_warm_up_and_nodes_that_fail_or_join():
    events = [
        *(publish(v, t) for v, t in (("a", 1), ("b", 25), ("a", 45), ("d", 70), ("b", 85))),
        {"t": 15, "do": "fail-node", "node": "c"},
        {"t": 35, "do": "fail-node", "node": "b"},
        {"t": 55, "do": "restore-node", "node": "b"},
        {"t": 60, "do": "add-node", "id": "d", "x": 500, "y": 500},
    ]
    run = play(mesh(events, 100, warmup_s=20, battery_mah=1000, board_ma=2, tx_dbm=20), trace="all")
    sent_s = [0.0] * 4
    for _, t, _, until, v, *_ in (record for record in run.drain() if record[0] == AIRBORNE):
        sent_s[v] += (until - t) * (t >= 20)
    assert [s > 0 for s in sent_s] == [True, True, False, True]
    on_s = [80, 60, 0, 40]
    shares = [s / on if on else None for s, on in zip(sent_s, on_s, strict=True)]
    days = [
        1000 / (2 + (111 * s + 4.6 * (on - s)) / on) / 24 if on else None
        for s, on in zip(sent_s, on_s, strict=True)
    ]
    nodes = run_report(run)["radio_budget"]["nodes"]
    assert nodes["air_time_share"] == pytest.approx(shares)
    assert nodes["battery_days"] == pytest.approx(days)
    first_empty = "abcd"[days.index(min(filter(None, days)))]
    assert moment_of(Results(run), "least_battery_days")["node"] == first_empty


def test_a_run_that_is_still_in_its_warm_up_has_no_shares():
    for until in (5, 20):
        budget = run_report(play(mesh([publish("a", 1)], 30, warmup_s=20), until))["radio_budget"]
        assert (budget["busiest"], budget["nodes"]["air_time_share"]) == (None, [None] * 3)


@pytest.mark.parametrize(("duration_s", "limit", "is_short"), [(100, 0.01, True), (3600, 0.0002, False)])
def test_a_node_above_the_duty_cycle_is_named_in_the_report_and_in_a_row(duration_s, limit, is_short):
    events = [publish(v, 5 * k) for k, v in enumerate("abbbcc")]
    document = mesh(events, duration_s, hop_limit=0, duty_cycle=limit)
    (warning,) = run_report(play(document))["warnings"]
    assert warning.startswith(
        f"Node b sent for {300 * FRAME_S / duration_s:.3g} % of the time, but duty_cycle allows"
    )
    assert "1 other node also" in warning
    assert (
        ("only 100 s, whereas regulations count a whole hour" in warning) == ("hour" in warning) == is_short
    )
    assert play_one(document, {})["warnings"] == warning


@pytest.mark.parametrize(("limit", "warnings"), [(0.0099, 1), (0.01, 0)])
def test_a_node_may_use_its_whole_duty_cycle(limit, warnings):
    assert len(run_report(play(one_percent(duty_cycle=limit)))["warnings"]) == warnings


@pytest.mark.parametrize(
    ("dbm", "ma", "note"), [(14, 90, ""), (18, 104, ""), (22, 118, ""), (30, 118, "more"), (10, 90, "less")]
)
def test_the_current_of_the_sx1262_is_interpolated_and_has_a_note_outside_the_data_sheet(dbm, ma, note):
    assert SX1262.send_ma(dbm) == pytest.approx(ma)
    assert f"draws {note} " in SX1262.note(dbm) if note else SX1262.note(dbm) is None


def test_the_note_on_the_power_becomes_a_warning_only_with_a_battery():
    plain, with_battery = (run_report(play(one_percent(tx_dbm=30, **x))) for x in ({}, {"battery_mah": 3000}))
    assert plain["warnings"] == []
    assert with_battery["warnings"] == [plain["radio_budget"]["currents_note"]]
    assert "118 mA of 22 dBm" in with_battery["warnings"][0]


def test_on_a_cc2420_the_battery_of_the_node_that_sends_least_is_empty_first():
    document = mesh([publish("a", 1), publish("b", 2)], 10, hop_limit=0, kind="unit-disk", battery_mah=3000)
    budget = run_report(play(document))["radio_budget"]
    assert budget["first_empty"] == {
        "node": "c",
        "air_time_share": 0,
        "battery_days": pytest.approx(3000 / 18.8 / 24),
    }
    assert budget["busiest"]["battery_days"] > play_one(document, {})["least_battery_days"]


def test_the_count_0_chooses_no_routers():
    def row(routers):
        return play_one(mesh([publish("a", 1)], 20), {"protocol.params.routers": routers})

    assert row(0)["digest"] == row([])["digest"] != row(3)["digest"]
    assert "not a choice of nodes" in row(False)["error"]


def test_other_radios_have_shares_but_no_limit_and_no_battery():
    report = run_report(play(document_of("flooding", {"kind": "line", "n": 2}, [], 10)))
    budget, sent_s = report["radio_budget"], report["radio_use"]["nodes"]["air_time_s"]
    assert budget["nodes"]["air_time_share"] == pytest.approx([s / 10 for s in sent_s])
    assert budget["busiest"]["air_time_share"] > 0
    assert (budget["duty_cycle"], budget["busiest"]["battery_days"]) == (None, None)
