"""Tests that the special nodes that the map marks are those at which the protocol stores its subscriptions."""

from pathlib import Path

import pytest

from backend.live.streaming.node_roles import listed_nodes, special_nodes, waiting_nodes, workload_nodes
from engine.plugins.starting_point import copy_of
from engine.registry import BUILT_IN, register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

SUBSCRIBER = "r1-2"


def played(protocol: str, *events: dict[str, object]) -> Run:
    """Return a run of the protocol at 100 s, with one subscriber and these further events."""
    subscribe = {"t": 1, "do": "subscribe", "node": SUBSCRIBER, "channel": "news"}
    document = {
        "version": 1,
        "topology": {"kind": "zones", "Z": 3},
        "protocol": {"name": protocol, "params": {"copies": 0} if protocol.endswith("hash") else {}},
        "events": [subscribe, *events],
        "duration_s": 100,
    }
    run = Run(load_scenario(document))
    run.advance(100)
    return run


def keepers(run: Run, layer: str) -> set[str]:
    """Return the working nodes that have a record of the subscription in this layer."""
    who, wanted = getattr(run.simulation.state(), layer).who, run.network.index(SUBSCRIBER)
    return {
        node for v, node in enumerate(run.network.ids) if run.simulation.sim.alive[v] and wanted in who[v]
    }


@pytest.mark.slow
@pytest.mark.parametrize(("protocol", "role"), [("hash", "broker"), ("rb", "rendezvous")])
def test_the_map_marks_the_broker_that_stores_the_subscription_also_after_the_first_broker_fails(
    protocol: str, role: str
) -> None:
    run = played(protocol)
    [first] = special_nodes(run)
    assert (first.role, first.of) == (role, "news")
    assert keepers(run, role) == {first.node}
    run = played(protocol, {"t": 10, "do": "fail-node", "node": first.node})
    [second] = special_nodes(run)
    assert keepers(run, role) == {second.node} != {first.node}


def registered_copy(folder: Path, protocol: str, original: str = "", edited: str = "") -> str:
    """Register a copy of the protocol as a plug-in, with `original` replaced by `edited`, and return its name."""
    file, text = copy_of(BUILT_IN[protocol])
    assert original in text
    (folder / file).write_text(text.replace(original, edited), encoding="utf-8")
    return register(folder / file)[0].name


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize(("protocol", "role"), [("hash", "broker"), ("rb", "rendezvous")])
def test_a_renamed_copy_of_a_protocol_still_has_its_broker_marked_on_the_map(
    tmp_path: Path, protocol: str, role: str
) -> None:
    run = played(registered_copy(tmp_path, protocol))
    [special] = special_nodes(run)
    assert run.protocol.name != protocol
    assert (special.role, {special.node}) == (role, keepers(run, role))


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
def test_no_broker_is_marked_on_the_map_for_a_protocol_copy_with_another_hash_function(
    tmp_path: Path,
) -> None:
    run = played(registered_copy(tmp_path, "rb", "return 2 * key", "return 2 * (KEY - key)"))
    assert keepers(run, "rendezvous") not in (set(), keepers(played("rb"), "rendezvous"))
    assert special_nodes(run) == []


def test_no_broker_is_marked_on_the_map_for_a_protocol_without_hashed_brokers() -> None:
    assert special_nodes(played("flooding")) == []


def test_the_map_marks_routers_mute_nodes_and_a_node_that_waits_on_a_slow_radio() -> None:
    document = {
        "version": 1,
        "topology": {"kind": "line", "n": 4},
        "radio": {"kind": "lora", "shadowing_db": 0},
        "protocol": {"name": "managed-flooding", "params": {"routers": ["2"], "mute": ["3"]}},
        "events": [{"t": 1, "do": "publish", "node": "0", "channel": "news"}],
        "duration_s": 30,
    }
    run = Run(load_scenario(document))
    assert [(found.node, found.role) for found in listed_nodes(run)] == [("2", "router"), ("3", "mute")]
    # The frame has arrived after at most 7 slots and 0.68 s. A client then waits at least 16 slots of 28 ms.
    run.advance(1.95)
    assert waiting_nodes(run) == ["1"]
    run.advance(30)
    assert waiting_nodes(run) == []


@pytest.mark.parametrize("seed", [1, 7])
def test_the_listed_nodes_of_a_workload_give_the_same_run_as_its_counts(seed: int) -> None:
    def finished(**choices: object) -> Run:
        workload = {"publications": "periodic", "rate_per_s": 1, "start_s": 1, **choices}
        topology, protocol = {"kind": "line", "n": 12}, {"name": "flooding"}
        joins = {"t": 2, "do": "add-node", "id": "new", "x": 0, "y": 1, "links": ["0"]}
        document = {"version": 1, "seed": seed, "topology": topology, "protocol": protocol, "duration_s": 4}
        run = Run(load_scenario(document | {"workload": workload, "events": [joins]}))
        run.advance(4)
        return run

    drawn = finished(publishers=2, subscribers={"share": 0.25})
    nodes = workload_nodes(drawn)
    assert {name: len(ids) for name, ids in nodes.items()} == {"publishers": 2, "subscribers": 3}
    assert finished(**nodes).digest == drawn.digest != finished(publishers=["0"], subscribers=["1"]).digest
