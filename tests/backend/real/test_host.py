"""Tests unchanged protocols on the host and link of a real node, in virtual time."""

from random import Random

import pytest
from msgspec import Raw

from backend.real.frames import encode
from backend.real.host import LARGEST, Program, wire_bounds
from backend.real.program import configure, node_id, obstacle, real_protocol
from engine.core import storage
from engine.core.declare import fields, has_list
from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.core.trace import SEND
from engine.registry import BUILT_IN, PROTOCOLS, register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.real.virtual import Mesh, line, ring

GLOBAL = {"hash", "spine", "rb", "aodv", "sf"}
WITHOUT_STATE_BY_SLOT = {"mpl", "managed-flooding"}
REAL = [name for name in BUILT_IN if name not in GLOBAL]
SERVING = [name for name in REAL if BUILT_IN[name].services]


def reaches(mesh, sender, receiver):
    """Whether a message that is sent only once arrives, and only once."""
    mesh[receiver].inbox.clear()
    mesh[sender].topics.publish("news", b"today", 0, False)
    return mesh.run(2)[receiver].payloads == [b"today"]


def test_a_real_node_refuses_exactly_the_protocols_that_need_global_knowledge():
    assert {name for name, spec in BUILT_IN.items() if obstacle(spec)} == GLOBAL
    with pytest.raises(ScenarioError, match="only in the simulator: it needs a global list"):
        real_protocol("aodv")


@pytest.mark.slow
@pytest.mark.parametrize("protocol", SERVING)
def test_each_protocol_delivers_over_several_hops_and_only_to_subscribers(protocol):
    # As a client, node 3 could hear both halves of the ring, and stay silent.
    params = {"routers": ["host 3"], "slot_s": 0.005} if protocol == "managed-flooding" else None
    mesh = Mesh([*ring(6), (3, 6)], protocol, params).run(25)
    mesh[6].topics.subscribe("news")
    assert reaches(mesh.run(15), 0, 6)
    assert [k for k, station in mesh.stations.items() if station.inbox] == [6]
    assert mesh.total("rule failed") == mesh.total("malformed") == mesh.total("table full") == 0


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr2", "psvr", "single-tree", "flooding"])
def test_delivery_recovers_after_the_root_node_is_killed_and_again_after_it_restarts(protocol):
    mesh = Mesh(ring(6), protocol)
    root = min(mesh.stations, key=lambda k: mesh[k].v)
    before, after = (root - 1) % 6, (root + 1) % 6
    mesh[after].topics.subscribe("news")
    assert reaches(mesh.run(40), before, after)
    mesh.kill(root)
    assert reaches(mesh.run(90), before, after)
    assert len(mesh[before].host.peers) == 1
    mesh.start(root)
    assert reaches(mesh.run(60), before, after)
    assert mesh.total("rule failed") == 0


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [name for name in REAL if name not in WITHOUT_STATE_BY_SLOT])
def test_adding_and_removing_a_neighbour_leaves_the_protocol_state_unchanged(protocol):
    host = Mesh([(2, 1), (2, 4), (2, 6)], protocol, nodes=8)[2].host
    for w in (1, 4, 6):
        host.meet(w)
    storage.corrupt(host._spec, host.st, Stream(1, "test"), [host.v], host._network)
    before = repr(storage.plain(host.st))
    for w in (0, 3, 7):
        host.meet(w)
        assert repr(storage.plain(host.st)) != before
        host.part(w)
        assert repr(storage.plain(host.st)) == before


@pytest.mark.slow
@pytest.mark.parametrize("protocol", REAL)
def test_real_nodes_accept_every_simulated_message_even_after_memory_corruption(protocol):
    spec = BUILT_IN[protocol]
    events = [{"t": 8, "do": "fail-node", "node": "4"}, {"t": 18, "do": "corrupt", "node": "*", "layer": "*"}]
    if spec.services:
        events += [{"t": 5, "do": "subscribe", "node": v, "channel": "news"} for v in "026"]
        events += [{"t": t + 0.5, "do": "publish", "node": "8", "channel": "news"} for t in range(6, 24)]
    document = {
        "version": 1,
        "topology": {"kind": "grid", "rows": 3, "cols": 3},
        "protocol": {"name": protocol},
    }
    run = Run(
        load_scenario(document | {"duration_s": 25, "events": sorted(events, key=lambda e: e["t"])}),
        trace="all",
        judged=False,
    )
    run.advance(25)
    st = run.simulation.sim.st
    program, sent = Program(spec, st.env, st.par, 1 << 20), {r[7] for r in run.drain() if r[0] == SEND}
    assert sent
    for m in sent:
        for field, value in zip(fields(type(m)), m, strict=True):
            low, high = wire_bounds(program, field)
            assert all(low <= x <= high for x in (value if isinstance(value, tuple) else [value])), m


@pytest.mark.slow
@pytest.mark.parametrize("protocol", REAL)
def test_random_messages_of_a_neighbour_are_refused_or_handled(protocol, caplog):
    mesh, random, spec = Mesh(ring(3), protocol, nodes=8).run(8), Random(1), BUILT_IN[protocol]

    def number():
        return (
            random.choice([-LARGEST, -2, -1, 40, 2**31, LARGEST])
            if random.random() < 0.2
            else random.randrange(8)
        )

    for _ in range(1500):
        kind = random.randrange(len(spec.messages))
        values = [number() for _ in fields(spec.messages[kind].type)]
        if has_list(spec.messages[kind].type):
            values[-1] = [number() for _ in range(random.randrange(7))]
            values[spec.messages[kind].type._fields.index("size")] = len(values[-1])
        mesh[0].host.receive(mesh[1].v, Raw(encode((kind, values, random.randbytes(3), 0))))
        mesh.run(0.002)
    assert [text for text in caplog.messages if "failed" in text] == []


@pytest.mark.parametrize(
    "item", [None, [], [99, [], None, 0], [-1, [], None, 0], [0, [1], None, 0], [0, [0, 0, 0, 8, 1, 1], None, 0],
             [0, [0, 0, 0, 0, 1, 0.5], None, 0], [1, [2, [1]], None, 0], [1, [1, 1], None, 0]]
)  # fmt: skip
def test_an_undecodable_item_is_counted_as_malformed(item):
    mesh = Mesh(line(2), "psvr2").run(3)
    mesh[0].host.receive(mesh[1].v, Raw(encode(item)))
    assert mesh[0].counters["malformed"] == 1


def test_a_node_with_other_settings_is_ignored_with_a_warning(caplog):
    mesh = Mesh(line(3), "psvr2")
    mesh.start(0, "flooding")
    mesh.start(2, params={"hello_s": 0.5})
    assert mesh.run(10)[1].host.peers == []
    assert (
        "node host 0 at node:0 is ignored: it has protocol = flooding, and this node has psvr2"
        in caplog.messages
    )
    assert "node host 2 at node:2 is ignored: it has hello_s = 0.5, and this node has 1.0" in caplog.messages
    assert len(caplog.messages) == 4
    mesh.start(2)
    assert mesh.run(3)[1].host.peers == [mesh[2].v]


def test_a_plugin_runs_and_cannot_read_another_node(tmp_path, caplog, monkeypatch):
    from engine.plugins.starting_point import template

    monkeypatch.setitem(PROTOCOLS, "mine", None)  # so that it is removed afterwards
    (tmp_path / "mine.py").write_text(template("mine").text)
    register(tmp_path / "mine.py")
    mesh = Mesh(line(4), "mine")
    mesh[3].topics.subscribe("news")
    assert reaches(mesh.run(10), 0, 3)

    def peek(st, net, v):
        return getattr(layer := getattr(st, st._fields[-1]), layer._fields[0])[v + 1]

    mesh[0].host._act(0, peek)
    assert caplog.messages == [f"the rule peek failed: KeyError({mesh[0].v + 1})"]
    assert reaches(mesh, 0, 3)


@pytest.mark.parametrize(
    ("mistake", "problem"),
    [
        ("1 // 0", "ZeroDivisionError"),
        ("st.flood.seen[v + 1]", "KeyError"),
        ("st.flood.seen[v][999]", "IndexError"),
        ("st.flood.sen", "AttributeError"),
        ("net.unicast(v, 7, m)", "there is no slot 7"),
        ("net.broadcast(v, Pub(0, None))", "TypeError"),
    ],
)
def test_an_error_in_a_plugin_has_its_file_and_line(mistake, problem, tmp_path, caplog, monkeypatch):
    from engine.plugins.starting_point import template

    monkeypatch.setitem(PROTOCOLS, "mine", None)
    before, after = template("mine").text.split("node v publishes\n")
    (tmp_path / "mine.py").write_text(f"{before}\n    {mistake}\n{after}")
    register(tmp_path / "mine.py")
    mesh = Mesh(line(2), "mine").run(3)
    mesh[0].topics.publish("news", b"today", 0, False)
    assert mesh.run(1).total("rule failed") > 0
    (warning,) = caplog.messages
    assert warning.startswith(
        f"the rule on_publish failed: mine.py:{len(before.splitlines()) + 1}: {problem}"
    )


def test_numpys_numbers_reach_neither_the_state_nor_the_wire(tmp_path, caplog, monkeypatch):
    from engine.plugins.starting_point import template

    monkeypatch.setitem(PROTOCOLS, "mine", None)
    as_numpy = "node v publishes\n    import numpy as np\n    m = type(m)(*np.array(m))\n"
    (tmp_path / "mine.py").write_text(template("mine").text.replace("node v publishes\n", as_numpy))
    register(tmp_path / "mine.py")
    mesh = Mesh(line(3), "mine")
    mesh[2].topics.subscribe("news")
    assert reaches(mesh.run(10), 0, 2)
    assert {type(x) for x in mesh[0].host.st.flood.seen[mesh[0].v]} == {int}
    assert caplog.messages == []


def test_the_node_that_the_parameter_root_names_becomes_the_root():
    mesh = Mesh(line(4), "psvr2", {"root": "host 2"}).run(10)
    assert {s.host.st.tree.root[s.v] for s in mesh.stations.values()} == {mesh[2].v}


@pytest.mark.parametrize(
    ("protocol", "params", "nodes", "name", "problem"),
    [
        ("psvr2", {"hello": 1}, 64, "a", "no such parameter"),
        ("psvr2", {"hello_s": 9}, 64, "a", "dropped between two hellos"),
        ("psvr2", {}, 1, "a", "nodes: out of range"),
        ("psvr2", {}, 64, "a\nb", "not a name"),
        ("mft", {"brokers": "b*"}, 64, "1", "cannot choose"),
        ("mft", {}, 64, "kitchen", "a number from 0 to 63"),
        ("mft", {}, 64, "64", "a number from 0 to 63"),
    ],
)
def test_a_real_node_refuses_invalid_protocol_parameters_node_counts_and_node_names(
    protocol, params, nodes, name, problem
):
    spec = real_protocol(protocol)
    with pytest.raises(ScenarioError, match=problem):
        node_id(spec, name, configure(spec, params, nodes)[0].env.n)


def test_a_malformed_list_in_an_unacknowledged_message_returned_to_its_sender_is_logged(caplog):
    mesh = Mesh(line(2), "psvr2").run(3)
    kind, message = next((k, m.type) for k, m in enumerate(BUILT_IN["psvr2"].messages) if has_list(m.type))
    values = [int(f.name == "size") for f in fields(message)][:-1]
    mesh[0].host.came_back(mesh[1].v, Raw(encode((kind, [*values, []], None, 0))))
    assert "the list has another size" in caplog.text


@pytest.mark.parametrize(
    ("protocol", "warns"), [("phoenix", True), ("simple-routing", True), ("psvr2", False)]
)
def test_a_node_warns_if_its_protocol_may_not_recover_from_a_restart(protocol, warns, caplog):
    Mesh(line(2), protocol)
    assert ("is not self-stabilising" in caplog.text) == warns
