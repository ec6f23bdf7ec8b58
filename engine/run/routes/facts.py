"""Decides which routing entries the web UI gets, and combines the nodes' state with what the watches have recorded."""

from collections.abc import Callable
from contextlib import suppress
from math import inf, nextafter
from typing import NamedTuple

from engine.core.declare import NONE, Layer
from engine.core.errors import ScenarioError
from engine.run.routes import unsubscriptions
from engine.run.routes.aftermath import Aftermath, UnsubscriptionWatch
from engine.run.routes.entries import Owners, judged_entries, table_layer
from engine.run.routes.leases import lease_rules
from engine.run.routes.subscriptions import SubscriptionWatch
from engine.run.routes.types import EntryName, LeaseRules, OldEntries, RingEntries, RingEntry, Unsubscription
from engine.run.routes.unsubscriptions import Departure, latest_departure
from engine.run.run import Run
from engine.run.simulation.step_log import lowest_wrong

REPLAY_S, _SLICE = 1.0, 200
"""A replay holds up its session, so it is abandoned after this CPU time, which is checked after that many events."""
Earlier = Callable[[Run, float], Run | None]
"""Returns a new run of the same scenario at or before the given time, or None if its replay would take too long."""


class RingFacts(NamedTuple):
    """The fields of the message `routes` that are about subscriptions."""

    ring: RingEntries | None = None
    unsubscription: Unsubscription | None = None
    leases: LeaseRules | None = None


class RouteFacts:
    """Describes a run's entries and its latest change of subscriptions. Only an interpreted run is watched.

    If the watch has missed an unsubscription, as after a jump in time, it is replayed from the run that `earlier` gives.
    The engine reads no clock, so that replay is limited only if the caller passes `cpu_time`.
    """

    def __init__(
        self, run: Run, earlier: Earlier | None = None, cpu_time: Callable[[], float] = lambda: 0.0
    ) -> None:
        self._cpu_time = cpu_time
        self.run, self._earlier = run, None if run.simulation.is_real else earlier
        self.is_watching = not run.simulation.compiled
        # Reading all tables of a large network would hold up its session.
        self._layer = None if run.is_large else table_layer(run.protocol)
        self._subscriptions = (
            SubscriptionWatch(run, self._layer) if self.is_watching and self._layer else None
        )
        can_leave = "unsubscribe" in run.protocol.services
        self._leaving = UnsubscriptionWatch(run) if self.is_watching and can_leave else None
        self._recalled: Departure | None = None

    def stop(self) -> None:
        """Stop watching."""
        for watch in (self._leaving, self._subscriptions):
            if watch is not None:
                watch.stop()

    def described(self, wanted: str | None = None) -> RingFacts:
        """Describe the entries for the channel `wanted`, or else for the channel of the latest change, if any."""
        run, departure = self.run, latest_departure(self.run)
        aftermath = self._aftermath(departure)
        leaving = None if departure is None else unsubscriptions.described(run, departure, aftermath)
        if (layer := self._layer) is None:
            return RingFacts(unsubscription=leaving)
        tables, names = _Tables(run, layer), run.channels
        fault, have_several_left = (
            run.recoveries.last_fault,
            departure is not None and len(departure.nodes) > 1,
        )
        is_repair = tables.is_lowest_wrong and (
            have_several_left or (fault.kind == "fault" and fault.end is None)
        )
        channel = self._subscriptions.channel() if self._subscriptions else NONE
        if departure is not None and leaving is not None:
            tables.add_to(leaving, departure, aftermath)
            channel = departure.channel if leaving["old"] and channel == NONE else channel
        channel = names.index(wanted) if wanted in names else channel
        if channel == NONE and is_repair:
            channel = next(
                (c for c in range(len(names)) if any(x["is_wrong"] for x in tables.entries(c))), NONE
            )
        if channel == NONE:
            return RingFacts(unsubscription=leaving)
        entries = tables.entries(channel)
        subscription = self._subscriptions.described(channel, entries) if self._subscriptions else None
        ring: RingEntries = {"channel": names[channel], "entries": entries, "subscription": subscription}
        ring["is_repair"] = is_repair
        old = leaving["old"] if leaving and leaving["channel"] == names[channel] else None
        if (focus := _focus(entries, old, is_repair)) is not None:
            ring["focus"] = focus
        v = departure.nodes[-1] if departure else focus["node"] if focus else 0
        return RingFacts(ring, leaving, tables.rules(v))

    def _aftermath(self, departure: Departure | None) -> Aftermath | None:
        """Return the record of this unsubscription if there is one, and stop recording any other."""
        if (watch := self._leaving) is None:
            return None
        if departure is None or not departure.matches(watch.aftermath):
            is_new = departure is not None and departure != self._recalled
            watch.continue_with(self._recall(departure) if departure and is_new else None)
            self._recalled = departure
        return watch.aftermath

    def _recall(self, departure: Departure) -> Aftermath | None:
        """Record the aftermath in a replay that ends at the same event as the run."""
        run, deadline = self.run, self._cpu_time() + REPLAY_S
        if self._earlier is None or (replay := self._earlier(run, nextafter(departure.t, -inf))) is None:
            return None
        replay.leave_compiled(judged=False)
        watch = UnsubscriptionWatch(replay)
        with suppress(ScenarioError):  # the run itself may have stopped with this error
            while not replay.advance(nextafter(run.now, -inf), _SLICE):
                if self._cpu_time() > deadline:
                    return None
            while replay.events < run.events and replay.step_event():
                pass
        return watch.aftermath if replay.events == run.events and departure.matches(watch.aftermath) else None


class _Tables:
    """The routing tables at one moment, each channel read once."""

    def __init__(self, run: Run, layer: Layer) -> None:
        self._run, self._layer = run, layer
        self._entries: dict[int, list[RingEntry]] = {}
        self._owners: Owners | None = None
        wrong = run.samples[-1][1] if run.samples else ()
        is_judged = bool(wrong) and layer.name in run.layers
        self.is_ring_correct = is_judged and lowest_wrong(wrong) >= run.layers.index(layer.name)
        self.is_lowest_wrong = is_judged and lowest_wrong(wrong) == run.layers.index(layer.name)

    @property
    def owners(self) -> Owners:
        self._owners = self._owners or Owners(self._run.simulation)
        return self._owners

    def entries(self, channel: int) -> list[RingEntry]:
        if channel not in self._entries:
            self._entries[channel] = judged_entries(self._run.simulation, self._layer, channel, self.owners)
        return self._entries[channel]

    def rules(self, v: int) -> LeaseRules | None:
        with suppress(Exception):  # an edited protocol may declare a parameter that it lacks
            return lease_rules(self._run.protocol, self._layer, self._run.simulation.state(), v)
        return None

    def add_to(self, leaving: Unsubscription, departure: Departure, aftermath: Aftermath | None) -> None:
        """Add the counts of entries to the description of an unsubscription, if a judge says which are wrong."""
        judge = self._layer.judge
        if judge is None or judge.entry is None or not (entries := self.entries(departure.channel)):
            return
        leaving["wrong_entries"] = sum(entry["is_wrong"] for entry in entries)
        if self.is_lowest_wrong:
            others = (c for c in range(len(self._run.channels)) if c != departure.channel)
            leaving["wrong_elsewhere"] = sum(x["is_wrong"] for c in others for x in self.entries(c))
        if self.is_ring_correct and len(departure.nodes) == 1:
            [v], history = departure.nodes, aftermath.history if aftermath else None
            leaving["old"] = unsubscriptions.old_entries(
                self._run, v, entries, self.owners, self.rules(v), history
            )


def _focus(entries: list[RingEntry], old: OldEntries | None, is_repair: bool) -> EntryName | None:
    """Choose the entry that the ring explains; see `RingEntries.focus`."""
    for waste in reversed(old["publications"] if old else []):
        if waste["begins"] is not None:
            return waste["begins"]
    ranked = [(0, _renewed_t(x), x) for x in entries if "old_node" in x]
    ranked += [(1, x["replaced"]["t"], x) for x in entries if "replaced" in x]
    ranked += [(2, _renewed_t(x), x) for x in entries if is_repair and x["is_wrong"]]
    if not ranked:
        return None
    *_, entry = min(ranked, key=lambda item: item[:2])
    return {"node": entry["node"], "position": entry["position"]}


def _renewed_t(entry: RingEntry) -> float:
    return entry["lease"]["renewed_t"] if "lease" in entry else inf
