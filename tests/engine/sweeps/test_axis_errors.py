"""Tests the short form of protocols on an axis, and that an error names the axis that has caused it."""

import pytest

from engine.core.errors import ScenarioError
from engine.sweeps import load_sweep, sweep_id
from tests.engine.support import document_of


def after_another_axis(path, values):
    axes = [{"path": "duration_s", "values": [5, 6]}, {"path": path, "values": values}]
    return load_sweep(
        {"version": 1, "base": document_of("psvr", {"kind": "line", "n": 3}, [], 5), "axes": axes}
    )


def test_a_plain_name_on_the_protocol_axis_gives_the_same_sweep():
    objects = after_another_axis("protocol", [{"name": "psvr"}, {"name": "shen"}])
    assert sweep_id(after_another_axis("protocol", ["PSVR", "shen"])) == sweep_id(objects)


@pytest.mark.parametrize("path", ["protocol", "radio", "topology.n"])
def test_a_wrong_first_value_of_a_later_axis_is_not_blamed_on_the_base(path):
    with pytest.raises(ScenarioError) as caught:
        after_another_axis(path, ["nonsense"])
    assert caught.value.path == "axes[1].values[0]"
