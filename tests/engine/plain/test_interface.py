"""Tests the hooks, messages, timers, sets and snapshots of protocols in ordinary Python, as the guide describes them."""

import json
import os
import subprocess
import sys
from dataclasses import dataclass, field
from typing import Annotated, Literal

import pytest

import ringcast
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.simulation.energy import radio_use
from ringcast import Protocol, Publication, message
from tests.engine.support import document_of, long_unless, play, publish, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")


class Logging(Protocol):
    def start(self):
        self.log = []

    def publish(self, p):
        pass

    def note(self, *what):
        """Append the current time and these values to the node's log."""
        self.log.append((round(self.now, 6), *what))


def simulate(cls, events=(), duration=10, n=3, until=None, **more):
    """Register a protocol's class, simulate it on a line of n nodes, and return the run."""
    (spec,) = ringcast.register(cls)
    return play(document_of(spec.name, {"kind": "line", "n": n}, list(events), duration, **more), until)


def nodes(run):
    """Return the object of each node in a run."""
    return run.simulation.sim.st.own.node


def fault(do, node, t):
    return {"t": t, "do": do, "node": node}


class MyFlood(Protocol):
    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.flood(None, p)

    @message
    def flood(self, sender, p: Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)


def test_a_flooding_class_delivers_to_remote_subscribers_and_sends_no_hello_messages():
    run = simulate(MyFlood, [subscribe("0"), subscribe("3"), subscribe("2", "other"), publish("0", 1)], n=4)
    assert run.protocol.name == "my-flood"
    assert run.publications[0].delivered == {3: (pytest.approx(1.03), 3)}
    assert run.counts == {"FLOOD": 4}
    assert radio_use(run.simulation).bytes == [17 + 3 * 2 + 20] * 4


def test_a_reboot_cancels_timers_starts_a_new_object_and_repeats_the_subscriptions():
    class Hooks(Logging):
        def start(self):
            super().start()
            self.note("start")
            self.after(4, self.note, "timer")

        def subscribe(self, channel):
            self.note("subscribe", channel)

        def unsubscribe(self, channel):
            self.note("unsubscribe", channel, set(self.subscriptions))

    events = [subscribe(v, name, 1) for v in "01" for name in ("a", "b")]
    events += [{**subscribe(v, "a", 1.5), "do": "unsubscribe"} for v in "01"]
    events += [fault("fail-node", "1", 2), fault("restore-node", "1", 3)]
    events += [{"t": 5, "do": "add-node", "id": "new", "x": 0, "y": 9, "links": ["0"]}]
    first, rebooted, _, new = nodes(simulate(Hooks, events))
    assert first.log == [
        (0, "start"),
        (1, "subscribe", 0),
        (1, "subscribe", 1),
        (1.5, "unsubscribe", 0, {1}),
        (4, "timer"),
    ]
    assert rebooted.log == [(3, "start"), (3, "subscribe", 1), (7, "timer")]
    assert (str(new.id), new.log) == ("new", [(5, "start"), (9, "timer")])


def test_timers_can_be_cancelled_and_repeat_with_their_exact_period():
    class Timers(Logging):
        def start(self):
            super().start()
            self.after(1, self.after(2, self.note, "cancelled").cancel)
            self.ticks = self.every(0.5, self.note)
            self.after(3, self.ticks.cancel)

    found = nodes(simulate(Timers))
    for node in found:
        times = [t for (t,) in node.log]
        assert times == pytest.approx([times[0] + k / 2 for k in range(6)], abs=1e-5)
        assert not node.ticks.is_pending
    assert len({node.log[0] for node in found}) == 3


def test_the_neighbour_up_and_neighbour_down_hooks_run_when_a_neighbour_appears_or_fails():
    class Watching(Logging):
        def neighbour_up(self, node):
            self.note("up", node, node in self.neighbours)

        def neighbour_down(self, node):
            self.note("down", node, node in self.neighbours)

    run = simulate(Watching, [fault("fail-node", "0", 10), fault("restore-node", "0", 20)], 30, n=2)
    times, *what = zip(*nodes(run)[1].log, strict=True)
    assert what == [("up", "down", "up"), (0, 0, 0), (True, False, True)]
    # Hellos come each second, and their timeout is 3.2 s.
    assert all(low < t < high for t, (low, high) in zip(times, [(0, 4), (12, 14.4), (20, 24)], strict=True))
    assert all(nodes(run)[1].neighbours), "node 0 is not false"


@dataclass
class Hello:
    neighbours: list[int]


class Table:
    def __init__(self):
        self.neighbours = []

    def size(self):
        return len(self.neighbours)


def degree(node):
    return len(node.neighbours)


class WithField(Logging):
    def publish(self, p):
        self.note(Hello([]).neighbours)


class WithAttribute(Logging):
    def publish(self, p):
        self.note(Table().size())


class ThroughHelper(Logging):
    def publish(self, p):
        self.note(degree(self))


class WithBoth(WithField):
    def subscribe(self, channel):
        self.note([peer for peer in range(3) if peer in self.neighbours])


@pytest.mark.parametrize(
    ("cls", "has_hellos"),
    [(WithField, False), (WithAttribute, False), (ThroughHelper, True), (WithBoth, True)],
)
def test_hellos_are_sent_only_if_the_class_reads_the_neighbours_of_a_node(cls, has_hellos):
    assert ("HELLO" in simulate(cls, [publish("0", 1)], 2).counts) == has_hellos


def test_a_protocol_class_that_never_sends_reports_a_miss_but_no_counters_or_warnings():
    class Silent(Logging):
        @message
        def unused(self, sender):
            pass

    report = run_report(simulate(Silent, [subscribe("1"), publish("0", 1)]))
    assert ("counters" in report, report["warnings"], report["delivery"]["missed"]) == (False, [], 1)


def test_passing_a_protocol_instance_instead_of_its_class_is_refused():
    with pytest.raises(ringcast.ScenarioError, match="MyFlood, without parentheses"):
        ringcast.run(protocol=MyFlood(), topology={"kind": "line", "n": 2}, duration_s=1)


def test_each_receiver_of_a_broadcast_gets_its_own_copy_of_the_message_arguments():
    class Copies(Logging):
        def publish(self, p):
            self.mine = [1]
            self.all.change(self.mine, extra="named")
            self.mine.append(2)

        @message
        def change(self, sender, numbers, extra="", last=7):
            self.note(sender, list(numbers), extra, last)
            numbers.append(3)

    left, middle, right = nodes(simulate(Copies, [publish("1", 1)]))
    assert left.log == right.log == [(1.01, 1, [1], "named", 7)]
    assert middle.mine == [1, 2]


class Batches(Protocol):
    def start(self):
        self.seen, self.waiting = set(), []

    def publish(self, p):
        self.batch(None, [p])

    @message
    def batch(self, sender, publications: list[Publication]):
        for p in set(publications) - self.seen:
            self.seen.add(p)
            self.deliver(p)
            if not self.waiting:
                self.after(1, self.flush)
            self.waiting.append(p)

    def flush(self):
        self.all.batch(self.waiting)
        self.waiting = []


@pytest.mark.parametrize("pause_s", [2.005, 3.015, 9])
def test_each_publication_in_a_batch_has_its_own_payload_bytes_and_hop_count(pause_s):
    events = [subscribe("3"), publish("0", 1), publish("0", 1.5), publish("1", 2.5)]
    run = Run.resume(simulate(Batches, events, n=4, until=pause_s).snapshot())
    run.advance(10)
    assert [p.delivered[3][1] for p in run.publications] == [3, 3, 2]
    assert radio_use(run.simulation).bytes[2] == 17 + 2 + 3 * (3 * 2 + 20)


class Walk(Protocol):
    """Each node broadcasts, and only the next node of the route keeps the copy, until its timer expires."""

    def publish(self, p):
        self.step(None, p, [0, 1, 0, 1, 2])

    @message
    def step(self, sender, p: Publication, route: list[int]):
        if route[0] == self.id:
            self.after(0.5, self.go_on, p, route[1:])

    def go_on(self, p, route):
        self.all.step(p, route) if route else self.deliver(p)


@pytest.mark.parametrize("pause_s", [2.015, 2.3, 9])
def test_a_publication_that_waits_in_a_timer_keeps_its_hop_count(pause_s):
    run = Run.resume(simulate(Walk, [subscribe("2"), publish("0", 1)], until=pause_s).snapshot())
    run.advance(10)
    assert run.publications[0].delivered == {2: (pytest.approx(1 + 5 * 0.5 + 4 * 0.01), 4)}


def test_overriding_a_message_method_without_the_decorator_is_refused():
    class Quiet(MyFlood):
        def flood(self, sender, p):
            super().flood(sender, p)

    with pytest.raises(ringcast.ScenarioError, match=r"Quiet\.flood replaces an inherited message"):
        simulate(Quiet, [publish("0", 1)])


def test_annotated_class_attributes_with_a_default_become_protocol_parameters():
    class Tuned(Logging):
        wait_s: Annotated[float, "How long to wait.", (0.5, 2)] = 1
        eager: bool = False
        mode: Literal["push", "pull"] = "push"
        tries: int = 3
        state: list[int]
        CONSTANT = 5

    node = nodes(simulate(Tuned, params={"eager": 1, "mode": "pull"}))[0]
    assert repr((node.wait_s, node.eager, node.mode, node.tries)) == "(1.0, True, 'pull', 3)"
    with pytest.raises(ringcast.ScenarioError, match=r"0\.5 to 2 s"):
        simulate(Tuned, params={"wait_s": 3})


def test_a_parameter_without_a_range_can_be_negative_only_if_its_default_is():
    class Signed(Logging):
        offset: int = -1
        count_of_tries: int = 0

    assert nodes(simulate(Signed, params={"offset": -7}))[0].offset == -7
    with pytest.raises(ringcast.ScenarioError, match="count_of_tries"):
        simulate(Signed, params={"count_of_tries": -1})


WORDS = {"pear", "apple", "fig", "lime"}


@dataclass
class Basket:
    fruit: set[str] = field(default_factory=set)


class Unordered(Protocol):
    """Its messages depend on the order of every kind of set, and on random numbers, closures and timers."""

    def start(self):
        self.numbers, self.basket, self.log = set(), Basket(), []
        self.every(0.3, lambda step=8: self.shuffle(step))

    def publish(self, p):
        pass

    def shuffle(self, step):
        self.numbers ^= {step * self.random.randrange(20) for _ in range(6)}
        self.basket.fruit.add(self.random.choice(WORDS))
        table = dict.fromkeys(self.basket.fruit | {"plum"})
        sets = [
            self.numbers,
            self.basket.fruit,
            table.keys() - {"fig"},
            frozenset(enumerate(WORDS)),
            {None, 1, "a"},
        ]
        orders = [list(x) for x in sets]
        self.after(0.4, lambda: self.all.tell(orders, self.random.gauss(0, 1) > 0))

    @message
    def tell(self, sender, orders, coin):
        self.log.append(orders)


def digest_of_unordered():
    return simulate(Unordered, duration=4).digest


def test_sets_in_a_protocol_class_iterate_in_sorted_order():
    log = nodes(simulate(Unordered, duration=4))[0].log
    assert len(log) > 5
    for *sortable, mixed in log:
        assert sortable == [sorted(order) for order in sortable]
        assert mixed == [None, 1, "a"]


@pytest.mark.parametrize("pause_s", [0, 1.0, 2.55])
def test_a_run_continues_from_a_snapshot_as_if_it_had_not_stopped(pause_s):
    saved = json.loads(json.dumps(simulate(Unordered, duration=4, until=pause_s).snapshot()))
    run = Run.resume(saved)
    run.advance(4)
    assert run.digest == digest_of_unordered()


@pytest.mark.slow
@pytest.mark.parametrize("hash_seed", ["1", long_unless(False, "2")])
def test_the_digest_does_not_depend_on_pythons_hash_seed(hash_seed):
    code = "from tests.engine.plain.test_interface import digest_of_unordered as digest; print(digest())"
    environment = {**os.environ, "PYTHONHASHSEED": hash_seed}
    printed = subprocess.check_output([sys.executable, "-c", code], env=environment, text=True)
    assert printed.strip() == digest_of_unordered()
