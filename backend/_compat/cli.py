"""Keeps old names of the command line: help texts, and the network-reading API that `backend._common.inputs` replaced."""

from collections.abc import Sequence
from typing import NamedTuple

from backend._common.input_options import OPTIONS
from backend._common.inputs import Input, load_network
from backend.cli.commands import COMMANDS
from engine.mobility.trace import Trace
from engine.networks.topology import Topology

BENCH_HELP, END, LIST, SERVE_HELP = (COMMANDS[name].help for name in ("bench", "end", "list", "serve"))
COLUMNS_HELP, column_names = OPTIONS["columns"].help, OPTIONS["columns"].parse


class Source(NamedTuple):
    """The arguments of `find_network`."""

    name: str
    format: str = ""
    columns: tuple[str, ...] = ()


class FoundNetwork(NamedTuple):
    """The first three fields of `backend._common.inputs.Loaded`."""

    topology: Topology
    mobility: Trace | None = None
    notes: tuple[str, ...] = ()


def find_network(name: str, format: str = "", columns: Sequence[str] = ()) -> FoundNetwork:
    """Load a network file or a built-in network, like `backend._common.inputs.load_network`."""
    options = {option: value for option, value in (("format", format), ("columns", columns)) if value}
    return FoundNetwork(*load_network(Input(name, options))[:3])
