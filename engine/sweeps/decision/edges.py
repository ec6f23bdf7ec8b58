"""Finds the settings of which the best choice has the lowest or highest value tried, so that a better value may exist."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any, Literal, TypeAlias

from engine.documents.wording import enumerated
from engine.sweeps.decision.answer import DecisionEdge
from engine.sweeps.decision.layout import Layout
from engine.sweeps.names import is_number

End: TypeAlias = Literal["lowest", "highest"]


class Edges:
    """The range of each number that differs among the variants of a protocol, or else among all choices."""

    def __init__(self, layout: Layout) -> None:
        self._layout, self._tried = layout, dict[tuple[str | None, str], set[float]]()
        self._numbers = [
            {path: x for of_axis in layout.settings(k) for path, x in of_axis.items() if is_number(x)}
            for k in range(len(layout.described))
        ]
        variants = defaultdict[str | None, list[dict[str, float]]](list)
        for choice, numbers in zip(layout.described, self._numbers, strict=True):
            variants[choice.protocol].append(numbers)
        for protocol, found in variants.items():
            # A variant that leaves a number to its default may lie beyond the others.
            for path in set(found[0]).intersection(*found):
                self._tried[protocol, path] = {numbers[path] for numbers in found}

    def of(self, choice: int, level: Iterable[int]) -> list[DecisionEdge]:
        """Return at most one edge for each axis and end. One value of an axis may set several numbers, such as timers.

        `level` has the choices with the same mean. A number in which they differ has made no difference.
        """
        described, found = self._layout.described, []
        protocol = described[choice].protocol
        equals = [self._numbers[k] for k in level if described[k].protocol == protocol]
        for of_axis in self._layout.settings(choice):
            at_end = defaultdict[End, dict[str, Any]](dict)
            for path, value in of_axis.items():
                tried = self._tried.get((protocol, path), set())
                if len(tried) > 1 and all(numbers[path] == value for numbers in equals):
                    if value == max(tried):
                        at_end["highest"][path] = value
                    elif value == min(tried) != 0:  # hardly any setting can go below 0
                        at_end["lowest"][path] = value
            found += [self._edge(end, values) for end, values in at_end.items()]
        return found

    def _edge(self, end: End, values: dict[str, Any]) -> DecisionEdge:
        settings = enumerated(self._layout.names.setting(path, value) for path, value in values.items())
        beyond = "higher" if end == "highest" else "lower"
        note = f"The {end} values tried were best ({settings}), so {beyond} values may be better still."
        return DecisionEdge(path=next(iter(values)), end=end, note=note)
