"""Tests that a sweep says each kind of warning once, with the runs and the points that it affects."""

import json
from argparse import Namespace

import pytest

from backend.jobs.estimate import estimate
from engine.core.errors import ScenarioError
from engine.sweeps import checks, load_sweep
from engine.sweeps.problems import Problems, sweep_warnings
from spark_batch.commands import sweep as sweep_command
from spark_batch.executor.play import Player
from tests.engine.support import document_of, publish, subscribe

BASE = document_of("psvr", {"kind": "star", "n": 6}, [], 0.5, protocol_defaults="declared")
NEIGHBOURS = {"path": "protocol.params.max_neighbours", "values": [2, 4, 8]}
HELLOS = {"path": "protocol.params.hello_s", "values": [0.5, 1, 2]}
LATE = BASE | {"events": [subscribe("1"), publish("0", 9)]}


def sweep_of(*axes, base=BASE, **more):
    document = {"version": 1, "base": base, "axes": list(axes), "repetitions": 2, "method": "interpreted"}
    return load_sweep(document | {"metrics": ["transmissions"], **more})


def said(sweep, chunk=1000):
    """Return the warnings of the sweep, if its rows are counted in chunks of this size."""
    rows, problems = list(map(Player(sweep).row, range(sweep.runs))), Problems()
    for start in range(0, sweep.runs, chunk):
        problems += Problems.of_rows(
            {name: [x[name] for x in rows[start : start + chunk]] for name in rows[0]}
        )
    return sweep_warnings(sweep, problems.as_summary(sweep, sweep.runs))


@pytest.mark.slow
@pytest.mark.parametrize("chunk", [1, 3, 1000])
def test_each_kind_is_said_once_however_the_runs_are_divided_into_chunks(chunk):
    cut, hellos = said(sweep_of(NEIGHBOURS, HELLOS), chunk)
    assert cut.startswith(
        "12 of 18 runs have a warning, at 6 of 9 points (most neighbours 2, hello period 0.5 s; most neighbours 2, "
        "hello period 1 s; most neighbours 2, hello period 2 s; and 3 more). Run 0: max_neighbours = 2 cuts"
    )
    assert hellos.startswith(
        "6 of 18 runs have a warning, at 3 of 9 points (most neighbours 2, hello period 2 s; most neighbours 4, "
        "hello period 2 s; most neighbours 8, hello period 2 s). Run 4: hello_timeout_s"
    )
    assert "cuts" not in hellos


@pytest.mark.slow
def test_rows_of_the_method_routes_have_the_warnings_about_their_document():
    (warning,) = said(sweep_of({"path": "topology.n", "values": [4, 5]}, base=LATE, method="routes"))
    assert warning.startswith("4 of 4 runs have a warning, at every point. Run 0: events[1]")


def test_rows_and_summaries_without_kinds_keep_their_warning():
    sweep, old_rows = sweep_of(), {"run": [0, 1], "error": [None, None], "warnings": [None, "Take care."]}
    old_summary = {"runs_done": 2, "runs_warned": 1, "first_warning": "Run 1: Take care."}
    expected = [
        "The results of 1 of 2 runs come with a warning, which is in the column warnings. Run 1: Take care."
    ]
    assert sweep_warnings(sweep, old_summary) == expected
    assert sweep_warnings(sweep, Problems.of_rows(old_rows).as_summary(sweep, 2)) == expected


def test_rows_keep_a_kind_of_warning_that_only_earlier_versions_gave():
    by_kind = json.dumps({"no-link-selection": "Take care."})
    rows = {
        "run": [0, 1],
        "point": [0, 0],
        "warnings": [None, "Take care."],
        "warnings_by_kind": [None, by_kind],
    }
    summary = Problems.of_rows(rows).as_summary(sweep_of(), 2)
    assert [x["kind"] for x in summary["warnings"]] == ["no-link-selection"]
    assert sweep_warnings(sweep_of(), summary) == ["1 of 2 runs has a warning. Run 1: Take care."]


@pytest.mark.slow
def test_the_estimate_and_a_dry_run_give_the_warnings_that_need_no_simulation(tmp_path, capsys):
    sweep = sweep_of(HELLOS, base=LATE)
    late, hellos = estimate(sweep, "", warm=True).warnings
    assert (late[:16], hellos[:15]) == ("events[1] at 9 s", "hello_timeout_s")
    (path := tmp_path / "sweep.json").write_text(json.dumps(sweep.plain))
    assert sweep_command.run(Namespace(file=str(path), examples=None, plugin=[], out=None, dry_run=True)) == 0
    assert capsys.readouterr().err.startswith(f"warning: {late[:-1]}\nwarning: {hellos[:-1]}\n")
    with pytest.raises(ScenarioError, match="--out"):
        sweep_command.run(Namespace(file=str(path), examples=None, plugin=[], dry_run=False, out=None))
    assert capsys.readouterr().err.startswith("note: expect 1 warning at the end,")


@pytest.mark.parametrize(("dry_run", "expected"), [(False, []), (True, [4, 5])])
def test_only_a_dry_run_builds_runs_and_only_up_to_a_number_of_nodes(dry_run, expected, monkeypatch, capsys):
    built, build = [], checks.Run

    def counted(scenario, **options):
        built.append(scenario.topology.n)
        return build(scenario, **options)

    monkeypatch.setattr(checks, "Run", counted)
    monkeypatch.setattr(checks, "_MOST_BUILT_NODES", 10)
    base = BASE | {"radio": {"loss": 0.3}, "events": [publish("0", 0.1)]}
    sweep = sweep_of({"path": "topology.n", "values": [4, 5, 6]}, base=base)
    sweep_command._print_foreseen(sweep, dry_run=dry_run)
    printed = capsys.readouterr().err
    assert built == expected
    assert "automatic link selection has set" in printed
    assert ("1 of 3 sampled runs were checked only" in printed) == dry_run
