"""All tests in this folder have the mark `long`, and a longer timeout than other tests."""

from pathlib import Path

import pytest


@pytest.hookimpl(tryfirst=True)  # before the tests are selected by their marks
def pytest_collection_modifyitems(items):
    for item in items:
        if item.path.is_relative_to(Path(__file__).parent):
            item.add_marker(pytest.mark.long)
            item.add_marker(pytest.mark.timeout(2 * 3600))
