"""Tests the order in which questions are computed, and that unwanted or late questions are dropped."""

import asyncio
import threading
import time
from itertools import pairwise
from math import inf
from types import SimpleNamespace

import pytest

from backend.errors import Refusal
from backend.live.playback.clock import Load
from backend.live.questions import question_queue
from backend.live.questions.question_queue import ASKER, Asker, QuestionQueue, busy
from engine.core.errors import ScenarioError
from engine.core.pause_points import CHECK, checking
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import PATIENCE_S, scenario


class Endless:
    """A computation that counts its slices until `finish` is set."""

    def __init__(self):
        self.slices, self.finish, self.has_ended = 0, threading.Event(), False

    def __call__(self):
        try:
            while not self.finish.wait(0.001):
                CHECK.get()()
                self.slices += 1
            return "finished"
        finally:
            self.has_ended = True


def ask(queue, work, asker, **more):
    async def question():
        ASKER.set(asker)
        return await queue.compute(work, **more)

    return asyncio.create_task(question())


def leaving(**fields):
    """Return an asker, and the function that makes it leave."""
    gone = asyncio.get_running_loop().create_future()
    return Asker(ends={gone: busy}, **fields), lambda: gone.set_result(None)


async def until(condition):
    async with asyncio.timeout(PATIENCE_S):
        while not condition():
            await asyncio.sleep(0.001)


@pytest.fixture
def pauses(monkeypatch):
    """Provide a list that grows while a worker thread gives way."""
    pauses = []
    counting = SimpleNamespace(monotonic=time.monotonic, sleep=lambda s: pauses.append(time.sleep(s)))
    monkeypatch.setattr(question_queue, "time", counting)
    monkeypatch.setattr(question_queue, "CHECK_S", 0.001)
    return pauses


def test_a_computation_of_a_watcher_pauses_for_the_owner_and_then_continues(pauses):
    async def story():
        queue, watcher, owner = QuestionQueue(Load()), Endless(), Endless()
        first = ask(queue, watcher, Asker())
        await until(lambda: watcher.slices)
        second = ask(queue, owner, Asker(is_owner=True))
        await until(lambda: pauses)
        paused_at, goal = watcher.slices, owner.slices + 10
        await until(lambda: owner.slices > goal)
        assert watcher.slices == paused_at
        owner.finish.set()
        await until(lambda: watcher.slices > paused_at)
        watcher.finish.set()
        assert [await first, await second] == ["finished"] * 2

    asyncio.run(story())


@pytest.mark.parametrize("is_running", [False, True])
def test_watchers_are_limited_to_their_share_only_while_a_run_needs_the_processor(
    is_running, pauses, monkeypatch
):
    cpu_s = iter(range(0, 10**9, 1_000))
    monkeypatch.setattr(question_queue, "cpu_time", lambda: next(cpu_s))

    async def story():
        work, (asker, leave) = Endless(), leaving()
        question = ask(QuestionQueue(Load(), lambda: is_running), work, asker)
        await until(lambda: pauses or work.slices > 5)
        assert bool(pauses) == is_running
        leave()
        await asyncio.gather(question, return_exceptions=True)

    asyncio.run(story())


def test_watchers_take_turns_and_abandoned_questions_are_dropped():
    async def story():
        queue, running, order = QuestionQueue(Load()), Endless(), []
        (first, first_leaves), (second, second_leaves) = leaving(visitor="x"), leaving(visitor="y")
        abandoned = [ask(queue, running, first), ask(queue, lambda: order.append("y"), second)]
        await until(lambda: running.slices)
        wanted = [ask(queue, lambda v=v: order.append(v), Asker(visitor=v)) for v in "aaab"]
        await until(lambda: len(queue._locks) == 5)  # the lane and four visitors
        second_leaves()
        await asyncio.wait([abandoned[1]])
        first_leaves()
        await asyncio.gather(*wanted)
        assert order == list("abaa")
        assert running.has_ended
        assert [question.exception().status for question in abandoned] == [503, 503]
        assert not queue.hangs

    asyncio.run(story())


def test_thirty_watchers_share_a_computation_until_the_last_of_them_has_left():
    async def story():
        queue, work, other = QuestionQueue(Load()), Endless(), Endless()
        askers = [leaving(visitor=k) for k in range(30)]
        questions = [ask(queue, work, askers[0][0], key="miss")]
        await until(lambda: work.slices)
        questions += [ask(queue, pytest.fail, asker, key="miss") for asker, _ in askers[1:]]
        askers[0][1]()
        await asyncio.wait([questions[0]])
        goal = work.slices + 5
        await until(lambda: work.slices > goal)
        work.finish.set()
        assert await asyncio.gather(*questions[1:]) == ["finished"] * 29
        assert questions[0].exception().status == 503

        askers = [leaving(visitor=k) for k in range(2)]
        questions = [ask(queue, other, asker, key="miss") for asker, _ in askers]
        await until(lambda: other.slices)
        for _, leave in askers:
            leave()
        await asyncio.gather(*questions, return_exceptions=True)
        await until(lambda: other.has_ended)
        assert not queue._shared

    asyncio.run(story())


def test_the_owner_takes_over_a_running_computation_and_leaves_it_to_the_watchers(pauses):
    async def story():
        queue, work = QuestionQueue(Load()), Endless()
        watcher = ask(queue, work, Asker(), key="miss")
        waiting = ask(queue, lambda: "theirs", Asker(), key="other")
        await until(lambda: work.slices)
        assert await ask(queue, lambda: "own", Asker(is_owner=True), key="other") == "own"

        queue._earned_at = inf  # the watchers have used up their share
        pauses.clear()
        await until(lambda: pauses)
        (owner, leave), goal = leaving(is_owner=True), work.slices + 20
        first = ask(queue, pytest.fail, owner, key="miss")
        await until(lambda: work.slices > goal)
        leave()
        await asyncio.gather(first, return_exceptions=True)
        pauses.clear()
        await until(lambda: pauses)
        assert await ask(queue, lambda: "own", Asker(is_owner=True)) == "own"

        goal = work.slices + 20
        second = ask(queue, pytest.fail, Asker(is_owner=True), key="miss")
        await until(lambda: work.slices > goal)
        queue._earned_at = -inf
        work.finish.set()
        assert await asyncio.gather(watcher, second, waiting) == ["finished", "finished", "theirs"]

    asyncio.run(story())


@pytest.mark.parametrize(("visitors", "share"), [(1, 0.5), (30, 0.75)])
def test_thirty_requests_get_a_larger_but_limited_share_only_if_their_visitors_differ(
    visitors, share, monkeypatch
):
    cpu_s = iter(range(0, 10**9, 1_000))
    monkeypatch.setattr(question_queue, "cpu_time", lambda: next(cpu_s))
    monkeypatch.setattr(question_queue, "time", SimpleNamespace(monotonic=lambda: 0.0, sleep=time.sleep))

    async def story():
        queue = QuestionQueue(Load(), lambda: True)
        questions = [ask(queue, Endless(), Asker(visitor=k % visitors), key="miss") for k in range(30)]
        await until(queue._debt_s)
        debt_s = queue._debt_s()
        for question in questions:
            question.cancel()
        await asyncio.gather(*questions, return_exceptions=True)
        return debt_s

    assert asyncio.run(story()) == pytest.approx(1_000 / share - question_queue.BURST_S)


def test_a_shared_question_does_not_wait_behind_the_other_questions_of_its_first_asker():
    async def story():
        queue, running, order = QuestionQueue(Load()), Endless(), []
        questions = [ask(queue, running, Asker(visitor="x"))]
        await until(lambda: running.slices)
        for visitor, key in ("xa", "xb", "xc", "yc"):
            questions.append(ask(queue, lambda key=key: order.append(key), Asker(visitor=visitor), key=key))
        await until(lambda: len(queue._locks) == 3)  # the lane and two visitors
        running.finish.set()
        await asyncio.gather(*questions)
        assert order == list("cab")

    asyncio.run(story())


def test_a_waiting_question_is_refused_in_time_or_gets_an_answer_that_has_become_known(monkeypatch):
    monkeypatch.setattr(question_queue, "KNOWN_S", 0.001)

    async def story():
        queue, running, known = QuestionQueue(Load()), Endless(), [None, None, "known"]
        first = ask(queue, running, Asker())
        with pytest.raises(Refusal) as refusal:
            await ask(queue, pytest.fail, Asker(answer_s=0.01))
        assert (refusal.value.status, refusal.value.retry_s) == (503, 5)
        assert await ask(queue, pytest.fail, Asker(), known=lambda: known.pop(0)) == "known"
        running.finish.set()
        await first

    asyncio.run(story())


def test_a_late_question_may_be_repeated_unless_it_is_too_expensive_itself():
    assert Asker(answer_s=90, held_s=21).late().status == 503
    assert isinstance(Asker(answer_s=90, held_s=40).late(), ScenarioError)


@pytest.mark.parametrize("waits_for_owner", [False, True])
def test_a_late_question_of_a_watcher_is_judged_by_its_time_in_the_lane(waits_for_owner, monkeypatch):
    monkeypatch.setattr(question_queue, "cpu_time", lambda: 0.0)  # it hardly gets the processor

    async def story():
        queue, watcher, owner = QuestionQueue(Load()), Endless(), Endless()
        askers = [Asker(is_owner=True, answer_s=0.06)] * waits_for_owner + [Asker(answer_s=0.06)]
        questions = [ask(queue, owner if asker.is_owner else watcher, asker) for asker in askers]
        try:
            await until(lambda: askers[0].held_s > 0.05)
            assert isinstance(askers[-1].late(), Refusal if waits_for_owner else ScenarioError)
        finally:
            owner.finish.set()
            watcher.finish.set()
        await asyncio.gather(*questions)

    asyncio.run(story())


def test_a_thread_that_never_reaches_a_checkpoint_is_reported():
    async def story():
        queue, started, release = QuestionQueue(Load()), threading.Event(), threading.Event()
        asker, leave = leaving(answer_s=0.04)
        question = ask(queue, lambda: started.set() or release.wait(PATIENCE_S), asker)
        await until(started.is_set)
        leave()
        await until(lambda: queue.hangs)
        release.set()
        assert question.exception().status == 503

    asyncio.run(story())


@pytest.mark.parametrize("budget", [None, 100])
def test_checkpoints_do_not_change_a_run(budget, monkeypatch):
    monkeypatch.setattr("engine.run.run._SLICE", 7)
    plain, sliced = (Run(load_scenario(scenario()), judged=False) for _ in range(2))
    checked_at = []
    with checking(lambda: checked_at.append(sliced.events)):
        is_done = sliced.advance(10, budget)
    assert is_done == plain.advance(10, budget) == (budget is None)
    assert (sliced.now, sliced.events, sliced.digest) == (plain.now, plain.events, plain.digest)
    assert max(b - a for a, b in pairwise(checked_at)) < 14
