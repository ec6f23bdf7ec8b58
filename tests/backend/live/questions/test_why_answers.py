"""Tests that the replays of Why? are shared between viewers, and leave the editor's output alone."""

import asyncio
from dataclasses import replace

import pytest

from backend.live.playback.clock import Load
from backend.live.questions.question_queue import ASKER, Asker
from backend.live.questions.why import Answers, Past, Question
from backend.live.timeline.snapshots import Snapshots
from engine.plugins import blame
from engine.registry import register
from tests.engine.run.why.test_cause import case
from tests.engine.support import play, publish, scenario, subscribe

FRAGILE = """
from ringcast import Protocol, Publication, message

class Fragile(Protocol):
    def publish(self, p: Publication):
        self.all.data(p)

    @message
    def data(self, sender, p: Publication):
        1 / 0
"""


def question(run, subscriber):
    p = run.publications[-1]
    past = Past(run.scenario, Snapshots(1_000_000, len(run.scenario.events), run))
    return Question(p, p, past, run.now, {}, subscriber=run.network.ids.index(subscriber))


@pytest.mark.slow
def test_viewers_of_a_paused_run_share_a_cause_that_may_still_grow_and_do_not_wait_for_other_replays():
    asked = question(case("wrong-node", 33.7), "b")

    async def ask():
        answers = Answers(Load())
        first = await answers.to(asked)
        assert first["cause"]["belief"]["until"] is None
        async with answers.queue._turn(Asker(), True):
            again = asyncio.create_task(answers.to(asked))
            await asyncio.sleep(0)
            assert again.done()
        assert await again is first
        later = await answers.to(replace(asked, now=35.0))
        assert later["cause"]["steps"][-1]["kind"] == "learns"

    asyncio.run(ask())


def test_watchers_of_a_playing_run_share_a_search_only_for_the_same_miss_of_the_same_run(monkeypatch):
    document = scenario({"kind": "line", "n": 3}, [subscribe("2"), publish("0", 2.0)], 3.0)
    run, equal_run = (play(document | {"protocol": {"name": "flooding"}}) for _ in range(2))
    searched = []
    # An answer with a hop in flight is never cached.
    monkeypatch.setattr(Question, "answer", lambda asked: searched.append(asked) or {"hops": [{"end": None}]})
    same = [replace(question(run, "2"), now=3.0 + k / 10) for k in range(30)]
    changed = replace(same[0], copy=replace(same[0].copy, messages=same[0].copy.messages + 1))
    others = [question(run, "1"), question(equal_run, "2"), changed]

    async def ask(answers, visitor, asked):
        ASKER.set(Asker(visitor=visitor))
        return await answers.to(asked)

    async def ask_all(answers):
        return await asyncio.gather(*(ask(answers, *pair) for pair in enumerate(same + others)))

    results = asyncio.run(ask_all(Answers(Load())))
    assert list(map(id, searched)) == list(map(id, [same[-1], *others]))
    assert all(result is results[0] for result in results[:30])


@pytest.mark.slow
def test_an_error_that_only_a_corrected_replay_raises_is_not_reported(tmp_path, own_registry, monkeypatch):
    (tmp_path / "fragile.py").write_text(FRAGILE)
    register(tmp_path / "fragile.py")
    events = [subscribe("1"), publish("0", 5.0), {"t": 4, "do": "set-loss", "loss": 1}]
    run = play(scenario({"kind": "line", "n": 2}, events, 60.0) | {"protocol": {"name": "fragile"}})
    errors = []
    monkeypatch.setattr(blame, "LISTENERS", [errors.append])
    asked = question(run, "1")
    assert not asyncio.run(Answers(Load()).to(asked))["cause"]["confirmed"]
    assert not errors
    asked.answer()  # shows that the replays do raise the error
    assert errors
