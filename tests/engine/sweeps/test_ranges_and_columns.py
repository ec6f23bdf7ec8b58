"""Tests that a sweep has no point twice, and no column name twice."""

from itertools import permutations

import pytest

from backend.jobs import exports
from engine.core.errors import ScenarioError
from engine.run.measure.metrics import METRICS
from engine.scenario.scenario import Scenario
from engine.sweeps import load_sweep
from engine.sweeps.axes import Steps, column
from engine.sweeps.columns import axis_columns
from engine.sweeps.rows import Rows, row_columns
from engine.sweeps.statistics import POINT_COLUMNS
from tests.engine.sweeps.test_sweeps import BASE, sweep


def unchecked(*axes):
    return load_sweep({"version": 1, "base": BASE, "axes": list(axes)}, checked=True)


@pytest.mark.parametrize("scale", ["linear", "log"])
def test_a_range_repeats_a_number_exactly_if_the_list_of_its_values_does(scale):
    outcomes = []
    for start, to in permutations([0.5, 2, 3.5, 9, 30], 2):
        steps = [s if to > start else -s for s in (0.5, 0.9, 1.0, 1.1)]
        steps = steps if scale == "linear" else [1.3**s for s in steps]
        for size in (*({"count": n} for n in range(2, 32)), *({"step": s} for s in steps)):
            given = Steps.model_validate({"path": "n", "from": start, "to": to, "scale": scale, **size})
            whole = column(given, "").rounded("")
            outcomes.append(len({whole.at(j) for j in range(whole.size)}) < whole.size)
            assert whole.repeats() == outcomes[-1], given
    assert set(outcomes) == {False, True}


@pytest.mark.parametrize(("start", "to"), [(2, 100), (100, 2)])
def test_a_range_that_repeats_a_point_is_refused_but_opens_whole_if_it_was_stored(start, to):
    axis = {"path": "topology.n", "from": start, "to": to, "count": 20, "scale": "log"}
    with pytest.raises(ScenarioError, match=rf"axes\[0\].*from {start} to {to} some come twice"):
        sweep(axis)
    stored = unchecked(axis)
    assert sorted(stored.point(k)["topology.n"] for k in range(stored.points))[:3] == [2, 2, 3]
    assert stored.points == 20


def test_only_the_scenario_field_events_has_the_name_of_a_column():
    """A valid path begins with a scenario field. The summaries therefore need no rule of their own."""
    summaries = {"metric", "value", "distance", "point_a", "point_b", "a", "b", *POINT_COLUMNS}
    summaries |= {f"p{k}" for k in exports.PERCENTILES}
    columns = {*row_columns(sweep()), *(metric.name for metric in METRICS), *summaries}
    assert columns & Scenario.model_fields.keys() == {"events", "seed"}  # the seed cannot be an axis


def test_an_axis_gets_a_prefix_if_its_name_is_taken_in_any_letter_case():
    for name in row_columns(sweep()).keys() - {"seed"}:
        for path in (name, name.upper()):
            assert axis_columns(unchecked({"path": path, "values": [1]})) == {path: f"axis.{path}"}
    found = unchecked(*({"path": path, "values": [1]} for path in ("x.ab", "x.Ab", "x.AB")))
    assert list(row_columns(found))[3:6] == ["x.ab", "axis.x.Ab", "axis.axis.x.AB"]


LOSS = {"path": "radio.loss", "name": "loss", "values": [0, 0.5]}


def test_the_name_of_an_axis_is_its_column_and_can_stand_for_its_path():
    goal = {"minimise": "bytes", "choose": ["loss"]}
    named = sweep(LOSS, compare="loss", goal=goal)
    assert Rows(named).of(named.runs - 1, {})["loss"] == 0.5
    assert "radio.loss" not in row_columns(named)
    assert named == sweep(LOSS, compare="radio.loss", goal=goal | {"choose": ["radio.loss"]})


@pytest.mark.parametrize("name", ["a.b", "a`b", "a b", "*", "1st", "Loss", "Seed", "delivery_ratio", "cause"])
def test_a_name_that_spark_would_confuse_or_could_not_select_is_refused(name):
    with pytest.raises(ScenarioError, match=r"axes\[0\]\.zip\[0\]\.name"):
        sweep({"zip": [{"path": "topology.n", "name": name, "values": [9]}]}, LOSS)


def test_no_axis_can_have_the_name_of_a_statistic():
    for name in (*exports.STATISTICS, *exports.RUNS, *(f"p{k}" for k in exports.PERCENTILES), "metric", "b"):
        with pytest.raises(ScenarioError, match="a column of the results has this name"):
            sweep(LOSS | {"name": name})


def multiples(first, times, path="protocol.params.forget_s"):
    found = sweep({"zip": [first, {"path": path, "times": times}]})
    return [found.point(k)[path] for k in range(found.points)]


def test_a_zipped_field_can_be_a_multiple_of_the_first_field():
    lease = {"path": "protocol.params.lease_s"}
    assert multiples(lease | {"values": [0.7, 1.1, 8]}, 3) == [2.1, 3.3, 24]
    assert multiples(lease | {"from": 2, "to": 8, "step": 2, "scale": "log"}, 2.5) == [5, 10, 20]
    # The first field takes whole numbers, so its middle value is 14 and not 14.14.
    nodes = {"path": "topology.n", "from": 10, "to": 20, "count": 3, "scale": "log"}
    assert multiples(nodes, 0.5, "topology.mean_degree") == [5, 7, 10]


@pytest.mark.parametrize(
    ("axis", "words"),
    [
        ({"path": "radio.loss", "times": 2}, r"axes\[0\].times.*nothing to multiply"),
        ({"zip": [{"path": "radio.loss", "values": [0], "times": 2}]}, "`name` and `times`"),
        ({"zip": [{"path": "name", "values": ["a"]}, {"path": "radio.loss", "times": 2}]}, "name cannot be"),
        (
            {"zip": [{"path": "warmup_s", "values": [10, 11]}, {"path": "topology.n", "times": 1.5}]},
            r"zip\[1\]: .*topology.n: not a whole number",
        ),
    ],
)
def test_a_multiple_that_has_no_valid_values_is_refused(axis, words):
    with pytest.raises(ScenarioError, match=words):
        sweep(axis)
