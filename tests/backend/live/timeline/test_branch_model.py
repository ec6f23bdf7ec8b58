"""Compares a session's branches with a plain model, after random commands, changes of branch and visits to the disk."""

import asyncio
from contextlib import closing
from dataclasses import dataclass
from functools import cache
from itertools import takewhile

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from backend.live.autosave.saving import Saving
from backend.live.control import edits
from backend.live.hosting.session_builder import SessionBuilder
from backend.live.playback.clock import Load
from backend.live.running import time_controls
from backend.live.streaming.branches_message import branches_message
from backend.live.timeline import branches, stored_branches
from backend.live.timeline.branches import Branch, Branches
from backend.live.timeline.session_start import Start
from backend.live.timeline.snapshot_cache import Prepared
from backend.storage.store import Store
from engine.commands.note import Note
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import settings_for

RING = {
    "version": 1,
    "topology": {"kind": "ring", "n": 3},
    "protocol": {"name": "flooding"},
    "duration_s": 60,
}
# With so few commands, branches that have diverged often get equal commands at equal times.
COMMANDS = {
    "p": {"do": "publish", "node": "0", "channel": "c"},
    "f": {"do": "fail-node", "node": "1"},
    "s": {"do": "subscribe", "node": "2", "channel": "c"},
}
LETTERS = {command["do"]: letter for letter, command in COMMANDS.items()}
letters = st.sampled_from(list(COMMANDS))


def spelled(scenario):
    return tuple((event.t, LETTERS[event.do]) for event in scenario.events)


def shared(a, b):
    return len(list(takewhile(lambda pair: pair[0] == pair[1], zip(a, b, strict=False))))


@cache
def fresh_digest(events, t):
    run = Run(load_scenario(RING | {"events": [COMMANDS[letter] | {"t": at} for at, letter in events]}))
    run.advance(t)
    return run.digest


@dataclass(eq=False)
class Line:
    """The model of a branch: its (time, letter) pairs and its end. It began with `own` commands, as a fork of `before`."""

    events: tuple
    t: float
    own: int = 0
    before: Line | None = None
    name: str = ""

    def contains(self, other):
        later = self.events[len(other.events) :]
        return self.events[: len(other.events)] == other.events and other.t <= (
            later[0][0] if later else self.t
        )


class Machine(RuleBasedStateMachine):
    """The model never drops a branch. It takes only the ids from the session."""

    def __init__(self, builder, saving):
        super().__init__()
        self.builder, self.saving, self.runner = builder, saving, asyncio.Runner()
        self.begin(builder.build("id", "token", load_scenario(RING), Start(), None))
        self.line, self.lines, self.undone = Line((), 0.0), {}, []
        self.enter(self.line)

    def teardown(self):
        self.runner.close()

    def begin(self, building):
        self.session = self.runner.run(building)
        self.session.record.saving = self.saving
        self.do(self.saving.everything(self.session.record))

    def do(self, request):
        """Carry out a request, and finish the replay or step that it has begun."""
        self.runner.run(request)
        while self.session.playback.goal is not None:
            self.session.play_slice()

    def enter(self, line):
        self.line = self.lines[self.session.main.branches.current.id] = line

    def go(self, request, line):
        """Change to another branch. Viewers keep as many events as the answer says."""
        answers = []
        self.do(request(answers.append))
        assert answers == [shared(self.line.events, line.events)]
        self.enter(line)

    def listed(self):
        return [branch.id for branch in self.session.main.branches.others]

    @initialize()
    def leave_the_start(self):
        self.wait()

    @rule()
    def wait(self):
        self.do(time_controls.step(self.session, "second", back=False))
        self.line.t += 1

    @rule(letter=letters)
    def command(self, letter):
        self.do(edits.command(self.session, COMMANDS[letter]))
        self.line.events += ((self.line.t, letter),)
        self.undone = []

    @precondition(lambda self: self.line.t > 0)
    @rule(t=st.integers(0, 2), first=st.none() | letters, more=st.lists(letters, max_size=3))
    def branch(self, t, first, more):
        """Rewind, fork with or without a command, and give a further command every second."""
        t = min(t, self.line.t - 1)
        self.do(time_controls.seek(self.session, t))
        events = tuple(event for event in self.line.events if event[0] <= t)
        self.do(edits.command(self.session, COMMANDS[first]) if first else edits.fork(self.session))
        events += ((t, first),) if first else ()
        self.enter(Line(events, t, len(events), self.line))
        self.undone = []
        for letter in more:
            self.wait()
            self.command(letter)

    @precondition(lambda self: self.line.t > 0)
    @rule(share=st.sampled_from([0, 0.5, 0.9]))
    def look_back(self, share):
        t = share * self.line.t
        self.do(time_controls.seek(self.session, t))
        assert self.session.run.digest == fresh_digest(self.line.events, t)
        self.do(time_controls.seek(self.session, None))

    @precondition(lambda self: len(self.line.events) > self.line.own or self.line.before)
    @rule()
    def undo(self):
        line, target = self.line, self.line.before
        if len(line.events) > line.own:
            target = Line(line.events[:-1], line.events[-1][0], line.own, line.before)
        self.go(lambda done: edits.undo(self.session, done), target)
        self.undone.append(line)

    @precondition(lambda self: self.undone)
    @rule()
    def redo(self):
        self.go(lambda done: edits.redo(self.session, done), self.undone.pop())

    @rule(k=st.integers(0, 9))
    def switch(self, k):
        ids = [*self.listed(), self.session.main.branches.current.id]
        id = ids[k % len(ids)]
        self.go(lambda done: edits.switch(self.session, id, done), self.lines[id])
        self.undone = []

    @rule(name=st.sampled_from(["a", "b"]))
    def rename(self, name):
        edits.rename(self.session, self.session.main.branches.current.id, name)
        self.line.name = name

    @rule(snapshot=st.booleans())
    def store_and_restore(self, snapshot):
        self.runner.run(self.saving.park(self.session.record, snapshot))
        self.begin(self.builder.revive(self.saving.store.load("id")))

    @invariant()
    def the_run_is_that_of_the_current_branch(self):
        run, line = self.session.run, self.line
        assert (spelled(run.scenario), run.now) == (line.events, line.t)
        assert run.digest == fresh_digest(line.events, line.t)
        assert self.session.main.branches.current.name == line.name

    @invariant()
    def every_other_branch_is_as_it_was_left(self):
        kept = self.session.main.branches
        described = branches_message(kept, self.session.run).others
        for branch, message in zip(kept.others, described, strict=True):
            line = self.lines[branch.id]
            assert line is not self.line
            assert (spelled(branch.scenario), branch.t, branch.name) == (line.events, line.t, line.name)
            only_there = len(message.only_there.events) + message.only_there.more
            assert only_there == len(line.events) - shared(line.events, self.line.events)
            replay = self.session.snapshots.run_towards(branch.scenario, branch.t)
            replay.advance(branch.t)
            assert replay.digest == fresh_digest(line.events, line.t)

    @invariant()
    def no_branch_is_lost(self):
        kept = [self.line, *(self.lines[id] for id in self.listed())]
        for line in self.lines.values():
            assert line in kept if line.name else any(other.contains(line) for other in kept)


@pytest.fixture
def new_machine(tmp_path):
    limits = settings_for(tmp_path)
    builder = SessionBuilder(limits, Load(), Prepared(tmp_path, 0), lambda: 0.0)
    with closing(Store(limits.data)) as store, closing(Saving(store)) as saving:
        yield lambda: Machine(builder, saving)


@pytest.fixture
def machine(new_machine):
    made = new_machine()
    made.wait()
    yield made
    made.teardown()


def check(machine):
    machine.the_run_is_that_of_the_current_branch()
    machine.every_other_branch_is_as_it_was_left()
    machine.no_branch_is_lost()


@pytest.mark.slow
def test_every_branch_agrees_with_a_plain_model_across_restarts(new_machine):
    run_state_machine_as_test(new_machine, settings=settings(max_examples=20, stateful_step_count=25))


@pytest.mark.slow
def test_restored_branches_that_differ_only_in_their_first_command_stay_apart(machine):
    for first in "pfs":
        machine.branch(0, None, first + "sp")
        machine.rename(first)
    for _ in range(2):
        machine.store_and_restore(snapshot=True)
        for _ in machine.listed():
            machine.switch(0)
            check(machine)


def test_a_switch_to_the_current_branch_keeps_its_latest_commands(machine):
    machine.rename("a")
    machine.command("f")
    machine.switch(0)
    check(machine)


@pytest.mark.parametrize("name", ["", "kept"])
def test_a_branch_beyond_the_limit_is_refused_until_another_is_deleted(machine, monkeypatch, name):
    monkeypatch.setattr(branches, "MAX_BRANCHES", 2)
    for first in "pf":
        machine.rename(name)
        machine.branch(0.5, first, "s")
    assert len(machine.listed()) == 2
    for attempt in (
        lambda: machine.branch(0.5, "s", ""),
        lambda: machine.branch(0.5, None, ""),
        machine.undo,
    ):
        with pytest.raises(ScenarioError, match="delete a branch"):
            attempt()
        machine.do(time_controls.seek(machine.session, None))
        check(machine)
    machine.switch(0)
    deleted = machine.listed()[0]
    edits.delete(machine.session, deleted)
    del machine.lines[deleted]
    machine.branch(0.5, "s", "")
    machine.store_and_restore(snapshot=False)
    check(machine)


def test_branches_are_stored_whole_and_too_many_commands_are_refused(monkeypatch):
    empty = load_scenario(RING)
    long = empty.model_copy(update={"events": (Note.at(0.0, text="x"),) * 6_000})
    kept, restored = Branches(Branch(long, 1, 0, name="long")), Branches(Branch(empty, 0, 0))
    with monkeypatch.context() as patch:
        patch.setattr(branches, "MAX_UNSHARED", 5_999)
        with pytest.raises(ScenarioError, match="delete a branch"):
            kept.fork(empty, 0)
    assert (kept.current.name, kept.others) == ("long", [])
    kept.fork(empty, 0)
    stored_branches.restore(restored, stored_branches.store(kept))
    assert [(branch.name, len(branch.scenario.events)) for branch in restored.others] == [("long", 6_000)]


def test_the_redo_stack_does_not_keep_a_branch_from_starting(monkeypatch):
    monkeypatch.setattr(branches, "MAX_UNSHARED", 10)
    empty = load_scenario(RING)
    kept = Branches(Branch(empty.model_copy(update={"events": (Note.at(1.0, text="x"),) * 5}), 1, 0))
    for _ in range(3):
        kept.undo(kept.current.without_latest())
    kept.fork(empty, 0)
    assert ([len(branch.scenario.events) for branch in kept.others], kept.undone) == ([5], [])
