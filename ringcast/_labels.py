"""Maps between a graph's node labels, which are any hashable objects, and node ids, which are the labels as text."""

import sys
from collections.abc import Hashable, Iterable, Mapping
from typing import Any

from engine.core.contents import Given, given_as


def builtin(value: Any) -> Any:
    """Convert a NumPy or pandas scalar or array to a built-in number or list. Return any other value unchanged."""
    # The modules are looked up instead of imported: if a module is not loaded, no value can have its types.
    is_foreign = any(
        isinstance(value, getattr(sys.modules.get(module), name, ()))
        for module, name in (
            ("numpy", "generic"),
            ("numpy", "ndarray"),
            ("pandas", "Series"),
            ("pandas", "Index"),
        )
    )
    return value.tolist() if is_foreign else value


def _hashable(label: Any) -> Any:
    """Make a label hashable, by converting NumPy numbers to built-in numbers and lists to tuples."""
    label = builtin(label)
    return tuple(map(_hashable, label)) if isinstance(label, list | tuple) else label


def text_of(label: Any) -> str:
    """Return a label as text. Equal labels give equal text in every process."""
    if isinstance(label, frozenset):
        return "{" + ", ".join(sorted(map(text_of, label))) + "}"
    return str(_hashable(label))


class Labels:
    """The labels of the graphs in a document, and their ids."""

    def __init__(self) -> None:
        self._ids: dict[Hashable, str] = {}
        self._labels: dict[str, Hashable] = {}

    def add(self, label: Hashable) -> str:
        """Remember a label, and return its id."""
        self._ids[label] = node_id = text_of(label)
        self._labels.setdefault(node_id, label)
        return node_id

    def __contains__(self, label: object) -> bool:
        try:
            return _hashable(label) in self._ids
        except TypeError:
            return False

    def id_of(self, label: Any, *, is_new: bool = False) -> Any:
        """Return the node id for a label. A value that cannot be a label passes through, for validation to reject.

        is_new: the node joins the graph, so its label is remembered.
        """
        # A node from an earlier run equals its index, which may be another node's label.
        if given_as(label) is Given.NODE:
            return label.name
        label = _hashable(label)
        # True equals 1 as a dict key, so a bool matches only a label that is itself a bool.
        if label in self and (not isinstance(label, bool) or self._ids[label] == str(label)):
            return self._ids[label]
        # Of the unknown labels, only integers and tuples are converted to text.
        if isinstance(label, bool) or not isinstance(label, int | tuple):
            return label
        return self.add(label) if is_new and self._ids else text_of(label)

    def label_of(self, node_id: str) -> Hashable:
        """The label of a node, or its id if it came from no graph."""
        return self._labels.get(node_id, node_id)


class ByLabel(dict[Hashable, Any]):
    """Values by the labels of their nodes. A `NodeId` finds the node of its name, although it equals its index."""

    def __init__(self, items: Iterable[tuple[Hashable, Any]], labels_by_name: Mapping[str, Hashable]) -> None:
        super().__init__(items)
        self._labels_by_name = labels_by_name

    def _label(self, key: Any) -> Any:
        return self._labels_by_name.get(key.name, key) if given_as(key) is Given.NODE else key

    def __getitem__(self, key: Hashable) -> Any:
        return super().__getitem__(self._label(key))

    def __contains__(self, key: object) -> bool:
        return super().__contains__(self._label(key))

    def get(self, key: Hashable, default: Any = None) -> Any:
        return super().get(self._label(key), default)
