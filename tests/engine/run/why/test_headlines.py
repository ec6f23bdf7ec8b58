"""Tests that the headline of Why? names the event that each scenario was built around, with its age."""

import pytest

from engine.registry import register
from engine.run.air.notes import Withheld
from engine.run.why.answer import why
from engine.run.why.command_words import span
from engine.run.why.json_data import as_json_data
from tests.engine.run.air.test_air import placed
from tests.engine.run.why.test_ending import linked
from tests.engine.run.why.test_why import again, cause_of
from tests.engine.run.why.why_facts import Facts
from tests.engine.support import document_of, play, publish, subscribe

GRID = {"kind": "grid", "rows": 2, "cols": 4}
DECOY = {"t": 49.95, "do": "fail-link", "link": ["6", "7"]}
"""The latest command before the publication, which has nothing to do with the miss."""
PICKY = """
from ringcast import Protocol, Publication, message

class Picky(Protocol):
    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.seen.add(p.id)
        self.all.data(p, 1)

    @message
    def data(self, sender, p: Publication, hops: int):
        if p.id in self.seen:
            return self.withhold(p, "a duplicate")
        self.seen.add(p.id)
        self.deliver(p)
        if hops == 2:
            self.after(0.5, self.withhold, p, "<b>{0}</b> from {sender}")
        else:
            self.all.data(p, hops + 1)
"""


def headline(protocol, topology, events, subscriber, until=56, **more):
    run = play(document_of(protocol, topology, events, until) | more)
    return cause_of(run, run.network.ids.index(subscriber))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("events", "words"),
    [
        ([subscribe("2", t=49.9)], "because it had subscribed only 0.1 s earlier."),
        (
            [subscribe("2"), {"t": 49.5, "do": "corrupt", "node": "0", "layer": "*"}],
            "because the memory of node 0 was corrupted 0.5 s earlier, and node 0 had not recovered.",
        ),
        (
            [subscribe("2"), {"t": 49, "do": "fail-link", "link": ["0", "1"]}],
            "because the link 0–1 failed 1 s earlier, and node 0 still sent the copy to node 1.",
        ),
        (
            [
                subscribe("2"),
                {"t": 49, "do": "fail-node", "node": "1"},
                {"t": 49.9, "do": "restore-node", "node": "1"},
            ],
            "because node 1 failed 1 s earlier and came back 0.1 s earlier, and node 1 had not caught up.",
        ),
        (
            [subscribe("2"), subscribe("2", t=40) | {"do": "unsubscribe"}, subscribe("2", t=49.9)],
            "because it had subscribed only 0.1 s earlier.",
        ),
        (
            [subscribe("2"), {"t": 49, "do": "fail-link", "link": ["0", "1"], "oneway": True}],
            "because the link from node 0 to node 1 failed 1 s earlier, and node 0 still sent the copy to node 1.",
        ),
        (
            [subscribe("2"), {"t": 48.5, "do": "leave", "node": "1"}],
            "because node 1 left 1.5 s earlier, and node 0 still sent the copy to node 1.",
        ),
        (
            [subscribe("2"), {"t": 39.5, "do": "loss-burst", "loss": 1, "duration_s": 10.4, "nodes": ["2"]}],
            "because a burst of 100 % loss at node 2 began 10.5 s earlier, and node 0 was out of date.",
        ),
    ],
)
def test_the_headline_names_the_command_that_matters_and_not_the_latest_command(events, words):
    radio = {"kind": "ideal", "delay_s": 0.12}
    cause = headline("single-tree", GRID, [*events, DECOY, publish("0", 50)], "2", radio=radio)
    assert cause["sentence"] == f"Node 2 missed the publication {words}"
    assert cause["steps"][0]["kind"] == "fault"


@pytest.mark.slow
def test_a_miss_during_the_start_is_not_blamed_on_the_first_subscription():
    cause = headline("psvr", GRID, [subscribe("3", t=1), publish("0", 2)], "3", until=8)
    assert cause["sentence"].startswith("Node 3 missed the publication only 2 s after the network started")
    assert cause["confirmed"]


@pytest.mark.slow
def test_a_node_that_has_just_joined_is_named_with_after():
    join = {"t": 49.5, "do": "add-node", "id": "N", "x": 9, "y": 9, "links": ["3"]}
    cause = headline("single-tree", GRID, [join, subscribe("N", t=49.6), publish("0", 50)], "N")
    assert cause["sentence"].startswith("N missed the publication 0.5 s after N joined")


@pytest.mark.slow
def test_the_age_of_a_movement_counts_from_its_end():
    nodes = [{"id": v, "x": x, "y": 0} for v, x in zip("bcdm", (0, 80, 160, 0), strict=True)]
    mobility = {"kind": "trace", "paths": {"m": [[0, 0, 70], [47, 0, 70], [49.5, 160, 70]]}}
    topology = {"kind": "explicit", "nodes": nodes, "range_m": 100}
    cause = headline("single-tree", topology, [subscribe("m"), publish("c", 50)], "m", mobility=mobility)
    assert cause["sentence"].startswith("m missed the publication 0.5 s after m had moved")
    assert (cause["steps"][0]["t"], cause["steps"][0]["title"]) == (47, "m starts to move")


@pytest.mark.slow
def test_of_several_erased_records_the_card_shows_the_record_of_the_subscriber():
    events = [
        subscribe("11"),
        subscribe("3"),
        {"t": 60, "do": "corrupt", "nodes": "*", "layer": "*"},
        publish("8", 60.2),
    ]
    cause = headline("brokers", {"kind": "grid", "rows": 3, "cols": 4}, events, "3", until=72, seed=1)
    assert "because the memory of every node was corrupted 0.2 s earlier" in cause["sentence"]
    assert cause["belief"]["truth"] == "subscriber: node 3"


@pytest.mark.long
def test_movement_is_named_with_after():
    mobility = {"kind": "waypoint", "speed_m_per_s": [8, 15], "width_m": 400, "height_m": 400}
    mobility |= {"steady_start": False}
    events = [*map(subscribe, "123"), publish("0", 50)]
    topology = {"kind": "geometric", "n": 16, "mean_degree": 5, "side_m": 1000, "allow_disconnected": True}
    cause = headline(
        "single-tree", topology, events, "2", mobility=mobility, seed=6, protocol_defaults="declared"
    )
    assert cause["sentence"].startswith(
        "Node 2 missed the publication after the nodes had been moving for 50 s"
    )
    assert cause["steps"][0]["title"] == "The nodes start to move"


def test_numbered_subscribers_share_their_noun():
    events = [*map(subscribe, "234"), publish("0", 1)]
    run = play(document_of("managed-flooding", {"kind": "line", "n": 5}, events, 30, params={"mute": ["1"]}))
    assert cause_of(run, 3)["sentence"].startswith(
        "Nodes 2, 3 and 4 missed the publication because node 1 is"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("links", "params", "cure", "words"),
    [
        ("PB BC CX XY", {"hop_limit": 1}, {"hop_limit": 3}, "the hop limit of 1 was used up at C"),
        ("PB BX XY", {"mute": ["B"]}, {}, "B is muted, and never repeats"),
        ("PB PF FB BX BY", {"routers": ["F"]}, {"routers": ["B"]}, "B heard F repeat it, and stayed silent"),
    ],
)
def test_managed_flooding_gives_its_reasons(links, params, cure, words):
    events = [subscribe("X"), subscribe("Y"), publish("P", 5)]
    run, cured = (
        play(document_of("managed-flooding", linked(*links.split()), events, 300, params=x))
        for x in (params, cure)
    )
    assert not cured.publications[0].missing()
    cause = cause_of(run, run.network.ids.index("Y"))
    assert (cause["sentence"], cause["also"]) == (f"X and Y missed the publication because {words}.", ["X"])
    plain = as_json_data(why(again(run), run.publications[0], run.now))
    for row in plain["rows"]:
        last = plain["hops"][row["way"][-1]]
        assert (row["kind"], last["receiver"]) == ("withheld", cause["node"])
        assert last["sender"] == cause["steps"][-1]["nodes"][-1]


@pytest.mark.slow
def test_an_old_repair_that_only_changes_the_random_waits_is_not_blamed():
    events = [subscribe(v) for v in ("3", "7", "9", "10", "12", "13")]
    events += [
        {"t": 3, "do": "fail-node", "node": "5"},
        publish("10", 5),
        {"t": 8, "do": "restore-node", "node": "5"},
    ]
    cause = headline(
        "managed-flooding",
        {"kind": "grid", "rows": 4, "cols": 4},
        [*events, publish("0", 600)],
        "3",
        900,
        seed=2,
    )
    assert "because the hop limit of 3 was used up" in cause["sentence"]


@pytest.mark.slow
def test_a_class_is_quoted_with_its_first_reason_also_from_a_timer(tmp_path, own_registry):
    (tmp_path / "picky.py").write_text(PICKY)
    register(tmp_path / "picky.py")
    run = play(document_of("picky", linked("PB", "BC", "CX"), [subscribe("X"), publish("P", 5)], 100))
    cause = why(again(run), run.publications[0], run.now, subscriber=3).cause.plain
    assert cause["sentence"] == "X missed the publication because C did not pass it on: “<b>{0}</b> from B”."


@pytest.mark.slow
def test_a_collision_at_the_subscriber_names_both_senders():
    """B and C are equally far from P and from X, and both repeat at once."""
    places = {"P": (0, 0), "B": (800, 800), "C": (800, -800), "X": (1600, 0)}
    topology = {
        "kind": "explicit",
        "unit": "m",
        "nodes": [{"id": v, "x": x, "y": y} for v, (x, y) in places.items()],
    }
    document = document_of(
        "managed-flooding", topology, [subscribe("X"), publish("P", 5)], 200, params={"routers": ["B", "C"]}
    )
    run = play(document | {"radio": {"kind": "lora", "shadowing_db": 0}})
    cause = cause_of(run, 3)
    assert cause["sentence"] in {
        f"X missed the publication because the frames from {x} collided at X." for x in ("B and C", "C and B")
    }
    assert sorted(cause["steps"][-1]["nodes"]) == ["B", "C", "X"]
    answer = why(again(run), run.publications[0], run.now)
    Facts(answer, again(run)).check(3, answer.reasons[3])


@pytest.mark.parametrize(
    ("reason", "clause"),
    [
        ("", "B did not pass it on"),
        ("too\nold.", "B did not pass it on: “too old”"),
        ("{node} distrusts {sender} and {other}", "B distrusts {node} and {other}"),
        ("bad \ud83d\x1b", "B did not pass it on: “bad \ufffd\ufffd”"),
        ("x" * 500, f"B did not pass it on: “{'x' * 119}…”"),
    ],
)
def test_a_reason_stays_text(reason, clause):
    assert Withheld(0, 0.0, 0, reason).clause(["B", "{node}"], 1) == clause


def test_an_age_has_two_digits_and_no_exponent():
    ages = [span(x) for x in (50.01 - 50, 0.00004, 0.527, 5.0, 9.97, 100.2, 1234.6)]
    assert ages == ["0.01 s", "0.00004 s", "0.53 s", "5 s", "10 s", "100 s", "1235 s"]


@pytest.mark.slow
def test_a_loss_that_only_a_corrected_replay_has_is_not_told_as_a_fact():
    """The frames of B and C collide at F, so F never sends in the real run."""
    places = {
        "A": (700, 1000),
        "B": (1400, 1850),
        "C": (1400, 150),
        "D": (2100, 1000),
        "E": (100, 1100),
        "F": (50, 800),
    }
    events = [subscribe("D"), publish("B", 20), publish("C", 20)]
    run = play(document_of("managed-flooding", placed(places), events, 40, seed=2, radio={"kind": "lora"}))
    p = run.publications[1]
    assert p.messages == 1
    cause = why(again(run), p, run.now, subscriber=3).cause.plain
    assert cause["sentence"].endswith(
        "collided at F. In addition, another copy of the publication would have been lost."
    )
