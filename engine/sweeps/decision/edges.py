"""Finds the settings of which the best choice has the lowest or highest value tried, so that a better value may exist."""

from collections import defaultdict
from typing import Literal

from engine.sweeps.decision.answer import DecisionEdge
from engine.sweeps.decision.layout import Layout
from engine.sweeps.names import in_sentence, is_number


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
        """Return at most one edge for each axis. Of several numbers inside one value, the first stands for all."""
        layout, protocol = self._layout, self._layout.described[choice].protocol
        found = []
        for of_axis in layout.settings(choice):
            varied = [
                x for x, value in of_axis.items() if is_number(value) and len(self._tried[protocol, x]) > 1
            ]
            for path in varied[:1]:
                value, tried = of_axis[path], self._tried[protocol, path]
                if value == max(tried) or value == min(tried) > 0:  # hardly any setting can be negative
                    end: Literal["lowest", "highest"] = "highest" if value == max(tried) else "lowest"
                    title, unit = layout.names.field(path)
                    amount = f"{layout.names.value(path, value)} {unit}".rstrip()
                    note = (
                        f"The {end} value of “{in_sentence(title)}” that was tried, {amount}, was best, "
                        f"so a {'higher' if end == 'highest' else 'lower'} value may be better still."
                    )
                    found.append(DecisionEdge(path=path, end=end, note=note))
        return found
