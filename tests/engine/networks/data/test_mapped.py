"""Tests the drawing of a city's network on small, made-up maps."""

from itertools import combinations, pairwise, product
from math import dist

import networkx as nx
import pytest

from engine.networks.data.mapped import _anchors, _repulsion, draw_mapped


def adjacency_of(graph):
    return [sorted(graph[v]) for v in sorted(graph)]


def test_three_nodes_on_a_diagonal_start_from_south_west_to_north_east():
    """The area is 2.498 × 1.201. The outer nodes lie 0.6 × 1/3 + 0.4 × 1/2 = 0.4 of it from the centre."""
    points = draw_mapped([[1], [0, 2], [1]], [(10, 50), (11, 51), (12, 52)], rounds=0)
    assert points == [pytest.approx(p, abs=1e-3) for p in [(-0.999, 0.480), (0, 0), (0.999, -0.480)]]


def test_two_nodes_settle_where_their_link_balances_their_repulsion():
    """The pull 0.5 d² / 1.35 equals the push 1.12² (1/d - d/25) at d = 1.457. The anchors add about 1 % of that force."""
    assert dist(*draw_mapped([[1], [0]], [None, None])) == pytest.approx(1.457, abs=0.015)


@pytest.mark.parametrize(("dx", "dy"), [p for p in product((-1, 0, 1), repeat=2) if any(p)])
@pytest.mark.parametrize("start", [0.0, 2.0], ids=["across cells", "within a cell"])
def test_close_nodes_repel_each_other_once_in_every_direction(dx, dy, start):
    """A cell is 5 wide. The force is the offset times 1/d² - 1/25, and d² is 1 or 2."""
    x, y = (2.5 + (2 - start) * d for d in (dx, dy))
    push = 0.46 if dx and dy else 0.96
    fx, fy = _repulsion([x, x + dx], [y, y + dy], [0, 0])
    assert fx + fy == pytest.approx([-push * dx, push * dx, -push * dy, push * dy], abs=1e-3)


def test_nodes_beyond_the_reach_do_not_repel_each_other():
    assert _repulsion([1.0, 7.0], [1.0, 1.0], [1, 1]) == ([0, 0], [0, 0])


def test_a_node_without_coordinates_starts_among_its_neighbours_that_are_closer_to_a_located_node():
    """Node 0 links the located nodes 1 and 2, and 2 - 4 - 3 is a tail. The link 0 - 4 joins nodes of equal depth."""
    graph = nx.Graph([(0, 1), (0, 2), (2, 4), (4, 3), (0, 4)])
    between, west, east, last, tail = _anchors(
        adjacency_of(graph), [None, (0, 0), (1, 1), None, None], 1000, 1000
    )
    assert [*west, *east] == pytest.approx([-350, 150, 150, -350])
    assert between == pytest.approx((-100, -100), abs=0.5)
    assert tail == pytest.approx(east, abs=0.5)
    assert last == pytest.approx(tail, abs=0.5)
    assert len({east, tail, last}) == 3


def test_a_dense_centre_keeps_its_compass_directions_and_is_not_dwarfed_by_an_outlier():
    graph = nx.convert_node_labels_to_integers(nx.grid_2d_graph(4, 4))
    graph.add_edge(15, 16)
    points = draw_mapped(adjacency_of(graph), [*product(range(4), repeat=2), (10_000, 3)])
    for k in range(4):
        assert all(west[0] < east[0] for west, east in pairwise(points[k:16:4]))
        assert all(south[1] > north[1] for south, north in pairwise(points[4 * k : 4 * k + 4]))
    assert max(points) == points[16]
    assert dist(points[15], points[16]) < dist(points[0], points[15])


def test_the_leaves_of_a_hub_get_room_although_all_share_its_coordinates():
    points = draw_mapped(adjacency_of(nx.star_graph(12)), [(12, 51)] * 13)
    assert min(dist(p, q) for p, q in combinations(points, 2)) > 0.6
