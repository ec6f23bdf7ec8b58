"""Tests that low-power listening agrees with the stored results of ContikiMAC."""

from pathlib import Path
from statistics import fmean

import pytest

from ringcast.research.contikimac import CASES, means, row
from tests.engine.support import long_unless


@pytest.mark.slow
@pytest.mark.parametrize("name", [long_unless(False, "grid-flood"), "hidden-star"])
def test_the_mean_of_20_seeds_is_within_the_widened_range_of_the_firmware(name):
    case = CASES[name]
    found, firmware = means(name), case["firmware"]
    delivered = firmware["delivered_percent"]
    points = 5 if fmean(delivered) < 98 else 2
    assert min(delivered) - points <= found["delivered_percent"] <= max(delivered) + points
    # The handlers of a broadcast run at the train's end, on average half an interval after the receiver has woken.
    later_s = case["radio"]["wake_interval_s"] / 2 * (case["protocol"] == "flood")
    for figure, margin, more in [
        ("delay_s", 0.3, later_s),
        ("mean_on_percent", 0.15, 0),
        ("most_on_percent", 0.2, 0),
    ]:
        assert (
            (1 - margin) * min(firmware[figure])
            <= found[figure]
            <= (1 + margin) * max(firmware[figure]) + more
        )
    assert f"| {' | '.join(row(name, found))} |" in (
        Path(__file__).parents[3] / "docs" / "trust.md"
    ).read_text("utf-8")
