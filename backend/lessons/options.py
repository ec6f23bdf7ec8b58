"""Finds the option of a multiple-choice question that the run has shown to be right."""

import math
import re

from backend.lessons.measures import SECONDS, Value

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
    r"(?:(?P<grouped>[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?)|(?P<plain>(?:\d*[.,])?\d+(?:[eE][-+]?\d+)?))"
    rf"(?:\s*(?P<unit>{'|'.join(_UNITS_S)})s?\b)?"
)


def _value(amount: re.Match[str], name: str) -> float:
    """Return an amount such as "30 ms" in the unit of the measure `name`."""
    number = float((amount["grouped"] or "").replace(",", "") or amount["plain"].replace(",", "."))
    own_unit_s = 1 if name in SECONDS or name.endswith("_s") else _DAY_S if name.endswith("_days") else None
    return number * _UNITS_S[amount["unit"]] / own_unit_s if amount["unit"] and own_unit_s else number


def right_option(name: str, answer: Value, shown: str, options: list[str]) -> int | None:
    """Return the index of the option that matches the `answer` of the measure `name`, or None.

    If options begin with "about" and a number, the nearest wins, or the first of two that are equally near. Otherwise
    the option must begin with the answer as texts show it, which is `shown`, or with the same amount in other words.
    """
    if isinstance(answer, str):
        # The lookahead keeps the answer "b1" from matching an option that begins with "b12".
        pattern = rf"{re.escape(shown)}(?![\w.])"
        return next((k for k, option in enumerate(options) if re.match(pattern, option)), None)
    distances = [
        (round(abs(_value(amount, name) - answer), 9), k)
        for k, option in enumerate(options)
        if option.startswith("about ") and (amount := _AMOUNT.search(option))
    ]
    if distances:
        return min(distances)[1]
    for k, option in enumerate(options):
        amount = _AMOUNT.match(option)
        if amount is None or option[amount.end() :][:1].isalnum():  # "3rd" is no amount
            continue
        if math.isclose(_value(amount, name), float(shown.replace(",", ""))):
            return k
    return None
