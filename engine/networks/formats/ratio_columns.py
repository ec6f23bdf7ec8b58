"""Finds the columns of a table of links or contacts that hold delivery ratios, losses or counts of frames."""

from math import isnan, nan

from engine.networks.formats.cells import MISSING, number_in
from engine.networks.formats.parsed_table import Table, cells_of, level_in, once
from engine.networks.formats.scales import has_percentages, shares_in
from engine.networks.formats.titles import (
    is_count_of,
    is_delivery_ratio,
    is_inbound,
    is_loss,
    is_ratio_back,
    may_be_ratio,
    meaning_of,
)

COUNTS = ("sent", "received", "lost")
MEASURES = frozenset(("pdr", "loss", *COUNTS))
"""The roles of the columns that give the quality of one direction of a link."""
MOST_COLUMNS = 40
Columns = dict[str, int]


def with_measures(table: Table, used: Columns) -> Columns:
    """Return `used` (column index by role) plus the columns that give each link's state or delivery ratio.

    Roles from `--columns` take precedence over those guessed from the header. Raises ScenarioError for frame counts
    that disagree, and for a reverse ratio (`back`) without a forward ratio or in a table with times.
    """
    used = used | {role: k for role, k in table.columns.items() if role in ("state", "back", *MEASURES)}
    # A delivery ratio follows from exactly two of the three counts, for example as received / sent.
    if (counts := used.keys() & COUNTS) and not (len(counts) == 2 and counted_shares(table, used)):
        raise table.error(None, "two of sent, received and lost that agree in each row", "unusable counts")
    if "back" in used and ("pdr" not in used or has_time(used)):
        raise table.error(None, "back together with pdr, in a table without times", "an unusable column back")
    # The header is consulted only if no column has a role that gives the ratio.
    return used | measures_in(table, used)[0] if MEASURES.isdisjoint(used) else used


def measures_in(table: Table, used: Columns) -> list[Columns]:
    """Return the alternative sets of columns that may give the links' delivery ratios, each as column index by role.

    `used` are the columns that already have a role. The first set applies by default, and may be empty.

    >>> measures_in(table("source,target,sent,received", "a,b,10,9"), {"source": 0, "target": 1})
    [{'sent': 2, 'received': 3}]
    """
    # The evidence is tried in this order: a column for each direction, exact names such as `pdr`, and finally vague
    # names such as `quality`. Counts of frames are an alternative to the last two.
    names, is_timed = free_titles(table, used), has_time(used)
    quality_columns = [k for k, name in names.items() if may_be_ratio(name) and levels_in(table, k)]
    if not is_timed and (two_way_choices := _in_both_directions(table, names, quality_columns)):
        return two_way_choices
    count_choices = _by_counts(table, names)
    if named_choices := _by_exact_names(table, names, is_timed):
        return named_choices + [
            counts for counts in count_choices if _differ(table, counts, named_choices[0])
        ]
    return _by_qualities(table, names, quality_columns, count_choices, is_timed)


def _in_both_directions(table: Table, names: dict[int, str], qualities: list[int]) -> list[Columns]:
    """Return the choices of a forward (`pdr`) and a reverse (`back`) ratio column; [] if there is no reverse column.

    `names` are the names of the unused columns by index, and `qualities` are those that may hold delivery ratios.

    >>> measures_in(table("source,target,pdr_ab,pdr_ba", "a,b,0.9,0.8"), {})
    [{'pdr': 2, 'back': 3}]
    """
    back = [k for k, name in names.items() if is_ratio_back(name) and levels_in(table, k, 100)]
    if not back:
        return []
    # Without a forward column, the only choice is the empty set, which gives no ratios.
    return [{"pdr": k, "back": back[0]} for k in qualities if k not in back] or [{}]


def _by_counts(table: Table, names: dict[int, str]) -> list[Columns]:
    """Return the columns that count frames, if there are two of them and they agree in every row."""
    counts = counts_in(names)
    return [counts] if counts and counted_shares(table, counts) else []


def _by_exact_names(table: Table, names: dict[int, str], is_timed: bool) -> list[Columns]:
    """Return {role: column index} for each column in `names` that has a name such as `pdr` or `loss`.

    Unless the rows have times (`is_timed`), the values must fit the name: a ratio may reach 100, as a percentage, but a
    loss above 1 may be in dB.

    >>> measures_in(table("source,target,loss", "a,b,0.1"), {}), measures_in(table("source,target,loss", "a,b,70"), {})
    ([{'loss': 2}], [{}])
    """
    return [
        {role: k}
        for role, has_name, largest_value in (("pdr", is_delivery_ratio, 100), ("loss", is_loss, 1))
        for k, name in names.items()
        if has_name(name) and (is_timed or levels_in(table, k, largest_value))
    ]


def _by_qualities(
    table: Table, names: dict[int, str], qualities: list[int], counted: list[Columns], is_timed: bool
) -> list[Columns]:
    """Return the alternative sets of ratio columns, the default first, for a table with vague names like `quality`.

    `names` has the unused columns, `qualities` those with such a name, and `counted` the choice from frame counts, if
    any. A quality may have any scale, and its 0 may mean "unknown", so it is the default only if it is the only choice
    and has no 0. Otherwise the default is the empty set, which gives no ratios.

    >>> measures_in(table("source,target,quality", "a,b,0.9", "b,c,0"), {})
    [{}, {'pdr': 2}]
    """
    if not any(_has_fractions(table, k) for k in qualities):
        return counted or [{}]
    choices = counted + [{"pdr": k} for k in names if k in qualities or has_shares(table, k)]
    outbound_first = sorted(qualities, key=lambda k: is_inbound(names[k]))
    # Two such columns, as in `quality_out, quality_in`, may be the two directions of each link.
    if len(qualities) == 2 and not is_timed:
        choices.append({"pdr": outbound_first[0], "back": outbound_first[1]})
    is_certain = len(choices) == 1 and 0 not in levels_in(table, outbound_first[0])
    return choices if is_certain else [{}, *choices]


def _has_fractions(table: Table, k: int) -> bool:
    return any(0 < level < 1 for level in levels_in(table, k))


def _differ(table: Table, counts: Columns, named: Columns) -> bool:
    """Return whether the delivery ratios from two columns of frame counts differ from those in a named ratio column.

    Both arguments have column indices by role. A difference of up to 0.05 is only rounding to one decimal.
    """
    shares = zip(counted_shares(table, counts), shares_in(table, *next(iter(named.items()))), strict=True)
    return any(abs(a - b) > 0.051 for a, b in shares)


def free_titles(table: Table, used: Columns) -> dict[int, str]:
    """Return the names, by index, of the columns that have no role in `used` and that `--columns` does not cover."""
    titles = enumerate(table.titles[:MOST_COLUMNS])
    return {k: title for k, title in titles if k >= table.settled and k not in used.values()}


def counts_in(titles: dict[int, str]) -> Columns:
    """Return the column index by role for two of the frame counts `sent`, `received` and `lost`, or {} if fewer exist."""
    counts = [
        *{role: k for role in COUNTS for k, title in titles.items() if is_count_of(role, title)}.items()
    ]
    return dict(counts[:2]) if counts[1:] else {}


def roles_of_share(title: str) -> tuple[str, ...]:
    """Return the roles that a column of fractions with this name may have: `pdr`, `loss`, or both if it is unknown."""
    is_ratio = may_be_ratio(title) or is_delivery_ratio(title)
    return ("loss",) if is_loss(title) else ("pdr",) if is_ratio else ("pdr", "loss")


def counted_shares(table: Table, used: Columns) -> list[float]:
    """The share of frames that arrive in each row, from two of the COUNTS, or NaN where it is unknown.

    The list is empty if the counts contradict each other, or if `sent` or `received` is missing in a row.
    """
    return _shares_of(table, *((role, used[role]) for role in COUNTS if role in used))


@once
def _shares_of(table: Table, *counts: tuple[str, int]) -> list[float]:
    """Return the delivery ratio of each row from two columns of frame counts, given as (role, column index).

    A row in which nothing was sent gives NaN. The list is empty if any row's counts are impossible or incomplete.
    """
    roles, shares = [role for role, _ in counts], []
    for cells in zip(*(cells_of(table, k) for _, k in counts), strict=True):
        # An empty count is taken as 0, and any other text as NaN.
        first_count, second_count = (
            0.0 if cell in MISSING else nan if (n := number_in(cell)) is None else n for cell in cells
        )
        # The two counts are received and lost, sent and received, or sent and lost.
        sent, received = (
            (first_count + second_count, first_count)
            if "sent" not in roles
            else (first_count, second_count if "received" in roles else first_count - second_count)
        )
        lacks_received = "received" in roles and cells[roles.index("received")] in MISSING
        # An empty `received` is unknown rather than 0. Other counts may be empty only if the row still has sent frames.
        if (
            lacks_received
            or (not sent and any(cell in MISSING for cell in cells))
            or received < 0
            or received > sent
        ):
            return []
        shares.append(received / sent if sent else nan)
    return [] if all(map(isnan, shares)) else shares


def has_time(used: Columns) -> bool:
    """Return whether the roles include a time, so that the links are a trace."""
    return "time" in used or "start" in used


def levels_in(table: Table, k: int, most: float = 1) -> list[float]:
    """Return the numbers in the distinct cells of column k, with percentages as fractions.

    The list is empty unless every cell that has a value is a number between 0 and `most`.
    """
    cells = set(cells_of(table, k)).difference(MISSING)
    divisor = 100 if has_percentages(table, k) or any("%" in cell for cell in cells) else 1
    numbers = [n / divisor for n in map(level_in, cells) if n is not None and 0 <= n / divisor <= most]
    return numbers if len(numbers) == len(cells) else []


def has_shares(table: Table, k: int) -> bool:
    """Return whether column k may hold delivery ratios: fractions from 0 to 1, named as a quality or unknown."""
    is_named = k < len(table.titles) and meaning_of(table.titles[k]) in ("", "quality")
    return is_named and any(0 < level < 1 for level in levels_in(table, k))
