"""Tests that peers find each other quickly where a random search would take minutes."""

import pytest

from tests.engine.support import document_of, play, publish, subscribe


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("protocol", ["spine", "rb"])
def test_the_only_two_connected_overlay_peers_among_100_nodes_find_each_other(protocol, seed):
    nodes = [{"id": str(k), "x": k, "y": 0} for k in range(100)]
    a, b = ("c0", "c1") if protocol == "spine" else ("0", "1")
    topology = {"kind": "explicit", "nodes": nodes, "links": [["0", "1"]]}
    document = document_of(protocol, topology, [subscribe(a), publish(b, 50)], 51, seed=seed)
    if protocol == "spine":
        document["clients"] = {"at": ["0", "1"]}
    assert len(play(document, judged=False).publications[0].delivered) == 1


@pytest.mark.slow
def test_a_spine_peer_finds_all_adjacent_zones_after_a_network_partition():
    """After the partition, node 3 borders on 4 and 6. It knows only 2 and 5, and the closer of them knows nobody else."""
    cut = {"t": 34, "do": "partition", "nodes": ["0", "1", "7"]}
    topology = {"kind": "gnp", "n": 8, "mean_degree": 5}
    run = play(document_of("spine", topology, [cut], 114, seed=56))
    assert set(run.simulation.sim.st.zones.contact[3]) - {-1} == {2, 4, 5, 6}
    assert None not in run.since
