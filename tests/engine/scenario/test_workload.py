"""Tests the expansion of workloads into commands (nodes, channels and times), and the rejection of invalid workloads."""

import itertools
from collections import Counter
from dataclasses import replace
from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.networks.network import Network
from engine.run.run import Run
from engine.scenario.scenario import Scenario, canonical, load_event, load_scenario
from engine.scenario.workload import expand
from tests.engine.support import document_of


def document(workload: dict[str, Any], **more: Any) -> dict[str, Any]:
    """Return a scenario document with this workload on a grid of 50 nodes."""
    grid = {"kind": "grid", "rows": 5, "cols": 10}
    return (
        document_of("psvr", grid, [], 100.0, seed=7, workload={"start_s": 30, "rate_per_s": 0.1} | workload)
        | more
    )


def written(workload: dict[str, Any], **more: Any) -> list[Any]:
    """Return the commands that this workload expands to."""
    scenario = load_scenario(document(workload, **more))
    assert scenario.workload is not None
    return expand(scenario.workload, network(scenario), scenario.seed, scenario.duration_s)


def network(scenario: Scenario) -> Network:
    return scenario.topology.build(scenario.seed)


def nodes(events: list[Any], do: str) -> list[str]:
    """Return the distinct nodes of the events of the kind `do`, in order of appearance."""
    return list(dict.fromkeys(str(event.node) for event in events if event.do == do))


def test_publishers_and_subscribers_can_be_chosen_by_count_share_list_or_id_prefix() -> None:
    events = written({"publishers": 4, "subscribers": {"share": 0.25}, "rate_per_s": 1.0})
    assert (len(nodes(events, "publish")), len(nodes(events, "subscribe"))) == (4, 13)
    events = written({"publishers": ["3", "9"], "subscribers": ["9"], "rate_per_s": 1.0})
    assert (set(nodes(events, "publish")), nodes(events, "subscribe")) == ({"3", "9"}, ["9"])
    events = written({"publishers": "4*", "subscribers": "*", "rate_per_s": 1.0})
    assert set(nodes(events, "publish")) == {"4", *map(str, range(40, 50))}
    assert len(nodes(events, "subscribe")) == 50


def test_adding_publishers_does_not_change_the_events_of_the_existing_publishers() -> None:
    few = written({"publishers": 3, "rate_per_s": 0.5})
    many = written({"publishers": 8, "rate_per_s": 0.5})
    assert all(event in many for event in few)
    assert set(nodes(few, "publish")) < set(nodes(many, "publish"))


def test_poisson_and_periodic_publications_have_the_rate_asked_for() -> None:
    asked = {"publishers": 50, "rate_per_s": 0.5, "start_s": 20, "end_s": 80}
    poisson = [event.t for event in written(asked) if event.do == "publish"]
    assert len(poisson) == pytest.approx(1500, abs=4 * 1500**0.5)
    assert min(poisson) >= 20
    assert max(poisson) <= 80
    periodic = written({**asked, "publications": "periodic"})
    by_node: dict[str, list[float]] = {}
    for event in periodic:
        if event.do == "publish":
            by_node.setdefault(event.node, []).append(event.t)
    assert all(len(times) == 30 for times in by_node.values())
    assert all(
        b - a == pytest.approx(2.0) for times in by_node.values() for a, b in itertools.pairwise(times)
    )
    assert len({times[0] for times in by_node.values()}) == 50


def test_a_zipf_distribution_makes_the_first_channels_the_most_popular() -> None:
    events = written({"publishers": 50, "channels": 4, "zipf": 1.0, "rate_per_s": 2.0})
    drawn = Counter(event.channel for event in events if event.do == "publish")
    total, weights = sum(drawn.values()), [1, 1 / 2, 1 / 3, 1 / 4]
    for k, weight in enumerate(weights):
        assert drawn[f"c{k + 1}"] / total == pytest.approx(weight / sum(weights), abs=0.02)


def test_the_subscriptions_of_one_subscriber_have_distinct_channels() -> None:
    events = written({"subscribers": 20, "channels": 3, "subscriptions": 2, "zipf": 2.0})
    taken = Counter((event.node, event.channel) for event in events if event.do == "subscribe")
    assert len(taken) == 40
    assert set(taken.values()) == {1}


def test_subscription_churn_keeps_the_number_of_subscriptions_constant() -> None:
    events = written({"subscribers": 10, "channels": 2, "churn_per_s": 0.5})
    wants: set[tuple[str, str]] = set()
    changes = 0
    for event in events:
        if event.do == "subscribe":
            assert (event.node, event.channel) not in wants
            wants.add((event.node, event.channel))
        elif event.do == "unsubscribe":
            wants.remove((event.node, event.channel))
            changes += 1
    assert len(wants) == 10
    assert changes == pytest.approx(50, abs=28)


def test_in_a_network_with_clients_the_workload_uses_only_clients_to_subscribe_and_publish() -> None:
    zones = {"kind": "zones", "Z": 4, "clients": 6}
    events = written(
        {"publishers": {"share": 0.5}, "subscribers": 4, "churn_per_s": 0.5, "rate_per_s": 1.0},
        topology=zones,
    )
    assert len(nodes(events, "publish")) == 3
    assert set(nodes(events, "subscribe")) == {f"c{k}" for k in range(6)}
    with pytest.raises(ScenarioError, match="at most 6, the clients there are"):
        written({"publishers": 7}, topology=zones)


def test_a_content_workload_publishes_all_attributes_but_filters_on_only_some_of_them() -> None:
    content = {"room": 12, "kind": ["fire", "smoke"], "temp": [-5, 40]}
    asked = {"content": content, "attributes": 2, "subscriptions": 3, "subscribers": 20, "publishers": 20}
    events = written({**asked, "rate_per_s": 0.5, "churn_per_s": 0.2, "zipf": 1.0}, protocol={"name": "sf"})
    published = [event.about for event in events if event.do == "publish"]
    assert {tuple(sorted(event)) for event in published} == {("kind", "room", "temp")}
    assert {event["kind"] for event in published} == {"fire", "smoke"}
    assert all(-5 <= event["temp"] <= 40 for event in published)
    rooms = Counter(event["room"] for event in published)
    assert rooms["1"] > 3 * rooms["12"]
    wanted = [(event.node, event.subject) for event in events if event.do == "subscribe" and event.t == 0]
    assert len(set(wanted)) == len(wanted) == 60
    assert {len(subject) for _, subject in wanted} == {2}
    assert all(load_event(event.model_dump(exclude_none=True)) == event for event in events[:80])


@pytest.mark.slow
def test_a_content_workload_works_with_a_content_based_protocol_and_is_rejected_by_psvr() -> None:
    asked = {"content": {"room": 3, "temp": [0, 9]}, "subscribers": 8, "subscribe_s": 15, "rate_per_s": 0.2}
    scenario = load_scenario(document(asked, protocol={"name": "sf", "params": {"covering": 1}}))
    run = Run(scenario)
    run.advance(20)
    known = len(run.channels)
    run.advance(100)
    assert sum(len(p.expected) for p in run.publications) > len(run.publications) > 5
    assert all((p.missing(), p.duplicates) == (set(), 0) for p in run.publications)
    assert len(run.channels) == known, "events are known from the start"
    with pytest.raises(ScenarioError, match="PSVR supports only channels"):
        Run(load_scenario(document(asked)))


def test_a_workload_expands_to_sorted_commands_that_depend_only_on_document_and_seed() -> None:
    asked = {"publishers": 3, "subscribers": 5, "channels": 2, "churn_per_s": 0.1}
    assert written(asked) == written(asked)
    assert written(asked) != written(asked, seed=8)
    times = [event.t for event in written(asked)]
    assert times == sorted(times)


def test_the_canonical_json_of_a_scenario_keeps_its_workload_section() -> None:
    asked = {"publishers": {"share": 0.5}, "subscribers": ["1", "2"], "zipf": 1.0}
    scenario = load_scenario(document(asked))
    assert load_scenario(canonical(scenario)) == scenario
    assert b"workload" not in canonical(load_scenario({**document({}), "workload": None}))


@pytest.mark.parametrize(
    ("asked", "path", "words"),
    [
        ({"publishers": 51}, "workload.publishers", "at most 50"),
        ({"publishers": 0}, "workload.publishers", "from 1 to"),
        ({"publishers": True}, "workload.publishers", "a count"),
        ({"publishers": ["3", "zz"]}, "workload.publishers[1]", "unknown node"),
        ({"subscribers": ["3", "3"]}, "workload.subscribers", "each node once"),
        ({"rate_per_s": 0}, "workload.rate_per_s", "above 0"),
        ({"publishers": 50, "rate_per_s": 900.0}, "workload", "at most 100,000 commands"),
        ({"channels": 2, "subscriptions": 3}, "workload", "at most channels"),
        ({"start_s": 50, "end_s": 40}, "workload", "from 50 s"),
        ({"channels": 2, "content": {"a": 3}}, "workload", "channels and content"),
        ({"attributes": 2, "content": {"a": 3}}, "workload", "at most 1, as in content"),
        ({"content": {"a": [3, 1]}}, "workload.content.a", "a range [lowest, highest]"),
        ({"content": {"a": []}}, "workload.content.a", "a range [lowest, highest]"),
        ({"content": {}}, "workload.content", "1"),
        ({"publication": "periodic"}, "workload.publication", "did you mean 'publications'"),
        ({"publications": "often"}, "workload.publications", '"poisson", "periodic" or "periodic-at-once"'),
    ],
)
def test_impossible_workloads_are_refused(asked: dict[str, Any], path: str, words: str) -> None:
    with pytest.raises(ScenarioError) as caught:
        written(asked)
    assert caught.value.path == path
    assert words in str(caught.value)


@pytest.mark.parametrize("share", [0, 1.5, "half"])
def test_a_share_of_publishers_must_be_above_0_and_at_most_1(share: object) -> None:
    with pytest.raises(ScenarioError, match="share"):
        written({"publishers": {"share": share}})


@pytest.mark.parametrize("end", [None, [], {}, 1.5, True, "a"])
def test_an_attribute_range_with_an_end_that_is_not_a_whole_number_is_rejected(end: Any) -> None:
    for ends in ([end, 3], [0, end]):
        with pytest.raises(ScenarioError) as caught:
            load_scenario(document({"content": {"temp": ends}}))
        assert caught.value.path == "workload.content.temp"


@pytest.mark.parametrize("values", [[40, -5], "20-30", {"min": 1, "max": 3}, None])
def test_the_error_for_invalid_attribute_values_shows_how_to_write_a_range(values: Any) -> None:
    with pytest.raises(ScenarioError, match=r"a range \[lowest, highest\]"):
        load_scenario(document({"content": {"temp": values}}))


def test_only_the_first_publisher_publishes_at_once() -> None:
    def times(kind: str, node: str) -> list[float]:
        workload = {"publishers": ["3", "8"], "publications": kind, "rate_per_s": 0.025, "start_s": 1}
        return [x.t for x in written(workload) if x.do == "publish" and x.node == node]

    assert times("periodic-at-once", "3") == [1, 41, 81] != times("periodic", "3")
    assert times("periodic-at-once", "8") == times("periodic", "8")


def test_only_the_commands_of_the_latest_workload_are_kept() -> None:
    first = written({})
    first.clear()  # each caller has a list of its own
    second, third = written({}), written({})
    assert second
    assert all(a is b for a, b in zip(second, third, strict=True))
    written({}, seed=8)
    assert written({})[0] is not second[0]


@pytest.mark.parametrize("changed", ["workload", "ids", "home", "seed", "duration_s"])
def test_a_workload_never_gets_the_commands_of_another(changed: str) -> None:
    scenario = load_scenario(document({"publishers": ["1"], "subscribers": ["2"], "churn_per_s": 0.1}))
    grid = network(scenario)
    usual = {"workload": scenario.workload, "network": grid, "seed": 7, "duration_s": 100}
    changes = {
        "workload": {"workload": scenario.workload.model_copy(update={"rate_per_s": 0.5})},
        "ids": {"network": replace(grid, ids=(*grid.ids[:3], *(f"x{k}" for k in range(47))))},
        "home": {"network": replace(grid, home=(0, 0, 0, 0, *range(4, 50)))},
        "seed": {"seed": 8},
        "duration_s": {"duration_s": 60},
    }
    assert expand(**usual) != expand(**usual | changes[changed])
