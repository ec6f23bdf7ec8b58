"""Tests that the delivery log stays small in a long run, and that a copy of a run has a log of its own."""

from itertools import pairwise
from string import ascii_lowercase

import pytest

from tests.engine.support import document_of, play, publish, subscribe

LINE = {
    "kind": "explicit",
    "nodes": [{"id": node} for node in ascii_lowercase],
    "links": [list(pair) for pair in pairwise(ascii_lowercase)],
}
DELAY = {"t": 10.005, "do": "delay-message", "from": "a", "to": "b", "message": "PUB", "by_s": 30}


@pytest.mark.parametrize(
    ("radio", "faults"),
    [
        ({}, []),
        ({}, [DELAY]),
        ({"order": "random"}, []),
    ],
    ids=["in flight", "delayed", "in a radio"],
)
def test_the_log_forgets_arrived_frames_but_counts_the_hops_of_the_others(radio, faults):
    events = [subscribe("z"), *(publish("a", 10 + k / 5) for k in range(150)), *faults]
    params = {"remember_s": 60, "memory": 150}
    run = play(document_of("flooding", LINE, events, 50, radio=radio, params=params), judged=False)
    assert [(p.messages, p.hops) for p in run.publications] == [(26, {v: v for v in range(26)})] * 150
    assert len(run.simulation.deliveries.frames) < 26 * 150 / 2


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def test_a_copy_continues_a_publication_without_changing_the_original_run(engine):
    events = [subscribe("c"), subscribe("z"), publish("a", 10)]
    run = play(document_of("flooding", LINE, events, 11), 10.105, engine=engine)
    before, copy = run.snapshot(), run.copy()
    copy.advance(11)
    assert run.snapshot() == before
    (continued,) = copy.publications
    copy.simulation.list_sends([continued])
    assert [sender for _, sender, _, _ in continued.sends] == list(range(26))
    assert continued.delivered == {2: (pytest.approx(10.02), 2), 25: (pytest.approx(10.25), 25)}


def test_the_sends_of_a_class_that_floods_share_one_message():
    document = document_of("managed-flooding", LINE, [publish("a", 1)], 5, params={"hop_limit": 3})
    (publication,) = play(document).publications
    assert len(publication.sends) == 4
    assert len({id(message) for *_, message in publication.sends}) == 1
