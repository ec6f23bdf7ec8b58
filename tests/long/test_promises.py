"""Every protocol keeps its promises."""

import pytest

from engine.registry import PROTOCOLS
from tests.engine.check.promises import check_choices, check_defaults


@pytest.mark.parametrize("name", PROTOCOLS)
def test_in_1000_cases_with_its_defaults(name):
    check_defaults(name, range(1000))


@pytest.mark.parametrize("name", PROTOCOLS)
def test_in_90_cases_with_other_choices(name):
    check_choices(name, range(90))
