"""Asks Why? about misses of every protocol, under loss, link flaps, crashes and churn."""

import pytest

from engine.registry import PROTOCOLS
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.causes.misses import causes_now
from engine.run.why.answer import causes_by_subscriber, why
from engine.run.why.json_data import as_json_data
from engine.run.why.replays import Replays, Restored
from engine.run.why.variables import Source
from tests.engine.run.why.test_why import again
from tests.engine.support import document_of, long_unless, play, publish, subscribe

STORM = {"t": 0, "do": "storm", "link_flaps_per_s": 0.3, "crashes_per_s": 0.05}


def stormy(protocol, n, degree, workload, loss):
    network = {"kind": "geometric", "n": n, "mean_degree": degree}
    more = {"seed": 3, "radio": {"loss": loss}, "protocol_defaults": "declared"}
    workload = {"rate_per_s": 0.4, "churn_per_s": 0.1, **workload}
    return document_of(protocol, network, [STORM], workload["end_s"], workload=workload, **more)


@pytest.mark.slow
@pytest.mark.parametrize(
    "protocol",
    [
        long_unless(x in ("psvr", "hash", "mft", "mpl"), x)
        for x, spec in PROTOCOLS.items()
        if "publish" in spec.services
    ],
)
def test_the_first_and_the_last_miss_get_an_answer(protocol):
    workload = {"publishers": 3, "subscribers": 3, "subscribe_s": 6, "start_s": 10, "end_s": 20}
    document = stormy(protocol, 8, 3, workload, 0.8 if protocol == "mpl" else 0.2)
    if protocol == "mpl":  # it makes up for ordinary losses, and a copy that it keeps is no miss yet
        document["protocol"] = {"name": "mpl", "params": {"keep_s": 2}}
    run = play(document, 22, causes=True)
    misses = list(causes_now(run).items())
    for (number, v), name in (misses[0], misses[-1]):
        recorded = causes_by_subscriber(run, number)
        answer = as_json_data(
            why(again(run), run.publications[number - 1], run.now, subscriber=v, stopped_at=recorded)
        )
        cause, stopped_at = answer["cause"], {row["node"]: row.get("stopped_at") for row in answer["rows"]}
        assert stopped_at[cause["subscriber"]] == name
        assert name in CAUSES
        assert cause["subscriber"] == run.network.ids[v]
        assert cause["confirmed"] == bool(cause["corrections"])
        assert cause["confirmed"] or "because" not in cause["sentence"]


@pytest.mark.slow
def test_a_correction_never_copies_a_timer_of_another_run():
    """With the copied timer, a node could not cancel its own timer, which then raised KeyError."""
    workload = {"publishers": 6, "subscribers": 5, "subscribe_s": 12, "start_s": 20, "end_s": 45}
    run = play(stormy("managed-flooding", 24, 6, workload, 0.05) | {"warmup_s": 20}, 50)
    answer = why(again(run), run.publications[39], run.now, subscriber=5)
    assert answer.cause.plain["sentence"].startswith("Node 5 missed the publication")
    restored = [c for c in answer.cause.corrections if isinstance(c, Restored)]
    assert "timer" not in {place.name for c in restored for place in c.places}


def test_a_correction_that_breaks_the_state_of_a_built_in_class_is_a_failed_attempt():
    """Node 1 loses its queue while its timer for the publication is pending."""
    document = document_of("managed-flooding", {"kind": "line", "n": 3}, [subscribe("2"), publish("0", 1)], 5)
    run, empty = play(document), Source(play(document, 0.5).simulation, 0.0)
    replays = Replays(again(run), run.publications[0], 10_000)
    replays.prepare()
    t = next(hop.end for hop in replays.replay([], {2}).story.hops if hop.to == 1) + 1e-6
    places = [x for x in empty.differences(replays.just_before(t).simulation, 1) if x.name == "queue"]
    assert 2 not in replays.replay([Restored(1, t, empty, tuple(places))], {2}).story.delivered
