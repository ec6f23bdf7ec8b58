"""Handles the requests of viewers: checks their permissions and limits, carries them out, and replies."""

from collections.abc import Awaitable
from functools import partial
from typing import Any

from backend.live.control import edits
from backend.live.control.share_links import link_to_current_moment
from backend.live.debugger.line_breakpoints import LineBreakpoints
from backend.live.debugger.search import find
from backend.live.previews.preview_queue import Previews
from backend.live.running import time_controls
from backend.live.running.actor import Action
from backend.live.running.session import MOST_WAITING, Session
from backend.live.streaming.viewer import Viewer
from backend.live.tracks import size_limits
from backend.live.tracks.track import Track
from backend.live.wire.classroom import Ask, ClosePoll, Follow, Lead, Look, Point, ReopenPoll, Vote
from backend.live.wire.connection import Done, ErrorMessage, More
from backend.live.wire.controls import (
    Breakpoints,
    Command,
    Compare,
    Delete,
    Find,
    Fork,
    Link,
    Linked,
    Pause,
    Play,
    Redo,
    Rename,
    Seek,
    Select,
    Show,
    Speed,
    Step,
    Switch,
    Undo,
    Until,
)
from backend.live.wire.previews import Preview
from backend.live.wire.unions import WATCHERS_MAY
from engine.core.errors import ScenarioError
from engine.scenario.scenario import load_event, load_variants

ABOUT_MOMENT = (Command, Find, Fork, Link, Redo, Step, Switch, Undo, Until)
"""These requests refer to the moment shown, so they wait until a replay has reached that moment."""
TAKE_OVER = (Command, Find, Fork, Pause, Play, Redo, Seek, Speed, Step, Switch, Undo, Until)
"""With these requests the owner takes over, so the run stops hurrying through its start-up."""


def post(session: Session, track: Track, viewer: Viewer, message: Any) -> None:
    """Queue a viewer's request for the session's task, unless too many of that viewer's requests are waiting.

    Of several queued seeks, only the latest is carried out. The same holds for searches, which may take seconds each.
    Previews have a queue of their own.
    """
    if isinstance(message, Preview):
        session.previews = session.previews or Previews(session)
        session.previews.request(track, viewer, message)
        return
    ref = getattr(message, "ref", None)
    if viewer.waiting_requests >= MOST_WAITING:
        allowed = f"at most {MOST_WAITING} requests that the session has yet to carry out"
        error = ScenarioError(message.type, viewer.waiting_requests, allowed, "too many requests are waiting")
        viewer.send(ErrorMessage(ref=ref, **error.as_dict()))
        return
    action: Action = partial(handle, session, track, viewer, message)
    if viewer.role != "owner" and not isinstance(message, WATCHERS_MAY):
        # The refusal keeps its place among the replies, but not the request, which may need a megabyte of memory.
        error = ScenarioError(message.type, viewer.role, "the session's owner", "only the owner can do that")
        action = partial(viewer.send, ErrorMessage(ref=ref, **error.as_dict()))
    elif isinstance(message, Seek):
        session.latest_seek = message
    elif isinstance(message, Find):
        session.latest_find = message

    def begin() -> Awaitable[None] | None:
        viewer.waiting_requests -= 1
        return action()

    viewer.waiting_requests += 1
    session.post_for(viewer, begin)


async def handle(session: Session, track: Track, viewer: Viewer, message: Any) -> None:  # noqa: C901
    """Carry out a viewer's WebSocket request, or send the viewer an error message. Call this in the session's task.

    The request is postponed if it must wait for a replay, and is otherwise dispatched by its type. `track` is the run to
    which the viewer's socket is connected.
    """
    ref = getattr(message, "ref", None)

    def done(index: int) -> None:
        """Confirm the request to the viewer. `index` is the position in the scenario's events that it affected."""
        viewer.send(Done(ref=message.ref, index=index))

    try:
        session.check(message)
        if isinstance(message, Vote) and track is not session.main:
            raise ScenarioError("vote", track.id, f"on the socket of {session.id}", "a person has one vote")
        # A request in TAKE_OVER shows that the owner is in control, so the automatic fast start-up ends.
        if isinstance(message, TAKE_OVER):
            session.stop_hurrying()
        # A request that refers to the moment shown is queued during a replay, and handled again afterwards.
        is_seek = isinstance(message, Seek)
        if (is_seek or isinstance(message, ABOUT_MOMENT)) and session.must_wait(seeks=is_seek):
            if not session.wait(lambda: handle(session, track, viewer, message)):
                problem = "too many requests are waiting for the replay"
                raise ScenarioError(
                    message.type, session.run.now, "another attempt when the replay has finished", problem
                )
            return
        # A request that may move the run clears the flag which says that it is paused at a line breakpoint.
        if isinstance(message, TAKE_OVER) and not isinstance(message, Pause | Speed):
            session.playback.at_breakpoint = False
        if (
            isinstance(message, TAKE_OVER)
            and not isinstance(message, Command | Speed)
            and session.breakpoints
        ):
            # The run may take another course, so the search ahead for line breakpoints must start again.
            session.breakpoints.forget_course()
        match message:
            case Breakpoints(lines=lines):
                session.breakpoints = LineBreakpoints(session, viewer, message) if lines else None
            case Play() | Pause():
                time_controls.play(session, isinstance(message, Play))
            case Until():
                time_controls.play(session, until=message)
            case Speed(value=speed):
                session.playback.set_speed(speed)
                session.send_state()
            case Seek(t=t):
                # Skip this seek if a later seek is already queued.
                if session.latest_seek in (None, message):
                    await time_controls.seek(session, t)
            case Step(what=what, back=back):
                await time_controls.step(session, what, back)
            case Find() if session.latest_find and session.latest_find is not message:
                problem = "a later search has replaced this search"
                raise ScenarioError("find", message.ref, "one search at a time", problem)
            case Find():
                await find(session, message)
                done(len(session.main.present.scenario.events))
            case Command(event=event, seq=seq):
                _check_limits(session, event)
                done(await edits.command(session, event, seq))
            case Fork():
                done(await edits.fork(session))
            case Undo():
                await edits.undo(session, done)
            case Redo():
                await edits.redo(session, done)
            case Switch(branch=branch):
                await edits.switch(session, branch, done)
            case Rename(branch=branch, name=name):
                edits.rename(session, branch, name)
            case Delete(branch=branch):
                edits.delete(session, branch)
            case Compare(runs=runs):
                await edits.compare(session, load_variants(runs, session.run.scenario.topology))
                done(len(session.main.present.scenario.events))
            case Select(node=node, channel=channel):
                track.broadcast.select(viewer, node, channel)
            case Show(
                messages=names, losses=losses, totals=totals, tint=tint, towards=towards, entries=entries
            ):
                track.broadcast.show(viewer, names, losses)
                viewer.totals, viewer.tint = totals, tint
                viewer.towards, viewer.entries = towards, entries
                track.broadcast.meter.send(viewer)
                track.broadcast.emit_routes(only=viewer)
            case More():
                viewer.deferred.ask()
            case Point(x=x, y=y, node=node):
                session.audience.point(viewer, x, y, node)
            case Link():
                first_command, present_s = track.shared.first_command, session.main.present.now
                compared = session.main.of_compared_runs
                viewer.send(
                    Linked(fragment=link_to_current_moment(session.run, first_command, present_s, compared))
                )
            case Look(box=box, pane=pane, selected=selected, lesson=lesson):
                session.audience.look(viewer, box, pane=pane, selected=selected, lesson=lesson)
            case Follow(value=follows):
                session.audience.follow(viewer, follows)
            case Lead(session=other):
                # A request that was delayed until after the owner's return would send the watchers round in a cycle.
                if ref is None or viewer is session.audience.latest_owner:
                    session.audience.lead(other)
                if ref is not None:
                    done(len(session.main.present.scenario.events))
            case Ask():
                session.audience.polls.ask(message)
            case ReopenPoll():
                session.audience.polls.reopen(message)
            case Vote():
                session.audience.polls.vote(viewer, message)
            case ClosePoll(forget=forget):
                session.audience.polls.close(forget)
    except ScenarioError as error:
        viewer.send(ErrorMessage(ref=ref, **error.as_dict()))


def _check_limits(session: Session, event: dict[str, Any]) -> None:
    """Raise ScenarioError if a command has a time of its own, or would exceed the limit on events or nodes."""
    if "t" in event:
        raise ScenarioError("event.t", event["t"], "no time: a command takes effect now", "not allowed here")
    event_count, node_count = len(session.run.scenario.events), len(session.run.network.ids)
    most_events = session.settings.max_events
    most_nodes = size_limits.most_nodes(session.run.protocol, session.settings)
    if event_count >= most_events:
        raise ScenarioError("event", event_count, f"at most {most_events:,} events", "the document is full")
    # The command gets a placeholder time so that it can be parsed.
    if node_count + load_event({**event, "t": 0.0}).new_nodes > most_nodes:
        raise ScenarioError(
            "event", event["do"], f"at most {most_nodes:,} nodes", "too many nodes would join"
        )
