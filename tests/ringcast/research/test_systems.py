"""Tests the comparison of all protocols: its sweeps, its calculations, and the results that docs/comparison.md quotes."""

import csv
from itertools import product
from statistics import fmean

import pytest

from backend import examples
from backend.settings import ROOT as REPOSITORY
from docs_site import comparison
from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.registry import PROTOCOLS
from engine.run.batch import play_one, varied
from engine.run.run import Run
from engine.run.views import believes_root
from engine.scenario.scenario import load_scenario
from engine.sweeps import Folder
from ringcast.research import lora_comparison as lora
from ringcast.research import system_sweeps
from ringcast.research.common_scenario import BASE
from ringcast.research.figures import psvr_8, systems, systems_claims, systems_plot
from ringcast.research.figures.result import standings_by_delivery
from ringcast.research.figures.systems_runs import COLUMNS, Point, Runs, has_access_links, points, sweep
from ringcast.research.system_sweeps import (
    CLIENTS_WALK,
    FILTERED,
    FIRST,
    LARGE,
    LATTICE,
    LOSSY,
    RATES,
    RATES_PER_S,
    ROOT,
    SETTINGS,
    WEAK,
)
from ringcast.research.tuning import SYSTEMS, TUNED, TUNING_SEEDS
from tests.ringcast.research.published_figures import cells_of
from tools import gen_sweep_cards

with (REPOSITORY / "docs" / "figures" / "systems.csv").open(encoding="utf-8") as table:
    PUBLISHED = {tuple(row.values())[:5]: row for row in csv.DictReader(table)}
PAGE = " ".join((REPOSITORY / "docs" / "comparison.md").read_text("utf-8").split())


def mean(system, metric, file=FIRST, variant="default", rate=""):
    """Return the published mean of a metric. A protocol without tuned parameters has only the default variant."""
    variant = variant if TUNED[system] else "default"
    return float(PUBLISHED[system, file, variant, str(rate), metric]["mean"])


@pytest.mark.parametrize("file", SETTINGS)
def test_the_comparison_sweeps_are_up_to_date_and_avoid_the_tuning_seeds(file):
    assert examples.document(file) == system_sweeps.document(file), (
        "ringcast study systems-sweeps --out examples/sweeps"
    )
    seeds = {sweep(file).seed(run) for run in range(sweep(file).repetitions)}
    assert len(seeds) >= 30
    assert seeds.isdisjoint(TUNING_SEEDS)


@pytest.mark.slow
@pytest.mark.parametrize("system", [s for s in SYSTEMS if "tree" in PROTOCOLS[s].overlays] + ["hash", "rb"])
def test_the_root_failure_sweep_kills_the_actual_root_or_rendezvous_node_of_each_protocol(system):
    document = sweep(ROOT).document(points(ROOT)[Point(ROOT, system, "default")] * sweep(ROOT).repetitions)
    early = {"workload.subscribe_s": 12, "events.0.t": 15}
    run = Run(
        load_scenario(varied(document, early | ({"protocol.params.copies": 0} if system == "hash" else {})))
    )
    run.advance(14.9)
    if system in ("hash", "rb"):
        records = getattr(run.simulation.sim.st, run.protocol.layers[-1].key).who
        roots = [v for v, row in enumerate(records) if set(row) != {NONE}]
    else:
        roots = [v for v in range(36) if believes_root(run.simulation, v)]
    run.advance(15)
    assert [v for v, alive in enumerate(run.simulation.sim.alive) if not alive] == roots


def test_the_break_even_rate_is_where_a_protocol_sends_as_many_bytes_as_flooding():
    def rows(upkeep_per_s, each):
        times = {"warmup_s": 30, "end_s": 40}
        return [
            {"bytes_for.upkeep": 10 * u, "bytes_for.publications": 2 * b, "publications": 2, **times}
            for u, b in zip(upkeep_per_s, each, strict=True)
        ]

    runs = Runs()
    flooding, thrifty, idle, wasteful = (
        Point(FIRST, name, "default") for name in ("flooding", "a", "b", "c")
    )
    runs.rows = {
        flooding: rows([100, 100], [50, 50]),
        thrifty: rows([150, 250], [20, 40]),
        idle: rows([10, 10], [40, 40]),
        wasteful: rows([150, 150], [60, 50]),
    }
    assert fmean(runs.break_even(thrifty, hellos=True)) == 5  # 200 + 5 · 30 = 100 + 5 · 50
    assert fmean(runs.break_even(thrifty, hellos=False)) == 10  # 200 + 10 · 30 = 10 · 50
    assert runs.break_even(idle, hellos=True) == [0, 0]
    assert runs.break_even(wasteful, hellos=True) == []


@pytest.mark.parametrize(
    ("ratio", "reach", "winner", "verdict"),
    [
        (1.0, 1.0, "PSVR", "agrees"),
        (0.93, 0.93, "PSVR (reaches 93.0 %, against 100.0 %)", "agrees"),
        (0.8, 0.8, "Flooding", "differs"),
        (0.903, 0.899, "Flooding", "differs"),
    ],
)
def test_a_cheap_protocol_wins_a_claim_only_if_it_delivers_enough(ratio, reach, winner, verdict):
    def rows(delivery_ratio, received, cost):
        costs = (
            "bytes_for.upkeep bytes_for.publications delay_s memory.structure memory.subscriptions healed_s"
        )
        counts = {"delivery_ratio": delivery_ratio, "nodes": 1, "warmup_s": 0, "end_s": 1, "publications": 1}
        counts |= {"received": received, "subscribed": 1, "expected": received / delivery_ratio}
        return [dict.fromkeys(costs.split(), cost) | counts] * 2

    runs = Runs()
    runs.rows = {
        Point(FIRST, "psvr", "default"): rows(ratio, reach, 1),
        Point(FIRST, "flooding", "default"): rows(1, 1, 2),
    }
    assert f"; bytes per publication: {winner};" in systems_claims.verdicts(runs)[0].measured
    claim = systems_claims.Better("PSVR is cheaper", FIRST, "publication", "psvr", ("flooding",))
    judged = systems_claims._better(runs, claim)
    assert judged.verdict == verdict
    assert ("against 100.0 %" in judged.measured) == (ratio < 1)


@pytest.mark.parametrize(
    ("system", "file", "starred"), [("phoenix", FIRST, True), ("phoenix", LARGE, False), ("sf", FIRST, True)]
)
def test_the_tables_the_plot_and_the_cards_star_a_protocol_only_where_it_reaches_too_few(
    system, file, starred
):
    """SF has a star only by its stored reach. Phoenix has no stored reach, so its delivery ratio decides."""
    cells = {(Point(x["sweep"], x["series"], x["parameters"]), x["metric"]): x for x in PUBLISHED.values()}
    assert comparison._name(Point(file, system, "default"), cells).endswith("*") == starred
    assert systems_plot._Cells(cells_of("systems")).star(system, file, "default") == " *" * starred
    assert (system in gen_sweep_cards._starred(file)) == starred


def test_the_figure_stores_the_reach_over_all_runs_as_a_sweep_does(monkeypatch):
    monkeypatch.setitem(SETTINGS, FIRST, SETTINGS[FIRST]._replace(columns=("delivered",)))
    runs = Runs()
    runs.rows[Point(FIRST, "sf", "default")] = [
        {"delivery_ratio": 1, "received": 10, "subscribed": 10},
        {"delivery_ratio": 0.8, "received": 20, "subscribed": 30},
        {"error": "floods without end"},
    ]
    assert {c.metric: c.mean for c in systems._cells(runs)} == pytest.approx({"delivered": 90, "reach": 75})


def test_the_protocol_comparison_refuses_the_folder_of_an_unfinished_or_different_sweep(tmp_path):
    folder = Folder(tmp_path / "results")
    folder.claim(sweep(ROOT))
    with pytest.raises(ScenarioError, match="not the results of this sweep"):
        Runs().read(ROOT, folder)
    (folder.path / "_done").touch()
    with pytest.raises(ScenarioError, match="not the results of this sweep"):
        Runs().read(FIRST, folder)


def test_the_comparison_plot_marks_the_assumptions_that_protocol_profiles_declare():
    assumed = " ".join(text for name in SYSTEMS for text in PROTOCOLS[name].profile.assumes)
    assert [words for words in systems_plot.GIVEN if words not in assumed] == []
    assert [name for name in SYSTEMS if "ROUTES" in systems_plot.given(name)] == [
        name for name in SYSTEMS if PROTOCOLS[name].has_far_messages
    ]
    assert "only on a lattice" in systems_plot.given("hash")


@pytest.mark.slow
def test_the_comparison_marks_the_protocols_whose_client_links_are_lossless():
    marked = {(file, system) for file in SETTINGS for system in SYSTEMS if has_access_links(file, system)}
    assert marked == {(LATTICE, "hash"), (LATTICE, "spine"), (LATTICE, "rb")}
    publications = [{"t": 45 + k / 4, "do": "publish", "node": "c0", "channel": "a"} for k in range(20)]
    document = {
        "version": 1,
        "topology": {"kind": "explicit", "nodes": [{"id": "0"}], "links": []},
        "clients": {"count": 2},
        "radio": {"kind": "ideal", "loss": 0.4},
        "events": [{"t": 0, "do": "subscribe", "node": "c1", "channel": "a"}, *publications],
        "duration_s": 52,
    }
    rows = {
        name: play_one(document, {"protocol": {"name": name}}, "interpreted", judged=False)
        for name in ("hash", "spine", "sb", "mft")
    }
    assert [name for name, row in rows.items() if row["received"] == 20] == ["hash", "spine"]


@pytest.mark.slow
def test_the_example_sweep_reproduces_the_published_cost_of_flooding():
    grid = sweep(FIRST)
    first = points(FIRST)[Point(FIRST, "flooding", "default")] * grid.repetitions
    rows = [play_one(grid.base, grid.run(first + k), "interpreted", judged=False) for k in range(30)]
    each = fmean(row["bytes_for.publications"] / row["publications"] for row in rows)
    assert each == pytest.approx(mean("flooding", "publication"), rel=1e-5)


def files_of(system):
    """Return the names of the sweeps that have published results for this protocol."""
    return [file for file in SETTINGS if (system, file, "default", "", "delivered") in PUBLISHED]


@pytest.mark.parametrize(
    ("words", "cell"),
    [
        ("It delivers {:.0f} % at 30 % loss", ("mpl", "delivered", LOSSY)),
        ("where flooding delivers {:.0f} %", ("flooding", "delivered", LOSSY)),
        ("A publication takes {:,.0f} bytes and", ("mpl", "publication")),
        ("bytes and {:.0f} ms", ("mpl", "delay_ms")),
        ("up to {:.1f} publications per second", ("mft", "break_even_bare")),
        ("A publication takes {:,.0f} bytes.", ("flooding", "publication")),
        ("or more, and a publication takes {:.0f} bytes", ("mft", "publication")),
        ("It recovers in {:.1f} s, and a", ("single-tree", "healed_s", FIRST, "tuned")),
        ("s, and a publication takes {:.0f} bytes", ("single-tree", "publication", FIRST, "tuned")),
        ("It delivers {:.1f} %, and 84", ("single-tree", "delivered", FIRST, "tuned")),
        ("%, and {:.0f} % when the root fails", ("single-tree", "delivered", ROOT, "tuned")),
        ("numbers per node, and delivers {:.0f} %", ("hash", "delivered", LATTICE)),
        ("It recovers in {:.1f} s, and delivers", ("psvr2", "healed_s")),
        ("and delivers {:.0f} % when the root fails", ("psvr2", "delivered", ROOT)),
        ("A publication takes {:.0f} bytes.", ("psvr2", "publication")),
        ("It stores {:.0f} numbers per node", ("hash", "memory", LATTICE)),
        ("It delivers {:.0f} % with half", ("phoenix", "delivered", CLIENTS_WALK)),
        ("{:.0f} % when the leader fails", ("phoenix", "delivered", ROOT)),
        ("PSVR 2 breaks even at {:.1f}", ("psvr2", "break_even_bare")),
        ("tuned Shen at {:.1f}", ("shen", "break_even_bare", FIRST, "tuned")),
        ("the tuned single tree at {:.1f}", ("single-tree", "break_even_bare", FIRST, "tuned")),
        ("tuned PSVR at {:.1f}", ("psvr", "break_even_bare", FIRST, "tuned")),
        ("and MFT-PubSub at {:.1f}", ("mft", "break_even_bare")),
    ],
)
def test_the_manuals_comparison_quotes_the_published_results(words, cell):
    assert words.format(mean(*cell)) in PAGE


@pytest.mark.parametrize(("system", "least"), [("flooding", 99.2), ("mft", 99.4)])
def test_flooding_and_mft_deliver_over_99_percent_in_every_setting_without_uniform_loss(system, least):
    cells = product((file for file in files_of(system) if file != LOSSY), ("default", "tuned"))
    assert min(mean(system, "delivered", *cell) for cell in cells) >= least
    assert f"{least} % or more" in PAGE


def test_mpl_delivers_everything_but_sends_more_than_flooding_at_a_high_rate():
    assert min(mean("mpl", "delivered", file) for file in files_of("mpl")) >= 99.95
    mpl, flooding = (mean(system, "total", RATES, rate=1.2) for system in ("mpl", "flooding"))
    assert mpl > flooding


def test_sb_recovers_more_slowly_than_psvr2():
    assert mean("sb", "healed_s") > mean("psvr2", "healed_s")


def test_the_published_comparison_has_five_protocols_above_40_percent_delivery_on_lossy_links():
    found = {system for system in SYSTEMS if mean(system, "delivered", LOSSY) > 40}
    assert found == {"mpl", "psvr2", "mft", "flooding", "aodv"}


@pytest.mark.parametrize("system", ["psvr", "ringps"])
def test_link_selection_gives_the_rings_the_deliveries_of_perfect_links(system):
    assert mean(system, "delivered", WEAK) < 50
    assert mean(system, "delivered", FILTERED) == pytest.approx(mean(system, "delivered"), abs=2)


def test_the_manual_states_the_rate_above_which_the_single_tree_sends_less_than_psvr2():
    extra, saved = (
        mean("single-tree", metric, variant="tuned") - mean("psvr2", metric)
        for metric in ("upkeep", "publication")
    )
    assert f"fewer bytes than PSVR 2 above {36 * extra / -saved:.1f} publications" in PAGE
    assert mean("psvr2", "break_even") < mean("single-tree", "break_even", variant="tuned") < 1
    assert mean("psvr2", "break_even") < mean("psvr2", "break_even_bare"), "the plot shows lower rates"


@pytest.mark.parametrize("tree", ["single-tree", "shen"])
def test_a_published_break_even_rate_is_the_overhead_divided_by_the_saving(tree):
    saved = mean("flooding", "publication") - mean(tree, "publication", variant="tuned")
    rate = 36 * mean(tree, "upkeep", variant="tuned") / saved
    assert rate == pytest.approx(mean(tree, "break_even_bare", variant="tuned"), rel=1e-4)


def test_mft_sends_less_than_flooding_and_psvr2_at_every_rate():
    for other, metric in product(("flooding", "psvr2"), ("upkeep", "publication")):
        assert mean("mft", metric) < mean(other, metric)


def test_mft_sends_more_than_flooding_on_weak_links():
    assert mean("mft", "total", FILTERED) > mean("flooding", "total", FILTERED)
    assert min(mean("mft", "delivered", WEAK, variant) for variant in ("default", "tuned")) >= 99.4


def test_the_two_sweeps_on_weak_links_differ_only_in_link_selection():
    selected, unselected = (examples.document(file) for file in (FILTERED, WEAK))
    assert unselected["base"] == selected["base"] | {"link_selection": "off"}
    assert unselected["axes"] == selected["axes"]


def test_the_comparisons_delivery_percentage_does_not_count_buffered_deliveries_twice():
    """Deliveries that are stored for later (`kept`) are already part of `expected`."""
    delivered = COLUMNS["delivered"].value
    assert delivered({"delivery_ratio": 0.6, "expected": 10, "kept": 2}) == pytest.approx(60)
    assert delivered({"delivery_ratio": 0.0, "expected": 2, "kept": 2}) == 0
    assert delivered({"delivery_ratio": None, "expected": 0, "kept": 0}) is None


def test_total_bytes_grow_linearly_with_the_publication_rate_except_for_aodv_and_mpl():
    off = dict.fromkeys(SYSTEMS, 0.0)
    for system, rate in product(SYSTEMS, RATES_PER_S):
        per_s = mean("flooding", "publications_per_s", RATES, rate=rate)
        line = mean(system, "upkeep") + per_s * mean(system, "publication") / 36
        off[system] = max(off[system], abs(mean(system, "total", RATES, rate=rate) / line - 1))
    assert min(off.pop("aodv"), off.pop("mpl")) > 0.4
    assert {system for system, error in off.items() if error > 0.04} == {"ringps"}
    assert off["ringps"] == pytest.approx(0.049, abs=0.0005)
    assert f"are within {100 * max(off.values()):.1f} % of this model, except for AODV and MPL" in PAGE


def test_protocols_without_a_fixed_overhead_get_no_break_even_rate():
    runs = Runs()
    row = {"bytes_for.upkeep": 0, "warmup_s": 0, "end_s": 1, "publications": 1}
    for system, cost in {"flooding": 50, "aodv": 20, "mpl": 20, "shen": 20}.items():
        runs.rows[Point(FIRST, system, "default")] = [row | {"bytes_for.publications": cost}] * 2
    assert {c.series for c in systems._break_even(runs)} == {"shen"}


def test_every_comparison_leaves_the_start_up_out_of_its_costs():
    for scenario in (BASE, psvr_8.document(psvr_8.PLANS["full"]), *(sweep(file).base for file in SETTINGS)):
        assert scenario["warmup_s"] == scenario["workload"]["start_s"]


ON_LORA = {
    (row["series"], row["parameters"], row["metric"]): float(row["mean"])
    for row in csv.DictReader(lora.DATA.read_text("utf-8").splitlines())
}
MANAGED = ("managed-flooding", "default")


def test_the_manual_quotes_the_published_results_on_lora():
    assert examples.document(lora.FILE) == lora.document(), "ringcast study systems-sweeps"
    quotes = {
        "Its delay is {delay_s:.0f} s": ("mpl", "tuned"),
        "It delivers {delivered:.0f} %, and a publication takes {air_time_s:.1f} s": ("mpl", "tuned"),
    }
    for words, variant in quotes.items():
        assert words.format(**{metric: ON_LORA[*variant, metric] for metric in lora.METRICS}) in PAGE
    for metric in ("air_time_s", "delivered"):
        assert min(lora.VARIANTS, key=lambda variant: ON_LORA[*variant, metric]) == MANAGED
    standings = standings_by_delivery({variant: ON_LORA[*variant, "delivered"] for variant in lora.VARIANTS})
    ranked = [variant for variant, standing in standings.items() if not standing["is_starred"]]
    assert min(ranked, key=lambda variant: ON_LORA[*variant, "air_time_s"]) == ("mpl", "tuned")
