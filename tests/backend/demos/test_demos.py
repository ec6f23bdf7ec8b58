"""Tests each protocol's profile and its demos *Show me* and *Break it*, using the reports of their runs."""

import re
from dataclasses import replace

import pytest

from backend import demos
from engine.core.errors import ProtocolBug
from engine.core.profile import Family, Profile
from engine.core.underlay import ASSUMES_ROUTES
from engine.plugins.parts import digest_of
from engine.registry import BUILT_IN, describe
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.protocols.test_token_ring import holders

PUB_SUB = [name for name, spec in BUILT_IN.items() if spec.services]
WEAKNESSES = [(name, promise) for name in PUB_SUB for promise in BUILT_IN[name].promised.weaknesses]
SOON_S = 7


def opened(demo):
    """Return the demo's run, simulated up to the moment at which the demo opens."""
    run = Run(load_scenario(demo.scenario), trace="none")
    run.advance(demo.from_s)
    return run


def publications(demo):
    """Simulate a demo to its end, and return the report's publications after the moment at which it opens."""
    run = opened(demo)
    assert len(run.network.ids) <= 12
    run.advance(demo.scenario["duration_s"])
    return [p for p in run_report(run)["publications"] if p["t"] > demo.from_s]


def went_wrong(publication):
    """Return whether a publication was delivered twice or missed a subscriber."""
    return publication["duplicates"] > 0 or not set(publication["expected"]) <= set(publication["delivered"])


def way(publication):
    """Return a publication's transmissions as text such as "a>b b>*", where * is a broadcast."""
    return " ".join(f"{send['from']}>{send['to'] or '*'}" for send in publication["sends"])


@pytest.mark.parametrize("name", BUILT_IN)
def test_every_protocol_has_a_complete_catalogue_entry_and_both_a_normal_and_a_fault_demo(name):
    spec = BUILT_IN[name]
    described = describe(spec)
    assert len(re.findall(r"\.(?: |$)", described["how"])) == 3
    assert re.search("[a-z]{4}", described["full_name"])
    assert described["assumes"]
    assert (ASSUMES_ROUTES in described["assumes"]) == spec.has_far_messages
    assert (described["family"] == "Others") == (name == "token-ring")
    own = demos.of(spec)
    assert own.show.scenario["protocol"]["name"] == own.break_it.scenario["protocol"]["name"] == name


@pytest.mark.parametrize("name", PUB_SUB)
def test_the_normal_demo_of_each_pubsub_protocol_delivers_exactly_once_to_every_subscriber(name):
    demo = demos.of(BUILT_IN[name]).show
    subscribers = {event["node"] for event in demo.scenario["events"] if event["do"] == "subscribe"}
    published = publications(demo)
    assert subscribers
    assert published[0]["t"] <= demo.from_s + SOON_S
    assert [(set(p["delivered"]), p["duplicates"]) for p in published] == [(subscribers, 0)] * len(published)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "number", "expected"),
    [
        ("psvr", 0, "d>b d>c c>a"),
        ("psvr2", 1, "h>d d>b b>r r>a a>c a>* "),
        ("psvr2", 2, "h>d d>f f>e e>c c>g"),
        ("single-tree", 0, "e>c c>a a>r r>b b>d d>f"),
        ("source-trees", 0, "e>f f>d d>b"),
        ("hash", 0, "r0-0>r1-0 r1-0>r2-0 r2-0>r2-1 r2-1>r1-1"),
        ("spine", 0, "r0-2>r0-1 r0-1>r0-0 r0-0>r1-0 r1-0>r2-0"),
        ("rb", 0, "r2-2>r2-1 r2-1>r1-1 r1-1>r1-0 r1-0>r0-0 r0-0>r1-0"),
    ],
)
def test_a_publication_in_the_show_me_demo_takes_the_described_route(name, number, expected):
    assert way(publications(demos.of(BUILT_IN[name]).show)[number]).startswith(expected)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["phoenix", "mft"])
def test_the_normal_demos_of_phoenix_and_mft_publish_while_a_subscriber_is_unreachable(name):
    published = publications(demos.of(BUILT_IN[name]).show)
    assert sum(p["out_of_reach"] == ["s"] for p in published) >= 3


@pytest.mark.slow
@pytest.mark.parametrize("name", PUB_SUB)
def test_the_fault_demo_of_each_pubsub_protocol_soon_misses_or_duplicates_a_delivery(name):
    demo = demos.of(BUILT_IN[name]).break_it
    assert next(filter(went_wrong, publications(demo)))["t"] <= demo.from_s + SOON_S


@pytest.mark.slow
@pytest.mark.parametrize(("name", "promise"), WEAKNESSES)
def test_each_declared_weakness_has_a_demo_with_a_missed_or_duplicate_delivery(name, promise):
    (demo,) = (case.counterexample for case in demos.of(BUILT_IN[name]).promises if case.promise == promise)
    assert any(map(went_wrong, publications(demo)))
    assert BUILT_IN[name].promised.weaknesses[promise] in demo.look_for


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name, spec in BUILT_IN.items() if spec.promised.assumptions])
def test_each_protocol_that_assumes_fifo_links_has_a_counterexample_with_reordering(name):
    (case,) = demos.of(BUILT_IN[name]).assumptions
    run = Run(load_scenario(case.counterexample.scenario), trace="none", engine="interpreted")
    run.advance(run.scenario.duration_s)
    assert run.simulation.interventions.reordered_s is not None
    if name in PUB_SUB:
        assert any(map(went_wrong, run_report(run)["publications"]))


@pytest.mark.slow
def test_the_token_ring_has_one_token_in_its_normal_demo_and_briefly_more_in_its_fault_demo():
    def tokens(demo):
        run, counts = opened(demo), []
        for second in range(40):
            run.advance(demo.from_s + second)
            counts += holders(run)
        return counts

    own = demos.of(BUILT_IN["token-ring"])
    assert set(tokens(own.show)) == {1}
    broken = tokens(own.break_it)
    assert broken[0] == broken[-1] == 1 < max(broken[:SOON_S])


@pytest.mark.parametrize("profile", [None, BUILT_IN["psvr"].profile], ids=["none", "inherited"])
def test_a_plugin_without_its_own_catalogue_metadata_is_listed_under_others_without_demos(profile):
    mine = replace(BUILT_IN["psvr"], name="mine", title="Mine", summary="Mine works.", profile=profile)
    described = describe(mine)
    assert [described[key] for key in ("full_name", "family", "how", "assumes")] == [
        "Mine",
        "Others",
        "Mine works.",
        [],
    ]
    assert (demos.of(mine).show, demos.of(mine).break_it) == (None, None)


def test_catalogue_metadata_appears_in_the_description_of_a_protocol_but_does_not_change_its_hash():
    plain = replace(BUILT_IN["flooding"], name="mine", profile=None)
    mine = replace(plain, profile=Profile("My flood", Family.TREES, "It floods.", ("Nothing.",)))
    assert (describe(mine)["family"], describe(mine)["assumes"]) == ("Trees and flooding", ["Nothing."])
    assert digest_of(mine, "") == digest_of(plain, "")


@pytest.mark.parametrize(
    ("wrong", "message"),
    [
        ({"family": "Rings"}, "no family"),
        ({"assumes": "A root."}, "not a tuple"),
        ({"how": 3}, "other than text"),
    ],
)
def test_an_invalid_protocol_profile_is_refused(wrong, message):
    with pytest.raises(ProtocolBug, match=message):
        Profile(**wrong)


def test_the_api_returns_a_protocols_demos_or_404_for_an_unknown_protocol(server):
    assert server.http.get("/api/protocols/sf/demos").json() == demos.of(BUILT_IN["sf"]).model_dump()
    assert server.http.get("/api/protocols/sff/demos").status_code == 404
