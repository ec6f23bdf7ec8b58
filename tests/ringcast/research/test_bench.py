"""Tests that the benchmarks print complete tables, and that the compared programs (contenders) do the same work."""

import re
import shutil
from itertools import accumulate
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock
from xml.etree import ElementTree

import pytest

from engine.run.run import Run
from engine.scenario.scenario import Scenario, load_scenario
from ringcast.cli import main as ringcast
from ringcast.research.bench import (
    engine,
    engine_report,
    kernels,
    main,
    moving,
    proof,
    report,
    steps,
    sweeps,
)
from ringcast.research.bench.contender import make
from ringcast.research.bench.race import Child, Result, check_same_work, race
from ringcast.research.bench.workload import network

GPP = shutil.which("g++") is not None
PEERS = network(100, 8, 1)
STARTS = ["interpreted", "compiled, cold", "compiled, warm"]


@pytest.fixture(scope="module")
def measured() -> engine_report.Measured:
    """Made-up results of the engine benchmark, in which the k-th contender simulates k million events a second."""
    results = [Result(name, 100, [(k * 10**6, 1.0)]) for k, name in enumerate(engine_report.TITLES, 1)]
    starts = [engine_report.Start(name, 20.0, 19.0, 300.0) for name in STARTS]
    return engine_report.Measured("X", results, True, [(10**6, 50.0)], starts, (3.0, 2.0))


def test_the_engine_benchmark_has_a_table_row_for_every_compared_program(
    measured: engine_report.Measured,
) -> None:
    text = engine_report.markdown(measured)
    rows = re.findall(r"^\| 100 +\| (.+?) +\| (\d+) ", text, re.MULTILINE)
    assert rows == [(title, str(k)) for k, title in enumerate(engine_report.TITLES.values(), 1)]
    for line in ("| 1,000,000 ", *(f"| {name} " for name in STARTS), "Machine: "):
        assert text.count(f"\n{line}") + text.startswith(line) == 1, line
    assert "**Threads**" in text
    assert "3.00 s with one thread, 2.00 s with two, × 1.50" in text
    assert "no working g++" not in text


def check_results(results: list[Result]) -> None:
    """Assert that all rates are positive, and that the programs have done the same work as the interpreted engine."""
    by_name = {r.name: r for r in results}
    for r in results:
        assert 0 < r.median_rate <= r.rate, r.name
        assert all(events > 0 for events, _ in r.slices), r.name
        assert r.peak_mb > 1, r.name
        workload = "psvr" if r.name.startswith("psvr") else "beacons"
        ours = by_name[f"{workload} interpreted"]
        is_exact = r.name not in ("simpy lean", "simpy idiomatic", "beacons plain")
        assert r.warm_events == pytest.approx(ours.warm_events, rel=0 if is_exact else 0.01), r.name
        assert r.check == by_name[ours.name + " digest" * r.name.endswith("digest")].check, r.name


@pytest.mark.slow
def test_all_benchmarked_programs_that_need_no_compiler_have_matching_event_counts_and_checksums() -> None:
    results = []
    for names in (engine.BEACONS, engine.PSVR):
        uncompiled = [name for name in names if "compiled" not in name]
        results += race(uncompiled, PEERS, programs={}, slices=2, cpu_s=0.02, on_progress=lambda text: None)
    assert len(results) == 6
    check_results(results)


@pytest.mark.long
def test_the_whole_engine_benchmark_measures_all_programs_and_they_do_the_same_work(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    markdown = Mock(wraps=engine.markdown)
    monkeypatch.setattr(engine, "markdown", markdown)
    assert ringcast(["bench", "engine", "--quick", "--write", str(tmp_path)]) == 0
    (found,) = markdown.call_args.args
    assert {r.name for r in found.results} == {name for name in engine_report.TITLES if name != "C++" or GPP}
    check_results(found.results)
    assert [(events, ns > 0) for events, ns in found.growth] == [(10**5, True), (10**6, True)]
    assert [s.name for s in found.starts] == STARTS
    assert all(s.cpu_s > 0 and s.seconds > 0 for s in found.starts)
    printed = capsys.readouterr().out
    assert ("no working g++" in printed) == (not GPP)
    page, picture = tmp_path / "performance.md", tmp_path / "images" / "performance.svg"
    assert printed.endswith(f"written: {page}\nwritten: {picture}\n")
    assert printed.count("\n| 100 ") == len(found.results)
    assert all(engine_report.TITLES[r.name] in page.read_text("utf-8") for r in found.results)
    assert "SimPy, lean" in picture.read_text("utf-8")


def test_the_thread_benchmark_reports_the_pair_with_the_median_ratio(monkeypatch: pytest.MonkeyPatch) -> None:
    """On a fake clock, two threads are 3, 1 and 2 times as fast. The last pair is also the slowest."""
    clock_s = accumulate([0, 3, 0, 1, 0, 2, 0, 2, 0, 8, 0, 4])
    monkeypatch.setattr(engine, "time", SimpleNamespace(perf_counter=lambda: next(clock_s)))
    monkeypatch.setattr(engine, "run_batch", lambda base, seeds, threads=1: {"digest": ["a", "b"]})
    assert engine.threads(2, 3, lambda text: None) == (8, 4)


@pytest.mark.parametrize("digests", [{1: "a", 2: "b"}, {1: None, 2: None}], ids=["different", "missing"])
def test_the_thread_benchmark_fails_unless_one_and_two_threads_give_the_same_digests(
    digests: dict[int, str | None], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(engine, "run_batch", lambda base, seeds, threads=1: {"digest": [digests[threads]]})
    with pytest.raises(RuntimeError, match="depend on the number of threads"):
        engine.threads(1, 1, lambda text: None)


@pytest.mark.slow
@pytest.mark.skipif(not GPP, reason="there is no g++ here")
def test_the_cpp_program_simulates_the_same_events_as_the_interpreted_engine(tmp_path: Path) -> None:
    program = engine.compile_cpp(tmp_path)
    assert program is not None
    ours = make("beacons interpreted", PEERS)
    theirs = Child("C++", PEERS, [str(program)])
    try:
        for t in (0.3, 1.0, 2.5, 12.0):  # also while the tree is still forming
            theirs.play(t - theirs.t)
            ours.play(t)
            *_, check = theirs.play(0.0)
            assert (theirs.events, check) == (ours.events, ours.check())
    finally:
        theirs.close()


def test_a_benchmark_fails_if_event_counts_or_checksums_differ() -> None:
    one = Result("a", 100, warm_events=1000, check=7)
    check_same_work([one, Result("b", 100, warm_events=1010, check=7)])
    with pytest.raises(RuntimeError, match="1,011 events"):
        check_same_work([one, Result("b", 100, warm_events=1011, check=7)])
    with pytest.raises(RuntimeError, match="states differ"):
        check_same_work([one, Result("b", 100, warm_events=1000, check=8)])


def test_the_error_names_a_benchmarked_program_that_exits_early() -> None:
    with pytest.raises(RuntimeError, match=r"the contender C\+\+ ended with code 0"):
        Child("C++", PEERS, ["true"]).play(1.0)


def test_without_a_cpp_compiler_the_benchmark_still_reports_the_other_programs(
    measured: engine_report.Measured, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(shutil, "which", lambda name: None)
    assert engine.compile_cpp(tmp_path) is None
    measured = engine_report.Measured(**{**vars(measured), "cpp": False})
    measured.results = [r for r in measured.results if r.name != "C++"]
    text = engine_report.markdown(measured)
    assert "\nWithout C++, because " in text
    assert "SimPy, lean" in text


@pytest.mark.slow
def test_writing_results_replaces_only_the_marked_section_and_draws_a_reproducible_plot(
    measured: engine_report.Measured, tmp_path: Path
) -> None:
    (tmp_path / "images").mkdir()
    page, picture = engine_report.write(measured, tmp_path)
    fresh = page.read_text()
    assert re.search(r"^\| PSVR +\| ringcast, interpreted +\| [\d.]+ +\|$", fresh, re.MULTILINE)
    page.write_text(f"before\n{fresh}after\n")
    engine_report.write(measured, tmp_path)
    assert page.read_text() == f"before\n{fresh}after\n"
    drawn = picture.read_bytes()
    text = "".join(ElementTree.fromstring(drawn).itertext())  # noqa: S314
    for label in (
        "SimPy, lean",
        "SimPy, idiomatic",
        "compiled",
        "with digest",
        "nodes",
        "C++ by hand",
    ):
        assert label in text, label
    engine_report.write(measured, tmp_path)
    assert picture.read_bytes() == drawn


@pytest.mark.parametrize(
    "argv", [["--help"], ["scale", "--help"], ["engine", "--help"], ["kernels", "--help"]]
)
def test_the_general_help_lists_the_benchmarks_and_each_benchmark_has_its_own_help(
    argv: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit) as stop:
        main(argv)
    assert stop.value.code == 0
    out = capsys.readouterr().out
    assert ("Other benchmarks" in out) == (argv == ["--help"])
    assert ("--quick" in out) == (argv[0] != "scale")


@pytest.mark.parametrize(
    ("argv", "expected"),
    [
        (["moving", "--nodes", "0"], "--nodes: '0'; use a whole number from 1 to"),
        (["moving", "--repeat", "few"], "--repeat: 'few'; use a whole number from 1 to"),
        (["kernels", "--prove", "0"], "--prove: '0'; use a whole number from 1 to"),
        (["kernels", "--prove", "9" * 30], "use a whole number from 1 to 10,000,000"),
        (["kernels", "--way", "ringps"], "--way: the benchmark always measures all routing schemes"),
        (["radio", "--stretch", "0"], "--stretch: '0'; the value must be above 0 and at most"),
        (["radio", "--stretch", "nan"], "--stretch: 'nan'; the value must be above 0 and at most"),
        (["tables", "--runs", "0"], "--runs: '0'; use a whole number from 1 to"),
        (["spark", "--runs", "1.5"], "--runs: '1.5'; use a whole number from 1 to"),
    ],
)
def test_invalid_benchmark_options_are_refused(
    argv: list[str], expected: str, capsys: pytest.CaptureFixture[str]
) -> None:
    try:
        code: object = ringcast(["bench", *argv])
    except SystemExit as stop:
        code = stop.code
    assert code == 2
    assert expected in capsys.readouterr().err


@pytest.mark.slow
def test_the_kernel_benchmark_beats_networkx_and_writes_its_csv_file(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    assert main(["kernels", "--quick", "--write", str(tmp_path)]) == 0
    out = capsys.readouterr().out
    for degree in kernels.DEGREES:
        rows = re.findall(rf"^\| {degree} +\| (.+?) +\| .* \| ([\d.,]+) +\|$", out, re.MULTILINE)
        assert [name for name, _ in rows] == ["**kernel**", "kernel, all five schemes", "networkx"]
        ours, _, theirs = (float(ratio.replace(",", "")) for _, ratio in rows)
        assert ours > 20 > theirs == 1
    assert (tmp_path / kernels.CSV).read_text("utf-8").count("× networkx") == 1


def test_a_report_replaces_only_its_own_section_of_the_page(tmp_path: Path) -> None:
    for text, mark in (("old\n", "first"), ("more\n", "second"), ("new\n", "first")):
        report.publish(text, mark, str(tmp_path))
    assert (tmp_path / "performance.md").read_text("utf-8") == (
        "<!-- measured: first -->\n\nnew\n\n<!-- /measured -->\n"
        "<!-- measured: second -->\n\nmore\n\n<!-- /measured -->\n"
    )


def test_a_csv_report_has_plain_cells_and_keeps_its_other_lines_as_comments(tmp_path: Path) -> None:
    table = report.table(("engine", "set-up, s"), [("**compiled**", "1,234,567.5")])
    report.publish_csv(f"Machine: X.\n\n{table}\n\nAll agree.\n", "benchmarks/x.csv", str(tmp_path))
    written = (tmp_path / "benchmarks/x.csv").read_text("utf-8")
    assert written == '# Machine: X.\n# All agree.\nengine,"set-up, s"\ncompiled,1234567.5\n'


def test_the_kernel_benchmark_fails_if_the_counts_differ_from_networkx() -> None:
    found = {"tree_of_root": 7}
    kernels.check_counts(8, {"tree_of_root": [7, 8], "ringps": [1, 2]}, [found])
    with pytest.raises(RuntimeError, match="degree 8: the kernel counts"):
        kernels.check_counts(8, {"tree_of_root": [7, 8]}, [found, found])


@pytest.mark.slow
def test_the_prove_option_compares_kernel_and_engine_on_the_requested_number_of_networks(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(proof, "PLAYED", {"psvr_all_links": proof.PLAYED["psvr_all_links"]})
    assert main(["kernels", "--prove", "20"]) == 0
    expected = "psvr_all_links: 200 publications on 20 networks, the same in both engines"
    assert capsys.readouterr().out.startswith(expected)


@pytest.mark.slow
def test_the_steps_benchmark_reports_a_time_for_each_session_command(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(steps, "PLAY_S", 0.0)
    options = ["--nodes", "30", "--network", "geometric", "--protocol", "psvr", "--above", "0"]
    assert main(["steps", *options]) == 0
    printed = capsys.readouterr().out
    assert printed.startswith("psvr on geometric (ms): ")
    assert all(f" {do} " in printed for do in ("open", "publish", "add-node", "partition", "storm", "undo"))


@pytest.mark.slow
def test_the_mobility_benchmark_reports_static_and_mobile_costs_in_the_right_columns(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """On a fake clock, an event costs 2 µs, or 5 µs while the positions of nodes change."""
    clock = SimpleNamespace(now_s=0.0, process_time=lambda: clock.now_s)

    class ChargedRun(Run):
        def __init__(self, scenario: Scenario, **options: Any) -> None:
            super().__init__(scenario, **options | {"engine": "interpreted"})  # nothing has to be compiled

        def advance(self, until: float, budget: int | None = None) -> bool:
            events, x = self.events, list(self.simulation.network.x)
            is_done = super().advance(until, budget)
            clock.now_s += (self.events - events) * (2e-6 if list(self.simulation.network.x) == x else 5e-6)
            return is_done

    fakes = {"time": clock, "Run": ChargedRun, "PROTOCOLS": {"flooding": {}}, "START_S": 2.0, "SLICES": 2}
    for name, fake in fakes.items():
        monkeypatch.setattr(moving, name, fake)
    assert main(["moving", "--nodes", "6", "--repeat", "2"]) == 0
    head, _, *rows = (re.split(r" *\| *", x)[1:-1] for x in capsys.readouterr().out.strip().splitlines()[2:])
    assert head == ["protocol", "radio", "static, ns/event", "mobile, ns/event", "ratio"]
    assert rows == [["flooding", radio, "2,000", "5,000", "2.50"] for radio in ("ideal", "log-distance")]


@pytest.mark.long
def test_the_mobility_benchmark_has_a_row_for_every_radio_model(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(moving, "PROTOCOLS", {"flooding": {}})
    assert main(["moving", "--nodes", "12", "--repeat", "1"]) == 0
    shown = capsys.readouterr().out
    rows = re.findall(
        r"^\| flooding \| (\S+) +\| ([\d,]+) +\| ([\d,]+) +\| ([\d.]+) +\|", shown, re.MULTILINE
    )
    assert [radio for radio, *_ in rows] == list(moving.RADIOS)
    for _, standing, walking, ratio in rows:
        costs = [float(ns.replace(",", "")) for ns in (standing, walking)]
        assert costs[1] / costs[0] == pytest.approx(float(ratio), rel=0.02)


@pytest.mark.slow
def test_the_scale_benchmark_simulates_until_the_network_is_legitimate(tmp_path: Path) -> None:
    assert main(["scale", "--nodes", "100", "--write", str(tmp_path)]) == 0
    assert re.search(
        r"^\| 100 +\| 17\.9 +\| 64,916 ", (tmp_path / "performance.md").read_text(), re.MULTILINE
    )


@pytest.mark.slow
def test_the_protocols_benchmark_reports_time_per_event_relative_to_psvr(tmp_path: Path) -> None:
    argv = ["protocols", "--nodes", "30", "--protocols", "flooding", "psvr", "--write", str(tmp_path)]
    assert main(argv) == 0
    lines = (tmp_path / "benchmarks/protocols.csv").read_text("utf-8").splitlines()
    flooding, psvr = (line.split(",") for line in lines[2:])
    assert (flooding[0], psvr[0], psvr[5]) == ("flooding", "psvr", "1.0")
    assert int(flooding[2]) < int(psvr[2])
    assert float(flooding[5]) == pytest.approx(float(flooding[4]) / float(psvr[4]), rel=0.02, abs=0.06)


def test_the_sample_of_a_sweep_covers_each_value_of_its_axes() -> None:
    sweep = sweeps.sweeps()["busy"]
    runs = [sweep.run(run) for run in sweeps.sample(sweep.runs, 40)]
    assert len(runs) == 40
    for axis in sweeps.BUSY["axes"]:
        assert len({str(fields[axis["path"]]) for fields in runs}) == len(axis["values"])
    assert sweeps.sample(3, 40) == [0, 1, 2]


@pytest.mark.slow
def test_the_benchmark_of_sweeps_reports_a_run_and_the_share_of_its_compiled_loop(
    capsys: pytest.CaptureFixture[str],
) -> None:
    assert main(["sweeps", "--only", "density", "--runs", "1", "--repeat", "1"]) == 0
    head, _, row = (re.split(r" *\| *", x)[1:-1] for x in capsys.readouterr().out.strip().splitlines()[2:])
    run = Run(load_scenario(sweeps.sweeps()["density"].document(0)), judged=False)
    run.advance(run.scenario.duration_s)
    assert head == ["case", "runs", "events/run", "ms/run", "compiled loop"]
    assert row[:3] == ["density", "1", f"{run.events:,}"]
    assert 0 <= float(row[4].removesuffix(" %")) < 100
