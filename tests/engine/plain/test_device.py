"""Tests `position`, `snr_db`, `channel_busy` and `send_failed` against values that follow from the scenario."""

import json
import math
from dataclasses import dataclass
from operator import attrgetter
from statistics import mean, stdev
from typing import get_args

import pytest

import ringcast
from engine.check.generate import generate
from engine.check.report import check, finished
from engine.check.task import Task
from engine.core.errors import PluginError
from engine.core.promises import Promise, Promises
from engine.core.warning_kinds import texts
from engine.interpreted import checked_port
from engine.radios.registry import Models
from engine.run.environment import movement
from engine.run.environment.neighbour_slots import NeighbourSlots
from engine.run.run import Run
from engine.run.why.without import Memories
from ringcast import Protocol, Publication, message
from tests.engine.plain.test_interface import Logging, nodes
from tests.engine.run.code.test_code import traced
from tests.engine.support import document_of, long_unless, play, publish, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")

PATH_LOSS = {"kind": "log-distance", "path_loss_db": 50, "exponent": 2.5, "shadowing_db": 0, "fading_db": 0}
RADIOS = {
    "ideal": {"kind": "ideal"},
    "unfair": {"kind": "ideal", "order": "random"},
    "measured": {"kind": "measured"},
    "unit-disk": {"kind": "unit-disk"},
    "simple": PATH_LOSS,
    "ieee802.15.4": PATH_LOSS | {"mac": "ieee802.15.4"},
    # The noise is 11.01 dB lower in 500 kHz, so this power gives the same signal-to-noise ratios.
    "lora": PATH_LOSS
    | {"kind": "lora", "spreading_factor": 7, "bandwidth_hz": 5e5, "tx_dbm": -11.01, "acks": True},
}
WITH_BIT_ERRORS = ("simple", "ieee802.15.4")
WITH_POWERS = (*WITH_BIT_ERRORS, "lora")
SHARED = ("unit-disk", *WITH_POWERS)
PLACES = {"a": (0, 0), "b": (10, 0), "c": (10, 20)}
TRIANGLE = {
    "kind": "explicit",
    "nodes": [{"id": name, "x": x, "y": y} for name, (x, y) in PLACES.items()],
    "range_m": 30,
}


def snr_at(distance_m):
    """The log-distance model, with 0 dBm sent and a noise of −100 dBm."""
    return 100 - 50 - 25 * math.log10(distance_m)


def document(cls, radio="ideal", events=(), duration=3, topology=TRIANGLE, **more):
    (spec,) = ringcast.register(cls)
    return document_of(
        spec.name, topology, list(events), duration, radio=RADIOS.get(str(radio), radio), **more
    )


def logs(run):
    return [[entry[1:] for entry in node.log] for node in nodes(run)]


def continued(run, until):
    resumed = Run.resume(json.loads(json.dumps(run.snapshot())))
    resumed.advance(until)
    return resumed


def test_every_kind_of_radio_is_tested_here():
    kinds = {get_args(model.model_fields["kind"].annotation)[0] for model in get_args(Models)}
    assert {radio["kind"] for radio in RADIOS.values()} == kinds


# --- position


class Placed(Logging):
    def publish(self, p):
        self.note(*self.position)


@pytest.mark.parametrize("radio", RADIOS)
def test_a_node_knows_its_position_after_a_move_a_join_and_a_snapshot(radio):
    changes = [
        {"t": 1.5, "do": "move-node", "node": "b", "x": 7, "y": -3},
        {"t": 1.5, "do": "add-node", "id": "d", "x": 1, "y": 2},
    ]
    events = [publish("b", 1), *changes, publish("b", 2), publish("d", 2)]
    run = continued(play(document(Placed, radio, events), 1.75), 3)
    assert logs(run) == [[], [(10, 0), (7, -3)], [], [(1, 2)]]


def test_a_position_follows_the_movement():
    mobility = {"kind": "trace", "paths": {"a": [[0, 0, 0], [10, 20, -10]]}}
    events = [publish("a", 2.01), publish("a", 6.01)]
    run = continued(play(document(Placed, "ideal", events, 7, mobility=mobility), 4), 7)
    assert logs(run)[0] == [pytest.approx((4, -2)), pytest.approx((12, -6))]


def test_a_position_is_in_metres_if_the_network_is_in_kilometres():
    topology = {"kind": "explicit", "nodes": TRIANGLE["nodes"], "links": [["a", "b"]], "unit": "km"}
    run = continued(play(document(Placed, "ideal", [publish("c", 2)], topology=topology), 1), 3)
    assert logs(run)[2] == [(10_000, 20_000)]


def test_a_network_without_positions_gives_those_of_its_drawing_even_if_nobody_watches():
    topology = {"kind": "gnp", "n": 8, "mean_degree": 4}
    run = play(
        document(Placed, "ideal", [publish(str(v), 1) for v in range(8)], topology=topology), drawn=False
    )
    drawing = run.scenario.network(drawn=True)
    assert logs(run) == [[point] for point in zip(drawing.x, drawing.y, strict=True)]
    assert len({log[0] for log in logs(run)}) == 8


@pytest.mark.slow
def test_in_the_checkers_networks_nodes_are_apart_and_linked_nodes_are_nearer_than_others():
    (spec,) = ringcast.register(Placed)
    for number in range(10, 100, 3):
        case = generate(spec, [Promise.QUIET], 1, number)
        run = play(case.document({"name": spec.name}, 1), 0, drawn=False)
        at = {name: run.simulation.sim.net.position(v) for v, name in enumerate(case.nodes)}
        assert len(set(at.values())) == len(at)
        lengths = {(a, b): math.dist(at[a], at[b]) for a in case.routers for b in case.routers if a < b}
        linked = [lengths.pop(link) for link in case.links]
        assert mean(linked) < mean(lengths.values() or [math.inf])


def test_a_helper_reads_the_position_of_its_node_although_other_objects_have_positions_too():
    @dataclass
    class Entry:
        node: Protocol
        position: tuple = ()

        def update(self):
            self.position = self.node.position

    class Helped(Logging):
        def publish(self, p):
            entry = Entry(self)
            entry.update()
            self.note(*entry.position)

    assert logs(play(document(Helped, "ideal", [publish("c", 1)])))[2] == [(10, 20)]


@dataclass
class Neighbour:
    position: tuple


def offset(me, other):
    return me.position[0] - other.position[0], me.position[1] - other.position[1]


class Table:
    def __init__(self, owner):
        self.position = owner.position


class ThroughFunction(Logging):
    def publish(self, p):
        self.note(*offset(self, Neighbour((0, 0))))


class ThroughOwner(Logging):
    def publish(self, p):
        self.note(*Table(self).position)


class ThroughAttrgetter(Logging):
    def publish(self, p):
        self.note(*attrgetter("position")(self))


class ThroughSuper(Placed):
    @property
    def position(self):
        return tuple(map(round, super().position))


class Tagging(Placed):
    def __init_subclass__(cls, *, tag):
        cls.title = tag


class Tagged(Tagging, tag="Tagged"):
    pass


@pytest.mark.parametrize("cls", [ThroughFunction, ThroughOwner, ThroughAttrgetter, ThroughSuper, Tagged])
def test_ordinary_ways_to_read_the_position_work(cls):
    assert logs(continued(play(document(cls, "ideal", [publish("c", 2)]), 1), 3))[2] == [(10, 20)]


# --- snr_db and channel_busy


class Measuring(Logging):
    def publish(self, p):
        self.all.data(p)
        self.to(1).data(p)
        self.note(self.snr_db(None), self.snr_db(1))

    @message
    def data(self, sender, p: Publication):
        self.note(self.snr_db(sender), self.snr_db(3 - self.id - sender))
        self.after(0, lambda: self.note(self.snr_db(sender), None))


@pytest.mark.parametrize("moves", [False, True])
@pytest.mark.parametrize("radio", RADIOS)
def test_snr_db_is_that_of_the_frame_being_handled_and_otherwise_none(radio, moves):
    more = {"mobility": {"kind": "trace", "paths": {"a": [[0, 0, 0], [0.5, 4, 0]]}}} if moves else {}
    run = play(document(Measuring, radio, [publish("a", 1)], **more))
    sender, nothing = (4 * moves, 0), (None, None)
    b, c = (
        (pytest.approx(snr_at(math.dist(sender, PLACES[w])), abs=0.01), None)
        if radio in WITH_POWERS
        else nothing
        for w in "bc"
    )
    assert logs(run) == [[nothing], [b, nothing] * 2, [c, nothing]]


@pytest.mark.slow
@pytest.mark.parametrize("radio", WITH_BIT_ERRORS)
def test_snr_db_includes_the_fading_that_decides_whether_a_frame_arrives(radio):
    events = [publish("a", 1 + k / 10) for k in range(300)]

    def measured(**settings):
        fading = RADIOS[radio] | {"fading_db": 3, "coherence_s": 0.05, **settings}
        return [x for x, _ in logs(play(document(Measuring, fading, events, 32)))[2] if x is not None]

    values = measured()
    assert (mean(values), stdev(values)) == pytest.approx((snr_at(math.hypot(10, 20)), 3), abs=0.4)
    values = measured(sensitivity_dbm=-85)  # 15 dB above the noise
    assert 15 <= min(values) < 15.3


class Listening(Logging):
    def publish(self, p):
        self.note(self.channel_busy())
        if self.id == 0:
            self.all.data(p)

    @message
    def data(self, sender, p: Publication):
        self.busy_on_arrival = self.channel_busy()


@pytest.mark.parametrize("radio", [name for name in RADIOS if name != "lora"])  # see test_lora.py
def test_the_channel_is_busy_exactly_while_a_frame_is_on_the_air(radio):
    times = [1 + k / 5000 for k in range(1, 70)]
    events = [subscribe("b"), publish("a", 1), *(publish("b", t) for t in times)]
    run = play(document(Listening, radio, events, 1.2))
    listener = nodes(run)[1]
    assert listener.busy_on_arrival is False
    busy = [t for t, is_busy in listener.log if is_busy]
    if radio in SHARED:
        # A publication has 17 + 3 · 2 + 20 bytes, at 250 kbit/s.
        assert len(busy) / 5000 == pytest.approx(43 * 8 / 250_000, abs=1 / 5000)
        assert busy[-1] - busy[0] == pytest.approx((len(busy) - 1) / 5000)
    else:
        assert busy == []


def test_a_signal_below_the_threshold_of_carrier_sense_leaves_the_channel_free():
    events = [publish("a", 1), *(publish(node, 1 + k / 2000) for k in range(1, 30) for node in "bc")]
    run = play(
        document(Listening, PATH_LOSS | {"mac": "simple", "carrier_sense_dbm": -80}, events, 1.2)
    )  # b has −75, and c −84
    assert [any(is_busy for (is_busy,) in log) for log in logs(run)[1:]] == [True, False]


class Chatty(Logging):
    reads: bool = True

    def start(self):
        self.log = []
        self.every(0.03, self.tick)

    def tick(self):
        self.read(None)
        self.all.chat(self.random.random())

    @message
    def chat(self, sender, x):
        self.read(sender)
        if x < 0.1:
            self.to(sender).chat(1.0)

    def read(self, sender):
        if self.reads:
            self.note(self.position, self.snr_db(sender), self.channel_busy())


@pytest.mark.slow
@pytest.mark.parametrize("radio", [long_unless(x in ("ideal", "ieee802.15.4", "lora"), x) for x in RADIOS])
def test_reading_changes_nothing_and_gives_the_same_values_after_snapshots_and_single_steps(radio):
    crowd = {"kind": "geometric", "n": 16, "mean_degree": 8, "side_m": 80}
    settings = RADIOS[radio] | ({"fading_db": 3, "coherence_s": 0.01} if radio in WITH_POWERS else {})
    quiet, whole = (
        play(document(Chatty, settings, [], 0.5, crowd, params={"reads": reads})) for reads in (False, True)
    )
    assert whole.digest == quiet.digest
    assert [x.drawn for x in whole.simulation.sim.streams] == [x.drawn for x in quiet.simulation.sim.streams]
    assert any(busy for log in logs(whole) for *_, busy in log) == (radio in SHARED)
    run = Run(whole.scenario)
    for k in range(1, 5):
        run = continued(run, k / 10)
        for _ in range(7):
            run.step_event()
    assert logs(continued(run, 0.5)) == logs(whole)


@pytest.mark.slow
def test_the_exhaustive_search_sees_the_same_values_as_a_run():
    class Sane(Protocol):
        promises = Promises(settle_s=2.0)

        def start(self):
            self.seen, self.at = set(), self.position

        def publish(self, p):
            self.flood(None, p, None)

        @message
        def flood(self, sender, p: Publication, origin):
            is_sane = origin != self.at == self.position and not self.channel_busy()
            if is_sane and self.snr_db(sender) is None and p.id not in self.seen:
                self.seen.add(p.id)
                self.deliver(p)
                self.all.flood(p, self.position)

    report = finished(
        check(ringcast.register(Sane)[0].name, Task((Promise.QUIET,), 0, exhaustive=True, nodes=3))
    )
    assert report.outcome == "passed", report.sentence


def test_a_replay_for_why_sees_the_values_of_the_original_moment():
    moved = {"t": 0.1, "do": "move-node", "node": "b", "x": 3, "y": 3}
    run = play(document(Chatty, "simple", [moved]), 0)
    sim = run.simulation.sim
    memories, handler = Memories(run.simulation, 1), sim.handlers[0]

    def noted(st, net, v, *rest):
        if v == 1:
            memories.note(sim.cause, handler, *rest)
        handler(st, net, v, *rest)

    def read():
        return [entry for entry in nodes(run)[1].log if entry[2] is not None]

    sim.handlers[0], sim.fused[noted] = noted, None
    memories.timer_ran(noted)
    run.advance(0.3)
    assert len({entry[1] for entry in read()}) == 2
    # A replay that differs from the run finds no decisive message.
    assert memories.decisive(noted, read) > 0


# --- send_failed


class Sending(Logging):
    def publish(self, p):
        self.to(1).data(p, [1, 2])

    @message
    def data(self, sender, p: Publication, numbers):
        self.deliver(p)

    def send_failed(self, node, name, arguments):
        super().send_failed(node, name, arguments)
        self.note(str(node), name, arguments[0].id, arguments[1])
        getattr(self.to(2), name)(*arguments)


FAILURE = [subscribe("c"), publish("a", 0.5), {"t": 1, "do": "fail-node", "node": "b"}, publish("a", 2)]


@pytest.mark.parametrize("radio", RADIOS)
def test_a_unicast_that_is_given_up_can_be_sent_to_another_node(radio):
    run = play(document(Sending, radio, FAILURE))
    assert logs(run) == [[("b", "data", 2, [1, 2])], [], []]
    assert [{v: hops for v, (_, hops) in p.delivered.items()} for p in run.publications] == [{}, {2: 1}]


@pytest.mark.parametrize("radio", SHARED)
def test_without_acknowledgements_only_a_unicast_that_was_never_sent_fails(radio):
    class Burst(Sending):
        def publish(self, p):
            for k in range(3):
                self.to(1).data(p, k)

        def send_failed(self, node, name, arguments):
            self.note(arguments[1])

    run = play(document(Burst, RADIOS[radio] | {"acks": False, "queue": 2}, FAILURE[2:]))
    assert logs(run)[0] == [(2,)]


def test_the_debugger_shows_the_hook_and_a_snapshot_keeps_a_returning_message():
    run = play(document(Sending, "ideal", FAILURE), 2.005)
    run.step_event()
    run = continued(run, run.now - 1e-9)
    assert logs(run)[0] == []
    run.step_event()
    assert logs(run)[0] == [("b", "data", 2, [1, 2])]
    (call,) = traced(run)["calls"]
    assert (call["cause"], call["sender"], call["message"]["name"]) == ("returned", "b", "DATA")


@pytest.mark.parametrize("radio", ["ideal", "unfair", "unit-disk"])
def test_the_hook_names_a_node_whose_slot_was_given_away(radio, monkeypatch):
    class Persistent(Logging):
        def start(self):
            self.log = []
            if self.id == 0:
                self.every(0.01, self.to(1).ping)

        @message
        def ping(self, sender):
            pass

        def send_failed(self, node, name, arguments):
            self.note(str(node))

    monkeypatch.setattr(movement, "SLOTS_FOR_ALL", 2)
    # Each node has room for one neighbour, and c takes the place of b.
    monkeypatch.setattr(NeighbourSlots, "free", lambda n, most: NeighbourSlots([[v, v] for v in range(n)]))
    paths = {"b": [[0.2, 10, 0], [0.3, 5000, 0]], "c": [[0, 0, 5000], [0.2, 0, 5000], [0.3, 0, 10]]}
    mobility = {"kind": "trace", "paths": paths}
    settings = RADIOS[radio] | ({} if radio in SHARED else {"delay_s": 0.1})
    run = play(document(Persistent, settings, [], 1, mobility=mobility), 0.35)
    assert 1 not in run.simulation.sim.peers[0]
    run = continued(run, 1)
    assert set(logs(run)[0]) == {("b",)}
    assert len(run.simulation.sim.addressees) < 70


def test_sending_again_into_a_full_queue_for_ever_is_stopped(monkeypatch):
    class Stubborn(Sending):
        def publish(self, p):
            self.all.data(p, 0)
            self.to(1).data(p, 0)

        def send_failed(self, node, name, arguments):
            self.to(node).data(*arguments)

    monkeypatch.setattr(checked_port, "MAX_IN_FLIGHT", 5)
    with pytest.raises(PluginError, match=r"time stands still: send_failed.*self\.after"):
        play(document(Stubborn, {"kind": "unit-disk", "queue": 1}, [publish("a", 1)]))


def test_a_helpers_attribute_with_the_name_of_the_hook_does_not_disable_it():
    @dataclass
    class Totals:
        send_failed: int = 0

    class Counting(Sending):
        def publish(self, p):
            self.note(Totals().send_failed)
            super().publish(p)

    assert logs(play(document(Counting, "ideal", FAILURE)))[0][-1] == ("b", "data", 2, [1, 2])


@pytest.mark.slow
def test_a_method_that_only_resembles_the_hook_causes_a_warning():
    class Misnamed(Logging):
        def send_failed(self, node, message):
            pass

    class Called(Sending):
        def start(self):
            self.after(9, self.send_failed, 1, "data", ())

    class Waiting(Logging):
        def send_failed(self, node, name, arguments):
            yield

    for cls, words in ((Misnamed, "other arguments"), (Called, "calls it itself"), (Waiting, "yield")):
        (warning,) = [x for x in texts(play(document(cls), 0).warnings()) if "failed unicasts" in x]
        assert words in warning
    assert not [x for x in texts(play(document(Sending), 0).warnings()) if "failed unicasts" in x]


def test_an_error_in_a_timers_call_names_its_line_in_a_class_that_reads_its_position():
    class Wrong(Logging):
        def publish(self, p):
            self.after(1, self.publish, p, self.position)

    with pytest.raises(PluginError, match="Pass the function and then") as caught:
        play(document(Wrong, "ideal", [publish("a", 1)]))
    assert caught.value.line == Wrong.publish.__code__.co_firstlineno + 1


# --- errors


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("if self.channel_busy: pass", r"tested without being called.*Write self\.channel_busy\(\)"),
        ("x = self.snr_db; x or 0", r"Write self\.snr_db\(sender\)"),
        ("not self.channel_name", r"Write self\.channel_name\(channel\)"),
        ("self.snr_db > 3", "Add its arguments in parentheses"),
        ("self.snr_db()", r"Write self\.snr_db\(sender\)"),
        (
            "self.position = list(self.position)",
            r"in wrong\.py:4 hides Ringcast's position.*self\.my_position",
        ),
        ("self.snr_db = getattr(self, 'snr_db')(None)", r"in wrong\.py:4 hides Ringcast's snr_db"),
        ("self.observe('snr', self.snr_db(None))", "None cannot be added to snr.*test for None"),
    ],
)
def test_a_wrong_use_of_a_reading_is_explained_at_its_line(line, words, tmp_path):
    path = tmp_path / "wrong.py"
    path.write_text(
        f"from ringcast import Protocol\nclass Wrong(Protocol):\n def publish(self, p):\n  {line}\n"
    )
    with pytest.raises(PluginError, match=words) as caught:
        play(document(path, "ideal", [publish("a", 1)]))
    assert caught.value.line == 4


def test_a_reading_that_is_kept_as_a_function_survives_a_snapshot():
    class Keeping(Logging):
        def start(self):
            self.log, self.sense = [], self.channel_busy
            self.after(1.5, self.channel_busy)

        def publish(self, p):
            self.note(self.sense())

    assert logs(continued(play(document(Keeping, "ideal", [publish("a", 2)]), 1), 3))[0] == [(False,)]
