"""Tests that every table and rate limit counts its overflows, names its parameter, and gets a sufficient default size."""

from itertools import permutations
from types import SimpleNamespace

import pytest

from engine.core.declare import NONE, Overflows, TooSmall
from engine.core.errors import ScenarioError
from engine.core.storage import columns
from engine.core.warning_kinds import texts
from engine.layers.overflows import note_replaced
from engine.plugins.load import from_source
from engine.registry import BUILT_IN, add
from engine.run.run import Run
from tests.engine.plugins.support import DELIVER, GRID, SOURCE
from tests.engine.support import document_of, play, publish, subscribe


def line(n):
    return {"kind": "line", "n": n}


def outage(begin, end, link=("1", "2")):
    """Return events that fail a link at `begin` and restore it at `end`."""
    return [
        {"t": begin, "do": "fail-link", "link": list(link)},
        {"t": end, "do": "restore-link", "link": list(link)},
    ]


def totals(run):
    """Return the numbers of deliveries and of duplicates in a run."""
    return sum(len(p.delivered) for p in run.publications), sum(p.duplicates for p in run.publications)


def burst(t, count, node="0"):
    """Return `count` publications by one node at time t."""
    return [publish(node, t)] * count


def churn(t, count, node="0"):
    """Return `count` pairs of a subscribe and an unsubscribe event by one node at time t."""
    return [
        {"t": t, "do": do, "node": node, "channel": "busy"} for do in ("subscribe", "unsubscribe")
    ] * count


SQUARE = {"kind": "grid", "rows": 2, "cols": 2}
CONTENT = {"a": "1", "b": "2", "c": "3"}
BY_THREE_FILTERS = [
    *({"t": 20, "do": "subscribe", "node": v, "content": {k: x}} for v in "05" for k, x in CONTENT.items()),
    *({"t": 25 + k / 200, "do": "publish", "node": v, "content": CONTENT} for k in range(5) for v in "182"),
]
FROM_BOTH_ENDS = [*(subscribe(v, t=10) for v in "04"), *burst(20, 10), *burst(20, 10, "4")]
STORED = [subscribe("2", t=5), *outage(12, 20), *(publish("0", 13 + k / 2) for k in range(20))]
BROKERS = {"brokers": ["0", "1"]}
LONG_ROUTE = document_of(
    "aodv", line(55), [subscribe("0"), publish("54", 1)], 35, radio={"kind": "ideal", "delay_s": 0.12}
)
TOO_SMALL = {
    ("flooding", "memory"): (2, document_of("flooding", line(3), [subscribe("2"), *burst(5, 3)], 6)),
    ("psvr2", "memory"): (2, document_of("psvr2", line(3), [subscribe("2"), *burst(20, 3)], 21)),
    **{
        (name, "remembered"): (1, document_of(name, {"kind": "grid", "n": 9}, BY_THREE_FILTERS, 26))
        for name in ("hash", "rb", "spine")
    },
    **{
        (name, "recent"): (8, document_of(name, line(5), FROM_BOTH_ENDS, 21))
        for name in ("shen", "single-tree", "sf", "brokers")
    },
    **{
        (name, "memory"): (1, document_of(name, line(5), FROM_BOTH_ENDS, 21))
        for name in ("simple-routing", "phoenix", "mft")
    },
    **{
        (name, "store"): (4, document_of(name, line(3), STORED, 40, params=BROKERS))
        for name in ("phoenix", "mft")
    },
    ("aodv", "store"): (4, document_of("aodv", line(3), [subscribe("2"), *burst(1, 5)], 3)),
    ("aodv", "diameter"): (3, LONG_ROUTE),
    ("aodv", "timeout_factor"): (1.0, LONG_ROUTE),
    **{
        (name, "spare_subs"): (32, document_of(name, line(3), churn(20, 160), 21))
        for name in ("psvr", "shen")
    },
    ("mpl", "buffer"): (2, document_of("mpl", line(3), [subscribe("2"), *burst(5, 40)], 6)),
    ("mpl", "summary_room"): (3, document_of("mpl", line(3), [publish("0", 5), publish("2", 5)], 6)),
    ("sb", "endings"): (1, document_of("sb", line(3), [*churn(5, 1), *churn(5, 1, "2")], 6)),
    ("mft", "list_room"): (
        3,
        document_of(
            "mft",
            SQUARE,
            [*(subscribe(v, t=5) for v in "123"), *outage(12, 30, "13"), *outage(35, 44, "23")],
            45,
        ),
    ),
}
"""By protocol and parameter: a value that is too small for a scenario."""


def with_params(document, **params):
    return document | {"protocol": document["protocol"] | {"params": document["protocol"]["params"] | params}}


def too_small(name, parameter):
    """Return the scenario from TOO_SMALL for this protocol and parameter, with the too small value set."""
    value, document = TOO_SMALL[name, parameter]
    return with_params(document, **{parameter: value})


def counts_of(spec):
    """Return the overflow counters that a protocol declares."""
    return [f.kind for _, f in columns(spec) if isinstance(f.kind, Overflows)]


def test_every_table_whose_size_is_a_parameter_has_an_overflow_counter():
    for spec in BUILT_IN.values():
        sizes = {axis for _, f in columns(spec) for axis in f.axes} & {p.name for p in spec.all_params()}
        assert sizes <= {kind.parameter for kind in counts_of(spec)}, spec.name


def test_every_declared_overflow_counter_has_a_test_scenario():
    declared = {
        (name, kind.parameter)
        for name, x in BUILT_IN.items()
        for kind in counts_of(x)
        if not isinstance(kind, TooSmall)
    }
    assert declared == {*TOO_SMALL, ("psvr", "free_copies")}  # see test_storm_limits.py


@pytest.mark.slow
@pytest.mark.parametrize(("name", "parameter"), TOO_SMALL)
def test_a_run_warns_of_overflows_with_a_too_small_table_but_not_with_the_automatic_size(name, parameter):
    value, document = TOO_SMALL[name, parameter]
    run = play(too_small(name, parameter), judged=False)
    assert list(run.overflows()) == [parameter]
    *estimates, warning = texts(run.warnings())
    assert len(estimates) == (parameter == "timeout_factor")  # a search can fail before any reply is late
    assert warning.startswith(f"{parameter} = {value} was too small ")
    assert warning.endswith(f"Raise protocol.params.{parameter}")
    run = play(document, judged=False)
    assert (run.overflows(), texts(run.warnings())) == ({}, [])


def test_a_run_fails_if_a_nodes_own_subscriptions_exceed_its_records_table():
    events = [subscribe("0", "a"), subscribe("0", "b")]
    with pytest.raises(ScenarioError, match=r"records: .* the limit “Room for subscriptions” \(found 1\)"):
        play(document_of("sb", line(2), events, 2, params={"records": 1}))


# --- what counts


@pytest.mark.parametrize("name", ["aodv", "phoenix"])
def test_the_overflow_count_of_a_store_equals_the_number_of_lost_publications(name):
    run = play(too_small(name, "store"), judged=False)
    assert run.overflows() == {"store": len(run.publications) - totals(run)[0]}


def test_a_duplicate_filter_counts_an_overflow_whenever_it_lets_a_duplicate_through():
    for arrivals in set(permutations([1, 1, 2, 3, 4])):
        table, memory, news = SimpleNamespace(memory_overflows=[0], memory_horizon=[0]), [NONE, NONE], 0
        for number in arrivals:
            if number not in memory:
                note_replaced(table, 0, memory.pop(0), number, True)
                memory.append(number)
                news += 1
        assert news == 4 or table.memory_overflows[0] > 0, arrivals


def test_evicting_a_duplicate_filter_entry_after_the_last_copy_arrived_is_not_an_overflow():
    events = [subscribe("2"), *(publish("0", 5 + k / 10) for k in range(20))]
    assert play(document_of("flooding", line(3), events, 8, params={"memory": 1})).overflows() == {}


def test_evicting_an_expired_table_entry_does_not_count_as_an_overflow():
    delay = {"t": 5, "do": "delay-message", "from": "0", "to": "1", "message": "PUB", "by_s": 10}
    events = [subscribe("1"), publish("0", 5), delay, publish("0", 9)]
    for remember_s, expected in ((30.0, {"memory": 2}), (2.0, {})):
        params = {"memory": 1, "remember_s": remember_s}
        assert play(document_of("flooding", line(2), events, 16, params=params)).overflows() == expected


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name, spec in BUILT_IN.items() if counts_of(spec)])
def test_entries_written_by_a_memory_fault_cause_no_overflow(name):
    fault = {"t": 15, "do": "corrupt", "node": "*", "layer": "*"}
    events = [subscribe("3", t=10), fault, *(publish("0", 15 + k / 2) for k in range(20))]
    assert play(document_of(name, SQUARE, events, 26), judged=False).overflows() == {}


def test_overflow_counts_survive_crashes_corruption_and_snapshots():
    run = play(too_small("flooding", "memory"))
    before = run.overflows()
    for do in ("fail-node", "restore-node"):
        run.command({"do": do, "nodes": ["0", "1", "2"]})
    run.command({"do": "corrupt", "node": "*", "layer": "*"})
    assert run.overflows() == Run.resume(run.snapshot()).overflows() == before != {}


@pytest.mark.parametrize(
    ("name", "parameter"),
    [
        ("psvr", "spare_subs"),
        *(pytest.param(*x, marks=pytest.mark.slow) for x in (("flooding", "memory"), ("mft", "store"))),
    ],
)
def test_both_engines_count_the_same_overflows(name, parameter):
    interpreted, compiled = (play(too_small(name, parameter), engine=x) for x in ("interpreted", "compiled"))
    assert compiled.digest == interpreted.digest
    assert (
        compiled.overflows() == Run.resume(compiled.snapshot()).overflows() == interpreted.overflows() != {}
    )


@pytest.mark.usefixtures("own_registry")
def test_a_plug_in_protocol_can_count_the_overflows_of_its_own_tables():
    field = '    lost: Annotated[Column[int], Overflows("news got lost", parameter="channels")]\n    seen:'
    text = SOURCE.replace("    seen:", field).replace(DELIVER, "st.flood.lost[v] += 3")
    add(from_source("mine.py", f"from ringcast.declare import Column, Overflows\n{text}", BUILT_IN.values()))
    run = play(GRID)
    assert run.overflows() == {"channels": 3}
    assert texts(run.warnings()) == [
        "channels = 8 was too small 3 times: news got lost. Raise protocol.params.channels"
    ]


# --- automatic sizes under load


def periodic(publishers, subscribers, rate_per_s, start_s, end_s):
    """Return a workload with periodic publications."""
    choice = {"publishers": publishers, "subscribers": subscribers, "publications": "periodic"}
    return choice | {"rate_per_s": rate_per_s, "subscribe_s": 5, "start_s": start_s, "end_s": end_s}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["mft", "phoenix"])
def test_an_automatically_sized_store_holds_all_publications_of_an_outage(name):
    workload = periodic(["0"], ["2"], 50, 10, 50)
    run = play(
        document_of(name, line(3), outage(12, 48), 130, params=BROKERS, workload=workload), judged=False
    )
    assert (totals(run), run.overflows()) == ((2000, 0), {})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("radio", "rate_per_s"),
    [
        ({"kind": "log-distance", "mac": "ieee802.15.4"}, 100),
        ({"kind": "unit-disk", "payload_bytes": 1000}, 15),
    ],
)
def test_flooding_delivers_no_duplicates_when_copies_wait_in_radio_queues(radio, rate_per_s):
    topology = {"kind": "geometric", "n": 5, "side_m": 30, "range_m": 40}
    workload = {"publishers": 2, "subscribers": 3, "rate_per_s": rate_per_s, "start_s": 20, "end_s": 23}
    run = play(document_of("flooding", topology, [], 40, radio=radio, workload=workload), judged=False)
    assert (totals(run)[1], run.overflows()) == (0, {})
    assert run.counts["PUB"] <= 5 * len(run.publications)


@pytest.mark.slow
def test_brokers_deliver_no_duplicates_under_heavy_load_when_a_link_fails():
    workload = periodic(["0"], ["1", "2", "3"], 150, 10, 26)
    run = play(document_of("mft", SQUARE, outage(12, 0, "13")[:1], 100, workload=workload), judged=False)
    assert (totals(run), run.overflows()) == ((7200, 0), {})


@pytest.mark.slow
@pytest.mark.parametrize("name", ["shen", "single-tree", "sf", "brokers"])
def test_tree_protocols_deliver_no_duplicates_after_the_root_fails(name):
    subscribers = [str(v) for v in range(1, 20, 3)]
    workload = periodic(["2", "3", "5"], subscribers, 50, 33, 36) | {"subscribe_s": 12}
    events = [{"t": 30, "do": "fail-node", "nodes": {"role": "centre"}}]
    topology = {"kind": "geometric", "n": 20, "mean_degree": 6}
    run = play(document_of(name, topology, events, 38, seed=3, workload=workload), judged=False)
    assert (totals(run)[1], run.overflows()) == (0, {})


@pytest.mark.slow
@pytest.mark.parametrize(("n", "delay_s"), [(60, 0.12), (300, 0.01), (10, 1.0)])
def test_aodv_delivers_over_long_routes(n, delay_s):
    events = [subscribe("0"), *(publish(str(n - 1), t) for t in range(1, 6))]
    run = play(
        document_of("aodv", line(n), events, 40 + 60 * delay_s, radio={"kind": "ideal", "delay_s": delay_s}),
        judged=False,
    )
    assert (totals(run), run.overflows()) == ((5, 0), {})


def test_a_burst_of_subscriptions_does_not_suppress_another_subscription():
    events = [*churn(20, 75), subscribe("2", t=20.05), publish("0", 22)]
    assert totals(play(document_of("psvr", line(3), events, 23))) == (1, 0)
    assert totals(play(document_of("psvr", line(3), events, 23, params={"spare_subs": 32}))) == (0, 0)


@pytest.mark.slow
def test_live_subscriptions_that_exceed_the_rate_limit_replay_exactly():
    run = play(document_of("psvr", line(3), [], 21), 20)
    for k, event in enumerate(churn(20, 80)):
        assert k > 10 or run.scenario.protocol.params == {}
        run.command(event)
    replay = Run(run.scenario)
    for each in (run, replay):
        each.advance(21)
    assert (replay.digest, replay.overflows()) == (run.digest, run.overflows())
    assert list(run.overflows()) == ["spare_subs"]
