"""Tests the words that the web UI's charts get for axes and metrics."""

import json
import re
from pathlib import Path
from types import SimpleNamespace

import pytest

from engine.core.declare import Mean
from engine.registry import BUILT_IN
from engine.sweeps import load_sweep
from engine.sweeps.chart_names import chart_names, measures_of
from engine.sweeps.names import MetricNames
from tests.engine.support import document_of

LEASE, FORGET = "protocol.params.lease_s", "protocol.params.forget_s"
SIDES = {"path": "topology.side_m", "values": [200, 100]}


def dimension(axis):
    base = document_of("psvr", {"kind": "line", "n": 4}, [{"t": 1, "do": "fail-node", "node": "1"}], 5)
    document = {"version": 1, "base": base, "axes": [axis], "metrics": ["bytes"]}
    return chart_names(load_sweep(document, checked=True)).axes[0].model_dump()


@pytest.mark.parametrize(
    ("axis", "expected"),
    [
        (
            {"path": "workload.subscribers", "values": [1, 6]},
            {"noun": "the number of subscribers", "amount": "{} subscribers", "labels": ["1 subscriber", "6 subscribers"]},
        ),
        (
            {"path": LEASE, "from": 1, "to": 10, "count": 3, "scale": "log"},
            {"noun": "lease", "amount": "a lease of {} s", "names": ["1", "3.162", "10"]},
        ),
        ({"path": LEASE, "from": 1, "to": 1.0002, "count": 3}, {"names": ["1", "1.0001", "1.0002"]}),
        (
            {"path": "protocol", "values": [{"name": "psvr"}, {"name": "mine"}]},
            {"noun": "the protocol", "names": ["PSVR", "mine"], "values": ["psvr", "mine"], "protocols": ["psvr", "mine"]},
        ),
        (
            {"zip": [{"path": "topology.n", "values": [50, 100]}, {"path": "radio.loss", "values": [0, 0.1]}]},
            {"names": ["50 with loss 0 %", "100 with loss 10 %"], "numeric": True, "along": ["loss"]},
        ),
        (
            {"zip": [{"path": LEASE, "values": [5, 10]}, {"path": "duration_s", "values": [12.5, 25]}]},
            {"names": ["5", "10"], "along": ["duration in proportion"]},
        ),
        (
            SIDES | {"labels": ["9 neighbours", "25 neighbours"]},
            {"title": "Neighbours", "numeric": True, "names": ["9", "25"], "labels": ["9 neighbours", "25 neighbours"]},
        ),
        (SIDES | {"labels": ["9 neighbours", "dense"]}, {"title": "Side", "numeric": False}),
        ({"path": "events.0.t", "values": [1, 2]}, {"title": "Fail-node time", "unit": "s"}),
        ({"path": "workload.subscribers", "values": [{"share": 0.5}, {"share": 1}]}, {"names": ["50 %", "100 %"]}),
    ],
)  # fmt: skip
def test_an_axis_is_worded_for_a_chart(axis, expected):
    found = dimension(axis)
    assert {name: found[name] for name in expected} == expected


def test_a_long_range_is_cut():
    assert len(dimension({"path": LEASE, "from": 1, "to": 10_000_000, "step": 1})["labels"]) == 2_000


def test_the_values_of_every_prepared_sweep_have_distinct_names_without_json():
    paths = sorted(Path(__file__).parents[3].glob("examples/sweeps/*.json"))
    axes = [
        x for path in paths for x in chart_names(load_sweep(json.loads(path.read_bytes()), checked=True)).axes
    ]
    assert len(axes) > 10
    for axis in axes:
        assert not re.search(r'[\[{"]|with .* with ', "\n".join(axis.names))
        assert len(set(axis.names)) == len(axis.names)


def test_metrics_have_their_titles_and_a_protocols_own_metric_has_its_unit():
    mine = SimpleNamespace(
        own_metrics=[("queue", Mean(label="queue length", unit="packets"))], own_names=lambda _: [], counts_routed=False,
        messages=[], judged=[], layers=[], by_content=False, name_of=lambda _: "", overlays={},
    )  # fmt: skip
    others = ["mean.queue", *(f"delay_s.p{x}" for x in (50, 1, 12, 92, 99.9))]
    measures = measures_of(MetricNames({"spine": BUILT_IN["spine"], "mine": mine}), others)
    assert [measures[name].title.removesuffix(" of the time until delivery") for name in others] == [
        "queue length", "median time until delivery", "1st percentile", "12th percentile",
        "92nd percentile", "99.9th percentile",
    ]  # fmt: skip
    assert measures["mean.queue"].unit == "packets"
    assert measures["travel.SUB.underlay"].title == "hops of SUB messages between routers"
    assert measures["dropped.dead-link"].title == "lost receptions (dead link)"
    assert [measures[f"bytes_for.{x}"].of_delivered for x in ("upkeep", "publications")] == [False, None]
    assert {name for name, x in measures.items() if x.is_optimum} == {"optimum", "optimum_per_publication"}
