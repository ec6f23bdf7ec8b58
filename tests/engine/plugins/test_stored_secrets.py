"""A stored protocol has no value of its script that it does not use, whatever syntax the script has."""

import base64
import pickle
import sys

import pytest

from engine.core.errors import ScenarioError
from engine.plugin_transfer import packed
from engine.plugins.pickles import PYTHON, restored
from engine.registry import add, register
from tests.engine.plugins.folders import imported, in_a_new_process, job, run, write
from tests.engine.plugins.support import GRID, SOURCE
from tests.engine.plugins.test_class_mistakes import source
from tests.engine.plugins.test_current_syntax import SYNTAX

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_registry")]
SECRET, PIN = "hunter2", 918273645
UNUSED = f"""
PASSWORD, PIN = "{SECRET}", {PIN}
def main():
    return PASSWORD, PIN, "{SECRET}"
"""
FACTORY = "def make(password='hunter2'):  # hunter2\n    pin, n = 918273645, 2\n{}\n    return MyFlood\nMyFlood = make()\n"
NESTED = source("self.n = n").replace("\n", "\n    ").partition("\n")[2]
LAYOUTS = {
    "unused class": source(top="class Settings:\n    password = 'hunter2'"),
    "replaced class": source("self.n = A()", top="class A:\n    password = 'hunter2'\nclass A:\n    pass"),
    "same line": source("self.n = N", top="N = 2; KEY = 'hunter2'"),
    "statements that share lines": source("self.n = N", top="A = [\n 'hunter2']; N = 2; B = [\n 'hunter2']"),
    "function named like an attribute": source(top="KEY = 'hunter2'\ndef deliver():\n    return KEY"),
    "class replaced by a call": source(
        "self.n = A()", top="class A:\n    password = 'hunter2'\nA = type('A', (), {})"
    ),
    "environment": source("self.n = int(environ.get('N', 2))", top="from os import environ"),
    "same assignment": source("self.n = N", top="N, KEY = 2, 'hunter2'"),
    "comment": source("self.n = N", top="N = 2  # hunter2"),
    "overwritten": source("self.n = N", top="N = 'hunter2'\nN = 2"),
    "removed entry": source("self.n = C['n']", top="C = {'n': 2, 'key': b'hunter2'}\ndel C['key']"),
    "argument": source("self.n = N", top="N = len(['é', f'{2}hunter2', '''\nhunter2''', -918273645])"),
    "lambdas in a line": source("self.n = F()", top="G, F = lambda: 'hunter2', lambda: 2  # hunter2"),
    "lambda as an argument": source("self.n = F()", top="F = dict(a=7, b='hunter2', f=lambda: 2)['f']"),
    "condition": source(
        "self.n = f()", top="if len('hunter2'):\n    KEY = 'hunter2'\n    def f():\n        return 2"
    ),
    "pattern": source(
        "self.n = f()",
        top="match 2:\n    case {'hunter2': -5, 'b': 7+8j} | 2:\n        def f():\n            return 2",
    ),
    "factory": source().partition("\n")[0] + "\n" + FACTORY.format(NESTED),
    "own module": source("self.n = ME.N", top="import sys\nME, N = sys.modules[__name__], 2"),
    "annotation in a factory": source(
        "self.n = A(None)",
        top="from dataclasses import dataclass\ndef make(key='hunter2'):\n    @dataclass\n    class A:\n"
        "        a: A | None\n    return A\nA = make()",
    ),
}
NAMESPACES = {
    "globals": ("G = globals()", "G['N']"),
    "copy": ("G = [frozendict(N=2), dict(globals())]", "G[0]['N']"),
    "method": ("G = globals().get", "G('N')"),
    "view": ("import types\nG = types.MappingProxyType(globals())", "G['N']"),
    "values": ("G = globals().values()", "bool(G)"),
    "attribute": ("class Box: pass\nG = Box()\nG.all = vars()", "G.all['N']"),
    "module": ("import sys\nG = sys.modules[__name__]", "getattr(G, 'N')"),
    "import": ("", "0\nimport mine"),
}


def stored(protocol):
    (spec,) = register(protocol)
    return packed(spec, "pyspark.cloudpickle", for_storage=True)


def assert_has_no_secret(plugin):
    data = base64.b64decode(plugin["pickle"])
    everything = repr(plugin | {"pickle": data})
    assert SECRET not in everything
    assert str(PIN) not in everything
    assert pickle.dumps(PIN, 2)[2:-1] not in data


def test_a_stored_class_has_no_unused_value_and_gives_the_same_run(tmp_path, monkeypatch):
    monkeypatch.setenv("PASSWORD", SECRET)
    jobs, digests = {}, {}
    for k, (name, text) in enumerate((SYNTAX | LAYOUTS).items()):
        with imported(write(tmp_path / str(k), {"mine.py": text + UNUSED})) as cls:
            plugin = stored(cls)
            digests[name] = run(register(cls)[0]).digest
        try:
            assert_has_no_secret(plugin)
        except AssertionError as error:
            raise AssertionError(name) from error
        assert "def flood(self, sender, p: Publication" in plugin["sources"]["mine.py"], name
        jobs[name] = plugin, GRID
        if name in LAYOUTS:  # another Python compiles the stored source
            jobs[f"{name}, compiled"], digests[f"{name}, compiled"] = (
                (plugin | {"python": "3.14"}, GRID),
                digests[name],
            )
    monkeypatch.delenv("PASSWORD")
    assert dict(zip(jobs, in_a_new_process(list(jobs.values())), strict=True)) == digests


def test_a_worker_gets_the_environment_that_the_class_keeps(tmp_path, monkeypatch):
    monkeypatch.setenv("N", "3")
    with imported(write(tmp_path, {"mine.py": LAYOUTS["environment"]})) as cls:
        (spec,) = register(cls)
        jobs = [job(spec)]
    monkeypatch.delenv("N")
    assert in_a_new_process(jobs) == [spec.origin.digest]


def test_a_stored_declaration_has_neither_unused_values_nor_the_environment(tmp_path, monkeypatch):
    monkeypatch.setenv("PASSWORD", SECRET)
    text = SOURCE.replace("% 256", "% int(environ.get('SIZE', 256))") + "from os import environ\n" + UNUSED
    with imported(write(tmp_path, {"mine.py": source().replace("MyFlood", "Other") + text})):
        plugin = stored(sys.modules["mine"].PROTOCOL)
    assert_has_no_secret(plugin)
    spec = restored(base64.b64decode(plugin["pickle"]), plugin["digest"], PYTHON, plugin["sources"])
    add([spec])
    assert run(spec).report["delivery"]["delivered"] == 1


@pytest.mark.parametrize(("top", "value"), NAMESPACES.values(), ids=NAMESPACES)
def test_a_protocol_that_keeps_its_whole_script_is_not_stored(tmp_path, top, value):
    file = write(tmp_path, {"mine.py": source(f"self.n = {value}", top=f"{UNUSED}N = 2\n{top}")})
    with imported(file) as cls, pytest.raises(ScenarioError, match="refers to all variables of mine"):
        stored(cls)


@pytest.mark.parametrize("line", ["import settings; self.n = settings.N", "self.n = [kept][0].N"])
@pytest.mark.parametrize("unused", [f"KEY = {SECRET!r}", f"def key(): return {SECRET!r}", ""])
def test_a_module_that_counts_whole_is_stored_only_if_the_protocol_uses_all_of_it(tmp_path, line, unused):
    settings = f"import math\nfrom math import sqrt\nN = 2\n{unused}\n"
    file = write(tmp_path, {"mine.py": source(line, top="import settings as kept"), "settings.py": settings})
    with imported(file) as cls:
        if unused:
            with pytest.raises(ScenarioError, match="refers to all variables of settings"):
                stored(cls)
        else:
            assert "N = 2" in stored(cls)["sources"]["settings.py"]
