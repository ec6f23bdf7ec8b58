"""Tests how the sentences of Why? name nodes."""

from engine.documents.wording import capitalised, in_sentences


def test_explanations_prefix_the_word_node_to_numeric_names_and_to_the_name_i():
    i, o, ida, seven = in_sentences(["I", "O", "Ida", "7"])
    assert capitalised(f"{i} did not know of {o}. {seven} sent it to {i}. {ida} was off.") == (
        "Node I did not know of O. Node 7 sent it to node I. Ida was off."
    )
