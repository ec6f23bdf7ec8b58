"""Tests the state that the `publication` message gives each subscriber."""

from backend.live.streaming import publication_stream
from backend.live.streaming.publication_stream import publication
from tests.engine.support import document_of, play, publish, subscribe


def line(protocol, until, *events):
    """Return a run on the line a-b-c-d-e, in which all nodes subscribe and node a publishes at 30 s."""
    links = [["a", "b"], ["b", "c"], ["c", "d"], ["d", "e"]]
    topology = {"kind": "explicit", "nodes": [{"id": v} for v in "abcde"], "links": links}
    script = sorted([*(subscribe(v, t=1) for v in "abcde"), *events, publish("a", 30)], key=lambda e: e["t"])
    return play(document_of(protocol, topology, script, 100), until)


def groups(run):
    """Return the groups of the run's only publication as (state, expected, joined ids)."""
    message = publication(run, run.publications[0])
    return [(group.state, group.expected, "".join(group.ids)) for group in message.subscribers]


def test_a_state_keeps_its_reason_when_nodes_fail_or_return_later():
    run = line("flooding", 30, {"t": 29, "do": "fail-node", "node": "d"})
    run.advance(30.0001)
    assert groups(run) == [("on-its-way", True, "bc"), ("on-its-way", False, "de")]
    run.command({"do": "fail-node", "node": "c"})
    run.advance(35)
    final = [
        ("arrived", True, "b"),
        ("missed", True, "c"),
        ("out-of-reach", False, "e"),
        ("switched-off", False, "d"),
    ]
    assert groups(run) == final
    run.command({"do": "restore-node", "node": "d"})
    run.command({"do": "fail-node", "node": "e"})
    run.advance(40)
    assert groups(run) == final


def test_a_subscriber_that_was_out_of_reach_has_only_the_state_of_its_delivery():
    link = ["d", "e"]
    run = line("mft", 35, {"t": 30, "do": "fail-link", "link": link})
    assert groups(run) == [("arrived", True, "bcd"), ("kept", False, "e")]
    run.command({"do": "restore-link", "link": link})
    run.advance(70)
    assert groups(run) == [("arrived", True, "bcd"), ("arrived", False, "e")]


def test_a_subscriber_with_a_hidden_fault_is_not_called_switched_off():
    run = line("flooding", 35, {"t": 29, "do": "plant", "fault": "silent-node", "where": ["d"]})
    assert groups(run) == [("arrived", True, "bc"), ("out-of-reach", False, "de")]
    run.command({"do": "guess", "where": ["d"]})
    assert groups(run)[-1] == ("switched-off", False, "d")


def test_the_latest_publications_are_limited_by_their_number_and_their_subscribers(monkeypatch):
    run = line("flooding", 35, publish("a", 20), publish("b", 25))
    assert [p.number for p in publication_stream.latest_publications(run, 200)] == [1, 2, 3]
    assert [p.number for p in publication_stream.latest_publications(run, 1)] == [3]
    monkeypatch.setattr(publication_stream, "MOST_SUBSCRIBERS", 11)
    assert [p.number for p in publication_stream.latest_publications(run, 200)] == [2, 3]
