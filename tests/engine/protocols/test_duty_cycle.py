"""Tests managed flooding's `drop_above` against the rule of Meshtastic's `Router::send`."""

from statistics import fmean

import pytest

import ringcast
from engine.run.run import Run
from engine.run.why.answer import why
from tests.engine.protocols.test_managed_flooding import NAME, on_lora
from tests.engine.support import play, publish, reached, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")
CHAIN = {"a": 0, "b": 900, "c": 1800}
ONE_SECOND = 1 / 3600  # a frame takes 0.68 s, so the second frame exceeds this share of an hour
VILLAGE = """id,latitude,longitude
r-hill,53.4600,9.9700
r-tower,53.4630,9.9840
r-mill,53.4570,9.9560
school,53.4660,9.9720
bakery,53.4550,9.9770
church,53.4630,9.9620
station,53.4690,9.9920
harbour,53.4590,9.9950
farm,53.4520,9.9450
forest,53.4630,9.9440
"""


def test_air_time_counts_in_its_own_minute_and_the_next_59_also_after_a_snapshot():
    events = [subscribe("b"), *(publish("a", t) for t in (50, 70, 90, 3599, 3601, 3610))]
    document = on_lora(CHAIN, events, 3620, hop_limit=0, drop_above=ONE_SECOND)
    run, paused = play(document), play(document, 80)
    assert reached(run) == [["b"], ["b"], [], [], ["b"], []]
    resumed = Run(paused.scenario, saved=paused.snapshot())
    resumed.advance(3620)
    assert resumed.digest == run.digest


def exhausted(name=NAME):
    """Return a scenario in which b drops its own third publication, and then a repetition."""
    events = [subscribe("c"), *(publish("b", t) for t in (1, 10, 20)), publish("a", 30)]
    return on_lora(CHAIN, events, 60, name, mute=["a"], drop_above=ONE_SECOND)


@pytest.mark.parametrize("number", [2, 3])
def test_why_names_the_duty_cycle(number):
    document = exhausted()
    answer = why(lambda t: play(document, t), play(document).publications[number], 60.0, subscriber=2)
    assert "b had used up its duty cycle" in answer.reasons[2].text
    assert "b had used up its duty cycle" in answer.cause.plain["sentence"]


class OwnStart(ringcast.ManagedFlooding):
    def start(self):
        self.seen, self.queue, self.timer = [], {}, None


@pytest.mark.slow
def test_a_subclass_that_replaces_start_drops_and_counts():
    assert ringcast.run(**exhausted(OwnStart)).report["counters"]["over_duty_cycle"] == 2


@pytest.mark.long
@pytest.mark.parametrize(("drop_above", "share"), [(1, 0.75), (0.1, 0.6)])
def test_the_european_duty_cycle_costs_a_busy_village_a_fifth_of_its_deliveries(tmp_path, drop_above, share):
    (tmp_path / "nodes.csv").write_text(VILLAGE)
    scenario = {
        "topology": tmp_path / "nodes.csv",
        "radio": {"kind": "lora"},
        "protocol": {"name": NAME, "params": {"routers": "r-*", "drop_above": drop_above}},
        "workload": {"publishers": "*", "subscribers": "*", "rate_per_s": 1 / 30, "start_s": 30},
        "duration_s": 3600,
    }
    counts = [ringcast.run(**scenario, seed=seed).report["delivery"] for seed in (1, 2)]
    assert fmean(x["delivered"] / x["expected"] for x in counts) == pytest.approx(share, abs=0.03)
