"""Runs the polls with which a presenter asks the audience a question.

Polls are not written to disk. After a restart, the presenter's web UI therefore opens its poll again, and the watchers
repeat their votes. A repeated vote changes nothing, because the answers are kept by voter.
"""

import secrets
from collections import Counter, deque
from typing import Any, Literal, NamedTuple
from weakref import WeakKeyDictionary

from backend.live.streaming.broadcast import Broadcast
from backend.live.streaming.viewer import Viewer
from backend.live.wire.classroom import Ask, Poll, Polled, ReopenPoll, Tally, Vote, Voted
from engine.core.errors import ScenarioError

MOST_VOTES = 5_000
_MOST_EARLIER_POLLS = 4


class _Answer(NamedTuple):
    serial: int
    choice: tuple[str, ...]


class Polls:
    """The current poll of one session, and the answers to its last few polls."""

    def __init__(self, broadcast: Broadcast) -> None:
        self._broadcast = broadcast
        self._poll: Poll | None = None
        # The answers outlast the end of their poll, so that a voter who was away can learn whether a vote has counted.
        self._latest_poll_id: str | None = None
        self._answers: dict[str, _Answer] = {}  # by voter
        self._earlier_answers: dict[str, dict[str, _Answer]] = {}  # by poll, the oldest first
        self._voters: WeakKeyDictionary[Viewer, str] = WeakKeyDictionary()
        self._questions: deque[str] = deque(maxlen=_MOST_EARLIER_POLLS + 1)

    def welcome_fields(self) -> dict[str, Any]:
        """Return the fields of `Welcome` that tell a returning viewer what has become of the polls."""
        poll = self._poll
        still_open = poll.asked.question if poll is not None and poll.result is None else None
        return {"poll": poll, "closed_questions": [asked for asked in self._questions if asked != still_open]}

    @property
    def is_open(self) -> bool:
        """Whether a poll takes answers."""
        return self._poll is not None and self._poll.result is None

    def send_to(self, viewer: Viewer) -> None:
        """Send a new viewer the current poll, if the session has had a poll."""
        if self._latest_poll_id is not None:
            viewer.send(Polled(poll=self._poll), "polled")

    def ask(self, asked: Ask) -> None:
        """Open a poll. Raises ScenarioError if a multiple-choice poll has repeated options, or fewer than two."""
        self._open(secrets.token_hex(4), asked)

    def reopen(self, lost: ReopenPoll) -> None:
        """Open a poll under its old id, unless the session has had a poll since it was loaded. Raises as `ask` does."""
        if self._latest_poll_id is None:
            self._open(lost.poll, lost.asked)

    def _open(self, id: str, asked: Ask) -> None:
        """Replace the poll, and keep the answers to the last few polls."""
        if asked.about == "option" and not 2 <= len(set(asked.options)) == len(asked.options):
            raise ScenarioError(
                "ask.options", asked.options, "two or more, all different", "nothing to choose from"
            )
        if self._latest_poll_id is not None:
            self._earlier_answers[self._latest_poll_id] = self._answers
        if len(self._earlier_answers) > _MOST_EARLIER_POLLS:
            del self._earlier_answers[next(iter(self._earlier_answers))]
        self._latest_poll_id = id
        self._questions.append(asked.question)
        self._answers = {}
        self._voters.clear()
        self._show(Poll(id=id, asked=asked, votes=0, result=None, waiting=self._waiting()))

    def _waiting(self) -> int:
        """Return the number of connected watchers who have not answered."""
        return sum(
            viewer.role == "watcher" and viewer not in self._voters for viewer in self._broadcast.viewers
        )

    def recount(self) -> None:
        """Send the presenter the counts of the open poll, if they have changed."""
        poll = self._poll
        if poll is None or poll.result is not None:
            return
        counts = len(self._answers), self._waiting()
        if counts != (poll.votes, poll.waiting):
            poll.votes, poll.waiting = counts
            self._broadcast.send(Polled(poll=poll), "polled", role="owner")

    def vote(self, viewer: Viewer, vote: Vote) -> None:
        """Record a viewer's answer to the open poll, and if the vote has a `ref`, tell the viewer which answer counts.

        Raises ScenarioError for an invalid answer, and for a vote without a `ref` whose poll is not open.
        """
        poll = self._poll
        state: Literal["open", "closed", "replaced", "lost"] = "closed"
        if poll is not None and poll.id == vote.poll and poll.result is None:
            state = "open"
            self._count(viewer, vote, poll)
        elif vote.ref is None:
            raise ScenarioError(
                "vote.poll", vote.poll, "an open question", "this question takes no more answers"
            )
        if vote.ref is None:
            return
        if vote.poll == self._latest_poll_id:
            counted = self._answers.get(self._voters.get(viewer, vote.voter))
        elif vote.poll in self._earlier_answers:
            counted = self._earlier_answers[vote.poll].get(vote.voter)
        else:
            state, counted = "lost" if self._latest_poll_id is None else "replaced", None
        viewer.send(
            Voted(ref=vote.ref, state=state, answer=None if counted is None else list(counted.choice))
        )

    def _count(self, viewer: Viewer, vote: Vote, poll: Poll) -> None:
        """Replace the voter's earlier answer, and send the presenter the vote count.

        A connection has one vote, even if it sends several voter ids.
        """
        if not self._is_answer(poll.asked, vote.answer):
            raise ScenarioError(
                "vote.answer", vote.answer, f"one {poll.asked.about}", "not an answer to this question"
            )
        # The first voter id of a connection stays its id. The answer is sorted, so a link's ends may come in any order.
        voter = self._voters.setdefault(viewer, vote.voter)
        # A connection that the browser has given up may still deliver its vote, after a later vote has arrived.
        if voter not in self._answers or self._answers[voter].serial <= vote.serial:
            self._answers[voter] = _Answer(vote.serial, tuple(sorted(vote.answer)))
        if len(self._answers) > MOST_VOTES:
            # Somebody votes from ever new connections. Keep the votes of those who are connected.
            connected_voters = {self._voters.get(other) for other in self._broadcast.viewers}
            self._answers = {
                voter: answer for voter, answer in self._answers.items() if voter in connected_voters
            }
        self.recount()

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

    def close(self, forget: bool) -> None:
        """Close the poll and show everybody its result, or remove the poll if `forget` is set."""
        if forget:
            self._show(None)
        elif self._poll is not None and self._poll.result is None:
            counts = Counter(answer.choice for answer in self._answers.values()).most_common()
            self._poll.result = [Tally(answer=list(answer), votes=votes) for answer, votes in counts]
            self._show(self._poll)

    def _show(self, poll: Poll | None) -> None:
        """Make this the current poll, and send it to every viewer."""
        self._poll = poll
        self._broadcast.send(Polled(poll=poll), "polled")
