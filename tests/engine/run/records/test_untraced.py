"""Tests that Ringcast reports no hops and transmissions, and says why, if it cannot trace a protocol's publications."""

from dataclasses import replace

import pytest
from pydantic import TypeAdapter

import ringcast
from engine.run.batch import results
from engine.run.measure.columns import with_ratios
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.report_types import Report
from engine.run.measure.tables import TABLES
from ringcast.declare import (
    NONE,
    SUBSCRIPTIONS,
    Column,
    Layer,
    Message,
    NamedTuple,
    ProtocolSpec,
    Publish,
    is_subscribed,
)


class Newest(NamedTuple):
    newest: Column[int]


class IHave(NamedTuple):
    publication: int


class IWant(NamedTuple):
    publication: int


class Data(NamedTuple):
    publication: int


class Batch(NamedTuple):
    first: int


def is_new(st, net, v, j, number):
    """Return whether node v sees this publication for the first time; if so, remember it and deliver it."""
    if number <= st.spread.newest[v]:
        return False
    st.spread.newest[v] = number
    if j != NONE and is_subscribed(st, v, 0):
        net.deliver(v, 0, number)
    return True


def announce(st, net, v, j, m):
    """Broadcast an IHave for a publication that is new to node v."""
    if is_new(st, net, v, j, m.publication):
        net.broadcast(v, IHave(m.publication))


def on_ihave(st, net, v, j, m):
    if m.publication > st.spread.newest[v]:
        net.unicast(v, j, IWant(m.publication))


def on_iwant(st, net, v, j, m):
    net.unicast(v, j, Data(m.publication))


def send_batch(st, net, v, j, m):
    """Broadcast a new publication in a Batch message, which Ringcast cannot trace."""
    is_new(st, net, v, j, m.publication)
    net.broadcast(v, Batch(m.publication))


def on_batch(st, net, v, j, m):
    if is_new(st, net, v, j, m.first):
        net.broadcast(v, m)


def unpack_batch(st, net, v, j, m):
    """Forward the new publication in a Batch as an ordinary Data message."""
    if is_new(st, net, v, j, m.first):
        net.broadcast(v, Data(m.first))


def on_data(st, net, v, j, m):
    is_new(st, net, v, j, m.publication)


PULL = Layer("spread", state=Newest, on={Publish: announce, Data: announce, IHave: on_ihave, IWant: on_iwant})
BATCHES = Layer("spread", state=Newest, on={Publish: send_batch, Batch: on_batch})
# The second hop is an ordinary copy, which must not be taken for the first hop.
MIXED = Layer("spread", state=Newest, on={Publish: send_batch, Batch: unpack_batch, Data: on_data})


def described(layer, **shapes):
    """Return the layer with a description of each named message type, which gives it this shape."""
    kinds = {kind.__name__: kind for kind in layer.on}
    return replace(
        layer, messages=tuple(Message(kinds[x], x.upper(), shapes[x], "A message.") for x in shapes)
    )


def simulate(layer, engine="interpreted", **fields):
    """Simulate one publication from node 0 to node 2 on a line, with a protocol made from this layer."""
    events = [{"t": 0, "do": "subscribe", "node": "2", "channel": "a"}]
    events += [{"t": 1, "do": "publish", "node": "0", "channel": "a"}]
    protocol = ProtocolSpec("spread", layers=(SUBSCRIPTIONS, layer))
    return ringcast.run(
        topology={"kind": "line", "n": 3},
        protocol=protocol,
        events=events,
        engine=engine,
        **{"duration_s": 10} | fields,
    )


@pytest.mark.parametrize(
    ("layer", "reason", "engine"),
    [
        (PULL, "Describe Data, IHave, IWant in", "interpreted"),
        (described(PULL, Data="publication", IHave="structure"), "Describe IWant in", "interpreted"),
        (BATCHES, "such as in batches", "interpreted"),
        (described(BATCHES, Batch="publication"), "such as in batches", "interpreted"),
        (MIXED, "such as in batches", "interpreted"),
        pytest.param(MIXED, "such as in batches", "compiled", marks=pytest.mark.slow),
    ],
)
def test_hops_and_transmissions_are_none_if_publications_cannot_be_traced(layer, reason, engine):
    with pytest.warns(UserWarning, match=reason):
        run = simulate(layer, engine)
    report = TypeAdapter(Report).validate_python(run.report)
    assert (report["delivery"]["delivered"], report["delivery"]["expected"]) == (1, 1)
    first = report["publications"][0]
    assert (first["delivered"]["2"]["hops"], first["messages"]) == (None, None)
    assert report["radio_use"]["total"]["publication_bytes"] is None
    assert run.deliveries["hops"].isna().all()
    assert run.radio_use["upkeep_bytes"].isna().all()
    (deliveries,), (nodes,) = (TABLES[x].parts(run._played.run) for x in ("deliveries", "nodes"))
    assert {*deliveries["hops"], *nodes["publication_bytes"], *nodes["upkeep_bytes"]} == {None}
    row = with_ratios(results(run._played.run))
    unknown = (
        "hops_per_delivery",
        "most_hops",
        "transmissions",
        "bytes_for.publications",
        "upkeep.structure",
    )
    assert [row[name] for name in unknown] == [None] * 5
    assert run.publications["transmissions"].isna().all()
    assert "other" in set(run.costs["layer"]) <= {"neighbours", "other"}
    assert row["bytes_for.neighbours"] + row["bytes_for.other"] == row["bytes"]
    assert (row["delivery_ratio"], reason in row["warnings"]) == (1, True)
    assert live_metrics(run._played.run)["metrics"]["transmissions_per_publication"] is None


@pytest.mark.filterwarnings("ignore:Hops")
@pytest.mark.parametrize("duration_s", [1.5, 5, 9])
def test_a_slow_untraceable_publication_that_arrives_after_the_end_is_delivered(duration_s):
    run = simulate(BATCHES, radio={"kind": "ideal", "delay_s": 5}, duration_s=duration_s)
    assert (run.report["delivery"]["delivered"], run.report["delivery"]["after_end"]) == (1, 1)


def repeat_later(st, net, v, j, m):
    """Broadcast a publication, and set a timer that repeats it after 10 s."""
    net.broadcast(v, Data(m.publication))
    net.after(v, 10.0, Batch(m.publication))


def test_a_retransmission_by_a_timer_after_the_end_of_the_run_is_counted():
    def repeat(st, net, v, j, m):
        net.broadcast(v, Data(m.first))

    layer = Layer("spread", state=Newest, on={Publish: repeat_later, Batch: repeat, Data: on_data})
    assert results(simulate(layer, duration_s=2)._played.run)["transmissions"] == 2


def test_a_lost_untraceable_publication_has_an_unknown_instead_of_a_zero_cost():
    with pytest.warns(UserWarning, match="such as in batches"):
        run = simulate(BATCHES, radio={"kind": "ideal", "loss": 1})
    assert run.report["publications"][0]["messages"] is None


@pytest.mark.parametrize("more", [{}, {"Data": "publication"}])
def test_messages_declared_as_control_traffic_do_not_count_as_publication_hops(more):
    """The payload crosses two links in two frames."""
    run = simulate(described(PULL, IHave="structure", IWant="structure", **more))
    assert (run.deliveries["hops"].tolist(), run.report["publications"][0]["messages"]) == ([2], 2)
