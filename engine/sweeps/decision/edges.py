"""Finds the settings of which the best choice has the lowest or highest value tried, so that a better value may exist."""

from collections import defaultdict
from typing import Any, Literal, TypeAlias

from engine.documents.wording import enumerated
from engine.sweeps.decision.answer import DecisionEdge
from engine.sweeps.decision.layout import Layout
from engine.sweeps.names import is_number

End: TypeAlias = Literal["lowest", "highest"]


class Edges:
    """The range of each number that differs among the variants of a protocol, or else among all choices."""

    def __init__(self, layout: Layout) -> None:
        self._layout = layout
        self._tried = defaultdict[tuple[str | None, str], set[float]](set)
        for k, choice in enumerate(layout.described):
            for path, value in (item for of_axis in layout.settings(k) for item in of_axis.items()):
                if is_number(value):
                    self._tried[choice.protocol, path].add(value)

    def of(self, choice: int) -> list[DecisionEdge]:
        """Return at most one edge for each axis and end. One value of an axis may set several numbers, such as timers."""
        protocol, found = self._layout.described[choice].protocol, []
        for of_axis in self._layout.settings(choice):
            at_end = defaultdict[End, dict[str, Any]](dict)
            for path, value in of_axis.items():
                if is_number(value) and len(tried := self._tried[protocol, path]) > 1:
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
