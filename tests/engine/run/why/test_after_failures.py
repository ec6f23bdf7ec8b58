"""Tests that after any single node failure, Why? finds a cause for each missed delivery, which a replay confirms."""

from collections.abc import Iterator

import pytest

from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.origin import Start
from engine.scenario.scenario import load_scenario
from tests.engine.run.why import why_study
from tests.engine.run.why.test_why import again
from tests.engine.run.why.why_facts import Facts
from tests.engine.support import long_unless

FAILS_AT_S, DELAYS_S = 30, (0.5, 3.5, 5, 8)
NETWORKS, PROTOCOLS = ("psvr-fig5", "mesh-17"), ("psvr", "shen", "hash", "rb")


def after_each_failure(network: str, protocol: str) -> Iterator[tuple[Run, Start]]:
    """Yield, for each node, a run in which that node fails, and a function that replays the run.

    Every second node subscribes, and after the failure four other nodes publish in turn.
    """
    document = {
        "version": 1,
        "topology": {"kind": "builtin", "name": network},
        "radio": {"kind": "ideal", "delay_s": 0.12},
        "protocol": {"name": protocol},
        "protocol_defaults": "declared",  # with shorter leases, Hash misses no delivery
        "duration_s": 100,
    }
    ids = Run(load_scenario(document)).network.ids
    events = [{"t": 1, "do": "subscribe", "node": node, "channel": "c"} for node in ids[1::2]]
    healthy = Run(load_scenario(document | {"events": events}))
    healthy.advance(FAILS_AT_S - 1)
    before = healthy.now, healthy.kept()
    for k, failed in enumerate(ids):
        run, snapshots = Run(healthy.scenario, judged=False, saved=before[1]), [before]
        run.advance(FAILS_AT_S)
        run.command({"do": "fail-node", "node": failed})
        for j, delay_s in enumerate(DELAYS_S):
            run.advance(FAILS_AT_S + delay_s - 0.1)
            snapshots.append((run.now, run.kept()))
            run.advance(FAILS_AT_S + delay_s)
            run.command({"do": "publish", "node": ids[(k + 1 + j) % len(ids)], "channel": "c"})
        run.advance(run.now + 6)
        yield run, again(run, *snapshots)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [long_unless(x == "psvr", x) for x in PROTOCOLS])
def test_the_observation_about_every_missed_delivery_after_a_node_failure_is_true(protocol: str) -> None:
    checked = 0
    for network in NETWORKS:
        for run, start in after_each_failure(network, protocol):
            for publication in (p for p in run.publications if p.missing()):
                answer = why(start, publication, run.now)
                assert answer.reasons.keys() == publication.missing()
                facts = Facts(answer, start)
                for v, reason in answer.reasons.items():
                    facts.check(v, reason)
                    checked += 1
    assert checked


@pytest.mark.slow
@pytest.mark.parametrize("count", [1, long_unless(False, None)])
@pytest.mark.parametrize("protocol", [long_unless(x == "hash", x) for x in PROTOCOLS])
def test_every_missed_delivery_after_a_node_failure_gets_a_verified_cause(
    protocol: str, count: int | None
) -> None:
    """Each run contributes `count` misses, or all. Its last publication comes first, when the repair is under way."""
    confirmed = []
    for network in NETWORKS:
        for run, start in after_each_failure(network, protocol):
            misses = [(p, v) for p in reversed(run.publications) for v in sorted(p.missing())]
            for publication, v in misses[:count]:
                answer = why(start, publication, run.now, subscriber=v)
                why_study.check(run, answer)
                confirmed.append(answer.cause.plain["confirmed"])
    assert confirmed
    assert all(confirmed)


@pytest.mark.slow
def test_a_lost_flood_message_is_reported_as_the_cause_of_every_missed_delivery_behind_it() -> None:
    events = [{"t": 1, "do": "subscribe", "node": node, "channel": "c"} for node in "ab"]
    events += [{"t": t, "do": "publish", "node": "r", "channel": "c"} for t in range(10, 90, 2)]
    document = {
        "version": 1,
        "topology": {"kind": "builtin", "name": "psvr-fig5"},
        "radio": {"kind": "ideal", "delay_s": 0.12, "loss": 0.3},
        "protocol": {"name": "flooding"},
        "events": events,
        "duration_s": 100,
    }
    run = Run(load_scenario(document))
    run.advance(100)
    answers = [why(again(run), p, run.now) for p in run.publications if p.missing()]
    lost_at_once = [answer for answer in answers if [hop.outcome for hop in answer.story.hops] == ["loss"]]
    given = [{(reason.kind, reason.hop) for reason in answer.reasons.values()} for answer in lost_at_once]
    assert given.count({("lost", 0)}) >= len(given) - 2 >= 5
    for answer in lost_at_once:
        for v, reason in answer.reasons.items():
            # The loss is not the only cause if lost hellos have also made a node reject its neighbour.
            if (reason.kind, reason.hop) != ("lost", 0):
                cause = why(again(run), answer.publication, run.now, subscriber=v).cause.plain
                assert cause["link"] == ["r", "e"]
                assert "state" in {correction["kind"] for correction in cause["corrections"]}
