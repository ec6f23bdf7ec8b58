"""Tests how the sentences of Why? name nodes."""

from engine.run.why.node_names import capitalised, in_sentences


def test_explanations_put_the_word_node_before_a_node_named_i_or_named_by_a_number():
    i, o, ida, seven = in_sentences(["I", "O", "Ida", "7"])
    assert capitalised(f"{i} did not know of {o}. {seven} sent it to {i}. {ida} was off.") == (
        "Node I did not know of O. Node 7 sent it to node I. Ida was off."
    )
