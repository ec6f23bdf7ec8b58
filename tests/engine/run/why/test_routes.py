"""Tests that *Why?* draws a chain of real transmissions with as many hops as the report counts, or says that it cannot."""

from itertools import pairwise
from string import ascii_lowercase

import pytest

from engine.core.contents import publications_in
from engine.core.trace import DELIVER, RECV, SEND
from engine.registry import register
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.why import answer
from engine.run.why.json_data import as_json_data
from engine.scenario.scenario import load_scenario
from ringcast import Protocol, Publication, message
from tests.engine.plain.classes_for_runs import Batcher
from tests.engine.run.measure.test_recount import PUBLISHERS, detour, explicit, scenario_of
from tests.engine.run.why.test_why import again
from tests.engine.support import document_of, long_unless, publish, subscribe, subscriber_away

pytestmark = pytest.mark.usefixtures("own_registry")


class KeepsLatest(Protocol):
    """Waits for further copies, and then delivers and forwards the latest copy, whose route is the argument `path`."""

    def start(self):
        self.copies = {}

    def publish(self, p: Publication):
        self.copies[p.id] = None
        self.all.data(p, [str(self.id)])

    @message
    def data(self, sender, p: Publication, path: list[str]):
        if p.id not in self.copies:
            self.after(0.05 + 0.1 * (str(self.id) == "a"), self.forward, p.id)
        if self.copies.get(p.id, True):
            self.copies[p.id] = p, [*path, str(self.id)]

    def forward(self, number):
        (p, path), self.copies[number] = self.copies[number], None
        self.deliver(p)
        self.all.data(p, path)


class Rebuilds(Protocol):
    """Sends only the number of a publication, which Ringcast cannot follow."""

    def publish(self, p: Publication):
        self.all.data(p.id)

    @message
    def data(self, sender, number: int):
        self.deliver(Publication(number, 0, sender))


def routes(document, most=6):
    """Check the routes of about `most` publications, and return their rows, each with the nodes of its `path`."""
    run = Run(load_scenario(document), trace="publications", judged=False)
    run.advance(document["duration_s"])
    records, ids, report = run.drain(), run.network.ids, run_report(run)
    sent = {r[2]: r for r in records if r[0] == SEND}
    received = {(r[2], ids[r[3]]): r[1] for r in records if r[0] == RECV}
    delivered_at = {(r[5], ids[r[3]]): r[1] for r in reversed(records) if r[0] == DELIVER}
    published = [p for p in run.publications if p.delivered]
    start = again(run, *snapshots(run, published[0].t))
    rows = []
    for p in published[:: 1 + len(published) // most]:
        found = answer.why(start, p, run.now)
        shown = as_json_data(found)
        for row in (row for row in shown["rows"] if row["state"] == "arrived"):
            hops = report["publications"][p.number - 1]["delivered"][row["node"]]["hops"]
            assert len(row["way"]) == (hops or 0), (p.id, row)
            assert (row.get("kind") == "route-unknown") == (hops is None)
            path, t = [ids[p.node]], p.t
            for k in row["way"]:
                hop, seq = shown["hops"][k], found.story.hops[k].seq
                assert hop["sender"] == path[-1] == ids[sent[seq][4]]
                assert p.number in publications_in(sent[seq][7])
                assert t <= sent[seq][1]
                t = received[seq, hop["receiver"]]
                path.append(hop["receiver"])
            assert hops is None or (path[-1] == row["node"] and t <= delivered_at[p.number, row["node"]])
            rows.append(row | {"path": "".join(path)})
    assert rows
    return rows


def snapshots(run, t):
    """Return a snapshot from shortly before time t, which saves each replay the start of the run."""
    early = again(run)(0)
    early.advance(t - 0.001)
    return [(early.now, early.kept())]


def with_class(cls, links, subscribers):
    events = [*map(subscribe, subscribers), publish("p", 1)]
    return document_of(register(cls)[0].name, explicit(links), events, 4)


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [long_unless(x in ("psvr", "hash", "mft", "aodv", "mpl", "managed-flooding"), x) for x in PUBLISHERS],
)
def test_every_protocol_has_routes_of_the_reported_length_despite_losses_and_faults(name):
    assert max(len(row["way"]) for row in routes(scenario_of(name, "measured", "light", True), 4)) > 1


@pytest.mark.slow
@pytest.mark.parametrize("cls", [Batcher, KeepsLatest])
def test_a_class_has_routes_of_the_reported_length_for_batches_and_stored_copies(cls):
    document = scenario_of(register(cls)[0].name, "measured", "heavy", True)
    document["events"] = [event for event in document["events"] if event["do"] != "corrupt"]
    assert max(len(row["way"]) for row in routes(document)) > 1


@pytest.mark.slow
@pytest.mark.parametrize("name", ["mft", "phoenix"])
def test_the_route_of_a_publication_that_a_broker_has_stored_has_the_reported_length(name):
    assert max(row["t"] for row in routes(subscriber_away(40, name))) > 5


def test_the_route_of_a_delivery_ignores_copies_for_other_subscribers():
    assert {row["path"] for row in routes(detour())} == {"pma", "pmae", "puva"}


def test_the_route_follows_the_copy_that_a_class_has_kept():
    rows = routes(with_class(KeepsLatest, ["pa", "pb", "ba", "az"], "az"))
    assert [(row["path"], row.get("kind")) for row in rows] == [("pbaz", None), ("pba", None)]


def test_why_says_that_a_class_may_have_used_another_copy_with_equally_many_hops():
    rows = routes(with_class(KeepsLatest, ["pb", "pc", "ba", "ca", "az"], "baz"))
    kinds = {row["node"]: row.get("kind") for row in rows}
    assert kinds == {"b": None, "a": "route-tied", "z": "route-tied"}


def test_why_says_that_a_route_is_unknown_if_no_message_has_the_publication():
    (row,) = routes(with_class(Rebuilds, ["pa"], "a"))
    assert (row["way"], row["title"]) == ([], "The route to a is unknown.")


def test_why_says_that_a_route_is_unknown_if_the_replay_ends_before_the_delivery(monkeypatch):
    monkeypatch.setattr(answer, "MOST_EVENTS", 20)
    events = [subscribe("z"), publish("a", 5)]
    run = Run(load_scenario(document_of("flooding", explicit(list(pairwise(ascii_lowercase))), events, 6)))
    run.advance(6)
    (row,) = as_json_data(answer.why(again(run, *snapshots(run, 5)), run.publications[0], 6))["rows"]
    assert (row["state"], row["way"], row["kind"]) == ("arrived", [], "route-unknown")
    assert "replay stopped" in row["text"]
