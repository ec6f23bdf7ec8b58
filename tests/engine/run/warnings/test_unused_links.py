"""Tests that warnings about the radio count only the nodes and links that the protocol's routes can use."""

import pytest

from engine.run.warnings.radio_fit import fit_warnings, is_clique
from tests.engine.support import document_of, play

LORA = {"kind": "lora", "shadowing_db": 0}


def set_up(protocol, topology, radio, **more):
    return play(document_of(protocol, topology, [], 1, radio=radio, **more), 0).setup


@pytest.mark.parametrize("own_values", [{}, {"antenna_height_m": 2}])
@pytest.mark.parametrize(
    ("last_m", "parts"), [(200, None), (90_000, "2 partitions; the largest has 2 of 3 nodes")]
)
def test_clients_without_a_radio_link_are_no_partitions(own_values, last_m, parts):
    nodes = [{"id": str(v), "x": x, "y": 0} | own_values for v, x in enumerate([0, 100, last_m])]
    made = set_up("hash", {"kind": "explicit", "unit": "m", "nodes": nodes}, LORA, clients={"count": 2})
    found = fit_warnings(made.scenario, made.survey)
    assert [parts in x.text for x in found] == [True] * bool(parts)
    assert is_clique(made.first_network) == (parts is None)
