"""What 2.0.1 had beside its documented names."""

from pkgutil import resolve_name

import pytest

from engine.core.declare import Input
from engine.run.run import Run
from engine.run.views import node_columns
from engine.scenario.scenario import load_scenario


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("backend.live.clock:SLICE_S", 0.008),
        ("backend.live.session:FRAME_S", 0.05),
        ("backend.live.sessions:STOP_S", 4.0),
        ("engine.layers.broker_routes:WANTS", Input("subscribed channels", 0, "channels")),
    ],
)
def test_a_constant_stays_with_a_warning(name, value):
    with pytest.deprecated_call():
        assert resolve_name(name) == value


@pytest.mark.parametrize("name", ["mft", "phoenix", "simple-routing"])
def test_the_wire_has_the_channels_of_each_node(name):
    events = [
        {"t": 0, "do": "subscribe", "node": node, "channel": channel} for node, channel in ("0x", "0y", "2y")
    ]
    document = {"version": 1, "topology": {"kind": "line", "n": 3}, "events": events, "duration_s": 1}
    run = Run(load_scenario({**document, "protocol": {"name": name}}))
    run.advance(1)
    assert node_columns(run.simulation)["wants"] == [3, 0, 2]
