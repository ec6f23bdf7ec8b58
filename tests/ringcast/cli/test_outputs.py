"""Tests that every command checks its output paths before it begins the work."""

import argparse
import json
import os
import re
import sys

import pytest

from backend.system.outputs import output_file, output_folder
from engine.core.errors import ScenarioError
from ringcast.cli import main, parser
from ringcast.inputs.files import open_output
from ringcast.research import bench
from ringcast.research.figures import make
from spark_batch import __main__ as spark
from tests.backend.support import scenario

FILES = ["run --report", "run --trace", "check --report", "testbed --report", "worst --out"]
FOLDERS = ["check --out", "figure --out", "study --out", "page --out"]
CLAIMED = ["sweep --out", "cluster --dir", "key file"]
"""Outputs that need no check in advance, because writing to them is the first thing that the command does."""
INPUTS = {
    *("file", "files", "network", "--plugin", "--topology", "--mobility", "--exercise", "--key-file"),
    *(
        "--sweep-key-file",
        "--lessons",
        "--results",
        "--cacert",
        "--against",
        "--beside",
        "--format",
        "--columns",
        "--sheet",
        "--header",
    ),
}
URLS = {"--root-path", "--address"}
ABOUT_A_PATH = re.compile(r"\b(f|files?|dir|directory|folder|path|write|out)\b", re.IGNORECASE)


def subcommands(top):
    """Return the parsers of a parser's subcommands by name."""
    (found,) = (action.choices for action in top._actions if isinstance(action, argparse._SubParsersAction))
    return found


def path_options(name, command):
    """Yield ("COMMAND OPTION", "OPTION") for each option whose name or help text suggests that it takes a path."""
    for action in command._actions:
        label = (action.option_strings or [action.dest])[-1]
        takes_text = action.nargs != 0 and action.choices is None and action.type not in (int, float)
        if takes_text and ABOUT_A_PATH.search(f"{label} {action.metavar} {action.help}"):
            yield f"{name} {label}", label


@pytest.mark.slow
def test_every_path_option_is_a_known_input_or_an_output_that_is_checked_in_advance(tmp_path, capsys):
    commands = subcommands(spark.parser()) | {
        name: command for name, command in subcommands(parser()).items() if command._actions
    }
    commands |= {f"bench {part}": bench.parser(part) for part in bench.PARTS}
    options = {key: label for name, command in commands.items() for key, label in path_options(name, command)}
    tables = [key for key in options if re.fullmatch(r"bench \w+ --write", key)]
    others = {key for key, label in options.items() if label not in INPUTS | URLS or key in CLAIMED}
    assert others == {*FILES, *FOLDERS, *CLAIMED, *tables}

    (tmp_path / "performance.md").mkdir()
    for key in tables:
        (tmp_path / "benchmarks" / f"{key.split()[1]}.csv").mkdir(parents=True)
        with pytest.raises(SystemExit, match="2"):
            bench.main([*key.split()[1:], str(tmp_path)])
        assert "--write: is a directory" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("option", "path", "problem"),
    [
        *((option, "missing/x", "no such file") for option in FILES),
        *((option, ".", "is a directory") for option in FILES),
        *((option, "new/", "is a directory") for option in FILES),
        *((option, "file", "this is a file") for option in FOLDERS),
        *((option, "file/x", "not a directory") for option in FILES + FOLDERS),
        *((option, "x" * 300, "file name too long") for option in FILES + FOLDERS),
    ],
    ids=lambda value: value[:20],
)
def test_an_unwritable_output_path_is_refused_while_parsing_arguments(
    option, path, problem, tmp_path, monkeypatch, capsys
):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "file").touch()
    with pytest.raises(SystemExit, match="2"):
        main([*option.split(), path])
    assert f"{option.split()[1]}: {problem}" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize("words", [["sweep", "sweep.json", "--out"], ["cluster", "start", "--dir"]])
def test_spark_is_not_started_if_the_output_folder_is_invalid(words, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("gc.set_threshold", lambda *_: None)
    monkeypatch.setattr("subprocess.Popen", lambda *_, **__: pytest.fail("a process was started"))
    (tmp_path / "sweep.json").write_text(json.dumps({"version": 1, "base": scenario(), "metrics": []}))
    monkeypatch.setattr(sys, "argv", ["ringcast", *words, "sweep.json/x"])
    assert spark.main() == 2
    assert "sweep.json/x" in capsys.readouterr().err


def test_a_folder_without_the_permission_to_write_is_refused(tmp_path, monkeypatch):
    monkeypatch.setattr(os, "access", lambda *_: False)  # root may write everywhere
    for examine in (output_file, output_folder):
        with pytest.raises(argparse.ArgumentTypeError, match="permission denied"):
            examine(str(tmp_path / "new"))


def test_checking_an_output_path_creates_and_changes_no_file(tmp_path):
    (tmp_path / "old").write_text("kept")
    for name in (str(tmp_path / "old"), str(tmp_path / "new"), "-", os.devnull):
        assert output_file(name) == name
    assert output_folder(str(tmp_path / "a" / "b"), "file") == tmp_path / "a" / "b"
    assert [(path.name, path.read_text()) for path in tmp_path.iterdir()] == [("old", "kept")]


def test_a_figure_is_not_computed_if_one_of_its_files_cannot_be_written(tmp_path):
    (tmp_path / "psvr-7.svg").mkdir()
    with pytest.raises(ScenarioError, match="is a directory"):
        make("psvr-7", "quick", tmp_path, lambda share: pytest.fail("the work has begun"))


def test_run_refuses_the_same_file_for_the_trace_and_the_report(tmp_path, capsys):
    assert main(["run", "a.json", "--report", f"{tmp_path}/x", "--trace", f"{tmp_path}/./x"]) == 2
    assert "the report goes to this file already" in capsys.readouterr().err


@pytest.mark.parametrize("option", ["--report", "--trace"])
@pytest.mark.parametrize("before", [[], ["--topology"], ["a.json", "--mobility"]])
def test_run_refuses_to_overwrite_an_input_file(before, option, capsys):
    assert main(["run", *before, "given.json", option, "./given.json"]) == 2
    assert "would overwrite an input" in capsys.readouterr().err


def test_run_accepts_an_empty_trace_file_name_as_no_trace(tmp_path, capsys):
    scenario = (
        '{"version": 1, "topology": {"kind": "line", "n": 2}, "protocol": {"name": "psvr"}, "duration_s": 1}'
    )
    (tmp_path / "a.json").write_text(scenario)
    assert main(["run", f"{tmp_path}/a.json", "--trace", "", "--engine", "interpreted"]) == 0
    assert '"digest"' in capsys.readouterr().out


@pytest.mark.skipif(sys.platform == "win32", reason="there the file has a name until its process ends")
def test_an_output_file_appears_in_its_folder_only_when_it_is_complete(tmp_path):
    with open_output(str(tmp_path / "trace")) as out:
        out.write("é\n" * 10_000)
        assert not list(tmp_path.iterdir())
    assert (tmp_path / "trace").read_bytes() == b"\xc3\xa9\n" * 10_000
