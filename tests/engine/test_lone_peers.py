"""Peers that a random search would take minutes to find."""

import pytest

from tests.engine.support import play, publish, subscribe


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("protocol", ["spine", "rb"])
def test_two_peers_among_a_hundred_nodes_find_each_other(protocol, seed):
    nodes = [{"id": str(k), "x": k, "y": 0} for k in range(100)]
    a, b = ("c0", "c1") if protocol == "spine" else ("0", "1")
    document = {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "explicit", "nodes": nodes, "links": [["0", "1"]]},
        "protocol": {"name": protocol},
        "events": [subscribe(a), publish(b, 50)],
        "duration_s": 51,
    }
    if protocol == "spine":
        document["clients"] = {"at": ["0", "1"]}
    assert len(play(document, judged=False).publications[0].delivered) == 1
