"""Tests the roles of meshes: their parameters, their automatic values, and the roles that no node has."""

import json

import pytest

import ringcast
from engine.core.errors import ScenarioError
from engine.scenario.scenario import as_document, canonical, load_scenario
from tests.engine.radios.test_unused_settings import STORM
from tests.engine.support import document_of, play


def mesh(roles, protocol="managed-flooding", events=(), **more):
    """Return a run on a line of nodes with these roles."""
    nodes = [{"id": str(v), "x": v, "y": 0, "role": role} for v, role in enumerate(roles)]
    topology = {"kind": "explicit", "nodes": nodes, "range_m": 1}
    return play(document_of(protocol, topology, list(events), 1, **more), 0.2)


def selected(run, name):
    return [v for v in range(len(run.network.ids)) if v in run.network.chosen[name]]


@pytest.mark.parametrize(
    ("firmware", "roles", "routers", "mute"),
    [
        ("meshtastic", ["CLIENT", "ROUTER_LATE", "CLIENT_MUTE", "SENSOR"], [1], [2]),
        ("MeshCore", ["sensor", "repeater", "companion"], [1], [0, 2]),
        (None, ["sensor", "router", "room"], [1], [2]),
        (None, [None, None], [], []),
    ],
)
def test_a_firmwares_parameters_suit_a_mesh_that_lacks_some_roles(firmware, roles, routers, mute):
    run = mesh(roles, params=ringcast.mesh_roles(firmware))
    assert (selected(run, "routers"), selected(run, "mute")) == (routers, mute)


def test_an_unknown_firmware_is_refused():
    with pytest.raises(ScenarioError, match="did you mean 'meshtastic'"):
        ringcast.mesh_roles("meshtastik")


def fail(nodes):
    return {"events": [{"t": 0.1, "do": "fail-node", "nodes": nodes}]}


PLACES = {
    "class": lambda nodes: {"params": {"mute": nodes}},
    "declared": lambda nodes: {"protocol": "mft", "params": {"brokers": nodes}},
    "command": fail,
    "workload": lambda nodes: {"workload": {"subscribers": nodes, "publishers": 1, "start_s": 0.5}},
    "clients": lambda nodes: {"clients": {"at": nodes}},
    "radio": lambda nodes: {"radio": {"kind": "lora", "nodes": [{"match": x, "tx_dbm": 9} for x in nodes]}},
}


@pytest.mark.parametrize("place", PLACES)
def test_an_absent_role_selects_nobody_unless_it_is_misspelt_or_the_choice_needs_a_node(place):
    def digest(*nodes):
        return mesh(["router", "client"], **PLACES[place](list(nodes))).digest

    assert digest("role:Tracker", "role:client") == digest("role:client")
    with pytest.raises(ScenarioError, match="no node has this role"):
        digest("role:traker", "role:client")
    if place in ("class", "radio"):
        assert digest("role:tracker") == digest()
    elif place != "command":
        with pytest.raises(ScenarioError, match="no node has this role"):
            digest("role:tracker")


@pytest.mark.parametrize("nodes", ["role:tracker", ["role:Tracker", "role:room"]])
@pytest.mark.parametrize("do", ["fail-node", "restore-node", "leave"])
def test_a_command_whose_roles_no_node_has_selects_nobody_with_a_warning(do, nodes):
    run = mesh(["client", "client"], events=[{"t": 0.1, "do": do, "nodes": nodes}])
    assert not run.schedule.registry.failed
    (warning,) = (x.text for x in run.warnings() if x.kind == "no-effect")
    assert warning == f"events[0]: {do} selects nobody, because no node matches {json.dumps(nodes)}"


@pytest.mark.parametrize("nodes", ["role:tracker", {"role": "failed"}])
def test_a_live_command_that_selects_nobody_leaves_a_valid_scenario(nodes):
    run = mesh(["client", "client"])
    run.command({"do": "fail-node", "nodes": nodes})
    assert as_document(load_scenario(canonical(run.scenario)))["events"][0]["nodes"] == nodes


def test_a_command_for_which_no_nodes_would_mean_all_nodes_needs_a_node():
    with pytest.raises(ScenarioError, match="no node has this role"):
        mesh(["client", "client"], events=[STORM | {"nodes": "role:tracker"}])


@pytest.mark.parametrize(
    ("roles", "routers", "mute"),
    [
        (["router", "ROUTER_LATE", "client", "client_mute"], [0, 1], [3]),
        (["companion", "sensor"], [], [0, 1]),
        # Sensors are mute only among MeshCore's roles.
        (["client_mute", "sensor"], [], [0]),
        (["client", "sensor", "gateway"], [], []),
    ],
)
def test_omitted_parameters_follow_the_roles(roles, routers, mute):
    run = mesh(roles)
    assert (selected(run, "routers"), selected(run, "mute")) == (routers, mute)
