"""Network files. A format is recognised, never assumed.

Every format that fits a file reads it. The extension decides between them; otherwise they must agree, or the user must
choose. A scenario gives the network that it starts on, a movement file that of its first places.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.wording import one_of
from engine.mobility.formats import registry as movements
from engine.mobility.formats.format import Format as MovementFormat
from engine.mobility.trace import Trace
from engine.networks.explicit import Explicit, to_explicit
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format, UnclearFormat, shown_name
from engine.networks.formats.registry import FORMATS
from engine.networks.formats.tables import TABLES
from engine.networks.formats.tables.evidence import weigh
from engine.networks.formats.unread import refuse_unread
from engine.scenario.scenario import load_scenario

_KNOWN = (
    "GraphML, GML, GEXF, Pajek, DOT, JSON, a table of links or positions, movements; --format list names all"
)


class OpenedFile(NamedTuple):
    """The network in a file, and how its nodes move, where the file says that."""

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
    """The formats of networks, then those of movements."""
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
) -> OpenedFile:
    """What is in a file. `format`: a name from `all_formats`; `columns`: what each column of a table is, in order.

    Raises: ScenarioError naming the place, the value and the remedy, however hostile or broken the file is; UnclearFormat
    if no format fits, or several do.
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
    )
    if len(content.sheets) > 1 and not sheet:
        return _best_sheet(content, format)
    return _with_notes(_opened(content, format), content.notes)


def read_network_file(data: bytes, filename: str = "", max_size: int = MAX_DOCUMENT) -> NetworkFile:
    """The network in a file, with its format and notes. Raises ScenarioError as `open_file`."""
    return open_file(data, filename, max_size).network


def _of_networks(form: Format) -> FileFormat:
    def read(content: Content) -> OpenedFile:
        return OpenedFile(form.read(content))

    return FileFormat(form.name, form.title, form.extensions, form.has_columns, form.recognises, read)


def _of_movements(form: MovementFormat) -> FileFormat:
    def fits(content: Content) -> bool:
        return not content.is_xml and content.json is None and form.is_certain(content.sample)

    return FileFormat(
        form.choice, form.title, form.extensions, form.has_columns, fits, partial(_moving, form)
    )


def _moving(form: MovementFormat, content: Content) -> OpenedFile:
    found = movements.read_movements(
        content.text.encode(),
        content.name,
        None,
        4 * content.max_size,
        format=form.choice,
        columns=content.columns,
    )
    note = f"this is a movement file, {form.title}: its nodes start at their initial positions"
    return _with_notes(OpenedFile(found.network, found.mobility), [note])


def _with_notes(opened: OpenedFile, notes: Sequence[str]) -> OpenedFile:
    return opened._replace(network=replace(opened.network, notes=(*notes, *opened.network.notes)))


def _opened(content: Content, chosen: str) -> OpenedFile:
    forms = [_named(chosen)] if chosen else list(all_formats())
    if content.columns:
        if chosen and not forms[0].has_columns:
            allowed, problem = (
                "no columns, or the format of a table",
                f"{forms[0].title} has no columns to name",
            )
            raise ScenarioError("columns", ",".join(content.columns), allowed, problem)
        forms = [form for form in forms if form.has_columns]
    elif chosen in ("", "json") and (scenario := _scenario_in(content)):
        return scenario
    return forms[0].read(content) if chosen else _agreed(_fitting(forms, content), content)


def _named(name: str) -> FileFormat:
    forms = {form.name: form for form in all_formats()}
    if name.lower() not in forms:
        raise ScenarioError("format", name, one_of(name, list(forms)), "unknown format")
    return forms[name.lower()]


def _scenario_in(content: Content) -> OpenedFile | None:
    tree = content.json
    if not isinstance(tree, dict) or not ("topology" in tree or ("protocol" in tree and "nodes" not in tree)):
        return None
    scenario = load_scenario(tree, content.name)
    topology = scenario.topology
    explicit = topology if isinstance(topology, Explicit) else to_explicit(topology.build(scenario.seed))
    return OpenedFile(NetworkFile(explicit, "scenario"))


def _fitting(forms: list[FileFormat], content: Content) -> list[FileFormat]:
    """The formats that fit, or those of them that the extension speaks for. Raises ScenarioError if there is none."""
    if not content.columns:
        refuse_unread(content, _KNOWN)
    is_tree = content.is_xml or content.json is not None
    tables = {form.name for form in TABLES}
    found: list[FileFormat] = []
    for form in forms:
        if form.name in tables and (is_tree or any(other.name not in tables for other in found)):
            continue  # a format with keywords of its own is no table
        try:
            if form.fits(content):
                found.append(form)
        except ScenarioError:
            if form.name not in tables and not form.has_columns:
                raise
        if found and is_tree:  # the dialects of JSON and XML come before the general readers
            break
    if not found:
        raise _unrecognised(content, is_tree)
    return [form for form in found if content.extension in form.extensions] or found


def _unrecognised(content: Content, is_tree: bool) -> ScenarioError:
    doubt = None if is_tree else weigh(content).doubt
    if content.columns:
        allowed = "source and target; x and y; latitude and longitude; or time, id, x and y"
        return ScenarioError("columns", ",".join(content.columns), allowed, "these columns make no network")
    suggested = [
        form for form in all_formats() if content.extension in form.extensions and not form.has_columns
    ]
    if doubt:
        return doubt
    names = [form.name for form in suggested]
    start = content.text.strip()[:40]
    return UnclearFormat(f"{content.name}, line 1", start, _KNOWN, "no network format recognised", names)


def _agreed(forms: list[FileFormat], content: Content) -> OpenedFile:
    """The network, if all formats that can read the file find the same."""
    readings: dict[FileFormat, OpenedFile] = {}
    errors = []
    for form in forms:
        try:
            readings[form] = form.read(content)
        except ScenarioError as error:
            errors.append(error)
    if not readings:
        raise errors[0]
    first, *others = readings.values()
    if all(_meaning(other) == _meaning(first) for other in others):
        return first
    allowed = " or ".join(f"--format {form.name} for {_size(opened)}" for form, opened in readings.items())
    problem = f"ambiguous: it may be {' or '.join(form.title for form in readings)}"
    names = [form.name for form in readings]
    raise UnclearFormat(content.name, content.text.strip()[:40], allowed, problem, names)


def _meaning(opened: OpenedFile) -> object:
    """What two readings must share: nodes and links, in any order, and movements."""
    topology = opened.network.topology
    nodes = {(node.id, node.x, node.y, node.z) for node in topology.nodes}
    return nodes, set(map(frozenset, topology.links)), topology.range_m, topology.trace, opened.mobility


def _size(opened: OpenedFile) -> str:
    topology = opened.network.topology
    if opened.mobility is not None:
        return f"{len(topology.nodes):,} mobile nodes"
    links = "their positions" if opened.network.needs_range else f"{len(topology.links):,} links"
    return f"{len(topology.nodes):,} nodes and {links}"


def _best_sheet(book: Content, chosen: str) -> OpenedFile:
    """The first sheet of a workbook that has links; else the first that has a network."""
    readings: dict[str, OpenedFile] = {}
    errors = []
    for title, text in book.sheets.items():
        sheet = Content(text.encode(), book.name, 4 * book.max_size, book.columns, is_chosen=book.is_chosen)
        try:
            readings[title] = _opened(sheet, chosen)
        except ScenarioError as error:
            errors.append(error)
    if not readings:
        book.sheets.check()
        raise errors[0]
    best = max(readings, key=lambda title: bool(readings[title].network.topology.links))
    if not readings[best].network.topology.links:
        # Without its error value, an earlier sheet of positions would have been chosen.
        for title in takewhile(lambda title: title != best, book.sheets):
            book.sheets.check(title)
    book.sheets.check(best)
    others = ", ".join(title for title in book.sheets if title != best)
    return _with_notes(readings[best], [f"the sheet {best} was read; sheets left out: {others}"])
