"""Tests whether the routes of an exercise's answer end after their subscriber has left.

A stale route causes no wrong delivery, so the test looks at the nodes to which a publication is sent. One settling time
after a node has unsubscribed, a publication must no longer reach that node. A design may send in one direction without a
route, for example towards a root, so a node is exempt if the publication also reaches it when nobody has ever subscribed.

Only the last hop is tested, because the routes further back are renewed until that hop has ended. Unlike the tests of
`leases`, these tests block no message, so a failure is a scenario that the student can run.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import product
from typing import Any, NamedTuple

from engine.check.case import Case, Event
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.check.leases import (
    LINE,
    MOST_EVENTS,
    faults,
    follow_publications,
    on_line,
    prepared,
    requests,
    traffic,
)
from engine.check.networks import NAMES
from engine.check.stated_limits import star


class Probe(NamedTuple):
    """A test publication on a channel, and the node that has unsubscribed from that channel and must not be reached."""

    publisher: str
    channel: str
    leaver: str


@dataclass(frozen=True)
class StaleRoutes:
    """Searches one protocol for stale routes. `nodes` is the size of the largest network."""

    protocol: Mapping[str, Any]
    seed: int
    settle_s: float
    deliver_s: float
    channels: Sequence[str]
    nodes: int

    def search(self) -> Iterator[Counterexample | None]:
        """Search for a route that still carries publications to a node that has unsubscribed.

        Yields a counterexample or None after each short step. Test publications that reach the node even when nobody has
        ever subscribed are exempt. Raises ScenarioError if a rule fails.
        """
        exempt: dict[tuple[str, ...], list[Probe]] = {}
        for case, probes, fault_description in self._cases():
            if case.routers not in exempt:
                exempt[case.routers] = self._arriving(replace(case, events=()), probes)
            if set(probes) <= set(exempt[case.routers]):
                continue
            yield None
            for probe in self._arriving(case, probes):
                if probe not in exempt[case.routers]:
                    yield from self._simplified(case, probe, probes, fault_description)

    def _cases(self) -> Iterator[tuple[Case, list[Probe], str]]:
        """Yield each case with its probes and a description of its fault. The first case of a network has all probes."""
        first, last = LINE[0], LINE[-1]
        line = on_line(self.seed)
        # On a line, each end unsubscribes and the other end publishes: without a fault, and then with each corruption.
        end_probes = [Probe(a, c, b) for c in self.channels for a, b in ((first, last), (last, first))]
        fault_free = self._leaving(line, end_probes)
        yield fault_free, end_probes, ""
        for fault, description in faults(line, self.protocol, self.settle_s):
            yield replace(fault_free, events=(*fault_free.events, fault)), end_probes, description
        # Each end leaves half of the channels, and all other subscriptions and publications continue. The parity of a
        # channel's bits selects the half, which separates channels that share an entry of a smaller table.
        all_subscriptions = requests("subscribe", 0, product(LINE, self.channels))
        steady_traffic = traffic(LINE, self.channels, self.settle_s)
        for parity in (0, 1):
            half = [probe for k, probe in enumerate(end_probes) if k.bit_count() % 2 == parity]
            leave = requests("unsubscribe", self.settle_s, [(p.leaver, p.channel) for p in half])
            yield replace(line, events=(*all_subscriptions, *leave, *steady_traffic)), half, ""
        # On a star, the hub publishes to leaves that have unsubscribed, and the other way round on a second channel.
        *leaves, hub = nodes = tuple(NAMES[: self.nodes])
        if len(nodes) > len(LINE):
            outwards, inwards = self.channels[:2]
            probes = [Probe(hub, outwards, v) for v in leaves] + [Probe(v, inwards, hub) for v in leaves]
            yield self._leaving(Case(self.seed, nodes, star(nodes)), probes), probes, ""

    def _leaving(self, network: Case, probes: Sequence[Probe]) -> Case:
        """Return a case in which the node that each probe tests subscribes at 0 s and unsubscribes at `settle_s`."""
        wanted = dict.fromkeys((probe.leaver, probe.channel) for probe in probes)
        events = (*requests("subscribe", 0, wanted), *requests("unsubscribe", self.settle_s, wanted))
        return replace(network, events=events)

    def _probed(self, case: Case, probes: Sequence[Probe]) -> Case:
        """Return the case with the publications of the probes added at 2 · `settle_s`."""
        publications = dict.fromkeys((probe.publisher, probe.channel) for probe in probes)
        return replace(case, events=(*case.events, *requests("publish", 2 * self.settle_s, publications)))

    def _arriving(self, case: Case, probes: Sequence[Probe]) -> list[Probe]:
        """Simulate the case with these test publications, and return those that still reach their unsubscribed node."""
        case = self._probed(case, probes)
        run = prepared(case, self.protocol, 2 * self.settle_s + self.deliver_s)
        # The log knows only messages with a field `publication`, but also finds them after a node has stored them.
        caused = follow_publications(run.simulation.interpreted().sim)
        run.advance(run.scenario.duration_s, MOST_EVENTS)
        events = (event for event in case.events if event["do"] == "publish")
        # List each (publisher, channel, node reached) of the test publications, which are made at 2 · `settle_s`.
        arrivals = {
            Probe(event["node"], event["channel"], case.routers[v])
            for event, publication in zip(events, run.simulation.delivery_log().all, strict=False)
            if event["t"] == 2 * self.settle_s
            for v in {*publication.hops, *caused.get(publication.number, ())}
        }
        return [probe for probe in probes if probe in arrivals]

    def _simplified(
        self, case: Case, probe: Probe, probes: Sequence[Probe], wrote: str
    ) -> Iterator[Counterexample | None]:
        """Remove the events that the stale route does not need. Yields None between steps, then the counterexample.

        `probe` is the test publication that has revealed the route, `probes` are all test publications of the case, and
        `wrote` describes the corruption in the case, if any.
        """

        def group(event: Event) -> tuple[bool, bool, str]:
            """Return the key of the events that are removed together: (not a publication, on the probe's channel, node)."""
            return event["do"] != "publish", event.get("channel") == probe.channel, event["node"]

        # Drop the other test publications if the route shows without them.
        if self._arriving(case, [probe]):
            probes = [probe]
        # The leaver's own requests on the channel must stay. Try them alone, and then drop one other group at a time.
        essential_group = (True, True, probe.leaver)
        alone = replace(case, events=tuple(e for e in case.events if group(e) == essential_group))
        if probe in self._arriving(alone, probes):
            case = alone
        for unneeded in sorted(set(map(group, case.events)) - {essential_group}):
            smaller = replace(case, events=tuple(e for e in case.events if group(e) != unneeded))
            if probe in self._arriving(smaller, probes):
                case = smaller
            yield None
        text = self._explained(case, probe, wrote)
        case, t = self._probed(case, probes), 2 * self.settle_s
        publications = [(e["t"], e["node"], e["channel"]) for e in case.events if e["do"] == "publish"]
        number = publications.index((t, probe.publisher, probe.channel)) + 1
        failure = Failure(Kind.STALE, text, t, t + self.deliver_s, probe.leaver, number)
        yield Counterexample(self.protocol, case, failure)

    def _explained(self, case: Case, probe: Probe, wrote: str) -> str:
        """Return the error message for a stale route, with its likely cause. `wrote` describes the corruption, if any."""
        publisher, channel, leaver = probe
        text = (
            f"A stale route does not end. {leaver} unsubscribes from {channel} at {self.settle_s:g} s, but what "
            f"{publisher} publishes on {channel} {self.settle_s:g} s later is still sent to {leaver}. "
        )
        if wrote:
            return text + (
                f"{wrote} at {self.settle_s:g} s. A route must end in time, whichever declared value a fault writes."
            )
        if any(event["do"] == "publish" for event in case.events):
            return (
                text
                + "Publications keep the route alive. Only a renewal from its subscriber's side may do that."
            )
        return text + (
            "Every route must end unless it is renewed, for each channel and each slot. Only a renewal for the same "
            "channel that comes from its subscriber's side may keep it alive."
        )
