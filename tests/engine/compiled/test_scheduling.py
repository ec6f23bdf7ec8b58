"""Tests that both engines agree when commands deliver, delay and drop messages and set timers in random scenarios."""

from collections import Counter
from random import Random
from unittest.mock import patch

import pytest

from engine import registry
from engine.commands.set_timer import timer_names
from engine.interpreted import scheduling
from engine.plugins import load
from engine.plugins.starting_point import template
from engine.run.run import Run
from tests.engine.cases import MOST_EVENTS, attempt, differences, made, seen
from tests.engine.random_scenarios import NAMES, RADIOS, ROUND, case


def any_command(r, run):
    """Return a random command for a message that is in flight or delayed in this interpreted run, or else for a timer."""
    sim, ids = run.simulation.sim, run.network.ids
    hops = [(v, w) for v, row in enumerate(run.network.neighbours()) for w in row]
    hops = r.sample(hops, min(len(hops), 30)) + [(copy.sender, copy.receiver) for copy in sim.delayed]
    copies = [copy for hop in hops for copy in scheduling.in_flight(sim, *hop)]
    if not copies or r.random() < 0.1:
        timer = r.choice(timer_names(run.protocol))
        return {"do": "set-timer", "node": r.choice(ids), "timer": timer, "in_s": r.choice([0, r.random()])}
    copy = r.choice(copies)
    name = run.protocol.messages[copy.kind].name
    delay = {"do": "delay-message", "by_s": r.choice([0.01, 0.5, 3.0])}
    action = r.choice([{"do": "deliver-message"}, {"do": "drop-message"}, delay, delay])
    return action | {"from": ids[copy.sender], "to": ids[copy.receiver], "message": name}


def intervene(number, counts):
    """Give both engines the same commands during random case `number`, and compare them."""
    r, (document, middle, _) = Random(number), case(number)
    slow, fast = made(document, "interpreted"), made(document, "compiled")
    if isinstance(slow, str):
        return
    for t in sorted(r.uniform(0, document["duration_s"]) for _ in range(6)):
        if attempt(lambda t=t: slow.advance(max(t, slow.now), MOST_EVENTS // 6)):
            return
        for _ in range(10):  # until something is in flight, as a rule
            if not slow.simulation.sim.frames_in_flight and attempt(slow.step_event):
                return
        if attempt(lambda: slow.advance(slow.now)):
            return
        fast.advance(slow.now)
        for _ in range(3):
            command = any_command(r, slow)
            refused = [attempt(lambda run=run, command=command: run.command(command)) for run in (slow, fast)]
            assert refused[0] == refused[1]
            counts[command["do"]] += not refused[0]
        assert differences(seen(slow), seen(fast)) == [], number
        with patch("engine.run.setup.setup.LARGE_NODES", 0):
            if t < middle and fast.is_large:
                fast = Run(fast.scenario, trace="all", saved=fast.kept())
    if not attempt(lambda: slow.advance(slow.now + 4, MOST_EVENTS // 6)):
        fast.advance(slow.now)
        assert differences(seen(slow), seen(fast)) == [], number
    counts["reordered"] += slow.simulation.interventions.reordered_s is not None


@pytest.mark.slow
@pytest.mark.parametrize(
    "choice",
    [
        pytest.param("psvr ideal", marks=pytest.mark.long),
        "psvr unfair",
        pytest.param("psvr2 measured", marks=pytest.mark.long),
        "hash ideal",
        pytest.param("hash unfair", marks=pytest.mark.long),
        pytest.param("mft ideal", marks=pytest.mark.long),
    ],
)
def test_both_engines_agree_under_random_message_and_timer_commands(choice):
    name, radio = choice.split()
    first, counts = NAMES.index(name) + len(NAMES) * RADIOS.index(radio), Counter()
    for k in range(4):
        intervene(first + k * ROUND, counts)
    assert len(+counts) == 5, counts


@pytest.mark.slow
def test_both_engines_agree_on_commands_for_a_protocol_without_timers(own_registry):
    """The template has no timers."""
    registry.add(load.from_source(*template(), registry.BUILT_IN.values()))
    message = {"from": "0", "to": "1", "message": "PUB"}
    for command in (
        {"do": "deliver-message", **message},
        {"do": "delay-message", "by_s": 0.5, **message},
        {"do": "drop-message", **message},
        {"do": "add-link", "link": ["0", "2"]},
        {"do": "remove-link", "link": ["1", "2"]},
        {"do": "add-node", "id": "3", "x": 0, "y": 0, "links": ["0"]},
        {"do": "remove-node", "node": "1"},
        {"do": "fail-node", "node": "1"},
        {"do": "corrupt", "node": "*", "layer": "*"},
    ):
        events = [
            {"t": 0, "do": "subscribe", "node": "2", "channel": "x"},
            {"t": 1, "do": "publish", "node": "0", "channel": "x"},
            {"t": 1, **command},
            {"t": 2, "do": "publish", "node": "0", "channel": "x"},
        ]
        topology = {
            "kind": "explicit",
            "nodes": [{"id": v} for v in "012"],
            "links": [["0", "1"], ["1", "2"]],
        }
        document = {"version": 1, "topology": topology, "protocol": {"name": "my-flood"}, "events": events}
        slow, fast = (made(document | {"duration_s": 3}, engine) for engine in ("interpreted", "compiled"))
        assert isinstance(slow, Run), slow
        slow.advance(3)
        fast.advance(3)
        assert differences(seen(slow), seen(fast)) == [], command
