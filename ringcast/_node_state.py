"""Presents the declared fields of a protocol node by node, with labels in place of node indices and slots."""

from collections.abc import Hashable, Sequence
from types import SimpleNamespace
from typing import Any

from engine.core.declare import Field, Layer, fields
from engine.run.simulation.simulation import Simulation


def declared_states(simulation: Simulation, labels: Sequence[Hashable]) -> dict[Hashable, Any]:
    """Return an object for each node, by its label. The object has a `LayerState` under the key of each layer."""
    state, layers = simulation.state(), simulation.spec.layers
    in_use = {layer.key: _fields_in_use(layer, state) for layer in layers}
    return {
        label: SimpleNamespace(
            **{key: LayerState(getattr(state, key), used, v, peers, labels) for key, used in in_use.items()}
        )
        for v, (label, peers) in enumerate(zip(labels, simulation.sim.peers, strict=True))
    }


def _fields_in_use(layer: Layer, state: Any) -> dict[str, Field]:
    """Return the fields of a layer by name, without the tables that this run has not allocated."""
    declared = fields(layer.state)
    return {f.name: f for f in declared if not f.axes or f.kind.is_needed(state.env, state.par)}


class LayerState:
    """The fields of one layer at one node, as attributes.

    A field is converted only when it is read, because all tables of a large network may not fit into memory as dicts.
    """

    def __init__(
        self, tables: Any, used: dict[str, Field], v: int, peers: Sequence[int], labels: Sequence[Hashable]
    ) -> None:
        self.__tables, self.__fields, self.__v, self.__peers, self.__labels = tables, used, v, peers, labels

    def __dir__(self) -> list[str]:
        return list(self.__fields)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):  # `copy` asks for such names before the object has its attributes
            raise AttributeError(name)
        if name not in self.__fields:
            raise AttributeError(f"this layer has no field {name}; its fields are {', '.join(self.__fields)}")
        field = self.__fields[name]
        return self.__converted(getattr(self.__tables, name)[self.__v], field.axes, field.kind.name)

    def __repr__(self) -> str:
        shown = (
            f"{name}={'…' if f.axes else repr(getattr(self, name))}" for name, f in self.__fields.items()
        )
        return f"LayerState({', '.join(shown)})"

    def __converted(self, value: Any, axes: tuple[str, ...], kind: str) -> Any:
        """Convert a node's value of a field with these `axes` (dimensions), whose entries are of this `kind`.

        A table becomes a dict by node label if its first axis is `slot` (neighbours) or `node`, and a list otherwise.
        """
        if not axes:
            return self.__entry(value, kind)
        entries = [self.__converted(x, axes[1:], kind) for x in value]
        # A free neighbour slot holds the node's own index.
        if axes[0] == "slot":
            return {self.__labels[w]: x for w, x in zip(self.__peers, entries, strict=False) if w != self.__v}
        return dict(zip(self.__labels, entries, strict=False)) if axes[0] == "node" else entries

    def __entry(self, value: Any, kind: str) -> Any:
        """Convert a stored value: a flag to a bool, and a node index or neighbour index (slot) to a label or None."""
        if kind == "slot":
            # A free neighbour slot holds the node's own index.
            is_taken = 0 <= value < len(self.__peers) and self.__peers[value] != self.__v
            return self.__labels[self.__peers[value]] if is_taken else None
        if kind == "node":
            return self.__labels[value] if 0 <= value < len(self.__labels) else None
        return bool(value) if kind == "flag" else value
