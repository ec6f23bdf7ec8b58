"""Tests that the socket's `recovery` is the report's latest episode, with the command that caused it."""

from backend.live.run_messages import recovery
from engine.run.report import run_report
from tests.engine.support import play, scenario, subscribe

LINE = {"kind": "line", "n": 3}


def test_the_socket_counts_from_the_last_fault_and_names_the_first_unhealed_fault():
    events = [
        subscribe("0"),
        {"t": 10, "do": "fail-node", "node": "2"},
        {"t": 11, "do": "restore-node", "node": "2"},
        subscribe("1", t=11.5),
    ]
    run = play(scenario(LINE, events, 30))
    message, entry = recovery(run), run_report(run)["stabilisation"]["faults"][-1]
    assert (message.t, message.unsettled_s, message.cause, message.more) == (11, 10, 1, 2)
    assert [round(s, 9) for s in message.seconds] == [entry["layers"][x]["seconds"] for x in run.layers]


def test_the_socket_spells_out_a_generated_cause():
    message = recovery(play(scenario(LINE, [], 11, workload={"subscribers": ["1"], "subscribe_s": 10})))
    assert (message.cause["do"], message.cause["node"]) == ("subscribe", "1")
