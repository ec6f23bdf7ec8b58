"""Tests the commands that deliver, delay or drop one message, and `set-timer`. Times follow from the radio's delay."""

import json
from dataclasses import replace

import pytest

import ringcast
from engine.commands.set_timer import timer_names
from engine.core.errors import ScenarioError
from engine.core.trace import DROP, RECV, SEND, as_json
from engine.core.warning_kinds import texts
from engine.protocols.flooding import FLOODING, Pub
from engine.radios.ideal import ORDERS
from engine.registry import protocols
from engine.run import views
from engine.run.measure.delivery_states import DeliveryState, is_final, states
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.why.answer import why
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import Shared, decode, encode
from tests.engine.support import document_of, play, publish, slow_unless, subscribe

STAR = {"kind": "explicit", "nodes": [{"id": node} for node in "ABCDE"], "links": [["B", w] for w in "CDE"]}
"""B is the centre, and A has no link, so that a link to A renumbers all slots of B."""


def act(do, t=10.125, to="C", **more):
    """Return a `deliver-message`, `delay-message` or `drop-message` event for the PUB from B to a neighbour."""
    return {"t": t, "do": f"{do}-message", "from": "B", "to": to, "message": "PUB", **more}


def flood(*events, publications=1, **more):
    """Return a flooding scenario in which B broadcasts publications at 10 s, which are due at C, D and E at 10.25 s."""
    start = [*(subscribe(node) for node in "CDE"), *[publish("B", 10)] * publications]
    return document_of("flooding", STAR, [*start, *events], 20, **{"radio": {"delay_s": 0.25}, **more})


def arrivals(run, number=1):
    """Return the time at which each subscriber got a publication, by node id."""
    return {run.network.ids[v]: t for v, (t, _) in run.publications[number - 1].delivered.items()}


def lost(run):
    """Return the numbers of lost messages by reason, without zeros."""
    return {reason: count for reason, count in views.dropped(run.simulation).items() if count}


@pytest.mark.parametrize(
    ("events", "at_c"),
    [
        ([act("deliver")], 10.125),
        ([act("deliver", 10)], 10),
        ([act("delay", by_s=2)], 12.25),
        ([act("drop")], None),
        ([act("delay", by_s=2), act("delay", 11, by_s=3)], 15.25),
        ([act("delay", by_s=2), act("deliver", 11)], 11),
        ([act("delay", by_s=2), act("drop", 11)], None),
        ([act("delay", by_s=2), {"t": 11, "do": "add-link", "link": ["A", "B"]}], 12.25),
        ([act("delay", by_s=2), {"t": 10.2, "do": "add-link", "link": ["A", "B"]}], 12.25),
        ([act("delay", by_s=2), {"t": 11, "do": "fail-node", "node": "B"}], 12.25),
        ([act("delay", by_s=2), {"t": 11, "do": "fail-node", "node": "C"}], None),
        ([act("delay", by_s=2), {"t": 11, "do": "fail-link", "link": ["B", "C"]}], None),
        ([act("delay", by_s=2), {"t": 12.25, "do": "fail-link", "link": ["B", "C"]}], 12.25),
        ([{"t": 10.1, "do": "fail-link", "link": ["B", "C"]}, act("deliver")], None),
    ],
)
def test_delaying_or_dropping_a_broadcast_affects_only_the_named_receiver(events, at_c):
    run = play(flood(*events))
    assert arrivals(run) == {"D": 10.25, "E": 10.25} | ({"C": at_c} if at_c else {})
    assert {hops for _, hops in run.publications[0].delivered.values()} == {1}
    assert texts(run.warnings()) == []


@pytest.mark.parametrize("order", ORDERS)
def test_messages_can_be_rescheduled_under_every_delivery_order_of_the_ideal_radio(order):
    radio = {"delay_s": 0.25, "order": order, "worst_delay_s": 1}
    usual = arrivals(play(flood(radio=radio)))
    run = play(flood(act("deliver"), act("delay", to="D", by_s=2), act("drop", to="E"), radio=radio))
    assert arrivals(run) == {"C": 10.125, "D": usual["D"] + 2}
    assert lost(run)["command"] == 1


def test_scheduling_commands_number_messages_in_flight_from_the_oldest_including_delayed_messages():
    run = play(flood(act("delay", by_s=2), act("drop", nth=2), act("deliver", nth=2), publications=3))
    assert [arrivals(run, k).get("C") for k in (1, 2, 3)] == [12.25, None, 10.125]


def test_dropping_one_copy_of_a_broadcast_keeps_the_order_at_other_receivers():
    run = play(flood(act("drop", nth=2), publications=3), trace="publications")
    sent, received = [], []
    for record in run.drain():
        if record[0] == SEND and record[4] == 1:
            sent.append(record[2])
        elif record[0] == RECV and record[3] == 3:
            received.append(record[2])
    assert len(sent) == 3
    assert received == sent


def test_drop_message_gives_a_warning_if_no_such_message_is_in_flight():
    run = play(flood(act("drop", 10.25), act("drop", to="A", t=11)))
    assert arrivals(run) == dict.fromkeys("CDE", 10.25)
    expected = "events[4] (and 1 more): drop-message had no effect, because no PUB was in flight from B to C at 10.25 s"
    assert run_report(run)["warnings"] == texts(Run.resume(run.snapshot()).warnings()) == [expected]


def test_a_delayed_delivery_stays_in_transit_and_a_dropped_delivery_is_missed():
    run = play(flood(act("delay", by_s=5), act("drop", to="D")), 15)
    (publication,) = run.publications
    expected = {2: DeliveryState.ON_ITS_WAY, 3: DeliveryState.ON_ITS_WAY, 4: DeliveryState.ARRIVED}
    assert states(run, publication) == expected
    run.advance(20)
    assert states(run, publication) == expected | {2: DeliveryState.ARRIVED, 3: DeliveryState.MISSED}
    assert is_final(run, publication)


def test_the_trace_records_delayed_and_dropped_messages():
    run = play(flood(act("delay", by_s=2), act("drop", to="D")))
    names = [m.name for m in run.protocol.messages]
    lines = [as_json(record, run.network.ids, names) for record in run.drain()]
    seq = next(line["seq"] for line in lines if line["do"] == "send")
    common = {"seq": seq, "from": "B", "message": "PUB"}
    assert [line for line in lines if line.get("seq") == seq][1:] == [
        {"t": 10.125, "do": "reschedule", "until": 12.25, "to": "C", **common},
        {"t": 10.125, "do": "reschedule", "until": 10.125, "to": "D", **common},
        {"t": 10.125, "do": "drop", "node": "D", "reason": "command", **common},
        {"t": 10.25, "do": "receive", "node": "E", **common},
        {"t": 12.25, "do": "receive", "node": "C", **common},
    ]


@pytest.mark.slow
@pytest.mark.parametrize("order", ["fifo", "stale"])
def test_a_run_with_delayed_messages_is_reproduced_by_snapshots_stepping_live_commands_and_links(order):
    commands = [act("delay", by_s=2), act("delay", to="D", by_s=1), act("deliver", 11, "D")]
    radio = {"delay_s": 0.25, "order": order, "worst_delay_s": 1}
    whole = play(flood(*commands, radio=radio))
    expected = run_report(whole)
    for t in (10.125, 10.2, 11, 12.25):
        resumed = Run.resume(json.loads(json.dumps(play(flood(*commands, radio=radio), t).snapshot())))
        resumed.advance(20)
        assert run_report(resumed) == expected
    stepped = play(flood(*commands, radio=radio), 9)
    while stepped.now < 15:
        stepped.step_event()
    live = play(flood(radio=radio), 9)
    for command in commands:
        live.advance(command["t"])
        live.command(command)
    for run in (stepped, live, Run(decode(encode(Shared(live.scenario, "1"))).scenario)):
        run.advance(20)
        assert run.digest == whole.digest


def test_delaying_one_copy_of_a_broadcast_causes_no_retransmissions():
    """The measured radio repeats lost unicasts, which would add to the bytes that B sends."""
    cut, radio = {"t": 10.1, "do": "fail-link", "link": ["B", "D"]}, {"kind": "measured", "delay_s": 0.25}
    usual, split = (play(flood(cut, *more, radio=radio), 10.3) for more in ([], [act("delay", by_s=2)]))
    assert [row[1] for row in split.simulation.sim.meter().traffic[:2]] == [
        row[1] for row in usual.simulation.sim.meter().traffic[:2]
    ]


def test_corrupt_messages_also_affects_delayed_messages():
    run = play(flood(act("delay", by_s=2), {"t": 11, "do": "corrupt-messages", "share": 1}))
    assert arrivals(run).keys() == {"D", "E"}


@pytest.mark.slow
@pytest.mark.parametrize("hop", [("c0", "0"), ("0", "1"), ("1", "2"), ("2", "c1")], ids="-".join)
def test_each_hop_of_a_routed_message_can_be_delivered_delayed_or_dropped(hop):
    def delivery(*events):
        start = [subscribe("c1", t=20), publish("c0", 40)]
        more = {"clients": {"at": ["0", "2"]}, "radio": {"delay_s": 0.25}}
        return play(document_of("hash", {"kind": "line", "n": 3}, [*start, *events], 45, **more), trace="all")

    usual = delivery()
    ends = tuple(map(usual.network.index, hop))
    t, _, _, m = next(send for send in usual.publications[0].sends if send[1:3] == ends)
    name = usual.protocol.messages[usual.simulation.sim.kinds[type(m)]].name
    command = {"t": t, "from": hop[0], "to": hop[1], "message": name}
    assert arrivals(delivery(command | {"do": "deliver-message"})) == {"c1": arrivals(usual)["c1"] - 0.25}
    assert arrivals(delivery(command | {"do": "delay-message", "by_s": 0.125})) == {
        "c1": arrivals(usual)["c1"] + 0.125
    }
    dropped = delivery(command | {"do": "drop-message"})
    assert [r[1:2] + r[3:5] for r in dropped.drain() if r[0] == DROP and r[1] >= 40] == [(t, *ends[::-1])]


@pytest.mark.parametrize("radio", [{}, {"kind": "unit-disk"}])
@pytest.mark.parametrize("in_s", [0, 0.5, 4])
def test_set_timer_moves_the_next_firing_and_keeps_the_period(radio, in_s):
    command = {"t": 5, "do": "set-timer", "node": "C", "timer": "hello", "in_s": in_s}
    run = play(flood(command, radio=radio) | {"protocol_defaults": "declared"}, trace="HELLO")
    hello = next(k for k, m in enumerate(run.protocol.messages) if m.name == "HELLO")
    times = [r[1] for r in run.drain() if r[0] == SEND and (r[4], r[6]) == (2, hello) and r[1] >= 5]
    assert times[0] == 5 + in_s
    assert 0.9 <= times[1] - times[0] <= 1.1


def test_timer_names_are_unique_within_each_protocol():
    for spec in protocols().values():
        assert len(set(timer_names(spec))) == sum(len(layer.every) for layer in spec.layers)


@pytest.mark.parametrize(
    ("event", "radio", "path", "problem"),
    [
        (act("drop"), {"kind": "unit-disk"}, "do", "shared medium"),
        (act("drop", message="Publish"), {}, "message", "unknown message"),
        (act("deliver", to="Z"), {}, "to", "unknown node"),
        (act("drop", to="B"), {}, "to", "to itself"),
        (act("deliver", to="B"), {}, "to", "to itself"),
        (act("delay", to="B", by_s=1), {}, "to", "to itself"),
        (act("drop", nth=0), {}, "nth", ""),
        (act("delay", by_s=0), {}, "by_s", ""),
        ({"t": 1, "do": "set-timer", "node": "A", "timer": "x", "in_s": 1}, {}, "timer", "unknown timer"),
    ],
)
def test_an_invalid_scheduling_command_is_refused_in_a_scenario_and_live(event, radio, path, problem):
    with pytest.raises(ScenarioError, match=problem or None) as in_document:
        Run(load_scenario(flood(event, radio=radio)))
    assert in_document.value.path == f"events[4].{path}"
    run = play(flood(radio=radio), 1)
    with pytest.raises(ScenarioError, match=problem or None) as live:
        run.command(event)
    assert live.value.path.endswith(path)
    assert len(run.scenario.events) == 4


def why_not(document, until):
    """Simulate a scenario, and return (kind, text) of the explanation for each subscriber that lacks the publication."""
    run = play(document, until)
    answer = why(lambda _: Run(run.scenario, trace="none", judged=False), run.publications[0], run.now)
    return {run.network.ids[v]: (reason.kind, reason.text) for v, reason in answer.reasons.items()}


def test_the_explanation_of_a_missing_delivery_names_the_drop_or_delay_command():
    assert why_not(flood(act("delay", by_s=2), act("drop", 11)), 20) == {
        "C": ("lost", "B sent it to C. The command drop-message dropped it at 11 s.")
    }
    assert why_not(flood(act("delay", by_s=2)), 12) == {
        "C": ("on-its-way", "The command delay-message holds back the message from B to C until 12.25 s.")
    }


@pytest.mark.parametrize("engine", ["interpreted", slow_unless(False, "compiled")])
def test_a_lost_copy_of_a_broadcast_is_not_returned_to_its_sender(engine, own_registry):
    """Here a PUB that comes back is delivered to its sender."""
    (*below, layer) = FLOODING.layers
    ringcast.register(
        replace(FLOODING, name="returning", layers=(*below, replace(layer, back={Pub: on_back})))
    )
    cuts = [{"t": 10.2, "do": "fail-link", "link": ["B", node]} for node in "CD"]
    run = play(flood(act("delay", by_s=2), *cuts) | {"protocol": {"name": "returning"}}, engine=engine)
    assert arrivals(run) == {"E": 10.25}


def on_back(st, net, v, j, m):
    """Deliver a message that was returned to its sender, so that a test can see the return."""
    net.deliver(v, m.channel, m.publication)
