"""Tests that only a protocol whose judges cover its top layer has a healing time."""

from dataclasses import replace

import pytest

import ringcast
from backend.lessons.measures import Moment, measure
from engine.core.declare import Layer
from engine.layers.neighbourhood import NEIGHBOURHOOD
from engine.protocols.flooding import FLOOD, FLOODING
from engine.registry import BUILT_IN, PROTOCOLS, describe
from engine.run.batch import results
from engine.run.interactive.moments import moment_of
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.metrics import Results
from engine.run.report import run_report
from engine.sweeps.metrics import null_is_unhealed
from tests.engine.support import document_of, play, publish, subscribe

UNDECLARED = (NEIGHBOURHOOD, replace(FLOOD, needs_judge=True))
"""The layers of flooding, without the declaration that the top layer needs no judge."""
EVENTS = [subscribe("2"), {"t": 10, "do": "fail-node", "node": "3"}, publish("0", 10.5), publish("0", 18)]
OF_ALL_LAYERS = ["healed_s", "missed_while_healing"]


class Silent(ringcast.Protocol):
    """A class that uses the judged neighbourhood layer, and never delivers."""

    def publish(self, p):
        self.count("neighbours", len(self.neighbours))


def played(name, **options):
    return play(document_of(name, {"kind": "line", "n": 4}, EVENTS, 20), **options)


def test_the_built_in_protocols_without_a_healing_time_are_those_without_any_judge():
    unjudged = {name for name, spec in BUILT_IN.items() if not describe(spec)["wholly_judged"]}
    assert unjudged == {"aodv", "mpl", "managed-flooding"} == {n for n, x in BUILT_IN.items() if not x.judged}


def test_a_layer_that_needs_no_judge_does_not_excuse_the_layers_around_it():
    routes = Layer("routes")
    for layers in ((FLOOD,), (NEIGHBOURHOOD, routes, FLOOD), (NEIGHBOURHOOD, FLOOD, routes)):
        assert not replace(FLOODING, layers=layers).is_wholly_judged


def test_flooding_heals_with_its_neighbourhood_unless_the_judges_are_off():
    row = results(played("flooding"), OF_ALL_LAYERS)
    assert 0.5 < row["healed_s"] == row["stabilised_s.neighbourhood"] < 8
    assert row["missed_while_healing"] == 0
    assert null_is_unhealed("healed_s", FLOODING)
    row = results(played("flooding", judged=False), OF_ALL_LAYERS)
    assert row["healed_s"] is row["missed_while_healing"] is None


@pytest.mark.parametrize("name", ["silent", "undeclared"])
def test_a_protocol_with_only_a_lower_judge_has_the_time_of_that_layer_but_no_healing_time(name):
    ringcast.register(Silent)
    PROTOCOLS["undeclared"] = replace(FLOODING, name="undeclared", layers=UNDECLARED)
    run = played(name)
    row, fault = results(run, OF_ALL_LAYERS), run_report(run)["stabilisation"]["faults"][-1]
    assert row["healed_s"] is row["missed_while_healing"] is fault["layers"]["all"]["seconds"] is None
    assert 0.5 < row["stabilised_s.neighbourhood"] < 8
    assert fault["layers"]["neighbourhood"]["seconds"] == pytest.approx(row["stabilised_s.neighbourhood"])
    # Without an end of the recovery, its counts cover both publications and the rest of the run.
    assert fault["expected"] == 2
    assert (live_metrics(run)["healings"][-1]["healed"], live_metrics(run)["healings"][-1]["seconds"]) == (
        None,
        10,
    )
    assert measure("healing", Moment(run, 0.0, 0.0, run.counts)) is None
    for metric in OF_ALL_LAYERS:
        assert (moment_of(Results(run), metric) or {}).get("from_s") is None
        assert not null_is_unhealed(metric, run.protocol)
    assert moment_of(Results(run), "stabilised_s.neighbourhood")["healed"]
    assert null_is_unhealed("stabilised_s.neighbourhood", run.protocol)
