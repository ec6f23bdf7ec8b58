"""The delivery ratios in a table of links or contacts: which columns hold them, and what they say about each row."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import compress, cycle
from math import inf, isnan, nan, prod
from statistics import fmean

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import MISSING, number_in
from engine.networks.formats.draft import Draft
from engine.networks.formats.parsed_table import Row, Table, cells_of, level_in, once
from engine.networks.formats.scales import has_percentages, shares_in
from engine.networks.formats.titles import (
    is_count_of,
    is_delivery_ratio,
    is_inbound,
    is_loss,
    is_ratio_back,
    may_be_ratio,
    meaning_of,
    word_and_unit,
)
from engine.networks.weak_links import NEVER

COUNTS = ("sent", "received", "lost")
MEASURES = frozenset(("pdr", "loss", *COUNTS))
"""The roles of the columns that give the quality of one direction of a link."""
MOST_COLUMNS = 40

Columns = dict[str, int]


def without_odd_ratios(table: Table) -> Table:
    """The table in which invalid ratios, such as `-1` or `timeout`, are empty if at least half are valid."""
    for k, title in free_titles(table, {}).items():
        cells = (
            cells_of(table, k) if is_delivery_ratio(title) or is_loss(title) or is_ratio_back(title) else []
        )
        levels = {n: level_in(cell) for n, cell in enumerate(cells) if cell not in MISSING}
        are_shares = has_percentages(table, k) or any(0 < (level or 0) < 1 for level in levels.values())
        most = 100 if are_shares else inf  # other columns may hold counts or decibels
        odd = {n for n, level in levels.items() if level is None or not 0 <= level <= most}
        if 0 < 2 * len(odd) <= len(levels):
            cleaned = replace(table, rows=list(table.rows), notes=list(table.notes))
            what = f"{table.title(k)} is not a share of frames, so these rows give no delivery ratio"
            cleaned.note(what, [table.rows[n] for n in sorted(odd)])
            for n in odd:
                line, row, _ = table.rows[n]
                cleaned.rows[n] = Row(line, [*row[:k], "", *row[k + 1 :]])
            table = cleaned if levels_in(cleaned, k, 1 if is_loss(title) else 100) else table
    return table


def with_measures(table: Table, used: Columns) -> Columns:
    """The columns, together with those that give the state or the delivery ratio according to the user or the header."""
    used = used | {role: k for role, k in table.columns.items() if role in ("state", "back", *MEASURES)}
    if (counts := used.keys() & COUNTS) and not (len(counts) == 2 and _counted_shares(table, used)):
        raise table.error(None, "two of sent, received and lost that agree in each row", "unusable counts")
    if "back" in used and ("pdr" not in used or _is_timed(used)):
        raise table.error(None, "back together with pdr, in a table without times", "an unusable column back")
    return used | measures_in(table, used)[0] if MEASURES.isdisjoint(used) else used


def measures_in(table: Table, used: Columns) -> list[Columns]:
    """Each way in which the header may give the delivery ratios. The first applies by default, and may be empty."""
    titles = free_titles(table, used)
    back = [k for k, title in titles.items() if is_ratio_back(title) and levels_in(table, k, 100)]
    likely = [k for k, title in titles.items() if may_be_ratio(title) and levels_in(table, k)]
    if back and not _is_timed(used):
        return [{"pdr": k, "back": back[0]} for k in likely if k not in back] or [{}]
    counts = counts_in(titles)
    ways = [counts] if counts and _counted_shares(table, counts) else []
    # Above 1, a loss may be in dB, and a quality may have any scale. A quality of 0 may mean "unknown".
    if named := [
        {role: k}
        for role, is_title, most in (("pdr", is_delivery_ratio, 100), ("loss", is_loss, 1))
        for k, title in titles.items()
        if is_title(title) and (_is_timed(used) or levels_in(table, k, most))
    ]:
        return named + [way for way in ways if _differ(table, way, named[0])]
    if not any(0 < level < 1 for k in likely for level in levels_in(table, k)):
        return ways or [{}]
    ways += [{"pdr": k} for k in titles if k in likely or has_shares(table, k)]
    likely.sort(key=lambda k: is_inbound(titles[k]))
    ways += [{"pdr": likely[0], "back": likely[1]}] if len(likely) == 2 and not _is_timed(used) else []
    return [{}, *ways] if ways[1:] or 0 in levels_in(table, likely[0]) else ways


def _differ(table: Table, counts: Columns, named: Columns) -> bool:
    """Whether the counts and the named column differ by more than rounding to one decimal explains."""
    shares = zip(_counted_shares(table, counts), shares_in(table, *next(iter(named.items()))), strict=True)
    return any(abs(a - b) > 0.051 for a, b in shares)


def free_titles(table: Table, used: Columns) -> dict[int, str]:
    """The names of the columns that have no role, and that the user has not switched off."""
    titles = enumerate(table.titles[:MOST_COLUMNS])
    return {k: title for k, title in titles if k >= table.settled and k not in used.values()}


def counts_in(titles: dict[int, str]) -> Columns:
    """The columns of two of the COUNTS, or nothing."""
    counts = [
        *{role: k for role in COUNTS for k, title in titles.items() if is_count_of(role, title)}.items()
    ]
    return dict(counts[:2]) if counts[1:] else {}


def roles_of_share(title: str) -> tuple[str, ...]:
    """What a column of shares may be. A name that we do not know may mean the frames that arrive, or the lost frames."""
    is_ratio = may_be_ratio(title) or is_delivery_ratio(title)
    return ("loss",) if is_loss(title) else ("pdr",) if is_ratio else ("pdr", "loss")


def _counted_shares(table: Table, used: Columns) -> list[float]:
    """The share of frames that arrive in each row, from two of the COUNTS, or NaN where it is unknown.

    The list is empty if the counts contradict each other, or if `sent` or `received` is missing in a row.
    """
    return _shares_of(table, *((role, used[role]) for role in COUNTS if role in used))


@once
def _shares_of(table: Table, *counts: tuple[str, int]) -> list[float]:
    roles, shares = [role for role, _ in counts], []
    for cells in zip(*(cells_of(table, k) for _, k in counts), strict=True):
        a, b = (0.0 if cell in MISSING else nan if (n := number_in(cell)) is None else n for cell in cells)
        sent, received = (a + b, a) if "sent" not in roles else (a, b if "received" in roles else a - b)
        is_missing = "received" in roles and cells[roles.index("received")] in MISSING
        if (
            is_missing
            or (not sent and any(cell in MISSING for cell in cells))
            or received < 0
            or received > sent
        ):
            return []
        shares.append(received / sent if sent else nan)
    return [] if all(map(isnan, shares)) else shares


def uncounted_lines(table: Table, used: Columns) -> set[int]:
    """The lines in which nothing was sent, or a count is no number, such as `timeout`."""
    shares = [] if used.keys().isdisjoint(COUNTS) else _counted_shares(table, used)
    return {row.line for row in compress(table.rows, map(isnan, shares))}


def _is_timed(used: Columns) -> bool:
    return "time" in used or "start" in used


def levels_in(table: Table, k: int, most: float = 1) -> list[float]:
    """The distinct numbers of a column; nothing unless they lie between 0 and `most`, or are marked as percentages."""
    cells = set(cells_of(table, k)).difference(MISSING)
    whole = 100 if has_percentages(table, k) or any("%" in cell for cell in cells) else 1
    levels = [n / whole for n in map(level_in, cells) if n is not None and 0 <= n / whole <= most]
    return levels if len(levels) == len(cells) else []


def has_shares(table: Table, k: int) -> bool:
    """Whether neither the name nor the values of a column speak against delivery ratios."""
    is_named = k < len(table.titles) and meaning_of(table.titles[k]) in ("", "quality")
    return is_named and any(0 < level < 1 for level in levels_in(table, k))


@once
def may_be_directed(table: Table) -> bool:
    """Whether a column may give the two directions of a link different ratios or times."""
    columns = range(len(table.titles[:MOST_COLUMNS]))
    has_measures = any(measures_in(without_odd_ratios(table), {}))
    return has_measures or any(has_shares(table, k) or table.has_times(k) for k in columns)


def ratios_in(table: Table, used: Columns) -> list[float | None]:
    """The delivery ratio of each row: 1 without such columns, None if the value is missing or a count is no number.

    In a column to which the user gave the role `pdr`, a missing value is 0. Raises ScenarioError.
    """
    factors = [shares_in(table, role, used[role]) for role in ("state", "loss", "pdr") if role in used]
    if not used.keys().isdisjoint(COUNTS):
        factors.append([1.0 if isnan(share) else share for share in _counted_shares(table, used)])
    if not factors:
        return [1.0] * len(table.rows)
    cells = cells_of(table, used["pdr"]) if "pdr" in used else ["1"] * len(table.rows)
    ratios: list[float | None] = []
    is_timed, uncounted = _is_timed(used) and "pdr" not in table.columns, uncounted_lines(table, used)
    losses = cells_of(table, used["loss"]) if "loss" in used and not _is_timed(used) else []
    if any(map(level_in, losses)):  # otherwise, words or empty cells mark the links that work
        uncounted |= {
            row.line for row, cell in zip(table.rows, losses, strict=True) if level_in(cell) is None
        }
    for row, cell, *shares in zip(table.rows, cells, *factors, strict=True):
        if (cell not in MISSING and level_in(cell) is None) or not all(0 <= share <= 1 for share in shares):
            raise not_a_ratio(table, row)
        if (
            is_timed
            and (number_in(cell.partition("±")[0].strip()) or 0) > 1
            and not has_percentages(table, used["pdr"])
        ):
            raise not_a_ratio(table, row)
        is_unknown = (cell in MISSING and "pdr" not in table.columns) or row.line in uncounted
        ratios.append(None if is_unknown and all(shares[:-1]) else abs(prod(shares, start=1.0)))
    return ratios


def not_a_ratio(table: Table, row: Row) -> ScenarioError:
    """The error for a row without a valid delivery ratio."""
    return table.error(
        row, "a share from 0 to 1, or a percentage below a column name with %", "not a delivery ratio"
    )


def add_links(table: Table, used: Columns, ends: Sequence[Sequence[str]], draft: Draft) -> None:
    """Link the two ends of each row. The mean ratio of a direction becomes its quality. Raises ScenarioError."""
    rows, ratios = list(table.rows), ratios_in(table, used)
    measured: dict[tuple[str, ...], list[float]] = defaultdict(list)
    is_measured = not MEASURES.isdisjoint(used)
    if "back" in used:
        rows, ends = rows * 2, [*ends, *(pair[::-1] for pair in ends)]
        ratios += ratios_in(table, used | {"pdr": used["back"]})
    states = shares_in(table, "state", used["state"]) if "state" in used else [1.0]
    for pair, ratio, state in zip(ends, ratios, cycle(states)):
        if ratio is not None and is_measured:
            measured[tuple(pair)] += [ratio] if state else []  # a row that is switched off is no measurement
    means = {pair: round(fmean(values or [0]), 12) or NEVER for pair, values in measured.items()}
    for k, (row, pair, ratio) in enumerate(zip(rows, ends, ratios, strict=True)):
        is_second_half = k >= len(table.rows) and ratios[k - len(table.rows)]  # of a link that exists
        if len(pair) == 2 and ratio != 0 and not is_second_half:
            there = means.get(tuple(pair))
            quality = None if there is None else (there, means.get((pair[1], pair[0]), there))
            draft.link(pair[0], pair[1], f"{table.name}, line {row.line}", quality)
    failed = (pair for pair, ratio in zip(ends, ratios[: len(table.rows)], strict=False) if ratio == 0)
    if zeros := sum(draft.links.keys().isdisjoint((tuple(pair), tuple(pair[::-1]))) for pair in failed):
        if "pdr" in used and "state" not in used:
            draft.notes.append(f"rows in which {table.title(used['pdr'])} is 0 give no link: {zeros:,}")
        else:
            names = " or ".join(table.title(k) for role, k in used.items() if role in (*MEASURES, "state"))
            draft.notes.append(f"rows that give no link according to {names}: {zeros:,}")
    if one_way := sum(ratio > NEVER == means.get(pair[::-1]) for pair, ratio in means.items()):
        draft.notes.append(f"links that work in one direction only: {one_way:,}")
    if means:
        draft.notes.append('only the radio "measured" applies the delivery ratios of the links')
    if any(values[1:] for values in measured.values()):
        draft.notes.append("the delivery ratios of several rows for the same direction were averaged")


def channel_columns(table: Table) -> list[int]:
    """The columns that name the radio channel of each row."""
    words = [word_and_unit(title)[0] for title in table.titles[:MOST_COLUMNS]]
    return [words.index(word) for word in ("channel", "chan", "ch") if word in words][:1]


def on_channel(table: Table, channel: int | None) -> Table:
    """The table with the rows of the chosen channel, and the rows without a channel. Raises ScenarioError."""
    if channel is None:
        return table
    if not (columns := channel_columns(table)):
        raise no_channels(table.name, channel)
    cells = cells_of(table, columns[0])
    if channel not in map(number_in, cells):
        allowed = ", ".join(sorted(set(filter(None, cells))))[:100]
        raise ScenarioError("channel", channel, allowed, f"{table.name} has no such channel")
    is_chosen = (not cell or number_in(cell) == channel for cell in cells)
    return replace(table, rows=list(compress(table.rows, is_chosen)))


def no_channels(name: str, channel: int) -> ScenarioError:
    """The error for a channel that was chosen from a file without channels."""
    allowed = "no channel; or a K7 trace, or a table of links with a column named channel"
    return ScenarioError("channel", channel, allowed, f"{name} has no channels")
