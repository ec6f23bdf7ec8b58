"""Builds short test cases that aim at bugs which the random cases of `generate` rarely reveal.

A brief case publishes immediately after each of several faults, and ends before the network has settled. It requires no
delivery, but a message storm, an exception and a delivery without a subscription are failures.

A settled case is examined like any other case. It has a single fault, corrupts variables to plausible values, publishes
more than a table holds, uses every channel, repeats requests, subscribes in a dense network, lets a single subscriber
leave, or publishes for a disconnected subscriber.

Each case runs only if the protocol makes the promise that it needs.

A corruption with plausible values writes the same value into every entry of a variable. Stored publications are required
only after a single outage of a settled network.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import combinations, product
from math import ceil

from engine.check.case import Case, Event
from engine.check.domains import PLAIN
from engine.check.generate import CHANNELS, NEED_CYCLES, Story
from engine.check.leases import LINE, on_line, requests
from engine.check.model import BURST, is_connected, matches
from engine.check.networks import ROUND, Dice, network, size_of, tree
from engine.check.stated_limits import crowded
from engine.core.declare import CROWDED, NONE, Env, Field, Kind, ProtocolSpec, Seconds, Slot, fields
from engine.core.promises import Promise

NO_FAULTS = (Promise.QUIET, Promise.BURST, Promise.CHURN)
WIDE = 255  # a variable that holds at least this value may hold the number of a publication
FEWEST, MOST = 256, 4096  # the range of table sizes that a case overflows
SHORT_S = 30  # a protocol that takes longer to settle gets fewer cases with a single fault
MOST_STORED = 40  # publications during an outage


def brief_cases(
    spec: ProtocolSpec, promises: Sequence[Promise], seed: int, number: int, *, trees: bool
) -> Iterator[Case]:
    """Yield the cases that publish immediately after faults, and that accompany the random case with this number."""
    faults = [promise for promise in promises if promise not in NO_FAULTS]
    if not faults or "publish" not in spec.services:
        return
    # If corruption is promised, there are two cases. The first always corrupts, and the second two times in three.
    for k in range(2 if Promise.CORRUPTION in faults else 1):
        dice = Dice(seed, "brief", 2 * number + k)
        corrupts = Promise.CORRUPTION in faults and (k == 0 or number % 3 > 0)
        fault = Promise.CORRUPTION if corrupts else dice.one(faults)
        n, clients = min(size_of(number) + 4, 10), fault is Promise.CLIENT_MOVES or dice.chance(0.1)
        start = tree(dice, n) if trees else network(dice, n, cycles=True, clients=clients)
        if corrupts and not trees:  # where nodes have many neighbours, wrong routes can form cycles
            extra_links = (pair for pair in combinations(start.routers, 2) if dice.chance(0.25))
            start = replace(start, links=tuple(sorted({*start.links, *extra_links})))
        story = _Targeted(dice, spec, start, may_divide=Promise.PARTITION in promises)
        earlier = 2 * number + k - (number + 2) // 3  # the brief cases that have corrupted so far
        yield story.publish_after_faults(fault, earlier, may_fail=Promise.NODE_FAILS in faults)


def settled_cases(
    spec: ProtocolSpec,
    promises: Sequence[Promise],
    seed: int,
    number: int,
    *,
    trees: bool,
    channels: Sequence[str] = (),
) -> Iterator[Case]:
    """Yield the targeted cases that wait for the settling time, and that accompany the random case with this number.

    `number` selects the kinds of case, so that each kind recurs at its own interval. With `trees`, no network has a cycle.
    `channels` names each channel that the protocol's parameters allow. If it is empty, the cases with every channel and
    with redundant requests are left out.
    """
    cases = _Settled(Dice(seed, "settled", number), spec, promises, number, trees)
    yield from cases.with_faults()
    yield from cases.with_requests(seed, channels)
    if spec.promised.stores:
        yield from cases.with_outages()


@dataclass(frozen=True)
class _Settled:
    """Builds the cases of `settled_cases`. They share `dice`, so each case depends on those before it."""

    dice: Dice
    spec: ProtocolSpec
    promises: Sequence[Promise]
    number: int
    trees: bool

    def begin(self, n: int, *, clients: bool, fault: Promise = Promise.QUIET) -> _Targeted:
        """Start a case on a random network of n routers that suits this fault."""
        cycles = fault in NEED_CYCLES or self.dice.chance(0.3)
        start = tree(self.dice, n) if self.trees else network(self.dice, n, cycles=cycles, clients=clients)
        return _Targeted(self.dice, self.spec, start, may_divide=False)

    def with_faults(self) -> Iterator[Case]:
        """Yield a case with a single fault, and a case with a plausible corruption, if it is their turn."""
        dice, promises, number = self.dice, self.promises, self.number
        # A single fault uses only promises that the random cases have reached. It is rarer if settling is slow.
        faults = [
            promise for promise in promises[: number + 1] if promise not in (*NO_FAULTS, Promise.CORRUPTION)
        ]
        if faults and number % max(1, ceil(self.spec.promised.settle_s / SHORT_S)) == 0:
            fault = dice.one(faults)
            n = dice.between(3, min(size_of(number) + 1, 6))
            story = self.begin(n, clients=fault is Promise.CLIENT_MOVES or dice.chance(0.2), fault=fault)
            yield story.single_fault(fault)
        # From the first random case with corruption on, every fourth case is accompanied by a plausible corruption.
        turn = number - promises.index(Promise.CORRUPTION) if Promise.CORRUPTION in promises else -1
        if turn >= 0 and turn % 4 == 0:
            story = self.begin(dice.between(2, min(size_of(number), 4)), clients=dice.chance(0.2))
            yield story.corrupt_plausibly(numbers=turn % 12 == 0)

    def with_requests(self, seed: int, channels: Sequence[str]) -> Iterator[Case]:
        """Yield the cases without faults. All but the last kind occur once in each series of `ROUND` cases."""
        services, promised, turn = self.spec.services, self.spec.promised, self.number % ROUND
        if "publish" in services and turn == 6:
            yield self.begin(3, clients=False).overflow()
        if "publish" in services and turn == 7 and len(channels) > len(CHANNELS):
            yield on_line(seed, crowded(LINE, channels, promised.settle_s))
        if "unsubscribe" in services and turn == 8 and channels:
            yield on_line(seed, _redundant_requests(promised.settle_s))
        if promised.subscribe_s is not None and turn == 59 and len(channels) > 1 and not self.trees:
            yield _dense_subscriptions(seed, channels, promised.settle_s, promised.subscribe_s)
        if promised.single_leaver and "unsubscribe" in services and self.number % 8 == 3:
            yield self.begin(min(size_of(self.number), 6), clients=False).leave()

    def with_outages(self) -> Iterator[Case]:
        """Yield the cases for a protocol that stores publications for disconnected subscribers."""
        dice, promises, number = self.dice, self.promises, self.number
        can_partition = {Promise.PARTITION, Promise.MERGE} <= set(promises)
        client_can_leave = Promise.CLIENT_MOVES in promises and not (self.spec.has_far_messages or self.trees)
        if number % 2 == 0 and can_partition and not (client_can_leave and number % 6 == 0):
            yield self.begin(dice.between(2, min(size_of(number), 6)), clients=dice.chance(0.3)).outage()
        elif number % 2 == 0 and client_can_leave:
            yield self.begin(dice.between(2, min(size_of(number), 5)), clients=True).outage(of_client=True)
        faults = [p for p in (Promise.LINK_FAILS, Promise.MERGE) if p in promises]
        if client_can_leave and faults and number % 2 == 1:
            yield self.begin(dice.between(4, 7), clients=True, fault=Promise.LINK_FAILS).absence(faults)


def _redundant_requests(settle_s: float) -> list[Event]:
    """Return events on A–B–C in which A unsubscribes needlessly, B subscribes twice and C unsubscribes twice."""
    a, b, c = LINE
    return [
        *requests("subscribe", 0, [(b, "x"), (b, "x"), (b, "y"), (b, "y"), (c, "x"), (c, "y")]),
        *requests("unsubscribe", settle_s, [(a, "x"), (b, "y"), (c, "x"), (c, "x")]),
        *requests("publish", settle_s + 0.25, [(a, "x"), (a, "y")]),  # the other subscriptions must survive
        *requests("publish", 2 * settle_s, product(LINE, "xy")),
    ]


def _dense_subscriptions(seed: int, channels: Sequence[str], settle_s: float, subscribe_s: float) -> Case:
    """Return a case in which two leaves subscribe in quick succession. The other nodes are all linked to each other.

    A subscription that circles among these nodes uses up their rate limits, so that the next subscription is lost.
    """
    core, leaves = "ABCDE", "FGHIJ"
    links = sorted([*combinations(core, 2), *zip(core, leaves, strict=True)])
    events = [
        *requests("subscribe", settle_s + 0.25, [("I", channels[0])]),
        *requests("subscribe", settle_s + 0.5, [("J", channels[1])]),
        *requests("publish", settle_s + 0.5 + subscribe_s, product("G", channels[:2])),
    ]
    return Case(seed, (*core, *leaves), tuple(links), events=tuple(events))


class _Targeted(Story):
    """Builds the events of one targeted case. Each public method returns a different kind of case."""

    def __init__(self, dice: Dice, spec: ProtocolSpec, start: Case, *, may_divide: bool) -> None:
        super().__init__(dice, spec, start, may_divide=may_divide)
        self.start, self.is_busy = start, False
        self.defaults = {p.name: p.default for p in spec.all_params()}

    def publish_after_faults(self, fault: Promise, turn: int, *, may_fail: bool) -> Case:
        """Return a case in which nodes publish immediately after a fault, or after each of several corruptions.

        Most corruptions hit one variable, because a single wrong variable in a consistent state does more harm than a
        random state, which drops most messages.
        turn: selects that variable from the two top layers, so that each variable gets its share of the cases.
        may_fail: whether a node may also fail between the corruptions.
        """
        dice, variables = self.dice, self._variables()
        self.t += dice.one((0, 12, 12, 12))  # a subscription that is sent once or rarely needs the structure
        self.subscribe_some()
        if dice.chance(0.5):
            self._subscribe_all()
        self.t = 13
        # A protocol written as a class declares no variables, so its own method `corrupt` is called instead.
        if fault is Promise.CORRUPTION and not self.spec.nodes.declares_state:
            for _ in range(4):
                self._corrupt_objects()
                self._publish_at_once()
        if fault is not Promise.CORRUPTION or not variables:
            self.step(fault)
            self._publish_at_once()
            self.publish(16, gap_s=0.5)  # the nodes notice the fault, and disagree for a while
            return self._case()
        # Corrupt the selected variable three times at all nodes ("*"). `variables` has (layer name, field) pairs.
        top_layers = [layer.name for layer in self.spec.layers[-2:]]
        top_variables = [variable for variable in variables if variable[0] in top_layers] or variables
        layer, field = top_variables[turn % len(top_variables)]
        for _ in range(3):
            self.add("corrupt", node="*", layer=layer, field=field.name)
            self._publish_at_once()
        if may_fail and dice.chance(
            0.4
        ):  # publications come back to nodes that have been corrupted meanwhile
            self.add("fail-node", node=self.victim(self.model.routers))
            self.publish(4, gap_s=0)
            self.t += 1 / 128
        # Then set one layer to uniform values, corrupt one random variable, and finally corrupt whole layers.
        self._corrupt_uniformly(dice.one(variables)[0])
        self.request("subscribe", self.users(), self.filters[-1])
        self._publish_at_once()
        layer, field = dice.one(variables)
        if dice.chance(0.5):
            self.add("corrupt", node="*", layer=layer, field=field.name)
        else:
            self._corrupt_variable(layer, field)
        self._publish_at_once()
        self.add("corrupt", node="*", layer=dice.one([*top_layers, "*"]))
        self._publish_at_once()
        return self._case()

    def _publish_at_once(self) -> None:
        """Add four simultaneous publications just after the last event, and move the time on by 0.25 s in all."""
        self.t += 1 / 64
        self.publish(4, gap_s=0)
        self.t += 15 / 64

    def single_fault(self, fault: Promise) -> Case:
        """Return a case in which every node subscribes and one fault follows. No later change can repair the routes."""
        settle_s = self.spec.promised.settle_s
        self.t += self.dice.one((0, 12))
        for node in self.users():
            self.request("subscribe", [node], self.dice.one(self.filters))
        self.t += min(settle_s, SHORT_S)
        if fault is Promise.LINK_FAILS and self.dice.chance(0.6):
            self._flap()
        else:
            self.step(fault)
        self.wait(min(settle_s, SHORT_S))
        self.t += max(0, settle_s - SHORT_S)
        self.publish(12)
        return self._case()

    def _flap(self) -> None:
        """Fail and restore one link three times, and let nodes publish regularly from now on."""
        links, routers = self.model.links, self.model.routers
        redundant_links = [x for x in links if is_connected(routers, set(links) - {x})]
        link, self.is_busy = list(self.dice.one(redundant_links or links)), True
        for do in ("fail-link", "restore-link") * 3:
            self.wait(5)
            self.add(do, link=link)

    def corrupt_plausibly(self, *, numbers: bool) -> Case:
        """Return a case that corrupts a few variables to values that are in use, and publishes after the settling time.

        With `numbers`, every variable that can hold a publication number gets the number of the next publication instead.
        """
        dice, variables = self.dice, self._variables()
        if numbers:
            self._subscribe_all()
        else:
            self.subscribe_some()
        self.t += 12
        self.publish(dice.between(0, 3))
        self.t += 1
        if not self.spec.nodes.declares_state:
            self._corrupt_objects()
        elif numbers and variables:
            if dice.chance(0.3):
                self.add("corrupt", node="*", layer="*")
            # With a current or future time stamp, the next publication looks as if it had just been seen.
            timestamp = self.t + dice.one((0, 900))
            for layer, field in variables:
                if isinstance(field.kind, Seconds):
                    self.add("corrupt", node="*", layer=layer, field=field.name, value=timestamp)
                elif isinstance(field.kind.hi, int) and field.kind.lo <= 1 and field.kind.hi >= WIDE:
                    next_number = len(self.model.publications) + 1
                    self.add("corrupt", node="*", layer=layer, field=field.name, value=next_number)
        else:
            for variable in dice.shuffled(variables)[: dice.between(1, 4)]:
                self._corrupt_variable(*variable)
        self.t += self.spec.promised.settle_s
        self.publish(6)
        return self._case()

    def overflow(self) -> Case:
        """Return a case that publishes more than the protocol's largest table holds, at a rate that is not a burst."""
        axes = [axis for _, field in self._variables() for axis in field.axes]
        # The size of a table's axis is a number or the name of a parameter.
        sizes = [int(axis) if axis.isdigit() else self.defaults.get(axis, 0) for axis in axes]
        self._subscribe_all()
        self.t += self.spec.promised.settle_s
        self.publish(min(max([FEWEST, *sizes]), MOST) + 2 * BURST, gap_s=1 / BURST)
        return self._case()

    def leave(self) -> Case:
        """Return a case in which one subscriber leaves a settled network, and nodes publish while its routes expire."""
        self._subscribe_all()
        # Up to half of the nodes unsubscribe before the network settles, which varies the set of subscribers.
        for node in self.dice.shuffled(self.users())[: self.dice.below(len(self.users()) // 2 + 1)]:
            self.request("unsubscribe", [node], self.filters[0])
        self.t += self.spec.promised.settle_s
        self.request("unsubscribe", [s.node for s in self.model.active()], self.filters[0])
        self.publish(80, gap_s=0.5)
        return self._case()

    def outage(self, *, of_client: bool = False) -> Case:
        """Return a case that disconnects a client or a group of routers, publishes meanwhile, and reconnects it."""
        dice, model = self.dice, self.model
        if of_client:
            client = dice.one(list(model.home))
            links = [(client, model.home[client])]
            self.request("subscribe", [client], self.filters[0])
        else:
            links = self.border()
        self.subscribe_some()
        self.t += self.spec.promised.settle_s + dice.below(4)
        for link in links:
            self.add("fail-link", link=list(link))
        self.t += 0.25
        count = min(dice.one((6, 16, MOST_STORED)), self.spec.promised.stores)
        self.publish(count, gap_s=dice.one((0.25, 1, 1.5)))
        # A client sometimes returns at another router. `links[0][1]` is the router that it has left.
        if of_client and dice.chance(0.6):
            self.add("attach", node=client, to=dice.one([r for r in model.routers if r != links[0][1]]))
        else:
            for link in links:
                self.add("restore-link", link=list(link))
        return self._case()

    def absence(self, faults: Sequence[Promise]) -> Case:
        """Return a case whose only subscriber is a client that is offline during four faults, and then changes router."""
        dice, model, settle_s = self.dice, self.model, self.spec.promised.settle_s
        client = dice.one(list(model.home))
        self.t += 12
        self._subscribe_all([client])
        self.t += 15
        self.add("fail-link", link=[client, model.home[client]])
        for _ in range(4):
            self.t += dice.one((1, 6))
            self.step(dice.one(faults))
        self.t += settle_s
        if others := [router for router in model.live_routers() if router != model.home[client]]:
            self.add("attach", node=client, to=dice.one(others))
        self.t += settle_s
        self.publish(len(self.users()))
        return self._case()

    def _case(self) -> Case:
        """Return the starting network with the events that have been added so far."""
        return replace(self.start, events=tuple(self.events))

    def _subscribe_all(self, nodes: Sequence[str] = ()) -> None:
        """Subscribe these nodes, by default all nodes, to one filter, and make all later publications match that filter."""
        wanted = self.filters[0]
        self.contents = [next(content for content in self.contents if matches(wanted, content))]
        for node in nodes or self.users():
            self.request("subscribe", [node], wanted)

    def _variables(self) -> list[tuple[str, Field]]:
        """Return the variables that may be given any value between their bounds, each with the name of its layer.

        A class has none. Its cases aim at its method `corrupt`, and not at the built-in layer below.
        """
        if not self.spec.nodes.declares_state:
            return []
        # Optional variables are left out: `kind.needs` is CROWDED, or names a parameter that is 0 by default.
        declared = [(layer.name, field) for layer in self.spec.layers for field in fields(layer.state)]
        return [
            (layer, f)
            for layer, f in declared
            if type(f.kind) in PLAIN and f.kind.needs != CROWDED and self.defaults.get(f.kind.needs, True)
        ]

    def _corrupt_objects(self) -> None:
        """Add an event that calls the `corrupt` method of the protocol's class at one node or at all nodes.

        The neighbourhood layer below the class stays consistent.
        """
        node = self.dice.one(("*", self.victim(self.model.routers)))
        self.add("corrupt", node=node, layer=self.spec.layers[-1].name)

    def _corrupt_uniformly(self, layer: str) -> None:
        """Set each integer variable of a layer to 0 or 1 at all nodes. Neighbours then often agree on something wrong."""
        for name, field in self._variables():
            if name == layer and type(field.kind) is Kind:
                # The upper bound may depend on the network, so take the bound of the smallest network: 2 nodes, 1 channel.
                value = min(self.dice.below(2), field.kind.top(Env(2, NONE, 1)))
                if value >= field.kind.lo:
                    self.add("corrupt", node="*", layer=layer, field=field.name, value=value)

    def _corrupt_variable(self, layer: str, field: Field) -> None:
        """Give one variable a value that is in use, or at the edge of its domain. The other variables stay consistent."""
        dice, model, kind = self.dice, self.model, field.kind
        node = self.victim(model.routers)
        values: list[float]
        if isinstance(kind, Slot):
            values = [*range(NONE, sum(node in link for link in model.links))]
        elif isinstance(kind, Seconds):
            values = [0, self.t, self.t + 5, kind.latest]
        else:
            highest, next_publication = (
                kind.top(Env(len(model.routers), NONE, 2)),
                len(model.publications) + 1,
            )
            candidates = (
                kind.lo,
                0,
                1,
                2,
                dice.below(2 * len(model.routers)),
                next_publication,
                highest - 1,
                highest,
            )
            values = [value for value in candidates if kind.lo <= value <= highest]
        # "*" corrupts all nodes. A neighbour slot stays at one node, because its range depends on that node's degree.
        if not isinstance(kind, Slot) and dice.chance(0.5):
            node = "*"
        self.add("corrupt", node=node, layer=layer, field=field.name, value=dice.one(values))
