"""Finds the option of a multiple-choice question that the run has shown to be right."""

import math
import re

from backend.lessons.format_rules import FormatRules
from backend.lessons.measures import SECONDS, Names, Value, figure
from engine.core.errors import ScenarioError

_FARTHEST = 3
"""The factor by which the right estimate may miss the answer. Beyond it, another option or unit is probably meant."""
_DAY_S = 86_400
_UNITS_S = {
    **dict.fromkeys(("µs", "microsecond"), 1e-6),
    **dict.fromkeys(("ms", "millisecond"), 1e-3),
    **dict.fromkeys(("s", "sec", "second"), 1),
    **dict.fromkeys(("min", "minute"), 60),
    **dict.fromkeys(("h", "hour"), 3_600),
    "day": _DAY_S,
    "week": 7 * _DAY_S,
    "month": 365 / 12 * _DAY_S,
    "year": 365 * _DAY_S,
}
# A comma separates thousands where it can, as in 1,500. Otherwise it is a decimal comma, as in 0,3.
_AMOUNT = re.compile(
    r"(?:(?P<grouped>[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?)"
    r"|(?P<plain>(?:(?<!\w)-?\d*[.,]|(?<!\w)-)?\d+(?:[eE][-+]?\d+)?))"
    rf"(?:\s*(?P<unit>{'|'.join(_UNITS_S)})s?\b)?"
)


def right_option(name: str, answer: Value, options: list[str], rules: FormatRules) -> int | None:
    """Return the index of the option that matches the `answer` of the measure `name`, or None. Raises ScenarioError.

    The nearest of the options that begin with the answer or with "about" wins, or the first of two equal estimates.
    """
    if answer is None:
        return None
    if isinstance(answer, str | Names):
        return _naming(str(answer), options, rules)
    shown = float(figure(name, answer, rules).replace(",", ""))
    candidates = []
    for k, option in enumerate(options):
        is_estimate = option.lower().startswith("about ")
        value = _value(option, name, rules, is_estimate=is_estimate)
        if value is not None and (is_estimate or math.isclose(value, answer) or math.isclose(value, shown)):
            candidates.append((round(abs(value - answer), 9), is_estimate, k, value))
    if not candidates:
        return None
    _, is_estimate, right, value = min(candidates)
    if is_estimate and rules.checks_questions:
        _check_estimate(value, answer, options, right)
    return right


def _check_estimate(value: float, answer: float, options: list[str], right: int) -> None:
    """Raise ScenarioError if an option such as "more than 1 year" or "never" might be better than the nearest estimate."""
    for option in options:
        if _AMOUNT.search(option) and not _AMOUNT.match(option.lower().removeprefix("about ").lstrip()):
            remedy = "an option that begins with a number or with `about`"
            raise ScenarioError("Answer", option, remedy, "this option cannot be compared with an estimate")
    if not math.isclose(value, answer, rel_tol=1 - 1 / _FARTHEST):
        remedy = f"an option near {answer:g}, which is in the measure's unit"
        raise ScenarioError("Answer", options[right], remedy, "the nearest estimate is far from the answer")


def _naming(answer: str, options: list[str], rules: FormatRules) -> int | None:
    """Return the first option that begins with the name or list `answer`, and not with "a1" or "a and b" for "a"."""
    begins = rf"{re.escape(answer)}(?![\w.])"
    patterns = [rf"{begins}(?!(?:, \S+)* and )", *([] if rules.checks_questions else [begins])]
    return next(
        (k for pattern in patterns for k, option in enumerate(options) if re.match(pattern, option)), None
    )


def _value(option: str, name: str, rules: FormatRules, *, is_estimate: bool) -> float | None:
    """Return the amount of an option, such as "30 ms", in the unit of the measure `name`. Raises ScenarioError."""
    amount = _AMOUNT.search(option) if is_estimate else _AMOUNT.match(option)
    if rules.checks_questions and is_estimate and (amount is None or option[: amount.start()].split()[1:]):
        raise ScenarioError("Answer", option, "digits after `about`", "this option has no number")
    if amount is None:
        return None
    number = float((amount["grouped"] or "").replace(",", "") or amount["plain"].replace(",", "."))
    own_unit_s = 1 if name in SECONDS or name.endswith("_s") else _DAY_S if name.endswith("_days") else None
    if own_unit_s and amount["unit"]:
        return number * _UNITS_S[amount["unit"]] / own_unit_s
    rest = option[amount.end() :]
    if rules.checks_questions and own_unit_s and rest.lstrip()[:1] not in ",;:.(":
        units = f"a number alone, or with one of {', '.join(_UNITS_S)}"
        raise ScenarioError("Answer", option, units, "this option has an unknown unit")
    return number if is_estimate or not rest[:1].isalnum() else None  # "3rd" is no amount
