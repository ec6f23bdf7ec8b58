"""Tests node ids that contain characters with a special meaning in URLs."""

from itertools import pairwise
from urllib.parse import quote

import pytest

from tests.backend.support import scenario, wait_for

IDS = ["10.0.0.1/24", "a?b=c", "#1", "100%", "%2F", "a/../b", "/x/", "x/origin", "Küche 1+2", "..", "."]


@pytest.mark.slow
@pytest.mark.hosts("local", "processes")
def test_the_variable_origin_endpoint_accepts_node_ids_with_special_url_characters(own_server):
    server = own_server(create_rate=1e6, create_burst=10**6)
    topology = {"kind": "explicit", "nodes": [{"id": x} for x in IDS], "links": list(pairwise(IDS))}
    document = scenario(topology=topology, protocol={"name": "psvr"}, events=[])
    session = server.create({"scenario": document, "from_s": 5, "play": False})

    def origin(in_path, query=""):
        """Return the response of the `origin` route for this node in the path, with these further query parameters."""
        address = f"/api/sessions/{session['id']}/nodes/{in_path}/origin?layer=tree&fact=Parent&t=5{query}"
        wait_for(lambda: server.http.get(address).status_code == 200, address)
        return server.http.get(address).json()

    answers = [origin("-", f"&node_id={quote(node, safe='')}") for node in IDS]
    assert len({answer["text"] for answer in answers}) >= len(IDS) - 1
    assert [origin(quote(node, safe="")) for node in IDS[:-2]] == answers[:-2]
