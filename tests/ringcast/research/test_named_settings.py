"""Published results must not depend on an automatic value, because a later version may choose another value."""

import json
from importlib import import_module

import pytest

from backend import examples
from engine.check.case import Case
from engine.networks.regular_networks import Line
from engine.run.batch import varied
from engine.run.run import Run
from engine.run.setup.checks import checked
from engine.run.setup.setup import Setup
from engine.scenario.automatic.record import automatic_values
from engine.scenario.scenario import Scenario, load_scenario
from engine.sweeps import load_sweep
from ringcast.research import battery_comparison, failure_map, link_selection
from ringcast.research.figures import psvr2, psvr_8, psvr_11, ringps_flooding, ringps_radio, spine_16

SWEEPS = sorted(
    path.relative_to(examples.SWEEPS_FOLDER).as_posix() for path in examples.SWEEPS_FOLDER.rglob("*.json")
)
LINE = Line(kind="line", n=100).build(0)


class SetUp(BaseException):
    """Ends a figure when it sets up its first run."""


def first_scenario(monkeypatch, start):
    def stop(self, scenario, *args, **kwargs):
        raise SetUp(scenario)

    monkeypatch.setattr(Setup, "__init__", stop)
    with pytest.raises(SetUp) as stopped:
        start()
    return stopped.value.args[0]


def left_open(document):
    """Return the automatic values of a run, apart from link selection, which the runs on weak links measure."""
    run = checked(document if isinstance(document, Scenario) else load_scenario(document), drawn=False)
    scenario, workload = run.scenario, run.scenario.workload
    found = automatic_values(scenario, run.automatic_params)
    # Without an end, the load goes on while the last deliveries are counted, and can change them.
    if workload and workload.end_s is None and (scenario.radio.shares_medium or workload.churn_per_s):
        found["workload.end_s"] = None
    # A written start of the traffic means that there is no warm-up.
    return {path: x for path, x in found.items() if (path, x) != ("warmup_s", 0)}


def figure(module):
    return lambda: import_module(f"ringcast.research.figures.{module}").measure("quick", lambda share: None)


@pytest.mark.parametrize("file", SWEEPS)
def test_a_published_sweep_names_its_settings(file):
    sweep = load_sweep((examples.SWEEPS_FOLDER / file).read_text("utf-8"))
    documents = (sweep.document(point * sweep.repetitions) for point in range(sweep.points))
    by_protocol = {document["protocol"]["name"]: document for document in documents}
    assert {name: x for name, document in by_protocol.items() if (x := left_open(document))} == {}


FIG_8 = psvr_8.document(psvr_8.PLANS["full"])
BATTERY = battery_comparison.Setting("mpl", json.dumps(battery_comparison.CANDIDATES["mpl"][0]), 0.125, 0.02)
DOCUMENTS = {
    "psvr-8": FIG_8,
    "psvr-11": psvr_11.document(10, 7200),
    "ringps-flooding, radio": ringps_radio.document(ringps_radio.PLANS["quick"], 2)
    | {"protocol": ringps_radio.PROTOCOLS["RingPS"]},
    "ringps-flooding, structure": ringps_flooding._document(LINE, "psvr", 50),
    "spine-16": spine_16.document(2.0, 0),
    "battery": BATTERY.scenario(1),
    "failure map": failure_map.BASE,
    "link selection": link_selection.BASE,
    "link selection on a radio": varied(link_selection.BASE, link_selection.ON_RADIO),
}


@pytest.mark.parametrize("name", DOCUMENTS)
def test_the_scenario_of_a_published_result_names_its_settings(name):
    assert left_open(DOCUMENTS[name]) == {}


FIRST_RUNS = {
    **{name: figure(name) for name in ("psvr_joining", "psvr_channels", "psvr_stabilisation", "spine_10")},
    "psvr2": lambda: psvr2._healing("psvr", {"hello_s": 2, "hello_timeout_s": 20}, [LINE]),
}


@pytest.mark.parametrize("name", FIRST_RUNS)
def test_the_first_run_of_a_figure_names_its_settings(name, monkeypatch):
    assert left_open(first_scenario(monkeypatch, FIRST_RUNS[name])) == {}


def test_the_checker_simulates_the_parameters_from_which_it_computes_its_deadlines():
    case = Case(1, ("A", "B"), (("A", "B"),))
    run = Run(load_scenario(case.document({"name": "psvr", "params": {"hello_s": 1.2}}, 10)))
    assert run.params["hello_timeout_s"] == 3.2


def test_the_figure_of_psvr_would_be_reported_without_its_settings():
    plain = FIG_8 | {"radio": {"kind": "log-distance"}, "protocol_defaults": "auto"}
    assert left_open(plain)["radio.mac"] == "ieee802.15.4"
    assert "protocol.params.lease_s" in left_open(varied(plain, {"radio.mac": "simple"}))
