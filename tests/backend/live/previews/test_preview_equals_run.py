"""Tests that a preview equals what the run itself does when it gets the same commands at the same moment."""

import re
from collections import Counter
from contextlib import suppress
from itertools import count
from random import Random

import pytest

from backend import examples
from backend.live.previews.preview_answers import answer
from backend.live.streaming.publication_stream import publication
from engine.core.contents import publications_in
from engine.core.errors import ScenarioError
from engine.core.trace import DROP, FILTERED, REASONS, RECV, SEND
from engine.core.warning_kinds import texts
from engine.registry import protocols
from engine.run.air.losses import LossFilter
from engine.run.interactive.preview import Trial, failure, publish_commands
from engine.run.measure.delivery_states import states
from tests.backend.support import subscribers_in
from tests.engine import random_scenarios
from tests.engine.plain.test_tools import LINE, loaded
from tests.engine.support import document_of, long_unless, play, publish, slow_unless, subscribe

NAMES = [name for name, spec in protocols().items() if "publish" in spec.services]
SAMPLE = ("flooding", "psvr2", "aodv", "brokers", "managed-flooding")
RADIOS = [
    {"kind": "ideal"},
    {"kind": "ideal", "loss": 0.2},
    {"kind": "unit-disk"},
    {"kind": "log-distance"},
    {"kind": "unit-disk", "mac": "low-power-listening", "wake_interval_s": 0.03},
]


def previewed(run, commands):
    """Return the preview of these commands, and the time at which it ended."""
    trial = Trial.resume(run.scenario, run.kept())
    for _ in trial.simulate(commands):
        pass
    return answer(run.now, [trial]).outcomes[0], trial.run.now


def ids_in(outcome, *states):
    return subscribers_in(outcome.model_dump(include={"subscribers"}), *states)


def hops_of(records, kinds, number):
    """Count the receptions and losses of a publication in a trace, by time of sending, sender, receiver and loss."""
    sent, hops = {}, Counter()
    for r in records:  # in order, because a message without a route is dropped with the next frame's number
        if r[0] == SEND and r[6] in kinds and number in publications_in(r[7]):
            sent[r[2]] = r
        elif (r[0] == RECV or (r[0] == DROP and r[6] != FILTERED)) and r[2] in sent:
            _, t, _, _, sender, to, *_ = sent[r[2]]
            assert to < 0 or to == r[3]
            hops[t, sender, r[3], REASONS[r[6]] if r[0] == DROP else ""] += 1
    return hops


def check(run, commands, *, later_s=0.0):
    """Preview the commands, give them to the run itself, and compare. The outcome must last for `later_s` seconds."""
    before = run.digest, texts(run.warnings()), run.counts, run.scenario
    try:
        outcome, end_s = previewed(run, commands)
    except ScenarioError as error:
        with pytest.raises(ScenarioError, match=re.escape(error.problem)):  # noqa: PT012
            for command in commands:
                run.command(command)
            run.advance(run.now + 100)
        return None
    assert (run.digest, texts(run.warnings()), run.counts, run.scenario) == before
    run.drain()
    for command in commands:
        run.command(command)
    p, ids = run.publications[-1], run.network.ids
    run.advance(end_s)
    assert outcome.subscribers == publication(run, p).subscribers
    unexpected = ids_in(outcome, "out-of-reach", "switched-off")
    lists = {"missed": ids_in(outcome, "missed") + unexpected, "kept": ids_in(outcome, "kept")}
    lists |= {"on-its-way": ids_in(outcome, "on-its-way"), "arrived": outcome.delivered}
    told = sorted((node, state) for state, nodes in lists.items() for node in nodes)
    assert told == sorted((ids[v], state.value) for v, state in states(run, p).items())
    assert all(p.delivered[ids.index(node)] == (d.t, d.hops) for node, d in outcome.delivered.items())
    assert set(unexpected) <= {ids[v] for v in p.out_of_reach}
    assert outcome.transmissions == p.transmissions
    drawn = Counter((hop.t, hop.sender, hop.receiver, hop.lost) for hop in outcome.hops)
    real_hops = hops_of(LossFilter(run)(run.drain()), run.simulation.deliveries.kinds, p.number)
    assert outcome.left_out or (drawn == real_hops if outcome.finished else drawn >= real_hops)
    if later_s:
        run.advance(end_s + later_s)
        assert not {ids[v] for v in p.delivered} & set(lists["missed"])
        assert p.transmissions == outcome.transmissions or not outcome.finished or lists["kept"] or run.copies
    return outcome


def any_commands(r, run):
    """Return a random publication, after the failure of a node, of a link or of nothing."""
    ids, links = run.network.ids, run.network.links
    where = r.choice([[], [r.choice(ids)], [ids[v] for v in r.choice(links)] if links else []])
    publishing = publish_commands(run, r.choice([None, r.choice(ids)]), {}, where)
    return [*failure(where), r.choice(publishing or [{"do": "publish", "node": ids[0], "channel": "a"}])]


@pytest.mark.parametrize(
    "name",
    [slow_unless(name == "flooding", name) if name in SAMPLE else long_unless(False, name) for name in NAMES],
)
def test_every_protocol_does_what_its_preview_said(name):
    """Each radio has two previews in a row, so the second meets the first failure and the copies that are left."""
    outcomes = []
    for seed, radio in enumerate(RADIOS):
        r = Random(f"{name} {seed}")
        nodes = [{"id": str(v), "x": 20 * (v % 3), "y": 20 * (v // 3)} for v in range(6)]
        grid = {"kind": "explicit", "nodes": nodes, "range_m": 25}
        events = [*(subscribe(node, t=1) for node in "235"), publish("0", 14), publish("4", 31)]
        run = play(document_of(name, grid, events, 60, radio=radio, seed=seed, link_selection="off"), 25)
        for _ in range(2):
            run.advance(run.now + r.uniform(0, 3))
            for _ in range(r.randrange(3)):  # a single step stops within an instant
                run.step_event()
            outcomes.append(check(run, any_commands(r, run), later_s=3))
    assert any(outcome and outcome.delivered for outcome in outcomes)


@pytest.mark.slow
@pytest.mark.parametrize(
    "number", [long_unless(n % 13 == 0, n) for n in range(-6, 3 * random_scenarios.ROUND)]
)
def test_a_random_scenario_does_what_its_preview_said(number):
    """These scenarios have mobile nodes, clients, contents, corrupted state and faults that are yet to come."""
    # Some cases are invalid. The replacements have the same protocol and the same kind of radio.
    for case in count(number, random_scenarios.ROUND * (-1 if number < 0 else 1)):
        document, t, _ = random_scenarios.case(case)
        with suppress(ScenarioError):
            run = play(document, t)
            break
    check(run, any_commands(Random(case), run))


@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize(("t", "where"), [(2.1, []), (3.2, ["b", "c"]), (9, ["b"])])
def test_a_class_that_holds_copies_back_does_what_its_preview_said(t, where):
    loaded()
    run = play(LINE, t)
    outcome = check(run, [*failure(where), *publish_commands(run, "a", {}, where)], later_s=60)
    cut_off = ids_in(outcome, "out-of-reach")
    assert (list(outcome.delivered), cut_off) == (([], ["c"]) if where else (["c"], []))


def test_the_routes_of_figure_5_have_their_ring_positions():
    """The ring of the PSVR paper's Fig. 5 is r e c a c e d b d e, and c-d is its shortcut."""
    run = play(examples.scenario("psvr-fig5"), 23.5)
    ids = run.network.ids

    def route(node, where):
        outcome, _ = previewed(run, [*failure(where), *publish_commands(run, node, {}, where)])
        return [
            (ids[h.sender], h.from_pos, ids[h.receiver], h.to_pos, h.lost, h.on_route) for h in outcome.hops
        ]

    assert route("d", []) == [
        ("d", 6, "b", 7, "", True),
        ("d", 8, "c", 2, "", True),
        ("c", 2, "a", 3, "", True),
    ]
    assert route("r", ["e", "c"]) == [
        ("r", 0, "e", 1, "", True),
        ("e", 1, "c", 2, "dead-link", False),
        ("e", 5, "d", 6, "", True),
        ("d", 6, "b", 7, "", True),
    ]
