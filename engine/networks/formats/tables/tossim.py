"""Topologies of TOSSIM, the simulator of TinyOS: `gain 1 2 -60.5` for a link in dB, `noise 1 -105.0 4.0` for a node."""

from engine.networks.formats.cells import number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.tables.table import table_of


def is_tossim(cells: list[str]) -> bool:
    """Whether this is a line of such a file."""
    return len(cells) == 4 and cells[0].lower() in ("gain", "noise") and None not in map(number_in, cells[1:])


def read_gains(content: Content) -> NetworkFile:
    """Every pair with a gain is a link, unless the signal is below the receiver's noise floor at 0 dBm."""
    table = table_of(content)
    draft = Draft(notes=list(table.notes))
    for row in table.rows:
        if not is_tossim(row.cells):
            allowed = "gain, two nodes and dB; or noise, a node and two numbers"
            raise table.error(row, allowed, "not a line of TOSSIM")
    gains, noises = ([r for r in table.rows if r.cells[0].lower() == word] for word in ("gain", "noise"))
    floors = {row.cells[1]: number_in(row.cells[2]) or 0.0 for row in noises}
    weak = 0
    for row in gains:
        where = table.where(row)
        sender, receiver = (draft.named(cell, where) for cell in row.cells[1:3])
        if receiver in floors and (number_in(row.cells[3]) or 0.0) < floors[receiver]:
            weak += 1
        elif (receiver, sender) not in draft.links:
            draft.link(sender, receiver, where)
    for row in noises:
        draft.named(row.cells[1], table.where(row))
    draft.notes.append("gains were left out: a gain in either direction is a link")
    if weak:
        draft.notes.append(f"gains below the receiver's noise floor give no link: {weak:,}")
    return draft.finish("tossim", content.name)
