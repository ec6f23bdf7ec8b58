"""Tests how clients are attached to the routers of any network, and that they receive publications."""

from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of

GEOMETRIC: dict[str, Any] = {"kind": "geometric", "n": 12, "mean_degree": 5}


def document(clients: dict[str, Any], topology: dict[str, Any] = GEOMETRIC, **more: Any) -> dict[str, Any]:
    return document_of("hash", topology, [], 60, seed=3, clients=clients) | more


def homes(*args: Any, **more: Any) -> list[str]:
    """The router of each client."""
    network = load_scenario(document(*args, **more)).network()
    assert network.home is not None
    return [network.ids[network.home[network.index(client)]] for client in network.clients()]


def test_clients_are_attached_to_the_routers_that_the_scenario_selects() -> None:
    assert homes({"at": "*"}) == [str(v) for v in range(12)]
    assert homes({"at": ["7", "2"]}) == ["7", "2"]
    assert homes({"at": ["7", "2"], "count": 5}) == ["7", "2", "7", "2", "7"]
    assert len(set(homes({"at": {"share": 0.5}}))) == 6
    anywhere = homes({"count": 40})
    assert anywhere[:10] == homes({"count": 10})
    assert len(set(anywhere)) > 6


@pytest.mark.parametrize(
    ("clients", "topology", "path", "words"),
    [
        ({}, GEOMETRIC, "clients", "neither count nor at"),
        ({"at": "home"}, GEOMETRIC, "clients.at", "id prefix"),
        ({"at": ["99"]}, GEOMETRIC, "clients.at[0]", "unknown node"),
        ({"count": 20_000}, GEOMETRIC, "clients.count", "too many"),
        ({"count": 1}, {"kind": "zones", "Z": 2, "clients": 3}, "clients", "clients already"),
        (
            {"count": 1},
            {"kind": "explicit", "nodes": [{"id": "c0"}], "links": []},
            "clients",
            "id of a client",
        ),
    ],
)
def test_invalid_client_settings_in_a_scenario_are_refused(
    clients: dict[str, Any], topology: dict[str, Any], path: str, words: str
) -> None:
    with pytest.raises(ScenarioError) as refused:
        load_scenario(document(clients, topology)).network()
    assert refused.value.path == path
    assert words in str(refused.value)


def test_links_to_clients_are_lossless_whatever_the_radio_model() -> None:
    scenario = load_scenario(document({"count": 9}, radio={"kind": "log-distance"}))
    network, routers = scenario.network(), scenario.model_copy(update={"clients": None}).network()
    assert network.home is not None
    assert network.quality is not None
    quality = dict(zip(network.links, network.quality, strict=True))
    access = {link: q for link, q in quality.items() if link[1] >= 12}
    assert access == {(network.home[v], v): (1.0, 1.0) for v in range(12, 21)}
    left = network.without_access_links()
    assert (left.links, left.quality) == (routers.links, routers.quality)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["single-tree", "hash", "spine"])
def test_clients_receive_publications_after_they_and_their_routers_have_moved(protocol: str) -> None:
    events = [
        {"t": 30, "do": "attach", "node": "c1", "to": "5"},
        {"t": 31, "do": "move-node", "node": "5", "x": 550, "y": 550},  # stays in the range of c1
        {"t": 32, "do": "storm", "duration_s": 5, "link_flaps_per_s": 0.5},
    ]
    workload = {"publishers": 2, "subscribers": 4, "subscribe_s": 15, "start_s": 70, "rate_per_s": 0.2}
    more: dict[str, Any] = {
        "protocol": {"name": protocol},
        "events": events,
        "workload": workload,
        "duration_s": 95,
    }
    run = Run(load_scenario(document({"at": ["1", "4", "8", "11"], "count": 5}, **more)))
    run.advance(90)
    assert run.publications
    assert all((p.missing(), p.duplicates) == (set(), 0) for p in run.publications)
    assert {run.network.ids[v] for p in run.publications for v in p.expected} <= {f"c{k}" for k in range(5)}
