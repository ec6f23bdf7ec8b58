"""Tests how a verdict on a claim combines several settings, and which verdicts publish their cause."""

import json
from dataclasses import replace

import pytest

from backend.research.figures import FIGURES, result
from backend.research.figures.result import OPEN, FigureResult, Verdict, agreement_over
from tests.backend.research.published_figures import FOLDER, cells_of, judge


@pytest.mark.parametrize(
    ("settings", "word"),
    [([True, True], "agrees"), ([False, False], "differs"), ([True, False, True], "undetermined")],
)
def test_a_papers_claim_is_undetermined_if_it_holds_for_only_some_simulation_settings(settings, word):
    assert agreement_over(iter(settings)) == word


@pytest.mark.parametrize("name", [name for name in FIGURES if name != "systems"])
def test_the_published_verdicts_follow_from_the_published_data(name):
    published = json.loads((FOLDER / f"{name}.verdict.json").read_text("utf-8"))
    derived = judge(name, cells_of(name))
    assert [(v.claim, v.verdict) for v in derived] == [(v["claim"], v["verdict"]) for v in published]


@pytest.mark.parametrize(
    ("name", "claim", "series", "axis", "value", "mean", "word"),
    [
        ("psvr-8", 0, "PSVR - Shen, repair every 2 s", "side_m", 140, -0.2, "differs"),
        ("psvr-8", 1, "PSVR - Shen, fading of 0.4 dB", "side_m", 200, 0.0, "undetermined"),
        ("psvr-8", 2, "PSVR - Shen, one subscriber, every 2 s", "side_m", 200, -0.2, "differs"),
        ("psvr-7", 1, "over T_D, all-links", "degree", 8, 1.0, "undetermined"),
        ("psvr-9", 1, "PSVR, non-tree", "degree", 16, 9.0, "undetermined"),
        ("ringps-flooding", 1, "RingPS against flooding, lossy radio", "in_range", 4, -1.0, "differs"),
        ("hash-4", 0, "hash", "publications", 200, 1e6, "differs"),
        ("hash-6", 0, "hash", "publications", 200, 1e6, "differs"),
        ("hash-7", 0, "hash", "subscriptions", 200, 1e6, "differs"),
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
