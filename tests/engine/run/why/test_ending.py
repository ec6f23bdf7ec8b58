"""Tests that Why? names the place where a publication ended, and what was observed there."""

import re
from pathlib import Path

import pytest

from engine.protocols import managed_flooding
from engine.registry import register
from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from tests.engine.run.why.test_why import cause_of
from tests.engine.support import document_of, play, publish, subscribe

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def wordless(tmp_path, own_registry):
    """Register managed flooding without its reasons, as a class that gives none would be."""
    source = Path(managed_flooding.__file__).read_text().replace("managed-flooding", "wordless")
    (tmp_path / "wordless.py").write_text(re.sub(r"(?m)^( +)Protocol\.withhold\(.*$", r"\1pass", source))
    register(tmp_path / "wordless.py")


def missed(topology, events, subscriber, **params):
    events = [subscribe(subscriber), *events, publish("P", 5)]
    run = play(document_of("wordless", topology, events, 300, params=params))
    return cause_of(run, run.network.ids.index(subscriber))


def linked(*links):
    nodes = [{"id": x} for x in dict.fromkeys("".join(links))]
    return {"kind": "explicit", "nodes": nodes, "links": [list(link) for link in links]}


@pytest.mark.parametrize("subscriber", ["X", "Y"])
def test_the_hop_limit_shows_in_the_last_message(subscriber):
    cause = missed(linked("PB", "BC", "CX", "XY"), [], subscriber, hop_limit=1)
    assert cause["sentence"] == f"{subscriber} missed the publication, which got as far as C (hops_left = 0)."
    assert cause["steps"][0]["text"] == "C received it from B with hops_left = 0. C sent no copy to X."


def test_the_route_of_a_subscriber_leads_to_the_node_at_which_the_publication_ended():
    events = [subscribe("X"), publish("P", 5)]
    run = play(document_of("wordless", linked("PB", "BC", "CX"), events, 300, params={"hop_limit": 1}))
    start, v = lambda _: Run(run.scenario), run.network.ids.index("X")
    plain = as_json_data(why(start, run.publications[0], run.now, subscriber=v))
    way = [plain["hops"][k] for k in plain["rows"][0]["way"]]
    assert [(hop["sender"], hop["receiver"]) for hop in way] == [("P", "B"), ("B", "C")]


def test_a_silent_node_shows_its_counter():
    cause = missed(linked("PB", "PF", "FB", "BX"), [], "X", routers=["F"])
    assert cause["node"] == "B"
    assert "When the copy from F arrived, B counted “withdrawn”." in cause["steps"][-1]["text"]


def test_a_loss_that_only_caused_a_detour_is_followed_to_the_end():
    drop = {"t": 5.005, "do": "drop-message", "message": "DATA", "from": "P", "to": "M"}
    cause = missed(linked("PM", "PD", "DM", "MC", "CX"), [drop], "X", hop_limit=2, slot_s=1e-4)
    assert cause["sentence"] == (
        "X missed the publication because the copy from P to M was dropped by a command. "
        "M got another copy, but the publication ended at C (hops_left = 0)."
    )
    assert cause["steps"][cause["deciding_step"]]["kind"] == "lost"
    assert cause["steps"][-1]["text"] == (
        "M got another copy from D. C received it from M with hops_left = 0. C sent no copy to X."
    )
