"""Tests the totals that `./test` prints: every failure counts, and so does a suite that tested nothing."""

import json
import os
import re
import sys
from collections.abc import Callable
from dataclasses import replace
from itertools import takewhile
from pathlib import Path

import pytest

from tools import console, results, runner, suites, summary
from tools.checks import Check, Suite
from tools.reports import Counts, read_junit, read_playwright, read_vitest
from tools.selection import LEFT_OUT

Run = Callable[..., tuple[int, list[str]]]


def suite(*programs: str, alone: bool = False) -> Suite:
    """A suite of small Python programs, one a check."""
    return Suite("", [Check(text[:20], [sys.executable, "-c", text]) for text in programs], alone=alone)


@pytest.fixture
def run(monkeypatch: pytest.MonkeyPatch, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> Run:
    """Runs made-up suites and returns the exit code and the lines printed."""

    def run(**made: Suite) -> tuple[int, list[str]]:
        monkeypatch.setattr(runner, "LOGS", tmp_path)
        for module in (runner, summary):
            monkeypatch.setattr(module, "ROOT", tmp_path)
        monkeypatch.setattr(results, "RESULTS", tmp_path)
        code = runner.run(list(made.values()))
        return code, capsys.readouterr().out.splitlines()

    return run


def reported(path: Path, text: str, code: int = 0) -> Suite:
    """A suite whose command leaves `text` as pytest's report and ends with `code`."""
    program = f"import pathlib; pathlib.Path({str(path)!r}).write_text({text!r}); raise SystemExit({code})"
    return Suite("", [Check("pytest", [sys.executable, "-c", program], path, read_junit)])


def junit(tests: int, failures: int = 0, errors: int = 0, skipped: int = 0) -> str:
    numbers = f'tests="{tests}" failures="{failures}" errors="{errors}" skipped="{skipped}"'
    return f'<?xml version="1.0"?><testsuites><testsuite name="pytest" {numbers}/></testsuites>'


def test_a_command_without_a_test_report_counts_as_one_test_in_the_runners_totals(run: Run) -> None:
    code, lines = run(a=suite("pass", "print(1)"), b=suite("2", alone=True))
    assert (code, lines[-1]) == (0, "3 passed, 0 failed")


def test_a_failed_suite_does_not_stop_the_other_suites(run: Run) -> None:
    code, lines = run(a=suite("raise SystemExit(3)"), b=suite("pass"), c=suite("1", alone=True))
    assert (code, lines[-1]) == (1, "2 passed, 1 failed")


def test_a_background_suite_runs_in_parallel_and_its_failure_counts(run: Run, tmp_path: Path) -> None:
    pipe = str(tmp_path / "pipe")
    os.mkfifo(pipe)  # opening it waits for the other side
    reader = suite(f"import signal; signal.alarm(200); raise SystemExit(open({pipe!r}).read())")
    writer = suite(
        f"import os, signal; signal.alarm(200); os.write(os.open({pipe!r}, 1), b'met')", alone=True
    )
    code, lines = run(a=replace(reader, background=True), b=writer)
    assert "met" in lines
    assert (code, lines[-1]) == (1, "1 passed, 1 failed")


def test_only_the_output_of_failed_checks_is_shown(run: Run) -> None:
    _, lines = run(a=suite("print('the reason'); raise SystemExit(1)"), b=suite("print('all is well')"))
    assert "the reason" in lines
    assert "all is well" not in lines


def test_long_output_of_a_failed_check_is_shortened_in_the_middle(run: Run) -> None:
    _, lines = run(a=suite("for i in range(999): print('line', i)\nraise SystemExit(1)", "pass"))
    assert "line 0" in lines
    assert "line 998" in lines
    assert "line 500" not in lines


def test_the_totals_include_each_test_of_a_junit_report(run: Run, tmp_path: Path) -> None:
    code, lines = run(
        a=reported(tmp_path / "r.xml", junit(10, failures=1, errors=2, skipped=3), 1), b=suite("pass")
    )
    assert (code, lines[-1]) == (1, "5 passed, 3 failed, 3 skipped")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "code", "closing"),
    [
        (junit(3), 0, "4 passed, 0 failed"),
        (junit(3), 1, "4 passed, 1 failed"),  # a warning as an error, or a crash after the last test
        (junit(0), 0, "1 passed, 1 failed"),  # nothing was tested
        (junit(3)[:40], 1, "1 passed, 1 failed"),
        ("", 0, "1 passed, 1 failed"),
    ],
)
def test_a_check_fails_on_a_bad_exit_code_or_an_empty_or_broken_report(
    run: Run, tmp_path: Path, text: str, code: int, closing: str
) -> None:
    assert run(a=reported(tmp_path / "r.xml", text, code), b=suite("pass"))[1][-1] == closing


def test_the_slowest_tests_are_printed_before_the_totals(run: Run, tmp_path: Path) -> None:
    cases = "".join(f'<testcase classname="tests.a" name="t{i}" time="{i}.5"/>' for i in range(12))
    text = f'<testsuites><testsuite tests="12">{cases}</testsuite></testsuites>'
    _, lines = run(a=reported(tmp_path / "r.xml", text), b=suite("pass"))
    slowest = [f"{i:6}.5 s  tests.a: t{i}" for i in range(11, 1, -1)]
    listed = takewhile(lambda line: line.startswith(" "), lines[lines.index("Slowest tests:") + 1 :])
    assert list(listed) == slowest
    assert lines[-1] == "13 passed, 0 failed"


@pytest.mark.slow
def test_a_slow_suite_is_named_with_its_cpu_time(run: Run) -> None:
    _, lines = run(a=replace(suite("import time\nwhile time.process_time() < 1: pass", "pass"), name="busy"))
    assert re.fullmatch(r" +[\d.]+ s  busy  \(at least 1 s of CPU\)", lines[-3])
    assert lines[-2].startswith("Duration: ")


def test_the_runners_summary_adds_up_times_by_suite_and_ends_with_the_total_duration(
    monkeypatch, capsys
) -> None:
    monkeypatch.setattr(summary, "elapsed_s", iter([42.0, 42.0 + 239.6]).__next__)
    monkeypatch.setattr(summary, "cpu_s", {"mypy": 20.0, "tsc": 5.0, "playwright": 90.0, "ruff": 0.1})
    made = summary.Summary()
    for name, check, seconds in [
        ("types", "mypy", 70.0),
        ("e2e", "playwright", 75.0),
        ("types", "tsc", 10.0),
        ("lint", "ruff", 0.2),
        ("unit", "vitest", None),
    ]:
        made.add(name, check, Counts(passed=1), seconds)
    made.show_times()
    assert capsys.readouterr().out.splitlines()[-4:] == [
        "Slowest suites, which ran side by side:",
        "    80.0 s  types  (at least 25 s of CPU)",
        "    75.0 s  e2e  (at least 90 s of CPU)",
        "Duration: 4 min 0 s, after 42 s of installation",
    ]


def test_the_times_of_vitest_and_playwright_are_in_seconds(tmp_path: Path) -> None:
    report = tmp_path / "report.json"
    file = {
        "status": "passed",
        "assertionResults": [{"fullName": "a b", "duration": 1500}, {"fullName": "todo"}],
    }
    numbers = {"numPassedTests": 1, "numFailedTests": 0, "numPendingTests": 0}
    report.write_text(json.dumps(numbers | {"testResults": [file]}))
    assert read_vitest(report).times == [(1.5, "a b")]
    spec = {"file": "a.spec.ts", "title": "b", "tests": [{"results": [{"duration": 2500}]}]}
    stats = {"expected": 1, "unexpected": 0, "flaky": 0, "skipped": 0}
    report.write_text(json.dumps({"stats": stats, "errors": [], "suites": [{"suites": [{"specs": [spec]}]}]}))
    assert read_playwright(report).times == [(2.5, "a.spec.ts: b")]


def test_a_stale_report_from_an_earlier_run_is_not_counted(run: Run, tmp_path: Path) -> None:
    report = tmp_path / "r.xml"
    report.write_text(junit(7))
    crashed = Suite("", [Check("pytest", [sys.executable, "-c", ""], report, read_junit)])
    assert run(a=crashed, b=suite("pass"))[1][-1] == "1 passed, 1 failed"


def test_a_vitest_file_that_fails_to_load_counts_as_a_failed_test(tmp_path: Path) -> None:
    report = tmp_path / "unit.json"
    report.write_text("""{"numPassedTests": 4, "numFailedTests": 1, "numPendingTests": 2, "numTodoTests": 1,
        "testResults": [
        {"name": "a.test.ts", "status": "failed", "assertionResults": []},
        {"name": "b.test.ts", "status": "failed", "assertionResults": [{"status": "failed"}]},
        {"status": "passed", "assertionResults": [{"status": "passed"}]}]}""")
    assert read_vitest(report) == Counts(4, 2, 3)
    assert read_vitest(report).only_failed == ["a.test.ts", "b.test.ts"]


def test_playwright_counts_flaky_tests_and_broken_files_as_failures(tmp_path: Path) -> None:
    report = tmp_path / "e2e.json"
    report.write_text(
        '{"stats": {"expected": 5, "unexpected": 1, "flaky": 1, "skipped": 2}, "errors": [{"message": "x"}]}'
    )
    assert read_playwright(report) == Counts(5, 3, 2)


def test_the_test_runner_prints_the_progress_of_a_check_that_is_still_running(
    run: Run, monkeypatch, tmp_path: Path
) -> None:
    said = tmp_path / "said"

    def say(text: str) -> None:
        if re.search(r"^Still running: .*silent \d+ s \(42%\)", text):
            said.touch()

    monkeypatch.setattr(console, "PROGRESS_S", 0.0)
    monkeypatch.setattr(console, "say", say)
    program = f"import os, time; os.write(1, b'... [ 42%]\\n')\nwhile not os.path.exists({str(said)!r}): time.sleep(0.01)"
    silent = Suite("", [Check("silent", [sys.executable, "-c", program], limit_s=200)])
    assert run(a=silent, b=suite("pass"))[1][-1] == "2 passed, 0 failed"


def test_the_suite_named_all_runs_the_default_tests_plus_the_slow_tests_of_each_suite() -> None:
    def checks(*names: str) -> list[Check]:
        return [check for suite in suites.select(names) for check in suite.checks]

    default, in_ci, everything = checks(), checks("ci"), checks("all")
    assert all(check in in_ci for check in default)
    assert all(check in everything for check in in_ci)
    marks = ["not long and not slow", "not long and slow and not left_out", "not long and slow and left_out"]
    for name in suites.SUITES.keys() - {"quick", "long"}:
        for whole in checks(name):
            if whole not in everything:
                (fast,) = (c for c in default if c.name == f"{whole.name} fast")
                (ci,) = (c for c in in_ci if c.name == f"{whole.name} ci" and c not in default)
                rest = [c for c in everything if c.name == f"{whole.name} rest" and c not in in_ci]
                assert [selection(part, whole) for part in (fast, ci, *rest)] in [
                    [["not long", mark] for mark in (marks[:2] if name == "released" else marks)],
                    [["--exclude=**/*.slow.test.ts"], [".slow.test.ts"]],
                    [
                        ["--grep-invert=@slow"],
                        ["--grep=@slow", f"--test-list-invert={LEFT_OUT}"],
                        ["--grep=@slow", f"--test-list={LEFT_OUT}"],
                    ],
                ]


def selection(part: Check, whole: Check) -> list[str]:
    """The arguments in which two commands differ, apart from the names of their output files."""
    words = [str(word).replace(part.name.replace(" ", "-"), whole.name) for word in part.command]
    return sorted(set(words) ^ set(map(str, whole.command)))
