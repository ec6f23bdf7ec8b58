"""Tests which source edits invalidate which compiled code. The tests compare cache keys and compile nothing."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from types import ModuleType

import pytest

import engine
from engine.compiled.fingerprint import fingerprint
from tests.engine.support import long_unless

KEYS = """
import json
from engine.compiled import cache, legitimacy, signals
from engine.compiled.codegen import stack_of
from engine.kernels import studies
from engine.registry import protocol

places = {name: stack_of(protocol(name), ()).place for name in ("flooding", "psvr", "aodv")}
places["medium"] = stack_of(protocol("flooding"), (), shared=True).place
places |= {f.__name__: cache.folder(f) for f in (legitimacy._work_out, signals._hear, studies._gains)}
print(json.dumps({name: place.name for name, place in places.items()}))
"""
STACKS = {"flooding", "psvr", "aodv", "medium"}


def keys(folder, edits, copy=shutil.copy2):
    """Copy the engine into a folder, append the lines in `edits` to its files, and return the copy's cache keys."""
    shutil.copytree(Path(engine.__file__).parent, folder / "engine", copy_function=copy)
    for name, line in edits.items():
        path = folder / "engine" / name
        path.write_text(f"# moves all lines\n{path.read_text('utf-8')}\n{line}\n", "utf-8")
    env = os.environ | {"RINGCAST_CACHE": str(folder / "cache")}
    return json.loads(subprocess.check_output([sys.executable, "-c", KEYS], cwd=folder, env=env))


def another_body(function):
    """Return a statement that changes the code object of the named function."""
    return f"{function}.__code__ = {function}.__code__.replace(co_consts=(*{function}.__code__.co_consts, 1))"


@pytest.fixture(scope="module")
def unchanged(tmp_path_factory):
    """Return the cache keys of an unedited copy of the engine."""
    return keys(tmp_path_factory.mktemp("unchanged"), {}, shutil.copy)  # its files have other times


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edits", "compiled_again"),
    [
        (
            dict.fromkeys(
                ["networks/formats/gml.py", "interpreted/simulator.py", "layers/truth.py"], "UNUSED = 1"
            )
            | {"protocols/spine.py": "UNUSED = 1", "compiled/simulator.py": ""},
            set(),
        ),
        ({"layers/next_subscribers.py": another_body("find_next")}, {"psvr", "_gains"}),
        long_unless(
            False,
            {"layers/truth.py": another_body("work_out"), "core/medium/signals.py": "STEP += 1"},
            {"_work_out", "_hear"},
        ),
        long_unless(False, {"core/rng.py": "P_PROTOCOL += 1", "kernels/bits.py": ""}, STACKS | {"_gains"}),
        ({"core/medium/medium.py": another_body("reception_loss")}, STACKS),
        long_unless(False, {"compiled/memory.py": ""}, STACKS | {"_work_out", "_hear", "_gains"}),
    ],
    ids=["not reached", "a layer", "kernels", "a method of net", "the medium", "a generator"],
)
def test_an_edit_changes_only_the_cache_keys_of_code_that_depends_on_it(
    tmp_path, unchanged, edits, compiled_again
):
    assert {name for name, key in keys(tmp_path, edits).items() if key != unchanged[name]} == compiled_again


@pytest.mark.parametrize(
    "helper",
    [
        "x = ‹›",
        "x = (0, (‹›.5, 0))",
        "x = np.full(5000, 1); x[2500] = ‹›",
        "x = np.zeros(4, np.int64).reshape(‹›, -1)",
        "x = (np.int32, np.int64)[‹› - 1](1)",
        "x = enum.IntEnum('x', {'A': ‹›})",
        "x = collections.namedtuple('x', 'a‹›')",
        "x = collections.namedtuple('x', 'a', defaults=[‹›])",
        "def x(a=‹›): return a",
        "N = ‹›\ndef x(): return x() + y()\ndef y(): return N",
        "N = ‹›\n@numba.njit\ndef x(): return N",
        "@numba.njit(fastmath=‹› == 1)\ndef x(): return 0",
    ],
)
@pytest.mark.parametrize("read", ["x", "helper.x", "helper.helper.x"])
def test_compile_cache_key_depends_on_every_kind_of_global_value_that_a_rule_reads(helper, read):
    def key(number):
        """Return the fingerprint of a rule that reads the helper's value, with this number filled in."""
        module = ModuleType("helper")
        exec(f"import collections, enum, numba, numpy as np\n{helper.replace('‹›', number)}", vars(module))
        module.helper = module
        scope = {"__name__": "rules", "helper": module} | ({"x": module.x} if read == "x" else {})
        exec(f"def rule(): return {read}", scope)
        return fingerprint(scope["rule"])

    assert key("1") == key("1") != key("2")
