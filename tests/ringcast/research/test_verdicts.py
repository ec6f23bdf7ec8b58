"""Tests how confidence intervals and settings decide a verdict, and that the published verdicts follow from the data."""

import json
from dataclasses import replace

import pytest

from ringcast.research.figures import evidence, result
from ringcast.research.figures.evidence import Estimate
from ringcast.research.figures.result import OPEN, FigureResult, Verdict, agreement_over, cell
from tests.ringcast.research.published_figures import FOLDER, JUDGED, cells_of, entries_of, judge


@pytest.mark.parametrize(
    ("settings", "word"),
    [([True, True], "agrees"), ([False, False], "differs"), ([True, False, True], "undetermined")],
)
def test_a_papers_claim_is_undetermined_if_it_holds_for_only_some_simulation_settings(settings, word):
    assert agreement_over(iter(settings)) == word


@pytest.mark.parametrize("name", JUDGED)
def test_the_published_verdicts_follow_from_the_published_data(name):
    published = json.loads((FOLDER / f"{name}.verdict.json").read_text("utf-8"))
    assert entries_of(name) == published, "run python -m tests.ringcast.research.published_figures"


def around(mean, half=1.0):
    return Estimate(mean, mean - half, mean + half)


@pytest.mark.parametrize(
    ("value", "is_less", "is_within"),
    [
        (around(-3), True, False),
        (around(0.5), True, None),
        (around(5), True, True),
        (around(7.5), None, None),
        (around(8.5), None, None),
        (around(10), False, False),
        (8, False, True),
        (cell("x", {}, "m", [5.0]), None, None),
    ],
)
def test_a_confidence_interval_that_contains_the_threshold_decides_nothing(value, is_less, is_within):
    assert (evidence.less(value, 8), evidence.within(value, 0, 8)) == (is_less, is_within)


def test_derived_values_cover_everything_that_the_intervals_of_their_parts_allow():
    assert evidence.ratio(around(9, 3), around(3)) == (3, 1.5, 6)
    assert evidence.less(evidence.ratio(1, around(0.5)), 1000) is None
    assert evidence.average([around(2), around(6, 3)]) == (4, 2, 6)
    assert [evidence.magnitude(around(x)) for x in (-3, -0.5, 3)] == [(3, 2, 4), (0.5, 0, 1.5), (3, 2, 4)]


@pytest.mark.parametrize(
    ("means", "outcome"),
    [
        ((9, 5, 1), True),
        ((9, 8.5, 1), True),
        ((9, 9.5, 1), None),
        ((9, 8.5, 8), None),
        ((5, 9, 1), False),
        ((9, 1, 2.5, 4), False),
    ],
)
def test_a_trend_is_tested_on_its_whole_range(means, outcome):
    assert evidence.falls([around(x) for x in means]) is outcome
    assert evidence.rises([around(-x) for x in means]) is outcome


@pytest.mark.parametrize(
    ("outcomes", "both", "either", "word"),
    [
        ((True, True), True, True, "agrees"),
        ((True, None), None, True, "undetermined"),
        ((True, False), False, True, "undetermined"),
        ((None, None), None, None, "undetermined"),
        ((None, False), False, None, "undetermined"),
        ((False, False), False, False, "differs"),
    ],
)
def test_an_undecided_outcome_counts_neither_for_nor_against_a_claim(outcomes, both, either, word):
    assert (evidence.all_of(outcomes), evidence.any_of(outcomes)) == (both, either)
    verdict = evidence.judge("claim", "source", "measured", outcomes, cause=OPEN)
    assert verdict.verdict == word
    assert (evidence.UNDECIDED in verdict.cause) == (None in outcomes)


@pytest.mark.parametrize("name", JUDGED)
def test_no_claim_of_a_paper_is_decided_by_the_means_alone(name):
    """With the published means and huge confidence intervals, no claim of a paper may agree or differ."""
    noisy = [replace(c, sd=1e9) for c in cells_of(name)]
    assert {v.verdict for v in judge(name, noisy) if v.whose == "paper"} <= {"undetermined", "not-tested"}


def test_the_verdicts_say_where_the_data_of_the_mft_authors_support_a_claim_that_is_not_reproduced():
    supported = [
        (name, k)
        for name in ("mft-2", "mft-3", "mft-4", "mft-5")
        for k, entry in enumerate(entries_of(name))
        if "authors' own data support this claim" in entry.get("cause", "")
    ]
    assert supported == [("mft-2", 0), ("mft-3", 0), ("mft-4", 0), ("mft-5", 2)]


@pytest.mark.parametrize(
    ("name", "claim", "series", "axis", "value", "mean", "word"),
    [
        ("psvr-8", 0, "PSVR - Shen, repair every 2 s", "side_m", 140, -0.2, "differs"),
        ("psvr-8", 3, "PSVR - Shen, at most 3 neighbours", "side_m", 200, -0.2, "differs"),
        ("psvr-8", 2, "PSVR - Shen, one subscriber, every 2 s", "side_m", 200, -0.2, "differs"),
        ("psvr-9", 1, "PSVR, non-tree", "degree", 16, 9.0, "undetermined"),
        ("ringps-flooding", 1, "RingPS against flooding, lossy radio", "in_range", 4, -100.0, "differs"),
        ("hash-4", 0, "hash", "publications", 200, 1e6, "differs"),
        ("spine-10", 1, "rb", "subscriptions", 2, 1e6, "differs"),
        ("spine-14", 0, "some anywhere", "percent", 50, 1e3, "differs"),
        ("ringps-flooding", 4, "RingPS", "in_range", 12, 1e3, "differs"),
        ("mft-2", 1, "aodv", "speed", 2, 0.5, "undetermined"),
    ],
)
def test_a_setting_holds_only_if_all_its_data_points_hold(name, claim, series, axis, value, mean, word):
    """Change a series of the published data at one value of an axis, so that the verdict on a claim changes."""
    published = cells_of(name)
    changed = [
        replace(c, mean=mean) if (c.series, c.axes.get(axis)) == (series, value) else c for c in published
    ]
    assert judge(name, published)[claim].verdict != word
    assert judge(name, changed)[claim].verdict == word


def test_the_verdict_file_gives_a_cause_only_for_claims_that_are_not_reproduced_or_undetermined(
    tmp_path, monkeypatch
):
    monkeypatch.setattr(result, "save", lambda *picture: None)
    words = ("agrees", "differs", "undetermined", "not-tested")
    verdicts = [Verdict("claim", "source", "measured", word, cause=OPEN) for word in words]
    *_, file = FigureResult([], verdicts, lambda figure, cells: None).write(tmp_path, "figure")
    causes = [entry.get("cause") for entry in json.loads(file.read_text("utf-8"))]
    assert causes == [None, "The cause is open.", "The cause is open.", None]
