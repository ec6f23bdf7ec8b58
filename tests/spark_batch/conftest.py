"""Provides one Spark session for all tests in this folder, and an address that refuses connections."""

import os
import socket
from collections.abc import Iterator
from unittest.mock import patch

import pytest

from spark_batch import data_frame
from spark_batch.spark.session import Session, connect


@pytest.fixture(scope="session")
def session() -> Iterator[Session]:
    """A local session. `ringcast.sweep` takes it for a session that it has started itself.

    For any other session, each call would pack the code and check the workers, which takes seconds.
    """
    with patch.dict(os.environ):  # the variables for Spark's launcher must not reach other tests
        made = connect("local[2]")
    for_programs = Session(made.spark, made.master)
    for_programs.configurable = False
    with patch.object(data_frame, "_sessions", [for_programs]):
        yield made
    made.stop()


@pytest.fixture
def borrowed(session: Session, monkeypatch: pytest.MonkeyPatch) -> Session:
    """The same session, which `ringcast.sweep` takes for the caller's own session during this test."""
    monkeypatch.setattr(data_frame, "_sessions", [])
    return session


@pytest.fixture
def closed_address() -> Iterator[str]:
    """HOST:PORT on loopback that refuses connections. No other program can take the port."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"
