"""Describes built-in networks and uploaded network or movement files for the HTTP API."""

from collections.abc import Sequence
from typing import Any

from pydantic import BaseModel, Field

from backend.catalogue.file_formats import RefusedFile, preview
from backend.catalogue.form_words import in_form_words
from backend.catalogue.mesh import MeshProposal, proposed_mesh
from backend.errors import FilePreview, Refusal
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.mobility.formats.registry import FORMATS as MOVEMENT_FORMATS
from engine.mobility.formats.registry import read_movements
from engine.networks.builtin import Builtin, catalogue
from engine.networks.diameter import diameter_of
from engine.networks.explicit import Explicit, to_explicit
from engine.networks.formats.notes import FORMS, NoteForm, NoteKind, kind_of
from engine.networks.geo_origin import AnyOrigin
from engine.networks.network import Network
from engine.scenario.proposal import proposed_workload
from engine.scenario.read_file import OpenedFile, open_file


class NetworkFacts(BaseModel):
    """A network's size and shape."""

    nodes: int
    links: int
    components: list[int] = Field(description="sizes of the connected components, largest first")
    degree: float = Field(description="mean number of neighbours")
    max_degree: int
    diameter: int = Field(description="diameter of the largest component in hops")
    is_diameter_exact: bool = Field(
        description="false: the network is so large that `diameter` is a lower bound"
    )


class Drawing(BaseModel):
    """Where nodes and links are drawn, in the order of the topology."""

    x: list[float]
    y: list[float] = Field(description="the y coordinate, which increases downwards as on a screen")
    links: list[int] = Field(description="both ends of each link in turn")
    unit_m: float | None = Field(
        default=None, description="the metres in one unit of x and y; null: the positions are only a drawing"
    )


class BuiltinNetwork(BaseModel):
    """A built-in network as an explicit topology."""

    name: str
    title: str
    topology: dict[str, Any] = Field(
        description="a topology of kind `explicit`, ready for a scenario document"
    )
    facts: NetworkFacts


class FileNote(BaseModel):
    """A note on how a file was read."""

    text: str = Field(description="it names the choices of a form instead of command-line options")
    kind: NoteKind = Field(description="a `remark` advises no setting; later versions may add kinds")
    form: NoteForm | None = Field(
        description="the form with the setting that it advises; `file` has the choices of how to read the file"
    )


class UploadedNetwork(BaseModel):
    """The network in an uploaded file. For a scenario file, this is the network at the start."""

    topology: dict[str, Any] = Field(
        description="a topology of kind `explicit`, ready for a scenario document"
    )
    facts: NetworkFacts
    format: str = Field(description="recognised by the content")
    preview: FilePreview
    notes: list[str] = Field(description="what a reader should know about it")
    read_as: str = Field(description="for a table, which sheet, header, columns and rows were read")
    needs_range: bool = Field(
        description="positions only: `topology.range_m` is a suggestion that can be changed"
    )
    drawing: Drawing
    weak_links: int | None = Field(
        description="links that deliver less than half of the frames in a direction; null: nothing was measured"
    )
    workload: dict[str, Any] = Field(
        description="proposed subscribers and traffic, ready for a scenario document"
    )
    mobility: dict[str, Any] | None = Field(
        default=None,
        description="for a movement file: the mobility, of kind `trace`, ready for a scenario document",
    )
    file_notes: list[FileNote] = Field(default=[], description="the `notes` with their kinds")
    mesh: MeshProposal | None = Field(default=None, description="for the file of a mesh: how to simulate it")


def built(name: str, range_m: float | None = None) -> Network:
    """Build the built-in network called `name`, with its default radio range if `range_m` is not given.

    Raises Refusal for an unknown name, and ScenarioError for a range if the network has fixed links.
    """
    network_entry = next((entry for entry in catalogue() if entry.name == name), None)
    if network_entry is None:
        names = [entry.name for entry in catalogue()]
        raise Refusal(404, "network", name, one_of(name, names), "there is no such built-in network")
    return Builtin(kind="builtin", name=name, range_m=range_m or network_entry.range_m).build()


def network(name: str, range_m: float | None) -> BuiltinNetwork:
    """Return a built-in network as an explicit topology, with its title and facts."""
    graph = built(name, range_m)
    title = next(entry.title for entry in catalogue() if entry.name == name)
    return BuiltinNetwork(name=name, title=title, topology=_plain(to_explicit(graph)), facts=facts(graph))


def read(
    data: bytes,
    filename: str,
    most_nodes: int,
    most_bytes: int,
    format: str = "",
    columns: Sequence[str] = (),
    *,
    channel: int | None = None,
    sheet: str = "",
    header: int | None = None,
    active_only: bool = False,
) -> UploadedNetwork:
    """Read an uploaded file, and return its network and any node movements. Raises RefusedFile.

    `most_nodes` and `most_bytes` are the server's limits. The remaining arguments are the user's choices of how to read
    the file: its format, the meaning of its columns, the radio channel of a trace, the sheet and header of a table, and
    whether a Meshtastic list gives only its active nodes.
    """
    try:
        opened = open_file(
            data,
            filename,
            most_bytes,
            format=format,
            columns=columns,
            sheet=sheet,
            header=header,
            channel=channel,
            active_only=active_only,
        )
        file_preview = preview(
            data, filename, most_bytes, [_choice(opened)], opened.network.sheet, header, columns
        )
        return _described(opened, most_nodes, file_preview)
    except ScenarioError as error:
        raise RefusedFile(error, data, filename, most_bytes, sheet, header, columns) from error


def read_movement_file(
    data: bytes,
    filename: str,
    nodes: list[str] | None,
    most_nodes: int,
    most_bytes: int,
    format: str = "",
    columns: Sequence[str] = (),
    *,
    origin: AnyOrigin = None,
    sheet: str = "",
    header: int | None = None,
) -> UploadedNetwork:
    """Read an uploaded movement file for the given `nodes`, or for the file's own nodes if None. Raises RefusedFile.

    `origin` is the origin of the nodes' network. The other arguments are as in `read`.
    """
    try:
        file = read_movements(
            data,
            filename,
            nodes,
            most_bytes,
            format=format,
            columns=columns,
            sheet=sheet,
            header=header,
            origin=origin,
        )
        opened = OpenedFile(file.network, file.mobility)
        file_preview = preview(
            data, filename, most_bytes, [_choice(opened)], opened.network.sheet, header, columns
        )
        return _described(opened, most_nodes, file_preview)
    except ScenarioError as error:
        raise RefusedFile(error, data, filename, most_bytes, sheet, header, columns) from error


def _choice(opened: OpenedFile) -> str:
    """Return the value of the option `format` that selects the format in which the file was read."""
    choices = {} if opened.mobility is None else {form.name: form.choice for form in MOVEMENT_FORMATS}
    return choices.get(opened.network.format, opened.network.format)


def _described(opened: OpenedFile, most_nodes: int, beginning: FilePreview) -> UploadedNetwork:
    """Build the response for an uploaded file, of which `beginning` is the preview.

    Raises ScenarioError if the file has more than `most_nodes` nodes.
    """
    file, mobility = opened
    if len(file.topology.nodes) > most_nodes:
        allowed = f"at most {most_nodes:,} nodes on this server"
        raise ScenarioError("nodes", len(file.topology.nodes), allowed, "too many nodes")
    network = file.topology.build(1)
    # A link is weak if its worse direction delivers some frames, but less than half of them.
    weak_links = None if network.quality is None else sum(0 < min(ratios) < 0.5 for ratios in network.quality)
    return UploadedNetwork(
        topology=_plain(file.topology),
        facts=facts(network),
        format=file.format,
        preview=beginning,
        notes=list(file.notes),
        read_as=file.read_as,
        needs_range=file.needs_range,
        drawing=Drawing(
            x=list(network.x),
            y=list(network.y),
            links=[v for link in network.links for v in link],
            unit_m=network.scale_m,
        ),
        weak_links=weak_links,
        workload=proposed_workload(network.n).model_dump(mode="json", exclude_unset=True),
        mobility=None if mobility is None else mobility.model_dump(mode="json"),
        file_notes=[
            FileNote(text=in_form_words(note), kind=kind_of(note), form=FORMS[kind_of(note)])
            for note in file.notes
        ],
        mesh=proposed_mesh(opened),
    )


def _plain(topology: Explicit) -> dict[str, Any]:
    """Return the topology as JSON data."""
    return topology.model_dump(mode="json", exclude_none=True)


def facts(network: Network) -> NetworkFacts:
    """Return the network's numbers of nodes and links, its components, its degrees and its diameter."""
    components = network.components()
    degrees = [len(neighbours) for neighbours in network.adjacency]
    diameter = diameter_of(components[0], network.adjacency)
    return NetworkFacts(
        nodes=network.n,
        links=len(network.links),
        components=[len(component) for component in components],
        degree=round(sum(degrees) / network.n, 3),
        max_degree=max(degrees),
        diameter=diameter.hops,
        is_diameter_exact=diameter.is_exact,
    )
