"""Tests the description of a publication's frames against the trace of an unobserved run, and against geometry."""

from collections import Counter
from math import log10

import pytest

from engine import registry
from engine.core.contents import publications_in
from engine.core.trace import AIRBORNE, DROP, FILTERED, REASONS, RECV, SEND
from engine.run.air import description
from engine.run.air.recorder import Recorder
from engine.run.run import Run
from engine.run.why.answer import why
from engine.scenario.scenario import load_scenario
from ringcast import Protocol, Publication, message
from tests.engine.support import document_of, long_unless, play, publish, subscribe

STANDARD = {"kind": "log-distance", "mac": "ieee802.15.4"}
RADIOS = {
    "ideal": ({"loss": 0.2}, 1),
    "unfair": ({"order": "random", "loss": 0.1}, 1),
    "measured": ({"kind": "measured", "loss": 0.2}, 1),
    "unit-disk": ({"kind": "unit-disk", "loss": 0.1}, 1),
    "log-distance": ({"kind": "log-distance", "mac": "simple", "loss": 0.1}, 22),
    "standard": ({**STANDARD, "loss": 0.1}, 22),
    "fragments": ({**STANDARD, "payload_bytes": 250, "loss": 0.1}, 22),
    "sleeping": (
        {"kind": "unit-disk", "mac": "low-power-listening", "wake_interval_s": 0.03, "loss": 0.1},
        1,
    ),
    "sleeping-signals": ({"kind": "log-distance", "mac": "low-power-listening", "wake_interval_s": 0.03}, 22),
    "lora": ({"kind": "lora", "preset": "short-fast", "acks": True, "loss": 0.1}, 450),
}
LORA = {"kind": "lora", "shadowing_db": 0}


def placed(places, links=()):
    nodes = [{"id": name, "x": x, "y": y} for name, (x, y) in places.items()]
    return {"kind": "explicit", "unit": "m", "nodes": nodes, "links": list(links)}


def recorded(document):
    """Return the finished run, and the description of each publication."""
    run = Run(load_scenario(document))
    recorder = Recorder(run)
    run.advance(document["duration_s"])
    airs = [recorder.follow(p.number).air for p in run.publications]
    recorder.read(run.drain())
    return run, airs


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio", [long_unless(x not in ("unfair", "unit-disk", "standard", "sleeping"), x) for x in RADIOS]
)
@pytest.mark.parametrize("protocol", ["managed-flooding", long_unless(False, "mpl"), "shen"])
def test_the_frames_agree_with_the_trace_of_a_run_that_nobody_watches(protocol, radio):
    settings, step_m = RADIOS[radio]
    places = {str(v): (v % 3 * step_m, v // 3 * step_m) for v in range(9)}
    links = [[str(v), str(w)] for v in range(9) for w in range(v) if v - w in (3, min(1, v % 3))]
    events = [*map(subscribe, "0268"), *(publish(v, 40) for v in "084"), publish("1", 43)]
    document = document_of(
        protocol, placed(places, links), events, 46, radio=settings, protocol_defaults="declared"
    )
    (run, airs), plain = recorded(document), play(document)
    assert run.digest == plain.digest
    trace = plain.drain()
    assert any(air["receptions"] for air in airs)
    for air, p in zip(airs, plain.publications, strict=True):
        sent = {r[2] for r in trace if r[0] == SEND and p.number in publications_in(r[7])}
        records = [r for r in trace if r[0] in (SEND, AIRBORNE, RECV, DROP) and r[2] in sent]
        frames, takes_off = air["frames"], AIRBORNE if air["has_air_time"] else SEND
        assert [(f["start"], f["sender"], f["to"]) for f in frames if not f["is_other"]] == [
            (r[1], r[4], r[5]) for r in records if r[0] == takes_off
        ]
        firsts = {r[3]: (r[1], r[4]) for r in reversed(records) if r[0] == RECV and r[3] != p.node}
        assert firsts.keys() == p.hops.keys() - {p.node}
        assert firsts == {
            w: (r["t"], frames[r["frame"]]["sender"]) for r in air["receptions"] for w in r["first"]
        }
        assert [(x["t"], x["node"], x["sender"], x["reason"]) for x in air["losses"] if x["is_final"]] == [
            (r[1], r[3], r[4], REASONS[r[6]]) for r in records if r[0] == DROP and r[6] != FILTERED
        ]
        for loss in air["losses"]:
            may_turn_around = settings.get("mac") == STANDARD["mac"]
            assert loss["rivals"] or loss["reason"] != "collision" or may_turn_around
            for rival in (frames[x["frame"]] for x in loss["rivals"]):
                lost = frames[loss["frame"]]
                start, end = loss.get("judged", (lost["start"], lost["end"]))
                assert max(start, rival["start"]) < min(end, rival["end"])
        # Each retry follows a lost attempt or a lost ACK.
        retries = Counter(
            frozenset((f["sender"], f["to"])) for f in frames if f["retry"] and not f["is_other"]
        )
        assert retries <= Counter(
            frozenset((x["sender"], x["node"])) for x in air["losses"] if not x["is_final"]
        )


def two_publishers(left_m, right_m, protocol="managed-flooding"):
    places = {"A": (-left_m, 0), "B": (0, 0), "C": (right_m, 0)}
    events = [subscribe("B"), publish("A", 1), publish("C", 1.3)]
    return recorded(document_of(protocol, placed(places), events, 9, radio=LORA))[1]


def test_hidden_terminals_collide_with_the_powers_that_their_distances_give():
    air, _ = two_publishers(1000, 1100)
    (loss,) = air["losses"]
    (rival,) = loss["rivals"]
    assert (loss["node"], loss["reason"], rival["is_hidden"], air["capture_db"]) == (1, "collision", True, 6)
    assert loss["dbm"] - rival["dbm"] == pytest.approx(44.9 * log10(1.1), abs=0.02)
    assert [(f["sender"], f["is_other"]) for f in air["frames"]] == [(0, False), (2, True)]


def test_a_standard_receiver_stays_locked_on_to_the_earlier_frame_although_the_later_is_stronger():
    places = {"A": (-70, 0), "B": (0, 0), "C": (65, 0)}
    events = [subscribe("B"), publish("A", 1), publish("C", 1.0001)]
    radio = {**STANDARD, "shadowing_db": 0, "payload_bytes": 95}
    _, air = recorded(document_of("managed-flooding", placed(places), events, 2, radio=radio))[1]
    loss = next(x for x in air["losses"] if x["node"] == 1)
    (rival,) = loss["rivals"]
    assert air["frames"][rival["frame"]]["start"] < air["frames"][loss["frame"]]["start"]
    assert loss["dbm"] > rival["dbm"]
    assert loss["locked_on"] == rival["frame"]


@pytest.mark.parametrize("protocol", ["managed-flooding", "flooding"])
def test_a_node_waits_for_other_traffic_that_its_protocol_or_its_radio_senses(protocol):
    _, air = two_publishers(300, 300, protocol)
    wait = air["waits"][0]
    other = air["frames"][wait["frame"]]
    assert (wait["node"], other["is_other"]) == (2, True)
    assert other["sender"] == 0 or other["message"] == "HELLO"
    assert other["start"] < wait["t"] < other["end"]


def test_only_a_node_that_gives_a_reason_is_silent():
    topology = placed({"P": (0, 0), "near": (100, 0), "far": (1100, 0)})
    run, (air,) = recorded(document_of("managed-flooding", topology, [publish("P", 1)], 9, radio=LORA))
    (silence,) = air["silences"]
    assert silence["reason"] == "near heard far repeat it, and stayed silent"
    assert (run.network.ids[silence["node"]], silence["t"]) == (
        "near",
        air["frames"][silence["frame"]]["end"],
    )


def test_messages_beyond_the_limit_are_counted(monkeypatch):
    monkeypatch.setattr(description, "MOST_ITEMS", 4)
    _, (air,) = recorded(document_of("flooding", {"kind": "line", "n": 10}, [publish("0", 5)], 6))
    assert (len(air["frames"]), air["left_out"]) == (4, 6)


@pytest.mark.parametrize(
    ("command", "reasons"),
    [
        ({"do": "move-node", "node": "B", "x": 2500, "y": 0}, []),
        ({"do": "remove-link", "link": ["A", "B"]}, []),
        ({"do": "remove-node", "node": "B"}, []),
        ({"do": "fail-link", "link": ["A", "B"]}, ["dead-link"]),
        ({"do": "fail-node", "node": "B"}, ["dead-node"]),
    ],
)
def test_a_former_neighbour_does_not_lose_a_broadcast(command, reasons):
    topology, events = placed({"A": (0, 0), "B": (900, 0)}), [{"t": 1, **command}, publish("A", 2)]
    _, (air,) = recorded(document_of("managed-flooding", topology, events, 5, radio=LORA))
    assert [loss["reason"] for loss in air["losses"]] == reasons


def test_a_frame_is_lost_if_its_sender_fails_meanwhile():
    topology, events = (
        placed({"A": (0, 0), "B": (900, 0)}),
        [publish("A", 1), {"t": 1.4, "do": "fail-node", "node": "A"}],
    )
    _, (air,) = recorded(document_of("managed-flooding", topology, events, 5, radio=LORA))
    assert [(loss["node"], loss["reason"]) for loss in air["losses"]] == [(1, "dead-node")]


class Hesitant(Protocol):
    def publish(self, p: Publication):
        self.all.data(p)

    @message
    def data(self, sender, p: Publication):
        self.after(0.8, self.decide, p)

    def decide(self, p):
        self.withhold(p, "too late")


def test_a_replay_waits_for_nodes_that_stay_silent_after_the_last_frame(own_registry):
    registry.register(Hesitant)
    run = play(document_of("hesitant", {"kind": "line", "n": 3}, [publish("1", 1)], 9))
    air = why(lambda t: Run(run.scenario), run.publications[0], run.now).air
    assert [silence["node"] for silence in air["silences"]] == [0, 2]
