"""Tests the moment of every metric against a reading of the run's report."""

from functools import cache

import pytest

from engine.run.interactive.moments import moment_of
from engine.run.measure.books import books_of
from engine.run.measure.metrics import METRICS, Results
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

WARMUP_S, FAULT_S = 17, 22


def publications(nodes, times):
    return [{"t": t, "do": "publish", "node": nodes[t % len(nodes)], "channel": "c"} for t in times]


def played(protocol, topology, subscribers, events, duration_s, **more):
    subscriptions = [{"t": 1, "do": "subscribe", "node": v, "channel": "c"} for v in subscribers]
    document = {"version": 1, "seed": 2, "topology": topology, "protocol": protocol, "duration_s": duration_s}
    run = Run(load_scenario(document | {"events": subscriptions + events, "warmup_s": WARMUP_S} | more))
    run.advance(duration_s)
    return run


@cache
def run_of(name):
    line = {"kind": "line", "n": 5}
    if name == "mft":  # a broker stores the publication for the subscriber behind the cut
        events = [*publications("0", (18, 20, 22)), {"t": 20.001, "do": "fail-link", "link": ["3", "4"]}]
        return played({"name": "mft"}, line, "24", events, 30)
    if name == "flooding":
        events = [*publications("0", (15, 18, 20)), {"t": 19, "do": "fail-node", "node": "3"}]
        return played({"name": "flooding"}, line, "24", events, 25)
    events = [*publications("dr", range(15, 36)), {"t": FAULT_S, "do": "fail-node", "node": "r"}]
    events += [{"t": FAULT_S, "do": "fail-node", "node": "a"}] * (name == "never heals")
    protocol = {"name": "psvr", "params": {"root": "r", "lease_s": 4, "forget_s": 12}}
    topology, radio = {"kind": "builtin", "name": "psvr-fig5"}, {"kind": "ideal", "delay_s": 0.4}
    if name == "never heals":
        return played(protocol, topology, "ab", [e for e in events if e["t"] < 24], 25, radio=radio)
    return played(protocol, topology, "ab", events, 60, radio=radio)


def expected_moment(report, events, column, causes):
    """Return the fields that the report implies, or None for a metric with a search that this test does not know."""
    name, _, member = column.partition(".")
    published = [p for p in report["publications"] if p["t"] >= WARMUP_S]
    pairs = [(p, v) for p in published for v in p["expected"] + p["out_of_reach"]]
    got = [(p, v) for p, v in pairs if v in p["delivered"]]
    lacking = [(p, v) for p, v in pairs if v not in p["delivered"]]
    missed = [(p, v) for p, v in lacking if v in p["expected"]]
    fault, nodes = report["stabilisation"]["faults"][-1], report["radio_use"]["nodes"]

    def failed(p):
        return {e["node"] for e in events if e["do"] == "fail-node" and e["t"] <= p["t"]}

    def first(found):
        return (
            {"t": found[0][0]["t"], "node": found[0][1]} if found else {"t": published[0]["t"], "node": None}
        )

    def delivery(size):
        p, v = max(got, key=lambda pair: size(pair[0], pair[0]["delivered"][pair[1]]))
        return {
            "t": p["t"],
            "from_s": p["t"],
            "to_s": p["delivered"][v]["t"],
            "publication": int(p["id"][1:]),
        }

    def healing():
        if not report["legitimacy"]:
            return {"t": 0, "healed": None}
        seconds = fault["layers"][member or "all"]["seconds"]
        to_s = report["end_s"] if seconds is None else fault["t"] + seconds
        t = to_s - 0.1 if seconds else to_s  # the judges take a sample every 0.1 s
        return {"t": t, "from_s": fault["t"], "to_s": to_s, "healed": seconds is not None}

    def while_healing():
        to_s = healing().get("to_s", report["end_s"])
        # An earlier publication was in flight at the fault if a copy was sent or delivered afterwards.
        last_s = {p["id"]: max(x["t"] for x in (p, *p["sends"], *p["delivered"].values())) for p, _ in missed}
        times = [p["t"] for p, _ in missed if fault["t"] <= last_s[p["id"]] and p["t"] < to_s]
        return {"t": times[0] if times else fault["t"] if report["legitimacy"] else 0}

    def legitimate():
        since_s = report["legitimacy"][member]["since_s"]
        return {"t": report["end_s"] if since_s is None else max(0, since_s - 0.1)}

    def busiest(field):
        values = (nodes | report["radio_budget"]["nodes"])[field]
        left_out = () if field in nodes else report["radio_budget"].get("briefly_on", ())
        by_node = {v: x or 0 for v, x in zip(nodes["node"], values, strict=True) if v not in left_out}
        return {"t": WARMUP_S, "node": max(by_node, key=by_node.get)}

    without_search = {
        "publications": first([]),
        "time": {"t": WARMUP_S, "publication": None},
        "state": {"t": report["end_s"]},
        "run": {"t": 0},
    }
    readings = {
        "delivery_ratio delivered": lambda: first(missed),
        "missed": lambda: first([(p, v) for p, v in missed if v not in p["kept"]]),
        "missed_by": lambda: first([(p, v) for p, v in missed if causes.get((p["id"], v)) == member]),
        "delivery_of_published received": lambda: first(lacking),
        "out_of_reach": lambda: first([(p, v) for p, v in pairs if v in p["out_of_reach"]]),
        "cut_off": lambda: first([(p, v) for p, v in pairs if v in p["out_of_reach"] and v not in failed(p)]),
        "kept on_its_way": lambda: first([(p, v) for p, v in missed if v in p[name]]),
        "delay_s last_delivery_s late_ratio": lambda: delivery(lambda p, d: round(d["t"] - p["t"], 6)),
        "hops hops_per_delivery most_hops": lambda: delivery(lambda _, d: d["hops"]),
        "transmissions transmissions_per_publication transmissions_per_delivery": lambda: {
            "t": max(published, key=lambda p: p["messages"])["t"]
        },
        "duplicates": lambda: {"t": next((p for p in published if p["duplicates"]), published[0])["t"]},
        "unfinished": lambda: {"t": next((p for p in published if p["on_its_way"]), published[0])["t"]},
        "healed_s stabilised_s stabilised_rounds": healing,
        "missed_while_healing": while_healing,
        "legitimate_s": legitimate,
        "most_bytes": lambda: busiest("bytes"),
        "most_air_time_s": lambda: busiest("air_time_s"),
        "most_energy_j": lambda: busiest("energy_j"),
        "most_channel_utilisation": lambda: busiest("channel_utilisation"),
        "most_radio_on_share": lambda: busiest("radio_on_share"),
        "least_battery_days": lambda: {"t": WARMUP_S, "node": None},  # these radios have no battery
        "most_air_time_share": lambda: {
            "t": WARMUP_S,
            "node": report["radio_budget"]["busiest"]["node"],
        },
        "sent_by": lambda: without_search["time"],
    }
    by_name = (read() for names, read in readings.items() if name in names.split())
    metric = next(x for x in METRICS if x.name == name)
    return next(by_name, None if metric.moment else without_search[metric.covers])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["heals", "never heals", "flooding", "mft"])
def test_the_moment_of_every_metric_agrees_with_the_report(name):
    run = run_of(name)
    report, results = run_report(run), Results(run)
    causes = {(f"p{number}", run.network.ids[v]): cause for (number, v), cause in results.causes.items()}
    columns = [column for metric in METRICS for column in metric.names(run.protocol)]
    for column in [*columns, "delay_s.p95", "count.own", "mean.own"]:
        found = moment_of(results, column)
        if column == "delivery_of_routed":  # the report does not say which subscribers the brokers knew
            p = report["publications"][found["publication"] - 1]
            assert found["node"] in set(p["expected"]) - set(p["delivered"])
            continue
        expected = expected_moment(report, [e.model_dump() for e in run.scenario.events], column, causes)
        assert expected is not None, f"{column} needs a reading"
        assert {key: found[key] for key in expected} == pytest.approx(expected), column
        if found["publication"] and found["healed"] is None:
            delivered = report["publications"][found["publication"] - 1]["delivered"]
            assert found["over_s"] > max([found["t"], *(d["t"] for d in delivered.values())]), column


@pytest.mark.slow
def test_the_moment_of_a_recovery_names_the_fault_and_counts_the_missed_publications():
    run = run_of("heals")
    found, report = moment_of(Results(run), "healed_s"), run_report(run)
    assert found["fault"] == {"t": FAULT_S, "do": "fail-node", "node": "r"}
    a, b = (sum(p["t"] >= FAULT_S and v not in p["delivered"] for p in report["publications"]) for v in "ab")
    assert found["detail"] == f"Meanwhile, node a missed {a} publications, and node b missed {b}."
    assert moment_of(Results(run_of("never heals")), "healed_s")["more"] == 1


def test_the_moment_of_pairs_out_of_reach_counts_the_other_subscribers():
    events = [{"t": 17, "do": "fail-node", "node": "1"}, *publications("0", (18, 19))]
    run = played({"name": "flooding"}, {"kind": "line", "n": 5}, "234", events, 20)
    assert moment_of(Results(run), "out_of_reach")["detail"] == (
        "Node 2 could not receive 2 publications, and 2 other subscribers could not receive 4 in total."
    )


def test_a_missed_publication_is_named_with_its_time_and_is_over_before_the_next():
    events = [*publications("0", (18,)), {"t": 18.001, "do": "fail-link", "link": ["1", "2"]}]
    events.append({"t": 18.3, "do": "publish", "node": "0", "channel": "c"})
    run = played({"name": "flooding"}, {"kind": "line", "n": 3}, "12", events, 20)
    found = moment_of(Results(run), "delivery_ratio")
    assert found["cause"] == "Node 2 missed the publication from node 0 at 18.0 s."
    assert run_report(run)["publications"][0]["delivered"]["1"]["t"] < found["over_s"] < 18.3


def test_a_publication_that_is_in_transit_at_the_end_is_not_called_missed():
    run = played({"name": "flooding"}, {"kind": "line", "n": 3}, "2", publications("0", (18, 20)), 20)
    assert moment_of(Results(run), "unfinished")["publication"] == 2
    assert moment_of(Results(run), "delivery_ratio")["cause"] == ""
    cut_short = Results(run, books=books_of(run, 0))
    cause = moment_of(cut_short, "on_its_way")["cause"]
    assert cause == "The publication from node 0 at 20.0 s was still on its way to node 2."
    assert moment_of(cut_short, "missed")["publication"] is None


def test_the_moment_of_duplicates_is_the_first_publication_that_arrived_twice():
    # Nodes that remember one publication deliver it again after they have seen another.
    events = publications("0", (18, 20)) + publications("2", (20,))
    run = played({"name": "flooding", "params": {"memory": 1}}, {"kind": "line", "n": 4}, "13", events, 20.1)
    first = next(p for p in run_report(run, most_events=0)["publications"] if p["duplicates"])
    found = moment_of(Results(run, books=books_of(run, 0)), "duplicates")
    assert (found["t"], f"p{found['publication']}") == (20, first["id"])
