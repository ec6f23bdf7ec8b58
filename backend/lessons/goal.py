"""The goal of a challenge: what an attempt must have achieved when it ends, and the words for one that has not."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from backend.lessons.measures import Comparison, Moment, as_shown, comparison, quantity

_ELSE = re.compile(r"\s*,\s*else:\s*", re.IGNORECASE)
_SIGNS = {"=": "exactly", "<": "less than", ">": "more than", "<=": "at most", ">=": "at least"}


class Requirement(NamedTuple):
    """A comparison that must hold, and what the lesson says if it does not; empty: the figures say it."""

    wanted: Comparison
    refusal: str


def parts(line: str) -> tuple[str, str]:
    """The condition and the refusal in `duplicates = 0, else: Somebody got it twice.`."""
    condition, *refusal = _ELSE.split(line, maxsplit=1)
    return condition, "".join(refusal)


def requirements(condition: str, refusal: str) -> list[Requirement]:
    """One for each comparison of `a = 1 and b < 2`. Raises ScenarioError."""
    return [Requirement(comparison(part), refusal) for part in condition.split(" and ")]


def first_unmet(goal: Sequence[Requirement], now: Moment) -> Requirement | None:
    """None: the goal is reached. Figures are compared as they are shown, so 1.6 s is never less than 1.6 s."""
    # All are measured, so that a mistake in any of them shows.
    unmet = [one for one in goal if not one.wanted.admits(as_shown(one.wanted.name, one.wanted.value(now)))]
    return unmet[0] if unmet else None


def in_figures(wanted: Comparison, now: Moment) -> str:
    """Why a comparison fails: "8 transmissions, but the goal is less than 8."."""
    found = quantity(wanted.name, as_shown(wanted.name, wanted.value(now)))
    return f"{found}, but the goal is {_SIGNS[wanted.sign]} {wanted.number:g}."
