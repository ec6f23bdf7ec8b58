"""Tests `ringcast compile`, and the background process in which a server runs that command."""

import asyncio
import os
import subprocess
import sys
import time
from pathlib import Path

import pytest

from backend.cli import main
from backend.http.precompile import COMMAND, Precompiler


@pytest.mark.slow
def test_compiled_protocols_are_cached_for_later_processes() -> None:
    # Not in this process, which may hold code whose folder has left the cache since.
    subprocess.run([*COMMAND, "flooding", "token-ring"], check=True, capture_output=True)
    # Another process finds it.
    again = subprocess.run([*COMMAND, "token-ring", "flooding"], check=True, capture_output=True, text=True)
    assert again.stdout == "token-ring: already compiled\nflooding: already compiled\n"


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
