"""Parses and evaluates the conditions of the lines `Until:`, `Goal:` and `Answer:`, such as `sends < 8 and wrong = 0`.

A measure without a value fails every comparison except `= none`.
"""

import operator
import re
from collections.abc import Callable
from functools import lru_cache
from typing import NamedTuple

from backend.lessons.format_rules import FormatRules
from backend.lessons.measures import Moment, Names, Value, as_shown, brief_figure, measure
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of

_OPERATORS: dict[str, Callable[[float, float], bool]] = {
    "=": operator.eq,
    "<=": operator.le,
    ">=": operator.ge,
    "<": operator.lt,
    ">": operator.gt,
}
_COMPARISON = re.compile(r"([^<>=]+?)\s*(<=|>=|<|>|=)\s*([^<>=]+)")
_NUMBER = re.compile(r"(?:[1-9]\d{0,2}(?:,\d{3})+|\d+)\.?\d*|\.\d+")
_WORD = re.compile(r'"([^"]*)"|([^\s,]+)')
_OUTSIDE_QUOTES = r'(?=[^"]*(?:"[^"]*"[^"]*)*$)'
_AND, _OR = (re.compile(f" {word} {_OUTSIDE_QUOTES}") for word in ("and", "or"))
_FORMS = "a comparison such as `sends < 8`, `receivers = a b` or `delay = none`"


class Comparison(NamedTuple):
    """A comparison of the measure `name` with what is `written` after the sign.

    The measure decides what that means, because 3 may be a number or a node.
    """

    name: str
    sign: str
    written: str

    @property
    def number(self) -> float | None:
        """What is written as a number, if it is one."""
        return float(self.written.replace(",", "")) if _NUMBER.fullmatch(self.written) else None

    def holds(self, now: Moment, *, shown: bool = False) -> bool:
        """Return whether the comparison is true. With `shown`, numbers are rounded as in texts. Raises ScenarioError."""
        value = measure(self.name, now)
        if self.written == "none" and not isinstance(value, str):
            return value is None or (isinstance(value, Names) and not value.ids)
        if value is None:
            return False
        if isinstance(value, str | Names):
            return self._names(value, now)
        if (number := self.number) is None:
            allowed = "`none`, or a number without a unit, such as 0.03 for 30 ms"
            raise ScenarioError(self.name, self.written, allowed, f"`{self.name}` is a number")
        return _OPERATORS[self.sign](as_shown(self.name, value, now.format) if shown else value, number)

    def _names(self, value: str | Names, now: Moment) -> bool:
        """Return whether exactly this word or set is written. Raises ScenarioError."""
        if self.sign != "=":
            raise ScenarioError(self.name, self.name, "a measure that is a number", "this is not a number")
        if isinstance(value, str):
            return value == self.written.strip('"')
        if self.written == "nobody":
            return not value.ids
        wanted, ids = [quoted or bare for quoted, bare in _WORD.findall(self.written)], now.run.network.ids
        for word in wanted if not self.name.startswith("positions ") else ():
            if word not in ids:
                raise ScenarioError(self.name, word, one_of(word, ids, 40), "there is no such node")
        return set(wanted) == set(value.ids)


class Condition(NamedTuple):
    """Alternatives, of which one must hold with all its comparisons."""

    alternatives: tuple[tuple[Comparison, ...], ...]

    @property
    def names(self) -> list[str]:
        """The measures that it compares, each once."""
        return list(dict.fromkeys(one.name for alternative in self.alternatives for one in alternative))

    def holds(self, now: Moment, *, shown: bool = False) -> bool:
        """Return whether the condition is true. With `shown`, numbers are rounded as in texts. Raises ScenarioError."""
        return any(all(one.holds(now, shown=shown) for one in each) for each in self.alternatives)

    def found(self, now: Moment) -> str:
        """Return the values of its measures, as in "sends = 4, delay = none". Raises ScenarioError."""
        return ", ".join(f"{name} = {literal(name, measure(name, now), now.format)}" for name in self.names)


def literal(name: str, value: Value, rules: FormatRules) -> str:
    """Return the value of the measure `name` as a condition would have it."""
    if isinstance(value, Names):
        is_plain = re.compile(r"(?!(and|or|none|nobody)$)[^\s,]+").fullmatch
        return " ".join(word if is_plain(word) else f'"{word}"' for word in value.ids) or "nobody"
    return brief_figure(name, value, rules)


def comparisons(text: str) -> tuple[Comparison, ...]:
    """Parse comparisons that are joined by `and`. Raises ScenarioError."""
    parsed = []
    for part in map(str.strip, _AND.split(text)):
        found = _COMPARISON.fullmatch(part)
        if found is None or (found[2] != "=" and not _NUMBER.fullmatch(found[3])):
            raise ScenarioError(
                part, part, f"{_FORMS}; numbers have no unit, and lists no `and`", "not a condition"
            )
        parsed.append(Comparison(*found.groups()))
    return tuple(parsed)


@lru_cache(maxsize=1_024)
def condition(text: str) -> Condition:
    """Parse a condition such as `delivered = 2 and time < 30 or wrong = 0`. Raises ScenarioError."""
    return Condition(tuple(map(comparisons, _OR.split(text))))
