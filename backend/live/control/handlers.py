"""Carries out each type of request that `dispatch` has accepted. A handler refuses by raising ScenarioError."""

from functools import partial, singledispatch
from typing import Any, NamedTuple

from backend.live.control import edits
from backend.live.control.share_links import link_to_current_moment
from backend.live.debugger.line_breakpoints import LineBreakpoints
from backend.live.debugger.search import find
from backend.live.running import time_controls
from backend.live.running.session import Session
from backend.live.streaming.viewer import Viewer
from backend.live.tracks import size_limits
from backend.live.tracks.track import Track
from backend.live.wire.classroom import Ask, ClosePoll, Follow, Lead, Look, Point, ReopenPoll, Vote
from backend.live.wire.connection import Done, More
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
from engine.core.errors import ScenarioError
from engine.scenario.scenario import load_event, load_variants


class Sender(NamedTuple):
    """The viewer who has sent a request, with the session and the run to which the viewer's socket is connected."""

    session: Session
    track: Track
    viewer: Viewer

    def done(self, ref: int, index: int | None = None) -> None:
        """Confirm a request. `index` is the position in the scenario's events that it affected, by default their end."""
        if index is None:
            index = len(self.session.main.present.scenario.events)
        self.viewer.send(Done(ref=ref, index=index))


@singledispatch
async def carry_out(message: object, sender: Sender) -> None:
    """Call the handler that is registered for the message's type. A repeated `Hello` has none, and is ignored."""


# --- time


@carry_out.register
async def _play(message: Play | Pause, sender: Sender) -> None:
    time_controls.play(sender.session, isinstance(message, Play))


@carry_out.register
async def _until(message: Until, sender: Sender) -> None:
    time_controls.play(sender.session, until=message)


@carry_out.register
async def _speed(message: Speed, sender: Sender) -> None:
    sender.session.playback.set_speed(message.value)
    sender.session.send_state()


@carry_out.register
async def _seek(message: Seek, sender: Sender) -> None:
    # Skip this seek if a later seek is already queued.
    if sender.session.latest_seek in (None, message):
        await time_controls.seek(sender.session, message.t)


@carry_out.register
async def _step(message: Step, sender: Sender) -> None:
    await time_controls.step(sender.session, message.what, message.back)


@carry_out.register
async def _find(message: Find, sender: Sender) -> None:
    session = sender.session
    if session.latest_find and session.latest_find is not message:
        raise ScenarioError(
            "find", message.ref, "one search at a time", "a later search has replaced this search"
        )
    await find(session, message)
    sender.done(message.ref)


@carry_out.register
async def _breakpoints(message: Breakpoints, sender: Sender) -> None:
    session = sender.session
    session.breakpoints = LineBreakpoints(session, sender.viewer, message) if message.lines else None


# --- the scenario and its branches


@carry_out.register
async def _command(message: Command, sender: Sender) -> None:
    _check_limits(sender.session, message.event)
    sender.done(message.ref, await edits.command(sender.session, message.event, message.seq))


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


@carry_out.register
async def _fork(message: Fork, sender: Sender) -> None:
    sender.done(message.ref, await edits.fork(sender.session))


@carry_out.register
async def _undo(message: Undo, sender: Sender) -> None:
    await edits.undo(sender.session, partial(sender.done, message.ref))


@carry_out.register
async def _redo(message: Redo, sender: Sender) -> None:
    await edits.redo(sender.session, partial(sender.done, message.ref))


@carry_out.register
async def _switch(message: Switch, sender: Sender) -> None:
    await edits.switch(sender.session, message.branch, partial(sender.done, message.ref))


@carry_out.register
async def _rename(message: Rename, sender: Sender) -> None:
    edits.rename(sender.session, message.branch, message.name)


@carry_out.register
async def _delete(message: Delete, sender: Sender) -> None:
    edits.delete(sender.session, message.branch)


@carry_out.register
async def _compare(message: Compare, sender: Sender) -> None:
    session = sender.session
    await edits.compare(session, load_variants(message.runs, session.run.scenario.topology))
    sender.done(message.ref)


@carry_out.register
async def _link(message: Link, sender: Sender) -> None:
    session = sender.session
    first_command, present_s = sender.track.shared.first_command, session.main.present.now
    fragment = link_to_current_moment(session.run, first_command, present_s, session.main.of_compared_runs)
    sender.viewer.send(Linked(fragment=fragment))


# --- what one viewer sees


@carry_out.register
async def _select(message: Select, sender: Sender) -> None:
    sender.track.broadcast.select(sender.viewer, message.node, message.channel)


@carry_out.register
async def _show(message: Show, sender: Sender) -> None:
    broadcast, viewer = sender.track.broadcast, sender.viewer
    broadcast.show(viewer, message.messages, message.losses)
    viewer.totals, viewer.tint = message.totals, message.tint
    viewer.towards, viewer.entries = message.towards, message.entries
    broadcast.meter.send(viewer)
    broadcast.emit_routes(only=viewer)


@carry_out.register
async def _more(message: More, sender: Sender) -> None:
    sender.viewer.deferred.ask()


# --- the audience


@carry_out.register
async def _point(message: Point, sender: Sender) -> None:
    sender.session.audience.point(sender.viewer, message.x, message.y, message.node)


@carry_out.register
async def _look(message: Look, sender: Sender) -> None:
    sender.session.audience.look(
        sender.viewer, message.box, pane=message.pane, selected=message.selected, lesson=message.lesson
    )


@carry_out.register
async def _follow(message: Follow, sender: Sender) -> None:
    sender.session.audience.follow(sender.viewer, message.value)


@carry_out.register
async def _lead(message: Lead, sender: Sender) -> None:
    audience = sender.session.audience
    # A request that was delayed until after the owner's return would send the watchers round in a cycle.
    if message.ref is None or sender.viewer is audience.latest_owner:
        audience.lead(message.session)
    if message.ref is not None:
        sender.done(message.ref)


@carry_out.register
async def _ask(message: Ask, sender: Sender) -> None:
    sender.session.audience.polls.ask(message)


@carry_out.register
async def _reopen_poll(message: ReopenPoll, sender: Sender) -> None:
    sender.session.audience.polls.reopen(message)


@carry_out.register
async def _vote(message: Vote, sender: Sender) -> None:
    sender.session.audience.polls.vote(sender.viewer, message)


@carry_out.register
async def _close_poll(message: ClosePoll, sender: Sender) -> None:
    sender.session.audience.polls.close(message.forget)
