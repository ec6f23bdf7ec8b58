"""Reads BonnMotion's `.movements` files: one line for each node, with the time, x, y and perhaps z of every waypoint.

BonnMotion begins a file of three dimensions with #3D. Files for OMNeT++ lack that line, so the times must tell how many
numbers a waypoint has. Where they do not, the user chooses.

Source: Aschenbruck et al.: BonnMotion, a Mobility Scenario Generation and Analysis Tool (2010).
"""

import re
from itertools import chain, pairwise

from engine.core.errors import ScenarioError
from engine.mobility.formats.comments import titles_against
from engine.mobility.formats.draft import Draft, Stop, number
from engine.mobility.formats.format import Format, lines_of
from engine.networks.formats.cells import is_number
from engine.networks.formats.format import Content, UnclearFormat

FLAT, HIGH = 3, 4
"""The numbers in one waypoint, without and with a height."""
ORDER = ("time", "x", "y")
_HEADER = re.compile(r"^[ \t]*#[ \t]*3D[ \t\r]*$", re.MULTILINE | re.IGNORECASE)


def _numbers(content: Content) -> list[list[float]]:
    """Return the numbers of each line, or no lines if the file has anything other than numbers."""
    lines = [fields for _, fields in lines_of(content)]
    if not all(is_number(cell) for fields in lines for cell in fields):
        return []
    return [[float(cell) for cell in fields] for fields in lines]


def _fit(lines: list[list[float]], size: int) -> int:
    """Return how well the lines divide into waypoints of this size: 0 not at all, 1 with jumps, 2 without jumps."""
    if not lines or any(len(line) % size or line[0] < 0 for line in lines):
        return 0
    # Every `size`-th number is a time. An interval of 0 is a jump, and a negative interval is impossible.
    shortest_interval = min((b - a for line in lines for a, b in pairwise(line[::size])), default=1)
    return 0 if shortest_interval < 0 else 1 if shortest_interval == 0 else 2


def _sizes(content: Content, lines: list[list[float]]) -> list[int]:
    """Return the numbers per waypoint (3, 4 or both) that fit the lines best."""
    if _HEADER.search(content.text):
        return [HIGH] if _fit(lines, HIGH) else []
    fits = {size: _fit(lines, size) for size in (FLAT, HIGH)}
    return [size for size, fit in fits.items() if fit and fit == max(fits.values())]


def _are_paths(content: Content, lines: list[list[float]], size: int) -> bool:
    """Return whether the lines of numbers are BonnMotion paths with `size` numbers for each waypoint.

    They are if the extension or the line #3D says so, or if their times advance and they resemble no network format.
    """
    if content.extension == ".movements" or _HEADER.search(content.text):
        return True
    time_passes = any(line[-size] > line[0] for line in lines)
    return time_passes and not _is_adjacency_matrix(lines) and not _are_ids(lines, size)


def _is_adjacency_matrix(lines: list[list[float]]) -> bool:
    """Return whether the lines are a square with zeros on its diagonal, or with only 0 and 1.

    >>> _is_adjacency_matrix([[0, 2, 3], [2, 0, 4], [3, 4, 0]])
    True
    """
    if any(len(line) != len(lines) for line in lines):
        return False
    return all(line[k] == 0 for k, line in enumerate(lines)) or set(chain(*lines)) <= {0, 1}


def _are_ids(lines: list[list[float]], size: int) -> bool:
    """Return whether the lines are whole numbers that begin like an adjacency list or a table of contacts.

    >>> _are_ids([[1.0, 2.0, 3.0, 4.0, 5.0, 6.0], [2.0, 3.0, 4.0]], FLAT)
    True
    """
    if len(lines) < 2 or not all(v.is_integer() for line in lines for v in line):
        return False
    starts, widths = {line[0] for line in lines}, set(map(len, lines))
    # Contacts have rows of equal width that begin with a positive number. Rows that all begin alike count only if they
    # are as wide as two waypoints.
    may_be_contacts = min(starts) > 0 and len(widths) == 1 and (len(starts) > 1 or widths == {2 * size})
    # In an adjacency list, each line begins with a different node.
    return len(starts) == len(lines) or may_be_contacts


def _recognises(content: Content) -> bool:
    """Return whether the first line begins with a number, and no comment names other columns than time, x and y."""
    return not titles_against(content, ORDER) and any(
        is_number(fields[0]) for _, fields in lines_of(content)[:1]
    )


def _is_certain(content: Content) -> bool:
    """Return whether the file is BonnMotion's. Raises UnclearFormat if it fits both with and without heights."""
    # A comment that names columns other than time, x and y rules the format out.
    lines = [] if titles_against(content, ORDER) else _numbers(content)
    # A size is the count of numbers in a waypoint: 3 without a height, or 4 with a height.
    sizes = [size for size in _sizes(content, lines) if _are_paths(content, lines, size)]
    if len(sizes) == 2:
        allowed = "--format bonnmotion for time, x, y; or --format bonnmotion-3d for time, x, y, z"
        problem = "ambiguous: BonnMotion with or without heights"
        candidates = (BONNMOTION.name, BONNMOTION_3D.name)
        raise UnclearFormat(content.name, content.text.strip()[:40], allowed, problem, candidates)
    return bool(sizes)


def _only_by_choice(content: Content) -> bool:
    """Recognise no file, so that the format is used only if the user names it."""
    return False


def _read(content: Content, draft: Draft) -> None:
    """Add the waypoints of a BonnMotion file to the draft. The line #3D or the times tell whether they have heights."""
    if _HEADER.search(content.text):
        _read_places(content, draft, HIGH)
    elif _sizes(content, _numbers(content)) == [HIGH]:
        draft.notes.append(
            "the file lacks the line #3D, but its times fit only with time, x, y and z for every waypoint"
        )
        _read_places(content, draft, HIGH)
    else:
        _read_places(content, draft, FLAT)


def _read_with_heights(content: Content, draft: Draft) -> None:
    _read_places(content, draft, HIGH)


def _read_places(content: Content, draft: Draft, size: int) -> None:
    """Add the waypoints of all lines to the draft. Each waypoint has `size` numbers."""
    for node_number, (where, fields) in enumerate(lines_of(content)):
        node = draft.node(str(node_number), where)
        if len(fields) % size:
            allowed = ("time, x, y and z" if size == HIGH else "time, x and y") + " for every waypoint"
            raise ScenarioError(where, f"{len(fields):,} numbers", allowed, "a waypoint is incomplete")
        numbers = [number(cell, where) for cell in fields]
        # Each line is the path of one node. Only the time, x and y of a waypoint are kept.
        for start in range(0, len(numbers), size):
            draft.stop(node, Stop(*numbers[start : start + 3]), where)
    if size == HIGH:
        draft.notes.append("heights were left out")


BONNMOTION = Format("bonnmotion", "BonnMotion (.movements)", _recognises, _is_certain, _read, (".movements",))
BONNMOTION_3D = Format(
    "bonnmotion-3d",
    "BonnMotion with heights (time, x, y, z)",
    _only_by_choice,
    _only_by_choice,
    _read_with_heights,
    (".movements",),
)
