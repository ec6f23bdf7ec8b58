"""Tests protocols in ordinary Python on real nodes: in virtual time, on loopback, and in a testbed."""

import asyncio
from random import Random

import pytest
from msgspec import Raw

import ringcast
from backend.real import host as host_module
from backend.real import testbed
from backend.real.frames import ROOM, encode
from backend.real.packed import MOST_WORDS
from engine.plain.messages import DEEPEST
from engine.plain.values import node_id
from engine.plugins.found import VARIABLE
from engine.registry import register
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast import NodeId, Protocol, Publication, message
from tests.backend.real.virtual import Mesh, line
from tests.engine.plain import classes_for_runs
from tests.engine.plain.classes_for_runs import Batcher, Bundle, Handover, MyFlood, on_a_line

pytestmark = [pytest.mark.usefixtures("own_registry"), pytest.mark.timeout(120)]


def mesh_of(cls, n=2, params=None):
    return Mesh(line(n), register(cls)[0].name, params).run(1)


def object_of(station):
    return station.host.st.own.node[station.v]


@pytest.mark.parametrize("cls", [MyFlood, Batcher])
def test_every_publication_of_a_burst_arrives_with_its_payload(cls):
    mesh, sent = mesh_of(cls, 3), [bytes([k]) * 900 for k in range(100)]  # more than one datagram can hold
    mesh[2].topics.subscribe("news")
    for payload in sent:
        mesh[0].topics.publish("news", payload, 0, False)
    assert mesh.run(3)[2].payloads == sent
    assert max(len(frame) for _, frame, _ in mesh.frames) < (ROOM if cls is MyFlood else 10_000)
    assert mesh.total("payload missing") == mesh.total("rule failed") == mesh.total("malformed") == 0


def test_a_protocol_class_gets_neighbour_callbacks_and_its_stored_publications_keep_their_payloads(
    monkeypatch,
):
    monkeypatch.setattr(host_module, "PAYLOADS", 4)
    mesh = mesh_of(Handover)
    mesh.kill(1)
    mesh[0].topics.publish("news", b"old", 0, False)
    for k in range(20):
        mesh[0].host.publish(0, k, b"not kept")
    mesh.run(10).start(1).topics.subscribe("news")
    assert mesh.run(10)[1].payloads == [b"old"]
    node = object_of(mesh[0])
    assert (node.met, str(node.id)) == (["host 1"], "host 0")
    gone = mesh[1].v
    mesh.kill(1)
    mesh.run(70)
    assert (node.lost, node.neighbours, mesh[0].host.peers) == ([gone], set(), [])
    node.to(node.lost[0]).give([])
    assert (mesh[0].counters["not a neighbour"], mesh.total("rule failed")) == (1, 0)


class Taker(Protocol):
    def start(self):
        self.got, self.ticks = [], 0
        self.every(1.0, self.tick)
        self.after(0.5, self.got.append, "cancelled").cancel()

    def tick(self):
        self.ticks += 1

    def publish(self, p):
        self.all.typed(Bundle([p]), {self.id: 1.5}, "text")

    @message
    def typed(self, sender, bundle: Bundle, costs: dict[NodeId, float], text: str):
        self.got.append((bundle, costs, text))

    @message
    def anything(self, sender, value):
        self.got.append(value)


def item_of(station, name, *values):
    """Return the kind and the encoded fields of the message `name` with these values, as a neighbour would send them."""
    kind, m = next((k, m) for k, m in enumerate(station.host._spec.messages) if m.name == name)
    return kind, list(m.type.signature.pack(values))


def test_a_protocols_timers_on_a_real_node_repeat_and_can_be_cancelled():
    node = object_of(mesh_of(Taker).run(9)[0])
    assert (node.ticks, node.got) == (10, [])


def test_rebroadcasts_of_a_publication_are_capped_in_message_handlers_but_not_in_timers():
    class Echo(Protocol):
        def publish(self, p):
            self.every(0.1, self.all.again, p, False)
            self.all.again(p, True)

        @message
        def again(self, sender, p: Publication, echoes: bool):
            self.count("echoed" if echoes else "repeated")
            if echoes:
                self.all.again(p, True)

    mesh = mesh_of(Echo)
    mesh[0].host.publish(1, 7, b"x")
    assert mesh.run(2.002)[1].host.counters == {"count.echoed": 6, "count.repeated": 20}


def nested(depth):
    return frozenset([nested(depth - 1), 0]) if depth else 1


@pytest.mark.parametrize(
    ("name", "values", "is_accepted"),
    [
        ("TYPED", (Bundle([Publication(1, 7, node_id(1, ""))]), {}, ""), True),
        ("TYPED", (Bundle([Publication(1, 8, node_id(1, ""))]), {}, ""), False),
        ("TYPED", (Bundle([Publication(1, 7, node_id(1 << 31, ""))]), {}, ""), False),
        ("TYPED", (Bundle(), {node_id(-1, ""): 1.0}, ""), False),
        ("ANYTHING", (nested(DEEPEST),), True),
        ("ANYTHING", (nested(DEEPEST + 1),), False),
        ("ANYTHING", (bytes(MOST_WORDS - 2),), True),
        ("ANYTHING", (bytes(MOST_WORDS - 1),), False),
    ],
    ids=range(8),
)
def test_a_received_message_is_dropped_if_an_id_is_out_of_range_or_it_is_too_deep_or_too_long(
    name, values, is_accepted
):
    mesh = mesh_of(Taker)
    mesh[0].host.receive(mesh[1].v, Raw(encode((*item_of(mesh[0], name, *values), None, 0))))
    assert (len(object_of(mesh[0]).got), mesh[0].counters["malformed"]) == (is_accepted, not is_accepted)


def test_a_message_that_is_too_long_is_counted_at_its_sender():
    mesh = mesh_of(Taker)
    object_of(mesh[0]).all.anything([1 << 60] * 7000)
    assert (mesh.run(1)[0].counters["too long"], object_of(mesh[1]).got) == (1, [])


def test_node_internal_message_types_are_rejected_when_a_neighbour_sends_them():
    mesh = mesh_of(Taker)
    node, local = (
        object_of(mesh[0]),
        [x for x in enumerate(mesh[0].host._spec.messages) if x[1].shape == "local"],
    )
    for kind, m in local:
        mesh[0].host.receive(mesh[1].v, Raw(encode((kind, [1] * len(m.type._fields), None, 0))))
    assert object_of(mesh[0]) is node
    assert mesh[0].counters["malformed"] == len(local) == 6


@pytest.mark.slow
def test_mutated_messages_are_refused_or_have_the_declared_types():
    mesh, random = mesh_of(Taker), Random(1)
    p, node = Publication(1 << 61, 1, node_id(5, "")), object_of(mesh[0])
    typed = item_of(mesh[0], "TYPED", Bundle([p, p]), {p.publisher: 0.5}, "Grüße")
    anything = item_of(mesh[0], "ANYTHING", {(1, None): [b"a", 1 << 70, {2.5, "x"}], 3: nested(3)})
    for _ in range(4000):
        kind, (*numbers, words) = random.choice([typed, anything])
        words, k = list(words), random.randrange(len(words))
        word = random.choice([-(1 << 62), -1, 1 << 40, (1 << 63) - 1, *range(14)])
        words[k : k + random.choice([0, 1, 1, 1, 2])] = [word] * random.choice([0, 1, 1, 1, 1, 500])
        item = encode(
            (kind + (random.random() < 0.02) * word % 12, [*numbers[:-1], len(words), words], b"x", 0)
        )
        mesh[0].host.receive(mesh[1].v, Raw(item[: random.choice([None] * 19 + [k + 1])]))
    assert mesh[0].counters["malformed"] + len(node.got) == 4000
    assert mesh[0].counters["rule failed"] == 0
    records = [x for x in node.got if isinstance(x, tuple) and isinstance(x[0], Bundle)]
    assert 20 < len(records) < len(node.got) < 2000
    for bundle, costs, text in records:
        assert all(type(p) is Publication and 0 <= p.channel < 8 for p in bundle.publications)
        assert all(type(w) is NodeId and isinstance(cost, int | float) for w, cost in costs.items())
        assert type(text) is str


@pytest.mark.slow
@pytest.mark.parametrize(("cls", "counter"), [(MyFlood, "count.redundant"), (Batcher, "count.batches")])
def test_nodes_on_loopback_deliver_payloads(cls, counter):
    sent = [b"%d" % k * 100 for k in range(50)]

    async def exchange():
        async with (
            ringcast.Node(listen=0, protocol=cls) as a,
            ringcast.Node(listen=0, protocol=cls, peers=a.address) as b,
            ringcast.Node(listen=0, protocol=cls, peers=b.address) as c,
        ):
            a.confirm_s = 0.0
            c.subscribe("news")
            for payload in sent:
                await a.publish("news", payload)
            assert [(await anext(c)).payload for _ in sent] == sent
            assert a.counters[counter] > 0

    asyncio.run(exchange())


def until(run, condition):
    """Advance the run in steps of 0.1 s until the condition holds."""
    while not condition():
        run.advance(run.now + 0.1)


@pytest.fixture
def from_file(monkeypatch):
    """Register the protocol classes of `classes_for_runs` as a plug-in file, so that node processes can load them."""
    monkeypatch.setenv(VARIABLE, "")  # so that the testbed's value is removed afterwards
    register(classes_for_runs.__file__)


@pytest.mark.slow
@pytest.mark.usefixtures("from_file")
@pytest.mark.parametrize(
    ("name", "sent"),
    [pytest.param("pinging-flood", "FLOOD", marks=pytest.mark.long), ("pinging-batcher", "BATCH")],
)
def test_real_node_processes_report_the_same_counts_as_the_simulator(name, sent):
    scenario = load_scenario(on_a_line(publications=0, protocol={"name": name}, duration_s=120))
    publish = {"do": "publish", "node": "0", "channel": "a"}
    simulated = Run(scenario, trace="none")
    simulated.advance(1)
    for _ in range(3):
        simulated.command(publish)
    simulated.advance(10)
    expected = run_report(simulated)
    with testbed.real_run(scenario) as run:
        mirror = testbed.mirror_of(run)
        until(run, lambda: [node and len(node.heard) for node in mirror.st.own.node] == [1, 2, 1])
        for _ in range(3):
            run.command(publish)
        until(
            run,
            lambda: (
                mirror.own_counters == {f"count.{k}": x for k, x in expected["counters"].items()}
                and run.counts[sent] == expected["messages"][sent]
            ),
        )
        until(run, lambda: all(p.delivered and p.messages == 3 for p in run.publications))
    report = testbed.real_report(run)
    real, model = report["radio_use"], expected["radio_use"]
    assert real["nodes"]["publication_bytes"] == model["nodes"]["publication_bytes"]
    assert real["total"]["upkeep_bytes"] == 17 * report["messages"]["PING"]
    assert [p["delivered"]["2"]["hops"] for p in report["publications"]] == [2] * 3
    assert [node.seen for node in mirror.st.own.node] == [{1, 2, 3}] * 3
    assert any(row.startswith("count.") for row in testbed.comparison(expected, report))


@pytest.mark.slow
@pytest.mark.usefixtures("from_file")
def test_testbed_commands_restart_and_corrupt_the_protocol_objects_in_node_processes():
    scenario = load_scenario(on_a_line(2, 0, protocol={"name": "handover"}, duration_s=120))
    with testbed.real_run(scenario) as run:
        mirror = testbed.mirror_of(run)
        nodes = mirror.st.own.node
        until(run, lambda: nodes[0] and "1" in nodes[0].met)
        run.command({"do": "corrupt", "node": "*", "layer": "handover"})
        until(run, lambda: mirror.own_counters["count.corrupted"] == 2)
        run.command({"do": "fail-node", "node": "1"})
        until(run, lambda: not nodes[0].neighbours)
        before = len(nodes[0].met)
        run.command({"do": "restore-node", "node": "1"})
        until(run, lambda: len(nodes[0].met) > before and nodes[1].subscriptions == {0})
    assert not {"rule failed", "malformed"} & mirror.counters.keys()


@pytest.mark.long
def test_real_node_processes_count_empty_batches_as_control_overhead(tmp_path, monkeypatch):
    monkeypatch.setenv(VARIABLE, "")  # so that the testbed's value is removed afterwards
    (tmp_path / "empty.py").write_text(
        "from ringcast import Protocol, Publication, message\n"
        "class Empty(Protocol):\n"
        "    def start(self): self.every(0.1, self.all.batch, [])\n"
        "    def publish(self, p: Publication): self.all.batch([p])\n"
        "    @message\n"
        "    def batch(self, sender, publications: list[Publication]): pass\n"
    )
    protocol = {"name": register(tmp_path / "empty.py")[0].name}
    with testbed.real_run(load_scenario(on_a_line(publications=0, protocol=protocol, duration_s=120))) as run:
        until(run, lambda: run.counts["BATCH"] > 5)
    report = testbed.real_report(run)
    total = report["radio_use"]["total"]
    assert (total["publication_bytes"], total["upkeep_bytes"]) == (0, (17 + 2) * report["messages"]["BATCH"])


@pytest.mark.slow
def test_a_node_process_whose_object_cannot_be_saved_goes_on_without_reporting_its_state(
    tmp_path, monkeypatch
):
    monkeypatch.setenv(VARIABLE, "")  # so that the testbed's value is removed afterwards
    (tmp_path / "unsaved.py").write_text(
        "from ringcast import Protocol, Publication, message\n"
        "class Unsaved(Protocol):\n"
        "    def start(self):\n"
        "        self.numbers = (k for k in range(9))\n"
        "        self.every(0.1, self.all.ping)\n"
        "    def publish(self, p: Publication): pass\n"
        "    @message\n"
        "    def ping(self, sender): pass\n"
    )
    protocol = {"name": register(tmp_path / "unsaved.py")[0].name}
    with testbed.real_run(load_scenario(on_a_line(publications=0, protocol=protocol, duration_s=120))) as run:
        until(run, lambda: run.counts["PING"] > 5)
        assert testbed.mirror_of(run).counters["not reported"] > 0
