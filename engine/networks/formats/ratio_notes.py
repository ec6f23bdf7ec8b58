"""Writes the notes and doubts about delivery ratios that were left out, or that may have another meaning."""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import compress

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import number_in
from engine.networks.formats.notes import Note
from engine.networks.formats.parsed_table import Table, cells_of, level_in, roles_at
from engine.networks.formats.ratio_columns import (
    MEASURES,
    MOST_COLUMNS,
    Columns,
    free_titles,
    has_shares,
    levels_in,
    roles_of_share,
)
from engine.networks.formats.ratios import ratios_in, uncounted_lines
from engine.networks.formats.scales import caption_of, first_percentage, has_percentages, shares_in
from engine.networks.formats.titles import (
    is_delivery_ratio,
    is_inbound,
    is_loss,
    is_percent,
    is_ratio_back,
    meaning_of,
    pairs_of,
    sender_first,
)

_FATES = {"pdr": "arrive", "loss": "are lost"}
_LOSSES = re.compile(r"(?<![a-z])(packet|paket)?(loss(es)?|verlust|plr|error rate)(?![a-z])")
_OTHER_MEASURES = re.compile(r"(?<![a-z])(dbm?|pdr|prr|delivery|path|propagation|weights?)(?![a-z])")


def corner_of(table: Table, size: int) -> str:
    """Return the top left cell of a matrix of `size` nodes, or "" unless it has names both above it and at its left."""
    first_row = table.titles or table.rows[0].cells
    return first_row[0][:100] if len(first_row) > size < len(table.rows) + bool(table.titles) else ""


def doubt_of_losses(table: Table, entries: list[list[float]]) -> ScenarioError | None:
    """Return an error that asks whether a matrix holds losses instead of links, or None if nothing suggests that.

    A loss of 0 would be misread as "no link", and a total loss as a link. So the error needs a corner cell, sheet name
    or caption that mentions losses, and an entry of 0, or a largest entry of 1 or 100.
    """
    size = len(entries)
    corner = corner_of(table, size)
    label = f"{corner} {table.sheet} {caption_of(table)}".lower()
    names_losses = is_loss(corner) or _LOSSES.search(re.sub(r"\bno (packet )?loss", "", label))
    if not names_losses or _OTHER_MEASURES.search(label):
        return None
    # The diagonal is ignored. Zeros are sought in the cells, because `entries` also has 0 for an empty cell.
    values = {n for i, row in enumerate(entries) for j, n in enumerate(row) if i != j}
    rows = enumerate(row.cells[-size:] for row in table.rows[-size:])
    has_zero = any(level_in(cell) == 0 for i, row in rows for j, cell in enumerate(row) if i != j)
    # A matrix of only 0 and 1 is an ordinary adjacency matrix, unless its corner names a loss.
    if (values <= {0, 1} and not is_loss(corner)) or not (has_zero or max(values, default=0) in (1, 100)):
        return None
    allowed = "a table with the columns source, target and loss, if the entries are lost frames"
    problem = "ambiguous: a matrix links the pairs whose entry is not 0, but its label says that the entries may be losses"
    return table.error(table.rows[0], allowed, problem)


def notes_on_zeros(table: Table, used: Columns) -> Iterator[str]:
    """Yield a note for each ignored weight or quality column that is 0 in rows which nevertheless became links.

    `used` has the column index by role. The note names the `--columns` option that would leave these rows out.
    """
    # Without a header, the column after the two nodes is taken as a weight.
    default_titles = [""] * (max(used["source"], used["target"]) + 1) + ["weight"]
    are_links: list[bool] = []
    for k, title in enumerate(table.titles[:MOST_COLUMNS] or default_titles):
        is_weight = meaning_of(title) == "quality" or "weight" in title.lower()
        if is_weight and k not in used.values() and not is_loss(title):
            # This is computed once, and only if some column needs it.
            are_links = are_links or [ratio != 0 for ratio in ratios_in(table, used)]
            cell_counts = Counter(compress(cells_of(table, k), are_links))
            if zero_count := sum(count for cell, count in cell_counts.items() if level_in(cell) == 0):
                note = f"rows in which {table.title(k)} is 0 are links nevertheless: {zero_count:,}"
                note += f"; {_option(used, 'state', k)} leaves them out"
                if MEASURES.isdisjoint(used) and any(0 < level < 1 for level in levels_in(table, k)):
                    note += f", and {_option(used, 'pdr', k)} also reads the column as delivery ratios"
                yield Note.of("other-reading", note)


def notes_on_measures(table: Table, used: Columns) -> list[str]:
    """Return notes on how the delivery ratios of a table of links were read. `used` has the column index by role.

    They say which scale and direction were assumed where the header is unclear, and which ratios were ignored.
    """
    # The direction is only a guess if no column names identify the sender, and the left node was taken as the sender.
    notes, is_direction_guessed = [], used["source"] < used["target"] and not pairs_of(table.titles)
    for role, k in ((role, k) for role, k in used.items() if role in ("back", *_FATES)):
        title, source, target = map(table.title, (k, used["source"], used["target"]))
        if not is_percent(title) and (scale := _scale_of(table, role, k)):
            notes.append(f"{title} was read {scale}")
        if is_inbound(title) and role != "back" and is_direction_guessed:
            option = _option(used | {"source": used["target"], "target": used["source"]}, role, k)
            note = f"{title} applies from {source} to {target}; if {source} is the receiver, use {option}"
            notes.append(Note.of("other-reading", note))
    # If ratios were read, warn about unused columns that seem to describe the reverse direction.
    for k, title in free_titles(table, used).items() if not MEASURES.isdisjoint(used) else ():
        if is_ratio_back(title) or not {"reverse", "backward"}.isdisjoint(cells_of(table, k)):
            notes.append(
                f"{table.title(k)} was not applied; write the reverse direction as a row with the ends swapped"
            )
    return notes + _unused_measures(table, used)


def _scale_of(table: Table, role: str, k: int) -> str:
    """Return a phrase for the user that says whether column k was read in percent or as fractions; "" if that is obvious.

    The column has the `role` pdr, back or loss, and no % in its name.
    """
    if has_percentages(table, k):
        return "in percent, as the table says"
    cells = dict.fromkeys(cells_of(table, k))
    numbers = sorted(filter(None, map(number_in, cells)))
    if cause := first_percentage(cells):
        # The cell `cause` has switched the whole column to percent. That may surprise for a loss, or for a ratio up to 1.
        if numbers and (role == "loss" or numbers[0] <= 1):
            return f"in percent because of the value {cause[:20]}, so {numbers[0]:g} means {numbers[0]:g} % of the frames"
    elif role == "loss" and numbers and numbers[-1] >= 0.5 and is_loss(table.title(k)):
        # A loss of 0.5 or more is so high that the user may have meant 0.5 %.
        return f"as shares, so {numbers[-1]:g} means {100 * numbers[-1]:g} % of the frames; for percent, add % to its name"
    return ""


def _unused_measures(table: Table, used: Columns) -> list[str]:
    """Return a note on rows without frames, or on a column that may hold ratios if no ratio was read."""
    if uncounted := sorted(uncounted_lines(table, used)):
        more = f" and {len(uncounted) - 1:,} more" if uncounted[1:] else ""
        return [f"rows in which nothing was sent give no delivery ratio: line {uncounted[0]}{more}"]
    if not MEASURES.isdisjoint(used):
        return []
    # No ratio was read, so the links are lossless. The note is about the first column that could change that.
    taken_columns = {k for role, k in used.items() if role != "state"}
    source, target = sender_first(table.titles, (used["source"], used["target"]))
    used = used | {"source": source, "target": target}
    for k in range(len(table.titles[:MOST_COLUMNS])):
        if k not in taken_columns and (note := _note_on_unused_column(table, used, k)):
            return [note]
    return []


def _note_on_unused_column(table: Table, used: Columns, k: int) -> str:
    """Return advice on how to use the column as delivery ratios, or "" if nothing suggests that it holds any."""
    name = table.title(k)
    if not _may_hold_ratios(table, k):
        return ""
    # Values that are not fractions from 0 to 1 may be percentages.
    if not all(0 <= share <= 1 for share in shares_in(table, "loss", k)):
        advice = "add % to its name, and keep its values between 0 and 100"
        return f"the links lose nothing; if {name} is a percentage of frames, {advice}"
    options = (f"{_FATES[role]}, use {_option(used, role, k)}" for role in roles_of_share(table.titles[k]))
    start = f"the links lose nothing; if {name} is the share of the frames that "
    return Note.of("other-reading", start + "; if it is the share that ".join(options))


def _may_hold_ratios(table: Table, k: int) -> bool:
    """Return whether the column is named as a loss or a ratio, or holds shares below an unknown or empty name.

    >>> _may_hold_ratios(table("source,target,score", "a,b,0.9"), 2)
    True
    """
    name = table.titles[k]
    if is_loss(name) or (is_delivery_ratio(name) and any(map(number_in, table.column(k)))):
        return True
    return has_shares(table, k) or (not name and any(0 < level < 1 for level in levels_in(table, k)))


def _option(used: Columns, role: str, k: int) -> str:
    """Return the `--columns` option that gives column k this role."""
    chosen = {name: column for name, column in used.items() if name != "date"} | {role: k}
    return "--columns=" + ",".join(roles_at(**chosen))
