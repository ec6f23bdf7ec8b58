"""Tests a limit that docs/radios.md states: on most radios, only the end of a frame decides whether its receiver is on."""

import pytest

from engine.radios.macs import MACS
from engine.run.report import run_report
from tests.engine.support import document_of, play, publish, subscribe

RADIOS = [{"kind": kind} for kind in ("ideal", "measured", "lora")]
RADIOS += [{"kind": kind, "mac": mac.name} for mac in MACS for kind in mac.presets if kind != "lora"]
PAIR = {
    "kind": "explicit",
    "unit": "m",
    "nodes": [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 10, "y": 0}],
    "links": [["a", "b"]],
    "quality": [[1, 1]],
}


@pytest.mark.parametrize("radio", RADIOS, ids=lambda radio: " ".join(radio.values()))
def test_a_node_that_is_switched_on_during_a_frame_receives_it_except_on_ieee_802_15_4(radio):
    def arrival(**switches):
        events = [subscribe("b"), publish("a", 1)]
        events += [{"t": t, "do": f"{do}-node", "node": "b"} for do, t in switches.items()]
        run = play(document_of("managed-flooding", PAIR, events, 3, radio=radio), engine="interpreted")
        return run_report(run)["publications"][0]["delivered"].get("b", {}).get("t")

    end = arrival()
    assert arrival(fail=0.5, restore=0.9) == end
    assert arrival(fail=0.5, restore=end - 1e-4) == (None if radio.get("mac") == "ieee802.15.4" else end)
    assert arrival(fail=end - 1e-4, restore=2.5) is None
