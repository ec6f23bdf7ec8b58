"""Converts protocol declarations of version 1.0.0. Each converter maps the old arguments to the current arguments."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pkgutil import resolve_name
from typing import Any

from engine.compat._old_forms import IS_OLD
from engine.compat._old_forms import KINDS as KINDS
from engine.core.declare import NONE, Judge, Layer, Message, ProtocolSpec, Role, fields
from engine.layers.truth import parts

Arguments = dict[str, Any]
ROLES = {
    "root": Role.ROOT,
    "leader": Role.LEADER,
    "channels": Role.CHANNELS,
    "max_depth": Role.MAX_DEPTH,
    "max_neighbours": Role.MOST_NEIGHBOURS,
}
"""Version 1.0.0 recognised these parameters by name; they now have roles."""
KNOWN_TABLES = (
    ("ring", {"wants", "ns"}, "engine.layers.next_subscribers:JUDGE"),
    ("tree", {"wants", "own", "behind"}, "engine.protocols.shen:PUBSUB.judge"),
    ("tree", {"wants", "behind"}, "engine.layers.branches:JUDGE"),
)
"""(Lower layer, fields, judge): version 1.0.0 applied the judge to any layer `pubsub` with that lower layer and fields."""


class Truth:
    """The ground truth (`engine.layers.truth.Truth`) in the form that the judges of version 1.0.0 expect."""

    def __init__(self, now: Any) -> None:
        """Convert the current ground truth `now`, whose tables are padded arrays, into the lists of version 1.0.0."""
        self.up, self.part, self.dist, self.length, self.below = (
            now.up,
            now.part,
            now.dist,
            now.length,
            now.below,
        )
        self.parent, self.parts = list(now.parent), parts(now)
        # In the old form, a node without a root is its own root.
        self.root = [v if top == NONE else top for v, top in enumerate(now.root)]
        self.children = [sorted(w for w in row if now.parent[w] == v) for v, row in enumerate(now.peer)]
        self.pos = [row[:size] for row, size in zip(now.pos, now.size, strict=True)]
        # For each connected component, list the node that owns each position of its virtual ring.
        self.owner = [
            now.owner[now.ring[top] : now.ring[top] + max(1, now.length[top])] for top, *_ in self.parts
        ]
        self.notes: dict[str, Any] = {}


def _judge(count: Callable[[Truth, Any], Sequence[int]], key: str) -> Judge:
    """Wrap a judge function of version 1.0.0, which returns each node's number of wrong values, in a `Judge`."""

    def everywhere(st: Any, truth: Any, wrong: Any) -> None:
        """Fill `wrong` with each node's number of wrong values, by calling the old judge with an old-style ground truth."""
        old = getattr(truth, key)
        if old.parent != truth.parent:  # the ground truth adapts when nodes keep other valid parents
            vars(old).update(vars(Truth(truth)))
        wrong[:] = count(old, st)

    return Judge(everywhere=everywhere, truth=Truth)


def _named(names: str, args: Sequence[Any], given: Arguments) -> Arguments:
    """Merge positional and keyword arguments into one dictionary. `names` lists the positional names, space-separated."""
    return dict(**dict(zip(names.split()[: len(args)], args, strict=True)), **given)


def _param(*args: Any, **given: Any) -> Arguments:
    """Convert the version 1.0.0 arguments of `Param`."""
    named = _named("name kind default title help lo hi unit choices symbol", args, given)
    # The current `Param` infers its kind from the type of its default.
    number_type = {"int": int, "float": float}.get(named.pop("kind"))
    default = named["default"] if number_type is None else number_type(named["default"])
    return {**named, "default": default, "role": ROLES.get(named["name"])}


def _layer(*args: Any, **given: Any) -> Arguments:
    """Convert the version 1.0.0 arguments of `Layer`."""
    named = _named("name key title summary state every on params gate facts table judge check", args, given)
    if callable(named.get("judge")):
        named["judge"] = _judge(named["judge"], named["key"])
    return named


def _spec(*args: Any, **given: Any) -> Arguments:
    """Convert the version 1.0.0 arguments of `ProtocolSpec`, moving the messages and overlays into their layers."""
    order = "name title summary source state layers messages params overlays stabilises compiled"
    named = _named(f"{order} subscribe unsubscribe publish check", args, given)
    del named["state"]
    # The arguments `subscribe`, `unsubscribe` and `publish` name message types, which become the protocol's requests.
    service_by_type = {named.pop(do, None): do for do in ("subscribe", "unsubscribe", "publish")}
    messages, overlays, layers = named.pop("messages"), named.pop("overlays"), named["layers"]
    named["requests"] = tuple(
        replace(m, name=service_by_type[m.type]) for m in messages if m.type in service_by_type
    )
    # Each other message that no layer declares moves into the layers that have a handler for it.
    assigned_types = {*service_by_type, *(m.type for layer in layers for m in layer.messages)}
    unassigned_messages = [m for m in messages if m.type not in assigned_types]
    named["layers"] = tuple(
        replace(
            layer,
            messages=(*layer.messages, *(m for m in unassigned_messages if m.type in layer.on)),
            overlays=_overlays_of(layer, overlays),
            judge=layer.judge or _known_judge(layer, layers),
        )
        for layer in layers
    )
    return named


def _overlays_of(layer: Layer, overlays: Mapping[str, Mapping[str, str]]) -> dict[str, dict[str, str]]:
    """Return the overlays that refer only to this layer's variables, with the layer's key removed from their paths."""
    prefix = f"{layer.key}."
    return {
        name: {part: path.removeprefix(prefix) for part, path in paths.items()}
        for name, paths in overlays.items()
        if all(path.startswith(prefix) for path in paths.values())
    }


def _known_judge(layer: Layer, stack: Sequence[Layer]) -> Any:
    """Return the judge that version 1.0.0 applied to this layer implicitly (see KNOWN_TABLES), or None."""
    field_names, layer_keys = {f.name for f in fields(layer.state)}, {other.key for other in stack}
    for lower_layer, required_fields, judge in KNOWN_TABLES:
        if (
            layer.name == layer.key == "pubsub"
            and lower_layer in layer_keys
            and required_fields <= field_names
        ):
            return resolve_name(judge)
    return None


def _on_the_ring(name: str, layer: Layer, *messages: Message, source: str) -> Arguments:
    """Convert the version 1.0.0 arguments of `on_the_ring`, moving the messages into the layer."""
    return {"name": name, "layer": replace(layer, messages=messages), "source": source}


def constants(module: Mapping[str, Any]) -> dict[str, Any]:
    """Compute the former constants MESSAGES and OVERLAYS from the globals of `on_tree`, `on_ring` or `application`."""
    layers = module.get("LAYERS", ())
    stack = ProtocolSpec("", "", "", "", layers, stabilises=True)
    messages = (*(m for layer in layers for m in layer.messages), *module.get("REQUESTS", ()))
    return {"MESSAGES": messages, "OVERLAYS": stack.overlays}


CALLS: dict[str, tuple[Callable[[Sequence[Any], Arguments], bool], Callable[..., Arguments]]] = {
    "Param": (IS_OLD["Param"], _param),
    "Layer": (IS_OLD["Layer"], _layer),
    "ProtocolSpec": (IS_OLD["ProtocolSpec"], _spec),
    "on_the_ring": (IS_OLD["on_the_ring"], _on_the_ring),
}
"""For each constructor or function: a test for the arguments of version 1.0.0, and the converter of such arguments."""
