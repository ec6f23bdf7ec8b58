"""Tests that 4.0, which NumPy and spreadsheets write, counts as a whole number in every field, as in JSON Schema."""

import json
from argparse import ArgumentTypeError

import pytest

from backend import examples
from backend.system import terminal
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import canonical, load_scenario
from engine.sweeps import load_sweep

BASE = {"version": 1, "topology": {"kind": "line", "n": 4}, "protocol": {"name": "psvr"}, "duration_s": 3}
MORE = [
    {"seed": 7, "workload": {"subscribers": 2, "publishers": [1], "channels": 2, "start_s": 1}},
    {"topology": {"kind": "geometric", "groups": {"a": 3, "b": 2}, "range_m": 900}},
    {"protocol": {"name": "mft", "params": {"brokers": 2}}, "clients": {"count": 2, "at": 2}},
    {"protocol": {"name": "psvr", "params": {"root": 2, "max_depth": 9, "channels": 3}}},
    {
        "protocol": {"name": "hash"},
        "workload": {"content": {"a": 3, "b": [1, 9]}, "subscribers": 2, "start_s": 1},
    },
    {"radio": {"kind": "unit-disk", "retries": 2}, "events": [{"t": 1, "do": "fail-node", "nodes": 2}]},
    {"events": [{"t": 1, "do": "inject", "from": 0, "to": 1, "message": "PUB", "fields": {"channel": 0}}]},
]


def with_floats(document):
    """Return a copy of the document in which every integer is a float."""
    return json.loads(json.dumps(document), parse_int=float)


@pytest.mark.parametrize("name", examples.ORDER)
def test_an_example_scenario_is_unchanged_if_its_integers_are_written_as_floats(name):
    document = examples.scenario(name)
    assert canonical(load_scenario(with_floats(document))) == canonical(load_scenario(document))


@pytest.mark.parametrize("fields", MORE)
def test_a_scenario_has_the_same_digest_if_its_integers_are_written_as_floats(fields):
    runs = [Run(load_scenario(document)) for document in (BASE | fields, with_floats(BASE | fields))]
    for run in runs:
        run.advance(3)
    assert runs[0].digest == runs[1].digest


@pytest.mark.parametrize("path", ["topology.n", "workload.subscribers", "protocol.params.max_depth"])
@pytest.mark.parametrize(
    "steps", [{"values": [2, 4]}, {"from": 2, "to": 4, "step": 2}, {"from": 2, "to": 4, "count": 2}]
)
def test_a_sweep_axis_written_as_floats_gives_integers_for_an_integer_field(path, steps):
    base = BASE | {"workload": {"subscribers": 1, "start_s": 1}}
    document = {"version": 1, "base": base, "axes": [{"path": path, **steps}], "repetitions": 2}
    sweep = load_sweep(with_floats(document))
    assert sweep.plain == load_sweep(document).plain
    assert (sweep.types, json.dumps(sweep.shown(1)), sweep.runs) == ({path: "int64"}, f'{{"{path}": 4}}', 4)


@pytest.mark.parametrize(
    "fields",
    [
        {"seed": 1.5},
        {"seed": 2.0**53},
        {"topology": {"kind": "line", "n": 4.5}},
        {"workload": {"subscribers": 2.5}},
    ],
)
def test_fractions_and_huge_floats_are_refused_in_integer_fields(fields):
    with pytest.raises(ScenarioError, match="not a whole number"):
        load_scenario(BASE | fields)


def test_a_sweep_axis_with_both_4_and_4_point_0_is_refused_for_a_duplicate_value():
    with pytest.raises(ScenarioError, match="value given twice"):
        load_sweep({"version": 1, "base": BASE, "axes": [{"path": "topology.n", "values": [4, 4.0]}]})


def test_a_command_line_option_accepts_a_whole_number_with_a_decimal_point():
    assert (terminal.count("4.0"), terminal.seed("0.00")) == (4, 0)
    for text in ("4.5", "4.01", ".0", "4.0.0"):
        with pytest.raises(ArgumentTypeError):
            terminal.count(text)
