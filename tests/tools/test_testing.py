"""Tests how ./test runs its checks."""

import shlex
import signal
import subprocess
import sys

import pytest

from tools import testing
from tools.console import ROOT

INTERRUPTED = """
import os, pathlib, signal, subprocess, time
import pytest

@pytest.fixture
def server():
    with subprocess.Popen(["sleep", "900"], start_new_session=True) as process:
        yield
        process.kill()
    pathlib.Path(__file__).with_name("stopped").touch()

def test_is_interrupted(server):
    os.kill(int(os.environ["RUNNER"]), signal.SIGINT)
    time.sleep(900)
"""
RUNNER = """
import os, sys
from tools import testing

os.environ["RUNNER"] = str(os.getpid())
testing.run({"pytest": sys.argv[1], "later": "echo a later check"}, {})
"""


@pytest.mark.slow
def test_a_failure_does_not_stop_the_later_checks_and_is_named_in_the_last_line(capfd, tmp_path, monkeypatch):
    monkeypatch.setattr(testing, "LOGS", tmp_path)
    tests = {"first": "false", "second": "printf %s-%s a b"}
    beside = {"linter": "sh -c 'printf %s-%s c d; false'", "quiet": "printf %s-%s e f", "types": "false"}
    assert testing.run(tests, beside) == 1
    printed = capfd.readouterr().out
    assert [output for output in ("a-b", "c-d", "e-f") if output in printed] == ["a-b", "c-d"]
    assert printed.endswith("] Failed: linter, types, first\n")


def test_the_checks_do_not_get_the_users_settings(monkeypatch):
    monkeypatch.setenv("RINGCAST_MAX_NODES", "1")
    monkeypatch.setenv("PYTEST_ADDOPTS", "--collect-only")
    assert testing.run({"unset": """sh -c 'test -z "$RINGCAST_MAX_NODES$PYTEST_ADDOPTS"'"""}, {}) == 0


def with_one_file(group, folder, text):
    """Return the pytest command of a group, for only a file with this text."""
    (folder / "test_one.py").write_text(text)
    return f"{testing.TESTS[group]['pytest']} {shlex.quote(str(folder))}"


@pytest.mark.slow
def test_a_selection_without_tests_fails(tmp_path, capfd):
    assert testing.run({"pytest": with_one_file("slow", tmp_path, "def test_fast(): pass")}, {}) == 1
    assert "no tests ran" in capfd.readouterr().out


@pytest.mark.slow
def test_ctrl_c_lets_the_fixtures_stop_their_servers_and_starts_no_later_check(tmp_path):
    command = [sys.executable, "-c", RUNNER, with_one_file("fast", tmp_path, INTERRUPTED)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == -signal.SIGINT
    assert (tmp_path / "stopped").exists()
    assert "a later check" not in done.stdout
