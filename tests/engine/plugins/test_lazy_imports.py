"""A lazy import hides no module from the loader or from the check of determinism."""

import sys
from types import SimpleNamespace

import pytest

from engine.core.errors import PluginError
from engine.registry import register
from tests.engine.plugins.folders import imported, in_a_new_process, job, run, write
from tests.engine.plugins.support import GRID, SOURCE
from tests.engine.plugins.test_class_mistakes import source

pytestmark = pytest.mark.usefixtures("own_registry")
RANDOM = {
    "module": ("lazy import random", "random.random()"),
    "name": ("lazy from random import random", "random()"),
    "list": ("__lazy_modules__ = ['random']\nimport random", "random.random()"),
    "helper": ("lazy import helper", "helper.draw()"),
    "name of a helper": ("lazy import helper", "helper.random.random()"),
}
HELPER = "lazy import random\ndef draw():\n    return random.random()\n"
MODULES = {
    "mine.py": source(
        "self.count('sum', helper.one() + TWO + parts.a.A + parts.b.B + TABLE['f']['g']())",
        top="lazy import helper\nlazy from values import TWO\nlazy import parts.a\nlazy import parts.b\n"
        "lazy import late\nONE = 1\nTABLE = {'f': {'g': lambda: late.N}}",
    ),
    "helper.py": "lazy from mine import ONE\ndef one():\n    return ONE\n",
    "values.py": "TWO = 20\n",
    "parts/__init__.py": "",
    "parts/a.py": "A = 300\n",
    "parts/b.py": "lazy from .c import B\n",
    "parts/c.py": "B = 4_000\n",
    "late.py": "N = 50_000\n",
}


@pytest.mark.parametrize("style", ["class", "declared"])
@pytest.mark.parametrize(("top", "value"), RANDOM.values(), ids=RANDOM)
def test_lazily_imported_random_numbers_are_refused_in_a_file(tmp_path, style, top, value):
    text = (
        source(f"self.n = {value}", top=top)
        if style == "class"
        else f"{top}\n{SOURCE}".replace("> 60", f"> {value}")
    )
    with pytest.raises(PluginError, match="random differs from run to run"):
        register(write(tmp_path, {"mine.py": text, "helper.py": HELPER}))


def test_lazily_imported_random_numbers_are_refused_in_a_script(tmp_path):
    declared = SOURCE.replace("> 60", "> draw()")
    text = (
        source("random.random()", top="lazy import random\nlazy from random import random as draw") + declared
    )
    with imported(write(tmp_path, {"mine.py": text})) as cls:
        for protocol in cls, sys.modules["mine"].PROTOCOL:
            with pytest.raises(PluginError, match="differs from run to run"):
                register(protocol)


def mean_sum(spec):
    """Return what each of the nine nodes has counted."""
    return run(spec).report["counters"]["sum"] / 9


@pytest.mark.slow
def test_lazily_imported_modules_are_hashed_and_sent(tmp_path, monkeypatch):
    file = write(tmp_path, MODULES)
    with imported(file) as cls:
        (spec,) = register(cls)
        jobs, digest = [job(spec, GRID)], run(spec).digest  # it is packed before a run resolves the imports
        assert mean_sum(spec) == 54_321
    monkeypatch.setitem(sys.modules, "values", SimpleNamespace(TWO=0))  # another module of the same name
    (spec,) = register(file)
    assert {name for name, _ in spec.origin.modules} == MODULES.keys() - {"mine.py"}
    assert mean_sum(spec) == 54_321
    assert in_a_new_process([*jobs, job(spec, GRID)]) == [digest, digest]
