"""Compares the described intervals with a model of §4.2 of the PSVR paper, and tests them under faults."""

import json
import random
from collections import Counter
from itertools import pairwise, product

import networkx as nx
import numpy as np
import pytest

from engine.core.trace import DELIVER, DROP, RECV, SEND
from engine.protocols import psvr
from engine.run.intervals import description
from engine.run.intervals.watch import IntervalWatch
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, long_unless, play, publish, subscribe

READY_S = 24
FIRST_HOP = {"from": "0", "to": "1", "message": "PUB"}


def random_network(seed):
    """Return a connected graph with the nodes 0 to n - 1, and its subscribers."""
    rng = random.Random(seed)
    n = rng.randint(3, 12)
    graph = nx.Graph((v, rng.randrange(v)) for v in range(1, n))
    graph.add_edges_from(rng.sample(range(n), 2) for _ in range(rng.randint(0, n)))
    return graph, set(rng.sample(range(n), rng.randint(1, min(n, 5))))


def scenario_of(protocol, graph, subscribers, events=(), duration_s=READY_S + 10, **more):
    nodes, links = [{"id": str(v)} for v in sorted(graph)], [[str(a), str(b)] for a, b in graph.edges]
    subscriptions = [subscribe(str(v), t=READY_S - 3) for v in sorted(subscribers)]
    topology = {"kind": "explicit", "nodes": nodes, "links": links}
    return document_of(protocol, topology, [*subscriptions, *events], duration_s, **more)


def watched(document):
    """Return the finished run, its descriptions and its trace."""
    run = Run(load_scenario(document))
    watch = IntervalWatch(run, most=100)
    run.advance(document["duration_s"])
    watch.read(records := run.drain())
    return run, watch.described, records


def from_every_node(protocol, seed, **params):
    graph, subscribers = random_network(seed)
    events = [publish(str(v), READY_S) for v in sorted(graph)]
    run, described, _ = watched(scenario_of(protocol, graph, subscribers, events, READY_S + 1, params=params))
    assert len(described) == len(graph)
    return graph, subscribers, run, described


def ring_of(run):
    """Return the node at each position, from the nodes' own variables."""
    ring = run.simulation.state().ring
    owner = {p: v for v, row in enumerate(ring.pos) for p in row[: ring.size[v]]}
    return [owner[p] for p in range(len(owner))]


def objection(ring, shortcuts, v, w, subscriber):
    """Return why the rule forbids a jump from node v to node w on the way to a subscriber, or None."""
    tree = nx.Graph(pairwise([*ring, ring[0]]))
    if shortcuts == "non-tree" and tree.has_edge(v, w):
        return "barred"
    if shortcuts == "on-path" and w not in nx.shortest_path(tree, v, subscriber):
        return "off-path"
    return None


def model(graph, ring, subscribers, publisher, shortcuts):
    """Return the copies as (sender, receiver, start, goal, end, next subscriber), and the positions that are skipped."""
    copies, skipped = [], []

    def serve(v, stretch):
        """Serve a list of positions, which begins at a position of v and ends with the end point."""
        cuts = [k for k, p in enumerate(stretch[:-1]) if ring[p] == v] + [len(stretch) - 1]
        for part in (stretch[a : b + 1] for a, b in pairwise(cuts)):
            wanted = [k for k, p in enumerate(part[1:-1], 1) if ring[p] in subscribers]
            if not wanted:
                skipped.extend(part[1:-1])
                continue
            goal = max(
                k
                for k, p in enumerate(part[1 : wanted[0] + 1], 1)
                if graph.has_edge(v, ring[p])
                and (k == 1 or not objection(ring, shortcuts, v, ring[p], ring[part[wanted[0]]]))
            )
            copies.append((v, ring[part[goal]], part[0], part[goal], part[-1], part[wanted[0]]))
            serve(ring[part[goal]], part[goal:])

    first = ring.index(publisher)
    serve(publisher, [(first + k) % len(ring) for k in range(len(ring) + 1)])
    return sorted(copies), sorted(skipped)


def inside(interval, length):
    steps = (interval["end"] - interval["start"]) % length or length
    return [(interval["start"] + k) % length for k in range(1, steps)]


def amber(intervals):
    return (
        [copy for copy in intervals["copies"] if copy["fault"] or copy["passed"]]
        + [gap for gap in intervals["gaps"] if gap["missed"]]
        + [end for end in intervals["ends"] if end["fate"] in ("lost", "duplicate")]
    )


def seeds(many):
    """Divide this many random networks among the fast, the slow and the long tests."""
    return [
        pytest.param(range(2), id="few"),
        pytest.param(range(2, 20), id="some", marks=pytest.mark.slow),
        pytest.param(range(20, many), id="many", marks=pytest.mark.long),
    ]


@pytest.mark.parametrize("networks", seeds(150))
@pytest.mark.parametrize("protocol", ["psvr", "psvr2"])
def test_the_copies_are_those_of_the_paper_and_no_copy_is_amber(protocol, networks):
    for seed in networks:
        seed += 1000 * (protocol == "psvr2")
        shortcuts = ("all-links", "non-tree", "on-path")[seed % 3]
        graph, subscribers, run, described = from_every_node(protocol, seed, shortcuts=shortcuts)
        ring = ring_of(run)
        for one in described.values():
            copies, skipped = model(graph, ring, subscribers, one["node"], shortcuts)
            names = "sender", "receiver", "start", "goal", "end", "next"
            assert sorted(tuple(copy[name] for name in names) for copy in one["copies"]) == copies
            in_gaps = [p for gap in one["gaps"] for p in inside(gap, len(ring)) if ring[p] != gap["node"]]
            assert sorted(in_gaps) == skipped
            assert (one["owners"], one["left_out"], amber(one)) == (ring, 0, [])
            delivered = [
                one["copies"][x["index"]]["receiver"] for x in one["ends"] if x["fate"] == "delivered"
            ]
            assert sorted(delivered) == sorted(subscribers - {one["node"]})
            for copy in one["copies"]:
                assert (copy["is_farthest"], copy["length"]) == (True, len(ring))
                assert copy["parent"] < 0 or one["copies"][copy["parent"]]["receiver"] == copy["sender"]
                order = inside(copy, len(ring))
                others = {p for p in order if graph.has_edge(copy["sender"], ring[p])} - {copy["goal"]}
                assert len(copy["jumps"]) + copy["more_jumps"] == len(others)
                for jump in copy["jumps"]:
                    k, goal, limit = (order.index(p) for p in (jump["position"], copy["goal"], copy["next"]))
                    assert (jump["position"] in others, jump["node"]) == (True, ring[jump["position"]])
                    why = objection(ring, shortcuts, copy["sender"], jump["node"], ring[copy["next"]])
                    assert jump["why"] == ("shorter" if k < goal else "beyond" if k > limit else why)


@pytest.mark.parametrize("networks", seeds(100))
def test_with_the_printed_rule_every_first_duplicate_has_an_amber_copy_as_its_cause(networks):
    found = 0
    for seed in networks:
        _, _, run, described = from_every_node("psvr", seed, rule="as-printed", hop_limit=4)
        for number, one in described.items():
            duplicates = [end for end in one["ends"] if end["fate"] == "duplicate"]
            assert (len(duplicates), one["left_out"]) == (run.publications[number - 1].duplicates, 0)
            for end in duplicates:
                assert end["cause"] >= 0
                assert one["copies"][end["cause"]]["fault"]
            found += bool(duplicates)
    assert found >= len(networks)


@pytest.mark.parametrize("networks", seeds(30))
def test_the_walk_of_ringps_never_splits_and_is_never_amber(networks):
    for seed in networks:
        for one in from_every_node("ringps", seed)[3].values():
            assert [copy["parent"] for copy in one["copies"]] == list(range(-1, len(one["copies"]) - 1))
            assert {copy["end"] for copy in one["copies"]} <= {one["owners"].index(one["node"])}
            assert not amber(one)


FAULTS = {
    "loss": lambda rng, n: {"do": "set-loss", "loss": 0.4},
    "node": lambda rng, n: {"do": "fail-node", "node": str(rng.randrange(n))},
    "tables": lambda rng, n: {"do": "corrupt", "nodes": list(map(str, range(n))), "layer": "pubsub"},
    "ring": lambda rng, n: {"do": "corrupt", "node": str(rng.randrange(n)), "layer": "ring"},
    "tree": lambda rng, n: {"do": "corrupt", "node": str(rng.randrange(n)), "layer": "tree"},
    "messages": lambda rng, n: {"do": "corrupt-messages", "share": 0.5},
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "fault"),
    [
        long_unless(case in {("psvr", "messages"), ("psvr", "ring"), ("psvr2", "node")}, *case)
        for case in product(("psvr", "psvr2", "ringps"), FAULTS)
    ],
)
def test_under_faults_the_description_says_only_what_has_happened(protocol, fault):
    """Copies need 0.4 s for a hop, so the ring is renumbered while they are in flight."""
    seen = Counter()
    for seed in range(5):
        (graph, subscribers), rng = random_network(seed), random.Random(seed)
        events = [publish(str(rng.randrange(len(graph))), 45 + k / 2) for k in range(12)]
        events.append({"t": 45.6, **FAULTS[fault](rng, len(graph))})
        document = scenario_of(
            protocol, graph, subscribers, events, 60, radio={"kind": "ideal", "delay_s": 0.4}
        )
        run, described, records = watched(document)
        assert run.digest == play(document).digest
        by_seq = {code: {r[2]: r for r in records if r[0] == code} for code in (RECV, DROP, DELIVER)}
        for number, one in described.items():
            sends = [
                r for r in records if r[0] == SEND and hasattr(r[7], "goal") and r[7].publication == number
            ]
            assert len(one["copies"]) + one["left_out"] == len(sends)
            seqs = []
            for copy in one["copies"]:
                key = tuple(copy[name] for name in ("t", "sender", "receiver", "start", "goal", "end"))
                send = next(r for r in sends if (r[1], r[4], r[5], *r[7][:3]) == key and r[2] not in seqs)
                assert max(key[3:]) < len(one["owners"])
                if copy["replaces"] < 0:
                    assert send[3] == seqs[copy["parent"]] if copy["parent"] >= 0 else send[3] not in seqs
                else:
                    assert seqs[copy["replaces"]] in by_seq[DROP]
                    assert copy["fault"] == one["copies"][copy["replaces"]]["fault"]
                seqs.append(send[2])
            assert len({end["index"] for end in one["ends"]}) == len(one["ends"])
            for end in one["ends"]:
                code = {"lost": DROP, "received": RECV}.get(end["fate"], DELIVER)
                if code == DROP and fault == "messages" and seqs[end["index"]] not in by_seq[DROP]:
                    # A copy that was corrupted in flight arrives without its publication.
                    assert one["copies"][end["index"]]["t"] < 45.6 < end["t"]
                    code = RECV
                assert by_seq[code][seqs[end["index"]]][1] == end["t"]
            p = run.publications[number - 1]
            missed = [q for gap in one["gaps"] for q in gap["missed"]]
            assert {
                one["owners"][q] for q in missed + [q for c in one["copies"] for q in c["passed"]]
            } <= p.expected
            seen.update(copies=len(one["copies"]), amber=len(amber(one)), left_out=one["left_out"])
    assert seen["copies"] > 20
    assert seen["amber"] + seen["left_out"] > 0 or fault == "tree"


def test_a_subscriber_whose_entry_is_missing_makes_its_interval_amber():
    line = nx.path_graph(3)
    erase = {"t": READY_S, "do": "corrupt", "node": "1", "layer": "pubsub", "field": "ns", "value": -1}
    _, described, _ = watched(scenario_of("psvr", line, {2}, [erase, publish("0", READY_S)], READY_S + 1))
    (one,) = described.values()
    assert one["owners"] == [1, 0, 1, 2]  # the middle node is the root
    assert [(c["start"], c["goal"], c["end"]) for c in one["copies"]] == [(1, 2, 1)]
    assert [(g["node"], g["start"], g["end"], g["missed"]) for g in one["gaps"]] == [(1, 2, 1, [3])]


def test_copies_beyond_the_limit_are_counted_and_leave_no_false_gap(monkeypatch):
    monkeypatch.setattr(description, "MOST_COPIES", 1)
    _, described, _ = watched(
        scenario_of("psvr", nx.path_graph(4), {3}, [publish("0", READY_S)], READY_S + 1)
    )
    assert (len(described[1]["copies"]), described[1]["left_out"], described[1]["gaps"]) == (1, 2, [])


def test_a_stopped_watch_leaves_the_rules_as_they_were_and_flooding_is_not_watched():
    for protocol, is_watched in (("psvr2", True), ("flooding", False)):
        run = Run(load_scenario(scenario_of(protocol, nx.path_graph(2), {1})))
        sim = run.simulation.sim
        before = list(sim.handlers), dict(sim.fused)
        watch = IntervalWatch(run)
        assert (sim.handlers != before[0]) == is_watched
        watch.stop()
        assert (sim.handlers, sim.fused) == before


def test_positions_that_a_rule_sends_as_numpy_integers_are_described_as_json(monkeypatch):
    closest = psvr.closest
    monkeypatch.setattr(psvr, "closest", lambda *args: (closest(*args)[0], np.int64(closest(*args)[1])))
    events = [publish("0", READY_S)]
    _, described, _ = watched(scenario_of("psvr", nx.path_graph(3), {2}, events, READY_S + 1))
    assert [copy["goal"] for copy in json.loads(json.dumps(described[1]))["copies"]] == [2, 3]


@pytest.mark.parametrize(
    ("fault", "fates"),
    [
        ({"do": "corrupt-messages", "share": 1}, ["lost"]),
        ({"do": "drop-message", **FIRST_HOP}, ["lost"]),
        ({"do": "delay-message", "by_s": 1, **FIRST_HOP}, ["received", "delivered"]),
        ({"do": "deliver-message", **FIRST_HOP}, ["received", "delivered"]),
    ],
)
def test_no_copy_stays_on_its_way_after_a_command_has_hit_it(fault, fates):
    events, radio = [publish("0", 45), {"t": 45.2, **fault}], {"kind": "ideal", "delay_s": 0.4}
    _, described, _ = watched(scenario_of("psvr", nx.path_graph(3), {2}, events, 48, radio=radio))
    assert [end["fate"] for end in described[1]["ends"]] == fates
    assert len(described[1]["copies"]) == len(fates)


def test_an_interval_with_a_disputed_position_is_not_called_empty():
    # The subscriber 2 takes the position of node 3 too, and the publisher forgets both.
    star, at = nx.star_graph(3), {"t": READY_S, "do": "corrupt"}
    ring = ring_of(play(scenario_of("psvr", star, {2}, duration_s=READY_S)))
    events = [
        {**at, "node": "2", "layer": "ring", "field": "pos", "value": ring.index(3)},
        {**at, "node": "0", "layer": "pubsub", "field": "ns", "value": -1},
        publish("0", READY_S),
    ]
    (one,) = watched(scenario_of("psvr", star, {2}, events, READY_S + 1))[1].values()
    assert (one["owners"][ring.index(3)], one["copies"], one["gaps"]) == (-1, [], [])


def test_the_flood_after_a_lost_copy_replaces_that_copy():
    events = [{"t": 44.99, "do": "set-loss", "loss": 1}, publish("0", 45)]
    radio = {"kind": "ideal", "delay_s": 0.4}
    (one,) = watched(scenario_of("psvr2", nx.path_graph(3), {2}, events, 50, radio=radio))[1].values()
    (copy,), (gap,) = one["copies"], one["gaps"]
    assert [end["fate"] for end in one["ends"]] == ["lost"]
    assert (gap["node"], gap["replaces"], gap["is_flooded"]) == (0, 0, True)
    assert (gap["start"], gap["end"]) == (copy["start"], copy["end"])
