"""Shares the presenter's pointer, view, next session and polls with the audience.

None of these is part of the scenario, and only the id of the next session is written to disk.
"""

import secrets
from collections import Counter
from typing import Any
from weakref import WeakKeyDictionary

from pydantic import BaseModel

from backend.live.broadcast import Broadcast
from backend.live.messages import Ask, Led, Looked, Pointed, Poll, Polled, Tally, Vote
from backend.live.viewer import Viewer
from engine.core.errors import ScenarioError

MOST_VOTES = 5_000


class Hall:
    """The audience of one session: relays the presenter's pointer and view to the watchers, and runs polls."""

    def __init__(self, broadcast: Broadcast, led: Led | None) -> None:
        self._broadcast = broadcast
        self._looked = Looked(box=None)
        self.led = led
        self._poll: Poll | None = None
        self._answers: dict[str, tuple[str, ...]] = {}  # by voter
        self._voters: WeakKeyDictionary[Viewer, str] = WeakKeyDictionary()

    def join(self, viewer: Viewer) -> None:
        """Send a new viewer the current poll, and send a new watcher the presenter's view or next session."""
        if viewer.role == "owner":
            self.led = None  # the presenter is back
        else:
            viewer.send(self.led or self._looked)
        if self._poll is not None:
            viewer.send(Polled(poll=self._poll), "polled")

    def _send(self, role: str | None, message: BaseModel, key: str, but: Viewer | None = None) -> None:
        """Send a message to the viewers with this role (None means all), except the viewer `but`."""
        text = message.model_dump_json()
        for viewer in self._broadcast.viewers:
            if role in (None, viewer.role) and viewer is not but:
                viewer.send(text, key)

    # --- following

    def point(self, presenter: Viewer, x: float | None, y: float | None) -> None:
        """Show everybody else where the presenter points."""
        self._send(None, Pointed(x=x, y=y), "pointed", but=presenter)

    def look(self, presenter: Viewer, box: list[float] | None, **view: Any) -> None:
        """Send the presenter's view to the other viewers, and keep it for later watchers. `view` has `Looked` fields."""
        self._looked = Looked(box=box, **view)
        self._send(None, self._looked, "looked", but=presenter)

    def follow(self, watcher: Viewer, follows: bool) -> None:
        """Record whether a watcher's map follows the presenter's map, and send the presenter the new count."""
        watcher.follows = follows
        self._send("owner", self._broadcast.run_state(), "run")

    def lead(self, session: str) -> None:
        """Redirect the watchers to another session, including the watchers who join later."""
        self.led = Led(session=session)
        self._send("watcher", self.led, "led")

    # --- polls

    def awaits_answer(self, viewer: Viewer) -> bool:
        """Whether a poll is open, or the viewer watches a step of a lesson whose result the presenter has yet to show."""
        lesson = self._looked.lesson
        is_predicting = viewer.role == "watcher" and lesson is not None and not lesson.has_run
        return is_predicting or (self._poll is not None and self._poll.result is None)

    def ask(self, asked: Ask) -> None:
        """Open a poll. Raises ScenarioError if a multiple-choice poll has repeated options, or fewer than two."""
        if asked.about == "option" and not 2 <= len(set(asked.options)) == len(asked.options):
            raise ScenarioError(
                "ask.options", asked.options, "two or more, all different", "nothing to choose from"
            )
        self._show(Poll(id=secrets.token_hex(4), asked=asked, votes=0, result=None))

    def vote(self, viewer: Viewer, vote: Vote) -> None:
        """Record a viewer's answer to the open poll, replacing its earlier answer, and send the presenter the vote count.

        A connection has one vote, even if it sends several voter ids. Raises ScenarioError for an invalid poll or answer.
        """
        poll = self._poll
        if poll is None or poll.id != vote.poll or poll.result is not None:
            raise ScenarioError(
                "vote.poll", vote.poll, "an open question", "this question takes no more answers"
            )
        if not self._is_answer(poll.asked, vote.answer):
            raise ScenarioError(
                "vote.answer", vote.answer, f"one {poll.asked.about}", "not an answer to this question"
            )
        # The first voter id of a connection stays its id. The answer is sorted, so a link's ends may come in any order.
        self._answers[self._voters.setdefault(viewer, vote.voter)] = tuple(sorted(vote.answer))
        if len(self._answers) > MOST_VOTES:
            # Somebody votes from ever new connections. Keep the votes of those who are connected.
            connected_voters = {self._voters.get(other) for other in self._broadcast.viewers}
            self._answers = {
                voter: answer for voter, answer in self._answers.items() if voter in connected_voters
            }
        poll.votes = len(self._answers)
        self._send("owner", Polled(poll=poll), "polled")

    def _is_answer(self, asked: Ask, answer: list[str]) -> bool:
        """Whether the answer is valid for the poll: one of its options, or a node or link of the network."""
        network = self._broadcast.run.network
        match asked.about, answer:
            case "option", [option]:
                return option in asked.options
            case "node", [node]:
                return node in network
            case "link", [a, b] if a in network and b in network:
                return network.link(network.index(a), network.index(b)) is not None
        return False

    def close_poll(self, forget: bool) -> None:
        """Close the poll and show everybody its result, or remove the poll if `forget` is set."""
        if forget:
            self._show(None)
        elif self._poll is not None and self._poll.result is None:
            counts = Counter(self._answers.values()).most_common()
            self._poll.result = [Tally(answer=list(answer), votes=votes) for answer, votes in counts]
            self._show(self._poll)

    def _show(self, poll: Poll | None) -> None:
        """Make this the current poll, send it to every viewer, and discard the individual votes."""
        self._poll = poll
        self._answers.clear()
        self._voters.clear()
        self._broadcast.send(Polled(poll=poll), "polled")
