"""Tests that a protocol that assumes FIFO links promises nothing if messages are reordered, and that the run warns."""

import json

import pytest

import ringcast
from engine.core.promises import Assumption
from engine.core.trace import RECV
from engine.core.warning_kinds import texts
from engine.radios.ideal import ORDERS
from engine.run.measure.outlook import LOST, damage, outlook
from engine.run.report import run_report
from ringcast.cli import main
from tests.engine.support import document_of, play, publish, subscribe

NEEDS_ORDER = "needs links that keep the order of messages"
RANDOM = {"order": "random", "worst_delay_s": 0.1}
PAIR = {"kind": "explicit", "nodes": [{"id": "A"}, {"id": "B"}], "links": [["A", "B"]]}
RESUBSCRIBE = [
    subscribe("B", "x", 20),
    {"t": 40, "do": "unsubscribe", "node": "B", "channel": "x"},
    subscribe("B", "x", 40),
    publish("A", 150, "x"),
]
TWO_CHANNELS = [subscribe("B", "x", 30), subscribe("B", "y", 30), publish("A", 150, "x")]
REORDERED = [
    document_of("mft", PAIR, TWO_CHANNELS, 155, radio=RANDOM),
    document_of("sf", PAIR, RESUBSCRIBE, 155, radio=RANDOM, seed=3),
    document_of(
        "token-ring", {"kind": "line", "n": 3}, [], 200, radio={"order": "stale", "worst_delay_s": 0.5}
    ),
]


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio",
    [
        *({"order": order, "worst_delay_s": worst} for order in ORDERS for worst in (0.01, 0.5)),
        {"kind": "measured"},
        {"kind": "unit-disk", "bitrate_bps": 20_000},
        {"kind": "log-distance", "mac": "simple"},
        {"kind": "log-distance", "mac": "ieee802.15.4", "payload_bytes": 300},
    ],
    ids=str,
)
def test_a_radio_declares_reordering_exactly_if_its_trace_has_reordered_messages(radio):
    nodes = [{"id": str(k), "x": 10 * k, "y": 0} for k in range(4)]
    events = [
        subscribe("3"),
        {"t": 20, "do": "set-loss", "loss": 0.3},
        *(publish("0", 20 + k // 2 / 10) for k in range(60)),
    ]
    topology = {"kind": "explicit", "nodes": nodes, "range_m": 12}
    run = play(
        document_of("psvr", topology, events, 25, radio=radio, protocol_defaults="declared"), trace="all"
    )
    by_link = {}
    for record in run.drain():
        if record[0] == RECV:
            by_link.setdefault(record[3:5], []).append(record[2])
    assert run.counts["PUB"] > 30
    assert any(order != sorted(order) for order in by_link.values()) == run.scenario.radio.reorders
    assert texts(run.warnings()) == []


@pytest.mark.slow
@pytest.mark.parametrize("document", REORDERED, ids=lambda document: document["protocol"]["name"])
def test_a_protocol_that_assumes_fifo_links_guarantees_nothing_on_a_radio_that_reorders_messages(document):
    run = play(document, 0)
    for t in (1, 45, document["duration_s"]):
        run.advance(t)
        state, reason = outlook(run)
        assert state == "unpromised"
        assert NEEDS_ORDER in reason
        assert "this radio reorders" in reason  # the web UI recognises the cause by these words
        assert reason.endswith(run.protocol.promised.assumptions[Assumption.FIFO])
        assert run_report(run)["warnings"] == [reason]


@pytest.mark.slow
@pytest.mark.parametrize("order", ["fifo", "slow-links"])
@pytest.mark.parametrize("document", REORDERED, ids=lambda document: document["protocol"]["name"])
def test_a_protocol_that_assumes_fifo_links_keeps_its_guarantees_on_an_order_preserving_radio(
    document, order
):
    run = play(document | {"radio": {"order": order}})
    assert (outlook(run).state, texts(run.warnings())) == ("promised", [])
    assert not any(p.missing() for p in run.publications)


def test_the_python_api_and_the_command_line_warn_of_reordered_messages(tmp_path, capsys):
    with pytest.warns(UserWarning, match=NEEDS_ORDER):
        ringcast.run(REORDERED[0], engine="interpreted")
    (path := tmp_path / "reordered.json").write_text(json.dumps(REORDERED[0]))
    assert not main(["run", str(path), "--engine", "interpreted"])
    assert NEEDS_ORDER in capsys.readouterr().err


def to_a(do, message, t=40, **more):
    """Return the command that delivers, delays or drops a message from node B to node A."""
    return {"t": t, "do": f"{do}-message", "from": "B", "to": "A", "message": message, **more}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commands", "reorders"),
    [
        ([to_a("deliver", "SUB")], True),
        ([to_a("delay", "UNSUB", by_s=0.001)], True),
        ([to_a("delay", "UNSUB", by_s=9), to_a("delay", "SUB", by_s=0.001)], True),
        ([to_a("delay", "UNSUB", by_s=0.002), to_a("delay", "SUB", by_s=0.001)], True),
        ([to_a("deliver", "UNSUB"), to_a("deliver", "SUB")], False),
        ([to_a("delay", "SUB", by_s=0.001)], False),
        ([to_a("delay", "UNSUB", by_s=0.001), to_a("delay", "SUB", by_s=0.001)], False),
        ([to_a("delay", "UNSUB", by_s=9), to_a("deliver", "UNSUB", 40.005)], False),
        # Only the messages of lower layers overtake.
        ([to_a("delay", "SUB", by_s=9)], False),
        ([to_a("delay", "UNSUB", by_s=9), to_a("delay", "SUB", by_s=9)], False),
    ],
)
def test_rescheduling_a_message_cancels_a_protocols_guarantees_only_if_it_reorders_messages(
    commands, reorders
):
    run = play(document_of("sf", PAIR, [*RESUBSCRIBE, *commands], 155), 41)
    for t in (41, 155):
        run.advance(t)
        state, reason = outlook(run)
        assert (state, NEEDS_ORDER in reason) == ("unpromised" if reorders else "promised", reorders)
        assert texts(run.warnings()) == [reason] * reorders
        assert ("a command has reordered" in reason) == reorders  # the web UI relies on these words
    assert bool(run.publications[0].missing()) == reorders


def test_a_drop_message_command_counts_as_message_loss_and_cancels_the_recovery_guarantee():
    run = play(document_of("sf", PAIR, [*RESUBSCRIBE, to_a("drop", "SUB")], 155))
    assert (outlook(run), damage(run)) == (("unpromised", LOST), ["messages"])


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        to_a("delay", "SUB", by_s=500),
        {"t": 40, "do": "set-timer", "node": "A", "timer": "hello", "in_s": 500},
    ],
)
def test_recovery_is_not_reported_as_overdue_while_a_command_delays_a_message_or_timer(command):
    run = play(document_of("shen", PAIR, [subscribe("B", "x", 40), command], 400))
    assert outlook(run).state == "promised"


def test_the_report_warns_of_a_neighbour_limit_only_if_the_limit_partitions_the_network():
    links = [[a, b] for a in "ABCDE" for b in "ABCDE" if a < b]
    clique = {"kind": "explicit", "nodes": [{"id": node} for node in "ABCDE"], "links": links}
    report = run_report(play(document_of("psvr", clique, [], 30, params={"max_neighbours": 3})))
    assert [part["nodes"] for part in report["parts"]] == [5]
    assert report["warnings"] == []
    report = run_report(play(document_of("psvr", clique, [], 30, params={"max_neighbours": 1})))
    assert [part["nodes"] for part in report["parts"]] == [2, 2, 1]
    assert report["warnings"] == [
        "max_neighbours = 1 cuts the network into 3 partitions; without this limit there would be 1"
    ]
