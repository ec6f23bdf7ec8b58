"""Tests that ordinary Python idioms in a protocol's class are accepted, survive a snapshot, and affect the class's hash."""

import json
import os
import runpy
import subprocess
import sys

import pytest

from engine.plugin_transfer import packed
from engine.registry import register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import GRID
from tests.engine.plugins.test_class_mistakes import source, written
from tests.engine.support import long_unless

pytestmark = [pytest.mark.usefixtures("own_registry"), pytest.mark.slow]
DATA = "from dataclasses import dataclass, field\n"
ENTRY = f"{DATA}@dataclass\nclass Entry:\n    hops: int = 0\n    via: set = field(default_factory=set)"
ENUM = "import enum\nclass Mode(enum.Enum):\n    IDLE = 1\n    BUSY = 2"
ASK = "@message\ndef ask(self, sender, x{}):\n    self.last = x"
BOX = (
    "class Box:\n    rows = []\n    def __init__(self):\n        self.rows = []\n"
    "    def add(self, x):\n        self.rows.append(x)"
)
SUBCLASS = (
    "class Base(MyFlood):\n    def start(self):\n        super().start()\n"
    "        self.n = 0\nclass Last(Base):\n    @message\n"
    "    def flood(self, sender, p: Publication):\n        self.n += 1\n"
    "        super().flood(sender, p)\n"
)
IDIOMS = {
    "dataclass": source(
        "self.e.via.add(sender); self.all.ask(self.e)",
        top=ENTRY,
        start="self.e = Entry()",
        members=ASK.format(": Entry"),
    ),
    "frozen dataclass": source(
        "self.seen.add(Key(p.id))", top=f"{DATA}@dataclass(frozen=True, slots=True)\nclass Key:\n    id: int"
    ),
    "named tuple": source(
        "self.all.ask(Pair(1, 2))",
        top="from typing import NamedTuple\nclass Pair(NamedTuple):\n    a: int\n    b: int",
        members=ASK.format(": Pair"),
    ),
    "enum": source(
        "self.mode = Mode.BUSY; self.all.ask(self.mode)",
        top=ENUM,
        members="mode = Mode.IDLE\n" + ASK.format(": Mode"),
    ),
    "deque": source(
        "self.q.append(p)", top="from collections import deque", start="self.q = deque(maxlen=4)"
    ),
    "defaultdict": source(
        "self.a[p.id].add(sender); self.b[1][2] += 1",
        top="from collections import defaultdict",
        start="self.a = defaultdict(set)\nself.b = defaultdict(lambda: defaultdict(int))",
    ),
    "counter": source(
        "self.c[sender] += 1; self.c.most_common(1)",
        top="from collections import Counter",
        start="self.c = Counter()",
    ),
    "heap": source("heapq.heappush(self.h, (self.now, p))", top="import heapq", start="self.h = []"),
    "own numbers": source("next(self.numbers)", start="self.numbers = iter(range(99))"),
    "lambda": source("self.after(1, lambda: self.all.flood(p))"),
    "closure": source(
        "n = 0\ndef again():\n    nonlocal n\n    n += 1\n"
        "    if n < 3:\n        self.all.ask(n)\n        self.after(0.4, again)\nagain()",
        members=ASK.format(""),
    ),
    "partial": source(
        "self.after(1, partial(self.all.ask, x=1))",
        top="from functools import partial",
        members=ASK.format(""),
    ),
    "cancelled timer": source(
        "self.t.cancel()", start="self.t = self.every(0.3, self.all.ask, 1)", members=ASK.format("")
    ),
    "helper class": source("self.box.add(p)", top=BOX, start="self.box = Box()"),
    "helper with the node": source(
        top=(
            "class Beat:\n    def __init__(self, node):\n        self.node = node\n"
            "        node.every(0.5, self.send)\n    def send(self):\n        self.node.all.ask(1)"
        ),
        start="self.beat = Beat(self)",
        members=ASK.format(""),
    ),
    "subclasses": source() + SUBCLASS,
    "mixin": source("self.note()", top="class Notes:\n    def note(self):\n        self.notes = 1").replace(
        "(Protocol)", "(Notes, Protocol)"
    ),
    "constructor": source(
        "self.log.append(1)", members="def __init__(self):\n    super().__init__()\n    self.log = []"
    ),
    "property": source(
        "self.all.ask(self.size); self.rows.append(1)",
        start="self._rows = []",
        members="@property\ndef size(self):\n    return len(self.seen)\n@property\ndef rows(self):\n    return self._rows\n"
        + ASK.format(""),
    ),
    "cached property": source(
        "self.rows.append(1)",
        top="from functools import cached_property",
        members="@cached_property\ndef rows(self):\n    return []",
    ),
    "cache": source(
        "self.all.ask(fib(30))",
        top="import functools\n@functools.cache\ndef fib(n):\n    return n if n < 2 else fib(n - 1) + fib(n - 2)",
        members=ASK.format(""),
    ),
    "match": source("match p:\n    case Publication(id=time):\n        self.last = time", top="import time"),
    "future": "from __future__ import annotations\n"
    + source("self.all.ask(Entry())", top=ENTRY, members="ttl: int = 3\n" + ASK.format(": Entry")),
    "constants": source(
        "self.all.ask(self.delays[0] + self.COST['a'] + TABLE[0])",
        top="TABLE = [1]",
        members="delays = [1, 2]\nCOST = {'a': 1}\n" + ASK.format(""),
    ),
    "defaults in the class": source(
        "self.n += 1; self.rows.append(1)", start="self.rows = []", members="n = 0\nrows = []"
    ),
    "static and class methods": source(
        "self.twice(self.first())",
        members=(
            "A = (1,)\n@staticmethod\ndef twice(x):\n    return 2 * x\n@classmethod\n"
            "def first(cls):\n    return cls.A[0]"
        ),
    ),
    "generator method": source(
        "self.all.ask(list(self.numbers()))",
        members="def numbers(self):\n    yield from self.seen\n" + ASK.format(""),
    ),
    "seeded generator": source(
        "self.all.ask(self.draw(self.own))",
        top="import random",
        start="self.own = random.Random(int(self.id))",
        members="def draw(self, source: random.Random):\n    return source.random()\n" + ASK.format(""),
    ),
    "shuffle": source("peers = list(self.seen); self.random.shuffle(peers)"),
    "unused helpers": source(
        members="def subscribers(self):\n    pass\ndef subscribed(self, channel):\n    return True"
    ),
    "names of the other style": source("self.show(1, 2)", members="def show(self, v, j):\n    print(v, j)"),
}


def class_in(file):
    """Run a file as if it were a notebook cell, and return the protocol's class that it defines."""
    found = runpy.run_path(str(file), run_name="cell")
    return found.get("Last", found["MyFlood"])


@pytest.mark.parametrize("as_file", [True, False], ids=["file", "class"])
@pytest.mark.parametrize("idiom", IDIOMS)
def test_a_class_with_a_common_python_idiom_runs_and_resumes_from_a_snapshot(tmp_path, idiom, as_file):
    file = written(tmp_path, IDIOMS[idiom])
    name = register(file if as_file else class_in(file))[-1].name
    run = Run(load_scenario({**GRID, "protocol": {"name": name}}), drawn=False)
    run.advance(1.025)
    resumed = Run.resume(run.snapshot())
    for each in (run, resumed):
        each.advance(3)
    assert resumed.digest == run.digest
    assert len(resumed.publications[0].delivered) == 1


RICH = source(
    "self.all.ask(Entry(LIMIT + COST['a'] + twice(1) + self.STEP)); self.mode = Mode.IDLE in KINDS",
    top=f"{ENTRY}\n{ENUM}\nimport functools\nLIMIT = 10\nCOST = {{'a': 20}}\nKINDS = {{'x', 'y', 'z'}}\nseen = 70\n"
    "from ringcast.declare import Mean\n@functools.cache\ndef twice(x):\n    return 2 * x",
    members="ttl: int = 30\nSTEP = 40\nstabilises = False\ntitle = 'Mine'\nmetrics = {'m': Mean()}\n"
    + ASK.format(": Entry"),
)
CHANGES = [
    ("LIMIT = 10", "LIMIT = 11"), ("'a': 20", "'a': 21"), ("'z'", "'w'"), ("2 * x", "3 * x"), ("int = 30", "int = 31"),
    ("STEP = 40", "STEP = 41"), ("= False", "= True"), ("'Mine'", "'Yours'"), ("Mean()", "Mean('title')"),
    ("hops: int = 0", "hops: int = 1"), ("hops: int", "hops: float"), ("@dataclass", "@dataclass(order=True)"),
    ("BUSY = 2", "BUSY = 3"), ("self.last = x", "self.first = x"), ("factory=set", "factory=frozenset"),
]  # fmt: skip


@pytest.mark.parametrize("has_source", [True, long_unless(False, False)])
def test_the_hash_of_a_class_changes_with_any_code_or_constant_that_it_uses(tmp_path, has_source):
    def digest(text, name):
        (tmp_path / name).mkdir()
        file, namespace = written(tmp_path / name, text), {"__name__": "cell"}
        exec(compile(text, str(file) if has_source else "<prompt>", "exec"), namespace)
        first, again = (register(namespace["MyFlood"])[0].origin.digest for _ in range(2))
        assert first == again
        return first

    digests = [digest(RICH.replace(*change), str(k)) for k, change in enumerate(CHANGES)]
    assert len({digest(RICH, "same"), *digests}) == len(CHANGES) + 1
    assert digest(RICH, "copy") == digest(RICH.replace("seen = 70", "seen = 71"), "unused variable")


@pytest.mark.long
def test_classes_with_any_python_idiom_keep_their_hash_when_sent_to_a_worker(tmp_path):
    sent = []
    for k, text in enumerate([RICH, *IDIOMS.values()]):
        (tmp_path / str(k)).mkdir()
        sent.append(packed(register(class_in(written(tmp_path / str(k), text)))[0], "numba.cloudpickle"))
    worker = "import json, sys\nfrom engine.plugin_transfer import unpack\nfor x in json.load(sys.stdin): unpack(x)"
    subprocess.run([sys.executable, "-c", worker], input=json.dumps(sent), text=True, check=True)


def test_the_hash_of_a_class_is_the_same_in_another_process(tmp_path):
    file = written(tmp_path, f"{RICH}\nimport ringcast\nprint(ringcast.register(MyFlood)[0].origin.digest)\n")
    printed = {
        subprocess.check_output(
            [sys.executable, file],
            env={**os.environ, "PYTHONHASHSEED": seed, "PYTHONPATH": os.pathsep.join(sys.path)},
            text=True,
        )
        for seed in "12"
    }
    assert printed == {register(class_in(file))[0].origin.digest + "\n"}
