"""Tests `air_time_s`, `radio_slot_s` and `own_backoff` of a protocol's class."""

import pytest

import ringcast
from engine.core.errors import PluginError
from tests.backend.real.test_classes import mesh_of, object_of
from tests.engine.support import document_of, play, publish, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")
PAIR = {
    "kind": "explicit",
    "nodes": [{"id": x, "x": 5 * k, "y": 0} for k, x in enumerate("ab")],
    "range_m": 9,
}
SOURCE = """
from ringcast import Protocol, Publication, message

class Timing(Protocol):
    {setting}

    def start(self):
        self.times = self.air_time_s(), self.air_time_s({size}), self.radio_slot_s()

    def publish(self, p):
        self.all.data(p, 3)

    @message
    def data(self, sender, p: Publication, hops: int):
        self.deliver(p)
"""


def written(tmp_path, setting="", size="16"):
    (tmp_path / "timing.py").write_text(SOURCE.format(setting=setting, size=size))
    return tmp_path / "timing.py"


def played(file, radio):
    ringcast.register(file)
    return play(document_of("timing", PAIR, [subscribe("b"), publish("a", 1)], 9, radio=radio))


def delay_s(run):
    return run.publications[0].arrivals()[0][0] - 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("radio", "times"),
    [
        ({"kind": "lora"}, (0.681984, 0.354304, 0.028)),
        ({"kind": "unit-disk", "bitrate_bps": 8000}, (0.045, 0.016, 0.01)),  # 17 + 20 + 4 · 2 bytes
        ({"kind": "ideal", "delay_s": 0.3}, (45 * 32e-6, 16 * 32e-6, 0.3)),
    ],
)
def test_a_node_knows_the_times_of_its_radio(radio, times, tmp_path):
    run = played(written(tmp_path, "own_backoff = True"), radio)
    assert run.simulation.sim.st.own.node[0].times == pytest.approx(times)
    assert delay_s(run) == pytest.approx(radio.get("delay_s", times[0]))


def test_a_real_node_has_the_times_of_the_ideal_radio(tmp_path):
    assert object_of(mesh_of(written(tmp_path))[0]).times == pytest.approx((45 * 32e-6, 16 * 32e-6, 0.01))


@pytest.mark.slow
@pytest.mark.parametrize("size", ["-1", "1.5", "'data'", "True"])
def test_an_invalid_size_is_explained_at_its_line(size, tmp_path):
    with pytest.raises(PluginError, match=r"timing\.py:8.*not a size"):
        played(written(tmp_path, size=size), {"kind": "ideal"})


@pytest.mark.slow
@pytest.mark.parametrize(
    "own_use",
    [
        "own_backoff = False",
        "own_backoff = 1",
        "own_backoff: bool = True",
        "own_backoff = True\n    def waits(self): return self.own_backoff",
        "def own_backoff(self): pass",
    ],
)
def test_a_class_with_its_own_meaning_of_own_backoff_keeps_the_radios_jitter(own_use, tmp_path):
    usual = delay_s(played(written(tmp_path), {"kind": "lora"}))
    assert delay_s(played(written(tmp_path, own_use), {"kind": "lora"})) == usual > 0.682
