"""Answers about the past of a session. A worker thread replays it while the session goes on."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, replace
from math import nextafter
from typing import Any
from weakref import ref

from backend.live.clock import Load
from backend.live.snapshots import Snapshots
from backend.live.track import Track
from engine.core.declare import Layer
from engine.core.errors import ScenarioError
from engine.run.code.files import Files
from engine.run.deliveries import Publication
from engine.run.delivery_states import DeliveryState, pending
from engine.run.plugin_mistakes import has_stopped
from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.layer_messages import layer_messages
from engine.run.why.origin import entries, facts, origin
from engine.run.why.plain import as_plain, origin_as_plain
from engine.scenario.scenario import Scenario

KEPT = 100
SAID_S = 1.0
"""For so long the messages of a layer are listed."""
ANSWERING = ContextVar("answering", default=False)
"""Whether rules run in a replay that answers a question, and not in a run that somebody sees."""


@dataclass(frozen=True)
class Past:
    """What can be replayed of a track."""

    scenario: Scenario
    snapshots: Snapshots

    def start(self, t: float) -> Run:
        """A run from the nearest snapshot at that time, or else from the start. It need not be judged."""
        run = self.snapshots.run_towards(self.scenario, t, judged=False)
        if run.engine == "compiled" and run.now < t:  # far quicker than the engine that will watch the rules
            run.advance(t)
            self.snapshots.add(run)
        return run


@dataclass(frozen=True)
class Question:
    """About a publication of the run, with a copy of how it stands now."""

    publication: Publication
    copy: Publication
    past: Past
    now: float
    waiting: dict[int, DeliveryState]
    files: Files | None = None

    @classmethod
    def about(cls, track: Track, number: int) -> Question:
        """To be asked in the session's turn. Raises ScenarioError."""
        run = track.present
        if not 1 <= number <= len(run.publications):
            allowed = f"1 to {len(run.publications)}" if run.publications else "after something was published"
            raise ScenarioError("publication", number, allowed, "there is no such publication")
        found = run.publications[number - 1]
        copy = replace(found, delivered=dict(found.delivered), routed=set(found.routed), sends=[], hops={})
        past = Past(run.scenario, track.snapshots)
        return cls(found, copy, past, run.now, pending(run, found), shown_files(track))

    def answer(self) -> dict[str, Any]:
        """As plain data; for a worker thread. Raises ScenarioError."""
        return as_plain(why(self.past.start, self.copy, self.now, self.waiting, self.files))


def shown_files(track: Track) -> Files:
    """The files of a track's protocol that visitors may read."""
    return Files(track.present.protocol, plugin=track.shared.settings.show_plugins)


def who_set(
    track: Track, node: str, shown: tuple[str, str] | int, channel: str, t: float | None
) -> Callable[[], dict[str, Any]]:
    """Finds since when a node shows a fact, given by layer and label, or an entry of its routing table, and why.

    To be asked in the session's turn; what it returns is for a worker thread. `t`: when the node showed that; None: at the
    moment that the session shows. Raises ScenarioError.
    """
    run, past = track.run, Past(track.present.scenario, track.snapshots)
    ids, names = tuple(run.network.ids), tuple(run.network.names)
    if node not in ids:
        raise ScenarioError("node", node, "the id of a node", "there is no such node")
    at = min(run.now if t is None else t, _latest(track.present))
    key: str | int
    if isinstance(shown, int):
        channels = run.simulation.topics.names
        c = channels.index(channel) if channel in channels else 0
        tables = [entries(layer, c, at) for layer in run.protocol.layers if layer.table is not None]
        read, key = tables[0] if tables else lambda *_: {}, shown
    else:
        name, key = shown
        read = facts(_layer(run, name))
    return lambda: origin_as_plain(origin(past.start, read, ids.index(node), key, at), ids, names)


def what_was_said(track: Track, layer: str, t: float) -> Callable[[], dict[str, Any]]:
    """Finds the messages of a layer in the second after time t. Like `who_set`, and with the same errors."""
    run, past = track.present, Past(track.present.scenario, track.snapshots)
    found, at = _layer(run, layer), max(0.0, min(t, _latest(run)))
    until = min(at + SAID_S, _latest(run))
    return lambda: layer_messages(past.start, found, at, until)


def _latest(run: Run) -> float:
    """The latest time that a replay can reach. The moment at which a rule raised an error has no end."""
    return nextafter(run.now, 0.0) if has_stopped(run) else run.now


def _layer(run: Run, name: str) -> Layer:
    layers = {layer.name: layer for layer in run.protocol.layers}
    if name not in layers:
        raise ScenarioError("layer", name, ", ".join(layers), "there is no such layer")
    return layers[name]


@dataclass(frozen=True)
class Kept:
    """An answer, as long as the publication has got no further. It does not keep the run in memory."""

    publication: ref[Publication]
    copy: Publication
    waiting: dict[int, DeliveryState]
    answer: dict[str, Any]

    def fits(self, question: Question) -> bool:
        """Whether this is still the answer."""
        a, b = self.copy, question.copy
        same = (a.messages, a.duplicates, a.delivered) == (b.messages, b.duplicates, b.delivered)
        return same and self.waiting == question.waiting and self.publication() is question.publication


class Answers:
    """The latest answers, for a class that asks the same. One replay at a time, so that sessions go on."""

    def __init__(self, load: Load) -> None:
        self._load = load
        self._kept: deque[Kept] = deque(maxlen=KEPT)
        self._working = asyncio.Lock()

    def __len__(self) -> int:
        return len(self._kept)

    async def to(self, question: Question) -> dict[str, Any]:
        """The answer as plain data. Raises ScenarioError."""
        async with self._working:
            for kept in self._kept:
                if kept.fits(question):
                    return kept.answer
            answer = await self._replay(question.answer)
            if all(hop["end"] is not None for hop in answer["hops"]):
                self._kept.append(Kept(ref(question.publication), question.copy, question.waiting, answer))
            return answer

    async def find(self, search: Callable[[], dict[str, Any]]) -> dict[str, Any]:
        """The result of one more replay. Raises ScenarioError."""
        async with self._working:
            return await self._replay(search)

    async def _replay(self, search: Callable[[], dict[str, Any]]) -> dict[str, Any]:
        token = ANSWERING.set(True)
        try:
            return await self._load.build(search)
        finally:
            ANSWERING.reset(token)
