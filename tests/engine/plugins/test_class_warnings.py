"""Tests that generators, caches and subclasses of set cause a warning and fail the check, unless the code is right."""

import copy
import runpy

import pytest

import ringcast
from engine.check.failure import Kind
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.check.verdict import verdict
from engine.core.promises import Promise, Promises
from engine.core.warning_kinds import texts
from engine.plugins import classes
from engine.registry import register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import GRID
from tests.engine.plugins.test_class_mistakes import source, written
from tests.engine.support import play

pytestmark = [pytest.mark.usefixtures("own_registry"), pytest.mark.slow]
TOOLS = "import copy, dataclasses, enum, functools, typing\n"
LOOP = "def loop(self):  # here\n    yield 1"
QUIET_LOOP = LOOP.replace("  # here", "")
PASSES = "def passes(f):\n    @functools.wraps(f)\n    def call(*a):\n        return f(*a){}\n    return call"
DELAY = "  # here\ndef delay(self):\n    return self.random.random()"
BOX = "class Box{}:\n    n: int = 1\n    @functools.cache{}\n    def twice(self):\n        return 2 * self.n"
NAMES = "['a', 'b', 'c']"


def code(flood="", *, top="", **parts):
    return source(flood, top=TOOLS + top, **parts)


def with_set(use, items=NAMES, top="class Peers(set): pass"):
    return code(use, top=top, start=f"self.s = Peers({items})")


GENERATORS = {
    "after": code(start="self.after(1, self.loop)", members=LOOP),
    "every": code(start="self.every(1, self.loop)", members=LOOP),
    "lambda": code(start="self.after(1, lambda: self.loop())", members=LOOP),
    "partial": code(start="self.after(1, functools.partial(self.loop))", members=LOOP),
    "variable": code(start="for f in [self.loop]: self.after(1, f)", members=LOOP),
    "async generator": code(start="self.after(1, self.loop)", members=f"async {LOOP}"),
    "coroutine": code(start="self.after(1, wait)", top="async def wait():  # here\n    pass"),
    "expression": code(start="self.after(1, lambda: (self.count('n') for _ in 'ab'))  # here"),
    "call": code(start="self.loop()  # here", members=QUIET_LOOP),
    "returned by a hook": code(start="return self.loop()  # here", members=QUIET_LOOP),
    "async hook": code(members="async def subscribe(self, channel):  # here\n    yield"),
    "async message": code(members="@message  # here\nasync def ask(self, sender):\n    yield"),
    "decorated hook": code(
        top=PASSES.format("  # here"), members="@passes\ndef subscribe(self, c):\n    yield"
    ),
}
CACHES = {
    "cache": code("self.delay()", members=f"@functools.cache{DELAY}"),
    "lru_cache": code("self.delay()", members=f"@functools.lru_cache(maxsize=8){DELAY}"),
    "property": code("x = self.delay", members=f"@property  # here\n@functools.cache{DELAY[8:]}"),
    "decorated": code(
        "self.delay()", top=PASSES.format(""), members=f"@passes  # here\n@functools.cache{DELAY[8:]}"
    ),
    "bound": code("functools.lru_cache(8)(self.delay)()  # here", members=DELAY[9:]),
    "helper": code("Box().twice()", top=BOX.format("", "  # here")),
    "function of the node": code("delay(self)  # here", top=f"@functools.cache{DELAY[8:]}"),
}
SETS = {
    "loop": with_set("for x in self.s: pass  # here"),
    "comprehension": with_set("self.x = [x for x in self.s]  # here"),
    "list": with_set("self.x = list(self.s)  # here"),
    "pop": with_set("self.s and self.s.pop()  # here"),
    "choice": with_set("self.random.choice(self.s)  # here"),
    "operator": with_set("for x in self.s - {'a'}: pass  # here"),
    "method": with_set("rest = self.s.union('d')  # here\nfor x in rest: pass"),
    "frozenset": with_set("a, b, c = self.s  # here", top="class Peers(frozenset): pass"),
    "generic": with_set("list(self.s)  # here", top="class Base(set[str]): pass\nclass Peers(Base): pass"),
    "tuples": with_set("list(self.s)  # here", "[(1, 'a'), (2, 'b')]"),
    "enumeration": with_set(
        "list(self.s)  # here", "E", "class Peers(set): pass\nclass E(enum.Enum): A, B = 1, 2"
    ),
    "objects": with_set("list(self.s)  # here", "[Box(), Box()]", "class Peers(set): pass\nclass Box: pass"),
}
WRONG = {
    f"{kind}: {name}": (text, words)
    for kind, words, texts in (
        ("generator", "never runs", GENERATORS),
        ("cache", "in a cache outside the node", CACHES),
        ("set", "differs from run to run", SETS),
    )
    for name, text in texts.items()
}
RIGHT = {
    "iterated generator": code(
        "for x in self.loop(): pass\nself.after(1, lambda: list(self.loop()))", members=LOOP
    ),
    "returned generator": code(
        "sum(self.more())", members=f"{LOOP}\ndef more(self):\n    return self.loop()"
    ),
    "inner function": code("def more():\n    return self.loop()\nsum(more())", members=LOOP),
    "cached property": code("x = self.delay", members=f"@functools.cached_property{DELAY}"),
    "cached function": code("twice(self.id)", top="@functools.cache\ndef twice(x):\n    return 2 * x"),
    "static method": code("self.f(1)", members="@staticmethod\n@functools.cache\ndef f(x):\n    return x"),
    "class method": code("self.f(1)", members="@classmethod\n@functools.cache\ndef f(cls, x):\n    return x"),
    "frozen dataclass": code(
        "Box().twice()", top="@dataclasses.dataclass(frozen=True)\n" + BOX.format("", "")
    ),
    "named tuple": code("Box().twice()", top=BOX.format("(typing.NamedTuple)", "")),
    "numbers": with_set(
        "self.s |= {p.id, self.id, p, (1, 2.5)}\nfor x in self.s - {1}: list(self.s)", "[9, 1]"
    ),
    "one item": with_set("list(self.s)", "['a']"),
    "sorted": with_set("for x in sorted(self.s): sorted(y for y in self.s), sorted(list(self.s - {x}))"),
    "no order": with_set(
        "self.x = 'a' in self.s, min(self.s), {x for x in self.s}, copy.deepcopy(self.s), self.s - {1}"
    ),
    "own order": with_set(
        "list(self.s)",
        top="class Peers(set):\n    def __iter__(self):\n        return iter(sorted(super().__iter__()))",
    ),
}


def run_of(tmp_path, text):
    register(written(tmp_path, text))
    return play(GRID, drawn=False)


@pytest.mark.parametrize("name", WRONG)
def test_a_run_warns_at_the_line_and_the_check_fails(tmp_path, name):
    text, words = WRONG[name]
    (line,) = [k for k, row in enumerate(text.splitlines(), 1) if "# here" in row]
    run = run_of(tmp_path, text)
    (warning,) = texts(run.warnings())
    assert f".py:{line}, " in warning
    assert words in warning
    assert len(run.publications[0].delivered) == 1
    failure = Checker("my-flood").search([0]).failure
    assert (failure.kind, warning in failure.text) == (Kind.WARNED, True)


@pytest.mark.parametrize("name", RIGHT)
def test_right_code_causes_no_warning(tmp_path, name):
    run = run_of(tmp_path, RIGHT[name])
    assert texts(run.warnings()) == texts(Run.resume(run.snapshot()).warnings()) == []


@pytest.mark.parametrize(
    "text", [GENERATORS["after"], CACHES["cache"], SETS["loop"]], ids=["timer", "cache", "set"]
)
def test_a_warning_has_a_counterexample_and_does_not_affect_an_exercise(tmp_path, text):
    register(written(tmp_path, text))
    report = finished(check("my-flood", Task(cases=1)))
    assert (report.outcome, report.failure.kind) == ("failed", Kind.WARNED)
    scenario = load_scenario(report.failure.scenario)
    assert verdict(scenario).fails
    assert finished(check("my-flood", Task((Promise.QUIET,), cases=2, times=Promises()))).outcome == "passed"
    register(written(tmp_path, code()))
    assert not verdict(scenario).fails


def test_watching_a_subclass_of_set_changes_neither_the_run_nor_the_hash(tmp_path, monkeypatch):
    text = with_set(
        "for x in [*self.s, *(self.s - {9}), self.s.pop()]: self.after(x / 100, self.all.flood, p)",
        "[9, 1, 17, 8]",
    )

    def outcome():
        cls = runpy.run_path(str(written(tmp_path, text)))["MyFlood"]
        return ringcast.register(cls)[0].origin.digest, play(GRID, drawn=False).digest, cls

    *watched, cls = outcome()
    watcher = vars(cls.start.__globals__["Peers"])["__iter__"]
    assert copy.copy(watcher) is set.__iter__
    monkeypatch.setattr(classes, "watch_sets", lambda classes: None)
    assert list(outcome()[:2]) == watched
