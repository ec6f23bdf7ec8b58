"""Computes which subscribers must get each publication, from the test case alone.

This module shares no code with the engine, the judges or the delivery log: it has its own graph search and its own
matching of filters. An import contract enforces this. The search is not that of NetworkX, which the standalone HTML file
does not contain.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import groupby
from math import inf
from typing import Any

from engine.check.case import SCHEDULING, Case, Event, InvalidCase, Link
from engine.core.promises import Promise

REQUESTS = ("subscribe", "unsubscribe", "publish")
CORRUPTIONS = ("corrupt", "corrupt-messages")
BURST = 8  # more publications than this within a second are a burst


def subject(event: Event) -> Mapping[str, Any]:
    """Return the filter of a subscription event, or the content of a publication event."""
    return event.get("content") or {"channel": event["channel"]}


def matches(wanted: Mapping[str, Any], content: Mapping[str, Any]) -> bool:
    """Return whether the content satisfies each attribute of the filter: an exact value, a range or a topic prefix."""
    return all(name in content and _fits(want, content[name]) for name, want in wanted.items())


def _fits(want: Any, value: Any) -> bool:
    """Return whether a value satisfies one attribute of a filter."""
    if isinstance(want, list):
        return bool(want[0] <= value <= want[1])
    if isinstance(want, str) and want.endswith("/#"):
        return f"{value}/".startswith(want[:-1])
    return bool(want == value)


def components(nodes: Iterable[str], links: Iterable[Link]) -> dict[str, str]:
    """Map each node to a representative of its connected component. Links to nodes outside `nodes` are ignored."""
    neighbours: dict[str, list[str]] = {node: [] for node in nodes}
    for a, b in links:
        if a in neighbours and b in neighbours:
            neighbours[a].append(b)
            neighbours[b].append(a)
    representative: dict[str, str] = {}
    for first in neighbours:
        stack = [first]
        while stack:
            if (node := stack.pop()) not in representative:
                representative[node] = first
                stack += neighbours[node]
    return representative


def is_connected(nodes: Iterable[str], links: Iterable[Link]) -> bool:
    """Whether the nodes are exactly one component."""
    return len(set(components(nodes, links).values())) == 1


@dataclass
class Subscription:
    """A node's subscription to the filter `wanted`, from time `begin` until time `end`."""

    node: str
    wanted: Mapping[str, Any]
    begin: float
    end: float = inf


@dataclass(frozen=True)
class Expectation:
    """A publication, and the subscriptions that it matches.

    subscriptions: the matching subscriptions of other nodes that the publication can reach.
    needs: the promises that a protocol must make for these deliveries to be required.
    away: the matching subscriptions that it cannot reach. Both lists are empty if the publisher is cut off from its router.
    own: the matching subscriptions of the publisher.
    """

    t: float
    node: str
    content: Mapping[str, Any]
    subscriptions: tuple[Subscription, ...]
    needs: frozenset[Promise]
    away: tuple[Subscription, ...] = ()
    own: tuple[Subscription, ...] = ()


class Model:
    """Follows the events of a case, and records the network, the subscriptions and what each publication must reach.

    Raises InvalidCase.
    """

    def __init__(self, case: Case) -> None:
        self.routers, self.links = list(case.routers), list(case.links)
        self.home = dict(zip(case.clients, case.homes, strict=True))
        self.failed: set[str] = set()
        self.cut: set[Link] = set()  # directed
        self.subscriptions: list[Subscription] = []
        self.publications: list[Expectation] = []
        self.faults = [0.0]
        """When the network or the memory of nodes changed. The start counts."""
        self.corruptions = [e["t"] for e in case.events if e["do"] in CORRUPTIONS]
        self.planted = {e["value"] for e in case.events if "value" in e}
        """The values that corruption writes on purpose."""
        self._past = {Promise.QUIET}
        self._parts: dict[str, str] | None = None
        self.changes = {0.0: self.needs()}
        """By the time of each fault and each change of a subscription: the promises that require the network to settle."""
        self.actions: dict[float, set[str]] = {}
        """By the same times: the commands, other than publications."""
        self.whole = {0.0: True}
        """By the same times: whether all nodes work and are connected afterwards."""
        if not is_connected(self.routers, self.links) or not set(case.homes) <= set(self.routers):
            raise InvalidCase("the network must be connected at the start")
        for t, events in groupby(case.events, lambda event: event["t"]):
            self.play(t, list(events))

    def play(self, t: float, events: list[Event]) -> None:
        """Apply all events that happen at time t to the model."""
        events = [event for event in events if event["do"] not in SCHEDULING]
        # More than `BURST` publications within a second require the promise `burst`.
        recent_publications = sum(p.t > t - 1 for p in self.publications[-BURST - 1 :])
        if recent_publications + sum(e["do"] == "publish" for e in events) > BURST:
            self._past.add(Promise.BURST)
        for event in events:
            named_nodes = [
                event.get("node", "*"),
                event.get("to", "*"),
                *event.get("link", event.get("links", ())),
            ]
            if not set(named_nodes) <= {"*", *self.routers, *self.home}:
                raise InvalidCase("unknown node")
            if event["do"] not in REQUESTS:
                self._change_network(event)
                self._parts = None
                self.faults.append(t)
            elif event["node"] not in self.failed:
                self._request(event)
        # Every event other than a publication is a change after which the network has to settle again.
        if actions := {event["do"] for event in events} - {"publish"}:
            component = self.parts()
            cut_router_links = [link for link in self.cut if self.home.keys().isdisjoint(link)]
            # Look for a link that has failed in both directions, although its ends are still connected by another path.
            if any(
                (b, a) in self.cut and component.get(a, a) == component.get(b, b) for a, b in cut_router_links
            ):
                self._past.add(Promise.LINK_FAILS)  # links between components belong to a partition
            self.changes[t] = self.needs()
            self.actions.setdefault(t, set()).update(actions)
            self.whole[t] = not self.failed and len(set(component.values())) == 1

    def live_routers(self) -> list[str]:
        """The routers that have not failed."""
        return [router for router in self.routers if router not in self.failed]

    def live_links(self) -> list[Link]:
        """Return the links that work in both directions and join two working routers."""
        whole = (link for link in self.links if self.cut.isdisjoint((link, link[::-1])))
        return [link for link in whole if self.failed.isdisjoint(link)]

    def parts(self) -> dict[str, str]:
        """Map each working node to its connected component. A client is alone if its router or its link has failed."""
        if self._parts is None:
            live = [node for node in (*self.routers, *self.home) if node not in self.failed]
            client_links = [link for link in self.home.items() if link not in self.cut]
            self._parts = components(live, [*self.live_links(), *client_links])
        return self._parts

    def needs(self) -> frozenset[Promise]:
        """Return the promises that a protocol must make for deliveries to be required after the events so far."""
        part = self.parts()
        # These two promises depend on the current network. `_past` has the promises that earlier events have required.
        present = {
            Promise.NODE_FAILS: bool(self.failed),
            Promise.PARTITION: len({part[router] for router in self.live_routers()}) != 1,
        }
        return frozenset(self._past | {promise for promise, holds in present.items() if holds})

    def active(self) -> list[Subscription]:
        """The subscriptions that have not ended."""
        return [s for s in self.subscriptions if s.end == inf]

    def _request(self, event: Event) -> None:
        """Record a subscription, an unsubscription, or a publication with its expected receivers."""
        t, node, about = event["t"], event["node"], subject(event)
        if event["do"] == "publish":
            component = self.parts()
            wanting = [s for s in self.active() if matches(s.wanted, about)]
            matching = [s for s in wanting if s.node != node]
            # If the publisher is a client that is cut off from its router, no other node has to get the publication.
            if node in self.home and component.get(self.home[node]) != component[node]:
                matching = []
            reachable = tuple(s for s in matching if component.get(s.node) == component[node])
            unreachable = tuple(s for s in matching if component.get(s.node) != component[node])
            own = tuple(s for s in wanting if s.node == node)
            self.publications.append(Expectation(t, node, about, reachable, self.needs(), unreachable, own))
            return
        existing = [s for s in self.active() if (s.node, s.wanted) == (node, about)]
        if event["do"] == "subscribe" and not existing:
            self.subscriptions.append(Subscription(node, about, t))
        elif event["do"] == "unsubscribe" and existing:
            existing[0].end = t

    def _change_network(self, event: Event) -> None:
        """Apply a fault, repair or other change to the network, and note which promise it requires."""
        match event["do"]:
            case "fail-node":
                self.failed.add(event["node"])
            case "restore-node":
                self.failed.discard(event["node"])
                self._past.add(Promise.REBOOT)
            case "fail-link" | "restore-link":
                self._change_link(event, fails=event["do"] == "fail-link")
            case "add-link":
                self._note_merge(event["link"])
                self.links.append(self._link(event, exists=False))
                self._past.add(Promise.JOIN)
            case "add-node":
                self._note_merge(event["links"])
                self.routers.append(event["id"])
                self.links += [(other, event["id"]) for other in event["links"]]
                self._past.add(Promise.JOIN)
            case "attach":
                if (event["node"], event["to"]) in self.cut:
                    raise InvalidCase("the client's link to this router has failed")
                self.home[event["node"]] = event["to"]
                self._past.add(Promise.CLIENT_MOVES)
            case do if do in CORRUPTIONS:
                self._past.add(Promise.CORRUPTION)
            case do:
                raise InvalidCase(f"the model does not know {do}")

    def _change_link(self, event: Event, *, fails: bool) -> None:
        """Apply the failure or the repair of a link."""
        if tuple(event["link"]) in self.home.items():
            # This is the link between a client and its router. Its outage counts as a move of the client.
            client, router = event["link"]
            both = {(client, router), (router, client)}
            self.cut = self.cut | both if fails else self.cut - both
            self._past.add(Promise.CLIENT_MOVES)
            return
        a, b = self._link(event, exists=True)
        if not fails:
            self._note_merge([a, b])
            self.cut -= {(a, b), (b, a)}
        elif event.get("oneway"):
            self.cut.add((a, b))
            self._past.add(Promise.ONE_WAY)
        else:
            self.cut |= {(a, b), (b, a)}

    def _link(self, event: Event, *, exists: bool) -> Link:
        """Return the two ends of an event's link. Raises InvalidCase unless the link's existence agrees with `exists`."""
        a, b = event["link"]
        if a == b or exists != ((a, b) in self.links or (b, a) in self.links):
            raise InvalidCase("no such link" if exists else "not a new link")
        return a, b

    def _note_merge(self, ends: Iterable[str]) -> None:
        """Record that the case needs the promise `merge` if a new link between `ends` joins separate partitions."""
        part = self.parts()
        if len({part[end] for end in ends if end in part}) > 1:
            self._past.add(Promise.MERGE)
