"""Tests CI's budget: how tests are named and measured, and which selections the check refuses."""

import sys
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path

import pytest

from tools import measure_tests, selection
from tools.checks import Check
from tools.ci_budget import BUDGET_S, RESERVED_S, cost, lost_coverage, problems
from tools.suites import SUITES

DEAR, CHEAP, BROWSER = (
    "tests/a.py::test_a[dear]",
    "tests/a.py::test_a[cheap]",
    "[server] › a.spec.ts › b [c] @slow",
)
TIMES = {
    "python": {
        DEAR: 50.0,
        "tests/a.py::test_a": 0.5,
        "tests/a.py::test_gone": 7.0,
        "python ci": 3.0,
        "python rest": 9.0,
    },
    "e2e": {BROWSER: 20.0},
}


@pytest.mark.parametrize(
    ("line", "test"),
    [
        ("tests/a.py::test_a[x y-1]\n", "tests/a.py::test_a[x y-1]"),
        ("tests/a.py::test_a[x y-1] PASSED\n", "tests/a.py::test_a[x y-1]"),
        ("tests/a.py::test_a[it FAILED] PASSED\n", "tests/a.py::test_a[it FAILED]"),
        ("tests/a.py::test_a[it FAILED here]\n", "tests/a.py::test_a[it FAILED here]"),
        ("tests/a.py::test_a SKIPPED (needs [Mosquitto])\n", "tests/a.py::test_a"),
        ("  [server] › a.spec.ts:13:1 › b › c @slow\n", "[server] › a.spec.ts › b › c @slow"),
        ("  ✓  12 [a @slow] › e2e/a.spec.ts:1:3 › b (c) (950ms)\n", "[a @slow] › a.spec.ts › b (c)"),
        ("  ✘   2 [server] › e2e/a.spec.ts:1:3 › b (1.2m)\n", "[server] › a.spec.ts › b"),
        ("5269/12903 tests collected (7634 deselected) in 19.20s\n", None),
        ("Total: 224 tests in 60 files\n", None),
    ],
)
def test_a_test_has_the_same_name_in_a_listing_and_in_a_run(line, test):
    assert selection.named_test(line) == test


def test_the_cost_counts_the_selected_entries_once_and_no_deleted_test():
    tests = {DEAR, CHEAP, "tests/a.py::test_a[cheap too]", BROWSER}
    assert cost(tests, TIMES) == (RESERVED_S + 50 + 0.5 + 20 + 3, set())
    assert cost(tests - {DEAR}, TIMES) == (RESERVED_S + 0.5 + 20 + 3, set())


def test_an_expensive_new_test_must_displace_another_test():
    new = "tests/b.py::test_new"
    tests, fits = {DEAR, new}, BUDGET_S - RESERVED_S - 53.0
    assert not list(problems(tests, set(), TIMES | {"server": {new: fits}}))
    (problem,) = problems(tests, set(), TIMES | {"server": {new: fits + 1}})
    assert problem.startswith("CI needs 5,001 s of CPU time, and its budget is 5,000 s.")
    assert not list(problems(tests, {DEAR}, TIMES | {"server": {new: fits + 1}}))


def test_more_than_20_unmeasured_functions_need_a_measurement():
    twenty = {f"tests/b.py::test_{k}[{case}]" for k in range(20) for case in "abc"}
    assert not list(problems(twenty, set(), TIMES))
    (problem,) = problems(twenty | {"[server] › b.spec.ts › new @slow"}, set(), TIMES)
    assert problem.startswith("21 slow test functions have no recorded time")
    assert "python -m tools.measure_tests" in problem


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("tests/a.py::test_b", "does not exist"),
        ("tests/a.py::test_a", f"each case of a function, such as {DEAR}"),
    ],
)
def test_only_an_existing_test_can_be_left_out(name, reason):
    (problem,) = problems({DEAR}, {name}, TIMES)
    assert reason in problem
    assert problem.endswith(name)


PATCH = "a.spec.ts › runs a patch @slow @covers:released @covers:views"
MARKS = {
    DEAR: {"engines"},
    CHEAP: {"engines"},
    BROWSER: set(),
    f"[server] › {PATCH}": {"released", "views"},
    f"[static host @slow] › {PATCH}": {"released", "views"},
    "tests/released/a.py::test_a": set(),
    "[server] › released-link.spec.ts › a": set(),
}
GUARANTEES = {"engines", "released", "views"}


def test_a_listing_gives_the_marks_of_both_tools():
    lines = [
        f"{DEAR} @covers:engines",
        DEAR,
        CHEAP,
        f"  [server] › {PATCH.replace('.ts', '.ts:3:1')}",
        "Total: 2 tests in 1 file",
    ]
    assert selection.listed_tests(lines) == {
        DEAR: {"engines"},
        CHEAP: set(),
        f"[server] › {PATCH}": {"released", "views"},
    }


@pytest.mark.parametrize("name", sorted(MARKS.keys() - {BROWSER}))
def test_neither_a_marked_test_nor_a_test_of_released_versions_can_be_left_out(name):
    assert not list(lost_coverage(MARKS, {BROWSER}, GUARANTEES))
    (problem,) = lost_coverage(MARKS, {BROWSER, name}, GUARANTEES)
    assert problem.endswith(f"Remove this line from {Path('tests/ci/left-out.txt')}: {name}")


def test_the_only_test_of_a_guarantee_may_be_renamed_but_cannot_disappear_or_lose_its_mark():
    others = {name: marks for name, marks in MARKS.items() if name not in (DEAR, CHEAP)}
    assert not list(lost_coverage(others | {"tests/b.py::test_b": {"engines"}}, set(), GUARANTEES))
    for marks in (others, others | {DEAR: set()}):
        (problem,) = lost_coverage(marks, set(), GUARANTEES)
        assert "No slow test covers the guarantee engines" in problem


def test_a_new_mark_needs_no_edit_unless_its_guarantee_is_unknown():
    assert not list(lost_coverage(MARKS | {BROWSER: {"engines"}}, set(), GUARANTEES))
    (problem,) = lost_coverage(MARKS | {BROWSER: {"egnines"}}, set(), GUARANTEES)
    assert "lacks the guarantee" in problem
    assert "a.spec.ts › b [c] @slow" in problem


def test_cheap_cases_share_an_entry_unless_they_are_left_out(tmp_path, monkeypatch):
    cases = {f"tests/a.py::test_a[{k}]": seconds for k, seconds in enumerate([0.2, 0.3, 0.4, 2.0])}
    monkeypatch.setattr(selection, "TIMES", tmp_path / "times.tsv")
    entries = measure_tests.entries(
        cases | {f"{BROWSER} @static": 0.1}, {*cases, BROWSER}, {"tests/a.py::test_a[2]"}
    )
    selection.write_times({"python": entries})
    assert selection.read_times() == {
        "python": {
            "tests/a.py::test_a": 0.5,
            "tests/a.py::test_a[2]": 0.4,
            "tests/a.py::test_a[3]": 2.0,
            BROWSER: 0.1,
        }
    }


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="the measurement needs Linux")
def test_the_cpu_time_of_a_process_counts_after_its_parent_has_ended(tmp_path):
    program = """if True:
        import os, time
        ended, held = os.pipe()
        if not os.fork():
            if not os.fork():
                while time.process_time() < 0.5: pass
            os._exit(0)
        os.close(held)
        os.read(ended, 1)
        print("tests/a.py::test_a PASSED", flush=True)
        raise SystemExit(3)
    """
    check = Check("orphan", [sys.executable, "-c", program])
    with ProcessPoolExecutor(1, get_context("spawn")) as pool:
        seconds, code = pool.submit(measure_tests.measure, check, tmp_path / "log", str(tmp_path)).result()
    assert (seconds.keys(), code) == ({"tests/a.py::test_a", "orphan"}, 3)
    assert sum(seconds.values()) >= 0.45  # the kernel counts in steps of 0.01 s


@pytest.mark.parametrize(("suite", "option"), [("python", "-k"), ("e2e", "--grep"), ("unit", None)])
def test_measuring_new_tests_uses_only_an_option_that_the_suites_tool_has(suite, option):
    only = measure_tests._only(SUITES[suite].split.ci[0], set())
    assert (only and only.command[-2]) == option
