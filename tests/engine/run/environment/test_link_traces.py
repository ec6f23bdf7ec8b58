"""Tests runs on link traces against an independent model, which reads only the traces in the scenario document."""

import random
from collections import Counter
from itertools import combinations
from math import sqrt

import pytest

from engine.core.errors import ScenarioError
from engine.core.trace import DROP, FILTERED, RECV, SEND
from engine.core.warning_kinds import texts
from engine.run import batch
from engine.run.measure.link_measurement import is_measuring
from engine.run.measure.outlook import outlook
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import as_document, load_scenario
from engine.sweeps.static_runs import check_routes

AWAY = 16


def scenario(ratios, protocol="flooding", trace=None, **more):
    """Return a scenario with a link trace. `ratios` maps each link, written as two letters, to its changes."""
    nodes = [{"id": node} for node in sorted({node for link in ratios for node in link})]
    trace = {"ratios": list(ratios.values()), **(trace or {})}
    topology = {"kind": "explicit", "nodes": nodes, "links": list(map(list, ratios)), "trace": trace}
    protocol = {"name": protocol} if isinstance(protocol, str) else protocol
    return load_scenario({"version": 1, "topology": topology, "protocol": protocol, "duration_s": 60, **more})


def random_ratios(seed, choices=(0, 0, 0.3, 0.8, 1, 1)):
    """Return a random trace with four changes for each link of a complete graph on the nodes a to e."""
    draw = random.Random(seed)
    return {
        "".join(draw.sample(pair, 2)): [
            [t, draw.choice(choices), draw.choice(choices)] for t in sorted(draw.sample(range(0, 60, 5), 4))
        ]
        for pair in combinations("abcde", 2)
    }


def ratio(ratios, sender, receiver, t):
    """Look up the delivery ratio from sender to receiver at time t in the trace `ratios`."""
    is_back = sender + receiver not in ratios
    rows = [row for row in ratios[receiver + sender if is_back else sender + receiver] if row[0] <= t]
    return rows[-1][1 + is_back] if rows else 1


def traffic(**more):
    """Return scenario fields with a small workload, plus the given fields."""
    return {"workload": {"subscribers": 3, "publishers": 2, "rate_per_s": 1, "start_s": 5}, **more}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("radio", "start_s", "speed"), [("ideal", 0, 1), ("measured", 12, 0.5), ("ideal", 22, 0)]
)
def test_each_link_direction_delivers_the_share_of_frames_that_its_trace_specifies(radio, start_s, speed):
    ratios = random_ratios(1)
    workload = {"subscribers": 5, "publishers": 5, "rate_per_s": 2, "start_s": 0}
    trace = {"start_s": start_s, "speed": speed}
    run = Run(scenario(ratios, trace=trace, radio={"kind": radio}, workload=workload), trace="all")
    run.advance(60)
    records, ids = run.drain(), run.network.ids
    # A frame that the receiver's neighbourhood filters out has crossed the link.
    received = {(r[2], r[3]) for r in records if r[0] == RECV or (r[0] == DROP and r[6] == FILTERED)}
    sent, arrived = Counter(), Counter()
    for _, t, frame, _, v, *_ in (r for r in records if r[0] == SEND and r[1] < 59):
        for w in set(range(5)) - {v}:
            before, after = (ratio(ratios, ids[v], ids[w], start_s + speed * s) for s in (t, t + 0.01))
            if before == after:
                sent[before] += 1
                arrived[before] += (frame, w) in received
    assert sorted(sent) == [0, 0.3, 0.8, 1]
    for share, count in sent.items():
        assert count > 200
        assert abs(arrived[share] / count - share) <= 4 * sqrt(share * (1 - share) / count)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_a_flood_reaches_exactly_the_nodes_that_the_link_trace_connects_and_expects_no_others(seed):
    ratios = {
        link: [[t, r, r] for t, r, _ in rows] for link, rows in random_ratios(seed, (0, 0, 0, 1)).items()
    }
    events = [{"t": 0, "do": "subscribe", "node": node, "channel": "c"} for node in "bcde"]
    # Links change every five seconds, and the nodes need some hellos before they use a new link.
    events += [{"t": t - 0.5, "do": "publish", "node": "a", "channel": "c"} for t in range(5, 60, 5)]
    run = Run(scenario(ratios, events=events))
    run.advance(60)
    assert len(run.publications) == 11
    for publication in run.publications:
        reached = ["a"]
        for v in reached:
            reached += [w for w in "abcde" if w not in reached and ratio(ratios, v, w, publication.t)]
        assert {run.network.ids[v] for v in publication.delivered} == set(reached[1:])
        assert publication.expected == set(publication.delivered)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "radio"),
    [
        ("psvr", "measured"),
        ("psvr", "unit-disk"),
        ("mft", "measured"),
    ],
)
def test_both_engines_give_the_same_digest_and_link_states_for_a_link_trace(protocol, radio):
    events = [
        {"t": 12, "do": "fail-link", "link": ["a", "b"]},
        {"t": 20, "do": "loss-burst", "loss": 0.5, "duration_s": 7, "nodes": ["c"]},
        {"t": 31, "do": "add-node", "id": "f", "x": 0, "y": 0, "links": ["a"]},
        {"t": 40, "do": "restore-all"},
    ]
    made = scenario(
        random_ratios(2), protocol, **traffic(radio={"kind": radio}, events=events), link_selection="off"
    )
    first, second = (Run(made, engine=engine) for engine in ("interpreted", "compiled"))
    for t in range(0, 61, 6):
        for run in (first, second):
            run.advance(t)
        assert first.digest == second.digest
        assert first.simulation.link_bytes() == second.simulation.link_bytes()
    resumed = Run.resume(second.snapshot())
    for run in (first, resumed):
        run.advance(70)
    assert first.digest == resumed.digest


@pytest.mark.slow
@pytest.mark.parametrize("radio", ["measured", "unit-disk"])
def test_snapshots_share_links_and_batches_reproduce_a_run_with_a_link_trace(radio):
    run = Run(scenario(random_ratios(3), "psvr2", **traffic(radio={"kind": radio})))
    saved = []
    for t in (0, 10, 22.5, 35):
        run.advance(t)
        if t == 10:
            run.command({"do": "set-loss", "loss": 0.1})
        saved.append((run.snapshot(), run.simulation.link_bytes(), run.link_quality()))
    run.advance(60)
    for snapshot, links, quality in saved[1:]:
        resumed = Run.resume(snapshot)
        assert (resumed.simulation.link_bytes(), resumed.link_quality()) == (links, quality)
        resumed.advance(60)
        assert resumed.digest == run.digest
    shared = share_link.decode(share_link.encode(share_link.Shared(run.scenario, "1"))).scenario
    again = Run(shared)
    again.advance(60)
    assert again.digest == run.digest
    assert batch.play_one(as_document(shared), {}, "interpreted")["digest"] == run.digest


def test_link_states_and_delivery_ratios_follow_a_trace_with_absent_and_one_way_links():
    run = Run(scenario({"ba": [[0, 0, 0], [10, 0.5, 0], [20, 0.75, 1]]}))
    seen = []
    for t in (0, 10, 20):
        run.advance(t)
        seen.append((run.simulation.link_bytes()[0] & (AWAY | 3), run.link_quality()))
    assert seen == [(AWAY, [(0, 0)]), (2, [(0, 0.5)]), (3, [(1, 0.75)])]


def test_a_link_works_only_while_neither_the_link_trace_nor_a_command_has_failed_it():
    events = [
        {"t": 5, "do": "fail-link", "link": ["a", "b"]},
        {"t": 25, "do": "restore-link", "link": ["a", "b"]},
        {"t": 35, "do": "restore-all"},
    ]
    run = Run(scenario({"ab": [[10, 0, 0], [20, 1, 1], [30, 0, 0], [40, 1, 1]]}, events=events))
    works = []
    for t in range(0, 45, 5):
        run.advance(t)
        works.append(run.simulation.receivers(0) == [1])
    assert works == [True, False, False, False, False, True, False, False, True]


@pytest.mark.slow
def test_layers_recover_from_a_link_trace_change_and_a_lossy_trace_cancels_the_guarantees():
    ring = {"ab": [[30, 0, 0]], "bc": [], "cd": [], "ad": [[0, 0, 0], [30, 1, 1]]}
    run = Run(scenario(ring, "psvr2"))
    run.advance(29)
    assert not any(run.samples[-1][1])
    run.advance(30)
    assert any(run.samples[-1][1])
    assert (run.recoveries.last.caused_by, outlook(run).state) == ({"change-links": 1}, "promised")
    run.advance(90)
    assert not any(run.samples[-1][1])
    lossy = Run(scenario(ring | {"bc": [[10, 0.9, 1]]}, {"name": "psvr2", "params": {"quality_in": 0.7}}))
    lossy.advance(31)
    assert (outlook(lossy).state, is_measuring(lossy)) == ("lossy", False)


@pytest.mark.parametrize(
    ("ratios", "more", "path"),
    [
        ([[5, 1, 1], [4, 0, 0]], {}, "topology.trace.ratios[0]"),
        ([[5, 1]], {}, "topology.trace.ratios[0]"),
        ([[5, 1.5, 1]], {}, "topology.trace.ratios[0][0][1]"),
        ([["5", 1, 1]], {}, "topology.trace.ratios[0][0][0]"),
        ([], {"trace": {"speed": -1}}, "topology.trace.speed"),
        ([], {"trace": {"ratios": []}}, "topology"),
        ([], {"radio": {"kind": "log-distance"}}, "radio.kind"),
        ([], {"mobility": {"kind": "trace", "paths": {"a": [[0, 0, 0]]}}}, "mobility.kind"),
    ],
)
def test_an_invalid_or_incompatible_link_trace_is_rejected_with_its_path(ratios, more, path):
    with pytest.raises(ScenarioError) as refusal:
        Run(scenario({"ab": ratios}, **more))
    assert refusal.value.path == path


def test_static_route_computation_rejects_a_network_with_a_link_trace():
    with pytest.raises(ScenarioError, match=r"topology\.trace"):
        check_routes(scenario({"ab": [[5, 0, 0]]}, "psvr"))


def test_a_run_that_ends_before_the_first_change_of_its_trace_has_a_warning():
    late = {"ab": [[0, 0, 0], [9_000, 1, 1]]}
    (warning,) = texts(Run(scenario(late)).warnings())
    assert "first change at 9,000 s" in warning
    for trace in ({"speed": 300}, {"speed": 0}, {"start_s": 8_990}):
        assert texts(Run(scenario(late, trace=trace)).warnings()) == []


def test_restore_link_is_rejected_for_a_link_that_only_the_trace_keeps_down():
    run = Run(scenario({"ab": [[0, 1, 0]]}))
    with pytest.raises(ScenarioError, match="keeps this link down"):
        run.command({"do": "restore-link", "link": ["a", "b"]})
    run.command({"do": "fail-link", "link": ["a", "b"]})
    run.command({"do": "restore-link", "link": ["a", "b"]})
    assert [run.simulation.receivers(v) for v in (0, 1)] == [[1], []]


def test_a_run_that_starts_after_the_last_change_of_its_trace_has_a_warning():
    (warning,) = texts(Run(scenario({"ab": [[0, 1, 1], [100, 0, 0]]}, trace={"start_s": 5_000})).warnings())
    assert "start_s = 5,000 s is after the last change, at 100 s" in warning
