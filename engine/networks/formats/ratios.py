"""Reads the delivery ratio of each row in a table of links or contacts, and turns the rows into links."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import compress, cycle
from math import inf, isnan, prod
from statistics import fmean

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import MISSING, number_in
from engine.networks.formats.draft import Draft
from engine.networks.formats.parsed_table import Row, Table, cells_of, level_in, once, roles_at
from engine.networks.formats.ratio_columns import (
    COUNTS,
    MEASURES,
    MOST_COLUMNS,
    Columns,
    counted_shares,
    counts_in,
    free_titles,
    has_shares,
    has_time,
    measures_in,
)
from engine.networks.formats.scales import has_percentages, shares_in
from engine.networks.formats.titles import (
    is_delivery_ratio,
    is_loss,
    is_ratio_back,
    may_be_ratio,
    word_and_unit,
)
from engine.networks.weak_links import NEVER

_SHARES = "a share from 0 to 1, or a percentage below a column name with %"
_Pair = tuple[str, ...]


def check_ratios(table: Table, used: Columns) -> None:
    """Raise ScenarioError if invalid values, such as `-1` or `timeout`, would make the links of a table lossless.

    `used` has the column index by role. A column with such a value gets no role by its name.
    """
    is_measured, titles = not MEASURES.isdisjoint(used), free_titles(table, used)
    for k, title in titles.items():
        if is_ratio_back(title) or (not is_measured and (is_delivery_ratio(title) or is_loss(title))):
            _check_named_column(table, used, k, title)
        elif not is_measured and may_be_ratio(title):
            _check_quality_column(table, used, k)
    if not is_measured and (counts := counts_in(titles)):
        names = " and ".join(map(table.title, counts.values()))
        allowed = f"counts of frames that agree in each row; or {_without(used, max(counts.values()))}"
        raise table.error(None, allowed, f"the counts {names} are missing or disagree in some rows")


def _check_named_column(table: Table, used: Columns, k: int, title: str) -> None:
    """Check a column whose title names a delivery ratio or a loss. A loss above 1 may be in dB."""
    levels = _levels(table, k)
    is_percent = has_percentages(table, k) or any("%" in cell for cell in levels)
    _check_levels(table, used, k, levels, most=1 if is_loss(title) and not is_percent else 100)


def _check_quality_column(table: Table, used: Columns, k: int) -> None:
    """Check a column that may be a delivery ratio. A quality may have any scale, so it counts only if it has fractions."""
    levels = _levels(table, k)
    if any(0 < (level or 0) < 1 for level in levels.values()):
        _check_levels(table, used, k, levels, most=inf)


def _levels(table: Table, k: int) -> dict[str, float | None]:
    """Return the level of each distinct cell of column k that is not missing."""
    return {cell: level_in(cell) for cell in cells_of(table, k) if cell not in MISSING}


def _check_levels(table: Table, used: Columns, k: int, levels: dict[str, float | None], most: float) -> None:
    """Raise ScenarioError for the first row whose cell in column k is no level from 0 to `most`."""
    invalid = {cell for cell, level in levels.items() if level is None or not 0 <= level <= most}
    for row in compress(table.rows, map(invalid.__contains__, cells_of(table, k))):
        raise table.error(
            row, f"{_SHARES}; or {_without(used, k)}", f"{table.title(k)} is not a delivery ratio"
        )


def _without(used: Columns, k: int) -> str:
    """Return the advice on how to read the table without column k."""
    roles = roles_at(**used)
    return f"--columns={','.join([*roles, *'-' * (k + 1 - len(roles))])} to ignore the column"


def uncounted_lines(table: Table, used: Columns) -> set[int]:
    """Return the lines in which nothing was sent. Raises ScenarioError for a count that is no number, such as `timeout`."""
    for k in (used[role] for role in COUNTS if role in used):
        for row, cell in zip(table.rows, cells_of(table, k), strict=True):
            if cell not in MISSING and number_in(cell) is None:
                raise table.error(row, "a number of frames", f"{table.title(k)} is not a count")
    shares = [] if used.keys().isdisjoint(COUNTS) else counted_shares(table, used)
    return {row.line for row in compress(table.rows, map(isnan, shares))}


@once
def may_be_directed(table: Table) -> bool:
    """Whether a column may give the two directions of a link different ratios or times."""
    columns = range(len(table.titles[:MOST_COLUMNS]))
    has_measures = any(measures_in(table, {}))
    return has_measures or any(has_shares(table, k) or table.has_times(k) for k in columns)


def ratios_in(table: Table, used: Columns) -> list[float | None]:
    """Return the delivery ratio of each row: 1 without such columns, and None if the ratio is unknown.

    A mark such as `NA` may also say that a pair has no link. It is unknown by default, but 0 in a column to which the
    user gave the role `pdr`, so that the two readings differ and the user is asked. Raises ScenarioError.

    >>> ratios_in(table("source,target,pdr", "a,b,90%", "b,c,"), {"pdr": 2})
    [0.9, None]
    """
    factors = _factors(table, used)
    if not factors:
        return [1.0] * len(table.rows)
    if "loss" in used:
        _check_losses(table, cells_of(table, used["loss"]))
    pdr_cells = cells_of(table, used["pdr"]) if "pdr" in used else ["1"] * len(table.rows)
    unknown_lines = uncounted_lines(table, used) | _lines_without_loss(table, used)
    ratios: list[float | None] = []
    for row, cell, *shares in zip(table.rows, pdr_cells, *factors, strict=True):
        if not _is_valid_ratio(cell, shares) or _has_unclear_scale(table, used, cell):
            raise _not_a_ratio(table, row)
        # `table.columns` has the role `pdr` only if the user assigned it.
        is_unknown = not cell or (cell in MISSING and "pdr" not in table.columns) or row.line in unknown_lines
        # If an earlier factor, such as a state of `down`, is 0, the ratio is 0 even though the last factor is unknown.
        ratios.append(None if is_unknown and all(shares[:-1]) else abs(prod(shares, start=1.0)))
    return ratios


def _check_losses(table: Table, cells: list[str]) -> None:
    """Raise ScenarioError for an unknown word among numbers. A column of only words says whether a frame was lost."""
    if any(number_in(cell.rstrip(" %")) is not None for cell in set(cells)):
        for row, cell in zip(table.rows, cells, strict=True):
            if cell not in MISSING and level_in(cell) is None:
                raise _not_a_ratio(table, row)


def _factors(table: Table, used: Columns) -> list[list[float]]:
    """Return the shares of each column that limits delivery. Their product in a row is that row's ratio."""
    factors = [shares_in(table, role, used[role]) for role in ("state", "loss", "pdr") if role in used]
    if not used.keys().isdisjoint(COUNTS):
        factors.append([1.0 if isnan(share) else share for share in counted_shares(table, used)])
    return factors


def _lines_without_loss(table: Table, used: Columns) -> set[int]:
    """Return the lines whose loss is missing, unless the column only marks the links that fail."""
    if "loss" not in used:
        return set()
    losses = list(map(level_in, cells_of(table, used["loss"])))
    # In a trace, an empty cell after a mark such as `yes` or 1 says that the link works again.
    if not any(losses) or (has_time(used) and {*losses} <= {1, None}):
        return set()
    return {row.line for row, loss in zip(table.rows, losses, strict=True) if loss is None}


def _marks_failures(table: Table, used: Columns) -> bool:
    """Return whether a column of losses only marks the directions that fail, so that an empty cell means no loss."""
    return "loss" in used and {*shares_in(table, "loss", used["loss"])} <= {0, 1}


def _is_valid_ratio(cell: str, shares: list[float]) -> bool:
    return (cell in MISSING or level_in(cell) is not None) and all(0 <= share <= 1 for share in shares)


def _has_unclear_scale(table: Table, used: Columns, cell: str) -> bool:
    """Return whether a ratio in a trace exceeds 1, although neither the table nor the user says that it is a share."""
    if not has_time(used) or "pdr" in table.columns:
        return False
    return (number_in(cell.partition("±")[0].strip()) or 0) > 1 and not has_percentages(table, used["pdr"])


def _not_a_ratio(table: Table, row: Row) -> ScenarioError:
    """The error for a row without a valid delivery ratio."""
    return table.error(row, _SHARES, "not a delivery ratio")


def add_links(table: Table, used: Columns, ends: Sequence[Sequence[str]], draft: Draft) -> None:
    """Add the link in each row of an edge list to the draft, with notes for the user. Raises ScenarioError.

    `used` has the column index by role, and `ends` the node ids of each row. The quality of each direction is the mean
    of its delivery ratios. A row with a ratio of 0 adds no link.
    """
    pairs, ratios = list(map(tuple, ends)), ratios_in(table, used)
    # A column with the role `back` is read like a second set of rows, with source and target swapped.
    reverse_ratios = ratios_in(table, used | {"pdr": used["back"]}) if "back" in used else []
    reversed_pairs = [pair[::-1] for pair in pairs] if reverse_ratios else []
    measured = _measurements(table, used, pairs + reversed_pairs, ratios + reverse_ratios)
    # A quality of 0 means "not reported", so a direction that delivers nothing gets the tiny ratio NEVER.
    means = {pair: round(fmean(values or [0]), 12) or NEVER for pair, values in measured.items()}
    # A row without a ratio follows its reverse direction, also if that delivers nothing.
    if not _marks_failures(table, used):
        dead = {pair[::-1] for pair, values in measured.items() if values and not any(values)} - means.keys()
        ratios = [0.0 if pair in dead else x for pair, x in zip(pairs, ratios, strict=True)]
        reverse_ratios = [
            0.0 if pair in dead else x for pair, x in zip(reversed_pairs, reverse_ratios, strict=True)
        ]
    for row, pair, ratio in zip(table.rows, pairs, ratios, strict=True):
        _link(draft, pair, ratio, means, table.where(row))
    for row, pair, ratio, forward in zip(table.rows, reversed_pairs, reverse_ratios, ratios, strict=False):
        if not forward:  # otherwise the link already exists
            _link(draft, pair, ratio, means, table.where(row))
    draft.notes += _notes_on_failed_rows(table, used, pairs, ratios, draft)
    draft.notes += _notes_on_means(measured, means)
    if means and (unmeasured := sum(not any(quality) for quality in draft.links.values())):
        draft.notes.append(
            "links whose delivery ratio is empty count as lossless "
            f'(their quality 0 means "not reported"): {unmeasured:,}'
        )


def _measurements(
    table: Table, used: Columns, pairs: list[_Pair], ratios: list[float | None]
) -> dict[_Pair, list[float]]:
    """Return the known delivery ratios by (sender, receiver). `pairs` and `ratios` correspond one to one.

    A row whose state column says that the link is off contributes no ratio.
    """
    measured: dict[_Pair, list[float]] = {}
    if MEASURES.isdisjoint(used):
        return measured
    # The states are cycled, because `pairs` may list all rows a second time for the reverse direction.
    states = shares_in(table, "state", used["state"]) if "state" in used else [1.0]
    for pair, ratio, state in zip(pairs, ratios, cycle(states)):
        if ratio is not None:
            values = measured.setdefault(pair, [])
            if state:
                values.append(ratio)
    return measured


def _link(draft: Draft, pair: _Pair, ratio: float | None, means: dict[_Pair, float], where: str) -> None:
    """Add a row's link to the draft, unless the row's `ratio` is 0 or `pair` lacks a node.

    Its quality comes from `means`, the mean ratio by direction. An unmeasured reverse direction gets the forward ratio.
    """
    if len(pair) == 2 and ratio != 0:
        there = means.get(pair)
        # An unmarked row must not revive a reverse direction that is marked as failed.
        if there is None and means.get(pair[::-1]) == NEVER:
            there = 1.0
        quality = None if there is None else (there, means.get(pair[::-1], there))
        draft.link(pair[0], pair[1], where, quality)


def _notes_on_failed_rows(
    table: Table, used: Columns, pairs: list[_Pair], ratios: list[float | None], draft: Draft
) -> list[str]:
    """Return a note that counts the rows with a ratio of 0 whose nodes no other row links."""
    failed = (pair for pair, ratio in zip(pairs, ratios, strict=True) if ratio == 0)
    count = sum(pair not in draft.links and pair[::-1] not in draft.links for pair in failed)
    if not count:
        return []
    if "pdr" in used and "state" not in used:
        return [f"rows in which {table.title(used['pdr'])} is 0 give no link: {count:,}"]
    names = " or ".join(table.title(k) for role, k in used.items() if role in (*MEASURES, "state"))
    return [f"rows that give no link according to {names}: {count:,}"]


def _notes_on_means(measured: dict[_Pair, list[float]], means: dict[_Pair, float]) -> Iterator[str]:
    """Yield the notes on one-way links and on averaging."""
    # A direction counts if it delivers frames while its reverse has the ratio NEVER, which stands for a measured 0.
    if one_way := sum(ratio > NEVER == means.get(pair[::-1]) for pair, ratio in means.items()):
        yield f"links that work in one direction only: {one_way:,}"
    if any(values[1:] for values in measured.values()):
        yield "the delivery ratios of several rows for the same direction were averaged"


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
