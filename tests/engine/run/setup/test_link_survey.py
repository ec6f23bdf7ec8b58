"""Tests that a run surveys its links at most once, and which partitions the survey finds."""

import pytest

from engine.core.warning_kinds import texts
from engine.networks.network import LinkChange, Network
from engine.radios.measured import Measured
from engine.scenario import link_survey
from engine.scenario.link_survey import LinkSurvey
from tests.engine.support import document_of, play

LINE = {
    "kind": "explicit",
    "nodes": [{"id": x} for x in "abcd"],
    "links": [["a", "b"], ["b", "c"], ["c", "d"]],
    "quality": [[1, 1], [0.6, 0.9], [0.1, 0.1]],
}


@pytest.mark.parametrize(("protocol", "at_set_up"), [("managed-flooding", 0), ("flooding", 1), ("psvr", 1)])
def test_the_links_are_read_once_and_only_when_they_are_needed(protocol, at_set_up, monkeypatch):
    calls, read = [], link_survey.link_ratios
    monkeypatch.setattr(link_survey, "link_ratios", lambda *args: calls.append(args) or read(*args))
    run = play(document_of(protocol, LINE, [], 1, radio={"kind": "measured"}), 0)
    assert len(calls) == at_set_up
    assert "practically unreachable (node d)" in " ".join([*texts(run.warnings()), run.selection_note])
    assert len(calls) == 1


def test_partitions_count_the_links_that_reach_a_ratio_in_both_directions_during_the_run():
    changes = [(0, 0, 1, 0.9, 1), (0, 1, 2, 0.1, 1), (0, 2, 3, 1, 0), (5, 1, 2, 0.5, 1), (20, 2, 3, 1, 1)]
    ids, at = tuple("abcd"), (0.0,) * 4
    links = ((0, 1), (1, 2), (2, 3))
    network = Network(ids, ids, at, at, links, changes=tuple(LinkChange(*x) for x in changes))
    survey = LinkSurvey(network, Measured(kind="measured", loss=0.2), 10)
    assert survey.partitions() == survey.partitions(0.5) == [[0, 1, 2], [3]]
    assert survey.partitions(0.9) == [[0, 1], [2], [3]]
    assert survey.partitions(0.9, net=True) == [[0], [1], [2], [3]]
    assert survey.partitions(added=[(2, 3)]) == [[0, 1, 2, 3]]
    assert survey.cut_off(0.9) == [2]
