"""Answers questions about a session's past, by replaying it in a worker thread while the session continues."""

from collections import deque
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, replace
from functools import cached_property
from math import nextafter
from typing import TypeVar
from weakref import ref

from backend.errors import DetailedError
from backend.live.playback.clock import Load
from backend.live.questions.question_queue import QuestionQueue
from backend.live.timeline.snapshots import Snapshots
from backend.live.tracks.track import Track
from engine.core.declare import Layer
from engine.core.errors import ScenarioError
from engine.plugins.blame import HYPOTHETICAL
from engine.run.code.files import Files
from engine.run.measure.delivery_states import DeliveryState, is_travelling, pending
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import has_stopped
from engine.run.why.answer import causes_by_subscriber, why
from engine.run.why.json_data import as_json_data, origin_as_json_data
from engine.run.why.layer_messages import layer_messages
from engine.run.why.origin import entries, facts, origin
from engine.run.why.told import AROUND_S
from engine.run.why.types import LayerMessages, Origin, Why
from engine.scenario.scenario import Scenario

T = TypeVar("T")
KEPT = 100
SAID_S = 1.0
"""The length of the period of virtual time for which a layer's messages are listed."""
ANSWERING = ContextVar("answering", default=False)
"""Whether rules run in a replay that answers a question, and not in a run that somebody sees."""


@contextmanager
def unnoticed() -> Iterator[None]:
    """Keep what the protocol's code prints and raises out of the editor's output."""
    answering, hypothetical = ANSWERING.set(True), HYPOTHETICAL.set(True)
    try:
        yield
    finally:
        ANSWERING.reset(answering)
        HYPOTHETICAL.reset(hypothetical)


@dataclass(frozen=True)
class Past:
    """The scenario and snapshots from which a track's past can be replayed."""

    scenario: Scenario
    snapshots: Snapshots

    def start(self, t: float) -> Run:
        """Return a replay run at or before time t, from the nearest snapshot or from the start.

        The run may skip the correctness checks of its layers (the judges), which a replay for an explanation does not need.
        """
        run = self.snapshots.run_towards(self.scenario, t, judged=False)
        if run.engine == "compiled" and run.now < t:  # far quicker than the engine that will watch the rules
            run.advance(t)
            self.snapshots.add(run)
        return run


def numbered(run: Run, number: int) -> Publication:
    """Return the publication with the number that a visitor has given. Raises ScenarioError."""
    if not 1 <= number <= len(run.publications):
        allowed = f"1 to {len(run.publications)}" if run.publications else "after something was published"
        problem = "there is no such publication"
        raise DetailedError("publication", number, allowed, problem, kind="no-such-publication")
    return run.publications[number - 1]


@dataclass(frozen=True)
class Question:
    """A request to explain a publication's deliveries, with a copy of the publication's current state."""

    publication: Publication
    copy: Publication
    past: Past
    now: float
    waiting: dict[int, DeliveryState]
    files: Files | None = None
    subscriber: int | None = None
    """The subscriber for which further replays confirm the cause."""
    is_travelling: bool = False
    stopped_at: dict[int, str] | None = None
    """The causes of the misses, as the run has recorded them."""

    @classmethod
    def about(cls, track: Track, number: int, subscriber: str | None = None) -> Question:
        """Create the request for publication `number`. Call this in the session's task. Raises ScenarioError."""
        run = track.present
        publication = numbered(run, number)
        if subscriber is not None and subscriber not in run.network.ids:
            raise ScenarioError("subscriber", subscriber, "the id of a node", "there is no such node")
        v = None if subscriber is None else run.network.ids.index(subscriber)
        # The run keeps changing the publication, so the worker thread gets a copy of its current state.
        copy = replace(
            publication,
            delivered=dict(publication.delivered),
            routed=set(publication.routed),
            sends=[],
            hops={},
        )
        past = Past(run.scenario, track.snapshots)
        waiting, travels = pending(run, publication), is_travelling(run, publication)
        stopped_at = causes_by_subscriber(run, number)
        return cls(publication, copy, past, run.now, waiting, shown_files(track), v, travels, stopped_at)

    @cached_property
    def key(self) -> Hashable:
        """A value that is equal for questions about the same subscriber and the same publication, in the same state.

        It has the publication's `id`, because each session, branch and edit has publication objects of its own.
        """
        copy = self.copy
        deliveries = frozenset(copy.delivered.items()), frozenset(self.waiting.items())
        # While the publication travels, further nodes may stay silent without changing the counts.
        return (
            id(self.publication),
            self.subscriber,
            copy.messages,
            copy.duplicates,
            deliveries,
            self.is_travelling,
        )

    def answer(self) -> Why:
        """Replay the publication, and return its explanation as JSON data. For a worker thread. Raises ScenarioError."""
        return as_json_data(
            why(
                self.past.start,
                self.copy,
                self.now,
                self.waiting,
                self.files,
                self.subscriber,
                self.stopped_at,
            )
        )


def shown_files(track: Track) -> Files:
    """The files of a track's protocol that visitors may read."""
    return Files(track.present.protocol, plugin=track.shared.settings.show_plugins)


def who_set(
    track: Track, node: str, shown: tuple[str, str] | int, channel: str, t: float | None
) -> Callable[[], Origin]:
    """Return a function for a worker thread that finds when and why a node's variable or routing entry got its value.

    `shown` is the layer and label of a variable, or the key of a routing entry. `t` is the time at which the node had the
    value; None means the moment shown. Call this in the session's task. Raises ScenarioError.
    """
    run, past = track.run, Past(track.present.scenario, track.snapshots)
    ids, names = tuple(run.network.ids), tuple(run.network.names)
    if node not in ids:
        raise ScenarioError("node", node, "the id of a node", "there is no such node")
    value_t = min(run.now if t is None else t, _latest(track.present))
    # `read` is a function that returns a node's displayed values by key, which the replay watches for changes.
    key: str | int
    if isinstance(shown, int):
        channels = run.simulation.topics.names
        channel_index = channels.index(channel) if channel in channels else 0
        table_readers = [
            entries(layer, channel_index, value_t) for layer in run.protocol.layers if layer.table is not None
        ]
        # Use the first layer that has a routing table. If there is none, the node shows no entries.
        read, key = table_readers[0] if table_readers else lambda *_: {}, shown
    else:
        layer_name, key = shown
        read = facts(_layer(run, layer_name))
    return lambda: origin_as_json_data(origin(past.start, read, ids.index(node), key, value_t), ids, names)


def what_was_said(track: Track, layer: str, t: float) -> Callable[[], LayerMessages]:
    """Return a function for a worker thread that lists the messages of a layer in the second after time t.

    Call this in the session's task. Raises ScenarioError for an unknown layer.
    """
    run, past = track.present, Past(track.present.scenario, track.snapshots)
    protocol_layer, since = _layer(run, layer), max(0.0, min(t, _latest(run)))
    until = min(since + SAID_S, _latest(run))
    return lambda: layer_messages(past.start, protocol_layer, since, until)


def _latest(run: Run) -> float:
    """Return the latest time that a replay can reach: the run's time, or just before it if protocol code failed there."""
    return nextafter(run.now, 0.0) if has_stopped(run) else run.now


def _layer(run: Run, name: str) -> Layer:
    """Return the protocol's layer with this name. Raises ScenarioError if there is none."""
    layers = {layer.name: layer for layer in run.protocol.layers}
    if name not in layers:
        raise ScenarioError("layer", name, ", ".join(layers), "there is no such layer")
    return layers[name]


@dataclass(frozen=True)
class Kept:
    """A cached explanation, valid while the publication does not change. It does not keep the run in memory."""

    publication: ref[Publication]
    key: Hashable
    answer: Why
    only_at: float | None
    """The run's time at the question, if the answer may change once the run continues."""

    def fits(self, question: Question) -> bool:
        """Whether the question is about the same publication in the same state, so that the answer still holds."""
        # The `id` in the key may be reused once the publication is gone.
        is_same = self.publication() is question.publication and self.key == question.key
        return is_same and self.only_at in (None, question.now)


def _may_learn(answer: Why, now: float) -> bool:
    """Whether a later answer may add the step in which the deciding node learns better."""
    cause = answer.get("cause")
    return bool(
        cause and cause["belief"] and cause["belief"]["until"] is None and now < cause["t"] + AROUND_S
    )


class Answers:
    """Answers questions by replays, which wait in `queue`. `is_running` says whether a session is simulating.

    Many viewers of a session ask the same question, so they share its search, and the latest explanations are cached.
    """

    def __init__(self, load: Load, is_running: Callable[[], bool] = lambda: False) -> None:
        self.queue = QuestionQueue(load, is_running)
        self._kept: deque[Kept] = deque(maxlen=KEPT)

    def __len__(self) -> int:
        return len(self._kept)

    async def to(self, question: Question) -> Why:
        """Return the explanation of a publication, from the cache if possible. Raises ScenarioError or Refusal."""
        with unnoticed():  # a replay with corrections may raise errors that the run never had
            return await self.queue.compute(
                lambda: self._explain(question), lambda: self._cached(question), question.key
            )

    def _explain(self, question: Question) -> Why:
        """Return the explanation, and cache it before the next question gets its turn. For a worker thread."""
        if (answer := self._cached(question)) is not None:
            return answer
        answer = question.answer()
        # A hop without an end is still in flight, so the explanation will change and is not cached.
        if all(hop["end"] is not None for hop in answer["hops"]):
            only_at = question.now if _may_learn(answer, question.now) else None
            self._kept.append(Kept(ref(question.publication), question.key, answer, only_at))
        return answer

    def _cached(self, question: Question) -> Why | None:
        """Return the cached answer to the question, or None."""
        # A worker thread may add an answer meanwhile, so this searches a copy.
        return next((kept.answer for kept in self._kept.copy() if kept.fits(question)), None)

    async def find(self, search: Callable[[], T]) -> T:
        """Run `search` in a worker thread when it is its turn, and return its result. Raises ScenarioError or Refusal."""
        token = ANSWERING.set(True)
        try:
            return await self.queue.compute(search)
        finally:
            ANSWERING.reset(token)
