"""Tests that the verdicts on PSVR's joining, stabilisation, channels and densities follow the results."""

from dataclasses import replace
from math import log2

import pytest

from engine.core.rng import Stream
from engine.registry import protocol
from ringcast.research.figures import psvr_channels, psvr_joining
from ringcast.research.figures.growth import growth_cells
from ringcast.research.studies import joins
from tests.ringcast.research.published_figures import cells_of, judge


@pytest.mark.parametrize("name", ["psvr-joining", "psvr-stabilisation"])
@pytest.mark.parametrize(
    ("rounds", "word"),
    [
        (lambda n: [n, n + 1] * 5, "agrees"),
        (lambda n: [n * n, n * n + 1] * 5, "differs"),
        (lambda n: [1, 2 * n], "undetermined"),
        (lambda n: [n, n + 1] * 5 + [None] * (n == 40), "differs"),
        (lambda n: [None] * 5, "differs"),
    ],
)
def test_linear_growth_fails_if_one_kind_of_network_grows_faster_or_a_run_does_not_recover(
    name, rounds, word
):
    sizes = (10, 20, 40)
    cells = [c for n in sizes for c in growth_cells("a", n, rounds(n)) + growth_cells("b", n, [9, 9])]
    assert [v.verdict for v in judge(name, cells)] == [word]


@pytest.mark.parametrize("name", ["psvr-joining", "psvr-stabilisation"])
@pytest.mark.parametrize("doublings", [4, 5])
@pytest.mark.parametrize(
    ("mean", "spread", "word"),
    [
        (lambda n: 10 + n * n / 545, 0.1, "differs"),
        (lambda n: 52 + n * n / 585, 0.1, "differs"),
        (lambda n: 1000 + n * n / 585, 0.1, "differs"),
        (lambda n: 52 + n / 2, 0.1, "agrees"),
        (lambda n: 52 + log2(n), 0.1, "agrees"),
        (lambda n: 52 - (n > 10), 0.0, "agrees"),
        (lambda n: 1000 + n * n / 585, 50.0, "undetermined"),
        (lambda n: 1000 + n / 2, 50.0, "undetermined"),
    ],
)
def test_a_constant_offset_does_not_hide_quadratic_growth(name, doublings, mean, spread, word):
    sizes = [10 * 2**k for k in range(doublings + 1)]
    cells = [c for n in sizes for c in growth_cells("a", n, [mean(n) - spread, mean(n) + spread] * 5)]
    assert [v.verdict for v in judge(name, cells)] == [word]


def test_two_sizes_do_not_show_linear_growth():
    cells = [c for n in (10, 20) for c in growth_cells("a", n, [n, n])]
    assert [v.verdict for v in judge("psvr-joining", cells)] == ["undetermined"]


def test_the_claim_on_one_sub_for_all_channels_fails_if_one_factor_is_too_small():
    published = cells_of("psvr-channels")
    key = (psvr_channels.ALL, {"channels": 8})
    changed = [replace(c, mean=6.0) if (c.series, c.axes) == key else c for c in published]
    assert [v.verdict for v in judge("psvr-channels", published)] == ["agrees", "not-tested"]
    assert [v.verdict for v in judge("psvr-channels", changed)] == ["differs", "not-tested"]


def test_a_node_stores_three_numbers_for_each_ring_position_and_channel():
    """The ring of n nodes has 2(n - 1) positions (PSVR §3), and each entry is ⟨ns, t_s, nstmp⟩ (§4)."""
    n = psvr_channels.NODES
    stored = {
        c.axes["channels"]: c.mean
        for c in cells_of("psvr-channels")
        if (c.series, c.metric) == ("PSVR, all channels", "numbers")
    }
    assert stored == pytest.approx({k: 3 * k * 2 * (n - 1) / n for k in (1, 2, 4, 8)})


@pytest.mark.parametrize(("claim", "mean"), [(0, 20.0), (1, 99.0)])
def test_a_claim_of_figure_7_differs_only_if_it_fails_in_every_range_of_densities(claim, mean):
    def word(nodes, degree):
        axes = {"nodes": nodes, "degree": degree, "subscribers": 40}
        cells = [replace(c, mean=mean) if c.axes == axes else c for c in cells_of("psvr-7")]
        return judge("psvr-7", cells)[claim].verdict

    assert (word(100, 8), word(100, 89)) == ("differs", "undetermined")


@pytest.mark.parametrize(("nodes", "word"), [(100, "differs"), (200, "undetermined")])
def test_the_claim_on_the_density_differs_only_if_it_fails_in_every_range_of_sizes(nodes, word):
    axes = {"nodes": nodes, "degree": 16, "subscribers": 40}
    cells = [replace(c, mean=99.0) if c.axes == axes else c for c in cells_of("psvr-7")]
    assert judge("psvr-7", cells)[2].verdict == word


@pytest.mark.parametrize(
    ("single", "separate", "word"),
    [(5.0, 20.0, "undetermined"), (9.0, 20.0, "differs"), (5.0, 3.0, "differs")],
)
def test_the_claim_on_the_single_tree_differs_if_its_overhead_is_not_small_or_not_lower(
    single, separate, word
):
    axes = {"nodes": 100, "degree": 8, "subscribers": 10}
    cells = [
        replace(c, mean=single if "T_S" in c.series else separate) if c.axes == axes else c
        for c in cells_of("psvr-7")
    ]
    assert judge("psvr-7", cells)[3].verdict == word


@pytest.mark.slow
def test_a_node_joins_a_long_line_only_after_the_start_up(monkeypatch):
    spec = protocol("psvr")
    assert joins.run_join(joins.join_case(Stream(1, "line"), spec, "line", 80), spec).was_legitimate
    monkeypatch.setattr(joins, "START_UP_S", 0.0)
    monkeypatch.setitem(psvr_joining.SIZES, "quick", (80,))
    monkeypatch.setitem(psvr_joining.RUNS, "quick", 1)
    with pytest.raises(AssertionError, match="the start-up was not over"):
        psvr_joining.measure("quick", lambda share: None)
