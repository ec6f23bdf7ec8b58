"""Tests the advice for listed links whose signal is unknown, which no setting of the radio brings back."""

import pytest

from engine.core.warning_kinds import texts
from tests.engine.support import document_of, play


@pytest.mark.parametrize(
    ("to_c", "to_d", "named", "blames_links", "blames_radio"),
    [
        (None, 5, "1 of 3 (b–c)", True, False),
        (None, None, "2 of 3 (b–c, c–d)", True, False),
        (None, -25, "1 of 3 (b–c)", True, True),
        (5, -25, "", False, True),
    ],
)
def test_the_advice_on_partitions_follows_their_cause(to_c, to_d, named, blames_links, blames_radio):
    topology = {
        "kind": "explicit",
        "nodes": [{"id": node} for node in "abcd"],
        "links": [["a", "b"], ["b", "c"], ["c", "d"]],
        "snr": [[5, None], [to_c, to_c], [to_d, to_d]],
    }
    run = play(document_of("managed-flooding", topology, [], 1, radio={"kind": "lora"}))
    (partitions,) = (x for x in texts(run.warnings()) if "The network starts with" in x)
    assert ("links without a signal would join" in partitions) == blames_links
    assert ("too weak would join" in partitions) == blames_radio
    assert sum("preset" in x for x in texts(run.warnings())) == blames_radio, (
        "one warning has the advice on the radio"
    )
    assert any(f"without snr: {named}. To keep them" in x for x in texts(run.warnings())) == bool(named)


def test_no_setting_is_advised_for_partitions_without_a_listed_link():
    nodes = [{"id": node} for node in "abc"]
    topology = {"kind": "explicit", "nodes": nodes, "links": [["a", "b"]], "snr": [[5, 5]]}
    (text,) = texts(play(document_of("managed-flooding", topology, [], 1, radio={"kind": "lora"})).warnings())
    assert "nodes. Between some partitions, the file lists no link" in text
