"""Tests that the metrics of energy, air time, utilisation, delay and recovery mean the same on every radio and MAC."""

import pytest

from engine.run.measure.metrics import METRICS
from tests.engine.run.measure.witness_runs import RADIOS, Runs
from tests.engine.run.measure.witnesses import WITNESSES
from tests.engine.support import long_unless, play

USUAL = ("ideal", "log-distance ieee802.15.4", "unit-disk simple", "unit-disk low-power-listening", "lora")
EVERY_RADIO = [long_unless(radio in USUAL, radio) for radio in RADIOS]
WITNESSED = {name for names in WITNESSES.values() for name in names}


def needs_witness(metric):
    """Whether the declaration shows a time, an energy, a share of time or a recovery."""
    is_share_of_time = metric.unit == "%" and metric.ratio is None
    return metric.unit not in ("", "%", "B") or is_share_of_time or metric.group == "Healing"


def test_each_time_energy_share_and_recovery_has_a_witness():
    """The other metrics count things, and the radio does not decide what a count means."""
    assert {metric.name for metric in METRICS if needs_witness(metric)} == WITNESSED


def flattering(metric):
    """Return a function that makes the metric ten times as good in a row, or else a share perfect."""

    def better(x):
        if metric.better != "more":
            return x / 10
        return 1.0 if metric.unit == "%" else 10 * x

    return lambda row: {
        name: better(x) if name.split(".")[0] == metric.name and x is not None else x
        for name, x in row.items()
    }


def objects(check, runs):
    try:
        check(runs)
    except AssertionError:
        return True
    return False


@pytest.mark.slow
@pytest.mark.parametrize("check", WITNESSES, ids=lambda check: check.__name__)
@pytest.mark.parametrize("radio", EVERY_RADIO)
def test_each_witness_agrees_on_every_radio(radio, check):
    check(Runs(radio))


@pytest.mark.slow
@pytest.mark.parametrize("radio", EVERY_RADIO)
def test_a_witness_objects_if_its_metric_looks_too_good(radio):
    def is_noticed(metric):
        runs = Runs(radio, flattering(metric))
        return any(objects(check, runs) for check, names in WITNESSES.items() if metric.name in names)

    unnoticed = [metric.name for metric in METRICS if metric.name in WITNESSED and not is_noticed(metric)]
    assert unnoticed == ([] if "battery_mah" in RADIOS[radio] else ["least_battery_days"])


@pytest.mark.long
@pytest.mark.parametrize("radio", ["lora", "unit-disk low-power-listening"])
def test_both_engines_charge_clients_the_same_time(radio):
    document = Runs(radio).clients("rb").document
    slow, fast = (play(document, engine=x).simulation.sim.meter() for x in ("interpreted", "compiled"))
    assert slow == fast
