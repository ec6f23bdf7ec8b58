"""Tests the mechanism that installs the compatibility tables, in the ways in which Ringcast is imported."""

import inspect
import os
import pickle
import py_compile
import runpy
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from importlib import import_module, reload
from importlib.machinery import SourceFileLoader
from unittest import mock

import pytest

import backend
import engine.run.run
from backend.settings import ROOT
from engine.compat._forwards import constants, decorated, exported, install, names
from engine.core.deprecation import Moved, renamed_argument
from engine.registry import register
from engine.run._measure.window import Window
from engine.run._setup import link_selection
from spark_batch import shipping
from tests.backend.support import wait_for

SAMPLE = """
LIMIT = 1

class Box:
    @classmethod
    def of(cls, size):
        return cls, size

def __getattr__(name):
    if name == "computed":
        return 2
    raise AttributeError(name)

if __name__ == "__main__":
    print("ran")
"""
PLUGIN = """
from ringcast import Protocol

class Idle(Protocol):
    def publish(self, p): ...
"""
WAITING = """
from tests.backend.support import wait_for

is_waiting = True
wait_for(lambda: "may_continue" in globals(), "the test")
"""
MOVED = {"sample.old": Moved("sample.new")}
CHANGED = {
    "sample.new": [
        constants("LIMIT", MOST=3),
        names("textwrap", "dedent", shift="indent"),
        exported,
        constants("LIMIT", OLDER=4),
        decorated(renamed_argument("length", "size"), "Box.of"),
    ]
}


@pytest.fixture
def sample(tmp_path, monkeypatch):
    """Provide the package `sample` with the module `new`. Its tables are not yet installed."""
    (tmp_path / "sample").mkdir()
    (tmp_path / "sample/__init__.py").touch()
    (tmp_path / "sample/new.py").write_text(SAMPLE, "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "meta_path", list(sys.meta_path))
    yield
    for name in ("sample", "sample.new", "sample.old"):
        sys.modules.pop(name, None)


@pytest.mark.usefixtures("sample")
@pytest.mark.parametrize(
    "steps", ["install import", "import install", "install import reload", "install install import"]
)
def test_a_module_gets_its_old_names_and_keeps_its_own_loader_and_getattr(steps):
    actions = {
        "install": lambda: install(MOVED, CHANGED),
        "import": lambda: import_module("sample.new"),
        "reload": lambda: reload(sys.modules["sample.new"]),
    }
    for step in steps.split():
        actions[step]()
    new = sys.modules["sample.new"]
    with pytest.deprecated_call() as caught:
        found = new.MOST, new.dedent(" a"), new.shift("a", " "), new.Box.of(length=4)
    assert found == (3, "a", " a", (new.Box, 4))
    assert [str(x.message).rpartition("use ")[2] for x in caught] == [
        "LIMIT",
        "textwrap",
        "textwrap.indent",
        "size=…",
    ]
    assert {x.filename for x in caught} == {__file__}
    assert (new.computed, hasattr(new, "missing")) == (2, False)
    assert type(new.__loader__) is type(new.__spec__.loader) is SourceFileLoader
    assert inspect.getsource(new) == SAMPLE


@pytest.mark.usefixtures("sample")
def test_the_old_name_of_a_moved_module_gives_the_new_module_itself():
    install(MOVED, CHANGED)
    with pytest.deprecated_call(match="sample.old is deprecated; use sample.new") as caught:
        import sample.old
    new = sys.modules["sample.new"]
    assert [x.filename for x in caught] == [__file__]
    assert sample.old is new
    assert new.__name__ == new.__spec__.name == "sample.new"
    assert pickle.loads(b"csample.old\nBox\n.") is new.Box  # noqa: S301
    with mock.patch("sample.old.LIMIT", 5):
        assert new.LIMIT == 5


@pytest.mark.usefixtures("sample")
def test_importing_all_names_of_a_module_includes_its_old_names_without_a_warning():
    install(MOVED, CHANGED)
    scope = {}
    exec("from sample.new import *", scope)
    assert (scope["LIMIT"], scope["MOST"], scope["dedent"](" a")) == (1, 3, "a")


@pytest.mark.usefixtures("sample")
@pytest.mark.parametrize("is_reloaded", [False, True])
def test_importing_all_names_leaves_out_an_old_name_that_is_not_exported(is_reloaded):
    install(MOVED, CHANGED)
    if is_reloaded:
        reload(import_module("sample.new"))
    scope = {"OLDER": "the program's own"}
    exec("from sample.new import *", scope)
    assert scope["OLDER"] == "the program's own"
    with pytest.deprecated_call():
        assert sys.modules["sample.new"].OLDER == 4


@pytest.mark.usefixtures("sample")
@pytest.mark.filterwarnings("ignore::ImportWarning")
def test_a_listed_module_is_imported_past_a_finder_without_find_spec():
    sys.meta_path.insert(0, mock.Mock(spec=["find_module"], **{"find_module.return_value": None}))
    install(MOVED, CHANGED)
    with pytest.deprecated_call():
        assert import_module("sample.new").MOST == 3


@pytest.mark.usefixtures("sample")
def test_importing_all_names_of_a_package_includes_its_old_names_but_no_moved_module():
    install(MOVED, {"sample": [constants("LIMIT", MOST=3), exported]})
    scope = {}
    exec("from sample import *", scope)
    assert scope.keys() == {"__builtins__", "MOST"}


@pytest.mark.usefixtures("sample", "own_registry")
@pytest.mark.parametrize("how", ["import_module('sample.old')", "import sample.old"])
def test_a_warning_names_the_line_of_the_plugin_that_imports_an_old_name(how, tmp_path):
    install(MOVED, CHANGED)
    (tmp_path / "own").mkdir()  # beside the plug-in, `sample` would count as its own package
    file = tmp_path / "own/plugin.py"
    file.write_text(f"from importlib import import_module\n{how}\n{PLUGIN}", "utf-8")
    with pytest.deprecated_call() as caught:
        register(file)
    assert [(x.filename, x.lineno) for x in caught] == [(str(file), 2)]


@pytest.mark.usefixtures("sample")
def test_a_module_that_another_thread_is_executing_gets_its_entries_without_blocking_the_table(tmp_path):
    (tmp_path / "sample/new.py").write_text(WAITING + SAMPLE, "utf-8")
    with ThreadPoolExecutor(1) as pool:
        new = pool.submit(import_module, "sample.new")
        wait_for(lambda: hasattr(sys.modules.get("sample.new"), "is_waiting"), "the import to begin")
        install(MOVED, CHANGED)
        sys.modules["sample.new"].may_continue = True
    wait_for(lambda: hasattr(new.result().Box.of, "renamed_arguments"), "the decorator")
    with pytest.deprecated_call():
        assert new.result().Box.of(length=4)[1] == 4


@pytest.mark.usefixtures("sample")
def test_a_thread_that_waits_for_the_import_of_an_old_name_gets_the_new_names():
    """Python gives such a thread the module that was in `sys.modules` when it began to wait."""
    seen = []
    install(MOVED, {"sample.new": [lambda _: seen.append(sys.modules["sample.old"])]})
    with pytest.deprecated_call():
        new = import_module("sample.old")
    assert vars(seen[0])["Box"] is new.Box


@pytest.mark.filterwarnings("ignore:.* is deprecated; :DeprecationWarning")
def test_a_pickle_that_names_a_moved_private_module_loads():
    assert pickle.loads(b"cengine.run._window\nWindow\n.") is Window  # noqa: S301


def test_a_warning_names_no_private_module():
    with pytest.deprecated_call(match="^MOST_MOBILE is deprecated; use Scenario"):
        assert link_selection.MOST_MOBILE == 0.25


@pytest.mark.usefixtures("sample")
@pytest.mark.parametrize("name", ["sample.old", "sample.new"])
def test_a_listed_module_runs_as_a_script(name, capsys):
    install(MOVED, CHANGED)
    runpy.run_module(name, run_name="__main__")
    assert capsys.readouterr().out == "ran\n"


@pytest.mark.parametrize(
    ("package", "name", "new"),
    [
        (engine.run, "metrics", "engine.run._measure.metrics"),
        (engine.core, "medium", "engine.core._medium.medium"),
        (backend, "store", "backend._storage.store"),
    ],
    ids=["run", "core", "backend"],
)
def test_a_moved_module_is_still_an_attribute_of_its_package(package, name, new, monkeypatch):
    monkeypatch.delitem(vars(package), name, raising=False)  # an earlier import of the old name has set it
    with pytest.deprecated_call():
        assert getattr(package, name) is import_module(new)


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.* is deprecated; :DeprecationWarning")
@pytest.mark.parametrize("table", ["engine.compat", "backend._compat", "docs_site._compat"])
def test_each_entry_of_a_table_names_a_real_module_and_resolves(table):
    for name in import_module(table)._CHANGED:
        module = import_module(name)
        assert module.__name__ == name, "an entry must use the module's current name"
        for old in getattr(vars(module).get("__getattr__"), "kept", ()):
            assert old not in vars(module) or inspect.ismodule(vars(module)[old]), f"{name} defines {old}"
            if old != "windows_loop":  # it asserts its operating system
                getattr(module, old)


def printed(program, path):
    """Run a program in a new process that imports Ringcast from this path, and return what it prints."""
    done = subprocess.run(
        [sys.executable, "-P", "-c", program],
        env=os.environ | {"PYTHONPATH": str(path)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout.split()


@pytest.mark.slow
def test_the_start_imports_no_adapter():
    program = """
import sys, backend.cli.play, backend.real.node, engine.run.run, spark_batch.tasks
adapters = ("engine.compat.", "backend._compat.", "spark_batch._compat")
print(*sorted(name for name in sys.modules if name.startswith(adapters)))
"""
    assert printed(program, ROOT) == ["engine.compat._forwards", "engine.compat._old_forms"]


@pytest.mark.slow
def test_a_module_has_its_old_names_if_its_own_import_installs_the_table():
    assert printed("from spark_batch.tasks import chunk_task; print(chunk_task.__name__)", ROOT) == [
        "chunk_task"
    ]


@pytest.mark.slow
def test_importing_all_names_gives_what_it_gave_in_2_3_0():
    program = """
FILTERS = MESSAGES = END = LIST = "own"
from backend.cli.operator import *
from engine.layers.broker_routes import *
from engine.layers.mpl_sets import *
from engine.layers.on_ring import *
from engine.run.link_selection import *
print(FILTERS, MESSAGES, END, LIST != "own", find_entry.__name__, MOST_MOBILE)
"""
    assert printed(program, ROOT) == ["own", "own", "own", "True", "find_entry", "0.25"]


OLD_PROGRAM = """
import engine.core.errors, engine.world.limits
from engine.core.declare import Param
from engine.layers.on_tree import MESSAGES
from engine.core.medium import FIELD_BITS
print(engine.core.errors.__file__, Param("p", "float", 2, "Title", "Help").default)
"""


@pytest.mark.slow
@pytest.mark.parametrize("form", ["worker", "bytecode", "zip"])
def test_the_forwards_work_in_the_code_that_is_shipped(form, tmp_path, monkeypatch):
    """Spark's workers get the unpacked sources. The browser has most modules only as bytecode."""
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    path = shipping.unpack(sources := shipping.pack_sources())
    if form == "zip":
        (path := tmp_path / "sources.zip").write_bytes(sources)
    if form == "bytecode":
        for file in [*path.glob("engine/compat/*.py"), path / "engine/core/declare.py"]:
            py_compile.compile(file, file.with_suffix(".pyc"), doraise=True)
            file.unlink()
    *file, default = printed(OLD_PROGRAM, path)
    assert " ".join(file).startswith(str(path))
    assert default == "2.0"
