"""Tests the figures and the benchmark that use a lossy radio model: their networks, reproducibility and verdicts."""

import csv
import json
import re
from dataclasses import replace
from itertools import pairwise, product
from pathlib import Path
from statistics import fmean

import networkx as nx
import pytest

from engine.run.batch import varied
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.cli import main as ringcast
from ringcast.research.bench import main as bench
from ringcast.research.bench import radio
from ringcast.research.figures import make, psvr2, psvr_8, psvr_8_claims, psvr_11
from ringcast.research.figures.radio_runs import (
    connected,
    connected_networks,
    delivery_columns,
    network_of,
)
from ringcast.research.figures.result import Cell, FigureResult, cell

SMALL_8 = psvr_8.Plan((140.0, 100.0), 2, 60.0, 100.0)
SMALL_11 = psvr_11.Plan(2, 900.0, (6, 10), (6, 10), 3200.0, 400.0, 300.0, (0.0,), 10, 2)


@pytest.fixture
def small(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the figures simulate even less than at the scale `quick`."""
    monkeypatch.setitem(psvr_8.PLANS, "quick", SMALL_8._replace(sides=(100.0,)))
    monkeypatch.setitem(psvr_11.PLANS, "quick", SMALL_11)
    monkeypatch.setitem(psvr2.PLANS, "quick", SMALL_8)
    monkeypatch.setattr(psvr_8, "NODES", 25)


def rows(path: Path) -> list[dict[str, str]]:
    with path.open(encoding="utf-8") as file:
        return list(csv.DictReader(file))


@pytest.mark.long
@pytest.mark.usefixtures("small")
@pytest.mark.parametrize("name", ["psvr-8", "psvr-11", "psvr2"])
def test_a_figure_with_a_lossy_radio_is_reproducible_byte_for_byte(name: str, tmp_path: Path) -> None:
    shares: list[float] = []
    first = make(name, "quick", tmp_path / "a", shares.append)
    again = make(name, "quick", tmp_path / "b")
    assert [path.name for path in first] == [f"{name}.csv", f"{name}.svg", f"{name}.verdict.json"]
    for one, other in zip(first, again, strict=True):
        assert one.read_bytes() == other.read_bytes()
    assert shares == sorted(shares)
    assert 0 < shares[-1] <= 1
    verdicts = json.loads(first[-1].read_text(encoding="utf-8"))
    assert {v["verdict"] for v in verdicts} <= {"agrees", "differs", "undetermined", "finding"}
    for row in rows(first[0]):
        if row["metric"] == "ratio":
            assert 0 <= float(row["mean"]) <= 1, row
    found = {row["series"] for row in rows(first[0])}
    if name == "psvr-8":
        assert found == {
            "network",
            "network, IEEE 802.15.4",
            *psvr_8.SERIES,
            *(f"PSVR - Shen, {setting}" for setting in psvr_8.SETTINGS),
        }
    elif name == "psvr2":
        assert {f"{title}{suffix}" for title in psvr2.PROTOCOLS for suffix in psvr2.RADIOS} < found
        assert {row["metric"] for row in rows(first[0])} == {
            *psvr2.METRICS,
            "healed_corruption",
            "difference",
        }
    else:
        assert {
            *psvr_11.DRAWS,
            "connected, PSVR 2",
            "by power",
            "interference",
            "6 nodes, long run",
            "10 nodes, long run",
        } < found


def figure(name: str, folder: Path, *keys: str) -> dict[tuple[str, ...], float]:
    """Run `ringcast figure`, and return the means in its CSV file, indexed by these columns."""
    assert ringcast(["figure", name, "--out", str(folder)]) == 0
    return {tuple(row[key] for key in keys): float(row["mean"]) for row in rows(folder / f"{name}.csv")}


@pytest.mark.long
@pytest.mark.usefixtures("small")
def test_psvr_figure_11_has_the_delivery_ratios_and_depths_of_single_interpreted_runs(tmp_path: Path) -> None:
    means = figure("psvr-11", tmp_path, "series", "nodes", "tx_dbm", "metric")
    seeds = connected_networks(psvr_11.document(10, SMALL_11.test_s), SMALL_11.tests)
    for tx_dbm in (0, -10):
        ratios, radii = [], []
        for seed in seeds:
            scenario = load_scenario(psvr_11.document(10, SMALL_11.test_s, tx_dbm) | {"seed": seed})
            run = Run(scenario, engine="interpreted", drawn=False)
            run.advance(SMALL_11.test_s)
            delivered = sum(len(p.expected & p.delivered.keys()) for p in run.publications)
            ratios.append(delivered / sum(len(p.expected) for p in run.publications))
            radii.append(nx.radius(nx.Graph(run.network.links)))
        assert means["by power", "10", str(tx_dbm), "ratio"] == pytest.approx(fmean(ratios), abs=1e-5)
        assert means["by power", "10", str(tx_dbm), "depth"] == fmean(radii)
    assert means["connected", "10", "-10", "ratio"] == means["by power", "10", "-10", "ratio"]
    # An episode loses at least 30 % of all frames, and PSVR does not retransmit.
    assert means["episodes, during - before", "", "", "change"] < -0.2
    assert means["episodes, after - during", "", "", "change"] > 0.2
    assert "10 nodes" in (tmp_path / "psvr-11.svg").read_text("utf-8")


@pytest.mark.long
@pytest.mark.usefixtures("small")
def test_the_figure_of_psvr2_has_the_known_costs_of_flooding_and_the_differences_to_shen(
    tmp_path: Path,
) -> None:
    means = figure("psvr2", tmp_path, "series", "side_m", "metric")
    for side, suffix in product(("140", "100"), ("", ", slow fading")):
        # Flooding's only control messages are the hellos, one every 2 s.
        assert means[f"flooding{suffix}", side, "upkeep"] == pytest.approx(0.5, abs=0.01)
        assert means[f"flooding{suffix}", side, "messages"] > means[f"Shen{suffix}", side, "messages"]
        for rival in ("Shen", "Shen, same tree"):
            difference = means[f"PSVR 2{suffix}", side, "ratio"] - means[rival + suffix, side, "ratio"]
            paired = means[f"PSVR 2 - {rival}{suffix}", side, "difference"]
            assert paired == pytest.approx(difference, abs=1e-5)
        # A failure is noticed 3.2 s after the last hello, and the hellos are about 1 s apart.
        assert 2 < means["PSVR 2", side, "healed_failure"] < means["PSVR", side, "healed_failure"]
    picture = (tmp_path / "psvr2.svg").read_text("utf-8")
    assert all(title in picture for title in (*psvr2.PROTOCOLS, *psvr2.METRICS.values()))


@pytest.mark.slow
def test_psvr_figure_8_has_more_links_in_smaller_areas_and_runs_psvr_and_shen_on_the_same_network() -> None:
    base = psvr_8.document(psvr_8.PLANS["full"])
    networks = [
        network_of(varied(base, {"topology.side_m": side, "seed": 1})) for side in (200.0, 140.0, 100.0)
    ]
    links = [len(network.links) for network in networks]
    assert links == sorted(set(links))
    for series in ("PSVR", "Shen"):
        changes = psvr_8.SETTINGS[psvr_8_claims.FAST][series]
        run = Run(load_scenario(varied(base, {"seed": 1, **changes})), drawn=False)
        assert run.protocol.title == series
        assert run.network.links == list(networks[0].links)
        assert "tree" in run.layers


@pytest.mark.slow
@pytest.mark.parametrize("side", [200.0, 100.0])
def test_both_radio_models_of_psvr_figure_8_give_the_same_mean_degree(side):
    square = varied(psvr_8.document(psvr_8.PLANS["full"]), {"topology.side_m": side})
    simple, standard = (
        sum(psvr_8.mean_degree(network_of(varied(square, radio | {"seed": seed}))) for seed in range(3))
        for radio in ({}, psvr_8.STANDARD)
    )
    assert standard == pytest.approx(simple, rel=0.03)


@pytest.mark.slow
def test_a_figure_uses_the_first_seeds_that_give_connected_networks() -> None:
    base = psvr_11.document(10, 700.0)
    any_link, good = (list(connected_networks(base, 3, least)) for least in psvr_11.DRAWS.values())
    networks = [network_of(varied(base, {"seed": seed})) for seed in range(any_link[-1] + 1)]
    assert [k for k, network in enumerate(networks) if len(network.components()) == 1] == any_link
    assert all(connected(network_of(varied(base, {"seed": seed})), 0.95) for seed in good)
    assert good[-1] > any_link[-1]


@pytest.mark.long
def test_delivery_falls_during_episodes_of_interference_and_recovers_afterwards() -> None:
    plan = SMALL_11
    spells = psvr_11.episodes(plan)
    assert spells
    assert spells == psvr_11.episodes(plan)
    assert all(0.3 <= e.loss <= 0.8 and e.start < e.end for e in spells)
    assert all(a.end < b.start for a, b in pairwise(spells))
    seed = next(iter(connected_networks(psvr_11.document(10, plan.long_s), 1, 0.95)))
    publications = psvr_11.long_run(10, seed, plan)
    during = [x for e in spells for x in psvr_11.shares(publications, e.start, e.end)]
    calm = psvr_11.shares(publications, psvr_11.SETUP_S, spells[0].start)
    after = psvr_11.shares(publications, spells[-1].end + psvr_11.RECOVERY_S, plan.long_s)
    assert sum(during) / len(during) < sum(calm) / len(calm) - 0.2
    assert sum(after) / len(after) > sum(during) / len(during) + 0.2


@pytest.mark.slow
def test_delivery_ratios_are_computed_for_each_publication_in_a_time_window() -> None:
    run = Run(load_scenario(psvr_11.document(5, 900.0, 0.0)), drawn=False)
    run.advance(900.0)
    shares = psvr_11.shares(run.publications, 600.0, 900.0)
    assert len(shares) == sum(1 for p in run.publications if p.expected) > 5
    assert all(p.t >= psvr_11.SETUP_S for p in run.publications)
    assert psvr_11.shares(run.publications, 0.0, 600.0) == []
    first = next(p for p in run.publications if p.expected)
    assert psvr_11.shares([replace(first, expected={1, 2, 3, 4}, delivered={1: (0.0, 1)})], 600.0, 900.0) == [
        0.25
    ]


def test_a_figure_fails_if_one_of_its_scenarios_is_invalid() -> None:
    with pytest.raises(AssertionError, match=r"topology\.n"):
        delivery_columns(psvr_11.document(5, 700.0), [{"seed": 1, "topology.n": 100_000}])


@pytest.mark.slow
def test_a_figure_fails_if_a_run_is_too_short_to_measure_delivery() -> None:
    with pytest.raises(AssertionError, match="too short"):
        delivery_columns(psvr_11.document(5, 661.0), [{"seed": 1}])


def test_confidence_intervals_of_small_samples_use_students_t_distribution() -> None:
    found = cell("x", {"n": 1}, "m", [1.0, 2.0, 3.0, 4.0])
    assert found.half == pytest.approx(3.182446 * 1.290994 / 2, rel=1e-6)
    assert cell("x", {}, "m", [1.0, 2.0]).half == pytest.approx(12.706205 * 0.5, rel=1e-6)
    assert cell("x", {}, "m", [0.0, 1.0] * 100).half == pytest.approx(0.0699, abs=1e-4)


@pytest.mark.parametrize("setting", psvr_8.SETTINGS)
def test_the_scenarios_for_psvr_and_shen_differ_only_in_the_top_layer(setting: str) -> None:
    """They also set the link thresholds themselves, so that automatic link selection cannot change a result."""
    base = psvr_8.document(psvr_8.PLANS["full"])
    psvr, shen = (varied(base, changes) for changes in psvr_8.SETTINGS[setting].values())
    ours, theirs = (dict(document.pop("protocol")["params"]) for document in (psvr, shen))
    assert ours.pop("lease_s") == theirs.pop("exchange_s")
    assert ours.pop("number_s") == ours["beacon_s"]
    assert (psvr, ours) == (shen, theirs)
    assert ours["quality_in"] > 0


def words_8(apart: dict[str, float], hops: float = -1.0) -> list[str]:
    """Return Fig. 8's verdicts if PSVR delivers `apart[setting]` less than Shen, and its routes are `hops` longer."""
    axes = {"side_m": 1.0, "degree": 8.0}
    cells = [cell("network", axes, "tree_depth", [3.0, 3.0])]
    for name, metric in product(psvr_8.SERIES, ("ratio", "hops", "upkeep", "wrong_ring")):
        cells.append(cell(name, axes, metric, [1.0, 1.0]))
    for setting in psvr_8.SETTINGS:
        cells.append(cell(f"PSVR - Shen, {setting}", axes, "difference", [-apart.get(setting, 0.01)] * 2))
        cells.append(cell(f"PSVR - Shen, {setting}", axes, "hops_difference", [hops, hops]))
    return [v.verdict for v in psvr_8_claims.verdicts(cells)][:5]


def test_the_claim_that_psvr_delivers_as_much_as_shen_fails_if_their_delivery_ratios_differ() -> None:
    assert words_8({}) == ["agrees"] * 5
    assert words_8(dict.fromkeys(psvr_8.SETTINGS, 0.06)) == ["differs"] * 5
    assert words_8({}, hops=0.5) == ["agrees"] * 2 + ["differs"] + ["agrees"] * 2
    deciding = ["repair every 10 s", "fading of 3 dB", "one subscriber, every 10 s"]
    for k, setting in enumerate(deciding):
        assert words_8({setting: 0.2}) == ["undetermined" if i == k else "agrees" for i in range(5)]
    assert words_8({"at most 3 neighbours": 0.2}) == ["agrees"] * 3 + ["differs", "agrees"]


def cells_of_psvr2(apart: float, healed_s: float, upkeep: float) -> list[Cell]:
    """Return made-up results in which PSVR 2 delivers `apart` less than Shen, with this healing time and overhead."""
    cells = []
    for suffix in psvr2.RADIOS:
        cells += [cell(f"{x}{suffix}", {"degree": 9.0}, "ratio", [0.9, 0.91]) for x in psvr2.PROTOCOLS]
        cells.append(
            cell(f"PSVR 2 - {psvr2.QUIET_SHEN}{suffix}", {"degree": 9.0}, "difference", [-apart, -apart])
        )
    rivals = [
        ("PSVR", 40.0, 4.0),
        (psvr2.QUICK_PSVR, 20.0, 3.0),
        (psvr2.QUIET_SHEN, 5.0, 2.5),
        (psvr2.SLOW_SHEN, 7.0, 2.0),
    ]
    for title, seconds, sent in (("PSVR 2", healed_s, upkeep), *rivals):
        for metric, x in (("healed_failure", seconds), ("healed_corruption", seconds), ("upkeep", sent)):
            cells += [cell(title + suffix, {"degree": 9.0}, metric, [x, x]) for suffix in psvr2.RADIOS]
    return cells


def test_the_six_claims_about_psvr2_are_confirmed_by_good_results_and_rejected_by_bad_results() -> None:
    good, bad = cells_of_psvr2(0.02, 5.0, 2.4), cells_of_psvr2(0.1, 15.0, 2.9)
    assert [v.verdict for v in psvr2._verdicts(good)] == ["agrees"] * 4 + ["finding"] * 2
    assert [v.verdict for v in psvr2._verdicts(bad)] == ["differs"] * 6
    slightly_more = cells_of_psvr2(0.02, 5.0, 2.51)
    assert [v.verdict for v in psvr2._verdicts(slightly_more)][4:] == ["differs", "differs"]


def cells_11(small: float, large: float, during: float) -> list[Cell]:
    """Return made-up results for Fig. 11: delivery ratios of 10 and 50 nodes, and their change during interference."""
    cells = []
    for kind in psvr_11.DRAWS:
        for n, mean in ((10, small), (50, large)):
            axes: dict[str, float] = {"nodes": n, "tx_dbm": -10.0}
            cells.append(cell(kind, axes, "ratio", [mean, mean + 0.01, mean - 0.01], box=True))
    for metric, x in (("ratio", large), ("depth", 3.0)):
        cells.append(cell("by power", {"nodes": 50, "tx_dbm": -5.0}, metric, [x, x]))
    for name, x in (("during - before", during), ("after - during", -during), ("after - before", 0.0)):
        cells.append(cell(f"episodes, {name}", {}, "change", [x, x + 0.01, x - 0.01]))
    return cells


def test_the_psvr_papers_testbed_claims_hold_or_fail_according_to_the_delivery_ratios() -> None:
    def words(small: float, large: float, during: float) -> list[str]:
        """Return the verdicts for the made-up results of `cells_11`."""
        return [v.verdict for v in psvr_11._verdicts(cells_11(small, large, during))]

    assert words(0.88, 0.82, -0.5) == ["agrees"] * 3
    assert words(0.82, 0.88, -0.5) == ["agrees", "differs", "agrees"]
    assert words(0.98, 0.92, 0.1) == ["differs", "agrees", "differs"]
    assert words(0.9, 0.89, 0.0) == ["undetermined"] * 3


def test_psvr_testbed_claims_are_undetermined_if_they_depend_on_node_choice_or_transmit_power() -> None:
    cells = cells_11(0.88, 0.82, -0.5)
    other_power = [
        replace(c, mean=0.99) if (c.series, c.metric) == ("by power", "ratio") else c for c in cells
    ]
    other_nodes = [replace(c, mean=0.99) if c.series == "well connected" else c for c in cells]
    assert [v.verdict for v in psvr_11._verdicts(other_power)][:2] == ["undetermined", "agrees"]
    assert [v.verdict for v in psvr_11._verdicts(other_nodes)][:2] == ["undetermined"] * 2


def test_a_small_rise_in_delivery_after_interference_does_not_count_as_recovery():
    cells = [c for c in cells_11(0.88, 0.82, -0.5) if c.metric != "change"]
    for name, x in (("during - before", -0.5), ("after - during", 0.1), ("after - before", -0.4)):
        cells.append(cell(f"episodes, {name}", {}, "change", [x, x]))
    assert psvr_11._verdicts(cells)[-1].verdict == "differs"


def test_a_figures_csv_file_has_the_confidence_interval_of_a_small_sample(tmp_path: Path) -> None:
    cells = [cell("x", {"n": 1}, "m", [1.0, 2.0])]
    written = FigureResult(cells, [], lambda figure, drawn: None).write(tmp_path, "f")
    (row,) = rows(written[0])
    assert float(row["ci95_low"]) == pytest.approx(1.5 - 6.353, abs=1e-3)


@pytest.mark.slow
def test_the_radio_benchmark_has_a_row_for_every_engine_and_power(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    assert bench(["radio", "--quick", "--stretch", "5", "--write", str(tmp_path)]) == 0
    table = re.findall(
        r"^\| +(-?\d+) +\| +(\d+) +\| (\S+) +\| +([\d,]+) +\|", capsys.readouterr().out, re.MULTILINE
    )
    assert [(power, name, seconds) for power, _, name, seconds in table] == [
        ("0", "**compiled**", "120"),
        ("0", "interpreted", "5"),
        ("-10", "**compiled**", "120"),
        ("-10", "interpreted", "5"),
    ]
    assert int(table[0][1]) > int(table[2][1])
    assert (tmp_path / radio.CSV).read_text("utf-8").count(",compiled,") == 2


@pytest.mark.slow
def test_the_radio_benchmark_fails_if_the_digests_of_the_engines_differ(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    begin = radio.start
    monkeypatch.setattr(radio, "SEED", 1)

    def other(power: float, engine: str) -> Run:
        """Set up a run, but with a different seed for the interpreted engine."""
        if engine == "interpreted":
            monkeypatch.setattr(radio, "SEED", 2)
        return begin(power, engine)

    monkeypatch.setattr(radio, "start", other)
    with pytest.raises(RuntimeError, match="at 0 dBm the interpreted engine ends with"):
        radio.measure_one(0.0, 3.0, 0.0, lambda what: None)
