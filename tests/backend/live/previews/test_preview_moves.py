"""Tests that the preview of a move equals what the move really does, and what remains where previews are limited."""

from math import log10
from random import Random

import networkx as nx
import pytest

from backend.live.previews.preview_answers import Withheld, move_commands, moved
from backend.live.streaming import preview_limits
from backend.live.wire.previews import PreviewMove
from tests.backend.live.previews.test_preview_equals_run import check
from tests.backend.live.previews.test_previews import paused_at, preview
from tests.backend.support import subscribers_in
from tests.engine.mobility.test_moving import line
from tests.engine.support import document_of, play, publish, slow_unless, subscribe

RADIOS = {
    "ideal": ({"kind": "ideal", "loss": 0.1}, 20),
    "measured": ({"kind": "measured"}, 20),
    "unit-disk": ({"kind": "unit-disk"}, 20),
    "log-distance": ({"kind": "log-distance", "fading_db": 2}, 30),
    "802.15.4": ({"kind": "log-distance", "mac": "ieee802.15.4"}, 50),
    "sleeping": ({"kind": "log-distance", "mac": "low-power-listening"}, 30),
    "lora": ({"kind": "lora"}, 1200),
}
"""Each radio with a distance at which neighbours are usually linked, m."""


def row(xs, events=(), **more):
    """Return a scenario whose nodes a, b, c … lie on a line, with a range of 10 m."""
    nodes = [{"id": "abcdef"[v], "x": x, "y": 0} for v, x in enumerate(xs)]
    return document_of(
        "managed-flooding", {"kind": "explicit", "nodes": nodes, "range_m": 10}, list(events), 60, **more
    )


def graph_of(run):
    """Return the links on which the engine delivers frames in both directions."""
    alive = list(filter(run.simulation.is_alive, range(len(run.network.ids))))
    hears = nx.DiGraph({v: list(run.simulation.receivers(v)) for v in alive})
    return hears.subgraph(alive).to_undirected(reciprocal=True)


@pytest.mark.parametrize("name", [slow_unless(name == "lora", name) for name in RADIOS])
def test_a_move_does_what_its_preview_said(name):
    (radio, step), r = RADIOS[name], Random(name)
    nodes = [{"id": str(v), "x": step * (v % 4), "y": step * (v // 4), "z": v % 3} for v in range(8)]
    grid = {"kind": "explicit", "nodes": nodes, "range_m": 1.5 * step}
    events = [*(subscribe(node, t=1) for node in "237"), {"t": 2, "do": "fail-node", "node": "4"}]
    run = play(document_of("managed-flooding", grid, events, 9000, radio=radio, link_selection="off"), 5)
    run.command({"do": "fail-link", "link": ["1", str(max(graph_of(run)[1]))], "oneway": True})
    gained, lost, deliveries = set(), set(), set()
    for v in (1, 2, 5, 1, 4, 0, 7, 1):
        move = PreviewMove(node=str(v), x=r.uniform(-1, 5) * step, y=r.uniform(-1, 2) * step)
        before, state = graph_of(run), run.snapshot()
        told = moved(run, move)
        assert run.snapshot() == state
        outcome = check(
            run, [*move_commands(move), {"do": "publish", "node": "0", "channel": events[0]["channel"]}]
        )
        old, new = (set(graph.adj.get(v, ())) for graph in (before, graph_of(run)))
        assert (set(told.before), {link.node for link in told.links}) == (old, new)
        assert told.partitions == nx.number_connected_components(before)
        assert told.partitions - told.joined + told.split == nx.number_connected_components(graph_of(run))
        if run.network.link_quality is not None:
            gain = dict(run.scenario.radio.gain(run.scenario.seed, run.network.positions())[v])
            assert [to.dbm for to in told.links] == pytest.approx(
                [10 * log10(gain[to.node]) for to in told.links]
            )
        gained, lost = gained | new - old, lost | old - new
        deliveries.add(len(outcome.delivered))
    assert gained
    assert lost
    assert max(deliveries) > 0


@pytest.mark.parametrize(
    ("node", "x", "expected"),
    [
        ("a", -1, (3, 1, 1)),
        ("a", 24, (3, 2, 1)),
        ("a", 48, (3, 1, 1)),
        ("a", 70, (3, 1, 2)),
        ("b", -5, (3, 1, 2)),
        ("b", 24, (3, 2, 2)),
        ("f", 24, (3, 3, 1)),
        ("f", 99, (3, 1, 1)),
    ],
)
def test_a_move_joins_and_splits_partitions(node, x, expected):
    """The partitions are a-b-c, d-e and f."""
    told = moved(play(row([0, 8, 16, 32, 40, 90]), 1), PreviewMove(node=node, x=x, y=0))
    assert (told.partitions, told.joined, told.split) == expected


def test_the_power_follows_the_path_loss_and_the_margin_starts_at_the_sensitivity():
    """With the defaults, 55 dB are lost at 1 m, and another 24 dB at 10 m."""
    run = play(row([0, 5], radio={"kind": "log-distance", "shadowing_db": 0, "sensitivity_dbm": -82}), 1)
    (link,) = moved(run, PreviewMove(node="b", x=10, y=0)).links
    assert (link.dbm, link.margin_db) == pytest.approx((-79, 3))


def test_a_link_that_a_move_has_lost_is_absent_instead_of_cut():
    run = play(row([0, 8, 16], [{"t": 0, "do": "fail-link", "link": ["a", "b"]}]), 1)
    for x, expected in ((30, [0, 16]), (16, [0, 3])):
        run.command({"do": "move-node", "node": "c", "x": x, "y": 0})
        assert [byte & 19 for byte in run.simulation.link_bytes()] == expected


def test_a_static_node_among_mobile_nodes_gets_the_previewed_links():
    run = play(line([]), 5)
    for x, has_links in ((run.network.x[2], True), (5000, False)):
        told = moved(run, move := PreviewMove(node="b", x=x, y=run.network.y[2]))
        run.command(*move_commands(move))
        assert [link.node for link in told.links] == sorted(graph_of(run)[1])
        assert bool(told.links) == has_links
    with pytest.raises(Withheld) as refusal:
        moved(run, PreviewMove(node="c", x=0, y=0))
    assert "this node is mobile" in refusal.value.none.message


def test_the_socket_answers_with_the_links_even_without_a_publication(server, monkeypatch):
    made = paused_at(server, 5, row([0, -8, 16], [subscribe("c"), publish("a", 2)]))
    move = {"node": "b", "x": 8, "y": 0}
    links = [{"node": v, "dbm": None, "margin_db": None} for v in (0, 2)]
    expected = {"links": links, "before": [0], "partitions": 2, "joined": 2, "split": 1}
    with server.viewer(made) as viewer:
        answer = preview(viewer, 1, move=move, publishes=False)
        assert (answer["moved"], answer["outcomes"], answer["none"]) == (expected, [], None)
        answer = preview(viewer, 2, move=move)
        assert (answer["moved"], list(answer["outcomes"][0]["delivered"])) == (expected, ["c"])
        answer = preview(viewer, 3, node="a")
        assert (answer["moved"], subscribers_in(answer["outcomes"][0], "out-of-reach")) == (None, ["c"])
        for ref, wrong in enumerate([{"node": "nobody"}, {"x": 1e300}], 4):
            answer = preview(viewer, ref, move=move | wrong)
            assert (answer["moved"], answer["none"]["reason"]) == (None, "refused")
        monkeypatch.setattr(preview_limits, "LARGEST", 2)
        answer = preview(viewer, 6, move=move)
        assert (answer["moved"], answer["none"]["reason"]) == (expected, "too-large")


def test_the_links_of_a_move_reveal_no_hidden_fault(server):
    plant = {"t": 2, "do": "plant", "fault": "silent-node", "where": ["c"]}
    with server.viewer(paused_at(server, 3, row([0, 8, 16], [plant]))) as viewer:
        answer = preview(viewer, move={"node": "b", "x": 9, "y": 0}, publishes=False)
    assert (answer["moved"], answer["none"]["reason"]) == (None, "hidden-fault")
