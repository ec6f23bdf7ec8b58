"""Streams routing entries and their latest change to the viewers who want them, and records only while there is one.

Subscriptions and migrations are described only if they happen while such a viewer is connected. A missed unsubscription
is replayed unless that takes more than 60,000 events. Above 2,000 nodes only `unsubscription` is sent, without entries,
and all fields are null while a fault is hidden.
"""

from collections.abc import Sequence

from backend.live.playback.clock import cpu_time
from backend.live.streaming.viewer import Viewer
from backend.live.wire.publications import Routes
from engine.core.declare import NONE
from engine.run.routes.facts import Earlier, RingFacts, RouteFacts
from engine.run.routes.migrations import MigrationWatch, has_next_hops
from engine.run.run import Run

NODES_PER_S = 800
"""The tables of all nodes are read for a message, so a larger network gets fewer messages."""
_NOTHING = Routes(next_hops=None, ring=None).model_dump_json()


class RouteStream:
    """The observers of one run's routing entries, and the latest message that each viewer has.

    For `earlier`, see `RouteFacts`.
    """

    def __init__(self, run: Run, earlier: Earlier | None = None) -> None:
        self.run, self._earlier = run, earlier
        self._migrations: MigrationWatch | None = None
        self._facts: RouteFacts | None = None
        self._sent: dict[Viewer, str] = {}
        self._due = 0.0

    def watch(self, viewers: Sequence[Viewer]) -> None:
        """Start or stop recording, as these viewers need it. The compiled engine cannot be observed."""
        self._sent = {viewer: self._sent.get(viewer, _NOTHING) for viewer in viewers if viewer.wants_air}
        run = self.run
        is_watched = bool(self._sent) and not run.simulation.compiled
        if self._facts is not None and (not self._sent or self._facts.is_watching != is_watched):
            self._facts.stop()
            self._facts = None
        if self._migrations is not None and not is_watched:
            self._migrations.stop()
            self._migrations = None
        if self._migrations is None and is_watched and has_next_hops(run.protocol):
            self._migrations = MigrationWatch(run)
        if self._facts is None and self._sent:
            self._facts = RouteFacts(run, self._earlier, cpu_time)

    def forget(self) -> None:
        """Note that the viewers have discarded their message, as they do after a jump in time."""
        self._sent = dict.fromkeys(self._sent, _NOTHING)

    def emit(self, now: float | None, *, is_hidden: bool, only: Viewer | None = None) -> None:
        """Send each viewer its message if that has changed. With `only`, consider just that viewer.

        `now` is the wall time, by which messages are throttled; None sends at once. Entries would give a fault away that
        `is_hidden`.
        """
        if now is not None:
            if now < self._due:
                return
            self._due = now + len(self.run.network.ids) / NODES_PER_S
        texts: dict[tuple[str | None, str | None], str] = {}
        for viewer, before in self._sent.items():
            if only not in (None, viewer):
                continue
            if (wish := (viewer.towards, viewer.entries)) not in texts:
                texts[wish] = _NOTHING if is_hidden else self._text(*wish)
            if texts[wish] != before:
                self._sent[viewer] = texts[wish]
                viewer.send(texts[wish], "routes")

    def _text(self, towards: str | None, channel: str | None) -> str:
        network = self.run.network
        wanted = network.index(towards) if towards is not None and towards in network else NONE
        next_hops = self._migrations.next_hops(wanted) if self._migrations else None
        facts = self._facts.described(channel) if self._facts else RingFacts()
        return Routes.model_construct(next_hops=next_hops, **facts._asdict()).model_dump_json()
