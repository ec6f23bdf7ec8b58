"""Parses and checks the goal of a challenge, and explains why an attempt has not reached it."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from backend.lessons.conditions import Comparison, comparisons
from backend.lessons.measures import OF_NODE, Moment, absence, figure, in_digits, measure, quantity

_ELSE = re.compile(r"\s*,\s*else:\s*", re.IGNORECASE)
_SIGNS = {"=": "exactly", "<": "less than", ">": "more than", "<=": "at most", ">=": "at least"}


class Requirement(NamedTuple):
    """A comparison that must hold, and the message if it does not. If `refusal` is empty, the numbers are shown."""

    wanted: Comparison
    refusal: str


def parts(line: str) -> tuple[str, str]:
    """Split a line such as `duplicates = 0, else: Somebody got it twice.` into its condition and its refusal."""
    condition, *refusal = _ELSE.split(line, maxsplit=1)
    return condition, "".join(refusal)


def requirements(condition: str, refusal: str) -> list[Requirement]:
    """Return a requirement for each comparison in a condition such as `a = 1 and b < 2`. Raises ScenarioError."""
    return [Requirement(wanted, refusal) for wanted in comparisons(condition)]


def first_unmet(goal: Sequence[Requirement], now: Moment) -> Requirement | None:
    """Return the first requirement that does not hold, or None if the goal is reached. Values are compared as they are
    displayed, so 1.6 s is never less than 1.6 s.
    """
    # All are measured, so that an error in any of them is reported.
    unmet = [requirement for requirement in goal if not requirement.wanted.holds(now, shown=True)]
    return unmet[0] if unmet else None


def target(wanted: Comparison) -> str:
    """Return what a comparison asks for, as a text shows it."""
    return wanted.written if wanted.number is None else in_digits(wanted.number)


def in_figures(wanted: Comparison, now: Moment) -> str:
    """Return a sentence on why a comparison fails, such as "8 transmissions, but the goal is less than 8"."""
    name, value = wanted.name, measure(wanted.name, now)
    if value is None:
        return without_value(name)
    if isinstance(value, int | float) and wanted.number is not None:
        # A measure of a node, such as `published d`, is no unit.
        is_unit = name.partition(" ")[0] not in OF_NODE or name.startswith("lacks ")
        found = quantity(name, value, now.format) if is_unit else f"`{name}` is {in_digits(value)}"
        return f"{found}, but the goal is {_SIGNS[wanted.sign]} {target(wanted)}."
    return f"`{name}` is {figure(name, value, now.format)}, but the goal is {wanted.written}."


def without_value(name: str) -> str:
    """Return the sentence that refuses an attempt because this measure has no value."""
    return f"`{name}` has no value, because {absence(name)}."
