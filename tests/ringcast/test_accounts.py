"""Tests the tables of a run's misses, costs, publications and messages against counts by hand."""

import networkx as nx
import pytest

import ringcast
from tests.engine.support import publish, subscribe

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")
TABLES = ("misses", "costs", "publications", "messages")
# The second publication meets a link that has just failed, although another route exists.
EVENTS = [
    subscribe(1),
    publish(0, 20),
    {"t": 21, "do": "fail-link", "link": [0, 1]},
    publish(0, 21.001),
]


class Relay(ringcast.Protocol):
    """Broadcasts each publication once, unless the class is silent."""

    is_silent = False

    def publish(self, p):
        if not self.is_silent:
            self.all.copy(p)

    @ringcast.message
    def copy(self, sender, p: ringcast.Publication):
        pass


def on_a_square(protocol="psvr", **fields):
    return ringcast.run(nx.cycle_graph(4), protocol=protocol, **{"duration_s": 22, "events": EVENTS} | fields)


def test_the_tables_of_a_run_with_one_miss():
    run = on_a_square()
    assert run.misses.to_numpy().tolist() == [["p2", "c", 0, 21.001, 1, "dead-link"]]
    columns = ["publication", "expected", "delivered", "transmissions", "optimum", "exact", "broadcast"]
    assert run.publications[columns].to_numpy().tolist() == [
        ["p1", 1, 1, 1, 1, True, False],
        ["p2", 1, 0, 1, 3, True, False],
    ]
    copies = run.messages.query("layer == 'publications'")
    assert copies[["event", "sender", "receiver", "publication", "reason"]].to_numpy().tolist() == [
        ["send", 0, 1, "p1", None],
        ["receive", 0, 1, "p1", None],
        ["send", 0, 1, "p2", None],
        ["drop", 0, 1, "p2", "dead-link"],
    ]
    # On this radio, each message is one transmission. Its frame has 17 bytes, 2 for each number, and any payload.
    sent = run.messages.query("event == 'send'")
    numbers = sent["fields"].map(lambda x: sum(len(y) if isinstance(y, list) else 1 for y in x.values()))
    sizes = (17 + 2 * numbers + 20 * sent["publication"].notna()).groupby([sent["layer"], sent["message"]])
    costs = run.costs.set_index(["layer", "message"])
    assert costs["transmissions"].to_dict() == sizes.count().to_dict()
    assert costs["bytes"].to_dict() == sizes.sum().to_dict()


def test_empty_tables_have_the_same_columns_and_types():
    full, empty = on_a_square(), on_a_square(events=[], duration_s=1e-9)
    for name in TABLES:
        assert getattr(empty, name).empty
        assert getattr(empty, name).dtypes.to_dict() == getattr(full, name).dtypes.to_dict()


def test_a_time_series_takes_the_name_of_a_family():
    series = on_a_square().over_time(11, ["missed_by", "bytes_for"])
    assert series["missed_by.dead-link"].tolist() == series["missed"].tolist() == [0, 1]
    assert series.filter(like="bytes_for.").sum(axis=1).tolist() == series["bytes"].tolist()


def test_only_the_trace_includes_the_warm_up():
    run = on_a_square(warmup_s=21.5)
    assert (len(run.misses), len(run.publications), run.messages["publication"].nunique()) == (0, 0, 2)
    assert run.costs["bytes"].sum() == run.radio_use["bytes"].sum() > 0


@pytest.mark.usefixtures("own_registry")
def test_the_tables_are_of_the_class_that_ran_even_if_another_class_has_taken_its_name():
    run = on_a_square(Relay)
    on_a_square(type("Relay", (Relay,), {"is_silent": True}))
    assert run.messages.query("event == 'send'")["publication"].tolist() == ["p1", "p2"]
    assert run.publications["broadcast"].all()
    assert len(run.misses) == run.report["delivery"]["missed"] == 2


@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("table", ["misses", "publications", "messages"])
def test_a_second_simulation_that_differs_is_refused(monkeypatch, table):
    run = on_a_square(Relay)
    monkeypatch.setattr(Relay, "is_silent", True)
    with pytest.raises(ringcast.ScenarioError, match="a second simulation gave another digest"):
        getattr(run, table)
