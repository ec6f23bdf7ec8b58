"""Tests the effect of each command, and the validation of its fields."""

from typing import Any, Literal

import pytest

from engine.commands.command import Command
from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_event, load_scenario
from tests.engine.support import legitimate, play, publish, scenario, subscribe

LINE: dict[str, Any] = {"kind": "line", "n": 6}


def calm(topology: dict[str, Any] = LINE, **more: Any) -> Run:
    """Return a PSVR run that is legitimate after 20 s, in which node 4 subscribes to channel "c"."""
    run = play(scenario(topology, [subscribe("4")], **more), 20.0)
    assert legitimate(run)
    return run


@pytest.mark.parametrize(("link", "still_cut"), [(["0", "1"], {(1, 0)}), (["1", "0"], {(0, 1)})])
def test_restoring_a_link_in_one_direction_leaves_the_other_direction_cut(link, still_cut) -> None:
    run = play(scenario(LINE, [{"t": 0, "do": "fail-link", "link": ["0", "1"]}]), 0.1)
    run.command({"do": "restore-link", "link": link, "oneway": True})
    assert run.simulation.cut == still_cut


@pytest.mark.slow
def test_a_failed_node_receives_nothing_and_restarts_with_only_its_subscriptions() -> None:
    run = calm()
    run.command({"do": "fail-node", "node": "4"})
    assert not run.simulation.sim.alive[4]
    run.advance(21.0)
    assert views.dropped(run.simulation)["dead-node"] > 0
    run.command({"do": "restore-node", "node": "4"})
    st = run.simulation.sim.st
    assert st.ring.size[4] == 0, "its memory is gone"
    assert st.pubsub.wants[4] == 1, "what its application wants is not"
    run.advance(45.0)
    assert legitimate(run)
    run.command({"do": "publish", "node": "0", "channel": "c"})
    run.advance(46.0)
    assert set(run.publications[0].delivered) == {4}


class Isolate(Command):
    """A user's command that uses more of the simulation than `World` declares."""

    effect = "fault"
    do: Literal["isolate"]

    def apply(self, simulation, index):
        simulation.sim.alive[4] = False
        simulation.sim.clear_queue(4)
        simulation.sim.update_receivers_around(4)
        simulation.world_changed()
        simulation.cut |= {(1, 2), (2, 1)}
        simulation.refresh_links([(1, 2)])


def test_a_user_defined_command_can_use_all_methods_of_the_simulation() -> None:
    run = calm()
    run.take(Isolate.at(run.now))
    assert [run.simulation.receivers(v) for v in (0, 1, 2, 3, 5)] == [[1], [0], [3], [2], []]
    assert run.simulation.part() == [0, 0, 1, 1, -1, 2]


def test_the_protocol_stops_using_a_link_that_fails_in_one_direction() -> None:
    run = calm({"kind": "ring", "n": 6})
    run.command({"do": "fail-link", "link": ["2", "3"], "oneway": True})
    k = run.network.link(2, 3)
    assert k is not None
    assert run.simulation.link_bytes()[k] & 3 == 2
    run.advance(40.0)
    assert legitimate(run)
    assert run.simulation.link_bytes()[k] >> 2 == 0
    run.command({"do": "restore-link", "link": ["2", "3"]})
    run.advance(60.0)
    assert run.simulation.link_bytes()[k] == 15


def test_partition_splits_the_network_and_restore_all_reconnects_it() -> None:
    run = calm({"kind": "grid", "rows": 3, "cols": 3})
    run.command({"do": "partition", "nodes": ["0", "1", "2"]})
    assert sorted(set(run.simulation.part())) == [0, 1]
    assert [part["nodes"] for part in run_report(run)["parts"]] == [6, 3]
    run.command({"do": "restore-all"})
    assert set(run.simulation.part()) == {0}


GROUPS: dict[str, Any] = {
    "kind": "geometric",
    "groups": {"b": 6, "s": 6},
    "side_m": 60,
    "range_m": 40,
}


@pytest.mark.parametrize("choice", ["b*", 5, {"share": 0.5}])
def test_a_command_selects_nodes_by_prefix_count_or_share(choice: Any) -> None:
    commands = [
        {"t": 3, "do": "partition", "nodes": choice},
        {"t": 4, "do": "restore-all"},
        {"t": 5, "do": "loss-burst", "loss": 1.0, "duration_s": 2, "nodes": choice},
        {"t": 9, "do": "corrupt", "layer": "*", "nodes": choice},
    ]
    run = play(scenario(GROUPS, commands), 3.5)
    across = [{run.network.ids[v][0] for v in link} for link in run.simulation.cut]
    assert across
    run.advance(6.0)
    (burst,) = run.simulation.losses.bursts.values()
    assert len(burst.nodes) == (5 if choice == 5 else 6)
    run.advance(9.0)
    assert 0 < len(run.simulation.corrupted) <= len(burst.nodes)
    if choice == "b*":
        assert all(ends == {"b", "s"} for ends in across)
        assert {run.network.ids[v][0] for v in burst.nodes | run.simulation.corrupted} == {"b"}


def test_fail_node_and_restore_node_accept_several_nodes() -> None:
    events = [
        {"t": 2, "do": "fail-node", "nodes": "b*"},
        {"t": 4, "do": "restore-node", "nodes": ["b1", "b2"]},
    ]
    run = play(scenario(GROUPS, events), 3.0)
    assert run.simulation.sim.alive == [False] * 6 + [True] * 6
    run.advance(5.0)
    assert run.simulation.sim.alive == [True] * 2 + [False] * 4 + [True] * 6


def test_a_live_command_is_stored_with_the_ids_of_its_randomly_chosen_nodes() -> None:
    run = calm()
    run.command({"do": "corrupt", "layer": "*", "nodes": 2})
    kept = run.scenario.events[-1].node_ids
    assert len(kept) == 2
    assert {run.network.index(node) for node in kept} >= run.simulation.corrupted


def test_a_fault_storm_affects_only_the_selected_nodes() -> None:
    storm = {"t": 1, "do": "storm", "duration_s": 20, "nodes": "b*"}
    rates = {"crashes_per_s": 1, "corruptions_per_s": 1, "link_flaps_per_s": 1, "leaves_per_s": 0.1}
    run = play(scenario(GROUPS, [storm | rates]), 21.0)
    events = [written.event for written in run.schedule.written]
    assert {event.do for event in events} >= {"fail-node", "corrupt", "fail-link"}
    for event in events:
        link = getattr(event, "link", None) or (event.node,)  # type: ignore[attr-defined]
        assert any(node.startswith("b") for node in link)


def test_set_loss_with_a_link_affects_only_that_link() -> None:
    run = calm()
    run.command({"do": "set-loss", "loss": 1.0, "link": ["4", "5"]})
    run.advance(30.0)
    assert views.dropped(run.simulation)["loss"] > 0
    assert run.simulation.sim.st.hood.up[4] == [1, 0], "the neighbourhood gives up that link and no other"
    run.command({"do": "set-loss", "loss": 0.0})
    assert not run.simulation.sim.lossy


def test_a_node_added_during_a_run_can_subscribe_and_receives_publications() -> None:
    run = calm()
    run.command({"do": "add-node", "id": "late", "x": 1, "y": 1, "links": ["5", "0"]})
    run.command({"do": "subscribe", "node": "late", "channel": "c"})
    run.advance(60.0)
    assert legitimate(run)
    run.command({"do": "publish", "node": "2", "channel": "c"})
    run.advance(61.0)
    assert set(run.publications[0].delivered) == {4, 6}


@pytest.mark.parametrize("radio", [{"kind": "ideal"}, {"kind": "log-distance"}])
def test_the_height_of_an_added_node_counts_towards_its_distance_from_other_nodes(
    radio: dict[str, Any],
) -> None:
    nodes = [{"id": str(v), "x": 30.0 * v, "y": 0.0} for v in range(3)]
    run = Run(load_scenario(scenario({"kind": "explicit", "nodes": nodes, "range_m": 35.0}, [], radio=radio)))
    run.command({"do": "add-node", "id": "near", "x": 0, "y": 10})
    run.command({"do": "add-node", "id": "above", "x": 0, "y": 10, "z": 5_000})
    assert run.network.link(0, 3) is not None
    assert not any(run.network.link(v, 4) is not None for v in range(4))
    with pytest.raises(ScenarioError, match="no such link"):
        run.command({"do": "fail-link", "link": ["0", "above"]})


def test_move_node_changes_the_links_of_a_range_based_network() -> None:
    nodes = [{"id": str(v), "x": 10.0 * v, "y": 0.0} for v in range(6)]
    run = calm({"kind": "explicit", "nodes": nodes, "range_m": 12.0})
    assert run.network.link(0, 2) is None
    run.command({"do": "move-node", "node": "0", "x": 22.0, "y": 5.0})
    assert run.network.link(0, 2) is not None
    k = run.network.link(0, 1)
    assert k is not None
    assert run.simulation.link_bytes()[k] & 3 == 0, "13 m away, out of range"
    run.advance(60.0)
    assert legitimate(run)


def test_corrupt_sets_one_variable_to_the_given_value_and_the_protocol_recovers() -> None:
    run = calm()
    run.command({"do": "corrupt", "node": "3", "layer": "tree", "field": "dist", "value": 0})
    assert run.simulation.sim.st.tree.dist[3] == 0
    assert views.wrong_bits(run.simulation)[3] == 2
    assert views.node_columns(run.simulation)["flags"][3] & 8
    run.advance(35.0)
    assert legitimate(run)
    assert not views.node_columns(run.simulation)["flags"][3] & 8


@pytest.mark.slow
@pytest.mark.parametrize(
    ("event", "path", "words"),
    [
        ({"do": "fail-node", "node": "9"}, "event.node", "unknown node"),
        ({"do": "fail-link", "link": ["0", "3"]}, "event.link", "no such link"),
        ({"do": "corrupt", "node": "0", "layer": "roof"}, "event.layer", "unknown layer"),
        (
            {"do": "corrupt", "node": "0", "layer": "tree", "field": "colour"},
            "event.field",
            "no such variable",
        ),
        (
            {"do": "corrupt", "node": "0", "layer": "tree", "field": "dist", "value": 99},
            "event.value",
            "outside",
        ),
        (
            {"do": "corrupt", "node": "0", "layer": "tree", "field": "dist", "value": 0.5},
            "event.value",
            "outside",
        ),
        ({"do": "corrupt", "node": "0", "layer": "*", "field": "dist"}, "event.layer", "needs its layer"),
        (
            {"do": "corrupt", "node": "0", "layer": "pubsub", "field": "wants"},
            "event.field",
            "no such variable",
        ),
        ({"do": "inject", "to": "0", "from": "3", "message": "PUB"}, "event.from", "not a neighbour"),
        ({"do": "inject", "to": "0", "from": "1", "message": "NOPE"}, "event.message", "unknown message"),
        (
            {"do": "inject", "to": "0", "from": "1", "message": "UCM", "fields": {"x": 1}},
            "event.fields.x",
            "unknown field",
        ),
        (
            {"do": "inject", "to": "0", "from": "1", "message": "UCM", "fields": {"nodes": 99}},
            "event.fields.nodes",
            "hold",
        ),
        ({"do": "add-node", "id": "0", "x": 0, "y": 0}, "event.id", "already taken"),
    ],
)
def test_an_invalid_command_names_the_wrong_field_and_leaves_the_run_unchanged(
    event: dict[str, Any], path: str, words: str
) -> None:
    run = Run(play(scenario(LINE, []), 1.0).scenario)
    run.advance(1.0)
    before = (run.digest, len(run.scenario.events))
    with pytest.raises(ScenarioError, match=words) as refused:
        run.command(event)
    assert refused.value.path == path
    assert (run.digest, len(run.scenario.events)) == before


def test_publishing_at_a_failed_node_is_refused_live_and_ignored_in_a_scenario() -> None:
    run = calm()
    run.command({"do": "fail-node", "node": "1"})
    with pytest.raises(ScenarioError, match="has failed"):
        run.command({"do": "publish", "node": "1", "channel": "c"})
    events = [{"t": 1, "do": "fail-node", "node": "1"}, publish("1", 2)]
    assert play(scenario(LINE, events), 3.0).publications == []


def test_subscribing_to_more_channels_than_the_channels_parameter_allows_is_refused() -> None:
    run = play(scenario(LINE, [subscribe("1", "a")], params={"channels": 2}), 1.0)
    run.command({"do": "subscribe", "node": "2", "channel": "b"})
    with pytest.raises(ScenarioError, match="too many channels"):
        run.command({"do": "subscribe", "node": "3", "channel": "third"})
    events = [subscribe("1", name) for name in "abc"]
    with pytest.raises(ScenarioError, match="too many channels") as refused:
        play(scenario(LINE, events, params={"channels": 2}))
    assert refused.value.path == "events[2].channel"


@pytest.mark.parametrize(
    ("params", "path", "words"),
    [
        ({"root": "99"}, "root", "unknown node"),
        ({"rule": "best"}, "rule", "not one of the choices"),
        ({"lease_s": -1}, "lease_s", "out of range"),
        ({"lease_s": "3"}, "lease_s", "not a number"),
        ({"max_neighbours": 2.5}, "max_neighbours", "not a whole number"),
        ({"lease_s": 5, "forget_s": 10}, "forget_s", "forgotten"),
        ({"hello_s": 2, "hello_timeout_s": 1}, "hello_timeout_s", "dropped"),
        ({"speed": 1}, "speed", "no such parameter"),
    ],
)
def test_an_invalid_protocol_parameter_is_refused_with_its_path(
    params: dict[str, Any], path: str, words: str
) -> None:
    with pytest.raises(ScenarioError, match=words) as refused:
        play(scenario(LINE, [], params=params))
    assert refused.value.path == f"protocol.params.{path}"


def test_set_loss_also_applies_to_broadcasts_on_links_that_are_added_later() -> None:
    document = scenario(
        {"kind": "explicit", "nodes": [{"id": "a"}, {"id": "b"}], "links": []},
        [
            {"t": 1.0, "do": "set-loss", "loss": 0.5},
            {"t": 2.0, "do": "add-node", "id": "c", "x": 0.0, "y": 0.0, "links": ["a", "b"]},
        ],
    )
    assert views.dropped(play(document, 20.0).simulation)["loss"] > 10


def test_a_live_command_is_refused_if_it_would_leave_no_free_channel_for_a_scheduled_event() -> None:
    later = [subscribe("1", "a"), subscribe("2", "b", 20.0)]
    run = play(scenario({"kind": "line", "n": 4}, later, 30.0, params={"channels": 2}), until=5.0)
    with pytest.raises(ScenarioError) as caught:
        run.command({"do": "subscribe", "node": "3", "channel": "c"})
    assert (caught.value.path, caught.value.value) == ("event.channel", "c")
    run.command({"do": "subscribe", "node": "3", "channel": "b"})
    again = Run.resume(run.snapshot())
    again.advance(30.0)
    run.advance(30.0)
    assert again.digest == run.digest


def test_the_note_command_does_not_affect_the_run() -> None:
    note = {"t": 3.0, "do": "note", "text": "nothing happens"}
    plain, noted = (play(scenario(LINE, [subscribe("1", "a"), *more]), 20.0) for more in ([], [note]))
    assert noted.applied == [0, 1]
    assert (noted.events, noted.counts, noted.recoveries.last.t) == (plain.events, plain.counts, 0.0)


@pytest.mark.parametrize(
    "fields",
    [
        {"do": "publish", "node": "a", "channel": "news"},
        {"do": "subscribe", "content": {"room": "hall"}, "node": "a"},
        {"do": "fail-link", "link": ("a", "b"), "oneway": True},
    ],
)
def test_a_generated_command_equals_the_same_command_in_a_document(fields):
    validated = load_event({"t": 2.5, **fields})
    generated = type(validated).at(2.5, **{name: x for name, x in fields.items() if name != "do"})
    assert generated == validated
    assert generated.model_fields_set == validated.model_fields_set
    assert generated.model_dump_json() == validated.model_dump_json()
