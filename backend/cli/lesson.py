"""`ringcast lesson`: check lessons by playing them."""

from __future__ import annotations

import argparse
import sys
import textwrap
from pathlib import Path
from typing import TYPE_CHECKING, Any

from backend.cli.files import read_file
from engine.documents.limits import MAX_DOCUMENT

if TYPE_CHECKING:
    from backend.lessons.answers import Lesson


def add_to(commands: Any) -> None:
    """Add the command."""
    text = "check lessons by playing them, and print them; without a file: print the measures they can use"
    lesson = commands.add_parser("lesson", help=text, description=text)
    lesson.add_argument("files", metavar="FILE", nargs="*", help="a lesson (docs/write-a-lesson.md)")
    lesson.set_defaults(run=_check)


def _check(args: argparse.Namespace) -> int:
    # Loading these takes a while.
    from backend.lessons.document import LessonFile
    from backend.lessons.measures import vocabulary
    from backend.lessons.play import Player

    for measure, meaning in vocabulary().items() if not args.files else ():
        print(f"{measure:<16}{meaning}")
    for name in args.files:
        file = LessonFile(Path(name).name, read_file(name, MAX_DOCUMENT))
        if file.note:
            print(f"ringcast: {file.file}: {file.note}", file=sys.stderr)
        player = Player(file)
        for warning in player.warnings:
            print(f"ringcast: {warning}", file=sys.stderr)
        _print(player.lesson)
        for _, result in player.refused:
            print(f"Refused: {result.reason}")
    return 0


def _print(lesson: Lesson) -> None:
    """The lesson as a student reads it."""
    print(f"# {lesson.title}\n\n{lesson.summary}")
    for step in lesson.steps:
        print(f"\n## {step.title}\n")
        _print_text(step.before)
        if step.prediction is not None:
            print(step.prediction.question)
            for k, option in enumerate(step.prediction.options):
                print(f"  {'*' if k == step.prediction.right else '-'} {option}")
        if step.end > step.start:
            print(f"  … runs for {step.end - step.start:.1f} s …")
        _print_text(step.after)
    if lesson.challenge is not None:
        print(f"To beat: {lesson.challenge.best.text}")


def _print_text(paragraphs: list[str]) -> None:
    for paragraph in paragraphs:
        print(textwrap.fill(paragraph, 100))
