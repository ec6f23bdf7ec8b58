"""Implements `ringcast lesson`, which checks lessons by simulating them, and exercises by running their code."""

import argparse
import sys
import textwrap
from pathlib import Path
from typing import Any

from engine.documents.limits import MAX_DOCUMENT
from ringcast.cli.commands import add_command
from ringcast.inputs.files import read_file
lazy from backend import lessons
lazy from backend.lessons.answers import Lesson
lazy from backend.lessons.exercise_file import ExerciseFile, read_lesson
lazy from backend.lessons.measures import vocabulary
lazy from backend.lessons.play import Player
lazy from engine import registry
lazy from engine.check.report import check, finished
lazy from engine.plugins import load


def add_to(commands: Any) -> None:
    """Add the command `lesson` and its options to the subparsers."""
    grading = "To grade an answer to an exercise, use `ringcast check --exercise NAME --plugin FILE.py`."
    lesson = add_command(commands, "lesson", epilog=grading)
    lesson.add_argument("files", metavar="FILE", nargs="*", help="a lesson (docs/write-a-lesson.md)")
    lesson.set_defaults(run=_check)


def _check(args: argparse.Namespace) -> int:
    """Check and print each lesson or exercise. Without files, list the measures that lessons can use."""
    for measure, meaning in vocabulary().items() if not args.files else ():
        print(f"{measure:<16}{meaning}")
    for name in args.files:
        file = read_lesson(Path(name).name, read_file(name, MAX_DOCUMENT))
        if file.note:
            print(f"ringcast: {file.file}: {file.note}", file=sys.stderr)
        is_built_in = Path(name).resolve().is_relative_to(lessons.FOLDER.resolve())
        if not is_built_in and (problem := lessons.name_problem(file.name, lessons.files(None))):
            print(
                f"ringcast: {file.file}: rename this file for `ringcast serve`, because {problem}",
                file=sys.stderr,
            )
        if isinstance(file, ExerciseFile):
            _check_exercise(file)
            continue
        player = Player(file)
        for warning in player.warnings:
            print(f"ringcast: {warning}", file=sys.stderr)
        _print(player.lesson)
        # These are the attempts at the challenge that the lesson's lines `Fails:` require to be refused.
        for _, result in player.refused:
            print(f"Refused: {result.reason}")
    return 0


def _check_exercise(file: ExerciseFile) -> None:
    """Print an exercise, and check that its starting code fails and its solution passes. Raises ScenarioError."""
    if "solution" not in file.code:
        raise file.error(1, "no solution", "`## Solution` with a block ```python", "")
    if file.warning:
        print(f"ringcast: {file.file}: {file.warning}", file=sys.stderr)
    exercise = file.exercise
    print(f"# {exercise.title}\n\n{exercise.summary}\n")
    _print_text([*exercise.text, *(f"Hint: {' '.join(hint)}" for hint in exercise.hints), ""])
    for part in ("start", "solution"):
        code = file.code[part]
        # Blank lines before the code give its errors the line numbers of the exercise's file.
        specs = load.load_answer(file.file, "\n" * code.line + code.text, registry.BUILT_IN.values())
        report = finished(check(registry.add(specs)[-1].name, file.task))
        if part == "start" and report.outcome == "passed":
            raise file.error(
                code.line,
                "the starting code already solves the exercise",
                "code that fails, or a stricter task",
            )
        if part == "solution" and report.outcome != "passed":
            problem = f"the solution fails: {report.sentence.rstrip('.')}"
            raise file.error(code.line, problem, "code that passes, or an easier task")
        if part == "start":
            print(f"The starting code fails: {report.sentence}")
        elif report.messages is not None:
            print(
                f"The solution passes, with {report.messages.sent:,} of {report.messages.budget:,} messages."
            )


def _print(lesson: Lesson) -> None:
    """Print the lesson as a student reads it."""
    print(f"# {lesson.title}\n\n{lesson.summary}")
    for step in lesson.steps:
        print(f"\n## {step.title}\n")
        print(f"  Shows: {' '.join(step.show)}")
        for label in step.labels:
            print(f"  Label at {'–'.join(label.at)}: {label.text}")
        _print_text(step.before)
        if step.prediction is not None:
            print(step.prediction.question)
            for k, option in enumerate(step.prediction.options):
                print(f"  {'*' if k == step.prediction.right else '-'} {option}")
            if step.prediction.right is None:
                print("  This question has no grade.")
        if step.end > step.start:
            print(f"  … runs for {step.end - step.start:.1f} s …")
        _print_text(step.after)
    if lesson.challenge is not None:
        print(f"To beat: {lesson.challenge.best.text}")


def _print_text(paragraphs: list[str]) -> None:
    for paragraph in paragraphs:
        print(textwrap.fill(paragraph, 100))
