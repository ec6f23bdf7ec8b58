"""Tests `ringcast compile`, and the background process in which a server runs that command."""

import asyncio
import os
import subprocess
import sys
import time
from pathlib import Path

import pytest

from backend.http.precompile import COMMAND, Precompiler
from engine.compiled import cache
from engine.compiled.permission import compiling_is
from ringcast.cli import compile as compile_command
from ringcast.cli import main


@pytest.mark.slow
def test_compiled_protocols_are_cached_for_later_processes() -> None:
    # Not in this process, which may hold code whose folder has left the cache since.
    subprocess.run([*COMMAND, "flooding", "token-ring"], check=True, capture_output=True)
    # Another process finds it.
    again = subprocess.run([*COMMAND, "token-ring", "flooding"], check=True, capture_output=True, text=True)
    assert again.stdout == "token-ring: already compiled\nflooding: already compiled\n"


CHILD = """
import sys
from ringcast.cli import compile, main

compile._had_to_compile = lambda spec: spec.name in ("psvr", "mft")
sys.exit(main())
"""


@pytest.mark.slow
def test_each_child_process_compiles_at_most_one_protocol(monkeypatch, capsys) -> None:
    given = []

    def start(words, variables, **streams):
        given.append(words[words.index("--") + 1 :])
        return subprocess.Popen([sys.executable, "-c", CHILD, *words], env=os.environ | variables, **streams)

    monkeypatch.setattr(compile_command, "ringcast_process", start)
    names = ["flooding", "psvr", "mft", "token-ring"]
    assert main(["compile", *names]) == 0
    assert given == [names, ["mft", "token-ring"], ["token-ring"]]
    assert [line.split(":")[0] for line in capsys.readouterr().out.splitlines()] == names


def test_a_child_process_that_fails_ends_the_command(monkeypatch) -> None:
    def start(words, variables, **streams):
        return subprocess.Popen([sys.executable, "-S", "-c", "raise SystemExit(2)"], **streams)

    monkeypatch.setattr(compile_command, "ringcast_process", start)
    assert main(["compile", "flooding", "psvr"]) == 2


@pytest.mark.slow
@pytest.mark.skipif(not Path("/proc/self/autogroup").exists(), reason="the system has no autogroups")
@pytest.mark.parametrize("has_own_session", [True, False])
def test_the_idle_compiler_lowers_the_priority_of_its_own_session_only(has_own_session) -> None:
    script = "from ringcast.cli import main; main(); print(open('/proc/self/autogroup').read())"
    command = [sys.executable, "-c", script, "compile", "--idle", "managed-flooding"]
    before = Path("/proc/self/autogroup").read_text("ascii").split()[-1]
    printed = subprocess.check_output(command, start_new_session=has_own_session, text=True)
    assert printed.split()[-1] == ("19" if has_own_session else before)


@pytest.mark.slow
def test_nobody_has_to_wait_for_the_lock_of_a_background_compiler(monkeypatch, tmp_path) -> None:
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    monkeypatch.setattr("filelock.FileLock", lambda path: pytest.fail("the cache was locked"))
    with compiling_is("background"):
        assert cache.compiled(lambda x: x + 1)(1) == 2
    assert list(tmp_path.rglob("*.nbc"))


def test_an_unknown_protocol_is_refused_before_anything_is_compiled(
    capsys: pytest.CaptureFixture[str],
) -> None:
    assert main(["compile", "flooding", "nothing"]) == 2
    printed = capsys.readouterr()
    assert "protocol.name: unknown protocol (found 'nothing')" in printed.err.replace('"', "'")
    assert printed.out == ""


def test_the_background_compiler_process_ends_with_the_server(tmp_path: Path) -> None:
    started = tmp_path / "started"
    text = f"import os, time; open({str(started)!r}, 'w').write(str(os.getpid()) + '.'); time.sleep(600)"

    async def serve() -> int:
        precompiler = Precompiler([sys.executable, "-c", text], 0.0)
        precompiler.start()
        until = time.monotonic() + 60
        while not (started.exists() and started.read_text().endswith(".")):
            assert time.monotonic() < until
            await asyncio.sleep(0.02)
        await precompiler.close()
        return int(started.read_text()[:-1])

    pid = asyncio.run(serve())
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)


def test_a_server_that_stops_immediately_starts_no_background_compiler(tmp_path: Path) -> None:
    started = tmp_path / "started"

    async def serve() -> None:
        never_started = Precompiler()
        soon_over = Precompiler([sys.executable, "-c", f"open({str(started)!r}, 'w')"], 60.0)
        soon_over.start()
        await asyncio.sleep(0)
        await asyncio.gather(never_started.close(), soon_over.close())

    asyncio.run(serve())
    assert not started.exists()
