"""Tests the parameters of a class that are nodes, sets of nodes, text, enumerations, optional or infinite."""

import json
import math
from enum import Enum
from itertools import pairwise
from typing import Annotated, Literal

import networkx as nx
import pytest

import ringcast
from backend.catalogue.protocols import Protocol as Described
from backend.real.program import configure, node_id
from engine import registry
from engine.check.case import Case
from engine.check.search import Checker
from engine.check.stand_ins import document_of
from engine.core.declare import Param
from engine.core.errors import PluginError, ScenarioError
from engine.run.batch import play_one
from engine.run.run import Run
from engine.run.sharing import shared
from engine.scenario import share_link
from engine.scenario.scenario import as_document, load_scenario
from engine.sweeps import load_sweep
from ringcast import NodeId, Protocol, Publication, message


class Mode(Enum):
    PUSH = 1
    PULL = 2


class Kinds(Protocol):
    sink: NodeId = ""
    backup: NodeId | None = None
    roots: frozenset[NodeId] = frozenset()
    relays: set[NodeId] | None = None
    label: str = "*"
    note: str | None = None
    mode: Mode = Mode.PUSH
    fallback: Mode | None = None
    style: Literal["a", "b"] | None = None
    hops: Annotated[int | None, "The hop limit.", (1, 9)] = None
    eager: bool | None = None
    keep_s: float = math.inf
    wait_s: Annotated[float, (0, math.inf)] | None = 1.0

    def publish(self, p: Publication):
        pass


class Relayed(Protocol):
    """A publication floods to the sink, which floods it to everybody."""

    sink: NodeId = NodeId(15)

    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.data(None, p, False)

    @message
    def data(self, sender, p: Publication, is_released: bool):
        is_released |= self.id == self.sink
        if (p.id, is_released) not in self.seen:
            self.seen.add((p.id, is_released))
            if is_released:
                self.deliver(p)
            self.all.data(p, is_released)


@pytest.fixture(autouse=True, scope="module")
def _registered():
    names = [registry.register(cls)[0].name for cls in (Kinds, Relayed, Growing)]
    yield
    for name in names:
        registry.remove(name)


IDS = ["2", "s1", "0", "s2", "x"]
LINE = {
    "kind": "explicit",
    "nodes": [{"id": x} for x in IDS[:-1]] + [{"id": "x", "name": "Gateway"}],
    "links": [list(pair) for pair in pairwise(IDS)],
}


def document(params, name="kinds", **more):
    return {
        "version": 1,
        "topology": LINE,
        "protocol": {"name": name, "params": params},
        "duration_s": 9,
        **more,
    }


def started(params, until_s=0.1, **more):
    run = Run(load_scenario(document(params, **more)))
    run.advance(until_s)
    return run


def objects(run):
    return run.simulation.sim.st.own.node


def test_the_defaults_reach_a_node():
    values = vars(objects(started({}))[0])
    assert (values.pop("sink").name, values.pop("mode")) == ("0", Mode.PUSH)  # the centre of the line
    expected = {"roots": frozenset(), "label": "*", "keep_s": math.inf, "wait_s": 1.0}
    assert values == dict.fromkeys(values) | expected


@pytest.mark.parametrize(
    ("name", "given", "shown"),
    [
        ("sink", 2, "2"),
        ("sink", "Gateway", "Gateway"),
        ("backup", "x", "Gateway"),
        ("roots", [0, "Gateway"], "frozenset({0, Gateway})"),
        ("roots", "s*", "frozenset({s1, s2})"),
        ("roots", "s2, 2", "frozenset({2, s2})"),
        ("relays", {"share": 1}, "{2, s1, 0, s2, Gateway}"),
        ("relays", [], "set()"),
        ("label", "", "''"),
        ("note", 7, "'7'"),
        ("fallback", "PULL", "<Mode.PULL: 2>"),
        ("style", "b", "'b'"),
        ("hops", 3, "3"),
        ("eager", False, "False"),
        ("keep_s", 5, "5.0"),
        ("wait_s", "inf", "inf"),
        ("wait_s", None, "None"),
    ],
)
def test_a_value_reaches_a_node_through_a_link_and_a_snapshot(name, given, shown):
    scenario = load_scenario(document({name: given}))
    run = Run(share_link.decode(share_link.encode(shared(scenario))).scenario)
    run.advance(0.1)
    resumed = Run.resume(json.loads(json.dumps(run.snapshot(), allow_nan=False)))
    assert repr(getattr(objects(resumed)[0], name)) == shown
    assert resumed.protocol.nodes.variables(resumed.simulation.sim.st, 0) == {}


def test_a_node_parameter_equals_that_node_alone():
    assert [node.id == node.sink for node in objects(started({"sink": 0}))] == [x == "0" for x in IDS]


class Growing(Protocol):
    members: set[NodeId] = set()  # noqa: RUF012
    mode: Mode = Mode.PUSH

    def start(self):
        self.members.add(self.id)

    def publish(self, p: Publication):
        pass


def test_each_node_has_its_own_mutable_set():
    first, second = objects(started({"members": ["0"]}, name="growing"))[:2]
    assert (repr(first.members), repr(second.members), Growing.members) == ("{2, 0}", "{s1, 0}", set())


def test_an_enumeration_that_no_method_names_belongs_to_the_protocol():
    assert Mode in registry.protocol("growing").nodes.classes


@pytest.mark.parametrize(
    ("params", "words"),
    [
        ({"sink": "s11"}, "unknown node.*did you mean 's1'"),
        ({"sink": None}, "unknown node"),
        ({"sink": ["s1"]}, "unknown node"),
        ({"roots": ["s1", "q"]}, r"roots\[1\].*unknown node"),
        ({"roots": [["s1"]]}, "roots"),
        ({"roots": "q*"}, "no node has such an id"),
        ({"roots": None}, "not a choice of nodes"),
        ({"label": None}, "not text"),
        ({"label": "x" * 1001}, "too long"),
        ({"mode": 1}, "PUSH or PULL"),
        ({"hops": 10}, "from 1 to 9, or null"),
        ({"hops": "inf"}, "not a number"),
        ({"keep_s": "-inf"}, 'out of range.*or "inf"'),
    ],
)
def test_a_wrong_value_is_refused(params, words):
    with pytest.raises(ScenarioError, match=words):
        started(params)


def test_a_default_that_the_network_lacks_is_refused():
    with pytest.raises(ScenarioError, match=r"params\.sink.*the default is not a node of this network"):
        started({}, name="relayed")


@pytest.mark.parametrize(
    ("hint", "default", "words"),
    [
        (NodeId, None, r"Add `\| None`"),
        (NodeId, 1.5, "Give the name of a node"),
        (frozenset[NodeId], "A", "Give names"),
        (str, 1, "declared as str"),
        (Mode, 1, "declared as Mode"),
        (int, math.inf, "declared as int"),
        (float, math.nan, "declared as float"),
        (int | str, 1, "a type that a form cannot set"),
        (frozenset[int], frozenset(), "a type that a form cannot set"),
    ],
)
def test_a_wrong_declaration_is_refused(hint, default, words):
    with pytest.raises(PluginError, match=words):
        registry.register(type("Wrong", (Kinds,), {"__annotations__": {"x": hint}, "x": default}))


def test_a_set_has_the_nodes_that_exist_when_a_node_starts():
    events = [
        {"t": 1, "do": "add-node", "id": "s3", "x": 0, "y": 0, "links": ["x"]},
        {"t": 2, "do": "remove-node", "node": "s1"},
        {"t": 2, "do": "fail-node", "node": "0"},
        {"t": 4, "do": "restore-node", "node": "0"},
    ]
    run = started({"roots": "s*", "sink": "s1"}, 3, events=events)
    for continued in (Run.resume(run.snapshot()), run):
        continued.advance(5)
        first, _, rebooted, *_, joined = objects(continued)
        assert [len(node.roots) for node in (first, rebooted, joined)] == [2, 3, 3]
        assert (joined.id in joined.roots, rebooted.sink.name) == (True, "s1")


def test_python_values_become_json():
    params = {"sink": (0, 1), "roots": {(1, 1)}, "mode": Mode.PULL, "wait_s": math.inf, "hops": None}
    run = ringcast.run(nx.grid_2d_graph(2, 2), protocol={"name": Kinds, "params": params}, duration_s=1)
    expected = {"sink": "(0, 1)", "roots": ["(1, 1)"], "mode": "PULL", "wait_s": "inf", "hops": None}
    assert share_link.decode(run.link).scenario.protocol.params == expected


def test_the_description_is_json():
    described = Described(**registry.describe(registry.protocol("kinds"))).model_dump()
    params = {p["name"]: p for p in json.loads(json.dumps(described, allow_nan=False))["params"]}
    assert (params["keep_s"]["default"], params["wait_s"]["infinities"]) == ("inf", ["inf"])
    assert (params["label"]["kind"], params["hops"]["kind"], params["hops"]["optional"]) == (
        "text",
        "int",
        True,
    )
    assert not {"optional", "is_set", "infinities"} & params["channels"].keys()


def test_a_released_parameter_keeps_the_text_that_is_hashed():
    assert repr(Param("p", 2.0)) == (
        "Param(name='p', default=2.0, title='', help='', lo=0.0, hi=0.0, unit='', choices=(), symbol='', "
        "role=None, multiple_of='', size=None, voids=())"
    )


@pytest.mark.parametrize(
    ("name", "values", "shown"),
    [
        ("sink", ["s1", "x"], ["s1", "x"]),
        ("roots", [["s1"], []], ['["s1"]', "[]"]),
        ("keep_s", [1.5, "inf"], ["1.5", "inf"]),
        ("hops", [2, None], ["2", "null"]),
    ],
)
def test_a_parameter_is_an_axis(name, values, shown):
    axis = {"path": f"protocol.params.{name}", "values": values}
    sweep = load_sweep({"version": 1, "base": document({}, duration_s=1), "axes": [axis]})
    assert [sweep.columns[0].shown(k) for k in range(2)] == shown
    assert [
        as_document(load_scenario(sweep.document(k)))["protocol"]["params"][name] for k in range(2)
    ] == values
    assert play_one(sweep.document(1), {})["error"] is None


def test_an_axis_accepts_pythons_infinity():
    axis = {"path": "protocol.params.keep_s", "values": [1, math.inf]}
    for given in (axis, {"zip": [axis]}):
        sweep = load_sweep({"version": 1, "base": document({}), "axes": [given]})
        assert sweep.point(1) == {axis["path"]: "inf"}


@pytest.mark.parametrize(
    ("params", "axes", "path"),
    [
        ({"sink": "33"}, {}, "base.protocol.params.sink"),
        ({"sink": "33"}, {"topology.n": [4, 5]}, "base.protocol.params.sink"),
        ({}, {"protocol.params.backup": [None, "3", "33"]}, "axes[0].values[2]"),
        ({}, {"protocol.params.roots": [["3"], ["3", "33"]]}, "axes[0].values[1]"),
        ({"sink": "33"}, {"topology.n": [4, 40, 5]}, None),  # some of its runs succeed
    ],
)
def test_a_sweep_is_refused_if_none_of_its_networks_has_a_named_node(params, axes, path):
    base = document(params, topology={"kind": "line", "n": 4})
    sweep = {"version": 1, "base": base, "axes": [{"path": k, "values": x} for k, x in axes.items()]}
    if path is None:
        assert load_sweep(sweep).points == 3
        return
    with pytest.raises(ScenarioError, match=r"unknown node.*33") as refusal:
        load_sweep(sweep)
    assert refusal.value.path == path


def test_a_real_node_takes_a_role_for_a_name_and_warns(caplog):
    spec = registry.protocol("kinds")
    configure(spec, {"sink": "gate", "roots": "role:router"}, 8)
    assert "real nodes have no roles" in caplog.text


def test_a_real_node_gets_the_ids_of_the_named_nodes():
    spec = registry.protocol("kinds")
    program, settings = configure(spec, {"sink": "gate", "roots": "b,7", "mode": Mode.PULL}, 8)
    assert program.par.sink == (node_id(spec, "gate", 8), "gate")
    assert program.par.roots == ((7, "7"), (node_id(spec, "b", 8), "b"))
    assert configure(spec, {"sink": "gate", "roots": {7, "b"}, "mode": "PULL"}, 8)[1] == settings
    for params in ({}, {"sink": "gate", "roots": "s*"}, {"sink": "gate", "roots": 2}):
        with pytest.raises(ScenarioError, match="cannot choose among nodes that it does not know"):
            configure(spec, params, 8)


@pytest.mark.parametrize(
    ("given", "used"),
    [
        ({"sink": "B"}, {"sink": "B"}),
        ({"sink": "gate", "backup": "A"}, {"sink": "B", "backup": "A"}),
        ({"sink": "gate", "roots": ["x", "gate"]}, {"sink": "A", "roots": ["B", "A"]}),
        ({"roots": [1, 2, 3, 4]}, {"roots": ["A", "B", "C"]}),
        ({"roots": "s*", "relays": 9}, {"roots": ["A"], "relays": 3}),
        ({"roots": "*", "wait_s": math.inf}, {"roots": "*", "wait_s": "inf"}),
    ],
)
def test_the_checkers_nodes_stand_in_for_nodes_that_a_case_lacks(given, used):
    case = Case(1, ("A", "B", "C"), (("A", "B"), ("B", "C")))
    assert document_of(case, {"name": "kinds", "params": given}, 1)["protocol"]["params"] == used


@pytest.mark.slow
@pytest.mark.parametrize("params", [{}, {"sink": "C"}])
def test_a_protocol_with_a_sink_passes_the_checker(params):
    assert Checker("relayed", params=params).search(range(6)) is None


def test_a_parameter_may_have_the_name_of_a_built_in_parameter(own_registry):
    class Namesakes(Growing):
        hello_s: float | None = None
        root: NodeId | None = None

    radio = {"kind": "log-distance", "mac": "ieee802.15.4"}
    topology = {"kind": "geometric", "n": 4, "mean_degree": 3, "side_m": 30}
    run = ringcast.run(protocol=Namesakes, topology=topology, radio=radio, duration_s=1)
    assert run.report["warnings"] == []
