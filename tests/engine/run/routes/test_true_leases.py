"""Compares each number and state about leases with the nodes' variables, after random unsubscriptions and faults."""

from collections import Counter

import pytest

from engine.run.run import Run
from tests.engine.run.routes.lease_model import Model, random_document
from tests.engine.support import long_unless

CAUSES = {"clean": "check", "update_next": "message"}


def check_entries(ring, truth, seen):
    """Check what is said about each entry, and return the pairs of described and true entries."""
    true_entries = {(x["node"], x["position"]): x for x in truth["entries"]}
    pairs = [(x, true_entries.pop((x["node"], x["position"]))) for x in ring["entries"]]
    assert not true_entries
    for said, true in pairs:
        assert [said[k] for k in ("next", "candidate", "is_wrong")] == [
            true[k] for k in ("next", "candidate", "is_wrong")
        ]
        for name in ("next", "candidate"):
            owner = true[f"{name}_at"]
            assert said.get(f"{name}_node") == (owner if owner in truth["subscribers"] else None)
        assert ("lease" in said) == (true["age_s"] is not None)
        if lease := said.get("lease"):
            assert truth["t"] - lease["renewed_t"] == true["age_s"]
            assert all(lease[k] == true[k] for k in ("state", "stale_s", "expiry_s"))
            seen[lease["state"]] += 1
    return pairs


def check_old(described, truth, pairs, seen):
    old, left, rules = described.unsubscription["old"], truth["left"], described.leases
    true_old = [true for _, true in pairs if true["is_old"]]
    assert [x.get("old_node") for x, _ in pairs] == [left["node"] if x["is_old"] else None for _, x in pairs]
    assert old["positions"] == sorted(x["position"] for x in true_old)
    assert old["other_wrong"] == sum(x["is_wrong"] and not x["is_old"] for _, x in pairs)
    assert described.unsubscription["wrong_entries"] == sum(x["is_wrong"] for _, x in pairs)
    fresh = sum(x.get("state") == "fresh" for x in true_old)
    assert (old["fresh"], old["stale"]) == ((fresh, len(true_old) - fresh) if rules else (None, None))
    candidates = sum(x["candidate"] != -1 for x in true_old)
    assert old["with_candidate"] == (candidates if truth["protocol"] == "psvr" else None)
    for _, true in pairs if rules else ():
        if true["node"] == left["node"]:
            assert (rules["lease"]["seconds"], rules["expiry"]["seconds"]) == (
                true["stale_s"],
                true["expiry_s"],
            )
    seen["old"] += bool(true_old)
    seen["other wrong"] += bool(old["other_wrong"])
    if old["replaced"] is not None:
        check_history(old, truth, pairs, seen)
    else:
        seen["no history"] += 1
        assert not any("replaced" in said for said, _ in pairs)


def check_history(old, truth, pairs, seen):
    for said, true in pairs:
        assert ("replaced" in said) == (true["replaced"] is not None)
        if write := true["replaced"]:
            assert all(said["replaced"][k] == write[k] for k in ("t", "before", "after", "age_s"))
            cause = said["replaced"]["cause"]
            assert cause != "check" if truth["protocol"] == "psvr2" else cause == CAUSES[write["by"]]
            seen[f"replaced by a {cause}"] += 1
        if "candidate_t" in said:
            assert said["candidate_t"] == true["candidate_t"]
            seen["candidate"] += 1
    replaced = [true for _, true in pairs if true["replaced"]]
    assert old["replaced"] == {
        "count": len(replaced),
        "expired": sum(x["replaced"]["by"] == "clean" for x in replaced),
        "empty": sum(x["next"] == -1 for x in replaced),
        "wrong": sum(x["is_wrong"] for x in replaced),
        "next_nodes": sorted({x["next_at"] for x in replaced} & set(truth["subscribers"])),
    }
    for waste in old["publications"]:
        assert waste == {"number": waste["number"], **truth["left"]["publications"][waste["number"]]}
        seen["waste"] += bool(waste["route"])
    assert old["wasted"] == sum(len(waste["route"]) for waste in old["publications"])


def check_run(protocol, seed, loss, seen, nodes=None):
    document, moments = random_document(protocol, seed, loss, nodes)
    model = Model(document)
    for t in moments:
        described, truth = model.at(t)
        truth |= {"t": t, "protocol": protocol}
        leaving, left, ring = described.unsubscription, truth["left"], described.ring
        assert (leaving is None) == (left is None)
        if leaving is not None:
            assert (leaving["t"], leaving["nodes"][-1]) == (left["t"], left["node"])
            assert not set(leaving["nodes"]) & set(truth["subscribers"])
            assert {x["message"]: x["count"] for x in leaving["sent"]} == left["sent"]
            assert leaving["is_silent"] == (protocol in ("psvr", "ringps"))
            assert len(leaving["nodes"]) == 1 or leaving["old"] is None
            seen["several" if len(leaving["nodes"]) > 1 else "one"] += 1
        if ring is None:
            continue
        assert (described.leases is None) == (protocol == "psvr2")
        pairs = check_entries(ring, truth, seen)
        focus = next(
            (x for _, x in pairs if {k: x[k] for k in ("node", "position")} == ring.get("focus")), None
        )
        if leaving is not None and leaving["old"] is not None:
            check_old(described, truth, pairs, seen)
            assert focus is not None or not leaving["old"]["positions"]
            assert focus is None or focus["is_old"] or focus["replaced"] or ring["is_repair"]
        else:
            assert ring["is_repair"]
            assert focus["is_wrong"]
            seen["repair"] += 1
    return model.run


EXPECTED = {
    "psvr": {
        "fresh",
        "stale",
        "expired",
        "candidate",
        "replaced by a check",
        "waste",
        "other wrong",
        "repair",
    },
    "ringps": {"fresh", "stale", "expired", "replaced by a check", "other wrong", "repair"},
    "psvr2": {"old", "replaced by a timer"},
    "shen": {"one"},
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "seeds"),
    [
        ("psvr", 1),
        ("psvr2", 1),
        ("shen", 1),
        *(long_unless(False, *x) for x in (("psvr", 8), ("ringps", 3), ("psvr2", 3))),
    ],
)
def test_each_fact_agrees_with_the_nodes_after_random_unsubscriptions_and_faults(protocol, seeds):
    """Each run has three unsubscriptions and two faults."""
    seen = Counter()
    for loss in (0.0, 0.03, 0.1):
        for seed in range(seeds):
            check_run(protocol, seed, loss, seen)
    assert EXPECTED[protocol] <= (+seen).keys()


@pytest.mark.long
def test_each_fact_agrees_with_200_nodes_and_watching_changes_no_digest():
    seen = Counter()
    run = check_run("psvr", 0, 0.0, seen, nodes=200)
    assert {"old", "candidate", "replaced by a check"} <= (+seen).keys()
    unwatched = Run(run.scenario, trace="none", drawn=False, judged=False)
    unwatched.advance(run.now)
    assert unwatched.digest == run.digest
