"""Tests that the map beside a Why? answer has the positions and links from the time of the publication."""

import pytest
from pydantic import TypeAdapter

from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from engine.run.why.types import Why
from tests.engine.run.why.test_why import again
from tests.engine.support import play, publish, subscribe, walkers

PLACES = {"a": [0, 0], "b": [10, 0], "c": [20, 0]}
TIMES = (5, 25, 45)


def answers(document, *events):
    """The answers about publications at `TIMES`, all asked for at the end of the run."""
    events = [subscribe("c"), *events, *(publish("a", t) for t in TIMES)]
    run = play(document | {"events": sorted(events, key=lambda event: event["t"]), "duration_s": 50})
    found = [as_json_data(why(again(run), p, run.now)) for p in run.publications]
    for answer in found:
        TypeAdapter(Why).validate_python(answer, extra="forbid")  # the server would drop an undeclared field
    return found


def links(answer):
    """Return the links on an answer's map as text, such as "ab bc"."""
    ids, ends = answer["network"]["ids"], answer["network"]["links"]
    return " ".join(ids[v] + ids[w] for v, w in zip(ends[::2], ends[1::2], strict=True))


def static():
    """Return a flooding scenario on three static nodes in a line."""
    return walkers(PLACES, {}) | {"mobility": {"kind": "static"}, "protocol": {"name": "flooding"}}


@pytest.mark.slow
def test_the_map_of_a_publication_shows_mobile_nodes_where_they_were_when_it_was_published():
    path = [[10, 20, 0], [20, -10, 0], [30, -10, 0], [40, 90, 0]]
    found = answers(static() | {"mobility": {"kind": "trace", "paths": {"c": path}}})
    assert [answer["network"]["x"] for answer in found] == [[0, 10, 20], [0, 10, -10], [0, 10, 90]]
    assert list(map(links, found)) == ["ab bc", "ab ac", "ab"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("events", "x", "expected"),
    [
        (
            [{"do": "move-node", "node": "c", "x": x, "y": 0} for x in (-10, 90)],
            [[0, 10, 20], [0, 10, -10], [0, 10, 90]],
            ["ab bc", "ab ac", "ab"],
        ),
        (
            [{"do": "add-node", "id": "d", "x": 30, "y": 0}, {"do": "remove-node", "node": "b"}],
            [[0, 10, 20], [0, 10, 20, 30], [0, 10, 20, 30]],
            ["ab bc", "ab bc cd", "cd"],
        ),
        (
            [{"do": "add-link", "link": ["a", "c"]}, {"do": "remove-link", "link": ["a", "b"]}],
            [[0, 10, 20]] * 3,
            ["ab bc", "ab ac bc", "ac bc"],
        ),
        (
            [{"do": "fail-link", "link": ["a", "b"]}, {"do": "fail-node", "node": "c"}],
            [[0, 10, 20]] * 3,
            ["ab bc"] * 3,
        ),
    ],
)
def test_a_topology_change_appears_only_in_the_explanation_maps_of_later_publications(events, x, expected):
    found = answers(static(), events[0] | {"t": 15}, events[1] | {"t": 35})
    assert [answer["network"]["x"] for answer in found] == x
    assert list(map(links, found)) == expected
    assert found[-1]["network"]["absent"] == ([1] if events[1]["do"] == "remove-node" else [])


def test_the_map_of_a_publication_shows_the_links_of_the_link_trace_at_publication_time():
    trace = {"ratios": [[[15, 0, 0], [35, 1, 0]], [[0, 0, 0], [15, 1, 1]]]}
    nodes = [{"id": node} for node in PLACES]
    topology = {"kind": "explicit", "nodes": nodes, "links": [["a", "b"], ["b", "c"]], "trace": trace}
    assert list(map(links, answers(static() | {"topology": topology}))) == ["ab", "bc", "ab bc"]


def test_the_map_of_a_publication_marks_a_node_that_joined_after_publishing_as_absent():
    first = answers(static(), {"t": 5.001, "do": "add-node", "id": "d", "x": 30, "y": 0})[0]
    assert (first["network"]["x"], first["network"]["absent"], links(first)) == (
        [0, 10, 20, 30],
        [3],
        "ab bc",
    )
