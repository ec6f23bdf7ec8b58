"""Tests that long axes, extreme numbers and many pairs are refused before a sweep builds anything."""

import pytest

from engine.core.errors import ScenarioError
from engine.scenario.scenario import load_scenario
from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.baseline import baseline_first
from engine.sweeps.extension import sweep_to_claim
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.pair_limit import check_pairs
from engine.sweeps.statistics import Pairs
from tests.engine.support import document_of, play
from tests.engine.sweeps.test_sweeps import BASE, sweep

LOSS = {"path": "radio.loss"}


def unchecked(*axes, **more):
    return load_sweep({"version": 1, "base": BASE, "axes": list(axes), **more}, checked=True)


@pytest.mark.parametrize("load", [sweep, unchecked])
@pytest.mark.parametrize(
    ("values", "problem"),
    [
        ({"from": 0, "to": 1, "step": 1e-320}, "too many values"),
        ({"from": 0, "to": 1, "step": 1e-300}, "too many values"),
        ({"from": 0.1, "to": 1, "step": 1 + 1e-15, "scale": "log"}, "too many values"),
        ({"from": 1e12, "to": 1e-320, "step": 0.5, "scale": "log"}, "too wide"),
        ({"from": 1e-320, "to": 1, "count": 3, "scale": "log"}, "too wide"),
        ({"from": 0, "to": 10**400, "count": 3}, "out of range"),
    ],
)
def test_an_extreme_range_is_refused(load, values, problem):
    with pytest.raises(ScenarioError, match=rf"axes\[0\].*{problem}"):
        load(LOSS | values)


def test_too_many_runs_are_refused_even_if_the_values_are_not_checked():
    with pytest.raises(ScenarioError, match="too many runs"):
        unchecked(LOSS | {"from": 0, "to": 0.5, "count": 10**9}, repetitions=2)


@pytest.mark.parametrize("scale", ["linear", "log"])
def test_a_range_is_refused_if_rounding_would_make_its_values_equal(scale):
    with pytest.raises(ScenarioError, match="rounded to 12 digits"):
        sweep(LOSS | {"from": 0.5, "to": 0.5 + 1e-12, "count": 10, "scale": scale})
    (column,) = sweep(LOSS | {"from": 0.5, "to": 0.5 + 1e-10, "count": 10, "scale": scale}).columns
    assert len({column.at(j) for j in range(10)}) == 10


@pytest.mark.parametrize("load", [sweep, unchecked])
@pytest.mark.parametrize("values", [{"from": 1, "to": 10**9, "step": 1}, {"values": [["psvr"]]}])
def test_an_axis_of_protocols_without_names_is_refused_at_its_first_value(load, values):
    with pytest.raises(ScenarioError):
        load({"path": "protocol", **values})


def test_a_range_in_place_of_radios_is_not_expanded():
    assert unchecked({"path": "radio.kind", "from": 1, "to": 10**9, "step": 1}).run(7)["radio.kind"] == 8


def test_the_baseline_of_a_long_axis_comes_without_listing_its_values():
    events = {"path": "events.1", "values": [{"t": 1, "do": "note", "text": "none"}, BASE["events"][1]]}
    long = unchecked(events, LOSS | {"from": 0, "to": 0.5, "count": 5 * 10**8})
    assert next(baseline_first(long, Plan.of(long.runs, 1000, 10, 2))) == 0


@pytest.mark.parametrize("values", [[0.5, 10**400], [10**400, 0.5], [1, 2**63], [1, -(10**400)]])
def test_a_huge_integer_is_refused_and_fits_its_column(values):
    with pytest.raises(ScenarioError, match=r"axes\[0\].values"):
        sweep(LOSS | {"values": values})
    (column,) = unchecked(LOSS | {"values": values}).columns
    assert {type(column.cell(j)) for j in (0, 1)} in ({str}, {float})


def test_a_repeated_value_at_the_end_of_a_long_list_is_named():
    with pytest.raises(ScenarioError, match="value given twice") as refusal:
        sweep(LOSS | {"values": [*range(5_000), 4_999.0]})
    assert refusal.value.value == "4999"


def test_a_huge_duration_that_was_not_sampled_is_left_to_its_runs():
    assert (
        incomparable_points(
            unchecked({"path": "duration_s", "values": [10**400]}, base=BASE | {"warmup_s": 0.5}), 1
        )
        == []
    )


def test_a_mean_degree_that_underflows_gives_no_links():
    topology = {"kind": "gnp", "n": 5, "mean_degree": 5e-324, "allow_disconnected": True}
    assert load_scenario(BASE | {"topology": topology}).network(drawn=False).links == ()


def test_a_movement_in_almost_no_time_begins_at_its_first_position():
    nodes = [{"id": "a", "x": 1, "y": 2}, {"id": "b", "x": 10, "y": 0}]
    topology = {"kind": "explicit", "nodes": nodes, "unit": "m", "range_m": 20}
    mobility = {"kind": "trace", "paths": {"a": [[0, 1, 2], [5e-324, 5, 5]]}}
    run = play(document_of("flooding", topology, [], 1, mobility=mobility), until=0)
    assert run.network.position(0) == (1, 2, 0)


def compared(values, slices=1, metrics=("delivery_ratio", "transmissions"), **more):
    other = {"path": "events.0.t", "from": 1, "to": slices, "step": 1}
    axes = LOSS | {"from": 0, "to": 0.5, "count": values}, other
    return unchecked(*axes, compare="radio.loss", metrics=list(metrics), **more)


# 447 values have 99,681 pairs, and 448 have 100,128. Each slice of 200 values has 19,900 pairs.
@pytest.mark.parametrize(
    ("allowed", "refused"), [((447,), (448,)), ((200, 5), (200, 6)), ((100, 10**6), (110, 10**6))]
)
def test_the_pairs_of_all_slices_of_the_summary_are_limited(allowed, refused):
    check_pairs(compared(*allowed))
    with pytest.raises(ScenarioError, match=r"compare.*too many paired differences"):
        check_pairs(compared(*refused))


def test_the_limit_counts_the_differences_that_a_summary_has(monkeypatch):
    small = compared(5, 3)
    pairs = Pairs(small, small.metrics)
    for point in range(small.points):
        pairs.add(point, {"run": [point]} | {name: [1.0] for name in small.metrics})
    count = len(list(pairs.differences()))
    monkeypatch.setattr("engine.sweeps.pair_limit.MAX_DIFFERENCES", count)
    check_pairs(small)
    monkeypatch.setattr("engine.sweeps.pair_limit.MAX_DIFFERENCES", count - 1)
    with pytest.raises(ScenarioError):
        check_pairs(small)


def test_a_sweep_with_too_many_pairs_is_not_begun_but_is_opened_continued_and_extended(tmp_path):
    long, folder = compared(700), Folder(tmp_path / "out")
    with pytest.raises(ScenarioError, match="too many paired differences"):
        sweep_to_claim(folder, long)
    folder.claim(long)
    folder.write_plan(Plan.of(long.runs, 100, 10, 2))
    assert folder.sweep().compared == (1, 700)
    assert sweep_to_claim(folder, long) is long
    assert sweep_to_claim(folder, compared(700, repetitions=2)).plain == long.plain
