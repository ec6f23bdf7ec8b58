"""Tests the explanation of which event set a node's value, against an event-by-event replay of the run."""

from collections import Counter
from math import nextafter
from typing import Any

import pytest

from engine.core.trace import RECV, SEND, Record
from engine.registry import PROTOCOLS
from engine.run.run import Run
from engine.run.why.change_watch import Read
from engine.run.why.origin import Origin, Start, entries, facts, in_words, origin
from engine.scenario.scenario import load_scenario
from tests.engine.support import long_unless, scenario

NODE, END_S, KEPT_S = 3, 24.0, 0.5


def document(protocol: str) -> dict[str, Any]:
    """A mesh in which three nodes subscribe and one publishes, if the protocol serves applications."""
    serves = "subscribe" in PROTOCOLS[protocol].services
    requests = [{"t": 2, "do": "subscribe", "node": node, "channel": "w"} for node in "PAL"]
    requests.append(
        {"t": END_S - 2, "do": "publish", "node": "B", "channel": "w"}
    )  # AODV has no routes before
    mesh = {"kind": "builtin", "name": "mesh-17"}
    # Managed flooding must reach the observed node.
    params = {"routers": "*", "hop_limit": 7} if protocol == "managed-flooding" else {}
    return {**scenario(mesh, requests if serves else []), "protocol": {"name": protocol, "params": params}}


def replays(document: dict[str, Any], until: float) -> tuple[Run, Start]:
    """Simulate until `until`, and return the run and a function that resumes it from a snapshot at or before a time."""
    run, kept = Run(load_scenario(document), trace="none", judged=False), []
    while run.now < until:
        kept.append((run.now, run.kept()))
        run.advance(min(until, run.now + KEPT_S))

    def start(t: float) -> Run:
        saved = [data for when, data in kept if when <= t][-1]
        return Run(run.scenario, trace="none", judged=False, saved=saved)

    return run, start


def without(start: Start, found: Origin) -> Run:
    """Replay the run until the change `found`, with the node ignoring the latest message that supposedly caused it."""
    run, latest = start(found.messages[0].received - 0.1), found.messages[0]
    sim = run.simulation.sim
    (kind,) = (k for k, m in enumerate(run.protocol.messages) if m.name == latest.name)
    rule = sim.handlers[kind]

    def handle(st: Any, net: Any, v: int, j: int, m: Any) -> None:
        if (v, sim.now, sim.peers[v][j]) != (found.node, latest.received, latest.sender):
            rule(st, net, v, j, m)

    sim.handlers[kind], sim.fused[handle] = handle, None
    run.advance(found.t)
    return run


def check(start: Start, found: Origin, read: Read, key: Any, shown: Any) -> None:
    """Assert that the event `found` set the value to `shown`, and that its messages form a chain of causes."""
    run = start(nextafter(found.t, 0.0))
    run.advance(nextafter(found.t, 0.0))
    assert read(run.simulation, found.node).get(key) != shown
    run.advance(found.t)
    assert read(run.simulation, found.node)[key] == shown
    if not found.messages:
        return
    if found.on_timer:
        run = without(start, found)
        assert read(run.simulation, found.node).get(key) != shown
    run = start(max(0.0, found.messages[-1].sent - 0.1))
    run.watch("all")
    run.advance(found.t)
    records = run.drain()
    sent = {r[2]: r for r in records if r[0] == SEND}
    received: list[Record] = [r for r in records if r[0] == RECV]
    names = [m.name for m in run.protocol.messages]
    causes = {r[2] for r in received}
    for message in found.messages:
        passed = (message.received, message.receiver, message.sender, message.name)
        same = {r[2] for r in received if (r[1], r[3], r[4], names[r[5]]) == passed}
        causes = {sent[seq][3] for seq in same & causes if sent[seq][1] == message.sent}
        assert causes
    assert not causes <= sent.keys()  # no message caused the first one


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [long_unless(x in ("psvr", "managed-flooding"), x) for x in PROTOCOLS])
def test_a_replay_confirms_which_event_is_reported_to_have_set_each_value_in_the_inspector(
    protocol: str,
) -> None:
    run, start = replays(document(protocol), END_S)
    kinds: Counter[str] = Counter()
    for layer in run.protocol.layers:
        for read in (facts(layer), entries(layer, 0, END_S)):
            for key, shown in read(run.simulation, NODE).items():
                found = origin(start, read, NODE, key, END_S)
                if found.t == 0.0:
                    first = start(0.0)
                    if run.protocol.objects:  # a class creates its variables in the first event
                        first.advance(0.0)
                    assert read(first.simulation, NODE)[key] == shown
                else:
                    check(start, found, read, key, shown)
                kinds["message" if found.messages else "none"] += 1
                assert in_words(found, run.network.names)
    assert kinds["message"] >= 1


def test_a_corrupted_variable_is_traced_back_to_the_corrupt_command() -> None:
    fault = {"t": 20, "do": "corrupt", "node": "1", "layer": "tree", "field": "dist", "value": 3}
    run, start = replays(scenario({"kind": "line", "n": 4}, [fault], params={"root": "0"}), 20.1)
    read = facts(run.protocol.layer("tree"))
    found = origin(start, read, 1, "Parent", 20.1)
    assert (found.t, read(run.simulation, 1)["Parent"]) == (20.0, "0, distance 3")
    assert in_words(found, run.network.names) == "the command “Corrupt” set this."


def test_a_routing_table_entry_is_traced_back_to_the_subscribe_request_that_caused_it() -> None:
    subscribe = {"t": 20, "do": "subscribe", "node": "3", "channel": "w"}
    flooded = {**scenario({"kind": "line", "n": 4}, [subscribe]), "protocol": {"name": "sb"}}
    run, start = replays(flooded, 20.3)
    read = entries(run.protocol.layer("filters"), 0, 20.3)
    text = in_words(origin(start, read, 1, 0, 20.3), run.network.names)
    assert text == "this was set by SUB from node 2. Node 3 had begun it, when asked to subscribe."
