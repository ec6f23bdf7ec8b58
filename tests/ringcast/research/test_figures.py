"""Tests that the papers' figures are written reproducibly as three files, and that their verdicts follow the results."""

import csv
import json
import re
from collections.abc import Callable
from itertools import product
from pathlib import Path

import pytest

from backend import examples
from engine import ENGINE_VERSION
from engine.run.batch import run_batch
from engine.sweeps import Folder, Plan, load_sweep
from ringcast.cli import main
from ringcast.research.figures import (
    FIGURES,
    parallel,
    psvr_7,
    psvr_8,
    psvr_9,
    psvr_10,
    psvr_channels,
    psvr_joining,
    psvr_stabilisation,
    ringps_flooding,
    ringps_radio,
    routes,
    systems,
    systems_runs,
)
from ringcast.research.figures.result import Cell, Verdict, cell
from spark_batch.executor.chunks import play_runs, to_parquet
from tests.engine.support import long_unless

BY_THEMSELVES = ("psvr-8", "psvr-11", "psvr2", "tuning", "hash-", "spine-", "mft-")  # other files test these
DEAR = ("psvr-10", "psvr-joining", "psvr-channels", "ringps-flooding")
PUBLISHED = Path(__file__).parents[3] / "docs" / "figures"
TOO_FEW_NETWORKS = {
    "psvr-joining": [0],
    "psvr-stabilisation": [0],
    "psvr-9": [1],
    "psvr-10": [2],
    "ringps-flooding": [0, 3],
}
"""By figure: the claims that only the published samples decide. All others have their published verdicts here too."""


@pytest.fixture
def small(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the figures use even fewer networks than at the scale `quick`."""
    monkeypatch.setitem(psvr_7.SIZES, "quick", (50,))
    monkeypatch.setitem(psvr_channels.NETWORKS, "quick", 2)
    monkeypatch.setattr(psvr_channels, "CHANNELS", (1, 2))
    for module in (psvr_joining, psvr_stabilisation):
        monkeypatch.setitem(module.SIZES, "quick", (10, 20))
        monkeypatch.setitem(module.RUNS, "quick", 6)
    monkeypatch.setitem(psvr_9.NETWORKS, "quick", 40)
    monkeypatch.setitem(ringps_flooding.WORKLOADS, "quick", 8)
    monkeypatch.setitem(ringps_flooding.UNTIL_S, "quick", 50.0)
    monkeypatch.setattr(systems, "SYSTEMS", {"psvr2": "PSVR 2", "flooding": "Flooding"})
    monkeypatch.setattr(ringps_flooding, "RANGES", {4: 1.0, 20: 5.0})
    monkeypatch.setattr(ringps_flooding, "COLOURS", {4: "#0072B2", 20: "#D55E00"})


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder for all tests here."""
    return tmp_path_factory.mktemp("figures")


@pytest.fixture
def made(small: None, shared: Path) -> Callable[[str], Path]:
    """Return a function that returns the folder with a figure's files, and makes the figure on first use."""

    def make(figure: str) -> Path:
        if not (shared / figure).exists():
            assert main(["figure", figure, "--out", str(shared / figure)]) == 0
        return shared / figure

    return make


@pytest.mark.slow
@pytest.mark.parametrize(
    "figure",
    [
        long_unless(name not in (*DEAR, "psvr-7"), name)
        for name in FIGURES
        if not name.startswith(BY_THEMSELVES)
    ],
)
def test_a_paper_figure_writes_identical_csv_svg_and_verdict_files_when_made_twice(
    figure: str, made: Callable[[str], Path], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    first = made(figure)
    capsys.readouterr()
    assert main(["figure", figure, "--out", str(tmp_path)]) == 0
    printed = re.findall(
        r"^(agrees|differs|undetermined|not-tested) +(.+)$", capsys.readouterr().out, re.MULTILINE
    )
    names = sorted(path.name for path in first.iterdir())
    assert names == [f"{figure}.csv", f"{figure}.svg", f"{figure}.verdict.json"]
    verdicts = json.loads((first / names[2]).read_text(encoding="utf-8"))
    assert {tuple(key for key in v if key != "cause") for v in verdicts} == {
        ("claim", "source", "measured", "verdict", "why", "whose", "engine")
    }
    assert {v["engine"] for v in verdicts} == {ENGINE_VERSION}
    assert all(ENGINE_VERSION in (first / name).read_text(encoding="utf-8") for name in names)
    assert printed == [(v["verdict"], v["claim"]) for v in verdicts]
    published = json.loads((PUBLISHED / names[2]).read_text(encoding="utf-8"))
    assert len(verdicts) == (1 if figure == "systems" else len(published))  # the others need all its sweeps
    wanted = {v["claim"]: v["verdict"] for v in published}
    deviating = {k: verdict for k, (verdict, claim) in enumerate(printed) if verdict != wanted[claim]}
    assert deviating == dict.fromkeys(TOO_FEW_NETWORKS.get(figure, []), "undetermined")
    for name in names:
        assert (first / name).read_bytes() == (tmp_path / name).read_bytes()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("figure", "metric", "low", "high"),
    [
        ("psvr-8", "ratio", 0.9, 1),
        ("psvr-10", "saved_percent", 5, 100),
        ("psvr-joining", "unfinished", 0, 0),
        ("psvr-channels", "factor", 1.6, 2.4),  # the number of channels, within the figure's tolerance
    ],
)
def test_a_dear_figure_at_its_smallest_size_has_a_plausible_maximum_and_judges_its_published_claims(
    figure: str, metric: str, low: float, high: float, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(psvr_8.PLANS, "quick", psvr_8.Plan((20.0,), 1, 60.0, 100.0))
    monkeypatch.setattr(psvr_8, "NODES", 5)
    monkeypatch.setattr(
        parallel, "run_batch", lambda *runs, **x: run_batch(*runs, **x | {"engine": "interpreted"})
    )
    monkeypatch.setattr(psvr_10, "DEGREES", (12, 30))
    monkeypatch.setitem(psvr_10.NETWORKS, "quick", 20)
    monkeypatch.setitem(psvr_joining.SIZES, "quick", (6, 12))
    monkeypatch.setitem(psvr_joining.RUNS, "quick", 2)
    monkeypatch.setitem(psvr_channels.NETWORKS, "quick", 2)
    monkeypatch.setattr(psvr_channels, "CHANNELS", (1, 2))
    monkeypatch.setattr(psvr_channels, "NODES", 10)
    assert main(["figure", figure, "--out", str(tmp_path)]) == 0
    rows = csv.DictReader((tmp_path / f"{figure}.csv").read_text("utf-8").splitlines())
    means = [float(row["mean"]) for row in rows if row["metric"] == metric]
    assert low <= max(means) <= high
    assert ENGINE_VERSION in (tmp_path / f"{figure}.svg").read_text("utf-8")
    found, published = (
        json.loads((x / f"{figure}.verdict.json").read_bytes()) for x in (tmp_path, PUBLISHED)
    )
    assert [v["claim"] for v in found] == [v["claim"] for v in published]


@pytest.mark.slow
def test_the_study_systems_makes_the_same_figure_from_the_folder_of_a_sweep(
    made: Callable[[str], Path], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    expected, document = made("systems"), examples.document(systems.FIRST)
    (axis,) = document["axes"]
    chosen = [k for k, label in enumerate(axis["labels"]) if label in systems.SYSTEMS.values()]
    axis = axis | {key: [axis[key][k] for k in chosen] for key in ("values", "labels")}
    sweep = load_sweep(document | {"axes": [axis], "repetitions": systems.QUICK_SEEDS, "method": "compiled"})
    monkeypatch.setattr(systems_runs, "sweep", lambda file: sweep)
    monkeypatch.setattr(systems, "SETTINGS", {systems.FIRST: systems.SETTINGS[systems.FIRST]})
    (folder := Folder(tmp_path / "results" / systems.FIRST)).claim(sweep)
    folder.write_plan(Plan.of(sweep.runs, sweep.runs, sweep.runs, 1))
    folder.write_chunk(0, to_parquet(play_runs(sweep, 0, sweep.runs), folder.origin))
    folder.write("_done", b"")
    assert main(["study", "systems", str(tmp_path / "results"), "--out", str(tmp_path / "out")]) == 0
    for name in ("systems.csv", "systems.svg", "systems.verdict.json"):
        assert (tmp_path / "out" / name).read_bytes() == (expected / name).read_bytes()


@pytest.mark.slow
def test_the_results_of_psvr_figure_7_match_an_independent_model(made: Callable[[str], Path]) -> None:
    with (made("psvr-7") / "psvr-7.csv").open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    assert list(rows[0]) == [
        "series",
        "nodes",
        "degree",
        "subscribers",
        "metric",
        "n",
        "mean",
        "sd",
        "ci95_low",
        "ci95_high",
        "engine",
    ]

    def mean(series: str, subscribers: int) -> float:
        found = [
            float(row["mean"])
            for row in rows
            if (row["series"], row["degree"], row["subscribers"]) == (series, "16", str(subscribers))
        ]
        assert len(found) == 1
        return found[0]

    # n = 50, degree 16, 120 networks a cell: an independent model gave 7.3, 4.8, 4.3, 0.5 and -30
    assert mean("over T_D, non-tree", 10) == pytest.approx(7.3, abs=3)
    assert mean("over T_D, all-links", 10) == pytest.approx(4.8, abs=2.5)
    assert mean("over T_S, non-tree", 5) == pytest.approx(4.3, abs=3)
    assert mean("over T_S, non-tree", 20) == pytest.approx(0.5, abs=1)
    assert mean("over T_S, non-tree", 1) < -10


@pytest.mark.slow
def test_mean_route_lengths_match_an_independent_model() -> None:
    found = routes.hops_by_degree(16, range(60))
    means = {name: sum(sum(row[name]) / 99 for row in found) / 60 for name in routes.WAYS}
    # an independent model gave 3.6, 3.9 and 4.7
    assert means == pytest.approx({"PSVR, all links": 3.6, "PSVR, non-tree": 3.9, "tree": 4.7}, abs=0.4)
    assert means["PSVR, all links"] < means["PSVR, non-tree"] < means["tree"]
    assert routes.hops_by_degree(16, [3], routes.NODES) == [{name: [99] * 100 for name in routes.WAYS}]
    assert routes.share([1, 2, 3, 4], 2, 3) == 0.5


def test_the_psvr_papers_route_length_claims_fail_if_the_results_show_no_gain_over_the_tree() -> None:
    """With made-up results in which the tree is as good as PSVR, or the gain falls with density, the verdict differs."""

    def routed(hops: float) -> list[Cell]:
        """Return made-up results in which the tree's routes have this many hops, and PSVR's routes have 4."""
        cells = []
        for name in routes.WAYS:
            for degree in psvr_9.DEGREES:
                axes: dict[str, float] = {"degree": degree, "subscribers": 1}
                short = [0.3 if name == "tree" else 0.2] * 9
                cells.append(cell(name, axes, "mean_hops", [hops if name == "tree" else 4.0] * 9))
                cells.append(cell(name, axes, "share_short", short))
            for s in psvr_9.SUBSCRIBERS:
                axes = {"degree": psvr_9.SUBSCRIBERS_DEGREE, "subscribers": s}
                cells.append(cell(name, axes, "messages", [9.0, 9.0]))
        return cells

    def words(verdicts: list[Verdict]) -> list[str]:
        return [v.verdict for v in verdicts]

    assert words(psvr_9._verdicts(routed(5.0)))[:3] == ["differs", "agrees", "differs"]
    assert words(psvr_9._verdicts(routed(4.0)))[1] == "differs"
    boxes = [
        cell(f"{kind}, ideal", {"degree": d}, "saved_percent", [-d, -d - 1.0, 1.0 - d], box=True)
        for kind in psvr_10.KINDS
        for d in psvr_10.DEGREES
    ]
    assert words(psvr_10._verdicts(boxes)) == ["differs", "differs", "not-tested"]
    with_radio = [
        cell("x, CC2420", {"degree": d}, "saved_percent", [d, d], box=True) for d in psvr_10.DEGREES
    ]
    assert words(psvr_10._verdicts(boxes + with_radio))[2] == "agrees"


@pytest.mark.parametrize(
    ("weak", "strong", "word"),
    [
        ((80, 40), (60, -5), "agrees"),
        ((80, 40), (30, 50), "undetermined"),
        ((-5, -40), (30, 50), "differs"),
    ],
)
def test_the_verdict_on_the_ringps_claim_of_fewer_messages_than_flooding_follows_the_measured_gains(
    weak, strong, word
):
    cells = []
    for fading_db, gains in ((0.4, weak), (2.0, strong)):
        for subscribers, gain in zip((1, 20), gains, strict=True):
            axes = {"in_range": 4, "subscribers": subscribers, "fading_db": fading_db}
            cells.append(cell(ringps_radio.GAIN, axes, "gain_percent", [gain, gain]))
            cells += [cell(f"{name}, lossy radio", axes, "ratio", [1, 1]) for name in ringps_radio.PROTOCOLS]
    assert ringps_radio.verdict(cells).verdict == word


@pytest.mark.parametrize(
    ("percent", "slopes", "words"),
    [
        ((5, 7), (-1, -1), ["agrees", "agrees"]),
        ((5, 12), (-1, 1), ["undetermined", "differs"]),
        ((9, 12), (1, 1), ["differs", "differs"]),
    ],
)
def test_the_verdicts_on_the_overhead_and_density_claims_of_the_psvr_paper_follow_the_measured_data(
    percent, slopes, words
):
    """`percent`: the overhead for each kind of shortcuts. `slopes`: its slope for few and many subscribers."""
    cells = []
    for way, (kind, level), s in product(
        psvr_7.WAYS, zip(psvr_7.SHORTCUTS, percent, strict=True), psvr_7.SUBSCRIBERS
    ):
        for degree in (8, 16, 44):
            axes = {"nodes": 50, "degree": degree, "subscribers": s}
            overhead = level + slopes[s > 10] * degree / 100
            cells.append(cell(f"over {way}, {kind}", axes, "gain_percent", [overhead, overhead]))
    assert [psvr_7._limit(cells).verdict, psvr_7._density(cells).verdict] == words


def test_a_box_plot_result_has_the_quantiles_of_its_sample() -> None:
    assert cell("x", {}, "m", [5.0, 1.0, 3.0, 2.0, 4.0], box=True).quantiles == pytest.approx(
        (1.2, 2, 3, 4, 4.8)
    )
    assert cell("x", {}, "m", [5.0, 1.0]).quantiles == ()


@pytest.mark.slow
def test_the_ringps_versus_flooding_figure_has_the_expected_message_rates_for_each_layer(
    made: Callable[[str], Path],
) -> None:
    with (made("ringps-flooding") / "ringps-flooding.csv").open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    rate = {row["series"]: float(row["mean"]) for row in rows if row["metric"] == "messages_per_second"}
    # 100 nodes send hello, beacon and positions about once a second; counts go up and positions down 99 links
    assert rate["neighbourhood"] == pytest.approx(100, rel=0.03)
    assert rate["tree"] == pytest.approx(100, rel=0.03)
    assert rate["ring"] == pytest.approx(298, rel=0.03)
    # a renewal of one of ten subscribers every ten seconds: RingPS takes it once around the ring
    assert rate["RingPS, renewals"] == pytest.approx(197, rel=0.1)
    assert [float(row["mean"]) for row in rows if row["series"] == "flooding"] == [100, 100]


def test_a_result_cell_has_the_mean_standard_deviation_and_confidence_interval() -> None:
    found = cell("x", {"n": 1}, "m", [1.0, 2.0, 3.0, 4.0])
    assert (found.n, found.mean) == (4, 2.5)
    assert found.sd == pytest.approx(1.290994)
    assert found.half == pytest.approx(2.054, abs=1e-3)


def test_unknown_figures_are_refused(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    with pytest.raises(SystemExit) as stop:
        main(["figure", "psvr-99", "--out", str(tmp_path)])
    assert stop.value.code == 2
    errors = capsys.readouterr().err
    assert all(name in errors for name in FIGURES)
