"""Tests that every built-in protocol keeps its promises in a sample of cases. `./test long` checks more cases."""

from random import Random

import pytest

from engine.registry import PROTOCOLS
from tests.engine.check.promises import check_choices, check_defaults
from tests.engine.support import long_unless

DEAR = ("brokers", "psvr2", "rb", "ringps", "shen", "single-tree", "source-trees", "spine")
"""The protocols whose random parameters only `./test long` checks."""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "drawn"),
    [long_unless(n == 1, name, n) for name in PROTOCOLS for n in (1, 7) if n == 1 or name != "mpl"],
)
def test_each_protocol_meets_its_delivery_guarantees_with_default_parameters(name, drawn):
    # A publication costs MPL several times as many events as flooding, so it gets one case for each promise.
    check_defaults(
        name, range(11) if name == "mpl" else [*range(14), *Random(name).sample(range(24, 1000), drawn)]
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "cases"),
    [
        *((name, 2 if name == "mpl" else 4) for name in PROTOCOLS if name not in DEAR),
        *(long_unless(False, name, 9) for name in PROTOCOLS if name != "mpl"),
    ],
)
def test_each_protocol_meets_its_delivery_guarantees_with_random_parameters(name, cases):
    check_choices(name, range(cases))


def test_every_publish_subscribe_protocol_declares_its_delivery_guarantees():
    assert [name for name, spec in PROTOCOLS.items() if spec.services and spec.promises is None] == []
