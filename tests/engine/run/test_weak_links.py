"""The warnings about links that are too weak for a protocol's thresholds."""

import json
import re
from argparse import Namespace

import pytest

from engine.core.errors import ScenarioError
from engine.radios.log_distance import LogDistance
from engine.radios.measured import Measured
from engine.registry import parameters, protocol, protocols
from engine.run.run import Run
from engine.run.weak_links import suited_params
from engine.scenario.scenario import as_document, load_scenario
from spark_batch import sweep as sweep_command

LINKS = [["a", "b"], ["b", "c"], ["c", "d"], ["a", "c"]]


def run_on(ratios, name="psvr", params=None, radio="measured", *, traced=False, **more):
    given = {"trace": {"ratios": [[[0, *pair]] for pair in ratios]}} if traced else {"quality": ratios}
    topology = {"kind": "explicit", "nodes": [{"id": node} for node in "abcd"], "links": LINKS, **given}
    choices = {"protocol": {"name": name, "params": params or {}}, "radio": {"kind": radio}}
    return Run(load_scenario({"version": 1, "topology": topology, "duration_s": 300, **choices, **more}))


def named_values(warning):
    advice = re.split("Better values|With", warning)[1]
    return {name: float(value) for name, value in re.findall(r"(\w+) = (\d+(?:\.\d+)?)", advice)}


@pytest.mark.parametrize(("radio", "traced"), [("measured", False), ("measured", True), ("unit-disk", True)])
def test_weak_links_bring_a_warning_whose_values_remove_it(radio, traced):
    ratios = [[1, 1], [1, 0.9], [1, 1], [0.9, 0.3]]
    (warning,) = run_on(ratios, radio=radio, traced=traced).warnings()
    assert warning.startswith("1 of 4 links deliver less than 70 %")
    assert named_values(warning) == {"quality_in": 0.7, "quality_out": 0.2, "hello_timeout_s": 19.2}
    assert run_on(ratios, params=named_values(warning), radio=radio, traced=traced).warnings() == []


@pytest.mark.slow
def test_the_named_values_deliver_more():
    ratios = [[1, 1], [1, 1], [1, 1], [0.3, 0.3]]
    workload = {"subscribers": 4, "publishers": 4, "rate_per_s": 0.2, "start_s": 60}
    default = run_on(ratios, workload=workload)
    better = run_on(ratios, params=named_values(default.warnings()[0]), workload=workload)
    for run in (default, better):
        run.advance(300)
    missed = [
        sum(len(p.expected - p.delivered.keys()) for p in run.publications) for run in (default, better)
    ]
    assert missed[0] > 20 + 4 * missed[1]


def test_a_threshold_that_cuts_the_network_brings_a_warning_whose_values_connect_it():
    ratios = [[1, 1], [1, 1], [0.9, 0.42], [0.1, 0.1]]
    (warning,) = run_on(ratios, params={"quality_in": 0.9, "quality_out": 0.8}).warnings()
    assert "about 2 partitions; the largest has 3 of 4 nodes" in warning
    assert named_values(warning) == {"quality_in": 0.4, "quality_out": 0.2}
    assert run_on(ratios, params=named_values(warning)).warnings() == []


@pytest.mark.parametrize(
    ("ratio", "options"),
    [
        (0.8, {}),
        (0.3, {"radio": "ideal"}),  # which ignores transmit qualities
        (0, {"traced": True}),  # nodes never take a one-way link for a neighbour
        (0.3, {"name": "flooding"}),
        (0.3, {"name": "mft"}),
    ],
)
def test_there_is_no_warning_where_thresholds_would_not_help(ratio, options):
    assert run_on([[1, 1], [1, 1], [1, 0.9], [1, ratio]], **options).warnings() == []


@pytest.mark.parametrize("name", ["flooding", "psvr"])
def test_a_node_behind_a_hopeless_link_is_named(name):
    ratios = [[1, 1], [1, 1], [0.49, 0.04], [1, 1]]
    warnings = run_on(ratios, name, traced=True).warnings()
    assert warnings[0].startswith("1 of 4 nodes is practically unreachable (d)")


def test_one_way_links_are_not_counted():
    (warning,) = run_on([[1, 1], [1, 0.3], [1, 0], [1, 1]], traced=True).warnings()
    assert warning.startswith("1 of 3 two-way links deliver less than 70 %")


def test_the_advised_threshold_keeps_a_bridge_between_two_halves():
    (warning,) = run_on([[1, 1], [0.55, 0.55], [1, 1], [0.3, 0.3]]).warnings()
    assert warning.startswith("1 of 4 links deliver less than 55 %")
    assert named_values(warning)["quality_in"] == 0.55


def test_a_dry_run_of_a_sweep_warns_about_weak_links(tmp_path, capsys):
    base = as_document(run_on([[1, 1], [1, 1], [1, 1], [0.3, 0.3]], traced=True, duration_s=1).scenario)
    axes = [{"path": "protocol.name", "values": ["flooding", "psvr"]}]
    sweep = {"version": 1, "base": base, "axes": axes, "repetitions": 1, "method": "interpreted"}
    (path := tmp_path / "sweep.json").write_text(json.dumps(sweep))
    assert sweep_command.run(Namespace(file=str(path), dry_run=True)) == 0
    assert "warning: 1 of 4 links deliver less than 70 %" in capsys.readouterr().err
    with pytest.raises(ScenarioError, match="--out"):  # a full sweep warns before it starts
        sweep_command.run(Namespace(file=str(path), dry_run=False, out=None))
    assert "warning: 1 of 4 links deliver less than 70 %" in capsys.readouterr().err


def test_a_radio_with_signal_strength_names_its_own_values():
    topology = {"kind": "geometric", "n": 12, "side_m": 150, "range_m": 80}
    document = {"version": 1, "topology": topology, "radio": {"kind": "log-distance"}, "duration_s": 9}
    (warning,) = Run(load_scenario({**document, "protocol": {"name": "shen"}})).warnings()
    assert named_values(warning) == suited_params(protocol("shen"), LogDistance.protocol_hints)
    assert named_values(warning).items() >= {"quality_in": 0.95, "hello_s": 2, "hello_timeout_s": 32}.items()


@pytest.mark.parametrize("radio", [Measured, LogDistance])
def test_every_protocol_accepts_its_suited_parameters(radio):
    for spec in protocols().values():
        suited = suited_params(spec, radio.protocol_hints)
        assert parameters(spec, suited, ["a"]).items() >= suited.items()


@pytest.mark.parametrize("traced", [False, True])
@pytest.mark.parametrize("ratio", [0.3, 0.5, 0.65, 0.75])
def test_equally_weak_links_bring_a_warning_that_names_the_timeout(ratio, traced):
    ratios = [[ratio, ratio]] * 4
    (warning,) = run_on(ratios, traced=traced).warnings()
    assert warning.startswith(f"The links deliver {100 * ratio:.0f} %")
    assert named_values(warning) == {"hello_timeout_s": 19.2}
    assert run_on(ratios, params=named_values(warning), traced=traced).warnings() == []
