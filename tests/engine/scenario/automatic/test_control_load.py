"""Checks the estimate of the periodic messages' air time against simulations, and the times that follow from it."""

import pytest

from engine.core.errors import ScenarioError
from engine.layers.repetition import REPEAT
from engine.registry import BUILT_IN
from engine.run.simulation.energy import radio_use
from engine.scenario.automatic.control_load import control_loads
from tests.engine.scenario.automatic.test_automatic_values import GRID, RANDOM, TRAFFIC, document, started
from tests.engine.support import long_unless

TOWN = {"kind": "geometric", "n": 20, "mean_degree": 6}
SHORT_FAST = {"kind": "lora", "preset": "short-fast"}
PERIODIC = [name for name, spec in BUILT_IN.items() if any(layer.every for layer in spec.layers)]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        long_unless(name in ("psvr", "hash", "spine", "mft", "mpl"), name)
        for name in PERIODIC
        if name != "aodv"
    ],
)  # AODV is silent without traffic
def test_the_estimate_is_within_a_factor_of_two_of_the_simulated_load(name):
    # The estimate leaves out the savings of `repeat`, because the start-up has none.
    params = {"repeat": 0} if REPEAT in BUILT_IN[name].all_params() else {}
    run = started(document(GRID, name, params, radio=SHORT_FAST | {"shadowing_db": 0}))
    run.advance(run.scenario.warmup_s)
    before = radio_use(run.simulation).air_time_s
    run.advance(run.scenario.duration_s)
    sent_s = [b - a for a, b in zip(before, radio_use(run.simulation).air_time_s, strict=True)]
    network, span_s = run.setup.first_network, run.scenario.duration_s - run.scenario.warmup_s
    simulated = max(sum(sent_s[w] for w in (v, *row)) for v, row in enumerate(network.adjacency)) / span_s
    estimate = sum(control_loads(run.protocol, run.scenario.radio, network, run.params).values())
    assert simulated / 2 < estimate < 2 * simulated


def test_psvr_is_refused_where_it_would_overload_lora_and_psvr_2_is_not():
    with pytest.raises(ScenarioError, match="even with long periods"):
        started(document(TOWN, "psvr", radio={"kind": "lora"}))
    assert started(document(TOWN, "psvr2", radio={"kind": "lora"})).params["hello_s"] == 60


def test_a_low_bit_rate_gets_longer_periods_and_a_later_start():
    # Seven frames of 29 bytes from each of five nodes take 1.6 s at 5 kbit/s, which is a quarter of 6.5 s.
    run = started(document(GRID, "psvr", radio={"kind": "unit-disk", "bitrate_bps": 5000}, workload=TRAFFIC))
    assert (run.params["hello_s"], run.params["lease_s"], run.scenario.workload.start_s) == (10, 20, 400)


@pytest.mark.parametrize(
    ("name", "period", "periods"), [("spine", "hello_s", 2.5), ("rb", "stabilise_s", 3.5)]
)
def test_the_silence_of_an_overlay_grows_with_its_written_period(name, period, periods):
    assert started(document(GRID, name, {period: 10})).params["silent_s"] == 10 * periods


@pytest.mark.parametrize("name", ["mpl", "aodv"])
def test_the_recorded_times_are_those_of_the_run_if_the_scenario_also_sizes_them(name):
    run = started(document(GRID, name, radio={"kind": "lora"}, workload=TRAFFIC))
    recorded = {path.split(".")[-1]: x for path, x in run.automatic.items() if path.startswith("protocol.")}
    assert recorded
    assert recorded.items() <= run.params.items()


def test_a_line_is_connected_on_a_fast_preset_unless_its_links_are_written_too_long():
    line, radio = {"kind": "line", "n": 30}, {"kind": "lora", "preset": "short-turbo"}
    assert started(document(line, radio=radio)).warnings() == []
    (warning,) = started(document(line | {"link_m": 750}, radio=radio)).warnings()
    assert "Leave out topology.link_m" in warning.text


def test_lora_acknowledges_unicasts_and_repeats_unchanged_state_rarely():
    run = started(document(GRID, "psvr", radio=SHORT_FAST))
    assert (run.scenario.radio.acks, run.params["repeat"]) == (True, 16)
    assert started(document(GRID, "psvr", radio={"kind": "log-distance"})).params["repeat"] == 0


@pytest.mark.parametrize(("name", "period"), [("rb", "stabilise_s"), ("spine", "hello_s")])
def test_an_overlay_gets_longer_periods_and_a_later_start_that_its_rival_shares(name, period):
    given = document(RANDOM, "psvr", radio={"kind": "log-distance"}, workload=TRAFFIC)
    psvr, overlay = started(given), started(given | {"protocol": {"name": name}})
    assert (psvr.params["hello_s"], overlay.params[period]) == (1, 5)
    assert (psvr.scenario.workload.start_s, overlay.scenario.workload.start_s) == (70, 250)
    compared = started(given | {"compare": [{"protocol": {"name": name}}]})
    assert (compared.params, compared.scenario.workload.start_s) == (psvr.params, 250)


def test_rb_is_refused_with_the_reason_where_its_lookups_would_overload_lora():
    topology = {"kind": "geometric", "n": 50, "mean_degree": 8}
    given = document(topology, "rb", radio=SHORT_FAST, workload={"publishers": 3, "subscribers": 6})
    with pytest.raises(
        ScenarioError, match=r"control messages need about \d+ % of this radio's air"
    ) as refusal:
        started(given)
    assert refusal.value.path == "protocol.name"
    assert "To simulate the overload, set protocol.params.stabilise_s" in str(refusal.value)
