"""Tests the description of an unsubscription on the network of PSVR's Fig. 4, and what is left out when it is unknown."""

import re
from dataclasses import replace
from itertools import count

import pytest

from engine.layers.application import Unsubscribe
from engine.plugins import load
from engine.plugins.starting_point import copy_of
from engine.protocols.psvr import PSVR, PUBSUB
from engine.registry import BUILT_IN, add
from engine.run.routes.facts import REPLAY_S, RouteFacts
from engine.run.routes.leases import leases_of, leaving_of
from engine.run.run import Run
from engine.scenario.scenario import load_scenario


def request(t, do, node, channel="news"):
    return {"t": t, "do": do, "node": node, "channel": channel}


LEAVE = request(30, "unsubscribe", "n10")


def fig_4(*events, protocol="psvr", engine="interpreted"):
    """Return Fig. 4 with subscribers at the positions 2, 5, 10, and 16 and 18."""
    first = [request(20, "subscribe", node) for node in ("n2", "n5", "n10", "n16")]
    document = {
        "version": 1,
        "topology": {"kind": "builtin", "name": "psvr-fig4"},
        "protocol": {"name": protocol, "params": {"root": "X", "lease_s": 2, "forget_s": 5}},
        "events": [*first, *events],
        "duration_s": 100,
    }
    return Run(load_scenario(document), engine=engine, drawn=False)


def described(run, t, earlier=None):
    facts = RouteFacts(run, earlier)
    run.advance(t)
    return facts.described()


def test_the_positions_5_to_9_point_at_n10_until_they_expire_and_then_watching_ends():
    run = fig_4(LEAVE, request(30.5, "publish", "n5"), request(38, "publish", "n5"))
    facts = RouteFacts(run)
    rules = list(run.simulation.sim.handlers), list(run.simulation.sim.timers)
    run.advance(31)
    leaving = facts.described().unsubscription
    assert (leaving["sent"], leaving["is_silent"]) == ([], True)
    assert leaving["old"]["positions"] == [5, 6, 7, 8, 9]
    [waste] = leaving["old"]["publications"]
    assert run.network.ids[waste["route"][-1][1]] == "n10"
    run.advance(70)
    assert (run.simulation.sim.handlers, run.simulation.sim.timers) == rules
    old = facts.described().unsubscription["old"]
    n16 = run.network.index("n16")
    assert old["replaced"] == {"count": 5, "expired": 5, "empty": 0, "wrong": 0, "next_nodes": [n16]}
    assert [one["route"] for one in old["publications"]] == [waste["route"], []]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("events", "nodes"),
    [
        ([request(30, "unsubscribe", "a")], None),
        ([request(30, "unsubscribe", "n10", "other")], None),
        ([{"t": 29, "do": "fail-node", "node": "n10"}, LEAVE], None),
        ([LEAVE, request(31, "subscribe", "a")], None),
        ([LEAVE, {"t": 31, "do": "fail-node", "node": "n13"}], None),
        ([LEAVE, request(30, "unsubscribe", "n5")], ["n10", "n5"]),
        ([request(22, "unsubscribe", "n5"), request(30, "unsubscribe", "a"), LEAVE], ["n10"]),
    ],
)
def test_only_the_end_of_a_subscription_is_described_and_only_until_the_next_change(events, nodes):
    run = fig_4(*events)
    found = described(run, 31.5)
    leaving = found.unsubscription
    assert (leaving and [run.network.ids[v] for v in leaving["nodes"]]) == nodes
    if leaving is not None:
        assert (leaving["old"] is None) == found.ring["is_repair"] == (len(nodes) > 1)


@pytest.mark.slow
@pytest.mark.parametrize("node", ["n10", "a"])
def test_a_later_unsubscription_without_a_subscription_changes_nothing(node):
    idle, plain = fig_4(LEAVE, request(31, "unsubscribe", node)), fig_4(LEAVE)
    assert described(idle, 32).unsubscription == described(plain, 32).unsubscription
    assert idle.recoveries.last == plain.recoveries.last


def test_the_wrong_entries_of_an_earlier_unsubscription_on_another_channel_are_counted():
    earlier = request(20, "subscribe", "n5", "b"), request(29, "unsubscribe", "n5", "b")
    run = fig_4(*earlier, LEAVE)
    facts = RouteFacts(run)
    run.advance(31)
    # Channel b has no subscriber left, so each entry that is not empty is wrong.
    left = sum(entry["next"] >= 0 for entry in facts.described("b").ring["entries"])
    assert facts.described().unsubscription["wrong_elsewhere"] == left > 0


JOIN = {"t": 30.1, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["n5"]}


@pytest.mark.parametrize("first", [LEAVE, request(30, "subscribe", "a")])
def test_a_node_that_joins_ends_the_description_and_leaves_the_run_alone(first):
    watched, plain = (fig_4(first, JOIN, request(30.2, "subscribe", "new")) for _ in range(2))
    found = described(watched, 32)
    plain.advance(32)
    assert (found.unsubscription, found.ring, watched.digest) == (None, None, plain.digest)


def test_no_node_is_named_while_a_lower_layer_is_wrong():
    found = described(fig_4({"t": 29.5, "do": "fail-node", "node": "n13"}, LEAVE), 30.5)
    assert (found.ring, found.unsubscription["old"]) == (None, None)


@pytest.mark.slow
def test_a_replay_recovers_the_history_in_the_middle_of_an_instant_and_the_watch_continues_it():
    watched, late = (fig_4(LEAVE, request(32, "publish", "n5")) for _ in range(2))
    facts = RouteFacts(watched)
    for run in (watched, late):
        run.advance(32)
        run.step_event()
    recalling = RouteFacts(late, lambda run, _: Run(run.scenario, trace="none", judged=False))
    assert recalling.described() == facts.described()
    for run in (watched, late):
        run.advance(37)
    assert recalling.described() == facts.described()
    assert facts.described().unsubscription["old"]["wasted"] > 0


@pytest.mark.slow
def test_a_replay_may_begin_on_the_compiled_engine():
    late, earlier = fig_4(LEAVE), fig_4(LEAVE, engine="compiled")
    late.advance(33)
    earlier.advance(29)
    assert RouteFacts(late, lambda *_: earlier).described() == described(fig_4(LEAVE), 33)


def test_a_replay_that_takes_too_long_is_abandoned():
    slow_clock = count(step=2 * REPLAY_S).__next__
    late, earlier = fig_4(LEAVE), fig_4(LEAVE)
    late.advance(33)
    assert RouteFacts(late, lambda *_: earlier, slow_clock).described() == RouteFacts(late).described()
    assert earlier.now < 30


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def test_without_a_watch_the_state_is_described_and_the_history_is_left_out(engine):
    watched, late = described(fig_4(LEAVE), 33), fig_4(LEAVE, engine=engine)
    late.advance(33)
    found = RouteFacts(late).described()
    unknown = {"replaced": None, "wasted": None}
    assert found.unsubscription == watched.unsubscription | {
        "sent": None,
        "old": watched.unsubscription["old"] | unknown,
    }
    for entry in watched.ring["entries"]:
        entry.pop("candidate_t", None)
    assert (found.ring, found.leases) == (watched.ring, watched.leases)


@pytest.mark.slow
def test_the_first_publications_stay_described_after_many_later_ones():
    run = fig_4(LEAVE, *(request(30.5 + k / 20, "publish", "n5") for k in range(260)))
    facts = RouteFacts(run)
    run.advance(32)
    early = facts.described().unsubscription["old"]["publications"]
    run.advance(45)
    late = facts.described().unsubscription["old"]["publications"]
    assert early[0]["route"]
    assert late[: len(early)] == early
    assert (len(late), late[-1]["number"] - late[0]["number"]) == (64, 259)


def test_a_layer_that_replaces_a_rule_does_not_inherit_the_declaration_about_it():
    def other(*_):
        pass

    assert leases_of(PUBSUB)
    assert leaving_of(PSVR)
    assert leases_of(replace(PUBSUB, every={other: "clean_s"})) is None
    layer = replace(PUBSUB, on={**PUBSUB.on, Unsubscribe: other})
    assert leaving_of(replace(PSVR, layers=(*PSVR.layers[:-1], layer))) is None


def of_copy(pattern="", replacement=""):
    """Describe the unsubscription with a user's copy of PSVR, in whose text `pattern` is replaced."""
    file, text = copy_of(PSVR)
    edited = re.sub(pattern, replacement, text, count=1, flags=re.DOTALL)
    assert (edited != text) == bool(pattern)
    [spec] = add(load.from_source(file, edited, BUILT_IN.values()))
    return described(fig_4(LEAVE, protocol=spec.name), 33)


@pytest.mark.slow
def test_an_unedited_copy_is_described_like_psvr():
    assert of_copy() == described(fig_4(LEAVE), 33)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pattern", "replacement", "is_silent"),
    [
        (r"    leaving=Leaving.*?\n    \),\n", "", None),
        ('renewed="heard"', 'renewed="missing"', True),
        ('lease="lease_s"', 'lease="missing"', True),
    ],
)
def test_a_copy_without_a_usable_declaration_has_old_entries_without_ages(pattern, replacement, is_silent):
    found = of_copy(pattern, replacement)
    old = found.unsubscription["old"]
    assert (old["positions"], old["fresh"], old["stale"]) == ([5, 6, 7, 8, 9], None, None)
    assert (found.leases, found.unsubscription["is_silent"]) == (None, is_silent)
    assert not any("lease" in entry for entry in found.ring["entries"])


@pytest.mark.slow
def test_a_copy_that_sends_a_message_is_not_called_silent_although_it_declares_that():
    line = "    st.pubsub.wants[v] &= ~(1 << m.channel)\n"
    leaving = of_copy(re.escape(line), f"    renew(st, net, v)\n{line}").unsubscription
    assert leaving["sent"] == [{"message": "SUB", "count": 1}]
    assert (leaving["is_silent"], leaving["leaving_text"]) == (False, "")
