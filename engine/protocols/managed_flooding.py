"""Managed flooding, as Meshtastic's firmware 2.8 broadcasts without acknowledgements."""

from typing import Annotated

from engine.core.promises import Promise, Promises
from engine.plain.protocol import Protocol, Timer, message
from engine.plain.values import NodeId, Publication

REMEMBERED = 200  # publications; the oldest is forgotten first


class ManagedFlooding(Protocol):
    """Meshtastic's broadcast: distant nodes repeat first, and a node that hears a repetition stays silent."""

    title = "Managed flooding"
    promises = Promises(
        dict.fromkeys(Promise, "Silence and the hop limit lose publications even without loss.")
    )
    own_backoff = True  # the radio sends at once

    hop_limit: Annotated[int, "How often a publication may be repeated along a path.", (0, 7)] = 3
    slot_s: Annotated[float | None, "The unit of all waits. By default, the radio's slot.", (0.0001, 10)] = (
        None
    )
    routers: Annotated[frozenset[NodeId], "Nodes that repeat first, and never stay silent."] = frozenset()
    mute: Annotated[frozenset[NodeId], "Nodes that never repeat, even if they are routers."] = frozenset()

    def start(self) -> None:
        self.seen: list[int] = []
        self.queue: dict[int, tuple[Publication, int, range]] = {}  # with hops left, and possible waits
        self.timer: Timer | None = None

    def publish(self, p: Publication) -> None:
        self.remember(p)
        self.queue[p.id] = (p, self.hop_limit, range(8))
        self.wait()

    @message
    def data(self, sender: NodeId, p: Publication, hops: int) -> None:
        """A publication, and how often it may still be repeated."""
        if p.id not in self.seen:
            self.remember(p)
            self.deliver(p)
            if hops > 0 and self.id not in self.mute:
                self.queue[p.id] = (p, hops - 1, self.slots(self.snr_db(sender) or 0))
        elif self.id not in self.routers and self.queue.pop(p.id, None):
            self.count("withdrawn")
        self.wait()

    def slots(self, snr_db: float) -> range:
        """The waiting rule: how many slots a repetition may wait. A weak signal gives a short wait."""
        w = 3 + (min(max(int(snr_db), -20), 10) + 20) // 6
        return range(2 * w) if self.id in self.routers else range(16, 16 + 2**w)

    def remember(self, p: Publication) -> None:
        self.seen = [*self.seen, p.id][-REMEMBERED:]

    def wait(self) -> None:
        """Draw a new wait for the first frame of the queue."""
        if self.timer:
            self.timer.cancel()
        if self.queue:
            p, _, slots = next(iter(self.queue.values()))
            self.timer = self.after(self.random.choice(slots) * (self.slot_s or 0.028), self.attempt, p)

    def attempt(self, p: Publication) -> None:
        if not self.channel_busy():
            self.all.data(p, self.queue.pop(p.id)[1])
        self.wait()
