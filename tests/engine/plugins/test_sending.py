"""Tests that every class keeps its hash and its results when it is sent to another process."""

import ast
import linecache
import logging
import runpy
import sys
import warnings
from contextlib import suppress
from importlib import import_module
from types import ModuleType

import pytest

from engine.core.errors import ScenarioError
from engine.plugins import load
from engine.plugins.classes import is_protocol_class
from engine.registry import register
from tests.engine.plugins.folders import ROOT, imported, in_a_new_process, job, published_cases, run, write
from tests.engine.plugins.support import GRID
from tests.engine.plugins.test_class_idioms import ASK, DATA, IDIOMS
from tests.engine.plugins.test_class_mistakes import source

pytestmark = pytest.mark.slow
GENERIC = "import typing\nK = typing.TypeVar('K')\n"
HARD_TO_IDENTIFY = {
    "generic": source(
        top=f"{GENERIC}class Box(dict, typing.Generic[K]): pass", start="self.box = Box[int]()"
    ),
    "generic base": source(
        top=f"{GENERIC}class Box(typing.OrderedDict[int, float]): pass", start="self.box = Box()"
    ),
    "set of classes": source(
        "self.n = len(KINDS)", top="KINDS = {type(name, (), {'n': name}) for name in 'abcdefgh'} | {len, min}"
    ),
    "set in a namespace": source(
        "self.n = len(C.s)", top="import types\nC = types.SimpleNamespace(s={'a', 'b', 'c', 'd'})"
    ),
    "list in itself": source("self.n = len(RING)", top="RING = []\nRING.append(RING)"),
    "logger": source("LOG.debug('x')", top="import logging\nLOG = logging.getLogger('mine')"),
    "cached property of a constant": source(
        "self.n = TABLE.size",
        top="import functools\nclass Table:\n    @functools.cached_property\n    def size(self):\n        return 1\n"
        "TABLE = Table()",
    ),
    "dispatch": source(
        "self.all.ask(size(1) + size('a'))",
        top="import functools\n@functools.singledispatch\ndef size(x):\n    return 1\n"
        "@size.register\ndef _(x: str):\n    return 70000",
        members=ASK.format(""),
    ),
    "slots": source(
        "self.after(next(iter({Key(1, 2), Key(2, 1)})).a, self.all.ask, 1)",
        top="class Key:\n    __slots__ = ('a', 'b')\n    def __init__(self, a, b):\n        self.b, self.a = b, a",
        members=ASK.format(""),
    ),
    "annotations that name classes": "from __future__ import annotations\n"
    + source(
        "self.all.ask(Outer(Inner()))",
        top=f"{DATA}@dataclass\nclass Inner:\n    n: int = 0\n@dataclass(slots=True)\nclass Outer:\n    inner: Inner",
        members="last: Inner\n" + ASK.format(": Outer"),
    ),
}


def test_the_hash_and_the_results_of_a_class_do_not_depend_on_the_process_or_its_past(tmp_path, monkeypatch):
    monkeypatch.setattr(logging.getLogger("mine"), "level", logging.INFO)
    jobs, digests = {}, {}

    def add(name, cls):
        (spec,) = register(cls)
        digests[name] = run(spec).digest
        jobs[name] = job(spec, GRID)
        assert register(cls)[0].origin.digest == spec.origin.digest, name

    for k, (name, text) in enumerate((IDIOMS | HARD_TO_IDENTIFY).items()):
        with imported(write(tmp_path / str(k), {"mine.py": text})) as cls:
            add(name, cls)
    for file in published_cases(tmp_path / "cases"):
        if file.stem != "geocast":  # it needs its own network
            with imported(file) as cls:
                add(str(file), cls)
    assert dict(zip(jobs, in_a_new_process(list(jobs.values())), strict=True)) == digests


def texts_in(value):
    """Yield the strings in a constant of a test module."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list | tuple):
        for item in value.values() if isinstance(value, dict) else value:
            yield from texts_in(item)


def namespaces_of(file, monkeypatch):
    """Yield the globals of a test module, the classes within each of its functions, and the result of each source text."""
    module = import_module(".".join(file.relative_to(ROOT).with_suffix("").parts))
    yield vars(module)
    for function in ast.parse(file.read_text("utf-8")).body:
        if isinstance(function, ast.FunctionDef):
            namespace = dict(vars(module))
            with suppress(NameError):  # the class needs a variable of the test
                classes = [x for x in function.body if isinstance(x, ast.ClassDef)]
                exec(compile(ast.Module(classes, []), str(file), "exec"), namespace)
                for member in (x for cls in classes for x in vars(namespace[cls.name]).values()):
                    getattr(member, "__annotations__", None)  # Python 3.14 evaluates them only now
                yield namespace
    constants = [x for name, x in vars(module).items() if name.isupper()]
    for text in dict.fromkeys(x for x in texts_in(constants) if "Protocol):" in x):
        text = getattr(module, "IMPORTS", "") + text
        path = f"<cell {hash(text)}>"
        with suppress(ScenarioError):  # the source is wrong on purpose
            load.load_answer(path, text, [])
            monkeypatch.setitem(sys.modules, "cell", cell := ModuleType("cell"))
            exec(compile(text, path, "exec"), vars(cell))
            yield vars(cell)
        linecache.cache.pop(path, None)


@pytest.mark.long
def test_every_class_in_the_tests_and_the_examples_keeps_its_hash_in_a_new_process(monkeypatch):
    files = [x for x in sorted(ROOT.glob("tests/**/*.py")) if "Protocol):" in x.read_text("utf-8")]
    examples = (runpy.run_path(str(x), run_name="example") for x in sorted(ROOT.glob("examples/*.py")))
    jobs = {}
    with warnings.catch_warnings(action="ignore"):
        for namespaces in (examples, *(namespaces_of(file, monkeypatch) for file in files)):
            for cls in (x for namespace in namespaces for x in list(namespace.values())):
                if is_protocol_class(cls) and cls not in jobs:
                    try:
                        (spec,) = register(cls)
                    except ScenarioError:  # a base, or a class that is wrong on purpose
                        continue
                    jobs[cls] = job(spec)
    assert len(jobs) > 100
    results = in_a_new_process(list(jobs.values()))
    assert [(cls, x) for cls, x in zip(jobs, results, strict=True) if x != jobs[cls][0]["digest"]] == []
