"""Tests that the messages of a class have the words, and its runs the digests, that version 2.3.0 gave them."""

from hashlib import sha256
from pathlib import Path

import pytest

import ringcast
from tests.engine.plain.test_encoding import SIZES, signature

CASES = Path(__file__).parents[1] / "engine" / "plugins" / "cases"


def test_arguments_of_every_type_keep_their_words():
    messages = [tuple(signature(hint).pack((value,))) for hint, value, *_ in SIZES[:29]]
    assert sha256(repr(messages).encode()).hexdigest()[:16] == "92a1d66b4e3d6fb7"


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize(("name", "digest"), [("ctp", "6349e3ffe2fa9012"), ("gossipsub", "31b978c46ce38d82")])
def test_protocols_with_structured_messages_keep_their_digests(name, digest):
    run = ringcast.run(
        protocol=ringcast.register(str(CASES / f"{name}.py.txt"))[-1].name,
        topology={"kind": "geometric", "n": 12, "mean_degree": 5},
        workload={"publishers": 2, "subscribers": 2, "rate_per_s": 1, "start_s": 5},
        duration_s=12,
    )
    assert run.digest == digest
