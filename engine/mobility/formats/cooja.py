"""Movement files of Cooja's plugin Mobility: a line a place, with the mote's number from 0 on, time, x and y.

The motes themselves are in the simulation file, `.csc`, which is a network file.
"""

from engine.core.errors import ScenarioError
from engine.mobility.formats.draft import Draft, Stop, number
from engine.mobility.formats.format import Format, lines_of
from engine.networks.formats.format import Content
from engine.networks.formats.table import is_number


def _recognises(content: Content) -> bool:
    return any(len(fields) == 4 and fields[0].isdigit() for _, fields in lines_of(content)[:1])


def _is_certain(content: Content) -> bool:
    """Some mote comes twice, later, at times that are no whole numbers, as nodes would be."""
    lines = [fields for _, fields in lines_of(content)]
    if not all(len(fields) == 4 and fields[0].isdigit() and all(map(is_number, fields)) for fields in lines):
        return False
    times: dict[str, float] = {}
    for mote, t, *_ in lines:
        if float(t) < times.get(mote, 0.0):
            return False
        times[mote] = float(t)
    return len(times) < len(lines) and not all(t.isdigit() for _, t, *_ in lines)


def _read(content: Content, draft: Draft) -> None:
    for where, fields in lines_of(content):
        if len(fields) != 4:
            raise ScenarioError(where, " ".join(fields)[:60], "mote, time, x and y", "not a place of a mote")
        mote, *place = fields
        draft.stop(draft.node(mote, where), Stop(*(number(cell, where) for cell in place)), where)


COOJA = Format(
    "cooja", "Cooja (mote, time, x, y)", _recognises, _is_certain, _read, ("dat",), alias="cooja-movements"
)
