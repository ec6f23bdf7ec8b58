"""The names of nodes in the sentences of Why?."""

from engine.run.why.node_names import capitalised, in_sentences


def test_node_i_is_not_read_as_a_pronoun():
    i, o, ida, seven = in_sentences(["I", "O", "Ida", "7"])
    assert capitalised(f"{i} did not know of {o}. {seven} sent it to {i}. {ida} was off.") == (
        "Node I did not know of O. Node 7 sent it to node I. Ida was off."
    )
