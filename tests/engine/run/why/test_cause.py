"""Tests the causes that Why? confirms for one subscriber. An independent replay verifies each confirmed cause."""

import json
import sys
from collections import Counter
from pathlib import Path

import pytest

from engine.core.profile import Family
from engine.registry import profile_of, protocol, register
from engine.run.why import cause as cause_module
from engine.run.why import references, replays, told
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from tests.engine.run.why import why_study
from tests.engine.run.why.test_why import again, cause_of
from tests.engine.support import play, publish, scenario, subscribe

FIRST_SEED = 1_000
"""The search was developed on other seeds."""
UNSAVED = """
from ringcast import Protocol, Publication, message

class Unsaved(Protocol):
    def start(self):
        self.numbers = (k for k in range(9))

    def publish(self, p: Publication):
        self.all.data(p)

    @message
    def data(self, sender, p: Publication):
        self.deliver(p)
"""


def case(name, until):
    return play(json.loads((Path(__file__).parent / "why_cases" / f"{name}.json").read_text()), until)


@pytest.mark.slow
def test_the_cause_is_the_node_whose_correction_delivers_and_not_the_first_node_with_a_stale_entry():
    run = case("wrong-node", 40)
    cause = cause_of(run, run.network.ids.index("b"))
    assert (
        cause["sentence"]
        == "b missed the publication because the link e–c failed 8.2 s earlier, and d had not caught up."
    )
    assert (cause["node"], cause["t"], cause["link"]) == ("d", pytest.approx(32.8), ["d", "b"])
    belief = cause["belief"]
    assert (belief["about"], belief["believed_positions"], belief["true_positions"]) == ("b", [1], [7])
    assert [(round(step["t"], 1), step["title"]) for step in cause["steps"]] == [
        (23.8, "The link e–c fails"),
        (30.8, "d believes b is at p1"),
        (32.8, "d sends no copy to b"),
        (33.8, "d learns of p7, 1 s too late"),
    ]
    # No step lies in the future of the run.
    earlier = cause_of(case("wrong-node", 33.7), run.network.ids.index("b"))
    assert [step["kind"] for step in earlier["steps"]] == ["fault", "belief", "omitted"]


@pytest.mark.slow
def test_the_cause_is_narrowed_to_one_variable_of_a_publisher_that_had_no_position():
    run = case("no-node", 60)
    (correction,) = cause_of(run, run.network.ids.index("f"))["corrections"]
    (belief,) = correction["beliefs"]
    assert (correction["node"], belief["layer"], belief["variable"]) == ("d", "ring", "size")
    assert belief["believed"] == "d has no position"
    assert belief["tiles"] == [belief["label"], "d has no position", belief["truth"]]


@pytest.mark.slow
def test_a_loss_is_confirmed_in_a_class_that_repairs_its_tree_with_other_messages(own_registry):
    register(why_study.EXAMPLES / "plumtree.py")
    run = case("plumtree", 90)
    cause = cause_of(run, run.network.ids.index("h"))
    assert cause["sentence"] == (
        "h missed the publication because the copy from i to c was lost on the radio, 2 s after the loss was set to 30 %."
    )
    assert (cause["link"], cause["belief"], len(cause["corrections"])) == (["i", "c"], None, 1)


@pytest.mark.slow
def test_a_search_that_exceeds_its_budget_of_events_reports_only_what_was_observed(monkeypatch):
    monkeypatch.setattr(cause_module, "MOST_EVENTS", 100)
    run = case("wrong-node", 40)
    cause = cause_of(run, run.network.ids.index("b"))
    assert not cause["confirmed"]
    assert "take too long" in cause["note"]
    assert [step["kind"] for step in cause["steps"]] == ["fault", "observed"]
    assert cause["sentence"].startswith("b missed the publication 8.2 s after the link e–c failed.")


@pytest.mark.slow
def test_the_answer_says_so_if_the_nodes_of_a_class_cannot_be_copied(tmp_path, own_registry):
    (tmp_path / "unsaved.py").write_text(UNSAVED)
    register(tmp_path / "unsaved.py")
    document = scenario({"kind": "line", "n": 3}, [subscribe("2"), publish("0", 5.0)], 60.0)
    cause = cause_of(play(document | {"protocol": {"name": "unsaved"}}), 2)
    assert not cause["confirmed"]
    assert "cannot be copied" in cause["note"]


def study(names, count):
    """Verify `count` missed deliveries of each protocol, and count them by family and by whether they are confirmed."""
    counts = Counter()
    for name in names:
        for run, answer in why_study.misses(name, count, FIRST_SEED):
            why_study.check(run, answer)
            cause, v = answer.cause.plain, run.network.ids.index(answer.cause.plain["subscriber"])
            counts[profile_of(protocol(name)).family, cause["confirmed"]] += 1
            # The answer without a subscriber must not blame another node.
            cheap = why(again(run), answer.publication, run.now).reasons[v]
            assert [run.network.ids[w] for w in cheap.nodes[:1]] in ([], [cause["node"]])
    assert {family for family, _ in counts} == set(Family)
    return sum(counts[family, True] for family in Family), counts.total()


@pytest.mark.long
def test_a_cause_is_confirmed_for_most_of_a_sample_of_missed_deliveries(own_registry):
    why_study.protocol_names()
    confirmed, total = study(["psvr", "shen", "sb", "simple-routing", "plumtree"], 2)
    assert total == 10
    assert confirmed >= 9


@pytest.mark.long
def test_a_cause_is_confirmed_for_90_percent_of_the_missed_deliveries_of_all_protocols(own_registry, capsys):
    confirmed, total = study(why_study.protocol_names(), 6)
    with capsys.disabled():
        sys.stdout.write(f"confirmed: {confirmed} of {total}\n")
    assert total >= 100
    assert confirmed >= 0.9 * total


@pytest.mark.slow
def test_a_copy_that_crosses_the_link_is_called_misdirected_and_ends_the_route():
    events = [subscribe(v, t=1.0) for v in "FHJM"]
    events += [{"t": 40.46, "do": "fail-link", "link": ["G", "J"]}, publish("B", 48.2)]
    radio = {"kind": "ideal", "delay_s": 0.12}
    document = scenario({"kind": "builtin", "name": "mesh-17"}, events, radio=radio, seed=7)
    run = play(document | {"protocol": {"name": "psvr", "params": {"root": "G", "lease_s": 10}}})
    answer = why(again(run), run.publications[-1], run.now, subscriber=run.network.ids.index("J"))
    why_study.check(run, answer)
    plain = as_json_data(answer)
    cause, (row,) = plain["cause"], (row for row in plain["rows"] if row["node"] == "J")
    step, last = cause["steps"][cause["deciding_step"]], plain["hops"][row["way"][-1]]
    assert (step["kind"], step["title"]) == ("misdirected", "F's copy to K is not meant for J")
    assert (last["sender"], last["receiver"], last["entry"]["node"]) == ("F", "K", "F")
    assert cause["belief"]["about"] is None
    variable, believed, truth = cause["belief"]["tiles"]
    assert [cause["belief"][x] for x in ("believed", "truth")] == [
        f"{variable}: {x}" for x in (believed, truth)
    ]
    assert "F's value of “next subscriber” is corrected" in cause["note"]
    # The clock of the web UI never rounds up.
    assert cause["steps"][0]["text"] == "At 40.4 s, the link G–J failed."


@pytest.mark.slow
def test_a_lost_copy_to_the_subscriber_is_preferred_to_a_loss_on_a_faster_route():
    nodes = [{"id": v, "x": k, "y": k % 2} for k, v in enumerate("pabcs")]
    topology = {
        "kind": "explicit",
        "nodes": nodes,
        "links": [list(x) for x in ("pa", "as", "pb", "bc", "cs")],
    }
    cuts = [{"t": 20.001, "do": "fail-link", "link": list(link)} for link in ("pa", "cs")]
    document = scenario(topology, [subscribe("s"), publish("p", 20.0), *cuts], 30.0)
    run = play(document | {"protocol": {"name": "flooding"}})
    cause = cause_of(run, 4)
    assert cause["link"] == ["c", "s"]
    assert why(again(run), run.publications[-1], run.now).reasons[4].nodes == (3, 4)
    assert cause["steps"][-1]["text"].endswith("In all, 2 copies did not arrive.")


@pytest.mark.slow
def test_a_loss_elsewhere_mentions_the_copy_that_the_subscriber_rejected():
    radio, events = {"kind": "ideal", "delay_s": 0.12, "loss": 0.25}, [subscribe("J"), publish("B", 20.0)]
    document = scenario(
        {"kind": "builtin", "name": "mesh-17"}, events, 23.0, seed=7, radio=radio, link_selection="off"
    )
    run = play(document | {"protocol": {"name": "flooding"}})
    cause = cause_of(run, run.network.ids.index("J"))
    assert cause["link"] == ["G", "F"]
    assert cause["steps"][-1]["text"].endswith("G also sent it to J. J did not accept G as a neighbour.")


@pytest.mark.parametrize("step", [1e-3, 1.0])
def test_the_period_of_a_wrong_value_does_not_depend_on_the_steps_of_its_replays(step, monkeypatch):
    run = case("wrong-node", 35.0)
    expected = cause_of(run, run.network.index("b"))
    assert None not in (expected["belief"]["since"], expected["belief"]["until"])
    monkeypatch.setattr(told, "STEP", step)
    assert cause_of(run, run.network.index("b")) == expected


@pytest.mark.parametrize(("events", "is_early"), [(1, False), (3_000, True)])
def test_a_run_that_is_still_healing_supplies_the_values_only_if_it_delivers(events, is_early, monkeypatch):
    monkeypatch.setattr(references, "EARLY_EVENTS", events)
    run = case("wrong-node", 35.0)
    cause = cause_of(run, run.network.index("b"))
    assert cause["confirmed"]
    assert ("the run 60 s later" not in cause["note"]) == is_early, cause["note"]


def test_a_wrong_guess_that_a_replay_delivers_does_not_change_the_cause(monkeypatch):
    run = case("wrong-node", 35.0)
    expected, replay, guesses = cause_of(run, run.network.index("b")), replays.Replays.replay, []

    def guessing(self, *arguments, known=(), **options):
        guesses.extend(known)
        return known[0] if known else replay(self, *arguments, **options)

    monkeypatch.setattr(replays.Replays, "replay", guessing)
    assert cause_of(run, run.network.index("b")) == expected
    assert guesses
