"""Provides fixtures for the command line, and for servers on copies of the released data folders."""

import json
import os
import re
import shutil
import subprocess
from contextlib import ExitStack, contextmanager
from functools import cache

import pytest

from ringcast.cli import SPARK_COMMANDS, main
from tests.backend.support import Serving, serving, settings_for
from tests.released.support import COMMAND, HERE, frozen, get, plugin_flags, protocol_of, upgraded

FOREVER = {"keep_sessions_days": 100_000, "keep_links_days": 100_000}  # else the fixtures expire
_PRINTED = {}


@pytest.fixture(scope="package")
def files_of(tmp_path_factory):
    """A copy of a version's folder, in which Python files have their real names."""

    @cache
    def copy(version):
        folder = shutil.copytree(HERE / version, tmp_path_factory.mktemp("released") / version)
        for file in list(folder.rglob("*.py.txt")):
            file.rename(file.with_suffix(""))
        return folder

    return copy


@contextmanager
def serving_with_plugins(folder):
    """`ringcast serve` in its own process, because plug-ins would stay in the registry of this process."""
    settings = settings_for(folder, **FOREVER)
    changes = {**FOREVER, "data": settings.data, "create_burst": 1000, "compile_ahead": 0, "processes": 0}
    env = os.environ | {f"RINGCAST_{name.upper()}": str(value) for name, value in changes.items()}
    words = ["serve", "--port", "0", "--lessons", folder / "lessons", *plugin_flags(folder)]
    with subprocess.Popen([*COMMAND, *words], env=env, stdout=subprocess.PIPE, text=True) as process:
        try:
            address = re.search(r"http://127\.0\.0\.1:(\d+)/", process.stdout.readline())
            assert address, "the server did not start"
            server = Serving(None, int(address[1]), settings)
            with server.http:
                yield server
        finally:
            process.kill()


@pytest.fixture(scope="package")
def server_of(files_of):
    """The server that has opened the data folder of a version, with that version's plug-ins and lessons."""
    with ExitStack() as running:

        @cache
        def start(version):
            folder = files_of(version)
            if plugin_flags(folder):
                return running.enter_context(serving_with_plugins(folder))
            return running.enter_context(serving(settings_for(folder, **FOREVER)))

        yield start


@pytest.fixture(scope="package")
def answer_of(server_of):
    """An answer of a version's server that never changes, and is therefore requested only once."""
    return cache(lambda version, path: get(server_of(version), path).json())


@pytest.fixture
def ringcast(capfd, own_registry):
    """Provide a function that runs a command, asserts the exit code `expected`, and returns its output."""

    def run(*words, expected=0):
        if words[0] in SPARK_COMMANDS:  # they replace the process
            code = subprocess.run([*COMMAND, *words], check=False).returncode
        else:
            try:
                code = main([str(word) for word in words])
            except SystemExit as end:
                code = int(end.code or 0)
        out, err = capfd.readouterr()
        assert code == expected, err
        return out

    return run


@pytest.fixture
def printed(ringcast):
    """What a command without side effects prints. It runs only in the first test that asks."""

    def run(*words):
        if words not in _PRINTED:
            _PRINTED[words] = ringcast(*words)
        return _PRINTED[words]

    return run


@pytest.fixture
def report_of(printed, files_of):
    """The report of `ringcast run` for a released scenario with the defaults of its version."""

    def report(version, name):
        flags = plugin_flags(files_of(version), protocol_of(version, name))
        document = upgraded(version, frozen(version, f"scenarios/{name}.json"))
        (file := files_of(version) / f"{name}-upgraded.json").write_text(json.dumps(document), "utf-8")
        return json.loads(printed("run", file, "--engine", "interpreted", "--report", "-", *flags))

    return report
