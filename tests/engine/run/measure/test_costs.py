"""Tests the layers of the built-in messages, and that the costs add up. `test_recount.py` compares them with the trace."""

from dataclasses import replace

import pytest

from engine.registry import protocol
from engine.run.measure.columns import measure
from engine.run.measure.costs import LAYERS, _control_layer, costs_of, layer_title
from engine.run.measure.metrics import Results
from engine.run.run import Run
from tests.engine.support import document_of, play, publish, subscribe

GRID = {"kind": "explicit", "range_m": 25}
GRID["nodes"] = [{"id": str(v), "x": 20 * (v % 3), "y": 20 * (v // 3)} for v in range(6)]
EVENTS = [subscribe("5"), publish("0", 7), publish("1", 9)]
RADIOS = {
    "retries": {"kind": "measured", "loss": 0.2},
    "acks": {"kind": "unit-disk"},
    "trains": {"kind": "log-distance", "mac": "low-power-listening"},
    "lora": {"kind": "lora"},
}


def test_the_costs_of_psvr_have_the_layers_of_its_paper():
    costs = costs_of(Results(play(document_of("psvr", GRID, EVENTS, 10))))
    layers = dict.fromkeys(cost.layer for cost in costs)
    assert [layer_title(x, (cost.message for cost in costs if cost.layer == x)) for x in layers] == [
        "Publications (PUB)",
        "Neighbours (HELLO)",
        "Tree (BEACON)",
        "Ring (UCM, DCM, POS)",
        "Routes (SUB)",
    ]


@pytest.mark.parametrize(
    ("name", "message", "layer"),
    [
        ("shen", "TABLE", "routes"),
        ("aodv", "RREQ", "routes"),
        ("mft", "HB", "tree"),
        ("rb", "FIND", "overlay"),
        ("spine", "ZONE", "overlay"),
        ("hash", "ROUTES", "underlay"),
        ("token-ring", "VALUE", "other"),
        ("managed-flooding", "DATA", "other"),
    ],
)
def test_a_control_message_gets_its_layer_from_declarations_and_not_from_names(name, message, layer):
    spec = protocol(name)
    renamed = replace(
        spec, name="x", layers=tuple(replace(x, name=f"x{k}") for k, x in enumerate(spec.layers))
    )
    assert _control_layer(renamed, next(m for m in spec.messages if m.name == message)) == layer


@pytest.mark.parametrize(
    ("radio", "engine"),
    [
        *((radio, "interpreted") for radio in RADIOS),
        *(pytest.param(radio, "compiled", marks=pytest.mark.slow) for radio in ("retries", "acks")),
    ],
)
def test_the_layers_add_up_after_a_warm_up_and_a_snapshot(radio, engine):
    document = document_of("psvr", GRID, EVENTS, 10, radio=RADIOS[radio], warmup_s=2)
    resumed = Run.resume(play(document, 5, engine=engine).snapshot())
    resumed.advance(10)
    whole = Results(play(document, engine=engine))
    assert costs_of(whole) == costs_of(Results(resumed))
    row = measure(whole, [f"bytes_for.{layer}" for layer in LAYERS])
    assert sum(row.values()) == sum(whole.radio_use.bytes) > 0
    assert row["bytes_for.publications"] == sum(whole.radio_use.publication_bytes)
