"""Tests which metrics cannot compare which rivals, in sweeps, in stored sweeps and among compared runs."""

import json
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from backend.jobs import folders, results
from backend.jobs.earlier import stored_rows
from engine.run.measure.columns import declaration
from engine.run.measure.live_metrics import compared_metrics
from engine.run.measure.metrics import METRICS
from engine.run.run import Run
from engine.scenario.scenario import dump, load_scenario
from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.folder import chunk_name
from engine.sweeps.incomparable import incomparable_points, incomparable_warnings
from engine.sweeps.rows import row_columns
from ringcast._sweep_rows import all_warnings, read_rows

BASE = {
    "version": 1,
    "topology": {"kind": "line", "n": 3},
    "protocol": {"name": "flooding"},
    "duration_s": 10,
}
AWAKE, LORA = {"kind": "unit-disk"}, {"kind": "lora"}
ASLEEP = AWAKE | {"mac": "low-power-listening"}
NAMES = [metric.name for metric in METRICS]
HEALING = "healed_s missed_while_healing stabilised_s stabilised_rounds legitimate_s"
BYTES, PARTIAL, WHOLE = (
    "bytes bytes_for most_bytes",
    "energy_j most_energy_j",
    "total_energy_j least_battery_days",
)
UTILISATION = "mean_channel_utilisation most_channel_utilisation"
TOTALS = (
    f"{BYTES} {PARTIAL} total_energy_j listening_j air_time_s most_air_time_s sent sent_by travel dropped count "
    "events overflows duplicates delivered received missed missed_by kept on_its_way hops transmissions all_transmissions"
)


def axis(path, *values):
    return {"path": path, "values": list(values)}


def sweep_of(radio, *axes, metrics=NAMES):
    document = {"version": 1, "base": BASE | {"radio": radio}, "axes": list(axes), "metrics": metrics}
    return load_sweep(document, checked=True)


def own_power(match):
    return LORA | {"nodes": [{"match": match, "tx_dbm": 30}]}


PROTOCOLS, MACS = axis("protocol.name", "flooding", "psvr"), axis("radio.mac", "simple", ASLEEP["mac"])
DELAYS, CLIENTS = "delay_s last_delivery_s late_ratio", axis("clients", {"count": 2}, {"count": 2})
CASES = [
    (LORA, {"zip": [axis("protocol.name", "hash", "brokers"), CLIENTS]}, DELAYS),
    (LORA, {"zip": [axis("protocol.name", "hash", "spine"), CLIENTS]}, ""),
    (LORA, axis("protocol.name", "hash", "brokers"), ""),
    (AWAKE, MACS, f"late_ratio {PARTIAL} {BYTES} {HEALING}"),
    ({"kind": "log-distance"}, axis("radio.mac", "simple", "ieee802.15.4"), f"{PARTIAL} {WHOLE}"),
    (AWAKE, axis("events", [], [{"t": 5, "do": "publish", "node": "0", "channel": "news"}]), WHOLE),
    (AWAKE, axis("events", [], [{"t": 5, "do": "fail-node", "node": "0"}]), ""),
    ({}, axis("radio", {}, AWAKE), f"{PARTIAL} {WHOLE} {UTILISATION} {HEALING}"),
    (ASLEEP, axis("radio.wake_interval_s", 0.03, 0.25), f"{PARTIAL} {BYTES}"),
    (ASLEEP, axis("radio.wake_check_s", 0.001, 0.002), PARTIAL),
    (ASLEEP, axis("radio.phase_lock", True, False), BYTES),
    (ASLEEP, axis("radio.board_ma", 0, 1), "total_energy_j"),
    (ASLEEP, axis("radio.loss", 0, 0.1), ""),
    (ASLEEP, PROTOCOLS, BYTES),
    (AWAKE, PROTOCOLS, WHOLE),
    (AWAKE, axis("radio.acks", True, False), WHOLE),
    (AWAKE, axis("radio.battery_mah", 100, 200), "total_energy_j"),
    (AWAKE, axis("events", [], [{"t": 5, "do": "fail-link", "link": ["0", "1"]}]), WHOLE),
    (AWAKE, axis("topology.kind", "line", "ring"), WHOLE),
    ({"kind": "log-distance"}, axis("radio.tx_dbm", -5, 0), WHOLE),
    (own_power("*"), axis("radio.nodes.0.tx_dbm", 22, 30), f"{PARTIAL} {WHOLE}"),
    (own_power("1"), axis("radio.nodes.0.tx_dbm", 22, 30), f"{PARTIAL} {WHOLE}"),
    (own_power("1"), axis("radio.nodes.0.tx_dbm", 14, 22), ""),
    (own_power("1"), axis("radio.tx_dbm", 14, 22), ""),
    (own_power("*"), axis("radio.tx_dbm", 22, 30), ""),
    (own_power("*"), axis("topology.n", 3, 4), ""),
    (ASLEEP, axis("radio.battery_mah", None, 200), "least_battery_days"),
    (AWAKE, axis("topology.n", 3, 4), ""),
    (AWAKE, axis("duration_s", 10, 20), ""),
    (LORA, PROTOCOLS, ""),
    (LORA, axis("radio.preset", "short-fast", "long-slow"), f"late_ratio {HEALING}"),
    (LORA, axis("radio.tx_dbm", 14, 22), ""),
    (LORA, axis("radio.tx_dbm", 22, 30), f"{PARTIAL} {WHOLE}"),
    (LORA, {"zip": [PROTOCOLS, axis("warmup_s", 0, 5)]}, TOTALS),
]


@pytest.mark.parametrize(("radio", "varied", "expected"), CASES)
def test_exactly_the_affected_metrics_are_incomparable_and_no_alternative_is(radio, varied, expected):
    found = incomparable_points(sweep_of(radio, varied), 2)
    assert {declaration(x["metric"]).name for x in found} == set(expected.split())
    assert all(x["points"] == [0, 1] and x["instead"] not in expected.split() for x in found)


def test_every_obstacle_of_every_metric_is_tested_and_names_a_metric_that_users_can_choose():
    tested = {
        (declaration(x["metric"]).name, x["reason"])
        for radio, varied, _ in CASES
        for x in incomparable_points(sweep_of(radio, varied), 2)
    }
    assert tested == {
        (metric.name, obstacle.reason) for metric in METRICS for obstacle, _ in metric.obstacles
    }
    alternatives = [declaration(name) for metric in METRICS for _, name in metric.obstacles if name]
    assert all(not metric.family for metric in alternatives)


def test_only_the_points_with_an_obstacle_are_listed_and_each_reason_is_one_warning():
    sweep = sweep_of(AWAKE, MACS, PROTOCOLS, metrics=["bytes", "most_bytes", "delay_s"])
    assert {x["axis"]: x["points"] for x in incomparable_points(sweep, 4)} == {
        "radio.mac": [0, 1, 2, 3],
        "protocol.name": [2, 3],
    }
    assert incomparable_warnings(sweep) == [
        f"The values of “{title}” cannot be compared by bytes, most_bytes, because a frame counts once, however often a "
        "sleeping radio repeats it. Use air_time_s, most_air_time_s instead."
        for title in ("Medium access", "Protocol")
    ]


def test_a_rival_beyond_the_listed_points_counts_but_a_rival_that_cannot_run_does_not():
    sweep = sweep_of(AWAKE, MACS, axis("topology.n", 3, 4, 5), metrics=["late_ratio"])
    assert [(x["points"], x["instead"]) for x in incomparable_points(sweep, 2)] == [([0, 1], "delay_s")]
    assert incomparable_points(sweep_of(AWAKE, axis("radio.mac", "simple", "none")), 2) == []


ZONES = BASE | {"topology": {"kind": "zones", "Z": 2, "clients": 2}, "protocol": {"name": "hash"}}
SITES = [{"id": name, "x": x, "y": 0} for name, x in (("a", 0), ("b", 500))]
MESH = {"kind": "explicit", "nodes": SITES, "unit": "m", "links": [["a", "b"]], "snr": [[5, 5]]}


def unranked(base, *axes, metrics):
    sweep = load_sweep({"version": 1, "base": base, "axes": list(axes), "metrics": metrics}, checked=True)
    return {(x["metric"], x["axis"], x["instead"]): x["points"] for x in incomparable_points(sweep, 99)}


def test_delays_do_not_rank_radios_if_only_some_clients_are_reached_without_delay():
    metrics = ["delay_s.p95", "late_ratio", "delivery_ratio"]
    assert unranked(ZONES, axis("radio", {}, LORA), metrics=metrics) == {
        (metric, "radio", None): [0, 1] for metric in metrics[:2]
    }
    assert unranked(ZONES | {"radio": LORA}, axis("topology.clients", 0, 2), metrics=metrics) == {}
    assert unranked(ZONES, axis("protocol.name", "hash", "brokers"), metrics=metrics) == {}
    runs = [Run(load_scenario(ZONES | {"radio": radio}), engine="interpreted") for radio in ({}, AWAKE)]
    assert {"last_delivery_s", "delay_s.p95"} <= compared_metrics(runs)[0]["incomparable"].keys()


def test_runs_with_signals_are_ranked():
    base, powers = BASE | {"topology": MESH}, axis("radio.tx_dbm", 14, 17)
    assert (
        unranked(base | {"radio": LORA | {"measured_tx_dbm": 14}}, powers, metrics=["delivery_ratio"]) == {}
    )
    assert unranked(base, axis("radio", {}, LORA), metrics=["delivery_ratio"]) == {}


def test_a_power_from_the_file_counts_unless_the_radio_replaces_it():
    nodes = [SITES[0] | {"tx_dbm": 22}, SITES[1]]
    base = BASE | {"topology": {"kind": "explicit", "nodes": nodes, "unit": "m", "links": []}}
    powers = axis("topology.nodes.0.tx_dbm", 22, 30)
    assert unranked(base | {"radio": LORA}, powers, metrics=["total_energy_j"]) == {
        ("total_energy_j", powers["path"], "air_time_s"): [0, 1]
    }
    assert unranked(base | {"radio": own_power("a")}, powers, metrics=["total_energy_j"]) == {}


def test_compared_runs_see_the_powers_of_single_nodes():
    runs = [Run(load_scenario(BASE | {"radio": x}), engine="interpreted") for x in (LORA, own_power("1"))]
    assert compared_metrics(runs)[0]["incomparable"]["total_energy_j"]["instead"] == "air_time_s"


def test_the_air_time_compares_always_on_radios_that_no_energy_compares():
    radios, metrics = [{}, AWAKE, AWAKE | {"bitrate_bps": 20_000}], ["total_energy_j", "energy_j"]
    assert unranked(BASE, axis("radio", *radios), metrics=metrics) == {
        (metric, "radio", "air_time_s"): [0, 1, 2] for metric in metrics
    }
    assert unranked(BASE, axis("radio", *radios, ASLEEP), metrics=metrics[:1]) == {}


def test_no_example_has_an_incomparable_metric():
    documents = {
        path.name: path.read_bytes()
        for path in (Path(__file__).parents[3] / "examples/sweeps").rglob("*.json")
    }
    assert "wake-interval.json" in documents
    warnings = {
        name: incomparable_warnings(load_sweep(text, checked=True)) for name, text in documents.items()
    }
    assert {name: found for name, found in warnings.items() if found} == {}


def test_compared_runs_show_the_total_energy_first_and_follow_the_same_rule():
    runs = [Run(load_scenario(BASE | {"radio": radio}), engine="interpreted") for radio in (AWAKE, ASLEEP)]
    for run in runs:
        run.advance(2)
    awake, asleep = compared_metrics(runs)
    assert list(awake["metrics"])[-2:] == ["total_energy_j", "energy_j"]
    # Three radios draw between 17.4 and 18.8 mA at 3.3 V for 2 s.
    assert 3 * 2 * 3.3 * 0.0174 < awake["metrics"]["total_energy_j"] < 3 * 2 * 3.3 * 0.0188
    assert awake["incomparable"] == asleep["incomparable"]
    assert awake["incomparable"]["energy_j"]["instead"] == "total_energy_j"
    assert "incomparable" not in compared_metrics(runs[:1])[0]


@pytest.mark.slow
def test_a_sweep_of_format_6_gets_the_rule_and_the_total_energy(tmp_path):
    document = sweep_of(AWAKE, MACS, metrics=["energy_j", "listening_j"]).plain
    sweep, folder = load_sweep(document | {"compare": "radio.mac"}), Folder(tmp_path / "old")
    rows = [
        dict.fromkeys(row_columns(sweep))
        | {"run": k, "point": k, "seed": 1, "engine": "2.5.0", "energy_j": used, "listening_j": listened}
        for k, (used, listened) in enumerate([(1.0, 100.0), (4.0, 2.0)])
    ]
    file = pa.BufferOutputStream()
    pq.write_table(pa.Table.from_pylist(rows), file)
    folder.files.create()
    folder.write("sweep.json", dump(sweep.plain))
    folder.write("versions.json", b'{"format": 6, "engine": "2.5.0"}')
    folder.write_plan(Plan(runs=2, size=2, small=2, regions=1))
    folder.write(chunk_name(0), file.getvalue().to_pybytes())
    folder.write("summary.json", json.dumps(stored_rows(folder).summary()).encode())
    folder.finish()

    summary = json.loads(folders.read_summary(tmp_path, "old"))
    assert [(x["metric"], x["instead"]) for x in summary["incomparable"]] == [("energy_j", "total_energy_j")]
    assert [point["metrics"]["total_energy_j"]["mean"] for point in summary["points"]] == [101, 6]
    assert [x["mean"] for x in summary["differences"] if x["metric"] == "total_energy_j"] == [-95]
    assert results.dots(tmp_path, "old", "total_energy_j", 10).value == [101, 6]
    stored, rows = read_rows(folder)
    assert rows["total_energy_j"].to_pylist() == [101, 6]
    (warning,) = all_warnings(stored, rows)
    assert "cannot be compared by energy_j, because listening" in warning
    assert "Use total_energy_j" in warning


@pytest.mark.parametrize(("third", "is_ranked"), [(LORA, False), (ASLEEP, True)])
def test_only_a_sleeping_third_rival_lets_two_always_on_radios_be_ranked_by_their_total(third, is_ranked):
    radios = axis("radio", AWAKE, AWAKE | {"loss": 0.1}, third)
    assert (incomparable_points(sweep_of({}, radios, metrics=["total_energy_j"]), 3) == []) == is_ranked
