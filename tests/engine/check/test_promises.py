"""Every protocol keeps its promises: a sample of 30 cases. `./test long` checks more."""

from random import Random

import pytest

from engine.registry import PROTOCOLS
from tests.engine.check.promises import check_choices, check_defaults


@pytest.mark.slow
@pytest.mark.parametrize("name", PROTOCOLS)
def test_with_its_defaults(name):
    check_defaults(name, [*range(14), *Random(name).sample(range(24, 1000), 7)])


@pytest.mark.slow
@pytest.mark.parametrize("name", PROTOCOLS)
def test_with_other_choices(name):
    check_choices(name, range(9))


def test_every_protocol_with_publications_declares_its_promises():
    assert [name for name, spec in PROTOCOLS.items() if spec.services and spec.promises is None] == []
