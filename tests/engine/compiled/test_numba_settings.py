"""Tests that cached code starts numba's runtime when needed, and that NUMBA_DISABLE_JIT turns compilation off."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[3]
HELPERS = """
import sys
from pathlib import Path
import numba
import numpy as np
from numba.core.runtime import rtsys
from engine.compiled.cache import compiled

@numba.njit
def helper(n):
    return {expression}

def rule(n):
    return helper(n)

function = compiled(rule, Path(sys.argv[1]))
function.compile((numba.int64,))
print(function.get_overload((numba.int64,))(5), sum(function.stats.cache_hits.values()), rtsys._init)
"""
WITHOUT_JIT = """
import json, sys
from ringcast.cli import main
from engine.run.setup import setup
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from spark_batch.executor.play import Player

document = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "duration_s": 1}
setup.LARGE_NODES = 1
found = [Run(load_scenario(document), engine=engine, planned_s=1e9).engine for engine in ("auto", "live")]
for method in ("auto", "compiled"):
    sweep = load_sweep({"version": 1, "base": document, "metrics": [], "method": method})
    found.append(Player(sweep).row(0)["error"])
with open("scenario.json", "w") as file:
    json.dump(document, file)
found += [main(["run", "scenario.json", "--engine", "compiled"]), main(["compile", "psvr"])]
print(json.dumps(found))
"""


def run(folder, source, *arguments, **variables):
    """Run this source as a Python program with these environment variables, and assert that it succeeds."""
    (folder / "program.py").write_text(source)
    env = {**os.environ, "PYTHONPATH": str(ROOT), **variables}
    command = [sys.executable, "program.py", *arguments]
    done = subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done


@pytest.mark.parametrize(("expression", "needs_runtime"), [("np.arange(n).sum()", True), ("n * 2", False)])
def test_cached_code_starts_the_numba_runtime_only_if_it_allocates(tmp_path, expression, needs_runtime):
    source = HELPERS.format(expression=expression)
    assert run(tmp_path, source, tmp_path).stdout == "10 0 True\n"
    assert run(tmp_path, source, tmp_path).stdout == f"10 1 {needs_runtime}\n"


def test_numba_disable_jit_selects_the_interpreter_and_refuses_the_compiled_engine(tmp_path):
    done = run(tmp_path, WITHOUT_JIT, NUMBA_DISABLE_JIT="1")
    auto, live, auto_error, compiled_error, *codes = json.loads(done.stdout)
    assert (auto, live, auto_error, codes) == ("interpreted", "interpreted", None, [2, 2])
    messages = [compiled_error, *done.stderr.splitlines()]
    assert ["NUMBA_DISABLE_JIT" in message for message in messages] == [True] * 3
