"""Tests the HTTP routes that explain a publication's deliveries, and the origin of a node's values."""

from typing import Any

import pytest

from tests.backend.support import Serving, scenario, wait_for

pytestmark = pytest.mark.hosts("local", "processes")

EVENTS = [
    {"t": 1, "do": "subscribe", "node": "4", "channel": "c"},
    {"t": 20, "do": "publish", "node": "0", "channel": "c"},
    {"t": 22, "do": "publish", "node": "0", "channel": "c"},
    {"t": 22.12, "do": "fail-link", "link": ["2", "3"]},
]


def ask(server: Serving, session: dict[str, Any], number: int) -> Any:
    """Request the explanation of a publication, retrying until the replay is over, and return the response."""
    found: list[Any] = []

    def answered() -> bool:
        response = server.http.get(f"/api/sessions/{session['id']}/publications/{number}/why")
        found[:] = [response]
        return bool(response.status_code != 503)

    wait_for(answered, "an answer")
    return found[0]


def test_the_why_endpoint_explains_the_route_of_a_delivery_and_the_cause_of_a_loss(server: Serving) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    first, second = (ask(server, session, number).json() for number in (1, 2))
    (row,) = first["rows"]
    assert (row["node"], row["way"], row["title"]) == ("4", [0, 1, 2, 3], "")
    assert [hop["receiver"] for hop in first["hops"]] == ["1", "2", "3", "4"]
    entry = first["hops"][0]["entry"]
    asked = {"entry": entry["key"], "channel": first["channel"], "t": entry["t"]}
    found = server.http.get(
        f"/api/sessions/{session['id']}/nodes/{entry['node']}/origin", params=asked
    ).json()
    assert found["text"].startswith("this was set by SUB from node 1. Node 4 had begun it")
    assert [m["sender"] for m in found["messages"]] == ["1", "2", "3", "4"]
    assert entry["t"] - 10.0 < found["t"] < entry["t"]
    (row,) = second["rows"]
    assert (row["node"], row["t"], row["kind"]) == ("4", None, "lost")
    assert row["title"] == "The message for node 4 was lost on its way."
    assert row["text"] == "Node 2 sent it to node 3. The link had failed."
    assert second["hops"][row["way"][-1]]["outcome"] == "dead-link"


def test_the_why_endpoint_confirms_a_cause_only_for_the_subscriber_that_is_asked_about(
    server: Serving,
) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    assert ask(server, session, 2).json()["cause"] is None
    path = f"/api/sessions/{session['id']}/publications/{{}}/why?subscriber={{}}"
    cause = server.http.get(path.format(2, "4")).json()["cause"]
    assert (cause["confirmed"], cause["node"], cause["link"], cause["belief"]) == (
        True,
        "2",
        ["2", "3"],
        None,
    )
    assert [(step["kind"], step["link"]) for step in cause["steps"]] == [
        ("fault", ["2", "3"]),
        ("lost", ["2", "3"]),
    ]
    assert ask(server, session, 2).json()["cause"] is None
    assert server.http.get(path.format(1, "4")).json()["cause"] is None
    assert server.http.get(path.format(2, "nobody")).status_code == 422


def test_a_background_request_to_explain_an_unknown_publication_gets_204_instead_of_422(
    server: Serving,
) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    assert ask(server, session, 3).status_code == 422
    path = f"/api/sessions/{session['id']}/publications/{{}}/why?background=true"
    gone, known = (server.http.get(path.format(number)) for number in (3, 2))
    assert (gone.status_code, gone.content) == (204, b"")
    assert known.json()["id"] == "p2"


@pytest.mark.hosts("local")  # it looks into the session
def test_a_repeated_request_to_explain_a_publication_is_answered_from_the_cache(server: Serving) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    ask(server, session, 1)
    kept = len(server.sessions.answers)
    assert ask(server, session, 1).json()["id"] == "p1"
    assert len(server.sessions.answers) == kept


def test_a_request_to_explain_an_unknown_publication_gets_422(server: Serving) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    response = ask(server, session, 3)
    assert response.status_code == 422
    assert response.json()["error"]["allowed"] == "1 to 2"
    assert response.json()["error"]["kind"] == "no-such-publication"


def test_the_origin_route_explains_which_message_set_a_node_variable(server: Serving) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    ask(server, session, 1)  # waits for the replay
    path = f"/api/sessions/{session['id']}/nodes/2/origin"
    found = server.http.get(path, params={"layer": "tree", "fact": "Parent"}).json()
    assert 0.0 < found["t"] < 20.0
    assert found["text"].startswith("node 2 set this itself, because of BEACON from node 1, sent on a timer")
    for asked, wrong in (({"layer": "roof"}, "layer"), ({"layer": "tree", "fact": "Age"}, "shown")):
        response = server.http.get(path, params=asked)
        assert (response.status_code, response.json()["error"]["path"]) == (422, wrong)


def test_each_listed_hop_of_a_publication_names_the_previous_hop_as_its_parent(server: Serving) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    ask(server, session, 1)  # waits for the replay
    path = f"/api/sessions/{session['id']}/layers/pubsub/messages"
    found = server.http.get(path, params={"t": 19.9}).json()
    assert (found["t"], found["until"]) == (19.9, 20.9)
    hops = found["hops"]
    ways = [hop for hop in hops if hop["message"] == "PUB"]
    assert [(hop["sender"], hop["receiver"]) for hop in ways] == [
        ("0", "1"),
        ("1", "2"),
        ("2", "3"),
        ("3", "4"),
    ]
    assert [hops.index(hop) for hop in ways[:-1]] == [hop["parent"] for hop in ways[1:]]
    assert server.http.get(path.replace("pubsub", "roof"), params={"t": 1}).status_code == 422
