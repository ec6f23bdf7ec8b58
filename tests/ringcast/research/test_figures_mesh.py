"""Tests the figures of the Hash and SPINE papers: costs match closed-form formulas, and verdicts follow the results."""

import csv
import json
from importlib import import_module
from pathlib import Path
from statistics import fmean

import pytest

from engine.run.batch import run_batch
from ringcast.research.figures import FIGURES, hash_4, make, parallel, spine_12, spine_16
from ringcast.research.figures.curves import Plan, Points
from ringcast.research.figures.mesh_runs import HASH, SB, SPINE, play_systems, topics
from ringcast.research.figures.result import Verdict, cell
from tests.engine.support import long_unless

MESH = [name for name in FIGURES if name.startswith(("hash-", "spine-"))]
CHEAP = ("hash-3", "hash-7", "hash-8", "spine-10")
"""These figures are small enough for the interpreted engine. Most others repeat them on another axis."""
SMALL = {
    "hash-2": Plan((4, 5), 2),
    "hash-5": Plan((4, 5), 2),
    "hash-8": Plan((0, 4), 2, 5),
    "spine-10": Plan((2, 4), 2),
    "spine-11": Plan((1, 3), 2),
    "spine-12": Plan((10, 20), 2),
    "spine-13": Plan((1, 5), 2),
    "spine-14": Plan((0, 10, 100), 2),
    "spine-15": Plan((0, 10, 100), 2),
    "spine-16": Plan((0, 10, 20), 1),
}


@pytest.fixture
def interpreted(monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulate without compiling, which takes longer than these small runs."""
    monkeypatch.setattr(
        parallel,
        "run_batch",
        lambda *runs, **options: run_batch(*runs, **options | {"engine": "interpreted"}),
    )


# --- the closed forms


def distance(z: int) -> float:
    """Return the mean Manhattan distance between two random zones of a z × z lattice."""
    return 2 * (z * z - 1) / (3 * z)


def arms(z: int, matches: int) -> float:
    """Return the expected links along rows from a column to `matches` random zones. A shared link counts once."""
    return 2 * sum((z - a) * (1 - (1 - a / z**2) ** matches) for a in range(1, z))


def span(z: int, zones: int) -> float:
    """Return the expected links in the shortest stretch of a row or column that covers this many random zones."""
    return z - 1 - 2 * sum((k / z) ** zones for k in range(1, z))


@pytest.mark.slow
@pytest.mark.usefixtures("interpreted")
@pytest.mark.parametrize("matches", [1, long_unless(False, 4)])
def test_message_counts_on_a_lattice_match_the_closed_form_formulas(matches: int) -> None:
    z, subscriptions, publications = 6, 400, 300
    cases = [topics(z, seed, subscriptions, publications, matches=matches) for seed in range(4)]
    found = play_systems({"hash": HASH, "spine": SPINE, "sb": SB}, cases)
    assert set(found["spine", "subscribing"]) == {subscriptions * (z - 1)}

    def each(name: str, metric: str, count: int) -> float:
        """Return a protocol's mean of a metric for each of `count` subscriptions or publications."""
        return fmean(found[name, metric]) / count

    assert each("hash", "subscribing", subscriptions) == pytest.approx(distance(z), rel=0.04)
    copies = each("hash-copies", "messages", subscriptions) - each("hash", "messages", subscriptions)
    assert copies == pytest.approx(4 - 4 / z, rel=0.04)
    notified = span(z, matches + 1) + arms(z, matches)
    assert each("hash", "publishing", publications) == pytest.approx(distance(z) + notified, rel=0.04)
    assert each("spine", "publishing", publications) == pytest.approx(z - 1 + arms(z, matches), rel=0.04)
    if matches == 1:
        assert notified == pytest.approx(distance(z))
        assert set(found["sb", "subscribing"]) == {subscriptions * z * z}
        assert each("sb", "publishing", publications) == pytest.approx(distance(z), rel=0.04)


def expected(z: int, attributes: int = 1, matches: int = 1) -> dict[tuple[str, str], float]:
    """Return the messages for 1,000 subscriptions and 1,000 publications by (protocol, metric), from the formulas."""
    d, reached = distance(z), arms(z, matches)
    parts = {
        "hash": (d, attributes * d + span(z, matches + 1) + reached),
        "spine": (z - 1, z - 1 + reached),
        "sb": (z * z - 1, d),
    }
    found = {(name, "messages"): 1000 * sum(costs) for name, costs in parts.items()}
    found["hash-copies", "messages"] = found["hash", "messages"] + 1000 * (4 - 4 / z)
    for name, (subscribing, publishing) in parts.items():
        found[name, "subscribing"], found[name, "publishing"] = 1000 * subscribing, 1000 * publishing
    return found


def verdicts(module: str, axis: str, at: dict[int, dict[tuple[str, str], float]]) -> list[Verdict]:
    """Return a figure's verdicts for made-up results, which `at` gives for each value on the axis."""
    cells = [
        cell(series, {axis: x}, metric, [value, value])
        for x, found in at.items()
        for (series, metric), value in found.items()
    ]
    found: list[Verdict] = import_module(f"ringcast.research.figures.{module}").verdicts(Points(axis, cells))
    return found


def test_the_cost_claims_of_the_hash_paper_get_the_expected_verdicts_for_analytic_message_counts() -> None:
    """The paper's claims about order hold without copies and with few matches; the one about four attributes does not."""
    highest, lowest = verdicts("hash_2", "zones_per_side", {z: expected(z) for z in (10, 20, 60)})
    assert (highest.verdict, lowest.verdict) == ("agrees", "undetermined")
    assert "over 89 publications per subscription" in highest.why  # 3Z/2 - 1
    assert "With these copies, the claim holds for 20 or more zones per side" in lowest.why
    with_matches = {
        (f"{name}, {k} matches", metric): value
        for k in hash_4.MATCHES
        for (name, metric), value in expected(50, matches=k).items()
    }
    similar, lowest = verdicts("hash_4", "publications", {1000: expected(50) | with_matches})
    assert (similar.verdict, lowest.verdict) == ("agrees", "finding")
    assert "up to 3" in lowest.why
    two = {(f"{name}, 2 attributes", metric): value for (name, metric), value in expected(50, 2).items()}
    (similar,) = verdicts("hash_5", "zones_per_side", {50: expected(50, 4) | two})
    assert similar.verdict == "differs"
    assert "1.74 times as many as SPINE" in similar.measured
    assert "with an average of 1.4 attributes" in similar.why
    large = expected(10_000, 4)
    assert f"= {large['hash', 'messages'] / large['spine', 'messages']:.2f}." in similar.cause


@pytest.mark.parametrize(
    ("of_hash", "words"),
    [
        ((100, 1100, 2100), ["differs"]),
        ((100, 140, 180), ["differs"]),
        ((100, 6100, 12100), ["differs"]),
        ((100, 110, 120), ["agrees"]),
    ],
)
def test_the_hash_papers_mobility_claim_holds_only_if_mobility_adds_little_at_every_data_point(
    of_hash: tuple[int, ...], words: list[str]
) -> None:
    others = {("spine", "messages"): 100, ("spine, no threshold", "messages"): 100}
    at = {x: others | {("hash", "messages"): y} for x, y in zip((0, 10, 20), of_hash, strict=True)}
    assert [verdict.verdict for verdict in verdicts("hash_8", "crossings", at)] == words


def test_the_claim_that_protocol_rb_costs_more_than_spine_fails_if_their_costs_tie_at_one_data_point():
    def costs(rb):
        names = {"sf": 100, "sf, shortest tree": 100, "spine": 100, "rb": rb}
        return [(name, [x, x]) for name, x in names.items()]

    for first, word in ((100, "differs"), (200, "agrees")):
        cells = [
            cell(name, {"x": x}, "underlay", s) for x, rb in ((1, first), (9, 300)) for name, s in costs(rb)
        ]
        assert spine_12.compare(Points("x", cells), "Fig. 13", "characters")[1].verdict == word


def test_the_spine_papers_churn_claims_are_judged_on_the_published_protocol_not_our_variant():
    params = spine_16.document(1.0, 0, spine_16.PAPER)["protocol"]["params"]
    assert (params["zones"], params["takeover"], params["renewal"]) == ("joined", "can", "never")
    for variant, departure in ((spine_16.PAPER, "leave"), (spine_16.CRASHES, "fail-node")):
        burst = [e["do"] for e in spine_16.document(1.0, 0, variant)["events"] if e["do"] != "publish"][66:]
        assert burst == [departure] * 8 + ["add-node"] * 8
    ratios = {spine_16.PAPER: 0.5, spine_16.CRASHES: 1.0, spine_16.OURS: 1.0}
    found = {(spine_16.series(name, h), "ratio"): x for name, x in ratios.items() for h in spine_16.HELLOS_S}
    words = [(v.whose, v.verdict) for v in verdicts("spine_16", "t_s", {10: found, 38: found})]
    assert words == [("paper", "differs")] * 2 + [("own", "agrees")] * 4


@pytest.mark.parametrize(("spine", "word"), [(50, "agrees"), (150, "undetermined"), (300, "differs")])
def test_the_claim_that_spine_costs_about_as_much_as_sf_is_undetermined_if_it_depends_on_the_tree(
    spine, word
):
    costs = {"sf": 100, "sf, shortest tree": 200, "spine": spine, "rb": 1000}
    cells = [cell(name, {"x": 1}, "underlay", [x, x]) for name, x in costs.items()]
    assert spine_12.compare(Points("x", cells), "Fig. 13", "characters")[0].verdict == word


# --- the files


@pytest.mark.slow
@pytest.mark.parametrize("name", [long_unless(name in CHEAP, name) for name in MESH])
def test_each_hash_and_spine_figure_writes_csv_svg_and_verdict_files(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> None:
    if name in CHEAP:
        request.getfixturevalue("interpreted")
    module = import_module(f"ringcast.research.figures.{FIGURES[name]}")
    monkeypatch.setitem(module.PLANS, "quick", SMALL.get(name, Plan((50, 100), 2, 5)))
    table, picture, told = make(name, "quick", tmp_path)
    with table.open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    axis = list(rows[0])[1]
    assert list(rows[0]) == ["series", axis, "metric", "n", "mean", "sd", "ci95_low", "ci95_high", "engine"]
    assert {int(row[axis]) for row in rows} == set(module.PLANS["quick"].places)
    assert picture.read_text(encoding="utf-8").startswith("<?xml")
    for verdict in json.loads(told.read_text(encoding="utf-8")):
        assert verdict["verdict"] in ("agrees", "differs", "undetermined", "not-tested", "finding")
        assert verdict["why"]
