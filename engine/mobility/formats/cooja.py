"""Reads the files of Cooja's Mobility plugin: each line has a mote's number (from 0 on), a time, x and y.

A mote stays where it is until the time of its next line, and then jumps. The motes themselves are in the simulation file,
`.csc`, which is a network file.

Source: org.contikios.cooja.plugins.Mobility. Deviation: the plugin starts the file again after its last line.
"""

from itertools import pairwise

from engine.core.errors import ScenarioError
from engine.mobility.formats.comments import titles_against
from engine.mobility.formats.draft import Draft, Stop, number
from engine.mobility.formats.format import Format, lines_of
from engine.networks.formats.cells import is_number
from engine.networks.formats.format import Content, UnclearFormat
from engine.networks.formats.tables.table import table_of

FIELDS = (4, 5)
"""Some files add a height, which the plugin ignores."""
ORDER = ("id", "time", "x", "y")


def _recognises(content: Content) -> bool:
    """Return whether the first line has the fields of a Cooja movement, and no comment names other columns."""
    if titles_against(content, ORDER):
        return False
    return any(len(fields) in FIELDS and fields[0].isdigit() for _, fields in lines_of(content)[:1])


def _is_certain(content: Content) -> bool:
    """Return whether the file holds Cooja movements and cannot be a network.

    Raises UnclearFormat if the numbers fit, but a comment that is not the table's header names other columns.
    """
    if not _has_motes(content):
        return False
    titles = titles_against(content, ORDER)
    if titles and not table_of(content).titles:
        allowed = (
            "only the header in the line above the numbers; --columns; or --format "
            f"{COOJA.choice} for {COOJA.title}"
        )
        problem = "ambiguous: the numbers fit Cooja, but the header does not"
        raise UnclearFormat(
            content.name, " ".join(titles)[:60], allowed, problem, (COOJA.choice, "movement-table")
        )
    return not titles


def _has_motes(content: Content) -> bool:
    """Return whether every line is `mote time x y`, and the times of each mote (Cooja's word for a node) advance.

    If all times are whole numbers they may be the ids of an edge list, so `_begin_like_movements` must agree.

    >>> _has_motes(content("0 0.0 10 20", "1 0.0 30 40", "0 2.5 15 20"))
    True
    """
    lines = [fields for _, fields in lines_of(content)]
    if not all(map(_is_mote_line, lines)):
        return False
    first_times, intervals = _starts_and_steps(lines)
    # At least one mote must have two lines, no time may be negative, and no mote may go back in time.
    if not intervals or min(intervals + first_times) < 0:
        return False
    if not all(t.isdigit() for _, t, *_ in lines):
        return True
    return min(intervals) > 0 and _begin_like_movements(lines, first_times)


def _is_mote_line(fields: list[str]) -> bool:
    return len(fields) in FIELDS and fields[0].isdigit() and all(map(is_number, fields))


def _starts_and_steps(lines: list[list[str]]) -> tuple[list[float], list[float]]:
    """Return the first time of each mote, and the intervals between consecutive lines of the same mote."""
    times: dict[str, list[float]] = {}
    for mote, t, *_ in lines:
        times.setdefault(mote, []).append(float(t))
    return [mote_times[0] for mote_times in times.values()], [
        b - a for mote_times in times.values() for a, b in pairwise(mote_times)
    ]


def _begin_like_movements(lines: list[list[str]], starts: list[float]) -> bool:
    """Return whether the motes start together, mote 0 starts at time 0, or the lines have plausible positions.

    >>> _has_motes(content("1 0 10 20", "1 5 15 20")), _has_motes(content("1 2 10 20", "1 5 15 20"))
    (True, False)
    """
    # `starts` has each mote's first time. A common start other than 0 is convincing only with three or more motes.
    start_together = set(starts) == {0} or (len(set(starts)) == 1 and len(starts) > 2)
    return start_together or lines[0][:2] == ["0", "0"] or _has_positions(lines)


def _has_positions(lines: list[list[str]]) -> bool:
    """Return whether the lines are in time order from 0 on, and x and y are too large to be qualities of links."""
    in_order = all(float(a[1]) <= float(b[1]) for a, b in pairwise(lines))
    is_metres = all(any(abs(float(fields[k])) > 1 for fields in lines) for k in (2, 3))
    return in_order and is_metres and lines[0][1] == "0"


def _read(content: Content, draft: Draft) -> None:
    """Add a waypoint to the draft for each line of a Cooja file, and note where Cooja itself behaves differently."""
    draft.jumps = True
    latest_time, late_lines, has_heights = 0.0, 0, False
    for where, fields in lines_of(content):
        if len(fields) not in FIELDS:
            raise ScenarioError(where, " ".join(fields)[:60], "mote, time, x and y", "not a mote position")
        t, x, y, *height = (number(cell, where) for cell in fields[1:])
        draft.stop(draft.node(fields[0], where), Stop(t, x, y), where)
        has_heights |= bool(height)
        late_lines += t < latest_time
        latest_time = max(latest_time, t)
    if has_heights:
        draft.notes.append("the fifth column was left out, as Cooja does")
    if late_lines:
        draft.notes.append(
            f"lines that are applied at their own time, although Cooja applies them after a later line: {late_lines:,}"
        )
    if latest_time:
        draft.notes.append(
            f"motes jump between positions; after {latest_time:g} s they stay, whereas Cooja starts the file again"
        )


COOJA = Format(
    "cooja", "Cooja (mote, time, x, y)", _recognises, _is_certain, _read, (".dat",), alias="cooja-movements"
)
