"""Finds the right option in a question of an earlier format, whose author could not mark it.

A wrong grade is worse than none. So a question is graded only if all its options are plain, and one of them is right.
"""

import math
import re
from collections.abc import Collection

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
_CONTINUATION = (
    "or|and|but also|as well as|plus|times|per|for each|for every|maybe|perhaps|up to|at least|at most"
)
"""After a comma, these words change the number or the list, instead of explaining it."""
_EXPLANATION = rf"(?:\.|: .+|, (?!\d|(?:{_CONTINUATION})\b).+)?"
# A comma separates thousands where it can, as in 1,500. Otherwise it is a decimal comma, as in 0,3.
_AMOUNT = re.compile(
    r"(?P<about>[Aa]bout )?"
    r"(?:(?P<grouped>[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?)|(?P<plain>-?(?:\d*[.,])?\d+(?:[eE][-+]?\d+)?))"
    rf"(?:\s?(?P<unit>{'|'.join(_UNITS_S)})s?)?{_EXPLANATION}"
)
_MARKUP = re.compile(r"\*\*|`")
_BETWEEN_NAMES = re.compile(r"(,? and |, |: |\.$)")


class Ungraded(Exception):
    """The question has no certain answer. `option` is the index of the option that causes this, if one does."""

    def __init__(self, reason: str, option: int | None = None) -> None:
        super().__init__(reason)
        self.option = option


def right_option(
    name: str, answer: Value, options: list[str], rules: FormatRules, nodes: Collection[str] = ()
) -> int:
    """Return the index of the option that states the `answer` of the measure `name`, or else of the nearest estimate.

    `nodes` has the names of the network's nodes. Raises Ungraded, or ScenarioError if all numbers are wrong.
    """
    options = [_MARKUP.sub("", option) for option in options]
    if answer is None:
        raise Ungraded(f"`{name}` has no value here")
    if isinstance(answer, Names):
        return _only([k for k, option in enumerate(options) if _lists(answer, option, k, nodes)])
    if isinstance(answer, str):  # a parameter that is a word
        for k, option in enumerate(options):
            if option != answer and not re.fullmatch(rf"[\w-]+{_EXPLANATION}", option):
                raise Ungraded("this option is more than one word", k)
        stated = re.compile(re.escape(answer) + _EXPLANATION)
        return _only([k for k, option in enumerate(options) if stated.fullmatch(option)])
    return _nearest(name, answer, options, rules)


def resembles_option(text: str, answer: Value, nodes: Collection[str]) -> bool:
    """Return whether a list item outside the options is plain or an estimate, and so may be meant as an option."""
    text = _MARKUP.sub("", text)
    if isinstance(answer, Names):
        return _BETWEEN_NAMES.split(text)[0] in (*nodes, *answer.names, "nobody")
    if isinstance(answer, str):
        return text.startswith(answer)
    amount = _AMOUNT.match(text)
    return amount is not None and bool(amount["about"] or _AMOUNT.fullmatch(text))


def _only(right: list[int]) -> int:
    if len(right) != 1:
        raise Ungraded("this option is right too", right[1]) if right else Ungraded("no option is right")
    return right[0]


def _nearest(name: str, answer: float, options: list[str], rules: FormatRules) -> int:
    """Return the option that equals the answer, exactly or as a text shows it, or else the nearest estimate."""
    text = figure(name, answer, rules)
    amounts = [_amount(option, k, name) for k, option in enumerate(options)]
    distances = {
        k: (round(abs(value - answer), 9), is_estimate)
        for k, (value, is_estimate) in enumerate(amounts)
        if is_estimate or math.isclose(value, answer) or math.isclose(value, float(text.replace(",", "")))
    }
    if not distances:
        remedy = f"an option that begins with {text}, or options that begin with `about`"
        raise ScenarioError("Answer", text, remedy, "no option is right")
    least = min(distances.values())
    right = _only([k for k, distance in distances.items() if distance == least])
    value, is_estimate = amounts[right]
    for k, (other, _) in enumerate(amounts):
        if round(abs(other - answer), 9) < least[0]:
            raise Ungraded(f"this option is nearest to the answer, {text}, but lacks `about`", k)
    if is_estimate and not math.isclose(value, answer, rel_tol=1 - 1 / _FARTHEST):
        raise Ungraded(f"the nearest estimate is far from the answer, {text}", right)
    return right


def _amount(option: str, k: int, name: str) -> tuple[float, bool]:
    """Return the number of option `k` in the unit of the measure `name`, and whether it is an estimate."""
    amount = _AMOUNT.fullmatch(option)
    own_unit_s = 1 if name in SECONDS or name.endswith("_s") else _DAY_S if name.endswith("_days") else None
    if amount is None or (amount["unit"] and not own_unit_s):
        raise Ungraded("this option is not a plain number", k)
    number = float((amount["grouped"] or "").replace(",", "") or amount["plain"].replace(",", "."))
    if own_unit_s and amount["unit"]:
        number *= _UNITS_S[amount["unit"]] / own_unit_s
    return number, bool(amount["about"])


def _lists(answer: Names, option: str, k: int, nodes: Collection[str]) -> bool:
    """Return whether option `k` lists exactly these nodes or ring positions."""
    # The parts alternate between a name and a separator. An explanation begins at the first part that is no name.
    parts = _BETWEEN_NAMES.split(option)
    names: list[str] = []
    for separator, part in zip(["", *parts[1::2]], parts[::2], strict=True):
        if separator == ": " or not (part in nodes or part.isdecimal() or part == "nobody"):
            break
        names.append(part)
    if not names or not re.fullmatch(_EXPLANATION, "".join(parts[2 * len(names) - 1 :])):
        raise Ungraded("this option is not a plain list of nodes", k)
    if names[1:] and " and " not in option and names[0].isdecimal() and answer.names == (names[0],):
        raise Ungraded("this option can be a list, or a number with an explanation", k)
    return set(names) - {"nobody"} == set(answer.names)
