"""Tests which pair of keys gives the ends of a link in JSON."""

import json
from itertools import permutations

import pytest

from engine.core.errors import ScenarioError
from engine.networks.formats.choice import Question
from engine.scenario.read_file import open_file

PAIRS = [("source", "target"), ("from", "to"), ("a", "b")]
LINE, STAR = [("p", "q"), ("q", "r"), ("r", "s")], [("p", "q"), ("p", "r"), ("p", "s")]


def text_of(links, nodes="pqrs"):
    return json.dumps({"edges": links} | ({"nodes": list(nodes)} if nodes else {})).encode()


def read(data, **options):
    return open_file(data, "net.json", **options).network


def links_with(keys, ends=LINE, **attributes):
    return [attributes | dict(zip(keys, pair, strict=True)) for pair in ends]


def both(first, second, ends=STAR):
    return [a | b for a, b in zip(links_with(first), links_with(second, ends), strict=True)]


@pytest.mark.parametrize("keys", [*PAIRS, ("source", "to"), ("from", "target")])
def test_each_pair_of_keys_gives_the_ends(keys):
    assert list(read(text_of(links_with(keys))).topology.links) == LINE


@pytest.mark.parametrize("keys", PAIRS)
def test_links_need_no_list_of_nodes(keys):
    for data in (text_of(links_with(keys), ""), json.dumps(links_with(keys)).encode()):
        assert list(read(data).topology.links) == LINE


def test_a_mistyped_id_does_not_decide_between_two_pairs():
    links = both(*PAIRS[:2])[:2]
    links[1]["to"] = "typo"
    with pytest.raises(Question):
        read(text_of(links))


@pytest.mark.parametrize("keys", PAIRS[1:])
def test_small_numbers_are_attributes_beside_a_pair_that_gives_ids(keys):
    links = links_with(PAIRS[0], **dict(zip(keys, (0, 2), strict=True)))
    assert list(read(text_of(links)).topology.links) == LINE


@pytest.mark.parametrize("keys", PAIRS[1:])
@pytest.mark.parametrize("position", [{"x": 1, "y": 2}, {"lat": 51.3, "lon": 12.4}, {"pos": [1, 2]}])
def test_a_list_of_nodes_with_positions_is_not_read_as_links(keys, position):
    with pytest.raises(ScenarioError, match="no network"):
        read(json.dumps(links_with(keys, id="n", **position)).encode())


@pytest.mark.parametrize(("keys", "other"), list(permutations(PAIRS, 2)))
def test_keys_whose_values_name_no_nodes_are_attributes(keys, other):
    for names in (other, other[:1], other[1:]):
        for value in ("survey", 2019, 0.5, None):
            found = read(text_of(links_with(keys, **dict.fromkeys(names, value))))
            assert (list(found.topology.links), len(found.topology.nodes)) == (LINE, 4)
            assert found.notes[0].startswith(f"attributes of links left out: {names[0]}")


def test_a_missing_end_is_not_taken_from_an_attribute():
    found = read(text_of([*links_with(PAIRS[1], source="survey"), {"to": "p", "source": "guess"}]))
    assert (list(found.topology.links), len(found.topology.nodes)) == (LINE, 4)
    assert "links without two ends left out: 1" in found.notes


@pytest.mark.parametrize("nodes", ["pqrs", "pq", ""])
def test_the_links_of_one_file_may_use_different_pairs(nodes):
    links = links_with(PAIRS[0], LINE[:1]) + links_with(PAIRS[1], LINE[1:])
    assert list(read(text_of(links, nodes)).topology.links) == LINE


@pytest.mark.parametrize("comment", [b"", b"// a survey\n"])
@pytest.mark.parametrize("nodes", ["pqrs", ""])
@pytest.mark.parametrize(("first", "second"), list(permutations(PAIRS, 2)))
def test_the_user_chooses_between_pairs_that_give_different_networks(first, second, nodes, comment):
    data = comment + text_of(both(first, second), nodes)
    with pytest.raises(Question, match="several pairs of keys") as question:
        read(data)
    answers = [read(data, format=x.format, columns=x.columns) for x in question.value.readings]
    assert sorted(list(found.topology.links) for found in answers) == [STAR, LINE]
    assert f"read as links between the keys {first[0]!r} and {first[1]!r}" in [x.read_as for x in answers]


def test_pairs_that_give_the_same_network_need_no_question():
    assert list(read(text_of(both(PAIRS[0], PAIRS[1], LINE))).topology.links) == LINE


def test_an_incomplete_list_of_nodes_does_not_let_small_numbers_replace_the_ends():
    with pytest.raises(Question):
        read(text_of(links_with(PAIRS[0], a=0, b=1), "pq"))


def test_the_attributes_of_a_neighbour_are_never_ends():
    neighbours = {"p": {"q": {"from": "q", "to": "r"}}, "q": {}, "r": {}}
    assert read(json.dumps(neighbours).encode()).topology.links == (("p", "q"),)


def test_a_and_b_that_name_none_of_the_listed_nodes_are_no_ends():
    with pytest.raises(ScenarioError, match="no link has two ends"):
        read(text_of([{"a": 17, "b": 40}]))


def test_columns_can_name_other_keys_but_must_name_both_ends():
    data = text_of(links_with(("tx", "rx"), rssi=-70))
    assert list(read(data, format="netjson", columns=["-", "source", "target"]).topology.links) == LINE
    for columns in (["source"], ["pdr", "source", "target"], ["-", "-", "source", "target"]):
        with pytest.raises(ScenarioError, match="for each key of the links"):
            read(data, format="netjson", columns=columns)
