"""BonnMotion's `.movements`: a line a node, with time, x and y of every place, and a height where the file begins with #3D.

Source: Aschenbruck et al.: BonnMotion, a Mobility Scenario Generation and Analysis Tool (2010).
"""

from itertools import pairwise

from engine.core.errors import ScenarioError
from engine.mobility.formats.draft import Draft, Stop, number
from engine.mobility.formats.format import Format, lines_of
from engine.networks.formats.format import Content
from engine.networks.formats.table import is_number


def _recognises(content: Content) -> bool:
    return any(is_number(fields[0]) for _, fields in lines_of(content)[:1])


def _is_certain(content: Content) -> bool:
    """Two places and more on a line are no link."""
    lines = [fields for _, fields in lines_of(content)]
    size = 4 if content.text.lstrip().startswith("#3D") else 3
    return (
        any(len(fields) > size for fields in lines)
        and all(len(fields) % size == 0 and all(map(is_number, fields)) for fields in lines)
        and all(_is_ordered(fields[::size]) for fields in lines)
    )


def _is_ordered(times: list[str]) -> bool:
    return all(float(a) <= float(b) for a, b in pairwise(times))


def _read(content: Content, draft: Draft) -> None:
    has_heights = content.text.lstrip().startswith("#3D")
    fields_per_stop = 4 if has_heights else 3
    for k, (where, fields) in enumerate(lines_of(content)):
        node = draft.node(str(k), where)
        if len(fields) % fields_per_stop:
            allowed = "time, x and y" + (" and z" if has_heights else "") + " for every place"
            raise ScenarioError(where, f"{len(fields):,} numbers", allowed, "a place is not complete")
        numbers = [number(cell, where) for cell in fields]
        for i in range(0, len(numbers), fields_per_stop):
            draft.stop(node, Stop(*numbers[i : i + 3]), where)
    if has_heights:
        draft.notes.append("heights were left out")


BONNMOTION = Format("bonnmotion", "BonnMotion (.movements)", _recognises, _is_certain, _read, ("movements",))
