"""Converts Python objects to the JSON data of a document, and leaves validation to the document's loader.

NumPy's numbers, arrays, ranges and sets become numbers and lists, and a DataFrame becomes its rows. A graph becomes a
topology, and a protocol's name becomes its field. A label becomes an id only in a field that names nodes: elsewhere 5 is
a number.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from itertools import islice
from typing import Any

from engine.core.declare import Param, ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DEPTH, MAX_LINKS
from engine.plugins.classes import is_protocol_class
from engine.registry import protocols, register
from engine.scenario.parameters import spelt
from ringcast._frames import as_rows, is_frame
from ringcast._graph_positions import refuse_degrees
from ringcast._graphs import as_topology, is_graph
from ringcast._labels import Labels, builtin
from ringcast._network_fields import FIELDS, Inputs, data_of, is_file
from ringcast.inputs.input_options import OPTIONS

NEW_NODE = re.compile(r"events\.\d+\.id")
ONE_NODE = re.compile(r"events\.\d+\.(node|to|from)|topology\.nodes\.\d+\.id")
NODE_LIST = re.compile(r"events\.\d+\.(link|links|where)|topology\.links\.\d+")
NODE_CHOICE = re.compile(r"events\.\d+\.nodes|workload\.(publishers|subscribers)|clients\.at|mobility\.nodes")
"""Fields in which a number counts nodes, and a list names them."""
BY_NODE = "mobility.paths"
PROTOCOL = re.compile(r"(compare\.\d+\.)?protocol")
PROTOCOL_NAME = re.compile(r"(compare\.\d+\.)?protocol\.name")
PARAMETER = re.compile(r"(?:compare\.\d+\.)?protocol\.params\.([^.]+)")


class Converter:
    """Converts the fields of one document. Paths have dots, as on the axes of a sweep."""

    def __init__(self) -> None:
        self.labels = Labels()
        self.inputs = Inputs(self.labels, self.value)
        self._protocol = ""  # the name of the protocol converted last, whose parameters come next
        self._classes: dict[str, type] = {}  # by the name of their protocol

    def scenario(self, fields: Mapping[str, Any], inherited: Any = None) -> dict[str, Any]:
        """Convert fields to a scenario document. They may include options for files; for `inherited` see `Inputs.fields`.

        Raises: ScenarioError
        """
        document = self.inputs.fields(fields, inherited)  # first, because it adds the labels of the nodes
        for name, value in {"version": 1, **{k: x for k, x in fields.items() if x is not None}}.items():
            if name not in (*FIELDS, *OPTIONS):
                document[name] = self.value(value, str(name))
        # A stored scenario keeps its results, so only a network that was just imported is checked.
        if is_graph(data_of(topology := fields.get("topology"))) or is_file(topology):
            refuse_degrees(document)
        return document

    def value(self, value: Any, path: str) -> Any:
        """Convert the value of the field at this path to JSON data. Raises: ScenarioError"""
        if path.count(".") > MAX_DEPTH:
            raise ScenarioError(path[:80], "…", f"at most {MAX_DEPTH} levels of nesting", "nested too deeply")
        if is_graph(value) and path == "topology":
            return as_topology(value, self.labels, path)
        value = self._unwrapped(value, path)
        # In a field that names nodes, labels become node ids. Other containers are converted item by item.
        role = self._role(path)
        if role in (ONE_NODE, NEW_NODE):
            return self.labels.id_of(value, is_new=role is NEW_NODE)
        # A tuple may be the label of a single node, as in a grid graph, instead of a list of nodes.
        if role is NODE_CHOICE and isinstance(value, tuple) and value in self.labels:
            value = [value]
        if role is not None and is_list(value):
            ids = [self.labels.id_of(label) for label in value]
            return sorted(ids, key=str) if isinstance(value, set | frozenset) else ids
        if isinstance(value, Mapping):
            key_of = self.labels.id_of if path == BY_NODE else builtin
            return {key_of(key): self.value(inner, f"{path}.{key}") for key, inner in value.items()}
        if is_list(value):
            return [self.value(inner, f"{path}.{k}") for k, inner in enumerate(in_order(value))]
        return value

    def _unwrapped(self, value: Any, path: str) -> Any:
        """Expand a short form, such as the name of a radio or protocol, and turn a library's object into Python's."""
        if is_frame(value):
            value = as_rows(value, path)
        if path == "radio" and isinstance(value, str):
            value = {"kind": value}
        if PROTOCOL_NAME.fullmatch(path):
            value = self._registered(value, path)
        value = self._named_protocol(value, path) if PROTOCOL.fullmatch(path) else builtin(value)
        if isinstance(value, Iterator):  # such as `graph.neighbors(1)`; it may have no end
            value = list(islice(value, MAX_LINKS + 1))
        if (param := self._param(path)) is not None and param.kind != "node":
            value = spelt(param, value)
        return value

    def _registered(self, value: Any, path: str) -> Any:
        """Register a protocol class or a ProtocolSpec, and return its name. Return any other value unchanged."""
        if is_protocol_class(type(value)):
            name = type(value).__name__
            raise ScenarioError(
                path, f"{name}()", f"{name}, without parentheses", "an object instead of its class"
            )
        if not (isinstance(value, ProtocolSpec) or is_protocol_class(value)):
            return value
        name = register(value)[0].name
        # Within one document, a second class of the same name would silently replace the first.
        if isinstance(value, type) and self._classes.setdefault(name, value) is not value:
            allowed = 'classes with different names, or with a class attribute such as name = "other"'
            raise ScenarioError(path, name, allowed, "two classes give a protocol of this name")
        return name

    def _named_protocol(self, value: Any, path: str) -> Any:
        """Convert a protocol that is given as a name, a class or a ProtocolSpec to the form {"name": …}."""
        value = self._registered(value, path)
        if isinstance(value, Mapping) and "name" in value:
            value = {**value, "name": self._registered(value["name"], f"{path}.name")}
        if isinstance(value, str):
            value = {"name": value}
        if isinstance(value, Mapping):
            self._protocol = str(value.get("name"))
        return value

    def _param(self, path: str) -> Param | None:
        """Return the protocol parameter that this field sets, if any."""
        if (match := PARAMETER.fullmatch(path)) is None:
            return None
        # Look the parameter up in the current protocol first, and then in all other protocols.
        specs = sorted(protocols().values(), key=lambda spec: spec.name != self._protocol)
        return next((p for spec in specs for p in spec.all_params() if p.name == match[1]), None)

    def _role(self, path: str) -> re.Pattern[str] | None:
        """Return the pattern that says how this field refers to nodes, such as ONE_NODE, or None if it does not."""
        if (param := self._param(path)) is not None and param.kind == "node":
            return NODE_CHOICE if param.chooses_nodes else ONE_NODE
        return next(
            (role for role in (ONE_NODE, NEW_NODE, NODE_LIST, NODE_CHOICE) if role.fullmatch(path)), None
        )


def is_list(value: object) -> bool:
    """Whether the value counts as a list: also a tuple, a range, a set, or the nodes or edges of a graph."""
    if type(value).__name__.endswith(("NodeView", "EdgeView")):  # they are mappings, too
        return True
    is_other = isinstance(value, str | bytes | Mapping) or is_graph(value) or is_frame(value)
    return isinstance(value, Collection) and not is_other


def in_order(values: Collection[Any]) -> list[Any]:
    """The values as a list. The order of a set differs between processes, so it is sorted."""
    if not isinstance(values, set | frozenset):
        return list(values)
    try:
        return sorted(values)
    except TypeError:
        return sorted(values, key=repr)
