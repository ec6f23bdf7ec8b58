"""`./test` repeats a check only if its result can have changed, and `--failed` repeats only the failures."""

import subprocess
import sys
from dataclasses import replace

import pytest

from tools import results, runner, steps, suites
from tools.checks import Check, Suite

COUNT = "open({!r}, 'a').write('x'); "


@pytest.fixture
def clone(tmp_path, monkeypatch):
    folder = tmp_path / "clone"
    (folder / "docs").mkdir(parents=True)
    for name, text in {"code.py": "", "docs/page.md": "", ".gitignore": "*.log"}.items():
        (folder / name).write_text(text)
    subprocess.run(["git", "init", "-q"], cwd=folder, check=True)
    subprocess.run(["git", "add", "."], cwd=folder, check=True)
    for module in (results, steps):
        monkeypatch.setattr(module, "ROOT", folder)
    monkeypatch.setattr(results, "RESULTS", tmp_path / "results")
    monkeypatch.setattr(runner, "LOGS", tmp_path)
    return folder


@pytest.fixture
def runs(clone, tmp_path):
    """Runs a check, and returns how often its command has run so far."""
    counter = tmp_path / "counter"

    def run(program="pass", extra=(), ignores=("docs/*",), **options):
        check = Check("check", [sys.executable, "-c", COUNT.format(str(counter)) + program], ignores=ignores)
        runner.run([Suite("", [check])], extra, **options)
        return len(counter.read_text())

    return run


def test_the_test_runner_counts_a_cached_pass_without_rerunning_the_check(runs, capsys):
    assert [runs(), runs()] == [1, 1]
    assert capsys.readouterr().out.splitlines()[-1] == "1 passed, 0 failed"
    assert runs(again=True) == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "repeated"),
    [
        (lambda clone: (clone / "code.py").write_text("changed"), True),
        (lambda clone: (clone / "code.py").unlink(), True),
        (lambda clone: (clone / "code.py").rename(clone / "other.py"), True),
        (lambda clone: (clone / "new ü.txt").touch(), True),
        (lambda clone: (clone / ".git").rename(clone / "no-git"), True),
        (lambda clone: (clone.parent / "results" / "check.json").write_text('{"inp'), True),
        (lambda clone: (clone / "code.py").touch(), False),
        (lambda clone: (clone / "docs" / "page.md").write_text("changed"), False),
        (lambda clone: (clone / "server.log").touch(), False),
    ],
)
def test_the_test_runner_reruns_a_passed_check_only_if_its_input_files_change(runs, clone, change, repeated):
    runs()
    change(clone)
    assert runs() == 1 + repeated


def test_a_check_is_repeated_if_its_command_or_browser_changes(runs, monkeypatch):
    assert [runs(), runs("1")] == [1, 2]
    monkeypatch.setenv("E2E_CHROMIUM", "another")
    assert runs("1") == 3


@pytest.mark.parametrize("options", [{"program": "raise SystemExit(1)"}, {"ignores": None}])
def test_failures_and_checks_with_unknown_inputs_are_always_repeated(runs, options):
    assert [runs(**options), runs(**options)] == [1, 2]


def test_passing_selected_tests_is_not_cached_as_a_pass_of_the_whole_check(runs):
    assert [runs(extra=["-k"]), runs(), runs(extra=["-k"])] == [1, 2, 3]


def test_a_pass_is_not_cached_if_an_input_changed_during_the_check(runs, clone):
    program = f"open({str(clone / 'code.py')!r}, 'w').write('changed')"
    runs(program)
    (clone / "code.py").write_text("")
    assert runs(program) == 2


@pytest.mark.slow
def test_the_option_to_rerun_failures_runs_only_the_failed_tests_until_they_pass(
    clone, tmp_path, monkeypatch, capsys
):
    monkeypatch.setattr(suites, "REPORTS", tmp_path)
    monkeypatch.setattr(suites, "CACHE", tmp_path)
    tests = clone / "test_two.py"
    tests.write_text("def test_good(): pass\ndef test_bad(): assert False")
    check = suites._pytest("two", str(tests), ignores=())
    other = Check("other", [sys.executable, "-c", ""], ignores=())
    suite = Suite("", [replace(check, env={"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}), other])

    def closing_line(**options):
        runner.run([suite], **options)
        return capsys.readouterr().out.splitlines()[-1]

    monkeypatch.setattr(runner, "ROOT", tmp_path)
    assert closing_line() == "2 passed, 1 failed"
    assert closing_line(only_failed=True) == "0 passed, 1 failed"
    tests.write_text("def test_good(): pass\ndef test_bad(): pass")
    assert closing_line(only_failed=True) == "1 passed, 0 failed"
    assert closing_line(only_failed=True) == "0 passed, 0 failed"
    assert closing_line() == "3 passed, 0 failed"


@pytest.mark.usefixtures("clone")
def test_the_test_runner_reruns_checks_whose_frontend_build_had_failed(monkeypatch, capsys):
    def build():
        builds.append(works)
        if not works:
            raise runner.Stop("broken")

    builds, works = [], False
    monkeypatch.setattr(runner, "build", build)
    for module in (runner.static_page, runner.docs):
        monkeypatch.setattr(module, "build", lambda: None)
    monkeypatch.setattr(runner, "ROOT", runner.LOGS)
    server, browser = (
        Suite("", [Check(name, [sys.executable, "-c", ""], ignores=())], needs_page=True, alone=alone)
        for name, alone in (("server", False), ("browser", True))
    )
    # The server's tests have passed, but on the files of an earlier build.
    assert [runner.run([server]), runner.run([server])] == [1, 1]
    assert [runner.run([server, browser]), runner.run([server, browser], only_failed=True)] == [1, 1]
    works = True
    assert runner.run([server, browser], only_failed=True) == 0
    assert capsys.readouterr().out.splitlines()[-1] == "2 passed, 0 failed"
    assert builds == [False, False, False, False, True]
