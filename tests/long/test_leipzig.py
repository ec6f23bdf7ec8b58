"""Tests the first-visit example on the Leipzig mesh with each protocol, using the parameters that its promises need."""

import networkx as nx
import pytest

from backend import examples
from engine.core.promises import Promise
from engine.registry import PROTOCOLS
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

PUBLISHER, SETTLE_S, TRAVEL_S = "114", 150.0, 30.0


def settled_run(name, params):
    """Return the example's run after the protocol has settled, and its subscribers."""
    example = examples.scenario("first-visit")
    subscriptions = [event for event in example["events"] if event["do"] == "subscribe"]
    protocol = {"name": name, "params": dict(params)}
    document = {**example, "protocol": protocol, "events": subscriptions, "duration_s": 400}
    run = Run(load_scenario(document), trace="none", judged=False)
    run.advance(SETTLE_S)
    return run, {event["node"] for event in subscriptions}


def publish(run):
    """The nodes that get a publication, and those that send it."""
    run.command({"do": "publish", "node": PUBLISHER, "channel": "weather"})
    run.advance(run.now + TRAVEL_S)
    ids, publication = run.network.ids, run.publications[-1]
    assert publication.duplicates == 0
    return {ids[v] for v in publication.delivered}, {ids[v] for _, v, _, _ in publication.sends}


@pytest.mark.parametrize(
    "name", [name for name, spec in PROTOCOLS.items() if spec.services and spec.promised.made]
)
def test_each_protocol_reaches_all_14_subscribers_and_survives_a_router_failure_if_it_promises_to(name):
    run, subscribers = settled_run(name, PROTOCOLS[name].promised_with)
    ids = run.network.ids
    reached, route = publish(run)
    assert (len(reached), reached) == (14, subscribers)
    if Promise.NODE_FAILS not in run.protocol.promised.made:
        return

    graph = nx.Graph((ids[a], ids[b]) for a, b in run.network.links)
    load = nx.betweenness_centrality_subset(graph, [PUBLISHER], subscribers)

    def connected_without(router):
        return subscribers & nx.node_connected_component(nx.restricted_view(graph, [router], []), PUBLISHER)

    candidates = [router for router in sorted(route - {PUBLISHER}) if len(connected_without(router)) >= 7]
    router = max(candidates, key=load.get)
    run.command({"do": "fail-node", "node": router})
    run.advance(run.now + SETTLE_S)
    assert publish(run)[0] == connected_without(router)


def test_mpl_with_its_defaults_misses_a_subscriber_whose_only_neighbour_is_suppressed():
    run, subscribers = settled_run("mpl", {})
    run.command({"do": "subscribe", "node": "112", "channel": "weather"})  # shows whether 112 receives it
    reached, senders = publish(run)
    graph = nx.Graph((run.network.ids[a], run.network.ids[b]) for a, b in run.network.links)
    assert subscribers - reached == {"110"}
    assert list(graph["110"]) == ["112"]
    assert "112" in reached - senders
