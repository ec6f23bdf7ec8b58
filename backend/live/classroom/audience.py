"""Shares the presenter's pointer, view and next session with the audience.

None of these is part of the scenario, and only the id of the next session is written to disk.
A phone that has lost its connection counts as a viewer for up to a minute, and twice if it reloads in that time.
"""

from typing import Any

from backend.live.classroom.polls import Polls
from backend.live.streaming.broadcast import Broadcast
from backend.live.streaming.viewer import Viewer
from backend.live.wire.classroom import Led, Looked, Pointed


class Audience:
    """The audience of one session: relays the presenter's pointer and view to the watchers, and has its polls."""

    def __init__(self, broadcast: Broadcast, led: Led | None) -> None:
        self._broadcast = broadcast
        self._looked = Looked(box=None)
        self.led = led
        self.latest_owner: Viewer | None = None  # the owner's connection that has joined last
        self.polls = Polls(broadcast)

    def join(self, viewer: Viewer) -> None:
        """Send a new viewer the current poll, and send a new watcher the presenter's view or next session."""
        if viewer.role == "owner":
            self.led, self.latest_owner = None, viewer  # the presenter is back
        else:
            viewer.send(self.led or self._looked)
            self.polls.recount()
        self.polls.send_to(viewer)

    def point(self, presenter: Viewer, x: float | None, y: float | None, node: str | None = None) -> None:
        """Show everybody else where the presenter points."""
        self._broadcast.send(Pointed(x=x, y=y, node=node), "pointed", but=presenter)

    def look(self, presenter: Viewer, box: list[float] | None, **view: Any) -> None:
        """Send the presenter's view to the other viewers, and keep it for later watchers. `view` has `Looked` fields."""
        self._looked = Looked(box=box, **view)
        self._broadcast.send(self._looked, "looked", but=presenter)

    def follow(self, watcher: Viewer, follows: bool) -> None:
        """Record whether a watcher's map follows the presenter's map, and send the presenter the new count."""
        watcher.follows = follows
        self._broadcast.send(self._broadcast.run_state(), "run", role="owner")

    def lead(self, session: str) -> None:
        """Redirect the watchers to another session, including the watchers who join later."""
        self.led = Led(session=session)
        self._broadcast.send(self.led, "led", role="watcher")

    def awaits_answer(self, viewer: Viewer) -> bool:
        """Whether a poll is open, or the viewer watches a step of a lesson whose result the presenter has yet to show."""
        lesson = self._looked.lesson
        is_predicting = viewer.role == "watcher" and lesson is not None and not lesson.has_run
        return is_predicting or self.polls.is_open
