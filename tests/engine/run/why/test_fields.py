"""Tests that Why? explains a plug-in's publications, whichever of the ring's field names its messages have."""

from itertools import combinations

import pytest

from engine.registry import register
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from tests.engine.run.why.test_why import again
from tests.engine.support import play, publish, scenario, subscribe

NAMES = ("from_pos", "goal", "ep", "start")
SUBSETS = [names for size in range(len(NAMES) + 1) for names in combinations(NAMES, size)]
PLUGIN = """
from engine.layers.on_ring import LAYERS
from ringcast.declare import NONE, SUBSCRIPTIONS, Column, Layer, NamedTuple, ProtocolSpec, Publish

class State(NamedTuple):
    unused: Column[int]

class Pub(NamedTuple):
    channel: int
    publication: int
{fields}

def on_publish(st, net, v, j, m):
    net.unicast(v, 0, Pub(m.channel, m.publication{values}))

def on_pub(st, net, v, j, m):
    pass

def table(st, v, c, now):
    rows = [(0, 1, (2,))] if v == 0 else []
    return {{"columns": [("next", "position")], "rows": rows}}

LAYER = Layer("once", state=State, on={{Publish: on_publish, Pub: on_pub}}, table={table})
PROTOCOL = ProtocolSpec("once", layers=({below}SUBSCRIPTIONS, LAYER))
"""


@pytest.mark.slow
@pytest.mark.parametrize("has_ring", [False, True])
@pytest.mark.parametrize("names", SUBSETS, ids="+".join)
def test_delivery_explanations_accept_plug_in_messages_with_only_some_ring_routing_fields(
    names, has_ring, tmp_path, own_registry
):
    source = PLUGIN.format(
        fields="".join(f"    {name}: int\n" for name in names),
        values=", 1" * len(names),
        table="table" if has_ring else None,
        below="*LAYERS, " * has_ring,
    )
    (tmp_path / "once.py").write_text(source)
    register(tmp_path / "once.py")
    document = scenario({"kind": "line", "n": 3}, [subscribe("2"), publish("0", 20.0)], 21.0)
    run = play(document | {"protocol": {"name": "once"}})
    plain = as_json_data(why(again(run), run.publications[0], run.now, waiting={}, subscriber=2))
    (hop,), (row,) = plain["hops"], plain["rows"]
    assert hop["positions"] == ([1, 1] if {"from_pos", "goal"} <= set(names) else None)
    assert (row["node"], row["kind"]) == ("2", "not-sent")
    assert plain["cause"]["sentence"] == "Node 2 missed the publication, which got as far as node 1."
    assert not plain["cause"]["confirmed"]
