"""A server shared by the tests that change nothing about it, and one of its own for those that do."""

import signal
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from tests.backend.support import Serving, serving, settings_for


@pytest.fixture(autouse=True)
def survive_closed_pipes() -> Iterator[None]:
    """`backend.cli.main` lets a closed pipe end the process. Later tests have a server in it, which writes to some."""
    yield
    signal.signal(signal.SIGPIPE, signal.SIG_IGN)


@pytest.fixture(autouse=True)
def own_data_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The user's own server may be running on the default data folder."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "share"))


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Serving]:
    """A running server with the usual settings."""
    with serving(settings_for(tmp_path_factory.mktemp("server"))) as here:
        yield here


@pytest.fixture
def own_server(tmp_path: Path) -> Iterator[Callable[..., Serving]]:
    """Start a server with changed settings; on the same data folder each time it is called in one test."""
    with ExitStack() as running:

        def start(**changes: Any) -> Serving:
            return running.enter_context(serving(settings_for(tmp_path, **changes)))

        yield start
