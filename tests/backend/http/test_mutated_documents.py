"""Tests that invalid or expensive scenarios do not disturb other sessions.

The full test is `python -m tests.backend.mutated_documents 10000`.
"""

from collections.abc import Callable

import pytest

from tests.backend import mutated_documents
from tests.backend.support import PATIENCE_S, Serving


@pytest.mark.long
def test_randomly_mutated_scenarios_do_not_disturb_another_session(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(processes=True, create_rate=1e6, create_burst=10**6)
    url = f"http://127.0.0.1:{server.port}"
    bystander = mutated_documents.watch(url)
    statuses = mutated_documents.post_all(url, 40)
    assert statuses[201] > 0
    assert statuses[422] > 0
    assert bystander.is_alive()
    bystander.ended = True
    bystander.join(PATIENCE_S)
