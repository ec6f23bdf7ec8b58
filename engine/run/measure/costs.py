"""Attributes each transmission and byte of a run to its type of message and its layer.

All protocols share the same layers, so that rivals can be compared row by row. A protocol's own layer is assigned by what
it declares, never by its name. A retry or an ACK counts with its message.
"""

from collections.abc import Iterable
from typing import NamedTuple, Protocol

from engine.core.declare import Message, ProtocolSpec
from engine.core.medium.meter import KIND_BYTES, PUBLISHED, UPKEEP
from engine.run.measure.books import Books
from engine.run.measure.window import Window
from engine.run.state import RunState

LAYERS = {
    "publications": "Publications",
    "neighbours": "Neighbours",
    "tree": "Tree",
    "ring": "Ring",
    "overlay": "Overlay",
    "routes": "Routes",
    "underlay": "Routes between routers",
    "other": "Other messages",
}
"""The titles of the layers by name. Tables and charts keep this order."""
_BY_OVERLAY = {
    "ring": "ring",
    "zones": "overlay",
    "chord": "overlay",
    "tree": "tree",
    "neighbourhood": "neighbours",
}
"""The layer that builds each structure of `Layer.overlays`. If it builds several, the first counts."""


class Cost(NamedTuple):
    """The traffic of one type of message in one layer. `bytes` includes the ACKs, and `transmissions` does not."""

    layer: str
    message: str
    transmissions: int
    bytes: int


class _Results(Protocol):
    """The part of `engine.run.measure.metrics.Results` that the costs need."""

    run: RunState

    @property
    def window(self) -> Window: ...

    @property
    def books(self) -> Books: ...


def costs_of(results: _Results) -> list[Cost]:
    """Return the costs in the window of these results, in the order of LAYERS. Their bytes add up to the metric `bytes`.

    A type of message has two rows if only some of its frames have a publication in them.
    """
    spec, is_traced = results.run.protocol, not results.books.untraced
    totals: dict[tuple[str, str], tuple[int, int]] = {}
    for m, counts in zip(spec.messages, results.window.by_kind, strict=False):
        for row in (PUBLISHED, UPKEEP):
            if size := counts[KIND_BYTES + row]:
                key = layer_of(spec, m, row == PUBLISHED, is_traced=is_traced), m.name
                earlier = totals.get(key, (0, 0))
                totals[key] = earlier[0] + counts[row], earlier[1] + size
    costs = [Cost(*key, *total) for key, total in totals.items()]
    return sorted(costs, key=lambda cost: list(LAYERS).index(cost.layer))


def layer_of(spec: ProtocolSpec, m: Message, has_publication: bool, *, is_traced: bool = True) -> str:
    """Return the layer of a frame of this message."""
    layer = "publications" if has_publication else _control_layer(spec, m)
    # Untraced publications may be in any message of the layers that forward them.
    return layer if is_traced or layer not in ("publications", "routes") else "other"


def _control_layer(spec: ProtocolSpec, m: Message) -> str:
    """Return the layer of a frame of this message that has no publication in it."""
    if m.routing:
        return "underlay"
    if m.shape == "subscription":
        return "routes"
    own = next((x for x in spec.layers if m in x.messages or m.type in x.on), None)
    if own is None or not own.nodes.knows_purposes:
        return "other"
    if built := [layer for overlay, layer in _BY_OVERLAY.items() if overlay in own.overlays]:
        return built[0]
    forwarded = {x.type for x in spec.messages if x.shape in ("publication", "subscription")}
    return "routes" if "publish" in spec.services and not forwarded.isdisjoint(own.on) else "other"


def bytes_by_layer(costs: Iterable[Cost]) -> dict[str, int]:
    """Return the bytes of every layer in LAYERS."""
    totals = dict.fromkeys(LAYERS, 0)
    for cost in costs:
        totals[cost.layer] += cost.bytes
    return totals


def layer_title(layer: str, messages: Iterable[str]) -> str:
    """Return a title such as "Ring (UCM, DCM, POS)". A repeated message is listed once."""
    listed = ", ".join(dict.fromkeys(messages))
    return f"{LAYERS[layer]} ({listed})" if listed else LAYERS[layer]
