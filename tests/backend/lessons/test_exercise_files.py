"""Tests a lecturer's exercise: its file, `ringcast lesson`, grading, and how a server offers it."""

import json
import re
import subprocess
import sys
from hashlib import sha256

import pytest

from backend import lessons
from backend.lessons.exercise_file import ExerciseFile, read_lesson, without_solution
from engine.core.errors import ScenarioError
from ringcast.cli import main
from tests.backend.lessons.test_exercises import DECLARED
from tests.engine.support import long_unless

TEXT = (DECLARED / "01-write-flooding.md").read_text("utf-8")
START, SOLUTION = (code.text for code in ExerciseFile("x.md", TEXT).code.values())


def ringcast(folder, *words):
    command = [sys.executable, "-m", "ringcast", *words]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False, cwd=folder)


def line_of(words):
    return TEXT[: TEXT.index(words)].count("\n") + 1


@pytest.mark.parametrize(
    ("old", "new", "place", "problem"),
    [
        ("Budget: 40", "Budget: many", "Budget: 40", "wrong value"),
        ("Budget: 40", "Budgit: 40", "Budget: 40", "unknown word Budgit"),
        ("Budget: 40", "", "Format", "no Budget"),
        ("quiet burst", "quiet loud", "Promises:", "wrong value"),
        ("quiet burst", "quiet link-fails", "Networks:", "link-fails needs cycles"),
        ("Cases: 48", "Cases: 2", "Cases:", "too few cases"),
        ("Settle: 8", "Settle: 20", "```json", "a publishes at 10 s, too close to the change at 1 s"),
        ('"do": "publish"', '"do": "subscribe"', "```json", "no publication has a subscriber"),
        ('"subscribe", "node": "b", "channel": "news"', '"corrupt", "node": "b", "layer": "*"', "```json", "corruption"),
        ('"subscribe", "node": "b", "channel": "news"', '"fail-node", "nodes": 2', "```json", "cannot follow"),
        ('"node": "b"', '"node": "z"', "```json", "unknown node"),
        ("## Hint", "## Clue", "## Hint", "no meaning in an exercise"),
        ("```python", "```c", "```python", "this block has no meaning"),
    ],
)  # fmt: skip
def test_an_error_in_an_exercise_file_names_its_line(old, new, place, problem):
    with pytest.raises(ScenarioError) as caught:
        read_lesson("mine.md", TEXT.replace(old, new).encode())
    assert caught.value.path == f"mine.md:{line_of(place)}"
    assert problem in caught.value.problem


@pytest.mark.parametrize("setting", ["Leases: required", "Line: 24", "Hop: 2", "Memory: 64"])
def test_exercise_format_3_refuses_the_settings_that_format_4_introduced(setting):
    old = re.sub(r"Format: \d", "Format: 3", TEXT)
    sentence = f"{setting} or so."
    exercise = read_lesson("x.md", old.replace("Line: 24", sentence).encode()).exercise
    assert exercise.summary.endswith(sentence)
    with pytest.raises(ScenarioError, match="Format: 9"):
        read_lesson("x.md", old.replace("Line: 24", setting).encode())


def test_an_exercise_in_utf_16_with_crlf_is_read_unchanged():
    saved = TEXT.replace("\n", "\r\n").encode("utf-16")
    assert read_lesson("x.md", saved).exercise == ExerciseFile("x.md", TEXT).exercise


def test_the_hash_of_an_exercises_rules_changes_with_the_message_budget_but_not_the_prose():
    def rules(old, new):
        return ExerciseFile("x.md", TEXT.replace(old, new)).exercise.rules

    assert rules("", "") == rules("publishes, and", "writes, and") != rules("Budget: 40", "Budget: 39")


@pytest.mark.parametrize("path", sorted(lessons.FOLDER.glob("exercises/*.md")), ids=lambda path: path.stem)
def test_removing_the_solution_leaves_the_rest_of_an_exercise_unchanged(path):
    text = path.read_text("utf-8")
    packed = ExerciseFile(path.name, without_solution(text))
    assert (packed.exercise, list(packed.code)) == (ExerciseFile(path.name, text).exercise, ["start"])


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize(
    ("old", "new", "status", "words"),
    [
        ("", "", 0, "The solution passes, with 33 of 40 messages."),
        ("Budget: 40", "Budget: 32", 2, "the solution fails: Every promise holds, but"),
        (START, SOLUTION, 2, "the starting code already solves the exercise"),
        ("if k != j:", "if k != j", 2, f"mine.md:{line_of('if k != j')}: "),
    ],
    ids=["right", "budget", "start", "syntax"],
)
def test_the_lesson_command_requires_failing_starting_code_and_a_passing_solution(
    tmp_path, monkeypatch, capfd, old, new, status, words
):
    (tmp_path / "mine.md").write_text(TEXT.replace(old, new).replace("Cases: 48", "Cases: 6"), "utf-8")
    monkeypatch.chdir(tmp_path)
    returned, printed = main(["lesson", "mine.md"]), "".join(capfd.readouterr())
    assert returned == status, printed
    assert words in printed


@pytest.mark.slow
def test_the_server_offers_an_exercise_without_executing_its_code_or_revealing_the_solution(
    own_server, tmp_path
):
    folder, mark = tmp_path / "course", tmp_path / "ran"
    folder.mkdir()
    text = TEXT.replace("FLOOD = ", f"open({str(mark)!r}, 'w').close()\nFLOOD = ")
    (folder / "1-mine.md").write_text(text, "utf-8")
    (folder / "2-tour.md").write_bytes((lessons.FOLDER / "04-shortcuts.md").read_bytes())
    http = own_server(lessons=folder).http
    assert http.get("/api/exercises").json()[-1]["name"] == "mine"
    answer = http.get("/api/exercises/mine")
    assert "def on_pub" in answer.json()["start"]
    assert "k != j" not in answer.text + http.get("/api/exercises").text
    assert http.get("/api/lessons").json()[-1]["name"] == "tour"
    assert [http.get(f"/api/lessons/{name}").status_code for name in ("tour", "mine")] == [200, 404]
    assert not mark.exists()


@pytest.mark.parametrize(
    ("file", "problem"),
    [
        ("shortcuts.md", "this name is taken"),
        ("a b.md", "part of a URL"),
        ("notes.txt", "there is no lesson"),
    ],
)
def test_a_lessons_folder_with_a_bad_file_name_or_no_lesson_is_refused(tmp_path, file, problem):
    (tmp_path / file).write_text(TEXT, "utf-8")
    with pytest.raises(ScenarioError, match=problem):
        lessons.files(tmp_path)


def graded(folder, text, *more):
    """Grade an answer with `ringcast check`, and return the exit code and the report."""
    (folder / "answer.py").write_bytes(text.encode())
    words = ["--exercise", "write-flooding", "--plugin", "answer.py", "--report", "-", *more]
    done = ringcast(folder, "check", *words)
    report = json.loads(done.stdout)
    assert (report["version"], report["exercise"]) == (1, "write-flooding")
    assert report["sha256"] == sha256(text.encode()).hexdigest()
    return done.returncode, report


@pytest.mark.slow
def test_a_solution_that_prints_still_gives_a_valid_json_report(tmp_path):
    status, report = graded(tmp_path, SOLUTION + "print('hello')\n")
    assert (status, report["outcome"], report["messages"]) == (
        0,
        "passed",
        {"sent": 33, "budget": 40},
    )
    assert report["built_in_messages"] == 21
    assert [one["state"] for one in report["promises"]] == ["ok"] * 3 + ["not tested"] * 9


@pytest.mark.slow
def test_grading_shows_nothing_that_the_answer_prints(tmp_path):
    printing = START.replace("# Try: print(v,", 'print("MINE", v,') + "print('MINE')\n"
    (tmp_path / "answer.py").write_text(printing, "utf-8")
    done = ringcast(tmp_path, "check", "--exercise", "write-flooding", "--plugin", "answer.py")
    assert (printing.count("MINE"), done.returncode, "MINE" in done.stdout + done.stderr) == (2, 1, False)


@pytest.mark.slow
def test_the_report_of_a_failed_answer_contains_the_counterexample(tmp_path):
    status, report = graded(tmp_path, START)
    assert (status, report["outcome"], report["promises"][0]["state"]) == (1, "failed", "failed")
    assert report["failure"]["scenario"] == json.loads((tmp_path / "counterexample.json").read_text())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "timeout", "status", "outcome", "words"),
    [
        ("def on_pub(:\n", "300", 2, "error", "answer.py:1: "),
        ("import os\nos._exit(0)\n", "300", 2, "error", "ended its process"),
        ("sum(range(10**15))\n", "2", 1, "timeout", "did not end within 2 s"),
        ("while True:\n    pass\n", "60", 2, "error", ":1: this loop exceeded 2,000,000 iterations"),
    ],
)
def test_grading_writes_a_report_even_if_the_answer_crashes_or_hangs(
    tmp_path, text, timeout, status, outcome, words
):
    code, report = graded(tmp_path, text, "--timeout", timeout)
    assert (code, report["outcome"]) == (status, outcome)
    assert words in report["sentence"]
    assert {one["state"] for one in report["promises"]} == {"not tested"}


@pytest.mark.slow
def test_the_check_report_marks_each_guarantee_as_ok_not_tested_or_not_promised(tmp_path):
    assert ringcast(tmp_path, "check", "shen", "--cases", "1", "--report", "r.json").returncode == 0
    states = {x["promise"]: x["state"] for x in json.loads((tmp_path / "r.json").read_text())["promises"]}
    assert [states[p] for p in ("quiet", "reboot", "corruption")] == ["ok", "not tested", "not promised"]


@pytest.mark.slow
def test_checking_against_an_exercise_file_uses_its_message_budget_and_refuses_the_promise_flag(tmp_path):
    (tmp_path / "mine.md").write_text(TEXT.replace("Budget: 40", "Budget: 20"), "utf-8")
    words = ["check", "flooding", "--exercise", "mine.md", "--cases", "3"]
    assert "and the budget is 20." in ringcast(tmp_path, *words).stdout
    assert "the exercise sets this option itself" in ringcast(tmp_path, *words, "--promise", "quiet").stderr


@pytest.mark.slow
def test_the_lesson_command_stops_an_endless_loop_in_a_solution_and_names_its_line(tmp_path):
    text = TEXT.replace("if k != j:", "while k != j:").replace(
        "            net.unicast(v, k, m)", "            pass"
    )
    (tmp_path / "mine.md").write_text(text, "utf-8")
    done = ringcast(tmp_path, "lesson", "mine.md")
    assert done.returncode == 2
    assert f"mine.md:{line_of('if k != j')}: this loop exceeded 200,000 iterations" in done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    ("setting", "words"),
    [
        long_unless(False, '"loss": 0.5', "radio loses messages, but"),
        long_unless(False, '"order": "random", "worst_delay_s": 3', "radio reorders messages, but"),
        ('"loss": 0.5, "order": "stale", "worst_delay_s": 3', "radio loses and reorders messages, but"),
    ],
)
def test_an_exercise_warns_that_the_check_ignores_loss_and_reordering(tmp_path, capsys, setting, words):
    text = TEXT.replace('"delay_s": 0.2', f'"delay_s": 0.2, {setting}').replace("Cases: 48", "Cases: 3")
    plain, file = ExerciseFile("x.md", TEXT), ExerciseFile("x.md", text)
    assert (plain.warning, file.task.example) == ("", plain.task.example)
    assert words in file.exercise.text[-1]
    (tmp_path / "mine.md").write_text(text, "utf-8")
    for command in (["lesson"], ["check", "flooding", "--out", str(tmp_path), "--exercise"]):
        assert main([*command, str(tmp_path / "mine.md")]) == 0
        assert words in capsys.readouterr().err


@pytest.mark.slow
def test_the_delivery_deadline_of_an_exercise_grows_with_the_link_delay_of_its_scenario(tmp_path):
    """The farthest subscriber is four hops away, which now takes 8 s instead of the allowed 1 s."""
    text = TEXT.replace('"delay_s": 0.2', '"delay_s": 2').replace("Cases: 48", "Cases: 3")
    (tmp_path / "mine.md").write_text(
        text.replace('"t": 10,', '"t": 30,').replace('"t": 12,', '"t": 32,').replace(": 20\n", ": 60\n"),
        "utf-8",
    )
    assert main(["lesson", str(tmp_path / "mine.md")]) == 0
