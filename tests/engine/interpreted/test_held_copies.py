"""Tests that the indexes of delayed messages agree with a linear search, and that the work per message stays constant."""

from random import Random

import pytest

from engine.core.message_copy import MessageCopy, disorder
from engine.interpreted import scheduling
from engine.interpreted.held_copies import HeldCopies
from engine.protocols.flooding import FLOODING
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.layers.test_growth import lines_run
from tests.engine.support import document_of, play, publish, subscribe


def test_the_indexed_store_of_delayed_messages_behaves_like_a_sorted_list():
    draw, held, model, marks = Random(1), HeldCopies(FLOODING), [], set()
    kinds = [k for k, m in enumerate(FLOODING.messages) if m.shape != "local"]
    for seq in draw.sample(range(600), 600):
        v, w, kind, action = draw.randrange(2), draw.randrange(2), draw.choice(kinds), draw.random()
        copy = MessageCopy(float(draw.randrange(5)), seq, v, w, kind, ())
        if action < 0.4:
            held.add(copy)
            model = sorted([*model, copy])
        elif action < 0.7 and model:
            assert not held.remove(copy)
            assert held.remove(model.pop(draw.randrange(len(model))))
        else:
            held.note_arrival(seq, v, w, kind)
            for k, c in enumerate(model):
                if (c.sender, c.receiver) == (v, w) and c.seq < seq:
                    model[k] = c._replace(overtaken=max(c.overtaken, disorder(FLOODING, c.kind, kind)))
        assert held.copies == model
        alike = sorted((c for c in model if c[2:5] == (v, w, kind)), key=lambda c: c.seq)
        assert held.oldest(v, w, FLOODING.messages[kind].name, slice(1, 4)) == alike[1:4]
        marks |= {c.overtaken for c in model}
    assert len(marks) == 3


def delay(t, nth):
    """Return a command that delays the nth PUB from node 0 to node 1 by 1,000 s."""
    return {"t": t, "do": "delay-message", "from": "0", "to": "1", "message": "PUB", "nth": nth, "by_s": 1000}


@pytest.mark.slow
def test_nth_in_flight_finds_the_nth_oldest_message_on_a_link_even_if_some_are_delayed():
    for chosen in range(16):
        events = [*[publish("0", 5)] * 4, *(delay(5, k + 1) for k in range(4) if chosen >> k & 1)]
        run = play(document_of("flooding", {"kind": "line", "n": 2}, events, 6), 5)
        sim = run.simulation.sim
        copies = [c for c in scheduling.in_flight(sim, 0, 1) if sim.spec.messages[c.kind].name == "PUB"]
        assert [c.due > 1000 for c in copies] == [bool(chosen >> k & 1) for k in range(4)]
        assert [scheduling.nth_in_flight(sim, 0, 1, "PUB", nth) for nth in range(1, 8)] == copies + [None] * 3


@pytest.mark.slow
def test_executed_lines_grow_only_linearly_with_the_number_of_delayed_messages():
    def lines(count):
        """Return how many lines of Python it takes to simulate `count` delayed publications."""
        events = [subscribe("3")]
        for k in range(count):
            events += [publish("0", 5 + k * 0.05), delay(5 + k * 0.05, k + 1)]
        run = Run(load_scenario(document_of("flooding", {"kind": "ring", "n": 4}, events, 100)), judged=False)
        run.advance(4.9)
        found = lines_run(lambda: run.advance(5 + count * 0.05))
        assert len(run.simulation.sim.delayed) == count
        return found

    assert lines(400) < 11 * lines(40)
