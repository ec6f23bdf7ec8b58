"""Tests that answers and warnings name values and metrics as the forms do."""

from types import SimpleNamespace

import pytest

from engine.core.declare import Count
from engine.registry import BUILT_IN
from engine.sweeps import load_sweep
from engine.sweeps.metrics import metrics_of
from engine.sweeps.names import Names
from tests.engine.support import document_of


def names_of(path, values):
    base = document_of("psvr", {"kind": "line", "n": 4}, [], 5)
    document = {"version": 1, "base": base, "axes": [{"path": path, "values": values}], "metrics": ["bytes"]}
    return Names(load_sweep(document, checked=True))


@pytest.mark.parametrize(
    ("path", "values", "expected"),
    [
        ("radio.loss", [0, 0.075], ["loss 0 %", "loss 7.5 %"]),
        ("topology.n", [1, 1000], ["1 node", "1,000 nodes"]),
        ("protocol.params.lease_s", [2, 4.5], ["lease 2 s", "lease 4.5 s"]),
        ("radio.acks", [True, False], ["acknowledgements on", "acknowledgements off"]),
        ("radio", [{"kind": "ideal"}, {"kind": "lora"}], ["Ideal", "LoRa"]),
        (
            "topology",
            [{"kind": "star", "n": 5}, {"kind": "line", "n": 5}, {"kind": "line", "n": 6}],
            ["Star", "Line, nodes 5", "Line, nodes 6"],
        ),
        (
            "protocol",
            [{"name": "psvr"}, {"name": "psvr", "params": {"hello_s": 2}}, {"name": "not-loaded"}],
            ["PSVR", "PSVR, hello period 2 s", "not-loaded"],
        ),
        (
            "topology",
            [{"kind": "explicit", "nodes": [{"id": str(k)} for k in range(n)]} for n in (50, 60)],
            ["Network no. 1", "Network no. 2"],
        ),
        ("events", [[], [{"t": 1, "do": "restore-all"}] * 20], ["events []", "events no. 2"]),
    ],
)
def test_values_have_the_titles_and_units_of_the_forms(path, values, expected):
    names = names_of(path, values)
    assert [names.point(k) for k in range(len(values))] == expected


def test_every_metric_has_a_title_and_a_protocols_own_metric_has_its_label():
    names = names_of("protocol.name", sorted(BUILT_IN))
    titles = {name: names.metric(name) for name in metrics_of(list(names.specs.values()))}
    assert all(title and "{" not in title for title in titles.values())
    assert titles["sent_by.most"] == "transmissions by the busiest node"
    names.specs["own"] = SimpleNamespace(own_metrics=[("votes", Count(label="votes cast"))])
    assert names.metric("count.votes") == "votes cast"
