"""Tests the tables of a run's deliveries and nodes: their rows in small cases, and that they aggregate to its metrics."""

from collections import Counter
from itertools import cycle
from math import fsum
from statistics import fmean
from typing import get_args

import numpy as np
import pytest

from engine.radios.registry import Models
from engine.registry import protocol
from engine.run.batch import results
from engine.run.measure import tables
from engine.run.measure.columns import with_ratios
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.run.measure import test_recount as recount
from tests.engine.support import document_of, long_unless, publish, subscribe, subscriber_away

STATES = ("delivered", "missed", "kept", "on_its_way", "out_of_reach")
PERCENTILES = ["delay_s.p50", "delay_s.p99"]
RADIOS = recount.RADIOS | {
    "lora": {"kind": "lora", "preset": "short-fast", "battery_mah": 2000},
    "sleeping": {"kind": "unit-disk", "mac": "low-power-listening", "battery_mah": 2000},
}
SETTINGS = [*RADIOS, "mobile", "content"]
CASES = [
    (name, x) for name in recount.PUBLISHERS for x in SETTINGS if x != "content" or protocol(name).by_content
]
SAMPLE = list(zip(cycle(recount.USUAL), SETTINGS[:-1], strict=False))
SAMPLE.append(("hash", "content"))


def finished(document, engine="interpreted"):
    run = Run(load_scenario(document), trace="none", engine=engine, drawn=False, judged=False)
    run.advance(document["duration_s"])
    return run


def rows_of(table, run):
    types, parts = tables.TABLES[table]
    columns = ([part[name] for name in types] for part in parts(run))
    return [dict(zip(types, row, strict=True)) for part in columns for row in zip(*part, strict=True)]


def aggregated(deliveries, nodes):
    """Compute a run's metrics from its rows, by the definitions in docs/sweep-reference.md."""

    def over(rows, name, function):
        values = [row[name] for row in rows if row[name] is not None]
        return function(values) if values else None

    states, last = Counter(row["state"] for row in deliveries), {}
    assert states.keys() <= set(STATES)
    for row in deliveries:
        if row["delay_s"] is not None:
            last[row["publication"]] = max(row["delay_s"], last.get(row["publication"], 0))
    return {
        **{state: states[state] for state in STATES},
        "subscribed": len(deliveries),
        "expected": len(deliveries) - states["out_of_reach"],
        "received": over(deliveries, "delay_s", len) or 0,
        "hops_per_delivery": over(deliveries, "hops", fmean),
        "most_hops": over(deliveries, "hops", max),
        "delay_s": over(deliveries, "delay_s", fmean),
        "delay_s.p50": over(deliveries, "delay_s", np.median),
        "delay_s.p99": over(deliveries, "delay_s", lambda x: np.percentile(x, 99)),
        "last_delivery_s": fmean(last.values()) if last else None,
        **{name: over(nodes, name, fsum) for name in ("bytes", "air_time_s", "energy_j", "listening_j")},
        "total_energy_j": over(nodes, "energy_j", fsum) + over(nodes, "listening_j", fsum),
        "bytes_for.publications": over(nodes, "publication_bytes", sum),
        "bytes_for.upkeep": over(nodes, "upkeep_bytes", sum),
        "sent_by.mean": over(nodes, "sent", sum) / over(nodes, "on_share", fsum),
        "sent_by.most": over(nodes, "sent", max),
        **{f"most_{x}": over(nodes, x, max) for x in ("bytes", "air_time_s", "energy_j", "air_time_share")},
        **{f"most_{x}": over(nodes, x, max) for x in ("channel_utilisation", "radio_on_share")},
        **{f"mean_{x}": over(nodes, x, fmean) for x in ("channel_utilisation", "radio_on_share")},
        "least_battery_days": over(nodes, "battery_days", min),
        "briefly_on": sum(row["on_share"] > 0 and row["air_time_share"] is None for row in nodes),
    }


def checked(document):
    """Assert that the tables of a scenario aggregate to its metrics, and return the rows of both tables."""
    run = finished(document)
    deliveries, nodes = rows_of("deliveries", run), rows_of("nodes", run)
    found, row = aggregated(deliveries, nodes), with_ratios(results(run, PERCENTILES))
    assert found == pytest.approx({name: row[name] for name in found}, abs=1e-9)
    assert len({(x["publication"], x["subscriber"]) for x in deliveries}) == len(deliveries)
    return deliveries, nodes


def scenario_of(name, setting):
    """Return a scenario with clients, loss, faults, changing subscribers, and a warm-up that ends amid the traffic."""
    document = recount.scenario_of(name, setting if setting in recount.RADIOS else "ideal", "light", True)
    document |= {"radio": RADIOS.get(setting, {"kind": "ideal"}), "warmup_s": 21.5}
    if setting == "mobile":
        if (
            name == "spine"
        ):  # it needs clients, which are then the only mobile nodes and evade a failed router
            events = [*document["events"], {"t": 22, "do": "fail-node", "node": "c3"}]
        else:
            del document["clients"]
            routers = {"c0": "a", "c1": "d"}
            events = [
                e | {"node": routers[e["node"]]} if e.get("node") in routers else e
                for e in document["events"]
            ]
        document["events"] = [e for e in events if "link" not in e]
        document["mobility"] = {"kind": "waypoint", "speed_m_per_s": 2, "width_m": 70, "height_m": 40}
    if setting == "content":
        for k, event in enumerate(document["events"]):
            if (channel := event.pop("channel", None)) is not None:
                event["content"] = {"room": channel, "temp": k % 4 if event["do"] == "publish" else [0, 2]}
    return document


@pytest.mark.slow
@pytest.mark.parametrize("case", [long_unless(x in SAMPLE, x) for x in CASES], ids="-".join)
def test_the_tables_aggregate_to_the_metrics_for_each_protocol_and_radio(case):
    deliveries, nodes = checked(scenario_of(*case))
    assert min(row["published_s"] for row in deliveries) >= 21.5
    assert any(row["state"] == "out_of_reach" for row in deliveries)
    assert any(0 < row["on_share"] < 1 for row in nodes)


def test_the_cases_cover_every_kind_of_radio():
    kinds = {get_args(model.model_fields["kind"].annotation)[0] for model in get_args(Models)}
    assert {radio["kind"] for radio in RADIOS.values()} == kinds
    assert {setting for _, setting in SAMPLE} == set(SETTINGS)


def test_both_engines_give_the_same_rows():
    runs = [finished(scenario_of("psvr", "ideal"), engine) for engine in ("interpreted", "compiled")]
    for table in tables.TABLES:
        assert rows_of(table, runs[0]) == rows_of(table, runs[1]) != []


def line(events, duration_s=10, **more):
    """Return a scenario with flooding on the line a - b - c - d, whose links are 20 m long and take 10 ms."""
    nodes = [{"id": node, "x": 20 * k, "y": 5} for k, node in enumerate("abcd")]
    nodes[0]["name"] = "Gateway"
    topology = {"kind": "explicit", "nodes": nodes, "range_m": 25}
    return document_of("flooding", topology, events, duration_s, **more)


def test_each_subscriber_at_the_time_of_a_publication_has_a_row_with_its_state():
    events = [*map(subscribe, "acd"), publish("a", 3), {"t": 4.5, "do": "fail-node", "node": "d"}]
    events += [publish("a", 5), subscribe("b", t=5.001)]
    events += [publish("a", 9.9), {"t": 9.905, "do": "fail-link", "link": ["b", "c"]}]
    events += [publish("a", 10), {"t": 10, "do": "restore-link", "link": ["b", "c"]}]
    deliveries, _ = checked(line(events, warmup_s=4))
    assert [tuple(row.values()) for row in deliveries] == [
        ("p2", "c", "a", 5, "c", "delivered", pytest.approx(0.02), 2),
        ("p2", "c", "a", 5, "d", "out_of_reach", None, None),
        ("p3", "c", "a", 9.9, "b", "delivered", pytest.approx(0.01), 1),
        ("p3", "c", "a", 9.9, "c", "missed", None, None),
        ("p3", "c", "a", 9.9, "d", "out_of_reach", None, None),
        ("p4", "c", "a", 10, "b", "delivered", pytest.approx(0.01), 1),  # after the end
        ("p4", "c", "a", 10, "c", "out_of_reach", pytest.approx(0.02), 2),
        ("p4", "c", "a", 10, "d", "out_of_reach", None, None),
    ]


def test_a_filter_has_rows_only_for_the_publications_that_match_it():
    events = [{"t": 0, "do": "subscribe", "node": "d", "content": {"temp": [20, 30]}}]
    events += [{"t": 20, "do": "publish", "node": "a", "content": {"temp": x}} for x in (19, 25, 31)]
    deliveries, _ = checked(line(events, 21) | {"protocol": {"name": "sf"}})
    assert [(row["publication"], row["state"]) for row in deliveries] == [("p2", "delivered")]


def test_stored_and_travelling_publications_have_states_of_their_own():
    stored = subscriber_away(500, "phoenix")
    stored["events"] = [subscribe("s", t=10), publish("p", 19.999)]
    stored["events"].append({"t": 20, "do": "fail-node", "node": "s"})
    held = {"t": 3.005, "do": "delay-message", "from": "a", "to": "b", "message": "PUB", "by_s": 3000}
    travelling = line([subscribe("d"), publish("a", 3), held], 4)
    found = [checked(x)[0] for x in (stored | {"duration_s": 25}, travelling)]
    assert [[row["state"] for row in rows] for rows in found] == [["kept"], ["on_its_way"]]


def test_each_node_has_a_row_with_its_final_position_and_its_time_switched_on():
    events = [{"t": 7, "do": "fail-node", "node": "d"}, {"t": 1, "do": "fail-node", "node": "c"}]
    events.append({"t": 9.9, "do": "add-node", "id": "new", "x": 0, "y": 25})
    mobility = {"kind": "trace", "paths": {"b": [[0, 20, 5], [8, 12, 9]]}}
    _, nodes = checked(line(events, warmup_s=4, mobility=mobility))
    shown = ("node", "node_name", "alive", "x_m", "y_m", "on_share", "radio_on_share")
    assert [tuple(row[name] for name in shown) for row in nodes] == [
        ("a", "Gateway", True, 0, 5, 1, 1),
        ("b", "b", True, 12, 9, 1, 1),
        ("c", "c", False, 40, 5, 0, None),
        ("d", "d", False, 60, 5, 0.5, 1),
        ("new", "new", True, 0, 25, pytest.approx(0.1 / 6), None),
    ]


def test_a_network_without_metres_has_no_positions():
    _, nodes = checked(document_of("flooding", {"kind": "gnp", "n": 3, "mean_degree": 2}, [], 1))
    assert [(row["x_m"], row["y_m"]) for row in nodes] == [(None, None)] * 3


@pytest.mark.parametrize(("limit", "sizes"), [(1, [2, 2, 2]), (3, [4, 2]), (6, [6]), (7, [6])])
def test_a_large_table_comes_in_parts_that_are_never_empty(monkeypatch, limit, sizes):
    monkeypatch.setattr(tables, "BATCH_ROWS", limit)
    events = [*map(subscribe, "cd"), *(publish("a", 3, channel) for channel in "xcxccx")]
    parts = tables.TABLES["deliveries"].parts(finished(line(events, 4)))
    assert [len(part["state"]) for part in parts] == sizes
