"""Tests that the interpreted and the compiled engine give bit-identical reports, samples and states."""

from typing import Any

import pytest

from engine.registry import protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine import cases, random_scenarios
from tests.engine.random_scenarios import NAMES, ROUND, has_medium, lora_cases, name_of, sleeping_cases
from tests.engine.support import publish, scenario, slow_unless, subscribe
from tests.pinned.runs import RADIOS

# With a medium only PSVR, since each protocol costs a compilation. tests/long has all.
USUAL = [k for k in range(-6, ROUND + len(NAMES)) if not has_medium(k)]
USUAL += [k for k in (*range(3 * ROUND), *lora_cases(6)) if has_medium(k) and name_of(k) == "psvr"]


def kind_of(radio):
    """Return the kind of a scenario's radio, or "unfair" if the radio sets the order of messages."""
    return "unfair" if "order" in radio else radio["kind"]


@pytest.mark.parametrize(
    "number", [slow_unless(name_of(k) == "psvr" and not has_medium(k), k) for k in USUAL]
)
def test_both_engines_agree_on_random_scenarios(number: int) -> None:
    assert not cases.compare(number)


@pytest.mark.slow
def test_both_engines_agree_on_random_scenarios_with_sleeping_radios() -> None:
    numbers = [k for k in sleeping_cases(15) if name_of(k) == "psvr"]
    # The other cases are refused, or need many events for the same commands. tests/long has all.
    counts = cases.play_all([numbers[k] for k in (1, 2, 4, 5, 8, 11, 12, 13, 14)], cases.compare)
    assert not counts["failed"]
    assert counts["deliveries"]
    covered = ("fail-node", "add-node", "mobility waypoint", "events on unit-disk", "events on log-distance")
    assert all(counts[name] for name in covered)


@pytest.mark.slow
def test_the_random_scenarios_cover_every_event_protocol_radio_and_mobility_model() -> None:
    documents = [random_scenarios.case(number)[0] for number in USUAL]
    kinds = {event["do"] for document in documents for event in document["events"]}
    assert kinds == {*random_scenarios.KINDS, "halt", "go", "leave"}
    assert len({document["topology"]["kind"] for document in documents}) == 9
    played = {document["protocol"]["name"] for document in documents}
    assert played == {spec.name for spec in protocols().values() if spec.compiled}
    assert {kind_of(document["radio"]) for document in documents} == RADIOS.keys()
    assert {document["mobility"]["kind"] for document in documents} == {"static", "waypoint", "trace"}
    assert any(document["radio"].get("mac") == "ieee802.15.4" for document in documents)
    assert any(document["clients"] for document in documents)


@pytest.mark.slow
def test_random_scenario_generator_pairs_every_compiled_protocol_with_every_radio_model() -> None:
    documents = [random_scenarios.case(number)[0] for number in (*range(-6, ROUND), *lora_cases(1))]
    pairs = {(document["protocol"]["name"], kind_of(document["radio"])) for document in documents}
    assert pairs == {(spec.name, radio) for spec in protocols().values() if spec.compiled for radio in RADIOS}
    assert all("quality" in d["topology"] for d in documents if d["radio"]["kind"] == "measured")


def test_the_engine_comparison_detects_runs_with_different_seeds() -> None:
    document = scenario({"kind": "line", "n": 4}, [subscribe("1"), publish("3", 20)], 25.0)
    runs = [Run(load_scenario({**document, "seed": seed})) for seed in (1, 2)]
    seen: list[Any] = []
    for run in runs:
        run.advance(25.0)
        seen.append(cases.seen(run))
    found = cases.differences(*seen)
    assert any("digest" in line for line in found), found


@pytest.mark.slow
@pytest.mark.parametrize(
    "params", [{"route_metric": "hops"}, {"route_metric": "etx", "route_table_s": 2.0}], ids=["hops", "etx"]
)
def test_both_engines_agree_on_multi_hop_messages_through_a_hub_of_150_nodes(params: dict[str, Any]) -> None:
    events = [{"t": 1.5, "do": "fail-node", "node": "135"}]
    spine = {"name": "spine", "params": params}
    document = {"version": 1, "topology": {"kind": "star", "n": 150}, "protocol": spine}
    scenario = load_scenario(document | {"events": events, "duration_s": 3})
    slow, fast = (Run(scenario, engine=engine, judged=False) for engine in ("interpreted", "compiled"))
    slow.advance(3.0)
    fast.advance(3.0)
    assert (slow.events, slow.digest) == (fast.events, fast.digest)


def test_both_engines_agree_when_500_messages_are_injected_at_the_same_instant() -> None:
    """Every router starts its routing tables in this way, all in the same moment."""
    runs = [
        Run(load_scenario(scenario({"kind": "line", "n": 4}, [], 1.0)), engine=engine)
        for engine in ("interpreted", "compiled")
    ]
    for run in runs:
        for _ in range(500):
            run.simulation.sim.inject(1, run.protocol.services["subscribe"](0))
        run.advance(1.0)
    assert (runs[0].events, runs[0].digest) == (runs[1].events, runs[1].digest)
