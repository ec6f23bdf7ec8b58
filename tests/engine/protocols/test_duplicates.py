"""Tests that remembered publication numbers expire, but not before the last copy of the publication has arrived."""

import pytest

from engine.core.warning_kinds import texts
from engine.plugins.starting_point import template
from engine.registry import PROTOCOLS, protocol
from tests.engine.support import document_of, play, publish, subscribe

MEMORIES = {
    "flooding": ("flooding", "seen", "seen_at"),
    "hash": ("brokers", "served", "served_at"),
    "spine": ("paths", "served", "served_at"),
    "rb": ("rendezvous", "served", "served_at"),
}
LINE = {"kind": "line", "n": 3}
ENGINES = ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)]


def corrupt(t, layer, field, value):
    return {"t": t, "do": "corrupt", "node": "*", "layer": layer, "field": field, "value": value}


def deliveries(run):
    """Return (receivers, duplicates) for each publication."""
    return [(len(p.delivered), p.duplicates) for p in run.publications]


def after_corruption(name, memory, settle_s, stamp):
    """Return a scenario in which a fault at 20 s makes all nodes remember publication 1, which is made `settle_s` later."""
    layer, numbers, stamps = memory
    t = 20 + settle_s
    faults = [corrupt(20, layer, numbers, 1), corrupt(20, layer, stamps, stamp(t))]
    return document_of(name, LINE, [subscribe("2"), *faults, publish("0", t)], t + 2)


@pytest.mark.slow
@pytest.mark.parametrize(
    "stamp", [lambda t: 20, lambda t: t - 1, lambda t: 999], ids=["now", "then", "later"]
)
@pytest.mark.parametrize("name", MEMORIES)
def test_a_corrupted_duplicate_cache_suppresses_no_publication_after_the_settling_time(name, stamp):
    document = after_corruption(name, MEMORIES[name], protocol(name).promised.settle_s, stamp)
    assert deliveries(play(document)) == [(1, 0)]


@pytest.mark.slow
def test_the_hash_protocol_delivers_long_after_its_duplicate_cache_was_corrupted():
    events = [subscribe("1"), corrupt(20, "brokers", "served", 1) | {"node": "1"}, publish("0", 500)]
    assert deliveries(play(document_of("hash", {"kind": "line", "n": 2}, events, 505))) == [(1, 0)]


def test_the_plugin_templates_duplicate_cache_entries_expire(monkeypatch):
    names = {"__name__": __name__}
    exec(template().text, names)
    spec = names["PROTOCOL"]
    monkeypatch.setitem(PROTOCOLS, spec.name, spec)
    document = after_corruption(spec.name, ("flood", "seen", "since"), spec.promised.settle_s, lambda t: t)
    assert deliveries(play(document)) == [(1, 0)]


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("value", "written"), [(None, 20.0), (5, 5.0), (500, 20.0)])
def test_the_corrupt_command_cannot_set_a_duplicate_cache_timestamp_to_the_future(value, written, engine):
    run = play(document_of("flooding", LINE, [corrupt(20, "flooding", "seen_at", value)], 21), engine=engine)
    assert set(run.simulation.sim.st.flood.seen_at[1]) == {written}


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio",
    [
        {"kind": "ideal", "delay_s": 10},
        {"kind": "ideal", "order": "slow-links", "worst_delay_s": 10},
        {"kind": "ideal", "order": "stale", "worst_delay_s": 10},
    ],
)
def test_flooding_still_suppresses_duplicates_that_arrive_late_over_slow_links(radio):
    events = [*(subscribe(str(v)) for v in range(1, 9)), publish("0", 60)]
    params = {"hello_timeout_s": 30.0}
    run = play(
        document_of(
            "flooding", {"kind": "grid", "rows": 3, "cols": 3}, events, 200, radio=radio, params=params
        )
    )
    assert deliveries(run) == [(8, 0)]
    assert run.counts["PUB"] == 9


def test_a_duplicate_cache_lifetime_too_short_for_the_network_causes_a_warning():
    radio = {"kind": "ideal", "delay_s": 2}
    run = play(document_of("flooding", LINE, [], 1, radio=radio, params={"remember_s": 3.0}))
    assert any(
        "remember_s = 3.0 is less than the 10" in warning.text for warning in run.sizes.small_table_warnings()
    )


def test_flooding_still_suppresses_a_duplicate_that_delay_message_holds_back():
    delay = {"t": 10, "do": "delay-message", "from": "0", "to": "2", "message": "PUB", "by_s": 100}
    triangle = {
        "kind": "explicit",
        "nodes": [{"id": v} for v in "012"],
        "links": [["0", "1"], ["1", "2"], ["0", "2"]],
    }
    run = play(document_of("flooding", triangle, [subscribe("2"), publish("0", 10), delay], 120))
    assert (deliveries(run), run.counts["PUB"], texts(run.warnings())) == ([(1, 0)], 3, [])
