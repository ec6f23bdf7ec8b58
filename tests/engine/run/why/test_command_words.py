"""Tests how explanations word lists of nodes, and a further obstacle behind a lost copy."""

import pytest

from engine.documents.wording import in_sentences
from engine.run.why.command_words import CommandWords
from engine.scenario.scenario import load_event
from tests.engine.run.why.test_why import cause_of
from tests.engine.support import document_of, play, publish, subscribe

LINE = {"kind": "line", "n": 5}


@pytest.mark.parametrize(
    ("do", "nodes", "more", "present", "brief"),
    [
        ("fail-node", "3", {}, "node 3 fails", "node 3 failed"),
        ("fail-node", "34", {}, "nodes 3 and 4 fail", "nodes 3 and 4 failed"),
        ("restore-node", "0123", {}, "4 nodes work again", "4 nodes came back"),
        ("leave", "12", {}, "nodes 1 and 2 leave", "nodes 1 and 2 left"),
        ("fail-node", "01234", {}, "every node fails", "every node failed"),
        ("corrupt", "123", {"layer": "*"}, "nodes 1, 2 and 3 are corrupted",
         "the memory of nodes 1, 2 and 3 was corrupted"),
        ("loss-burst", "34", {"loss": 1, "duration_s": 2}, "a burst of 100 % loss at nodes 3 and 4 begins, for 2 s",
         "a burst of 100 % loss at nodes 3 and 4 began"),
    ],
)  # fmt: skip
def test_the_verb_agrees_with_the_nodes(do, nodes, more, present, brief):
    run = play(document_of("flooding", LINE, [], 0.1))
    words = CommandWords(run, in_sentences(run.network.names))
    command = load_event({"t": 0, "do": do, "nodes": list(nodes), **more})
    assert (words.clause(command, past=False), " ".join(words.brief(command))) == (present, brief)


def test_a_wrong_value_behind_a_lost_copy_is_named():
    """Node 3 hears no hellos over the link, so it would also reject the copy."""
    events = [subscribe("4"), {"t": 10, "do": "set-loss", "loss": 1, "link": ["2", "3"]}, publish("0", 20)]
    cause = cause_of(play(document_of("flooding", LINE, events, 22)), 4)
    assert cause["steps"][-1]["text"].endswith(
        "on the radio. For the same reason, node 3 did not count node 2 as a neighbour."
    )
