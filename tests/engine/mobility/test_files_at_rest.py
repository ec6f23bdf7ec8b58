"""Tests movement files in which no node moves, which also look like positions or like a star of links."""

import pytest

from engine.mobility.formats.registry import read_movements
from engine.networks.formats.choice import Question
from engine.scenario.read_file import open_file

POSITIONS = [(10, 20), (310, 20), (610, 320)]


def lines(pattern, first=1):
    return "".join(pattern.format(k=k, x=x, y=y) + "\n" for k, (x, y) in enumerate(POSITIONS, first)).encode()


def positions(opened):
    return [(node.x, node.y) for node in opened.network.topology.nodes]


@pytest.mark.parametrize("first", [0, 1])
@pytest.mark.parametrize(
    ("pattern", "name"),
    [
        ("{k} 0 {x} {y}", "cooja-movements"),
        ("{k} 0.0 {x}.0 {y}.0", "cooja-movements"),
        ("{k}\t1.0\t{x}\t{y}\t0", "cooja-movements"),
        ("0.0 {x} {y}", "bonnmotion"),
        ("0.0 {k} {x} {y}", "movement-table"),
    ],
)
def test_the_question_offers_the_movement_format(pattern, name, first):
    with pytest.raises(Question) as caught:
        open_file(lines(pattern, first), "positions.dat")
    assert name in caught.value.candidates
    assert positions(open_file(lines(pattern, first), "positions.dat", format=name)) == POSITIONS


def test_no_question_is_asked_where_the_meaning_is_clear():
    assert positions(read_movements(lines("{k} 0 {x} {y}"), "positions.dat")) == POSITIONS
    assert positions(open_file(b"#node time x y\n" + lines("{k} 0 {x} {y}"))) == POSITIONS
    assert len(open_file(b"1 0 0.9 0.8\n2 0 0.7 0.6\n").network.topology.links) == 2
    assert len(open_file(lines("{k} 0 {x} {y}"), "star.edges").network.topology.links) == 3
