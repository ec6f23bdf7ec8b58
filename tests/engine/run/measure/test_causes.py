"""Tests the causes of missed deliveries, mostly on scenarios in which only one cause is possible."""

import json
from collections import Counter
from dataclasses import replace
from pathlib import Path

import pytest

from engine.core.errors import PluginError
from engine.core.trace import REASONS
from engine.plain.protocol import Protocol, message
from engine.plain.values import Publication
from engine.protocols.hash import HASH
from engine.protocols.shen import SHEN
from engine.registry import BUILT_IN, register
from engine.run.batch import play_one
from engine.run.measure.books import books_of
from engine.run.measure.causes.copies import CAUSE_OF_DROP
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.causes.misses import causes_now, causes_of
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, long_unless, play, publish, subscribe, walkers

pytestmark = pytest.mark.slow

T = 30.0  # when all layers have settled
PATIENT = {"hello_timeout_s": 60}  # no neighbour is given up
SLOW = {"kind": "ideal", "delay_s": 0.05}
COLLIDING = {"kind": "unit-disk", "retries": 0}


def grid(rows, cols):
    return {"kind": "grid", "rows": rows, "cols": cols}


def on_grid(protocol, faults, step_s, count, *, subscribers=(4, 12, 20, 24), publishers=(0, 7, 22), **more):
    """A settled 5 × 5 grid with these faults from T on, and a publication every `step_s`."""
    events = [subscribe(str(v), t=10) for v in subscribers] + [{"t": T, **fault} for fault in faults]
    events += [publish(str(publishers[k % len(publishers)]), T + 0.001 + k * step_s) for k in range(count)]
    return document_of(protocol, grid(5, 5), events, T + count * step_s + 1, warmup_s=T, **more)


def corrupt(nodes, layer, field, value=None):
    given = {} if value is None else {"value": value}
    return [{"do": "corrupt", "node": str(v), "layer": layer, "field": field, **given} for v in nodes]


def lossy(protocol, loss=0.1):
    return on_grid(protocol, [{"do": "set-loss", "loss": loss}], 0.01, 30, params=PATIENT)


def colliding(protocol):
    params = PATIENT | ({"forget_s": 120} if protocol == "psvr" else {})
    return on_grid(protocol, [], 0.0, 6, publishers=(0, 2, 7, 10, 14, 22), radio=COLLIDING, params=params)


def cut(protocol):
    faults = [{"do": "fail-link", "link": ["12", other]} for other in ("7", "11", "13")]
    return on_grid(protocol, faults, 0.05, 20, params=PATIENT)


def joining(protocol, faults=()):
    joins = [subscribe("24", t=T), subscribe("20", t=T + 2), *faults]
    return on_grid(protocol, joins, 0.02, 120, subscribers=(4,), publishers=(0, 7), radio=SLOW)


def leaving(protocol):
    leave = [{"do": "fail-node", "node": "24"}, {"do": "unsubscribe", "node": "4", "channel": "c"}]
    faults = [{**command, "t": T + 0.11} for command in leave]
    return on_grid(protocol, faults, 0.02, 5, subscribers=(4, 24), publishers=(0,), radio=SLOW)


def line(protocol, nodes, events, duration_s, **more):
    return document_of(protocol, grid(1, nodes), events, duration_s, **more)


def counted(document, **options):
    """Return the number of misses for each cause that occurs."""
    run = play(document, causes=True, trace="none", drawn=False, judged=False, **options)
    causes = causes_of(run)
    assert len(causes) == books_of(run).counts()["missed"]
    return Counter(causes.values())


ROUTED = ("psvr", "shen", "hash")
SINGLE_CAUSES = {
    **{f"{x}-loss": (lossy(x), "loss") for x in ROUTED},
    **{f"{x}-collision": (colliding(x), "collision") for x in (*ROUTED, "flooding")},
    **{f"{x}-cut": (cut(x), "dead-link") for x in ROUTED},
    **{f"{x}-subscription": (joining(x), "new-subscription") for x in ROUTED},
    **{f"{x}-left": (leaving(x), "left") for x in ("psvr", "flooding")},
    "rb-loss": (on_grid("rb", [{"do": "set-loss", "loss": 0.1}], 0.01, 30), "loss"),
    "flooding-loss": (lossy("flooding", 0.4), "loss"),
    **{
        name: (on_grid(name.partition("-")[0], faults, 0.01, 12), cause)
        for name, faults, cause in (
            ("psvr-route", corrupt((0, 1), "pubsub", "ns", -1), "routes"),
            ("shen-route", corrupt((0, 1), "pubsub", "behind", 0), "routes"),
            ("hash-route", corrupt("*", "brokers", "who", -1), "routes"),
            ("psvr-positions", corrupt((1, 2), "ring", "pos"), "ring"),
            ("psvr-heard-positions", corrupt((1, 2), "ring", "near_size", 0), "ring"),
            ("shen-parent", corrupt((2,), "tree", "parent", -1), "tree"),
            ("shen-child", corrupt((1,), "tree", "child", 0), "tree"),
            ("flooding-neighbours", corrupt((4, 19, 23), "neighbourhood", "up", 0), "neighbours"),
        )
    },
    "hop-limit": (
        line("managed-flooding", 8, [subscribe("7"), publish("0", 2)], 15, params={"hop_limit": 2}),
        "not-forwarded",
    ),
}


@pytest.mark.parametrize(("document", "cause"), SINGLE_CAUSES.values(), ids=SINGLE_CAUSES)
def test_all_misses_get_the_only_possible_cause(document, cause):
    assert counted(document).keys() == {cause}


def test_every_reason_for_a_lost_frame_has_a_cause():
    assert CAUSE_OF_DROP.keys() == set(REASONS)
    assert set(CAUSE_OF_DROP.values()) <= CAUSES.keys()


@pytest.mark.parametrize("protocol", ["shen", "flooding"])
def test_a_relay_that_moves_away_is_a_failed_link(protocol):
    # The detour over d and e keeps s reachable. The relay r leaves while a copy needs 0.5 s for each hop.
    places = {"p": [0, 0], "r": [10, 0], "s": [20, 0], "d": [4, -11], "e": [16, -11]}
    events = [subscribe("s", t=10), publish("p", 30.1), {"t": 30.3, "do": "fail-node", "node": "d"}]
    paths = {"r": [[30.7, 10, 0], [30.8, 10, 90]]}
    document = walkers(places, paths, protocol, events=events, duration_s=35, radio=SLOW | {"delay_s": 0.5})
    document["protocol"]["params"] = PATIENT
    assert counted(document) == {"dead-link": 1}


def test_simultaneous_senders_collide_on_lora():
    events = [subscribe("1"), *(publish(node, t) for t in range(10, 200, 20) for node in "02")]
    places = [{"id": str(v), "x": 500 * v, "y": 0} for v in range(3)]
    document = document_of(
        "managed-flooding", {"kind": "explicit", "nodes": places, "unit": "m"}, events, 220
    )
    assert counted(document | {"radio": {"kind": "lora"}}).keys() == {"collision"}


def test_a_cut_in_500_nodes_is_a_failed_link_for_exactly_the_subscribers_behind_it():
    events = [subscribe(str(v), t=60) for v in range(7, 500, 41)]
    document = document_of("shen", grid(20, 25), events, 120, params=PATIENT)
    run = play(document, causes=True, trace="none", drawn=False, engine="compiled")
    parents, cut_node = run.simulation.parents(range(500)), 89

    def is_behind(v):
        return v == cut_node or (parents[v] >= 0 and is_behind(parents[v]))

    run.command({"do": "fail-link", "link": [str(cut_node), str(parents[cut_node])]})
    run.command({"do": "publish", "node": str(cut_node), "channel": "c"})
    run.advance(125)
    assert set(causes_of(run).values()) == {"dead-link"}
    assert {s for _, s in causes_of(run)} == {v for v in range(7, 500, 41) if not is_behind(v)}


def test_a_flood_keeps_its_evidence_beyond_ten_thousand_sends():
    side = 110  # the flood ends four hops before the far corner
    lose = {"t": 2.005 + (2 * side - 6) * 0.01, "do": "set-loss", "loss": 1}
    document = document_of(
        "flooding", grid(side, side), [subscribe(str(side**2 - 1)), publish("0", 2), lose], 5
    )
    assert counted(document, engine="compiled") == {"loss": 1}


@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_an_isolated_new_node_changes_no_cause(engine):
    # Hash encodes its targets with the number of nodes, which changes while the publications travel to their brokers.
    joins = {"t": T + 0.01, "do": "add-node", "id": "x", "x": 9, "y": 9}
    more = {"publishers": (0, 7, 22, 3, 9, 16), "radio": SLOW | {"delay_s": 0.02}, "params": PATIENT}
    document = on_grid("hash", [{"do": "set-loss", "loss": 0.15}, joins], 0.0, 6, **more)
    assert counted(document, engine=engine).keys() == {"loss"}


def test_each_subscriber_of_a_flood_stops_at_its_own_border():
    # Node 4 publishes in a line. The way to the left is deaf at node 2, and the way to the right is cut behind node 6.
    faults = [corrupt((2,), "neighbourhood", "up", 0)[0] | {"t": T + 0.06}]
    faults += [{"t": T + 0.07, "do": "fail-link", "link": ["6", "7"]}]
    events = [*(subscribe(str(v)) for v in range(10)), publish("4", T), *faults]
    run = play(line("flooding", 10, events, T + 1, radio=SLOW), causes=True)
    expected = dict.fromkeys((0, 1, 2), "neighbours") | dict.fromkeys((7, 8, 9), "dead-link")
    assert {s: cause for (_, s), cause in causes_of(run).items()} == expected


def copy_of(spec, name, **changes):
    """Register a built-in protocol under another name, with these changes to every layer."""
    layers = tuple(replace(x, **{key: f(getattr(x, key)) for key, f in changes.items()}) for x in spec.layers)
    register(replace(spec, name=name, title=name, layers=layers))
    return name


def test_a_declared_plugin_gets_the_causes_that_its_declarations_allow():
    def without_child(overlays):
        return {name: {k: x for k, x in parts.items() if k != "child"} for name, parts in overlays.items()}

    faults = corrupt((1,), "tree", "child", 0)
    assert counted(on_grid(copy_of(SHEN, "mine"), faults, 0.01, 12)).keys() == {"tree"}
    assert counted(on_grid(copy_of(SHEN, "older", overlays=without_child), faults, 0.01, 12)).keys() == {
        "routes"
    }


def test_targets_must_name_a_field():
    def misspelt(messages):
        return tuple(replace(m, targets="who") if m.name == "NOTE" else m for m in messages)

    with pytest.raises(PluginError, match="the targets 'who' are not a field"):
        copy_of(HASH, "mine", messages=misspelt)


class TwoHops(Protocol):
    name = "two-hops"

    def publish(self, publication: Publication):
        self.all.data(publication, 1)

    @message
    def data(self, sender, publication: Publication, left: int):
        self.deliver(publication)
        if left:
            self.all.data(publication, left - 1)


def test_a_class_gets_the_coarse_form():
    register(TwoHops)
    events = [
        subscribe("2"),
        subscribe("3"),
        publish("0", 1),
        {"t": 2, "do": "set-loss", "loss": 1},
        publish("0", 3),
    ]
    run = play(line("two-hops", 4, events, 10), causes=True)
    assert causes_of(run) == {(1, 3): "not-forwarded", (2, 2): "loss", (2, 3): "loss"}


@pytest.mark.parametrize(("example", "subscriber", "hop"), [("dvmrp", 7, "21"), ("geographic", 5, "25")])
def test_a_lost_copy_counts_although_a_nearer_node_got_another(example, subscriber, hop):
    # DVMRP's nodes ignore a copy from the wrong side. Geographic sends the copy for node 7 through node 5.
    register(Path(__file__).parents[4] / "examples" / f"{example}.py")
    events = [*(subscribe(node) for node in "057"), publish("2", 15), publish("2", 20)]
    assert not counted(document_of(example, grid(3, 3), events, 21))
    events += [{"t": 20.005, "do": "drop-message", "message": "DATA", "from": hop[0], "to": hop[1]}]
    causes = causes_of(play(document_of(example, grid(3, 3), events, 21), causes=True))
    assert (2, subscriber) in causes
    assert set(causes.values()) == {"loss"}


def test_a_flood_for_another_subscriber_hides_no_lost_copy():
    # Node 6 is a dead end on the way to node 7, so it floods that copy, which passes through node 4.
    register(Path(__file__).parents[4] / "examples" / "geographic.py")
    places = [(0, 0), (100, 0), (200, 30), (300, 0), (90, 100), (200, 130), (310, 110), (400, 60)]
    nodes = [{"id": str(v), "x": x, "y": y} for v, (x, y) in enumerate(places)]
    links = [list(link) for link in ("01", "12", "23", "14", "45", "25", "56", "37", "36")]
    events = [subscribe("4"), subscribe("7"), publish("6", 17), publish("6", 19)]
    events += [{"t": 19.007, "do": "fail-node", "node": "5"}]
    topology = {"kind": "explicit", "nodes": nodes, "links": links}
    assert counted(document_of("geographic", topology, events, 30)) == {"dead-link": 1}


def test_a_corrupted_address_is_no_failed_link():
    events = [*(subscribe(node) for node in "367"), publish("0", 20), publish("0", 24.31)]
    events = [{**event, "channel": "a"} for event in events]
    events += [{"t": 24.3, "do": "corrupt", "node": "*", "layer": "*"}]
    assert counted(document_of("rb", grid(2, 4), events, 32, seed=70)) == {"routes": 3}


def test_a_loss_does_not_hide_a_hop_limit():
    # The flood ends in the third column, even without the losses in the other row.
    lose = {"t": 1, "do": "loss-burst", "link": ["1", "2"], "loss": 1, "duration_s": 50}
    events = [subscribe("15"), lose, *(publish("0", t) for t in (2, 12, 22))]
    document = document_of("managed-flooding", grid(2, 8), events, 35, params={"hop_limit": 1})
    assert counted(document) == {"not-forwarded": 3}


@pytest.mark.parametrize("protocol", ["simple-routing", "phoenix", "mft"])
def test_a_broken_tree_of_brokers_is_an_obstacle_also_where_they_store_publications(protocol):
    events = [subscribe("c1"), {"t": T - 0.001, "do": "corrupt", "node": "*", "layer": "*"}, publish("c0", T)]
    assert counted(line(protocol, 4, events, T + 6, clients={"at": ["0", "3"]}, seed=2)) == {"tree": 1}


@pytest.mark.parametrize(
    ("faults", "cause"),
    [
        ([], "new-subscription"),
        # All these faults strike before the first publication, and long before the promised 25 s are over.
        ([corrupt("*", "pubsub", "behind", 0)[0] | {"t": T + 5}], "routes"),
        (
            [{"t": T + 0.005, "do": "set-loss", "loss": 1}, {"t": T + 5, "do": "set-loss", "loss": 0}],
            "routes",
        ),
        ([{"t": T - 0.001, "do": "corrupt", "node": "2", "layer": "pubsub"}], "routes"),
    ],
    ids=["undisturbed", "erased later", "lost long ago", "corrupted before"],
)
def test_a_new_subscription_hides_no_fault(faults, cause):
    published_s = T + (5.001 if faults and faults[0]["t"] > T else 0.001)
    events = [subscribe("4", t=T), *faults, publish("0", published_s)]
    assert counted(line("single-tree", 5, events, T + 7, params=PATIENT)) == {cause: 1}


def test_a_subscription_that_the_radio_has_lost_is_no_longer_spreading():
    # No command disturbs this run, and without a loss the subscription would need only 0.04 s.
    events = [subscribe("4", t=T), publish("0", T + 0.5)]
    found = Counter()
    for seed in range(12):
        radio = {"kind": "ideal", "loss": 0.2}
        found += counted(
            line("shen", 5, events, T + 1, params=PATIENT | {"exchange_s": 5}, radio=radio, seed=seed)
        )
    assert found["routes"]
    assert not found["new-subscription"]


@pytest.mark.parametrize("protocol", ["shen", "single-tree", "psvr"])
@pytest.mark.parametrize(
    ("away_m", "published_s", "cause"), [(30, T + 0.6, "routes"), (1, T + 0.15, "new-subscription")]
)
def test_a_subscription_is_no_longer_spreading_once_a_movement_has_broken_a_link(
    protocol, away_m, published_s, cause
):
    # From 30 m away, p misses the subscription. It is back, with the same links as before, when it publishes.
    paths = {"p": [[T, 0, 0], [T + 0.05, -away_m, 0], [T + 0.3, -away_m, 0], [T + 0.35, 0, 0]]}
    places, events = (
        {"p": [0, 0], "r": [10, 0], "s": [20, 0]},
        [subscribe("s", t=T), publish("p", published_s)],
    )
    document = walkers(places, paths, protocol, events=events, duration_s=33, radio=SLOW | {"delay_s": 0.1})
    document["protocol"]["params"] = PATIENT
    assert counted(document) == {cause: 1}


def test_a_slow_copy_stops_at_the_state_that_it_finds():
    fault = {"t": T + 0.74, "do": "corrupt", "node": "3", "layer": "tree", "field": "child", "value": 0}
    events = [subscribe("4", t=10), publish("0", T), fault]
    document = line("shen", 5, events, T + 3, radio=SLOW | {"delay_s": 0.25}, params=PATIENT | {"root": "0"})
    assert counted(document) == {"tree": 1}


def test_a_subscriber_that_leaves_after_the_flood_has_passed_it_by_has_not_left():
    # Node 3 hears nothing from node 4, while the flood travels to the other end for another second.
    deaf = corrupt((3,), "neighbourhood", "up", 0)[0] | {"t": T + 0.09}
    events = [subscribe("0", t=10), publish("4", T), deaf, {"t": T + 0.6, "do": "fail-node", "node": "0"}]
    assert counted(line("flooding", 16, events, T + 3, radio=SLOW | {"delay_s": 0.1})) == {"neighbours": 1}


def stormy(protocol, radio="ideal"):
    """Every kind of trouble on a growing network. Publications are still travelling at the end."""
    events = [subscribe(node, t=8) for node in ("2", "5", "8")]
    events += [publish("047"[k % 3], 12 + k * 0.1) for k in range(80)]
    events += [
        {"t": 12.5, "do": "fail-link", "link": ["1", "4"]},
        {"t": 13.51, "do": "fail-node", "node": "8"},
        {"t": 14, "do": "restore-node", "node": "8"},
        subscribe("6", t=15),
        {"t": 15.51, "do": "unsubscribe", "node": "2", "channel": "c"},
        {"t": 16, "do": "corrupt", "node": "4", "layer": BUILT_IN[protocol].layers[-1].name},
        {"t": 17, "do": "add-node", "id": "x", "x": 0.5, "y": 0.5, "links": ["0", "1"]},
        {"t": 17.5, "do": "set-loss", "loss": 0.5},
    ]
    return document_of(protocol, grid(3, 3), events, 19.905, warmup_s=12.25, radio={"kind": radio})


def read_live(document, engine, again):
    """Return a run that was read often and continued from `again(run)`, and all causes that it has shown."""
    run, shown = Run(load_scenario(document), trace="none", engine=engine, causes=True), {}
    for t in (12.61, 13.515, 15.52, 17.2, 18.41, document["duration_s"]):
        run.advance(t)
        shown |= causes_now(run)
        run = again(run)
    return run, shown


def stored(run):
    return Run.resume(json.loads(json.dumps(run.snapshot())), trace="none")


@pytest.mark.parametrize(
    "protocol",
    [
        long_unless(name in ("psvr", "flooding", "hash", "mft", "aodv"), name)
        for name, spec in BUILT_IN.items()
        if spec.services
    ],
)
def test_the_causes_add_up_and_are_the_same_live_at_the_end_and_in_a_replay(protocol):
    plain = play(stormy(protocol), trace="none", judged=False)
    run, shown = read_live(stormy(protocol), "interpreted", stored)
    assert (run.digest, run.records_causes, causes_now(plain)) == (plain.digest, True, None)
    assert causes_of(run) == causes_of(plain)
    assert shown.items() <= causes_of(run).items()
    assert len(causes_of(run)) == books_of(plain).counts()["missed"] > 0


@pytest.mark.parametrize(("protocol", "radio"), [("psvr", "ideal"), ("psvr", "unit-disk"), ("hash", "ideal")])
def test_both_engines_give_the_same_causes_and_samples(protocol, radio):
    document = stormy(protocol, radio)
    expected, plain = causes_of(play(document, causes=True)), play(document, engine="compiled")
    assert causes_of(plain) == expected
    for again in (lambda run: run, stored):
        run, shown = read_live(document, "compiled", again)
        assert (run.digest, run.samples, causes_of(run)) == (plain.digest, plain.samples, expected)
        assert shown.items() <= expected.items()


def test_a_rewound_run_forgets_the_later_causes_and_finds_them_again():
    run = play(stormy("psvr"), 14, causes=True)
    saved, earlier = run.kept(), causes_now(run)
    run.advance(19)
    rewound = Run(run.scenario, saved=saved)
    assert causes_now(rewound) == earlier != causes_now(run)
    rewound.advance(19)
    assert causes_now(rewound) == causes_now(run)
    assert not Run(run.scenario, saved=saved, causes=False).records_causes


def test_the_evidence_of_a_long_run_does_not_grow():
    events = [subscribe("3"), *(publish("0", 10 + k / 10) for k in range(640))]
    run = play(line("shen", 4, events, 75, radio={"kind": "ideal", "loss": 0.3}), causes=True, judged=False)
    evidence = run.witness.evidence
    assert len(causes_of(run)) > 300
    assert len(evidence.trails) + len(evidence.moments) + len(evidence.outcomes) < 20


def test_the_metric_is_computed_only_on_request_and_adds_up():
    row = play_one(cut("shen"), {}, "interpreted", metrics=["missed_by.loss"])
    assert {name: row[f"missed_by.{name}"] for name in CAUSES} == dict.fromkeys(CAUSES, 0) | {
        "dead-link": row["missed"]
    }
    assert "missed_by.loss" not in play_one(cut("shen"), {}, "interpreted")
