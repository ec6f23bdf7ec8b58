"""Networks that a command is given by name or as a file."""

import os
import sys
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from backend.cli.files import read_file
from backend.errors import Refusal
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.wording import one_of
from engine.mobility.trace import Trace
from engine.networks.builtin import Builtin, catalogue
from engine.networks.topology import Topology
from engine.scenario.read_file import open_file


class FoundNetwork(NamedTuple):
    """A network, how its nodes move if it came from a movement file, and what a reader should know about it."""

    topology: Topology
    mobility: Trace | None = None
    notes: tuple[str, ...] = ()


def find_network(name: str, format: str = "", columns: Sequence[str] = ()) -> FoundNetwork:
    """The network in a file (- for standard input), or the built-in one of this name. Raises ScenarioError, Refusal."""
    entry = next((entry for entry in catalogue() if entry.name == name), None)
    if name == "-" or (os.path.exists(name) and not (entry and os.path.isdir(name))):
        shown = "standard input" if name == "-" else Path(name).name
        file, mobility = open_file(read_file(name, MAX_DOCUMENT), shown, format=format, columns=columns)
        return FoundNetwork(file.topology, mobility, file.notes)
    if entry is None:
        raise _missing(name)
    if format or columns:
        option = "--format" if format else "--columns"
        raise ScenarioError(option, format or ",".join(columns), "a file", f"{name} is a built-in network")
    return FoundNetwork(Builtin(kind="builtin", name=name, range_m=entry.range_m))


def _missing(name: str) -> ScenarioError | Refusal:
    """A name with a folder or an extension means a file; any other may mean a built-in network too."""
    if any(sign in name for sign in "./\\"):
        return ScenarioError("file", name, "a file that exists, or - for standard input", "no such file")
    names = [entry.name for entry in catalogue()]
    return Refusal(404, "network", name, one_of(name, names), "no such file or built-in network")


def print_notes(notes: Iterable[str]) -> None:
    """Print what a reader should know about a file on standard error."""
    for note in notes:
        print(f"ringcast: {note}", file=sys.stderr)
