"""Tests the tuning's candidates and selection rule, and that its results match `CHOSEN` and the example sweeps."""

import csv
import json
from pathlib import Path

import pytest

from engine.sweeps.document import load_sweep
from ringcast.research import tuning
from ringcast.research.figures import make
from ringcast.research.figures import tuning as figure
from ringcast.research.figures.result import cell
from ringcast.research.figures.tuning_plot import Curve
from ringcast.research.tuning import PUBLISHED, Score
from tools import gen_tuning

SCORES = {
    PUBLISHED: Score(upkeep=3.0, healing_s=5.0, healed=100, delivered=98.0),
    "quick": Score(4.0, 2.0, 100, 99.0),
    "better": Score(2.0, 5.0, 100, 97.5),
    "slow": Score(1.5, 9.0, 100, 98.0),
    "slow and costly": Score(1.8, 10.0, 100, 98.0),
    "loses": Score(1.0, 4.0, 100, 96.0),
    "does not always heal": Score(0.5, 4.0, 90, 98.0),
}


def rows(path: Path) -> list[dict[str, str]]:
    with path.open(encoding="utf-8") as file:
        return list(csv.DictReader(file))


@pytest.mark.parametrize("system", tuning.SYSTEMS)
def test_each_protocol_has_24_distinct_tuning_candidates_or_18_if_all_its_timers_scale_together(system):
    published, *others = tuning.candidates(system).values()
    assert published == {}
    single_group = "all ×1" in tuning.candidates(system)
    assert len({json.dumps(params) for params in others}) == len(others) == (18 if single_group else 24)


def test_a_tuning_candidate_scales_timeouts_with_their_periods_and_uses_the_tree_settings_of_psvr2():
    assert tuning.candidates("shen")["below ×2, top ×4"] == {
        "hello_s": 2.0,
        "hello_timeout_s": 6.4,
        "parent": "sticky",
        "beacon_s": 0.5,
        "repeat": 16,
        "exchange_s": 8.0,
    }
    assert tuning.candidates("psvr2")["below ×1, top ×1"] == {}, "it is the tree of PSVR 2"


def test_the_tuning_candidates_with_the_shortest_timers_obey_parameter_minimums_and_have_results():
    assert tuning.params_of("psvr", "below ×1, top ×0.125") == tuning.QUIET_TREE | {
        "lease_s": 1.25,
        "forget_s": 3.125,
        "clean_s": 0.125,
        "early_renewals": 3,
    }
    assert tuning.params_of("psvr2", "below ×1, top ×0.125") == {"tell_s": 0.1, "remember_s": 1.25}
    played = {(row["series"], row["candidate"]) for row in rows(gen_tuning.RESULTS) if row["n"] == "30"}
    for system in tuning.SYSTEMS:
        assert tuning.quicker(system).items() <= tuning.candidates(system).items()
        assert {(system, label) for label in tuning.quicker(system)} <= played


def test_tuning_picks_the_cheapest_candidate_that_heals_and_delivers_like_the_defaults():
    assert tuning.choose(SCORES) == "better"
    assert tuning.choose({label: score for label, score in SCORES.items() if label != "better"}) == PUBLISHED
    assert tuning.front(SCORES) == ["quick", "better", "slow"]


def test_the_recorded_tuned_parameters_are_those_that_the_published_tuning_results_select():
    means = {}
    for row in rows(gen_tuning.RESULTS):
        if row["seeds"] == "tuning":
            means.setdefault(row["series"], {}).setdefault(row["candidate"], {})[row["metric"]] = float(
                row["mean"]
            )
    scores = {
        system: {label: tuning.score(x) for label, x in found.items()} for system, found in means.items()
    }
    assert {system: tuning.choose(scores[system]) for system in tuning.SYSTEMS} == tuning.CHOSEN
    assert not {*tuning.TUNING_SEEDS} & {*tuning.REPORTED_SEEDS}


def test_every_tuning_candidate_has_the_same_unscaled_routing_parameters():
    for label in tuning.candidates("hash"):
        params = tuning.params_of("hash", label)
        assert (params["route_metric"], params["route_table_s"]) == ("etx", 15.0)
    assert [system for system in tuning.SYSTEMS if tuning.routing(system)] == ["hash", "spine", "rb"]


def test_only_five_listed_protocols_have_tuned_timers_at_the_edge_of_the_search_grid():
    def having(*factors):
        """Return the protocols whose chosen candidate has one of these factors."""
        return {system for system, label in tuning.CHOSEN.items() if {*factors} & {*label.split(", ")}}

    assert having("below ×2", "all ×2") == {"psvr", "spine", "phoenix", "simple-routing", "aodv"}
    assert not having("top ×0.125", "top ×4", "below ×0.5", "all ×0.125")


@pytest.mark.slow
def test_the_example_sweeps_for_tuning_are_valid_and_up_to_date():
    for name, document in gen_tuning.documents().items():
        shipped = (gen_tuning.FOLDER / name).read_bytes()
        assert json.loads(shipped) == document, "python -m tools.gen_tuning"
        assert [spec.name for spec in load_sweep(shipped).protocols] == tuning.SYSTEMS


@pytest.mark.slow
def test_the_tuning_figure_shows_runs_that_do_not_heal(monkeypatch, tmp_path):
    play_one, candidates = figure.play_one, tuning.candidates
    monkeypatch.setattr(
        figure, "play_one", lambda base, parameters, engine: play_one(base, parameters, "interpreted")
    )
    monkeypatch.setattr(
        tuning,
        "candidates",
        lambda system: dict([*candidates(system).items()][:: len(candidates(system)) - 1]),
    )
    monkeypatch.setitem(figure.SCENARIO, "topology", {"kind": "ring", "n": 12})
    monkeypatch.setitem(
        figure.PLANS,
        "quick",
        figure.Plan(("psvr2", "shen", "sf", "aodv"), range(1000, 1001), range(1, 3), quicker=False),
    )
    table, picture, _ = make("tuning", "quick", tmp_path)
    means = {
        (row["series"], row["metric"]): float(row["mean"])
        for row in rows(table)
        if (row["seeds"], row["candidate"], row["n"]) == ("reported", PUBLISHED, "2")
    }
    assert {metric for system, metric in means if system == "aodv"} == {"upkeep", "upkeep_bytes", "delivered"}
    assert "recovery is not measured" in picture.read_text(encoding="utf-8")
    assert (means["sf", "healed"], means["sf", "healing_s"]) == (0, 120)
    assert ">2<" in picture.read_text(encoding="utf-8")
    assert means["shen", "healed"] == 100
    # A hello and a beacon a second, and a table every 2 s in both directions of 11 links.
    assert means["shen", "upkeep"] == pytest.approx(2 + 11 / 12, abs=0.1)


def curve(healing_s, upkeep, upkeep_bytes, healed=100, delivered=99):
    """Return a made-up tuning curve with a single point."""
    values = {"healing_s": healing_s, "upkeep": upkeep, "upkeep_bytes": upkeep_bytes, "healed": healed}
    values["delivered"] = delivered
    point = {metric: cell("", {}, metric, [x, x]) for metric, x in values.items()}
    return Curve(point, point, [point], [point])


@pytest.mark.parametrize(
    ("shen", "single_tree", "agree"),
    [
        (curve(4, 3, 50), curve(5, 1, 30), [True, False, True, False]),
        (curve(4, 3, 70), curve(2, 1, 70), [True, True, False, True]),
        (curve(3, 1, 30, healed=90), curve(5, 1, 30), [True] * 4),
        (curve(3, 1, 30, delivered=80), curve(5, 1, 30), [True] * 4),
    ],
)
def test_a_protocol_beats_psvr2_only_if_it_always_heals_as_fast_with_less_overhead(shen, single_tree, agree):
    verdicts = figure.verdicts({"psvr2": curve(4, 2, 60), "shen": shen, "single-tree": single_tree})
    assert [v.verdict == "agrees" for v in verdicts] == agree


def test_the_verdict_that_psvr2_beats_tree_protocols_also_names_treeless_protocols_that_do_better():
    verdicts = figure.verdicts({"psvr2": curve(4, 2, 60), "shen": curve(5, 3, 70), "mft": curve(1, 1, 30)})
    assert [v.verdict for v in verdicts] == ["agrees"] * 4
    assert ["fails for protocols without that tree: MFT-PubSub" in v.why for v in verdicts[2:]] == [
        True,
        True,
    ]
