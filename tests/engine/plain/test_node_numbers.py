"""Tests the warning about a class that mixes nodes with plain numbers or with names."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from engine import registry
from engine.core.warning_kinds import texts
from engine.plain.node_numbers import BUDGET
from engine.run.batch import play_one
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, play, publish

WRONG = {
    "compares a node with a plain number": [
        "self.id == 1",
        "3 != sender",
        "sender < self.limit",
        "0 < 1 <= sender",
        "p.publisher == 2",
        "origin == np.int64(1)",
        "(sender, 1) == (2, 1)",
        "{sender} == {1}",
        "{sender} & {1, 2}",
        "self.heard.keys() - {1}",
        "{sender}.isdisjoint({1})",
        "[w for w in self.heard if w == 1]",
        "min(self.heard, key=lambda w: w > 1)",
        "match sender:\n            case 1 | 2: pass",
    ],
    "looks up a node among plain numbers": [
        "PLACES[self.id]",
        "PLACES.get(sender)",
        "sender in PLACES",
        "sender in {3}",
        "sender not in (1, 2)",
        "sender in range(2)",
        "sender in [k for k in PLACES]",
        "[0, 1, 2, 3].index(sender)",
        "LINKS.get((self.id, sender))",
        "1 in self.heard",
        "self.heard.get(1)",
        "self.heard.pop(3, None)",
        "dict(PLACES)[sender] = 1",
        "[x for x in PLACES[sender]]",
    ],
    "uses a node as an index": [
        "[0, 0, 0][sender]",
        "self.clock[sender] += 1",
        "np.zeros((3, 3))[0, sender]",
    ],
}
BY_NAME = [
    "self.id == self.label",
    "sender != '1'",
    "self.id in ['1']",
    "self.id in {'v', 'w', 'x', 'y', 'z', '1'}",
    "{'1': 2}.get(self.id, 0)",
    "sender.name in self.heard",
    "'1' in self.heard",
    "(sender, 5) in {('1', 5)}",
    "self.heard.keys() - {'1'}",
    "match sender:\n            case '1': pass",
]
RIGHT = [
    "sender == 'none' or sender in ('none', 'all')",
    "sender in {'1': 0, origin: 0}",
    "'2' in {'1': 0, origin: 0}",
    "sender.name in [self.label]",
    "self.channel_name(p.channel) == 'a' or p.channel in (0, 'any')",
    "self.id == sender",
    "origin <= self.id != p.publisher",
    "sender == self.sink",
    "sorted(self.heard)[0] == min(self.heard)",
    "self.heard[sender] += 1",
    "origin in self.heard",
    "(2, sender) < (1, origin)",
    "(1.5, sender) < (float('inf'), 0)",
    "(sender, p.id) in {(origin, 1)}",
    "('node', sender) in {('count', 1)}",
    "sender in [1, 2, 1, 2, 1, origin]",
    "sender == self.nobody or sender >= 0",
    "sender == 0xFFFF",
    "sender in (-1, None)",
    "sender == True",
    "int(sender) == 1",
    "PLACES[int(sender.name)]",
    "sender.name == '1'",
    "sender - self.limit",
    "self.clock[p.channel] == p.id",
    "self.heard.keys() - {sender}",
    "self.clock[:self.limit]",
]
SOURCE = """import numpy as np
from ringcast import NodeId, Protocol, Publication, message

PLACES = {k: (k, 0) for k in range(4)}
LINKS = {(1, 2): 0.5}

class Mixed(Protocol):
    limit: int = 2
    label: str = "1"
    sink: NodeId = 1

    def start(self):
        self.heard, self.clock, self.nobody = {}, [0, 0, 0], -1
        START

    def publish(self, p: Publication):
        self.all.data(p, self.id)

    def corrupt(self):
        self.nobody = 1

    @message
    def data(self, sender, p: Publication, origin: int):
        self.heard[sender] = 0
        BODY
"""
START_LINE, BODY_LINE = 14, 25


@pytest.fixture
def define(tmp_path):
    def register(lines, start="pass"):
        path = tmp_path / "mixed.py"
        path.write_text(SOURCE.replace("START", start).replace("BODY", "\n        ".join(lines)))
        registry.register(path)

    yield register
    registry.remove("mixed")


def document(ids="312", *events):
    links = [list(ids[:2]), list(ids[1:])]
    return {
        "version": 1,
        "topology": {"kind": "explicit", "nodes": [{"id": x} for x in ids], "links": links},
        "protocol": {"name": "mixed"},
        "events": [*events, *({"t": 1, "do": "publish", "node": x, "channel": "a"} for x in ids)],
        "duration_s": 2,
    }


def finished(*arguments):
    run = Run(load_scenario(document(*arguments)))
    run.advance(2)
    return run


def of_code(warnings):
    return [text for text in warnings if "mixed.py" in text]


@pytest.mark.parametrize("problem", WRONG)
def test_each_wrong_line_gets_one_warning_if_names_and_indices_differ(define, problem):
    define(WRONG[problem])
    warnings = of_code(texts(finished().warnings()))
    places = [f"In mixed.py:{BODY_LINE + k}" for k in range(len(WRONG[problem]))]
    assert [text.split(",")[0] for text in warnings] == places
    assert all(problem in text and "sink: NodeId" in text for text in warnings)
    assert of_code(texts(finished("012").warnings())) == []


@pytest.mark.parametrize("ids", ["312", "012"])
def test_each_line_that_mixes_nodes_with_names_gets_a_warning_in_every_network(define, ids):
    define(BY_NAME)
    warnings = of_code(texts(finished(ids).warnings()))
    assert [text.split(",")[0] for text in warnings] == [
        f"In mixed.py:{BODY_LINE + k}" for k in range(len(BY_NAME))
    ]
    assert all("never equals a string" in text and "`node.name`" in text for text in warnings)


def test_a_channel_that_is_compared_with_a_name_gets_a_warning(define):
    define(["p.channel == 'a'", "self.label != p.channel", "p.channel in ('a', 'b')"])
    warnings = of_code(texts(finished("012").warnings()))
    assert ["self.channel_name(p.channel)" in text for text in warnings] == [True] * 3


def test_right_code_gets_no_warning(define):
    define(RIGHT)
    assert of_code(texts(finished().warnings())) == []


def test_a_fault_that_writes_a_number_is_not_blamed_on_the_code(define):
    define(["sender == self.nobody"])
    run = Run(load_scenario(document("312", {"t": 0.5, "do": "corrupt", "node": "1", "layer": "mixed"})))
    run.advance(0.7)
    for continued in (Run.resume(run.snapshot()), run):
        continued.advance(2)
        assert of_code(texts(continued.warnings())) == []


def test_the_warning_reaches_reports_rows_and_snapshots(define):
    define(["pass"], start="self.place = PLACES[self.id]")
    run = finished()
    (warning,) = of_code(run_report(run)["warnings"])
    assert warning.startswith(f"In mixed.py:{START_LINE}, `PLACES[self.id]` looks up")
    assert of_code(texts(Run.resume(json.loads(json.dumps(run.snapshot()))).warnings())) == [warning]
    with ThreadPoolExecutor(2) as pool:
        rows = list(pool.map(lambda ids: play_one(document(ids), {}), ["312", "012", "231"]))
    assert [warning in (row["warnings"] or "") for row in rows] == [True, False, True]


def test_an_empty_container_does_not_use_up_the_examination(define):
    define([f"for table in [{{}}] * {BUDGET // 2} + [PLACES]: sender in table"])
    assert len(of_code(texts(finished().warnings()))) == 1


def test_operands_are_evaluated_once_and_in_order(define):
    lines = [
        "log = self.log = []",
        "def noted(name, x): log.append(name); return x",
        "noted('a', self.heard)[noted('b', sender)] += noted('c', 1)",
        "noted('d', 2) < noted('e', 1) < noted('never', 3)",
        "noted('f', self.heard).get(noted('g', sender), noted('h', 0))",
    ]
    define(lines)
    for ids in ("312", "012"):
        assert "".join(finished(ids).simulation.sim.st.own.node[1].log) == "abcdefgh"


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
def test_a_helper_that_numba_compiles_is_not_watched(tmp_path):
    source = """from numba import njit
from ringcast import Protocol

@njit
def gap(a, b):
    return a - b if a > b else 0

class Compiling(Protocol):
    def publish(self, p):
        self.count("gap", gap(5, 2) + self.is_less(1, 2))

    @staticmethod
    @njit
    def is_less(a, b):
        return a < b
"""
    (tmp_path / "compiling.py").write_text(source, "utf-8")
    (spec,) = registry.register(tmp_path / "compiling.py")
    run = play(document_of(spec.name, {"kind": "line", "n": 2}, [publish("1", 1)], 2))
    assert run_report(run)["counters"] == {"gap": 4}
