"""A server shared by the tests that change nothing about it, and one of its own for those that do.

Its sessions play in this process, unless the test has the mark `hosts`. The mark of a test wins over that of its module.
"""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from tests.backend.support import Serving, serving, settings_for


def pytest_generate_tests(metafunc):
    mark = metafunc.definition.get_closest_marker("hosts")
    if mark is not None and "processes" in metafunc.fixturenames:
        # Where a test runs with both hosts, the run with processes repeats it at a higher cost.
        repetition = [pytest.mark.slow] if "local" in mark.args else []
        hosts = {"local": False, "processes": pytest.param(True, marks=repetition)}
        metafunc.parametrize("processes", [hosts[name] for name in mark.args], ids=mark.args)


@pytest.fixture
def processes():
    """`Settings.processes` for the servers of this test."""
    return False


@pytest.fixture(autouse=True)
def own_data_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The user's own server may be running on the default data folder."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "share"))


@pytest.fixture(scope="session")
def shared_server(tmp_path_factory):
    """The server for a value of `processes`, started when a test first needs it."""
    with ExitStack() as running:

        @cache
        def start(processes):
            folder = tmp_path_factory.mktemp("server")
            return running.enter_context(serving(settings_for(folder, processes=processes)))

        yield start


@pytest.fixture
def server(shared_server, processes) -> Iterator[Serving]:
    """A running server with the usual settings. The test's sessions end with it, or they would play on."""
    here = shared_server(processes)
    yield here
    for id in list(here.sessions.live):
        here.http.delete(f"/api/work/{id}", headers=here.as_operator)


@pytest.fixture
def own_server(tmp_path: Path, processes: bool) -> Iterator[Callable[..., Serving]]:
    """Start a server with changed settings; on the same data folder each time it is called in one test."""
    with ExitStack() as running:

        def start(**changes: Any) -> Serving:
            return running.enter_context(
                serving(settings_for(tmp_path, **{"processes": processes, **changes}))
            )

        yield start
