"""Lessons and exercises written for released versions still work, and are graded as they were."""

import json
import re

import pytest

from backend import lessons
from backend.lessons.exercise_file import ExerciseFile
from engine.registry import BUILT_IN, PROTOCOLS
from engine.scenario.scenario import load_scenario
from tests.released.support import HERE, each, each_version, frozen, get, paths, spelt_out, upgraded, within


@pytest.mark.slow
@each("lessons.json")
def test_a_server_simulates_a_lesson_of_an_earlier_release(server_of, version, name, then):
    lesson = spelt_out(get(server_of(version), f"lessons/{name}").json())
    if "keys" in then:  # since 2.5.0, the steps print each measure as [name=value]
        # Before 3.0.0, a command wrote the automatic sizes of the tables into the scenario.
        sizes = (".protocol.params.memory", ".protocol.params.remember_s")
        assert {key for key in then["keys"] if not key.endswith(sizes)} <= paths(lesson)
        values = dict(re.findall(r"\[(\w+)=(.*?)\]", json.dumps(lesson["steps"])))
        assert within(values, then["values"]) == then["values"]
        return
    if isinstance(then, dict):  # 2.4.0
        assert within(lesson, then) == then
        assert "{routes_taken" not in json.dumps(lesson["steps"]), "a measure has no value"
        return
    title, steps = then
    steps = (
        [{}] * steps if isinstance(steps, int) else steps
    )  # versions before 2.3.0 recorded only their number
    assert lesson["title"] == title
    assert [within(*pair) for pair in zip(lesson["steps"], steps, strict=True)] == steps


@pytest.mark.parametrize(
    "file",
    [
        "2.1.0/lessons/01-from-the-guide.md",
        pytest.param("2.1.0/lessons/04-my-duplicates.md", marks=pytest.mark.slow),
        pytest.param("2.2.0/lessons/02-my-relay.md", marks=pytest.mark.slow),
        pytest.param("2.3.0/lessons/01-my-view.md", marks=pytest.mark.slow),
        pytest.param("2.3.0/lessons/02-my-class.md", marks=pytest.mark.slow),
        pytest.param("2.4.0/lessons/01-my-mesh.md", marks=pytest.mark.slow),
        pytest.param("2.5.0/lessons/01-sleep.md", marks=pytest.mark.slow),
        pytest.param("2.6.0/lessons/01-unused-links.md", marks=pytest.mark.slow),
        pytest.param("2.6.0/lessons/02-earlier-rule.md", marks=pytest.mark.slow),
        pytest.param("2.7.0/lessons/01-on-the-path.md", marks=pytest.mark.slow),
    ],
)
def test_the_lesson_command_accepts_lesson_and_exercise_files_of_earlier_releases(ringcast, file):
    assert ringcast("lesson", HERE / file)


@pytest.mark.parametrize(
    ("file", "rules"),
    [
        ("2.1.0/lessons/04-my-duplicates.md", "12811143"),
        ("2.1.0/lessons/05-my-leases.md", "f082ad1c"),
        ("2.2.0/lessons/02-my-relay.md", "0f543988"),
        ("2.2.0/lessons/03-my-leases.md", "4865116e"),
        ("2.3.0/lessons/02-my-class.md", "24265c2a"),
    ],
)
def test_a_released_exercise_keeps_the_hash_under_which_students_results_are_stored(file, rules):
    """The browser stores a result under `rules`. These are the values that the release computes for the name x."""
    assert ExerciseFile("x.md", (HERE / file).read_bytes()).exercise.rules == rules


@each_version("browser.json", having="best")
def test_a_built_in_challenge_keeps_the_hash_under_which_students_results_are_stored(answer_of, version):
    """A result under another hash no longer counts. If a challenge must change, the changelog must name it."""
    keys = {f"ringcast.challenge.{x['name']}.{x['rules']}" for x in answer_of("2.0.1", "lessons")}
    assert set(frozen(version, "browser.json")["storage"]) <= keys


@pytest.mark.slow
@pytest.mark.parametrize("name", ["leases", "healing"])
def test_stored_and_shared_results_of_a_rewritten_lesson_still_count(name):
    """A shared result counts only if the challenge begins with the same run at the same time."""
    then, player = frozen("2.6.0", "challenges.json")[name], lessons.played(name)
    assert (lessons.files(None)[name].rules, player.lesson.steps[-1].start) == (then["rules"], then["start"])
    result = player.judge(load_scenario(upgraded("2.6.0", then["solution"])), then["start"] + 40)
    assert (result.state, result.value) == ("solved", then["best"])


@pytest.mark.slow
def test_the_results_and_step_addresses_of_the_lesson_on_leases_still_count(server_of):
    """The second link was shared after a rewind, so it opens before its run has solved the challenge."""
    then, server = frozen("2.7.0", "challenges.json")["leases"], server_of("2.7.0")
    lesson = get(server, "lessons/leases").json()
    assert (lesson["rules"], [step["title"] for step in lesson["steps"]]) == (then["rules"], then["steps"])
    for fragment in then["shared"]:
        result = server.http.post("/api/lessons/leases/results", json={"fragment": fragment}).json()
        assert (result["state"], result["text"]) == ("solved", then["result"])


@pytest.mark.slow
def test_an_old_exercise_with_a_delivery_deadline_too_short_for_large_networks_stays_solvable(
    ringcast, tmp_path
):
    text = (HERE / "2.1.0/lessons/04-my-duplicates.md").read_text("utf-8")
    for old, new in (
        ("Deliver: 2", "Deliver: 0.1"),
        ("Cases: 48", "Cases: 4"),
        ('"delay_s": 0.4', '"delay_s": 0.01'),
    ):
        assert old in text
        text = text.replace(old, new)
    (tmp_path / "quick.md").write_text(text, "utf-8")
    assert "The solution passes" in ringcast("lesson", tmp_path / "quick.md")


@pytest.mark.parametrize("file", sorted(str(x.relative_to(HERE)) for x in HERE.glob("*/answers/*.py.txt")))
def test_an_exercise_answer_of_an_earlier_release_loads(ringcast, files_of, file):
    version, _, path = file.removesuffix(".txt").partition("/")
    listed = ringcast("protocols", "--plugin", files_of(version) / path)
    (name,) = PROTOCOLS.keys() - BUILT_IN.keys()
    assert f"\n{name}: " in listed


@each("checks.json", having="words", fast="2.1.0-failed")
def test_the_check_command_reproduces_the_reports_of_earlier_releases(
    ringcast, files_of, tmp_path, version, name, then
):
    words = [word.replace("HERE", str(files_of(version))) for word in then["words"]]
    file = tmp_path / "report.json"
    ringcast("check", *words, "--out", tmp_path, "--report", file, expected=then["code"])
    now, was = json.loads(file.read_text("utf-8")), frozen(version, f"check-report-{name}.json")
    assert set(was) <= set(now)
    same = ("version", "outcome", "protocol", "exercise", "seed", "cases", "sha256", "messages")
    if "searches" in was:  # since 2.2.0
        same += ("exhaustive", "assumptions")
        assert paths(was["searches"]) <= paths(now["searches"])
        assert {x["family"] for x in was["searches"]} <= {x["family"] for x in now["searches"]}
    assert {key: now[key] for key in same} == {key: was[key] for key in same}
    if was["failure"]:
        assert set(was["failure"]) <= set(now["failure"])
        assert json.loads(ringcast("unlink", was["failure"]["link"]))["protocol"]["name"] == was["protocol"]


@pytest.mark.slow
@each("checks.json", having="outcome")
def test_an_answer_to_a_released_exercise_with_a_class_keeps_its_verdict(
    ringcast, files_of, tmp_path, version, name, then
):
    folder, file = files_of(version), tmp_path / "report.json"
    words = ["--plugin", folder / name, "--exercise", folder / "lessons/02-my-class.md", "--processes", 1]
    ringcast("check", *words, "--out", tmp_path, "--report", file, expected=then["code"])
    now = json.loads(file.read_text("utf-8"))
    assert (now["outcome"], now["sha256"]) == (then["outcome"], then["sha256"])
    assert set(then["keys"]) <= paths(now)
