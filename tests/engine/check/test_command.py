"""Tests the command `ringcast check` without numba and numpy, which a browser does not have either."""

import json
import subprocess
import sys

import pytest

from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import decode
from ringcast.cli import main
from tests.engine.plugins.support import written

MAIN = "import sys; sys.modules['numpy'] = sys.modules['numba'] = None; from ringcast.cli import main; sys.exit(main())"


def check(*words):
    """Run `ringcast check` with these arguments in a subprocess."""
    command = [sys.executable, "-c", MAIN, "check", *map(str, words)]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False)


@pytest.mark.slow
def test_a_passing_check_writes_no_counterexample_file(tmp_path):
    done = check("shen", "--cases", 3, "--out", tmp_path)
    assert (done.returncode, list(tmp_path.iterdir())) == (0, [])
    assert "passes 3 of 3 cases" in done.stdout
    assert "corruption    not promised." in done.stdout
    assert "reboot        not tested" in done.stdout


@pytest.mark.slow
def test_a_passing_check_keeps_and_mentions_an_older_counterexample_file(tmp_path):
    (tmp_path / "counterexample.json").write_text("{}")
    done = check("flooding", "--cases", 1, "--out", tmp_path)
    assert done.stdout.endswith("counterexample.json is from an earlier check.\n")
    assert (tmp_path / "counterexample.json").read_text() == "{}"


@pytest.mark.slow
def test_a_failing_check_overwrites_a_file_only_in_the_folder_of_out(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    edited = [tmp_path / "counterexample.json", tmp_path / "counterexample-2.json"]
    for file in edited:
        file.write_text("edited")
    failing = ["check", "psvr", "--param", "rule=as-printed", "--processes", "1"]
    assert main(failing) == 1
    assert "scenario  counterexample-3.json\n" in capsys.readouterr().out
    assert [file.read_text() for file in edited] == ["edited", "edited"]
    assert main([*failing, "--out", "."]) == 1
    assert edited[0].read_text() == (tmp_path / "counterexample-3.json").read_text()


@pytest.mark.slow
def test_counterexample_file_and_share_link_both_reproduce_the_failure(tmp_path):
    done = check("psvr", "--param", "update=own-channels", "--out", tmp_path / "new")
    assert done.returncode == 1, done.stderr
    document = json.loads((tmp_path / "new" / "counterexample.json").read_text())
    assert document["topology"] == {
        "kind": "explicit",
        "nodes": [{"id": "A"}, {"id": "B"}],
        "links": [["A", "B"]],
    }
    assert decode(done.stdout.splitlines()[2]).scenario == load_scenario(document)
    for params, missing in (({"update": "own-channels"}, 1), ({}, 0)):
        run = Run(load_scenario({**document, "protocol": {"name": "psvr", "params": params}}))
        run.advance(document["duration_s"])
        assert [len(p.missing()) for p in run.publications] == [missing]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "problem"),
    [
        (["psrv"], "unknown protocol"),
        (["psvr", "--cases", 0], "a whole number from 1"),
        (["psvr", "--param", "rule"], "NAME=VALUE"),
        (["psvr", "--param", "lease_s=soon"], "not a number"),
        (
            ["psvr", "--param", "channels=1"],
            "params: the checker cannot run a case with these parameters: too many channels",
        ),
        (["flooding", "--param", "channels=1"], "allowed: at least 3 channels"),
        (["psvr", "--out", __file__], "this is a file"),
        (["psvr", "--nodes", 4], "only an exhaustive check has a number of nodes"),
        (["psvr", "--nodes", 4], "allowed: --nodes with --exhaustive"),
        *((["psvr", "--exhaustive", "--nodes", n], "a whole number from 2 to 7") for n in (1, 30)),
        (["psvr", "--processes", 1000], "a whole number from 1 to 256"),
    ],
)
def test_invalid_arguments_exit_with_code_2_and_name_the_problem(words, problem, capsys):
    try:
        code = main(["check", *map(str, words)])
    except SystemExit as refusal:  # from argparse
        code = refusal.code
    out, err = capsys.readouterr()
    assert (code, out) == (2, "")
    assert problem in err


@pytest.mark.slow
def test_check_command_warns_of_a_lost_publication_if_the_plugin_declares_no_guarantees(tmp_path):
    file = written(tmp_path, " or net.now() - st.flood.since[v][k] > 60")
    words = ["--plugin", file, "--promise", "corruption", "--cases", 8, "--out", tmp_path]
    done = check(*words)
    assert (done.returncode, "excused" in done.stdout, "promises=Promises(" in done.stdout) == (0, True, True)
    declared = file.read_text("utf-8").replace("stabilises=True", "promises=Promises(settle_s=60.0)")
    file.write_text(f"from ringcast.declare import Promises\n{declared}", "utf-8")
    assert check(*words).returncode == 1


@pytest.mark.slow
def test_exhaustive_check_prints_its_search_bounds_and_the_protocols_assumptions(tmp_path):
    words = ["--exhaustive", "--nodes", 3, "--promise", "quiet", "--report", tmp_path / "report.json"]
    done = check("simple-routing", *words)
    report, text = json.loads((tmp_path / "report.json").read_text("utf-8")), " ".join(done.stdout.split())
    assert (done.returncode, report["outcome"], report["exhaustive"], report["cases"]) == (
        0,
        "passed",
        True,
        0,
    )
    assert [search["nodes"] for search in report["searches"] if search["family"] == "networks"] == [3]
    for search in report["searches"]:
        assert f"cases {search['cases']:,} states {search['states']:,} ({search['bounds']})" in text
        assert f"covered {search['covered']} held fixed {search['fixed']}" in text
    assert f"assumes fifo. {report['assumptions']['fifo']}" in text
    assert "prove" not in text


@pytest.mark.slow
def test_exhaustive_check_that_times_out_reports_a_timeout_and_no_search_results():
    done = check("psvr", "--exhaustive", "--nodes", 7, "--timeout", 0.5, "--report", "-")
    report = json.loads(done.stdout)
    assert (done.returncode, report["outcome"], report["searches"]) == (1, "timeout", [])
