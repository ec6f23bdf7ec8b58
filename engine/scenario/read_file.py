"""Reads a network from a file, and detects the file's format from its content.

A reading is one possible interpretation of a file. This module lists the readings of all formats that fit a file, and
`engine.networks.formats.choice` compares them. A scenario file yields the network that it starts on, and a movement file
yields the network at the nodes' initial positions.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.device_info import hiding_secrets, refuse_other_output
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.wording import one_of
from engine.mobility.formats import registry as movements
from engine.mobility.formats.at_rest import readings_at_rest
from engine.mobility.formats.draft import Draft
from engine.mobility.formats.format import Format as MovementFormat
from engine.mobility.formats.table import table_readings
from engine.mobility.trace import Trace
from engine.networks.explicit import Explicit, to_explicit
from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.choice import by_extension, chosen_readings, settled
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format, UnclearFormat, shown_name
from engine.networks.formats.guessed_roles import offering_columns
from engine.networks.formats.left_out import with_rivals_of_links
from engine.networks.formats.link_ends import SeveralEnds
from engine.networks.formats.ratios import no_channels
from engine.networks.formats.registry import FORMATS
from engine.networks.formats.tables import TABLES
from engine.networks.formats.tables.matrix import MATRICES
from engine.networks.formats.tables.readings import readings_of
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.traces.contacts import CONTACTS, contact_readings
from engine.networks.formats.traces.k7 import K7
from engine.networks.formats.unread import refuse_unread
from engine.scenario.earlier.files import scenario_in
from engine.scenario.scenario import load_scenario

_KNOWN = (
    "GraphML, GML, GEXF, Pajek, DOT, JSON, a table of links or positions, movements; --format list names all"
)
_TABLES = {form.name for form in TABLES}
_WITH_KEYS = {"netjson", "jsonc", "freifunk"}
"""In these formats, the keys of the links take the place of columns."""
_WITH_CHANNELS = {"edgelist", K7.name, *(form.name for form in CONTACTS)}


class OpenedFile(NamedTuple):
    """The network in a file, and the movements of its nodes if the file describes any."""

    network: NetworkFile
    mobility: Trace | None = None


class FileFormat(NamedTuple):
    """A format of networks or of movements, under the name by which a user chooses it."""

    name: str
    title: str
    extensions: tuple[str, ...]
    has_columns: bool
    fits: Callable[[Content], bool]
    read: Callable[[Content], OpenedFile]


def all_formats() -> tuple[FileFormat, ...]:
    """Return all network formats, followed by all movement formats."""
    return (*map(_of_networks, FORMATS), *map(_of_movements, movements.FORMATS))


def open_file(
    data: bytes,
    filename: str = "",
    max_size: int = MAX_DOCUMENT,
    *,
    format: str = "",
    columns: Sequence[str] = (),
    sheet: str = "",
    header: int | None = None,
    channel: int | None = None,
    active_only: bool = False,
) -> OpenedFile:
    """Read the network, and any movements, from the content of a file.

    `format` is a name from `all_formats`; by default it is detected. `columns` gives the meaning of each column of a table.
    `active_only` leaves out the nodes of a Meshtastic list that were last heard through MQTT, or long ago.

    Raises: ScenarioError naming the location, the value and the remedy, however hostile or broken the file is;
    UnclearFormat if no format fits, or several do.
    """
    content = Content(
        data,
        shown_name(filename),
        max_size,
        columns,
        is_chosen=bool(format),
        sheet=sheet,
        header=header,
        channel=channel,
        reads_k7=format.lower() in ("", K7.name) and not columns,
        active_only=active_only,
    )
    chosen_format = _named(format) if format else None
    if (
        chosen_format
        and content.columns
        and not (chosen_format.has_columns or chosen_format.name in _WITH_KEYS)
    ):
        allowed, problem = (
            "no columns, or the format of a table",
            f"{chosen_format.title} has no columns to name",
        )
        raise ScenarioError("columns", ",".join(content.columns), allowed, problem)
    # A scenario document yields its initial network. For any other file, `settled` chooses among the interpretations
    # that `_listed` finds, and reads the file with `_read`.
    with hiding_secrets(content.data):
        if format in ("", "json") and not content.columns and (scenario := _scenario_in(content)):
            opened, notes = scenario, list[str]()
        else:
            try:
                opened, notes = _settled(content, chosen_format)
            except UnclearFormat:
                refuse_other_output(content.text, content.name)
                raise
    # `channel` selects a radio channel of measured links, which only some formats have.
    if channel is not None and opened.network.format not in _WITH_CHANNELS:
        raise no_channels(content.name, channel)
    if active_only and opened.network.format != "meshtastic":
        problem = f"{content.name} does not say how and when its nodes were heard"
        raise ScenarioError("--active-only", True, "this option only with a Meshtastic node list", problem)
    return _with_notes(opened, [*notes, *content.notes])


def _settled(content: Content, chosen: FileFormat | None) -> tuple[OpenedFile, list[str]]:
    """Read the file as `settled` does. If several pairs of keys can be the ends of its links, each is a reading."""
    try:
        return settled(content, partial(_listed, chosen), _read)
    except SeveralEnds as doubt:
        name = _listed(chosen, content)[0].format
        readings = [Reading(name, Fit.BY_HEADER, columns, doubt=doubt) for columns in doubt.choices]
    return settled(content, lambda _: readings, _read)


def _of_networks(form: Format) -> FileFormat:
    """Wrap a network format as a FileFormat."""

    def read(content: Content) -> OpenedFile:
        """Read the network. For a table, an error may offer the user to name the columns."""
        with offering_columns(content, form.has_columns):
            return OpenedFile(form.read(content))

    return FileFormat(form.name, form.title, form.extensions, form.has_columns, form.recognises, read)


def _of_movements(form: MovementFormat) -> FileFormat:
    """Wrap a movement format as a FileFormat."""

    def fits(content: Content) -> bool:
        """Return whether the content is neither XML nor JSON, and its beginning clearly has this movement format."""
        return not content.is_xml and content.json is None and form.is_certain(content.sample)

    return FileFormat(
        form.choice, form.title, form.extensions, form.has_columns, fits, partial(_moving, form)
    )


def _moving(form: MovementFormat, content: Content) -> OpenedFile:
    """Read a movement file, and add a note that its nodes start at their initial positions."""
    movement_file = movements.read_with(form, content, Draft())
    note = f"this is a movement file, {form.title}: its nodes start at their initial positions"
    return _with_notes(OpenedFile(movement_file.network, movement_file.mobility), [note])


def _with_notes(opened: OpenedFile, notes: Sequence[str]) -> OpenedFile:
    """Return the opened file with these notes for the user placed before its existing notes."""
    return opened._replace(network=replace(opened.network, notes=(*notes, *opened.network.notes)))


def _read(name: str, content: Content) -> OpenedFile:
    """Read the content in the format `name`, and record which sheet was read and how a table was interpreted."""
    form = _named(name)
    opened = form.read(content)
    read_as = opened.network.read_as
    if not read_as and (form.has_columns or name in _TABLES):
        read_as = table_of(content).read_as(form.title, table_of(content).columns)
    return opened._replace(network=replace(opened.network, read_as=read_as, sheet=content.sheet))


def _named(name: str) -> FileFormat:
    """Return the format with this name, ignoring case. Raises ScenarioError for an unknown name."""
    forms = {form.name: form for form in all_formats()}
    if name.lower() not in forms:
        raise ScenarioError("format", name, one_of(name, list(forms)), "unknown format")
    return forms[name.lower()]


def _scenario_in(content: Content) -> OpenedFile | None:
    """Return the initial network if the content is a scenario document or a run report, and None otherwise."""
    tree = scenario_in(content.json).document
    # A scenario has a topology. A document with a protocol and no nodes is also taken as a scenario, though incomplete.
    if not isinstance(tree, dict) or not ("topology" in tree or ("protocol" in tree and "nodes" not in tree)):
        return None
    scenario = load_scenario(tree, content.name)
    topology = scenario.topology
    explicit = topology if isinstance(topology, Explicit) else to_explicit(topology.build(scenario.seed))
    return OpenedFile(NetworkFile(explicit, "scenario"))


def _listed(chosen: FileFormat | None, content: Content) -> list[Reading]:
    """Return the candidate interpretations (`Reading`) of one sheet or text, only in the format `chosen` if one is given.

    A reading that does not fit may carry the reason as its `doubt`. Raises ScenarioError if no format is recognised.
    """
    if chosen:
        return chosen_readings(chosen.name, _of_tables(content) if chosen.has_columns else [])
    if content.is_k7 and not content.columns:  # it may be too large for the other readers
        return [Reading(K7.name)]
    if not content.columns:
        refuse_unread(content, _KNOWN)
    is_xml_or_json = content.is_xml or content.json is not None
    readings: list[Reading] = []
    # Try the network formats that are not tables. If the user has named columns, the file can only be a table.
    for form in () if content.columns else FORMATS:
        if not form.has_columns and form.name not in _TABLES and form.recognises(content):
            readings.append(Reading(form.name))
            if is_xml_or_json:  # the dialects of JSON and XML come before the general readers
                break
    if not readings and (
        content.columns or not is_xml_or_json
    ):  # a format with keywords of its own is no table
        readings = _of_tables(content)
    # Add the movement formats that are not tables.
    if not is_xml_or_json and not content.columns:
        readings += [
            r
            for form in movements.FORMATS
            if not form.has_columns
            for r in movements.readings_of(form, content)
        ]
        readings += readings_at_rest(content)
    formats_of_extension = [form.name for form in all_formats() if content.extension in form.extensions]
    if not any(reading.fit or reading.doubt for reading in readings):
        raise _unrecognised(content, [name for name in formats_of_extension if not _named(name).has_columns])
    return by_extension(readings, formats_of_extension)


def _of_tables(content: Content) -> list[Reading]:
    """Return the readings of the content as a table of a static network, of contacts or of movements."""
    if content.is_xml or (content.text.lstrip().startswith("{") and not content.columns):
        return []
    try:
        readings = readings_of(content)
        if readings and all(
            reading.format in MATRICES and reading.fit == Fit.BY_HEADER for reading in readings
        ):
            return readings  # the nodes of a matrix may be called a, b and t, like the columns of contacts
        contacts = contact_readings(content)
        if any(
            reading.fit == Fit.BY_HEADER for reading in contacts
        ):  # an edge list would leave out the times
            readings = [
                reading._replace(fit=Fit.POSSIBLE) if reading.format == "edgelist" else reading
                for reading in readings
            ]
        elif not content.columns:
            readings = with_rivals_of_links(content, readings)
        readings += contacts
        return readings + table_readings(content)
    except ScenarioError as error:
        # The content is not a readable table. The error is kept, so that it can be reported if no other format fits.
        return [Reading("", Fit.POSSIBLE, doubt=error)]


def _unrecognised(content: Content, suggested: list[str]) -> ScenarioError:
    """Return the error for content that fits no format. `suggested` are the formats that its extension suggests."""
    if content.columns:
        allowed = "source and target; x and y; latitude and longitude; or time, id, x and y"
        return ScenarioError("columns", ",".join(content.columns), allowed, "these columns make no network")
    start = content.text.strip()[:40]
    return UnclearFormat(f"{content.name}, line 1", start, _KNOWN, "no network format recognised", suggested)
