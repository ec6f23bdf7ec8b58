"""Tests the playback state machine: its table of transitions, and sequences of requests without a server."""

import asyncio
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from backend.live.control.dispatch import handle, post
from backend.live.playback.state_machine import REPLAYS, TRANSITIONS, WITH_GOAL, Playback, State, Trigger
from backend.live.running.session import Session
from backend.live.streaming.viewer import Viewer
from backend.live.timeline.session_start import Start
from backend.live.wire.connection import Close
from backend.live.wire.controls import (
    Command,
    Delete,
    Fork,
    Pause,
    Play,
    Redo,
    Seek,
    Select,
    Show,
    Speed,
    Step,
    Switch,
    Undo,
)
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import as_document, load_scenario
from tests.backend.support import scenario, settings_for

ILLEGAL = [(state, trigger) for state in State for trigger in Trigger if trigger not in TRANSITIONS[state]]


def playback(goal: float | None = None, play: bool = False, t: float = 0.0) -> Playback:
    """Return the state machine of a session of 100 virtual seconds, which pauses after 10 s without a viewer."""
    return Playback(0.0, t, end_s=100.0, pause_s=10.0, speed=2.0, goal=goal, play=play)


def sound(machine: Playback) -> bool:
    """Whether the state machine has a goal exactly if its state needs a goal."""
    return (machine.goal is not None) == (machine.state in WITH_GOAL)


def test_a_program_can_assign_and_clear_the_problem() -> None:
    machine = playback()
    machine.problem = "the disk is full"
    assert (machine.problem, machine.stop.text) == ("the disk is full", "The disk is full.")
    machine.problem = ""
    assert (machine.problem, machine.stop) == ("", None)


@pytest.mark.parametrize(("reached_s", "is_held"), [(2.0, False), (1.7, False), (1.5, True), (0.2, True)])
def test_a_holder_stops_only_a_run_that_has_fallen_behind(reached_s: float, is_held: bool) -> None:
    machine = playback(play=True)
    machine.enter()
    machine.pace.mark(0.0, 0.0)
    machine.pace.mark(1.0, reached_s)  # at speed 2
    assert machine.target(1.0, reached_s) is not None
    machine.hold("owner", True)
    machine.pace.mark(1.05, reached_s if is_held else reached_s + 0.1)
    assert (machine.target(1.05, reached_s) is None) == is_held
    machine.hold("somebody else", False)
    assert machine.is_held == is_held
    machine.hold("owner", False)
    if is_held:  # the run does not make up for the wait
        assert [machine.target(wall, reached_s) for wall in (9.0, 9.1)] == [
            reached_s,
            round(reached_s + 0.2, 4),
        ]


def test_every_playback_state_can_be_reached_and_left() -> None:
    assert TRANSITIONS.keys() == set(State)
    for state in State:
        others = {
            after for before, row in TRANSITIONS.items() if before is not state for after in row.values()
        }
        assert state in others
        assert set(TRANSITIONS[state].values()) - {state}


@pytest.mark.parametrize(("state", "trigger"), ILLEGAL, ids=lambda x: x.name)
def test_an_illegal_trigger_is_refused_and_changes_nothing(state: State, trigger: Trigger) -> None:
    machine = playback()
    machine.state = state
    machine.goal = 5.0 if state in WITH_GOAL else None
    with pytest.raises(ScenarioError) as caught:
        machine.fire(trigger, goal=7.0)
    assert caught.value.problem
    assert caught.value.allowed
    assert (machine.state, machine.goal) == (state, 5.0 if state in WITH_GOAL else None)


def test_a_run_starts_with_its_first_viewer_and_pauses_after_the_last_has_left() -> None:
    machine = playback(play=True)
    assert (machine.state, machine.target(5.0, 0.0)) == (State.READY, None)
    machine.enter()
    assert machine.target(6.0, 0.0) == 0.0
    assert machine.target(6.1, 0.0) == pytest.approx(0.2)
    machine.leave(7.0)
    assert machine.target(16.0, 1.0) is not None
    assert machine.target(17.5, 1.0) is None
    assert machine.state is State.PAUSED


def test_a_replay_is_suspended_while_the_session_has_no_viewer() -> None:
    machine = playback(goal=50.0)
    assert machine.target(9.0, 0.0) == 50.0
    assert machine.target(11.0, 20.0) is None
    machine.enter()
    assert machine.target(11.0, 20.0) == 50.0
    machine.reached(50.0)
    assert (machine.state, machine.target(11.0, 50.0)) == (State.PAUSED, None)


@pytest.mark.parametrize(("watched", "after"), [(True, State.PLAYING), (False, State.READY)])
def test_the_run_continues_after_a_replay_only_if_it_has_a_viewer(watched: bool, after: State) -> None:
    machine = playback(goal=50.0, play=True)
    if watched:
        machine.enter()
    machine.reached(50.0)
    assert machine.state is after


def test_an_undo_in_a_running_session_keeps_it_running_unless_paused() -> None:
    machine = playback(play=True)
    machine.enter()
    machine.fire(Trigger.SWITCH, goal=3.0)
    assert (machine.state, machine.playing, machine.target(1.0, 0.0)) == (State.CATCHING_UP, True, 3.0)
    machine.fire(Trigger.PAUSE)
    machine.reached(3.0)
    assert machine.state is State.PAUSED


def test_returning_from_the_past_restores_the_speed_and_running_state() -> None:
    machine = playback(play=True, t=50.0)
    machine.enter()
    machine.look_back(20.0, 50.0)
    assert (machine.state, machine.goal, machine.latest) == (State.REPLAYING, 20.0, 50.0)
    machine.reached(20.0)
    assert machine.state is State.PAUSED
    machine.set_speed(0.5)
    machine.fire(Trigger.PLAY)
    machine.look_back(10.0, 50.0)
    machine.look_up(50.0)
    assert (machine.state, machine.pace.speed, machine.latest) == (State.PLAYING, 2.0, 100.0)


def test_seeking_is_refused_during_the_initial_replay() -> None:
    machine = playback(goal=50.0)
    with pytest.raises(ScenarioError, match="replayed"):
        machine.look_back(10.0, 20.0)
    assert machine.present is None


def test_a_session_ends_at_its_limit_of_virtual_time() -> None:
    machine = playback(t=99.9)
    machine.enter()
    machine.fire(Trigger.STEP, goal=101.0)
    assert machine.target(0.0, 99.9) == 100.0
    machine.reached(100.0)
    assert machine.state is State.ENDED
    assert playback(t=100.0).state is State.ENDED


class Timeline:
    """A fake session whose run consists only of its virtual time."""

    def __init__(self, machine: Playback) -> None:
        self.machine, self.wall, self.t = machine, 0.0, 0.0

    def tick(self, seconds: float, slice_s: float) -> None:
        """Let `seconds` of wall time pass, and advance the run by at most `slice_s` towards its target."""
        self.wall += seconds
        target = self.machine.target(self.wall, self.t)
        if target is not None:
            assert self.t <= target <= self.machine.latest
            self.t = min(target, self.t + slice_s)
            if self.t == target:
                self.machine.reached(self.t)

    def fire(self, trigger: Trigger, goal: float) -> None:
        """Apply a viewer's trigger as a session would, and assert that an illegal trigger is refused."""
        before = self.machine.state
        if trigger not in TRANSITIONS[before]:
            with pytest.raises(ScenarioError):
                self.machine.fire(trigger)
            return
        if trigger is Trigger.STEP:
            self.machine.fire(trigger, goal=self.t + goal)
        elif trigger is Trigger.SWITCH:
            self.look_up()
            self.t = goal * self.t / 200
            self.machine.fire(trigger, goal=2 * self.t)
        elif trigger is Trigger.SEEK:
            self.seek(goal)
        else:
            self.machine.fire(trigger)

    def seek(self, share: float) -> None:
        """Seek to `share` percent of the present time."""
        now = self.t if self.machine.present is None else self.machine.present.t
        try:
            self.machine.look_back(share * now / 100, now)
        except ScenarioError:  # the first replay has yet to show what the present is
            assert self.machine.replaying
        else:
            self.t = min(self.t, share * now / 200)

    def look_up(self) -> None:
        """Return to the present, if the past is shown."""
        if self.machine.present is not None:
            self.t = self.machine.present.t
            self.machine.look_up(self.t)


BY_VIEWERS = [Trigger.PLAY, Trigger.PAUSE, Trigger.STEP, Trigger.COMMAND, Trigger.SWITCH, Trigger.SEEK]
DOINGS = st.one_of(
    st.tuples(st.sampled_from(BY_VIEWERS), st.floats(0.0, 100.0)),
    st.tuples(st.sampled_from(["enter", "leave", "look up"]), st.just(0.0)),
    st.tuples(st.floats(0.0, 20.0), st.floats(0.1, 100.0)),
)


@given(st.lists(DOINGS, max_size=60), st.none() | st.floats(0.0, 100.0), st.booleans())
def test_random_triggers_keep_the_invariants_of_the_state_machine(
    doings: list[Any], goal: float | None, play: bool
) -> None:
    machine = playback(goal, play)
    run = Timeline(machine)
    for what, number in doings:
        if isinstance(what, Trigger):
            run.fire(what, number)
        elif isinstance(what, float):
            run.tick(what, number)
        elif what == "look up":
            run.look_up()
        elif what == "enter":
            machine.enter()
        elif machine.viewers:
            machine.leave(run.wall)
        assert sound(machine)
        assert not (machine.state is State.READY and machine.viewers), "somebody watches: it must play"
        assert machine.target(run.wall + 100.0, run.t) is None or machine.viewers, (
            "nothing is played for nobody"
        )


# --- the same with a real run


MESSAGES = st.sampled_from(
    [
        Play(type="play"),
        Pause(type="pause"),
        Speed(type="speed", value=100.0),
        Step(type="step", what="event"),
        Step(type="step", what="round"),
        Command(type="command", ref=1, event={"do": "fail-node", "node": "1"}),
        Command(type="command", ref=2, event={"do": "publish", "node": "2", "channel": "c"}),
        Command(type="command", ref=3, event={"do": "fail-node", "node": "nobody"}),
        Undo(type="undo", ref=4),
        Seek(type="seek", t=1.0),
        Seek(type="seek", t=None),
        Step(type="step", what="event", back=True),
        Step(type="step", what="second", back=True),
        Fork(type="fork", ref=5),
        Redo(type="redo", ref=6),
        Switch(type="switch", ref=7, branch=1),
        Delete(type="delete", branch=2),
        Select(type="select", node="2", channel=None),
        Show(type="show", messages=["BEACON"], losses=True),
    ]
)


class Nowhere:
    """A fake connection that discards everything it is sent."""

    async def send_text(self, data: str) -> None: ...
    async def send_bytes(self, data: bytes) -> None: ...
    async def close(self, code: int = 1000, reason: str | None = None) -> None: ...


@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(st.lists(MESSAGES, max_size=25), st.sampled_from([None, 3.0]), st.booleans())
def test_random_viewer_requests_never_crash_a_session(
    asked: list[Any], goal: float | None, play: bool
) -> None:
    async def story() -> None:
        run = Run(load_scenario(scenario(topology={"kind": "line", "n": 3}, events=[])), trace="none")
        limits = settings_for(Path("unused"), max_virtual_s=20.0)
        session = Session("id", "token", run, limits, Start(goal=goal, play=play))
        viewer = Viewer(Nowhere(), "owner", 20.0)
        pump = asyncio.create_task(viewer.pump())
        session.start()
        session.playback.enter()
        await session.call(lambda: session.join(viewer, session.main))
        for message in asked:
            session.post(lambda message=message: handle(session, session.main, viewer, message))  # type: ignore[misc]
            t, state = await session.call(lambda: (session.run.now, session.playback.state))
            assert sound(session.playback)
            assert state in REPLAYS or t <= 20.0
        assert not session.failed
        await session.stop("the story is over", Close.GOING_AWAY)
        await pump

    asyncio.run(story())


@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(st.lists(st.lists(MESSAGES, max_size=4), max_size=10), st.sampled_from([None, 3.0]))
def test_after_random_requests_a_side_by_side_run_equals_a_separate_run_of_its_scenario(bursts, goal):
    flooding = {"protocol": {"name": "flooding"}}

    def seen(session, track):
        """Return the main run's time and scenario, and the compared track's time and digest."""
        return session.run.now, as_document(session.run.scenario), track.run.now, track.run.digest

    async def story():
        document = scenario(compare=[flooding])
        run = Run(load_scenario(document), trace="none")
        session = Session(
            "id", "token", run, settings_for(Path("unused"), max_virtual_s=20.0), Start(goal=goal)
        )
        viewer = Viewer(Nowhere(), "owner", 20.0)
        session.start()
        session.playback.enter()
        for burst in bursts:
            for message in burst:
                post(session, session.main, viewer, message)
            t, document, shown, digest = await session.ask("id.1", lambda track: seen(session, track))
            alone = Run(load_scenario({**document, **flooding, "compare": []}))
            alone.advance(t)
            assert shown == t
            assert digest == alone.digest or t == 0.0  # the events at time 0 may not have run yet
        await session.stop("the story is over", Close.GOING_AWAY)

    asyncio.run(story())
