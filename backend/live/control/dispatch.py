"""Handles the requests of viewers: checks their permissions, queues them, and passes them to `handlers`."""

from collections.abc import Awaitable
from functools import partial
from typing import Any

from backend.live.control.handlers import Sender, carry_out
from backend.live.previews.preview_queue import Previews
from backend.live.running.actor import Action
from backend.live.running.session import MOST_WAITING, Session
from backend.live.streaming.viewer import Viewer
from backend.live.tracks.track import Track
from backend.live.wire.classroom import Vote
from backend.live.wire.connection import ErrorMessage
from backend.live.wire.controls import (
    Command,
    Find,
    Fork,
    Link,
    Pause,
    Play,
    Redo,
    Seek,
    Speed,
    Step,
    Switch,
    Undo,
    Until,
)
from backend.live.wire.previews import Preview
from backend.live.wire.unions import WATCHERS_MAY
from engine.core.errors import ScenarioError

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


async def handle(session: Session, track: Track, viewer: Viewer, message: Any) -> None:
    """Carry out a viewer's WebSocket request, or send the viewer an error message. Call this in the session's task.

    The request is postponed if it must wait for a replay, and is otherwise dispatched by its type. `track` is the run to
    which the viewer's socket is connected.
    """
    try:
        session.check(message)
        if isinstance(message, Vote) and track is not session.main:
            raise ScenarioError("vote", track.id, f"on the socket of {session.id}", "a person has one vote")
        # A request in TAKE_OVER shows that the owner is in control, so the automatic fast start-up ends.
        if isinstance(message, TAKE_OVER):
            session.stop_hurrying()
        is_seek = isinstance(message, Seek)
        if (is_seek or isinstance(message, ABOUT_MOMENT)) and session.must_wait(seeks=is_seek):
            _postpone(session, track, viewer, message)
            return
        if isinstance(message, TAKE_OVER):
            _leave_breakpoint(session, message)
        await carry_out(message, Sender(session, track, viewer))
    except ScenarioError as error:
        viewer.send(ErrorMessage(ref=getattr(message, "ref", None), **error.as_dict()))


def _postpone(session: Session, track: Track, viewer: Viewer, message: Any) -> None:
    """Queue a request during a replay, to handle it again afterwards. Raises ScenarioError if the queue is full."""
    if not session.wait(lambda: handle(session, track, viewer, message)):
        problem = "too many requests are waiting for the replay"
        raise ScenarioError(
            message.type, session.run.now, "another attempt when the replay has finished", problem
        )


def _leave_breakpoint(session: Session, message: Any) -> None:
    """Forget what a request of TAKE_OVER makes obsolete about line breakpoints."""
    # A request that may move the run clears the flag which says that it is paused at a line breakpoint.
    if not isinstance(message, Pause | Speed):
        session.playback.at_breakpoint = False
    # The run may take another course, so the search ahead for line breakpoints must start again.
    if not isinstance(message, Command | Speed) and session.breakpoints:
        session.breakpoints.forget_course()
