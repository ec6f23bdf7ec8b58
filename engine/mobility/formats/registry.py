"""The formats of movement files. A new one is a file beside this one, and a name here."""

from collections.abc import Sequence

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.wording import one_of
from engine.mobility.formats.bonnmotion import BONNMOTION, BONNMOTION_3D
from engine.mobility.formats.cooja import COOJA
from engine.mobility.formats.draft import Draft, MovementFile
from engine.mobility.formats.format import Format
from engine.mobility.formats.ns2 import NS2
from engine.mobility.formats.table import TABLE
from engine.networks.formats.format import Content, UnclearFormat, shown_name
from engine.networks.geo_origin import GeoOrigin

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
    origin: GeoOrigin | None = None,
) -> MovementFile:
    """The movements in a file; `nodes`: the ids of the network that moves. `format` and `columns` say what the file is.

    `origin`: that of the network, around which latitudes and longitudes are projected.

    Raises: ScenarioError naming the line, the value and the remedy; UnclearFormat if no format fits, or several do.
    """
    content = Content(
        data, shown_name(filename), max_size, columns, is_chosen=bool(format), sheet=sheet, header=header
    )
    forms = [_named(format)] if format else _candidates(content)
    if columns and not forms[0].has_columns:
        allowed = "no columns, or the format of a table"
        raise ScenarioError("columns", ",".join(columns), allowed, f"{forms[0].title} has no columns to name")
    return _agreed(forms, content, nodes, origin)


def _named(name: str) -> Format:
    for form in FORMATS:
        if name.lower() in (form.name, form.choice):
            return form
    allowed = one_of(name, [form.choice for form in FORMATS])
    raise ScenarioError("format", name, allowed, "not a movement format")


def _candidates(content: Content) -> list[Format]:
    """The formats that fit the file. If none does, the one that it resembles: its reader says what is wrong."""
    if content.columns:
        return [form for form in FORMATS if form.has_columns]
    certain = [form for form in FORMATS if form.is_certain(content.sample)]
    found = certain or [form for form in FORMATS if form.recognises(content)]
    found = [form for form in found if content.extension in form.extensions] or found
    if not found:
        allowed = ", ".join(form.title for form in FORMATS) + "; --columns names the columns of a table"
        start = content.text.strip()[:40]
        raise UnclearFormat(f"{content.name}, line 1", start, allowed, "no movements recognised")
    return found if certain else found[:1]


def _agreed(
    forms: list[Format], content: Content, nodes: Sequence[str] | None, origin: GeoOrigin | None
) -> MovementFile:
    """The movements, if all formats that can read the file find the same."""
    readings: dict[Format, MovementFile] = {}
    errors = []
    for form in forms:
        try:
            readings[form] = _read(form, content, Draft(nodes, origin))
        except ScenarioError as error:
            errors.append(error)
    if not readings:
        raise errors[0]
    first, *others = readings.values()
    if any(other.mobility != first.mobility for other in others):
        allowed = " or ".join(f"--format {form.choice} for {form.title}" for form in readings)
        problem = "ambiguous: several formats fit, with different movements"
        names = [form.choice for form in readings]
        raise UnclearFormat(content.name, content.text.strip()[:40], allowed, problem, names)
    return first


def _read(form: Format, content: Content, draft: Draft) -> MovementFile:
    draft.notes += content.notes
    if len(content.sheets) > 1:
        content.sheets.check()
        draft.notes.append(f"sheets after the first left out: {len(content.sheets) - 1:,}")
    form.read(content, draft)
    return draft.finish(form.name, content.name)
