"""The command line, and servers on copies of the released data folders."""

import shutil
import signal
import subprocess
import sys
from contextlib import ExitStack
from functools import cache

import pytest

from backend.cli import SPARK_COMMANDS, main
from tests.backend.support import serving, settings_for
from tests.released.support import HERE

FOREVER = {"keep_sessions_days": 100_000, "keep_links_days": 100_000}  # else the fixtures expire


@pytest.fixture(scope="package")
def server_of(tmp_path_factory):
    """The server that has opened the data folder of a version."""
    with ExitStack() as running:

        @cache
        def start(version):
            folder = tmp_path_factory.mktemp("released")
            shutil.copytree(HERE / version / "data", folder / "data")
            return running.enter_context(serving(settings_for(folder, **FOREVER)))

        yield start


@pytest.fixture
def ringcast(capfd):
    """What a command prints. It must succeed."""

    def run(*words):
        if words[0] in SPARK_COMMANDS:  # they replace the process
            subprocess.run([sys.executable, "-m", "backend.cli", *words], check=True)
            return capfd.readouterr().out
        try:
            code = main([str(word) for word in words])
        except SystemExit as end:
            code = int(end.code or 0)
        finally:
            signal.signal(signal.SIGPIPE, signal.SIG_IGN)  # the command has changed it
        out, err = capfd.readouterr()
        assert code == 0, err
        return out

    return run
