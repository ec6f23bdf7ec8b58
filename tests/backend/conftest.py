"""Provides the server fixtures: a shared server with the usual settings, and `own_server` for tests that need others.

Sessions run in the test's process, unless the mark `hosts` says otherwise. A test's mark overrides that of its module.
"""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from tests.backend.support import Serving, serving, settings_for


def pytest_generate_tests(metafunc):
    """Parametrise a test with each session host that its mark `hosts` names: "local", "processes" or both."""
    mark = metafunc.definition.get_closest_marker("hosts")
    if mark is not None and "processes" in metafunc.fixturenames:
        hosts = {"local": False, "processes": True}
        # Where a test runs with both hosts, one run repeats the other. The cheaper run is enough for a fast test, and
        # the run with processes, as in `ringcast serve`, is enough for a slow test.
        if len(mark.args) > 1 and metafunc.definition.get_closest_marker("slow"):
            hosts["local"] = pytest.param(False, marks=pytest.mark.long)
        elif len(mark.args) > 1:
            hosts["processes"] = pytest.param(True, marks=pytest.mark.slow)
        metafunc.parametrize("processes", [hosts[name] for name in mark.args], ids=mark.args)


@pytest.fixture
def processes():
    """`Settings.processes` for the servers of this test."""
    return False


@pytest.fixture(autouse=True)
def own_data_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Use a temporary data folder, because the user's own server may be running on the default folder."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "share"))


@pytest.fixture(scope="session")
def shared_server(tmp_path_factory):
    """Yield a function that returns the shared server for a value of `processes`, and starts it on first use."""
    with ExitStack() as running:

        @cache
        def start(processes):
            folder = tmp_path_factory.mktemp("server")
            return running.enter_context(serving(settings_for(folder, processes=processes)))

        yield start


@pytest.fixture
def server(shared_server, processes) -> Iterator[Serving]:
    """Yield the shared server, and end the test's sessions afterwards so that they do not keep running."""
    here = shared_server(processes)
    yield here
    for id in list(here.sessions.live):
        here.http.delete(f"/api/work/{id}", headers=here.as_operator)


@pytest.fixture
def own_server(tmp_path: Path, processes: bool) -> Iterator[Callable[..., Serving]]:
    """Yield a function that starts a server with changed settings. All servers of one test share a data folder."""
    with ExitStack() as running:

        def start(**changes: Any) -> Serving:
            return running.enter_context(
                serving(settings_for(tmp_path, **{"processes": processes, **changes}))
            )

        yield start
