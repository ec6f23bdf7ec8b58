"""Lists the formats of movement files, and reads a file in the format that fits. Add a new format to `FORMATS`."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from engine.core.errors import ScenarioError
from engine.documents.device_info import hiding_secrets
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.wording import one_of
from engine.mobility.formats.bonnmotion import BONNMOTION, BONNMOTION_3D
from engine.mobility.formats.cooja import COOJA
from engine.mobility.formats.draft import Draft, MovementFile
from engine.mobility.formats.format import Format
from engine.mobility.formats.ns2 import NS2
from engine.mobility.formats.table import TABLE, table_readings
from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.choice import by_extension, chosen_readings, settled
from engine.networks.formats.format import Content, UnclearFormat, shown_name
from engine.networks.formats.guessed_roles import offering_columns
from engine.networks.geo_origin import AnyOrigin

FORMATS: tuple[Format, ...] = (NS2, COOJA, BONNMOTION, BONNMOTION_3D, TABLE)


def read_movements(
    data: bytes,
    filename: str = "",
    nodes: Sequence[str] | None = None,
    max_size: int = MAX_DOCUMENT,
    *,
    format: str = "",
    columns: Sequence[str] = (),
    sheet: str = "",
    header: int | None = None,
    origin: AnyOrigin = None,
) -> MovementFile:
    """Return the movements in a file. `nodes` are the ids of the network whose nodes move.

    `origin` is the network's origin. `format`, `columns`, `sheet` and `header` are the user's options.

    Raises: ScenarioError naming the line, the value and the remedy; UnclearFormat if no format fits, or several do.
    """
    content = Content(
        data, shown_name(filename), max_size, columns, is_chosen=bool(format), sheet=sheet, header=header
    )
    chosen_format = _named(format) if format else None
    if chosen_format and columns and not chosen_format.has_columns:
        allowed = "no columns, or the format of a table"
        raise ScenarioError(
            "columns", ",".join(columns), allowed, f"{chosen_format.title} has no columns to name"
        )
    # `settled` chooses among the interpretations that `_listed` finds, and reads the file with the last argument.
    with hiding_secrets(content.data):
        movements, notes = settled(
            content,
            partial(_listed, chosen_format),
            lambda name, sheet: read_with(_named(name), sheet, Draft(nodes, origin)),
        )
    # The notes for the user go to both the movements and the network that they imply.
    notes += content.notes
    network = replace(movements.network, notes=(*notes, *movements.network.notes))
    return replace(movements, network=network, notes=(*notes, *movements.notes))


def readings_of(form: Format, content: Content) -> list[Reading]:
    """Return the interpretations of the file in the movement format `form` that fit. Raises ScenarioError."""
    if form is TABLE:
        return table_readings(content)
    return [Reading(form.choice)] if form.is_certain(content.sample) else []


def read_with(form: Format, content: Content, draft: Draft) -> MovementFile:
    """Read the file in this format, and return its movements. Raises ScenarioError."""
    with offering_columns(content, form.has_columns):
        form.read(content, draft)
        movements = draft.finish(form.name, content.name)
    return replace(movements, network=replace(movements.network, read_as=draft.read_as, sheet=content.sheet))


def _named(name: str) -> Format:
    """Return the format with this name. Raises ScenarioError."""
    for form in FORMATS:
        if name.lower() in (form.name, form.choice):
            return form
    allowed = one_of(name, [form.choice for form in FORMATS])
    raise ScenarioError("format", name, allowed, "not a movement format")


def _listed(chosen: Format | None, content: Content) -> list[Reading]:
    """Return the possible interpretations of a movement file, only in the format `chosen` if the user named one.

    Raises UnclearFormat if no format fits.
    """
    # Naming the columns implies that the file is a table.
    if chosen or content.columns:
        form = chosen or TABLE
        return chosen_readings(form.choice, readings_of(form, content) if form.has_columns else [])
    readings = [reading for form in FORMATS for reading in readings_of(form, content)]
    formats_of_extension = [form.choice for form in FORMATS if content.extension in form.extensions]
    readings += _fallback(content, readings, formats_of_extension)
    if not readings:
        raise _unrecognised(content)
    return by_extension(readings, formats_of_extension)


def _fallback(content: Content, found: list[Reading], named: list[str]) -> list[Reading]:
    """If no interpretation in `found` is certain, return one in the format that the file resembles most.

    That format's reader can then say what is wrong. The formats `named` by the file's extension are preferred.
    Return [] if the file resembles no format, or if `found` already has an interpretation in that format.
    """
    if any(reading.fit >= Fit.BY_VALUES for reading in found):
        return []
    similar = [form.choice for form in FORMATS if form.recognises(content)]
    similar.sort(key=lambda name: name not in named)
    if not similar or any(reading.format == similar[0] for reading in found):
        return []
    return [Reading(similar[0])]


def _unrecognised(content: Content) -> UnclearFormat:
    allowed = ", ".join(form.title for form in FORMATS) + "; --columns names the columns of a table"
    start = content.text.strip()[:40]
    return UnclearFormat(f"{content.name}, line 1", start, allowed, "no movements recognised")
