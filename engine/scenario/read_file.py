"""Network files: the content tells the format.

A scenario gives the network that it starts on, a movement file that of its first places.
"""

from collections.abc import Sequence
from typing import NamedTuple

from engine.documents.limits import MAX_DOCUMENT
from engine.mobility.formats.format import Format as MovementFormat
from engine.mobility.formats.registry import FORMATS as MOVEMENT_FORMATS
from engine.mobility.formats.registry import movements_in
from engine.mobility.trace import Trace
from engine.networks.explicit import Explicit, to_explicit
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format, shown_name
from engine.networks.formats.registry import FORMATS, read_content
from engine.scenario.scenario import load_scenario


class OpenedFile(NamedTuple):
    """The network in a file, and how its nodes move, where the file says that."""

    network: NetworkFile
    mobility: Trace | None = None


def all_formats() -> tuple[Format | MovementFormat, ...]:
    """The formats of networks and of movements, by which a user says what a file is."""
    return (*FORMATS, *MOVEMENT_FORMATS)


def open_file(
    data: bytes,
    filename: str = "",
    max_size: int = MAX_DOCUMENT,
    *,
    format: str = "",
    columns: Sequence[str] = (),
) -> OpenedFile:
    """What is in a file. The name of the file is for messages only.

    Raises: ScenarioError naming the place, the value and the remedy, however hostile or broken the file is.
    """
    content = Content(data, shown_name(filename), max_size, columns, is_chosen=bool(format))
    for form in FORMATS:
        if form.name == format:
            return OpenedFile(form.read(content))
    tree = content.json
    if isinstance(tree, dict) and ("topology" in tree or ("protocol" in tree and "nodes" not in tree)):
        scenario = load_scenario(tree, content.name)
        topology = scenario.topology
        explicit = topology if isinstance(topology, Explicit) else to_explicit(topology.build(scenario.seed))
        return OpenedFile(NetworkFile(explicit, "scenario"))
    if tree is None and not content.is_xml and (movements := movements_in(content)):
        return OpenedFile(movements.network, movements.mobility)
    return OpenedFile(read_content(content))


def read_network_file(data: bytes, filename: str = "", max_size: int = MAX_DOCUMENT) -> NetworkFile:
    """The network in a file, with its format and notes. Raises ScenarioError as `open_file`."""
    return open_file(data, filename, max_size).network
