"""Provides one Spark session for all tests in this folder, and an address that refuses connections."""

import socket
from collections.abc import Iterator

import pytest

from spark_batch.spark.session import Session, connect


@pytest.fixture(scope="session")
def session() -> Iterator[Session]:
    made = connect("local[2]")
    yield made
    made.stop()


@pytest.fixture
def closed_address() -> Iterator[str]:
    """HOST:PORT on loopback that refuses connections. No other program can take the port."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"
