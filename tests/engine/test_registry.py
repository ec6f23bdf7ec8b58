"""Tests the protocol registry: descriptions of protocols, their parameters, and look-up by name."""

import json
from dataclasses import replace
from typing import Any

import pytest

from engine.core.declare import NONE, Param, ProtocolSpec, Role
from engine.core.errors import ScenarioError
from engine.protocols.psvr import PSVR
from engine.registry import PROTOCOLS, as_tuple, describe, parameters, protocol, protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

ALL = list(protocols().values())


@pytest.mark.parametrize("spec", ALL, ids=lambda spec: spec.name)
def test_a_protocols_description_documents_every_parameter_field_and_message(spec: ProtocolSpec) -> None:
    described = json.loads(json.dumps(describe(spec)))
    assert all(p["title"] and p["help"] for p in described["params"])
    assert all(f["label"] for layer in described["layers"] for f in layer["fields"])
    assert all(m["doc"] for m in described["messages"])
    known = {
        f"{layer.key}.{f['name']}"
        for layer, doc in zip(spec.layers, described["layers"], strict=True)
        for f in doc["fields"]
    }
    assert {path for overlay in described["overlays"].values() for path in overlay.values()} <= known


@pytest.mark.parametrize("spec", ALL, ids=lambda spec: spec.name)
def test_default_parameters_are_valid_and_convert_to_numbers(spec: ProtocolSpec) -> None:
    values = parameters(spec, {}, ["a"])
    assert parameters(spec, {p.name: p.default for p in spec.all_params()}, ["a"]) == values
    kinds = (int, float) if spec.objects is None else (int, float, tuple, type(None))  # as for sets of nodes
    assert all(isinstance(x, kinds) for x in as_tuple(spec, values))


def test_the_error_for_an_unknown_protocol_lists_the_known_protocols() -> None:
    with pytest.raises(ScenarioError, match="psvr"):
        protocol("gossip")


def test_a_protocol_may_rename_its_root_leader_and_channels_parameters(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    names = {Role.ROOT: "sink", Role.LEADER: "chief", Role.CHANNELS: "topics"}
    layers = tuple(replace(layer, params=renamed(layer.params, names)) for layer in PSVR.layers)
    spec = replace(PSVR, params=renamed(PSVR.params, names), layers=layers)
    monkeypatch.setitem(PROTOCOLS, "psvr", spec)
    run = Run(load_scenario(line({"sink": "2", "topics": 3})))
    assert (run.root, run.simulation.sim.st.env.channels) == (2, 3)
    assert Run(load_scenario(line({"chief": "smallest"}))).root == NONE
    with pytest.raises(ScenarioError, match="sink"):
        Run(load_scenario(line({"chief": "smallest", "sink": "2"})))


def renamed(params: tuple[Param, ...], names: dict[Role, str]) -> tuple[Param, ...]:
    """Return the parameters with new names for those whose role is in `names`."""
    return tuple(p if p.role is None else p._replace(name=names.get(p.role, p.name)) for p in params)


def line(params: dict[str, Any]) -> dict[str, Any]:
    """A scenario with four nodes in a row."""
    protocol = {"name": "psvr", "params": params}
    return {"version": 1, "topology": {"kind": "line", "n": 4}, "protocol": protocol, "duration_s": 1}


def test_an_unknown_layer_name_raises_key_error():
    spec = protocol("psvr")
    assert spec.layer("tree").name == "tree"
    with pytest.raises(KeyError, match="trees"):
        spec.layer("trees")
