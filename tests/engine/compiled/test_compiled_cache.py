"""Tests that the compile cache never serves stale code, is shared between processes, and does not block other work."""

import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Barrier
from typing import Any

import pytest

from engine.compiled import cache, location

ROOT = Path(__file__).parents[3]

RULES = """
from typing import Annotated, NamedTuple
from engine.core.declare import Column, Int, Layer, Message, Period, ProtocolSpec
from made.helper import step
from made.number import STRIDE

class Kept(NamedTuple):
    total: Annotated[Column[int], Int("total", 0, 1 << 40)]

class Ping(NamedTuple):
    number: Annotated[int, Int("number", 0, 9)]

def tick(st, net, v):
    st.kept.total[v] = step(st.kept.total[v]) * STRIDE

def on_ping(st, net, v, j, m):
    st.kept.total[v] += m.number

PING = Message(Ping, "PING", "structure", "")
LAYER = Layer("kept", "kept", "", "", Kept, {tick: "tick_s"}, {Ping: on_ping}, (PING,), (Period("tick_s", 1.0, "", ""),))
SPEC = ProtocolSpec("made", "Made", "", "", (LAYER,), stabilises=False)
"""
PLAY = """
import sys
from numba.core.event import install_recorder
from engine.run.run import Run
from engine.registry import PROTOCOLS
from engine.scenario.scenario import load_scenario
from made.rules import SPEC
for path, text in zip(sys.argv[1::2], sys.argv[2::2]):
    open(path, "w").write(text)  # after the import: this process still has the old rules
PROTOCOLS["made"] = SPEC
messages = []
document = {"version": 1, "topology": {"kind": "line", "n": 1}, "protocol": {"name": "made"}, "duration_s": 9}
with install_recorder("numba:compile") as events:
    run = Run(load_scenario(document), engine="compiled", compiling=messages.append)
    run.advance(1.0)
compiled = any(event.data["dispatcher"].__name__ == "advance" for _, event in events.buffer)
print(int(run.simulation.sim.st.kept.total[0]), "cold" if compiled else "warm", len(messages))
"""
HOLD = "import filelock, sys\nwith filelock.FileLock(sys.argv[1]): print(flush=True); sys.stdin.read()"
HELPER = "def step(x):\n    return x + {}\n"


@pytest.fixture
def package(tmp_path: Path) -> Path:
    """Write a package with a protocol whose rule uses a function of one module and a constant of another module."""
    made = tmp_path / "made"
    made.mkdir()
    (made / "rules.py").write_text(RULES)
    (made / "helper.py").write_text(HELPER.format(3))
    (made / "number.py").write_text("STRIDE = 2\n")
    return made


def started(package: Path, *edits: str, **env: str) -> subprocess.Popen[str]:
    """Start a process that simulates the protocol. `edits` are paths and texts that it writes after importing the rules."""
    base = package.parent
    return subprocess.Popen(
        [sys.executable, "-B", "-c", PLAY, *edits],
        env={**os.environ, "PYTHONPATH": f"{base}:{ROOT}", "RINGCAST_CACHE": str(base / "cache"), **env},
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )


def ended(process: subprocess.Popen[str]) -> tuple[int, str]:
    """Wait for the process, and return its result and whether it compiled ("cold"), "waited" or used the cache ("warm")."""
    out, err = process.communicate()
    assert process.returncode == 0, err
    total, state, announced = out.split()
    assert state == "warm" or announced == "1"
    return int(total), state if state == "cold" or announced == "0" else "waited"


@pytest.mark.long
def test_edited_source_is_recompiled_once_and_never_run_with_stale_code(
    package: Path, tmp_path: Path
) -> None:
    helper, spare = package / "helper.py", tmp_path / "spare"
    spare.mkdir()
    (tmp_path / "file").write_text("")
    env = {"RINGCAST_CACHE": str(tmp_path / "file" / "cache"), "TMPDIR": str(spare)}  # it cannot be written
    # Edited while the process runs: what it compiles later is still the old code, and must be kept as such.
    assert ended(started(package, str(helper), HELPER.format(4), **env)) == (6, "cold")
    assert helper.read_text() == HELPER.format(4)
    first, second = sorted(map(ended, [started(package, **env), started(package, **env)]))
    assert first == (8, "cold")
    assert second in [(8, "waited"), (8, "warm")]
    assert len(list(spare.glob("ringcast-*/*/made.py"))) == 2
    assert ended(started(package, **env)) == (8, "warm")

    next(spare.glob("ringcast-*")).rename(tmp_path / "cache")
    assert ended(started(package)) == (8, "warm")
    (package / "number.py").write_text("STRIDE = 7\n")
    assert ended(started(package)) == (28, "cold")


@pytest.mark.slow
def test_a_compile_lock_blocks_only_its_own_cache_folder_and_is_released_when_its_holder_dies(
    tmp_path: Path,
) -> None:
    taken, free = tmp_path / "taken", tmp_path / "free"
    taken.mkdir()
    free.mkdir()
    command = [sys.executable, "-c", HOLD, str(taken / cache.LOCK)]
    with ThreadPoolExecutor() as pool, subprocess.Popen(command, stdin=-1, stdout=-1) as holder:
        assert holder.stdout.readline()
        waiting = pool.submit(_made("waits", 1, taken), 1)
        assert _made("goes_on", 2, free)(1) == 3
        assert not waiting.done()
        holder.kill()
        assert waiting.result() == 2


def test_code_is_compiled_even_if_the_lock_file_cannot_be_created(tmp_path: Path) -> None:
    (tmp_path / cache.LOCK).mkdir()
    assert _made("unlocked", 1, tmp_path)(1) == 2


def test_compile_cache_avoids_a_temporary_folder_that_other_users_can_write_to(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    blocked = tmp_path / "file"
    blocked.write_text("")
    monkeypatch.setenv("RINGCAST_CACHE", str(blocked / "cache"))
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    usual = location.home()
    assert usual == tmp_path / f"ringcast-{os.getuid()}"
    usual.chmod(0o777)
    assert location.home() not in (usual, blocked / "cache")


@pytest.mark.slow
def test_pruning_removes_the_least_recently_used_cache_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    old = [cache.folder([], f"old {age}") for age in range(cache.MAX_FOLDERS)]
    for age, path in enumerate(old):
        os.utime(path, (1e9 - age, 1e9 - age))
    place = cache.folder([], "a test")
    assert set(tmp_path.iterdir()) == {place, *old[:-1]}


@pytest.mark.slow
def test_two_threads_may_compile_at_once(tmp_path: Path) -> None:
    def run(pair: int) -> list[int]:
        functions = [_made(f"f{pair}_{k}", k, tmp_path) for k in range(2)]
        together = Barrier(2)

        def call(function: Any) -> int:
            together.wait()
            return int(function(pair))

        with ThreadPoolExecutor(2) as pool:
            return list(pool.map(call, functions))

    assert [run(pair) for pair in range(4)] == [[pair, pair + 1] for pair in range(4)]


def _made(name: str, plus: int, place: Path) -> Any:
    """Return a function that adds `plus`, and that is compiled into the cache folder `place` at its first call."""
    module = cache.load(f"made_{name}", f"def {name}(x):\n    return x + {plus}\n", place, {})
    return cache.compiled(getattr(module, name), place, _nrt=False)


SHARED_HELPER = r"""
import sys
from collections import namedtuple
from engine.compiled import cache

# The helper is too long to be inlined.
exec("def helper(pair, n):\n" + "    n = n * pair.a % 1009 if n % 3 else n + pair.b\n" * 60 + "    return n")
cache.let_compile([helper])
for fields in sys.argv[1:]:
    text = f"Pair = namedtuple('Pair', {fields!r})\ndef entry(pair, n): return helper(pair, helper(pair, n))"
    module = cache.load("entry", text, place := cache.folder(text), {"helper": helper, "namedtuple": namedtuple})
    pair = module.Pair(a=5, b=100)
    print(cache.compiled(module.entry, place)(pair, 1) == module.entry(pair, 1))
"""


@pytest.mark.slow
def test_code_that_different_processes_have_compiled_keeps_its_own_version_of_a_shared_function(tmp_path):
    def equals_python(*layouts):
        command = [sys.executable, "-c", SHARED_HELPER, *layouts]
        env = os.environ | {"RINGCAST_CACHE": str(tmp_path)}
        return subprocess.check_output(command, env=env, cwd=ROOT, text=True).split()

    assert equals_python("a b") == equals_python("b a") == ["True"]
    assert equals_python("a b", "b a") == ["True", "True"]
