"""Tests the checker's model against examples and NetworkX, and tests that the generated cases are varied."""

from collections import Counter

import networkx as nx
import pytest

from engine.check.case import Case, InvalidCase
from engine.check.generate import generate
from engine.check.model import Model, matches
from engine.core.promises import Promise
from engine.registry import protocol


def link(do, ends, **more):
    """Return an event such as `fail-link` for the link between these two nodes."""
    return {"do": f"{do}-link", "link": list(ends), **more}


def node(do, name):
    """Return an event such as `fail-node` for this node."""
    return {"do": f"{do}-node", "node": name}


def after(*events):
    """Return the model of a case in which all nodes subscribe, these events happen, and A publishes.

    The network is the triangle ABC, with D linked to C and the client c0 at B.
    """
    subscriptions = [{"do": "subscribe", "node": name, "channel": "x"} for name in (*"ABCD", "c0")]
    story = [*subscriptions, *events, {"do": "publish", "node": "A", "channel": "x"}]
    links = tuple(map(tuple, ("AB", "BC", "AC", "CD")))
    return Model(Case(1, tuple("ABCD"), links, ("B",), tuple({"t": t, **e} for t, e in enumerate(story))))


@pytest.mark.parametrize(
    ("events", "reached", "needs"),
    [
        ([], "B C D c0", ""),
        ([{"do": "unsubscribe", "node": "C", "channel": "x"}], "B D c0", ""),
        ([link("fail", "AB")], "B C D c0", "link-fails"),
        ([link("fail", "CD")], "B C c0", "partition"),
        ([link("fail", "CD"), link("restore", "DC")], "B C D c0", "merge"),
        ([link("fail", "DC", oneway=True)], "B C c0", "one-way partition"),
        ([node("fail", "B")], "C D", "node-fails"),
        ([node("fail", "C")], "B c0", "node-fails partition"),
        ([node("fail", "C"), node("restore", "C")], "B C D c0", "reboot"),
        ([node("fail", "B"), {"do": "attach", "node": "c0", "to": "D"}], "C D c0", "node-fails client-moves"),
    ],
)
def test_reference_model_gives_a_publications_reachable_subscribers_and_preceding_fault_kinds(
    events, reached, needs
):
    (publication,) = after(*events).publications
    assert [s.node for s in publication.subscriptions] == reached.split()
    assert publication.needs == {"quiet", *needs.split()}


@pytest.mark.parametrize("event", [node("fail", "Z"), link("fail", "AD"), link("add", "BA"), {"do": "halt"}])
def test_model_refuses_events_with_an_invalid_node_link_or_command(event):
    with pytest.raises(InvalidCase):
        after(event)


def test_reference_model_matches_content_filters_with_ranges_required_attributes_and_wildcards():
    assert matches({"temp": [10, 30]}, {"temp": 30, "room": "a"})
    assert not matches({"temp": [10, 30], "room": "a"}, {"temp": 30})
    assert [matches({"c": "x/#"}, {"c": topic}) for topic in ("x", "x/y/z", "xy")] == [True, True, False]


@pytest.mark.slow
def test_random_cases_cover_all_fault_kinds_and_their_partitions_match_networkx():
    seen = Counter()
    for number in range(200):
        case = generate(protocol("brokers"), list(Promise), 1, number)
        model = Model(case)
        graph = nx.Graph([*model.links, *model.home.items()])
        graph.remove_edges_from(model.cut)
        graph.remove_nodes_from(model.failed)
        part = model.parts()
        for name in graph:
            assert {w for w in part if part[w] == part[name]} == nx.node_connected_component(graph, name)
        seen.update(model.needs())
        seen.update({event["do"] for event in case.events} | {key for event in case.events for key in event})
    assert (
        min(
            seen[what]
            for what in (*set(Promise) - {"churn"}, "unsubscribe", "content", "corrupt-messages", "add-link")
        )
        >= 5
    )
