"""Loads the networks and movement files that a user names, for both the command line and the Python package."""

import os
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import lru_cache
from hashlib import sha256
from pathlib import Path
from typing import Any, NamedTuple, cast

from backend.errors import Refusal
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT, MAX_TRACE
from engine.documents.validation import load_part
from engine.documents.wording import one_of
from engine.mobility.trace import Trace
from engine.networks.builtin import Builtin, catalogue
from engine.networks.explicit import OWN_KEYS, SIGNALS, Explicit
from engine.networks.formats.notes import kind_of
from engine.networks.link_trace import LinkTrace
from engine.networks.topology import Topology
from ringcast.inputs.files import read_file
from ringcast.inputs.input_options import OPTIONS
lazy from engine.mobility.formats.registry import read_movements
lazy from engine.scenario.read_file import open_file  # and all formats, which only a file needs

MOST_KEPT = 4
"""The number of results that `read_once` remembers. The readers limit the size of each result too."""


class Input(NamedTuple):
    """A file (- for standard input) or a built-in network, and options from `ringcast.inputs.input_options`.

    data: the content of the file, if it is in memory already.
    """

    name: str
    options: Mapping[str, Any] = {}
    data: bytes | None = None

    @property
    def shown(self) -> str:
        """The name of this input in messages."""
        return "standard input" if self.name == "-" else Path(self.name).name


class Loaded(NamedTuple):
    """A network, how its nodes move if a file says that, and what the user should know about the file.

    read_as: for a table, the line that says how it was read. `format` and `lacks_ids` are those of the `NetworkFile`.
    """

    topology: Topology
    mobility: Trace | None = None
    notes: tuple[str, ...] = ()
    read_as: str = ""
    format: str = ""
    lacks_ids: bool = False


def load_network(given: Input, *, may_reuse: bool = False) -> Loaded:
    """Load the network in a file, or the built-in network of this name. Raises ScenarioError, Refusal.

    The option `range_m` replaces the links by those within that radio range. `start_s` and `speed` say how a trace of
    links is replayed, and all other options go to the file's reader. A built-in network accepts only `range_m`.
    With `may_reuse`, the result may share objects with earlier results, as `read_once` explains.
    """
    name, options = given.name, dict(given.options)
    range_m = options.pop("range_m", None)
    entry = next((entry for entry in catalogue() if entry.name == name), None)
    # A file takes precedence over a built-in network of the same name, but a folder does not.
    if (
        given.data is not None
        or name == "-"
        or (os.path.exists(name) and not (entry and os.path.isdir(name)))
    ):
        data, max_bytes = _content(given, MAX_TRACE)
        timing: dict[str, float] = {key: options.pop(key) for key in ("start_s", "speed") if key in options}
        read = read_once(open_file) if may_reuse else open_file
        file, mobility = read(data, given.shown, max_bytes, **options)
        if timing:
            file = replace(file, topology=_with_timing(file.topology, timing, given.shown))
        loaded = Loaded(file.topology, mobility, file.notes, file.read_as, file.format, file.lacks_ids)
        if range_m is None:
            return loaded
        notes = (*without_offer(file.notes), *notes_on_range(file.topology))
        return loaded._replace(topology=with_range(file.topology, range_m), notes=notes)
    if entry is None:
        raise _missing(name)
    for option, value in options.items():
        raise ScenarioError(OPTIONS[option].flag, value, "a file", f"{name} is a built-in network")
    return Loaded(Builtin(kind="builtin", name=name, range_m=range_m or entry.range_m))


def without_offer(notes: tuple[str, ...]) -> tuple[str, ...]:
    """Return a file's notes without the suggested range, which is of no use if a range or a radio makes the links."""
    return tuple(note for note in notes if kind_of(note) != "offered-range")


def load_movements(given: Input, topology: Topology, seed: int, *, may_reuse: bool = False) -> Loaded:
    """Load a movement file for the nodes of this network, in the network's coordinates. Raises ScenarioError."""
    network = topology.for_moving_nodes().build(seed, drawn=False)
    data, max_bytes = _content(given, MAX_DOCUMENT)
    read = read_once(read_movements) if may_reuse else read_movements
    file = read(data, given.shown, network.ids, max_bytes, origin=network.origin, **given.options)
    return Loaded(topology, file.mobility, file.notes, file.network.read_as)


def notes_on_range(topology: Explicit) -> list[str]:
    """Return a note if a range would discard the signals or the losses of links."""
    keys = [key for key in SIGNALS if getattr(topology, key)] + ["packet loss"] * topology.has_losses
    return [f"{key} was left out, because the range replaces the links" for key in keys]


def with_range(topology: Explicit, range_m: float) -> Explicit:
    """Return the topology with its links replaced by those within the radio range `range_m`. Raises ScenarioError."""
    nodes = topology.nodes
    if unplaced_id := next((node.id for node in nodes if node.x is None), None):
        problem = f"the node {unplaced_id} has no position"
        raise ScenarioError("--range", range_m, "a range only if all nodes have positions", problem)
    # The range is in metres, so the positions must be in metres too.
    if topology.unit == "km":
        in_metres = topology.build().in_metres()
        nodes = tuple(
            v.model_copy(update={"x": x, "y": y})
            for v, x, y in zip(nodes, in_metres.x, in_metres.y, strict=True)
        )
    unusable = {key: reason for key, reason in (topology.unusable or {}).items() if key in OWN_KEYS} or None
    return Explicit(
        kind="explicit",
        nodes=nodes,
        range_m=range_m,
        quality=None,
        origin=topology.origin,
        unusable=unusable,
        device=topology.device,
    )


def _with_timing(topology: Explicit, timing: dict[str, float], name: str) -> Explicit:
    """Return the topology with `start_s` or `speed` set in its link trace. Raises ScenarioError."""
    if topology.trace is None:
        option, value = next(iter(timing.items()))
        raise ScenarioError(
            OPTIONS[option].flag, value, "a trace of links", f"the links of {name} never change"
        )
    # `model_copy` does not validate, so the values are validated in an empty trace first.
    load_part(LinkTrace, {"ratios": [], **timing}, "topology.trace")
    return topology.model_copy(update={"trace": topology.trace.model_copy(update=timing)})


def _content(given: Input, most_read: int) -> tuple[bytes, int]:
    """Return the input's bytes, and the size limit for its parser. Data that is already in memory always fits."""
    if given.data is None:
        return read_file(given.name, most_read), MAX_DOCUMENT
    return given.data, max(MAX_DOCUMENT, len(given.data))


def _missing(name: str) -> ScenarioError | Refusal:
    """Return the error for an input that does not exist. A name without a folder or extension may mean a network too."""
    if any(sign in name for sign in "./\\"):
        return ScenarioError("file", name, "a file that exists, or - for standard input", "no such file")
    names = [entry.name for entry in catalogue()]
    return Refusal(404, "network", name, one_of(name, names), "no such file or built-in network")


def read_once[Read: Callable[..., Any]](read: Read) -> Read:
    """Return a reader that reuses its result for the same bytes, which are its first argument, and the same options.

    Callers share the result, so they must not change it or pass it on to a user. Errors are not remembered.
    Only the Python package uses this, because a study passes the same file for each seed. The server must keep no
    visitor's file, and the command line reads a file once anyway.
    """

    def remembering(data: bytes, *arguments: Any, **options: Any) -> Any:
        # Only a hash of the content is kept, because a file may have secret keys that its result lacks.
        slot = _slot(read, sha256(data).digest(), repr((arguments, sorted(options.items()))))
        if not slot:
            slot.append(read(data, *arguments, **options))
        return slot[0]

    return cast("Read", remembering)


@lru_cache(maxsize=MOST_KEPT)
def _slot(read: object, content_hash: bytes, options: str) -> list[Any]:
    """Return the list that holds the result for this key. It is empty until the file has been read."""
    return []
