"""Tests subclasses of `Protocol` as arguments of the Python API, and their transfer to other processes."""

import json
import linecache
import subprocess
import sys
from pathlib import Path

import networkx as nx
import pytest

import ringcast
from engine import plugin_transfer
from engine.registry import digest_of, protocol
from ringcast._documents import read_sweep_document
from spark_batch.executor.play import Player
from tests.engine.plain import classes_for_runs
from tests.engine.plain.classes_for_runs import Batcher, MyFlood, on_a_line

pytestmark = pytest.mark.usefixtures("own_registry")
CELL = """
from __future__ import annotations
from dataclasses import dataclass, field
from enum import Enum
from typing import Literal, NamedTuple
from ringcast import NodeId, Protocol, Publication, message

LIMITS = {"hops": 5}
seen = path = 7  # unrelated variables with the names of attributes

def deliver(node):
    return node.neighbours

class Colour(Enum):
    RED = 1

class Step(NamedTuple):
    node: NodeId
    colour: Colour

@dataclass(slots=True)
class Header:
    path: list[Step]
    words: set[str] = field(default_factory=set)
    weight: int = 1

class Base(Protocol):
    STEP = 1

    def start(self):
        self.seen = set()
        self.count("sum", sum(k for k in range(3000)))

class FromCell(Base):
    mode: Literal["near", "far"] = "far"
    STEP = 1  # again

    def start(self):
        super().start()

    def publish(self, p: Publication):
        self.flood(None, p, Header([], {"b", "a", "c"}))

    @message
    def flood(self, sender, p: Publication, header: Header):
        if p.id not in self.seen and len(header.path) < LIMITS["hops"]:
            self.seen.add(p.id)
            self.deliver(p)
            header.path += [Step(self.id, Colour.RED)] * self.STEP
            header.words = {word + next(iter(header.words)) for word in header.words}
            self.after(0.1, lambda: self.all.flood(p, header))
            self.all.ack()

    @message
    def ack(self, sender):
        pass
"""


def run_cell(text, monkeypatch, has_source=True):
    """Execute text as IPython executes a cell, with its source only in `linecache`, and return its class `FromCell`."""
    path, namespace = f"<cell {len(linecache.cache)} {hash(text)}>", {"__name__": "__main__"}
    if has_source:
        monkeypatch.setitem(linecache.cache, path, (len(text), None, text.splitlines(keepends=True), path))
    exec(compile(text, path, "exec"), namespace)
    for name, value in namespace.items():
        monkeypatch.setattr(sys.modules["__main__"], name, value, raising=False)
    return namespace["FromCell"]


def test_the_nodes_attribute_of_a_run_maps_each_node_label_to_its_protocol_object():
    events = [{"t": 1, "do": "publish", "node": (0, 0), "channel": "a"}]
    events += [{"t": 0.5, "do": "fail-node", "node": (1, 1)}]
    run = ringcast.run(nx.grid_2d_graph(2, 2), protocol=MyFlood, events=events, duration_s=2)
    seen = {label: node.seen for label, node in run.nodes.items()}
    assert seen == {(0, 0): {1}, (0, 1): {1}, (1, 0): {1}, (1, 1): set()}
    assert repr(run.nodes[0, 1]) == "<MyFlood at node (0, 1)>"


@pytest.mark.parametrize(("relays", "delivered"), [(True, 3), (False, 0), (0, 0)])
def test_a_protocol_class_accepts_parameters(relays, delivered):
    run = ringcast.run(on_a_line(), protocol={"name": Batcher, "params": {"relays": relays}})
    assert run.report["delivery"]["delivered"] == delivered
    assert run.nodes["0"].relays is bool(relays)
    assert json.dumps(run.report["scenario"]["protocol"]["params"]) == f'{{"relays": {relays:d}}}'


def test_the_compiled_engine_is_refused_for_a_protocol_class():
    with pytest.raises(ringcast.ScenarioError, match="MyFlood is written in ordinary Python"):
        ringcast.run(on_a_line(), protocol=MyFlood, engine="compiled")


@pytest.mark.parametrize(
    ("base", "path", "values", "ratios"),
    [
        ("flooding", "protocol", [MyFlood, {"name": Batcher, "params": {"relays": False}}], [1, 0]),
        ("flooding", "protocol.name", [MyFlood, Batcher], [1, 1]),
        (Batcher, "protocol.params.relays", [False, True], [0, 1]),
    ],
)
def test_a_sweep_accepts_protocol_classes_in_its_base_and_on_its_axes(base, path, values, ratios):
    fields = {"base": on_a_line(protocol=base), "axes": [{"path": path, "values": values}]}
    sweep = read_sweep_document(None, fields | {"method": "interpreted"})
    assert [Player(sweep).row(run)["delivery_ratio"] for run in range(2)] == ratios


def test_a_sweep_refuses_two_protocol_classes_with_the_same_name(monkeypatch):
    classes = [run_cell(text, monkeypatch) for text in (CELL, CELL.replace("STEP = 1", "STEP = 2"))]
    with pytest.raises(ringcast.ScenarioError, match="two classes give a protocol of this name"):
        read_sweep_document(None, {"base": on_a_line(), "axes": [{"path": "protocol", "values": classes}]})


@pytest.mark.slow
def test_a_class_that_is_defined_again_replaces_the_earlier_class(monkeypatch):
    changes = [("STEP = 1", "STEP = 3"), ('"hops": 5', '"hops": 1'), ("weight: int = 1", "weight: int = 2")]
    runs, digests = [], set()
    for text in (CELL, *(CELL.replace(*change) for change in changes)):
        runs.append(ringcast.run(on_a_line(), protocol=run_cell(text, monkeypatch)))
        digests.add(digest_of("from-cell"))
    assert [run.report["delivery"]["delivered"] for run in runs] == [3, 0, 0, 3]
    assert len(digests) == 4  # or a Spark worker would keep the earlier class


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:Python has not kept the source")
@pytest.mark.parametrize(
    ("kind", "pickler"),
    [("cell", "numba"), ("cell", "pyspark"), ("prompt", "numba"), ("module", "numba"), ("file", "numba")],
)
def test_a_protocol_class_sent_to_another_process_gives_the_same_digest(kind, pickler, monkeypatch, tmp_path):
    if kind == "file":
        ringcast.register(classes_for_runs.__file__)
        given = "batcher"
    elif kind == "module":
        given = Batcher
    else:  # without its source, the sets of a class are not sorted
        text = CELL if kind == "cell" else CELL.replace('{"b", "a", "c"}', '{"a"}')
        given = run_cell(text, monkeypatch, has_source=kind == "cell")
    run = ringcast.run(on_a_line(), protocol=given)
    scenario = run.report["scenario"]
    packed = plugin_transfer.packed(protocol(scenario["protocol"]["name"]), f"{pickler}.cloudpickle")
    assert not packed.get("is_answer")
    program = (
        "import json, sys; sys.modules['tests'] = None; plugin, scenario = json.load(sys.stdin)\n"
        "from engine.plugin_transfer import unpack; from engine.run.batch import play_one\n"
        "unpack(plugin); row = play_one(scenario, {}); print(row['error'] or row['digest'], row['delivered'])"
    )
    done = subprocess.run(
        [sys.executable, "-c", program],
        input=json.dumps([packed, scenario]),
        cwd=Path(ringcast.__file__).parents[1],
        capture_output=True,
        text=True,
        check=False,
    )
    assert (done.stderr, done.stdout) == ("", f"{run.digest} 3\n")


@pytest.mark.slow
def test_the_checker_accepts_a_protocol_class():
    assert ringcast.check(MyFlood, cases=3, processes=1).summary == "MyFlood passes 3 of 3 cases."
