"""Offers a movement format for a file in which no node moves, because its column of times looks like ids or like x."""

from engine.core.errors import ScenarioError
from engine.mobility.formats.bonnmotion import BONNMOTION
from engine.mobility.formats.cooja import COOJA, FIELDS
from engine.mobility.formats.format import lines_of
from engine.mobility.formats.table import TABLE
from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.cells import is_number
from engine.networks.formats.format import Content
from engine.networks.formats.tables.table import table_of

_SHAPES = ((COOJA, FIELDS, 1), (BONNMOTION, (3,), 0), (TABLE, (4,), 0))
"""Each format with the possible numbers of fields in a line, and the index of the time among them."""


def readings_at_rest(content: Content) -> list[Reading]:
    """Return a doubtful reading for each format in which all lines of a file without a header have the same time.

    >>> show(readings_at_rest(content("1 0 10 20", "2 0 310 20")))
    cooja-movements DOUBTFUL
    """
    lines = [fields for _, fields in lines_of(content.sample)]
    widths = set(map(len, lines))
    readings = []
    for form, allowed_widths, k in _SHAPES:
        if lines[1:] and widths <= {*allowed_widths} and _are_at_rest(lines, k) and not _has_header(content):
            problem = f"ambiguous: column {k + 1} may be the time in a movement file in which no node moves"
            doubt = ScenarioError(lines_of(content.sample)[0][0], " ".join(lines[0])[:60], "", problem)
            readings.append(Reading(form.choice, Fit.DOUBTFUL, doubt=doubt))
    return readings


def _are_at_rest(lines: list[list[str]], k: int) -> bool:
    """Return whether field k is the same time in all lines, and the last two fields are too large to be link qualities."""
    times, coordinates = {fields[k] for fields in lines}, [cell for fields in lines for cell in fields[-2:]]
    if not all(map(is_number, [*times, *coordinates])) or len(set(map(float, times))) > 1:
        return False
    # The same whole number in every line is more often the centre of a star, except for Cooja's time 0.
    is_time = not all(map(str.isdigit, times)) or (k == 1 and not float(min(times)))
    is_start = k == 1 or not float(min(times))
    return is_time and is_start and any(abs(float(cell)) > 1 for cell in coordinates)


def _has_header(content: Content) -> bool:
    """Return whether a comment names the columns."""
    try:
        return bool(table_of(content).titles)
    except ScenarioError:
        return False
