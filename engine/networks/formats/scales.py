"""Finds the scale of a column: the unit that the text around a table states, and whether shares are percentages."""

import re
from collections.abc import Collection, Iterable

from engine.networks.formats.cells import FAILURE, MISSING
from engine.networks.formats.parsed_table import Table, cells_of, level_in, once
from engine.networks.formats.titles import (
    columns_of,
    is_delivery_ratio,
    is_loss,
    is_percent,
    is_ratio_back,
    meaning_of,
    word_and_unit,
)

_UNIT_AFTER_NAME = (  # `: ms`, ` rate (%)`, ` and end are given in hours`
    r"(?:[, ]++(?:start|end|duration)\b)*+"
    r"[^\w\n%]*+(?:(?:are|is|given|measured|in|as(?: a)?|units?|rates?|ratios?|values?|times?|(?:and|of(?: the)?) \w+)\b"
    r"[^\w\n%]*+)*+(?=(%(?!%)|\w++(?! ?\d)))"
)


def caption_of(table: Table) -> str:
    """The beginning of the text above the table, in lower case."""
    return "\n".join(" ".join(row.cells[:50])[:200] for row in table.above[:50]).lower()


def stated_units(table: Table, k: int, units: Collection[str], quantity: str) -> set[str]:
    """Return those of `units` that the text above the table, or a column `unit`, states for column k.

    A statement that names the column takes precedence over one about its `quantity`, a regex such as `loss|losses`.
    A column `unit` with a single value counts as a statement about the quantity.
    """
    # The pattern matches the words of the column name with spaces or underscores between them.
    name_pattern = "[ _]".join(re.findall(r"[^\W_]+", table.title(k).lower())) or quantity
    caption = caption_of(table)
    for_column, for_quantity = (
        set(re.findall(rf"\b(?:{names})\b{_UNIT_AFTER_NAME}", caption)).intersection(units)
        for names in (f"{name_pattern}(?:e?s)?", f"{quantity}|all values")
    )
    unit_columns = (set(table.column(j)) for j in range(len(table.titles[:40])) if _has_unit_of(table, j, k))
    return for_column or for_quantity.union(
        *(cells for cells in unit_columns if len(cells) == 1)
    ).intersection(units)


def _has_unit_of(table: Table, j: int, k: int) -> bool:
    """Whether column j may give the unit of column k. `battery_unit`, or `unit` after `battery`, is only for `battery`."""
    name_without_unit, unit_word_count = re.subn(
        "units?(ofmeasure(ment)?)?", "", word_and_unit(table.title(j))[0]
    )
    # The unit belongs to the quantity in the rest of its column's name, or else to a numeric column just before it.
    owner = name_without_unit or (
        word_and_unit(table.title(j - 1))[0] if unit_word_count and j and table.is_numeric(j - 1) else ""
    )
    # A unit without an owner, or one for a known role such as x or a time, may apply to any column.
    is_general = not owner or bool(columns_of([owner])) or meaning_of(owner) in ("time", "duration")
    return bool(unit_word_count) and (is_general or owner in word_and_unit(table.title(k))[0])


@once
def has_percentages(table: Table, k: int) -> bool:
    """Whether the name of the column, the caption or a column `unit` says that the values are percentages."""
    title = table.title(k)
    is_ratio = is_delivery_ratio(title) or is_ratio_back(title)
    # The name alone decides if it has a percent sign, or if the column is no ratio or loss and has no role.
    if is_percent(title) or not (is_loss(title) or is_ratio or k in table.columns.values()):
        return is_percent(title)
    ratio_columns = (j for j, other in enumerate(table.titles[:40]) if j == k or is_delivery_ratio(other))
    caption_says_percent = re.search("%|percent|prozent", caption_of(table))
    if (
        is_ratio
        and caption_says_percent
        and all((level_in(c) or 0) <= 1 for j in ratio_columns for c in table.column(j))
    ):
        return False  # captions call 0.9 a percentage too, and no network delivers at most 1 % on every link
    quantity = "loss|losses|error rate" if is_loss(title) else "delivery|reception|pdr|prr"
    return bool(stated_units(table, k, ("%", "percent", "percentage", "percentages", "prozent"), quantity))


def first_percentage(cells: Iterable[str]) -> str:
    """The first cell which shows that its column holds percentages, or nothing."""
    return next((cell for cell in cells if "%" in cell or (level_in(cell) or 0) >= 2), "")


def shares_in(table: Table, role: str, k: int) -> list[float]:
    """The share of frames that arrive in each row, according to a column with the role `state`, `loss` or `pdr`.

    An unknown word means the opposite of the known values. If no value is known, the first word means yes.
    A state such as `timeout` always means no.
    """
    cells = cells_of(table, k)
    # Each distinct cell gets its number, or None. Failures are left out of a state column, and so count as 0 below.
    levels = {c: level_in(c) for c in dict.fromkeys(cells) if role != "state" or not FAILURE.fullmatch(c)}
    # `known` holds True if some value means yes, and False if some value means no.
    known = {bool(level) for level in levels.values() if level is not None}
    unknown_words = [cell for cell, level in levels.items() if level is None and cell not in MISSING]
    levels |= {word: float(False in known if known else word == unknown_words[0]) for word in unknown_words}
    if role == "state":
        return [float(bool(levels.get(cell))) for cell in cells]
    in_percent = has_percentages(table, k) or first_percentage(levels)
    shares = {cell: (level or 0) / (100 if in_percent else 1) for cell, level in levels.items()}
    shares = {cell: round(1 - share if role == "loss" else share, 12) for cell, share in shares.items()}
    return [shares[cell] for cell in cells]
