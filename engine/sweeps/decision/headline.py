"""Writes one sentence about all cells. It describes a region only if the region has exactly these cells."""

from collections import defaultdict
from collections.abc import Sequence
from math import prod

from engine.documents.wording import enumerated
from engine.sweeps.decision.answer import DecisionCell
from engine.sweeps.decision.layout import Layout
from engine.sweeps.decision.wording import few
from engine.sweeps.names import AxisNames

MOST_WINNERS = 3
LONGEST = 110
"""A sentence with more characters counts the cells of each winner instead of describing them."""


def headline(cells: Sequence[DecisionCell], layout: Layout) -> str:
    """Say who wins where, for two or more cells that have all their runs. The sentence follows a colon."""
    won = defaultdict[str, list[DecisionCell]](list)
    for cell in cells:
        if cell.verdict == "winner":
            won[layout.described[cell.contenders[0]].name].append(cell)
    if not won:
        return _without_winner(cells, layout)
    winners = sorted(won, key=lambda name: -len(won[name]))
    if len(winners) > MOST_WINNERS:
        most = len(won[winners[0]])
        return f"{len(winners)} choices win somewhere, but none in more than {most:,} of {len(cells):,} cases"
    rest = {cell.verdict for cell in cells} - {"winner"}
    tail = {"tie": "it is a tie", "nobody": "nobody can", "open": "it is still open"}
    ending = (
        f"; elsewhere {tail[min(rest)] if len(rest) == 1 else 'there is no clear winner'}" if rest else ""
    )
    regions = [_region(won[name], layout) for name in winners]
    if len(won[winners[0]]) < len(cells) and all(regions):
        text = _who_wins(winners, [f"with {region}" for region in regions]) + ending
        if len(text) <= LONGEST:
            return text
    counts = [_count(len(won[winners[0]]), len(cells)), *(f"in {len(won[name]):,}" for name in winners[1:])]
    return _who_wins(winners, counts) + ending


def _who_wins(names: Sequence[str], places: Sequence[str]) -> str:
    clauses = [
        f"{name}{' wins' * (k == 0)} {place}"
        for k, (name, place) in enumerate(zip(names, places, strict=True))
    ]
    return ", and ".join(filter(None, (", ".join(clauses[:-1]), clauses[-1])))


def _without_winner(cells: Sequence[DecisionCell], layout: Layout) -> str:
    ties = [cell for cell in cells if cell.verdict == "tie"]
    tied = {tuple(sorted(layout.described[k].name for k in cell.contenders)) for cell in ties}
    if len(tied) == 1:
        ending = "; elsewhere there is no clear winner" * (len(ties) < len(cells))
        return f"{few(tied.pop())} tie {_count(len(ties), len(cells))}{ending}"
    if all(cell.verdict == "nobody" for cell in cells):
        return f"nobody can win in any of the {len(cells):,} cases"
    if len(ties) == len(cells):
        return f"the best choices tie {_count(len(ties), len(cells))}"
    is_open = any(cell.verdict == "open" for cell in cells)
    return f"none of the {len(cells):,} cases has a clear winner{' yet' * is_open}"


def _count(some: int, cases: int) -> str:
    if some == cases:
        return "in both cases" if cases == 2 else f"in all {cases:,} cases"
    return f"in {some:,} of {cases:,} cases"


def _region(cells: Sequence[DecisionCell], layout: Layout) -> str | None:
    """Describe the cells by their values on one or two axes, or return None if that would include other cells."""
    used = [{cell.at[k] for cell in cells} for k in range(len(layout.cell_axes))]
    limited = [(axis, at) for axis, at in zip(layout.cell_axes, used, strict=True) if len(at) < axis.size]
    if prod(map(len, used)) != len(cells) or len(limited) > 2:
        return None
    phrases = [_values(axis, at) for axis, at in limited]
    return " and ".join(phrases) if all(phrases) else None


def _values(axis: AxisNames, at: set[int]) -> str:
    """Describe some values of an axis, or return "" if they are too many to list."""
    if not axis.is_ordered:
        return enumerated(map(axis.label, sorted(at)), "or") if len(at) <= 2 else ""
    order = sorted(range(axis.size), key=axis.number)
    own = [j for j in order if j in at]
    if len(own) <= 2:
        return axis.amount(enumerated(map(axis.name, own), "or"))
    is_unbroken = order.index(own[-1]) - order.index(own[0]) < len(own)
    return axis.amount(f"{axis.name(own[0])} to {axis.name(own[-1])}") if is_unbroken else ""
