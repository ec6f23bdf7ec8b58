"""Gives the tests of the commands and the Python API a temporary data folder, and the fixtures for servers."""

from tests.backend.conftest import own_data_home, own_server, processes, server, shared_server  # noqa: F401
