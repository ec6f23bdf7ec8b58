"""Tests the table sizes that Ringcast chooses automatically from the scenario."""

import pytest

from engine.core.warning_kinds import texts
from engine.layers.overflows import FORGOTTEN
from engine.layers.zone_sizes import most_contacts
from engine.run.run import Run
from engine.scenario.scenario import as_document
from engine.scenario.schedule import Schedule
from tests.engine.support import play, publish, subscribe

GRID = {"kind": "grid", "n": 16}
BURST = [subscribe("15", t=5), *[publish("0", 10)] * 17]


def document(protocol, topology, events, duration_s=12, params=None, **more):
    choice = {"name": protocol, "params": params or {}}
    return {
        "version": 1,
        "topology": topology,
        "protocol": choice,
        "events": events,
        "duration_s": duration_s,
        **more,
    }


def is_exact(run):
    """Return whether every publication had subscribers, and reached each of them exactly once."""
    return all(p.expected and not p.missing() and not p.duplicates for p in run.publications)


def test_each_node_broadcasts_each_of_17_simultaneous_floods_only_once():
    run = play(document("flooding", GRID, BURST))
    assert run.counts["PUB"] == 17 * 16
    assert is_exact(run)
    assert texts(run.warnings()) == []


@pytest.mark.slow
@pytest.mark.parametrize("radio", [{"delay_s": 0.12}, {"order": "slow-links", "worst_delay_s": 0.3}])
def test_an_automatically_sized_duplicate_filter_prevents_rebroadcasts_on_a_slow_radio(radio):
    workload = {"publishers": 16, "subscribers": 3, "rate_per_s": 8, "start_s": 8, "end_s": 9}
    run = play(document("flooding", GRID, [], workload=workload, radio={"kind": "ideal", **radio}))
    assert run.counts["PUB"] == 16 * len(run.publications) > 1000


def test_an_explicit_table_size_is_kept_and_warned_about_if_it_is_too_small():
    run = play(document("flooding", GRID, BURST, params={"memory": 16}))
    assert run.counts["PUB"] > 17 * 16
    assert [text[:25] for text in texts(run.warnings())] == ["memory = 16 was too small"]


def test_an_automatic_table_size_lies_between_the_default_and_the_maximum():
    apart = play(document("flooding", GRID, [publish("0", t) for t in range(40)]), 0)
    assert apart.params["memory"] == 16
    at_once = play(document("flooding", GRID, [publish("0", 5)] * 1100), 0)
    assert at_once.params["memory"] == 1024
    assert at_once.sizes.overflow_warning(FORGOTTEN, 1).text.endswith("so reduce the load")
    assert at_once.sizes.overflow_warning(FORGOTTEN, 1).advice.form is None


def test_live_publications_that_overflow_a_table_get_a_warning_and_replay_exactly():
    run = play(document("flooding", GRID, []), 10)
    for _ in range(17):
        assert texts(run.warnings()) == []
        run.command({"do": "publish", "node": "0", "channel": "c"})
    runs = run, Run(run.scenario), Run.resume(run.snapshot())
    for each in runs:
        each.advance(12)
        assert each.digest == run.digest
        assert texts(each.warnings())[0].startswith("memory = 16 ")


@pytest.mark.parametrize("duration", [{}, {"duration_s": 3_000}])
def test_a_live_command_does_not_go_through_a_long_schedule_and_replays_exactly(monkeypatch, duration):
    storm = {"t": 50, "do": "storm", "link_flaps_per_s": 1, "repair_s": 2, **duration}
    run = play(document("phoenix", {"kind": "line", "n": 3}, [subscribe("2"), storm], 3_050), 2)
    with monkeypatch.context() as patch:
        patch.setattr(Schedule, "__init__", lambda *_: pytest.fail("the schedule is computed again"))
        run.command({"do": "subscribe", "node": "1", "channel": "c"})
        run.command({"do": "fail-node", "node": "1"})
        for _ in range(40):
            run.command({"do": "publish", "node": "0", "channel": "c"})
    replay = play(as_document(run.scenario), 2)
    assert (replay.params, replay.digest) == (run.params, run.digest)


def test_much_traffic_is_no_reason_for_a_live_command_to_write_sizes():
    workload = {"publishers": 1, "subscribers": 1, "rate_per_s": 1}
    run = play(document("mpl", {"kind": "line", "n": 3}, [], 2_500, workload=workload), 1)
    run.command({"do": "note", "text": "x"})
    assert run.scenario.protocol.params == {}


def test_a_time_that_a_live_command_has_fixed_is_no_longer_listed_as_automatic():
    slow = {"radio": {"kind": "ideal", "delay_s": 2}}
    run = play(document("flooding", GRID, [publish("0", 5)]) | slow, 5)
    chosen = run.automatic["protocol.params.remember_s"]
    run.command({"do": "delay-message", "from": "0", "to": "1", "message": "PUB", "by_s": 100})
    assert run.scenario.protocol.params["remember_s"] == chosen
    assert run.automatic == Run(run.scenario).automatic == Run.resume(run.snapshot()).automatic


def test_an_interactive_command_causes_the_same_table_size_warning_as_its_replay():
    run = play(document("flooding", GRID, [publish("0", 5)]), 5)
    run.command({"do": "delay-message", "from": "0", "to": "1", "message": "PUB", "by_s": 100})
    assert texts(run.warnings()) == texts(Run(run.scenario).warnings())
    assert texts(run.warnings())[0].startswith("remember_s = 6.0 is less than the 101 ")


def test_automatic_table_sizes_let_psvr2s_flooding_fallback_deliver_a_burst_of_publications():
    events = [subscribe("3"), {"t": 20, "do": "fail-node", "node": "1"}, *[publish("0", 20.001)] * 40]
    square = {
        "kind": "explicit",
        "nodes": [{"id": v} for v in "0123"],
        "links": [list(x) for x in ("01", "02", "13", "23")],
    }
    assert is_exact(play(document("psvr2", square, events, 22, {"root": "1"})))
    assert not is_exact(play(document("psvr2", square, events, 22, {"root": "1", "memory": 32})))


@pytest.mark.slow
def test_each_publication_of_a_burst_is_delivered_once_even_if_two_filters_match_it():
    content = {"a": "1", "b": "2", "c": "3"}
    events = [{"t": 25, "do": "subscribe", "node": "5", "content": {k: x}} for k, x in content.items()]
    events += [{"t": 30, "do": "publish", "node": "0", "content": content}] * 40
    assert is_exact(play(document("rb", GRID, events, 32)))
    assert not is_exact(play(document("rb", GRID, events, 32, {"remembered": 30})))


@pytest.mark.slow
def test_the_automatic_contact_table_of_spine_suffices_for_60_clients_at_4_routers():
    crowd = {"kind": "zones", "Z": 2, "clients": 60}
    run = play(document("spine", crowd, [subscribe("c1", t=6), publish("c0", 13)], 14, seed=4), judged=False)
    assert is_exact(run)


def test_enlarging_the_contact_table_for_later_joins_does_not_change_the_digest():
    joins = [{"t": 10, "do": "add-node", "id": f"n{k}", "x": 0, "y": 0, "links": ["0"]} for k in range(60)]
    grown, plain = (play(document("spine", GRID, events), 5) for events in (joins, []))
    assert grown.params["contacts"] >= 60
    assert plain.params["contacts"] == 48
    assert grown.digest == plain.digest


def test_the_contact_table_estimate_for_a_lattice_counts_a_peers_own_zone_and_four_adjacent_zones():
    places = [(x << 18, y << 18) for x in range(4) for y in range(4)]
    assert most_contacts(places * 3) == 2 + 4 * 3
