"""Every protocol keeps its promises: a sample of 60 cases, of all sizes. `./test long` plays more."""

from random import Random

import pytest

from engine.registry import PROTOCOLS
from tests.engine.check.promises import check_choices, check_defaults
from tests.engine.support import slow_unless


@pytest.mark.parametrize(
    "name", [slow_unless(name in ("psvr", "hash", "phoenix"), name) for name in PROTOCOLS]
)
def test_with_its_defaults(name):
    check_defaults(name, [*range(24), *Random(name).sample(range(24, 1000), 21)])


@pytest.mark.parametrize("name", [slow_unless(name == "psvr", name) for name in PROTOCOLS])
def test_with_other_choices(name):
    check_choices(name, range(15))


def test_every_protocol_with_publications_declares_its_promises():
    assert [name for name, spec in PROTOCOLS.items() if spec.services and spec.promises is None] == []
