"""Generates random test cases from a seed. Each case tests one promise, and some add the faults of other promises.

Nodes subscribe, at 0 s or later. Then come up to three steps, each a fault or a change of subscriptions, with or without
time to settle between them. After the last step the protocol gets its `settle_s`, and nodes publish. Half of the cases
also publish while the network heals. The others do not, because traffic can repair what would otherwise stay broken.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from typing import Any

from engine.check.case import Case, Event, Link
from engine.check.model import BURST, Model, is_connected, matches
from engine.check.networks import NAMES, ROUND, Dice, network, size_of
from engine.core.declare import ProtocolSpec
from engine.core.promises import CHECKED_NODES, Promise
from engine.run.environment.inputs import Inputs

Subject = Mapping[str, Any]
CHANNELS: list[Subject] = [{"channel": name} for name in "xyz"]
FILTERS: list[Subject] = [
    {"room": "a"},
    {"temp": [10, 30]},
    {"temp": [20, 25]},
    {"room": "a", "temp": [0, 15]},
    {"channel": "x/#"},
    {"channel": "x/y"},
]
CONTENTS: list[Subject] = [
    {"room": "a", "temp": 10},
    {"room": "b", "temp": 25},
    {"room": "a", "temp": 31},
    {"channel": "x/y"},
    {"channel": "x/z"},
]
NEED_CYCLES = (Promise.LINK_FAILS, Promise.ONE_WAY, Promise.NODE_FAILS)


def generate(
    spec: ProtocolSpec, promises: Sequence[Promise], seed: int, number: int, on: Case | None = None
) -> Case:
    """Return the random test case that `seed` and `number` determine: a network with faults and requests.

    Successive numbers test the `promises` in turn. If `on` is given, its network is used instead of a random network.
    """
    dice, promise = Dice(seed, "check", number), promises[number % len(promises)]
    clients = promise is Promise.CLIENT_MOVES or dice.chance(0.25)
    start = on or network(dice, size_of(number), cycles=promise in NEED_CYCLES, clients=clients)
    story = Story(dice, spec, start, may_divide=Promise.PARTITION in promises)
    # The case tests its own promise, and in half of the cases one or two further random promises.
    story.tell([promise, *(dice.one(promises) for _ in range(dice.one((0, 0, 1, 2))))])
    # Watching every access to the state is slow, so only the first cases of a series and 5 % of the others do it.
    guarded = number % ROUND < len(Promise) or dice.chance(0.05)
    return replace(start, events=tuple(story.events), guarded=guarded)


class Story:
    """Builds the random events of a case. A model tracks the network, so that only possible events are chosen.

    `t` is the time of the next event. `may_divide` says whether the fault of a node or link may partition the network.
    """

    def __init__(self, dice: Dice, spec: ProtocolSpec, start: Case, *, may_divide: bool) -> None:
        """Make the random choices that hold for the whole case: who may publish, how often, and on which subjects."""
        self.dice, self.spec, self.model, self.may_divide = dice, spec, Model(start), may_divide
        self.t = 0.0
        self.events: list[Event] = []
        self.only_clients = bool(start.homes) and (Inputs(spec).only_peers or dice.chance(0.5))
        # In a busy case, nodes also publish during the pauses between events.
        self.is_busy = dice.chance(0.5)
        self.filters = self.contents = CHANNELS[: dice.between(2, 3)]
        # A content-based protocol is sometimes tested with attribute filters instead of plain channels.
        if spec.by_content and dice.chance(0.4):
            self.filters, self.contents = FILTERS, CONTENTS

    def tell(self, steps: Sequence[Promise]) -> None:
        """Add all events of a case: subscriptions, a fault or change for each promise in `steps`, and publications."""
        dice, promised = self.dice, self.spec.promised
        self.t += dice.one((0, 0, 1, 15))
        self.subscribe_some()
        # Each step is a pause, perhaps some publications, the fault itself, and perhaps a change of subscriptions.
        for k, promise in enumerate(steps):
            settles = promise is Promise.CHURN or dice.chance(0.25)
            self.wait(promised.settle_s if settles else dice.between(0 if k else 8, 25))
            if dice.chance(0.5):
                self.publish(4)
                self.t += promised.deliver_s
            self.step(promise)
            if dice.chance(0.3):
                self.t += dice.between(0, 8)
                self.change_subscriptions()
        # After the settling time, the remaining publications test whether the protocol has recovered.
        self.wait(promised.settle_s)
        if Promise.BURST in steps:
            self.publish(dice.between(BURST + 1, 48), gap_s=0)
            self.t += 2
        self.publish(8)
        self.publish(4, gap_s=dice.between(1, 5))  # routes and leases age meanwhile
        if promised.subscribe_s is not None:
            self._subscribe_late(promised.subscribe_s)

    def subscribe_some(self) -> None:
        """Let one random node subscribe to two filters, and add a random number of further subscriptions."""
        dice = self.dice
        eager = dice.one(self.users())
        for wanted in dice.shuffled(self.filters)[:2]:
            self.request("subscribe", [eager], wanted)
        for _ in range(dice.between(0, min(len(self.users()) + 2, 12))):
            self.request("subscribe", self.users(), dice.one(self.filters))

    def _subscribe_late(self, subscribe_s: float) -> None:
        """Add new subscriptions to the settled network, and publications as soon as `subscribe_s` has passed."""
        filters, contents = (CHANNELS, CHANNELS) if self.filters[0] in CHANNELS else (FILTERS, CONTENTS)
        for _ in range(2):
            in_use = [s.wanted for s in self.model.active()]
            wanted = min(self.dice.shuffled(filters), key=in_use.count)  # existing routes would hide a delay
            # Another subscription comes just before the subscription under test, which up to three nodes then publish to.
            self.request("subscribe", self.users(), self.dice.one(self.filters))
            self.t += 0.25
            self.request("subscribe", self.users(), wanted)
            self.t += subscribe_s
            for node in self.dice.shuffled(self.users())[:3]:
                self.request("publish", [node], next(c for c in contents if matches(wanted, c)))
            self.t += max(1, self.spec.promised.deliver_s)

    def add(self, do: str, **fields: Any) -> None:
        """Append an event at the current time, and apply it to the model."""
        self.events.append({"t": self.t, "do": do, **fields})
        self.model.play(self.t, self.events[-1:])

    def wait(self, seconds: float) -> None:
        """Move the time of the next event on by `seconds`. If `is_busy` is set, add a publication every few seconds."""
        end = self.t + seconds
        while self.is_busy and (t := self.t + self.dice.between(1, 6)) < end - 1:
            self.t = t
            self.publish(1, gap_s=0)
        self.t = end

    # --- applications

    def users(self) -> list[str]:
        """Return the working nodes that may subscribe and publish."""
        model = self.model
        nodes = model.home if self.only_clients else [*model.routers, *model.home]
        return [node for node in nodes if node not in model.failed]

    def request(self, do: str, among: Sequence[str], about: Subject) -> None:
        """Let a random node from `among` subscribe, unsubscribe or publish, if the protocol supports that request."""
        if among and do in self.spec.services:
            self.add(do, node=self.dice.one(among), **(about if about in CHANNELS else {"content": about}))

    def publish(self, count: int, gap_s: float = 0.25) -> None:
        """Add `count` publications, `gap_s` apart, by the nodes in turn. Contents that have a subscriber are preferred."""
        subscriptions, users = self.model.subscriptions, self.dice.shuffled(self.users())
        wanted = [c for c in self.contents if any(matches(s.wanted, c) for s in subscriptions)]
        for k in range(count if users else 0):
            # Repeating `wanted` in the list makes these contents three times as likely as the others.
            self.request("publish", [users[k % len(users)]], self.dice.one(2 * wanted + self.contents))
            self.t += gap_s

    def change_subscriptions(self) -> None:
        """End up to half of the subscriptions, and add up to two new subscriptions."""
        dice = self.dice
        active = dice.shuffled(s for s in self.model.active() if s.node not in self.model.failed)
        for subscription in active[: dice.between(1, max(1, len(active) // 2))]:
            self.request("unsubscribe", [subscription.node], subscription.wanted)
            self.t += dice.one((0, 0, 3))
        for _ in range(dice.between(0 if self.model.active() else 1, 2)):
            self.request("subscribe", self.users(), dice.one(self.filters))

    # --- faults

    def step(self, promise: Promise) -> None:
        """Add the faults or changes of subscriptions that test this promise."""
        match promise:
            case Promise.QUIET | Promise.BURST:
                self.change_subscriptions()
            case Promise.CHURN:
                self.change_subscriptions()
                self.publish(60, gap_s=0.75)
            case Promise.PARTITION | Promise.MERGE:
                self._divide(merge=promise is Promise.MERGE)
            case Promise.JOIN:
                self._join()
            case Promise.CORRUPTION:
                self._corrupt()
            case _:
                for _ in range(self.dice.one((1, 1, 2, 3))):
                    self._single_fault(promise)
                    self.t += self.dice.one((0, 1, 6))

    def _single_fault(self, promise: Promise) -> None:
        """Add one reboot, node failure, client move or link failure, depending on the promise, if the network allows it."""
        dice, model = self.dice, self.model
        routers, links = model.live_routers(), model.live_links()
        clients = [client for client in model.home if client not in model.failed]
        # Unless this is true, only a router or link without which the network stays connected may fail for good.
        may_partition = self.may_divide and len(routers) > 2 and dice.chance(0.2)
        if promise is Promise.REBOOT:
            node = self.victim(routers + clients)
            self.add("fail-node", node=node)
            self._outage()
            self.add("restore-node", node=node)
        elif promise is Promise.NODE_FAILS:
            removable_routers = [
                r for r in routers if may_partition or is_connected(set(routers) - {r}, links)
            ]
            if removable_routers:
                self.add("fail-node", node=self.victim(removable_routers + clients))
        elif promise is Promise.CLIENT_MOVES:
            if moves := [(c, router) for c in clients for router in routers if router != model.home[c]]:
                client, router = dice.one(moves)
                self.add("attach", node=client, to=router)
        elif removable_links := [
            x for x in links if may_partition or is_connected(routers, set(links) - {x})
        ]:
            # The order of the two ends decides the direction of a one-way failure.
            link = dice.shuffled(dice.one(removable_links))
            self.add("fail-link", link=link, **({"oneway": True} if promise is Promise.ONE_WAY else {}))
            if dice.chance(0.25):
                self._outage()
                self.add("restore-link", link=link)

    def victim(self, nodes: Sequence[str]) -> str:
        """Choose the node that a fault hits.

        The choice prefers the node with the most links, which is usually the root, and the first node, which is the leader.
        """
        hub = max(nodes, key=lambda node: sum(node in link for link in self.model.links))
        return self.dice.one((hub, hub, nodes[0], self.dice.one(nodes), self.dice.one(nodes)))

    def _outage(self) -> None:
        """Let a random time pass between a fault and its repair, and sometimes change subscriptions halfway through.

        The times range from too short for the nodes to notice the fault to long enough for table entries to expire.
        """
        seconds = self.dice.one((0.5, 2, 8, 30))
        self.wait(seconds / 2)
        if self.dice.chance(0.3):
            self.change_subscriptions()
        self.wait(seconds / 2)

    def border(self) -> list[Link]:
        """Return the links that connect a random connected group of routers to the rest of the network."""
        routers, links = self.model.live_routers(), self.model.live_links()
        inside = {self.dice.one(routers)}
        # Grow the group by one neighbour at a time. The result is the border before the last node was added.
        for _ in range(self.dice.between(1, max(1, len(routers) // 2))):
            border = [(a, b) for a, b in links if (a in inside) != (b in inside)]
            inside.update(self.dice.one(border) if border else ())
        return border

    def _divide(self, *, merge: bool) -> None:
        """Partition the network by failing links. With `merge`, restore the links after an outage."""
        border = self.border()
        for link in border:
            self.add("fail-link", link=list(link))
        if merge:
            self._outage()
            for link in border:
                self.add("restore-link", link=list(link))

    def _join(self) -> None:
        """Add events in which new routers join, at random or as a long chain, and sometimes an event for a new link."""
        dice, model = self.dice, self.model
        as_chain = len(model.routers) > 5 and dice.chance(0.4)  # the network gets far deeper than it was
        max_joiners = CHECKED_NODES - len(model.routers) - len(model.home)
        for k in range(min(max_joiners, 14 if as_chain else dice.between(1, 3))):
            neighbours = dice.shuffled(model.live_routers())[: dice.between(1, 2)]
            node, x, y = NAMES[len(model.routers)], dice.below(300), dice.below(300)
            # In a chain, each router after the first is linked only to the router that joined before it.
            self.add(
                "add-node", id=node, x=x, y=y, links=model.routers[-1:] if as_chain and k else neighbours
            )
            self.t += 0 if as_chain else dice.one((0, 1, 6))
        if model.routers[-1] in self.users():
            self.request("subscribe", model.routers[-1:], dice.one(self.filters))
        linked = set(map(frozenset, model.links))
        unlinked_pairs = [
            pair for pair in combinations(model.live_routers(), 2) if frozenset(pair) not in linked
        ]
        if unlinked_pairs and dice.chance(0.3):
            self.add("add-link", link=list(dice.one(unlinked_pairs)))

    def _corrupt(self) -> None:
        """Corrupt one node or all nodes, and in half of the cases also the messages in flight."""
        dice = self.dice
        # "*" selects all nodes, or all layers.
        node = dice.one(("*", "*", self.victim(list(self.model.parts()))))
        self.add("corrupt", node=node, layer=dice.one(("*", "*", dice.one(self.spec.layers).name)))
        if dice.chance(0.5):
            # The publication ensures that there are messages in flight.
            self.publish(1, gap_s=0)
            self.add("corrupt-messages", share=1)
