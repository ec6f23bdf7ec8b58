"""Tests that managed flooding on LoRa agrees with the stored results of Meshtasticator."""

import pytest

from ringcast.research.meshtasticator import CASES, compared
from tests.engine.support import long_unless


@pytest.mark.slow
@pytest.mark.parametrize(("layout", "period_s"), [long_unless(x[0] == "valley-10", *x) for x in CASES])
def test_managed_flooding_on_lora_agrees_with_meshtasticator(layout, period_s):
    reach, transmissions, delay = compared(layout, period_s)
    is_loaded = period_s == 100
    assert reach[0] == pytest.approx(reach[1], abs=0.09 if is_loaded else 0.05)
    assert transmissions[0] == pytest.approx(transmissions[1], rel=0.10 if is_loaded else 0.07)
    assert is_loaded or delay[0] == pytest.approx(delay[1], rel=0.10)
