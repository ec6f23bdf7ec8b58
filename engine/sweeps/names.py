"""Names the axes, values and metrics of a sweep as the web UI's forms do, for answers and warnings."""

import json
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Any, get_args

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.networks.builtin import title_of_network
from engine.networks.topology import Topology
from engine.radios.registry import Models
from engine.registry import protocol
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.costs import LAYERS
from engine.scenario.field_titles import title_of, unit_of
from engine.sweeps.axes import PARAMETERS_PREFIX, Axis
from engine.sweeps.grid import PROTOCOL_PATHS, Sweep
from engine.sweeps.metrics import declaration

LONGEST = 300
"""A value whose name would be longer, such as a list of nodes, is numbered instead. Every cell repeats the name."""
_WHOLE_PARTS = {
    "protocol": "Protocol", "protocol.name": "Protocol", "topology": "Network", "topology.name": "Network",
    "radio": "Radio", "radio.kind": "Radio",
}  # fmt: skip
"""The titles of the axes whose values need no title before them."""
_KINDS = {
    get_args(model.model_fields["kind"].annotation)[0]: model.title
    for model in (*get_args(get_args(Topology)[0]), *get_args(Models))
}


class Names:
    """The names in one sweep. A protocol whose plug-in is missing keeps the names that the document has."""

    def __init__(self, sweep: Sweep) -> None:
        self.specs: dict[str, ProtocolSpec] = {}
        for name in sweep.protocol_names:
            with suppress(ScenarioError):
                self.specs[name] = protocol(name)
        self.axes = [AxisNames(axis, self) for axis in sweep.axes]
        self._sweep = sweep

    def point(self, point: int) -> str:
        """Name a point by its values, as in "PSVR, 2 subscribers"."""
        return ", ".join(axis.label(j) for axis, j in zip(self.axes, self._sweep.digits(point), strict=True))

    def protocol(self, name: str) -> str:
        """Return the title of a protocol, or its name if another protocol of the sweep has the same title."""
        title = self.specs[name].title if name in self.specs else name
        return name if any(x.title == title for other, x in self.specs.items() if other != name) else title

    def field(self, path: str) -> tuple[str, str]:
        """Return the title and the unit of a field of the scenario."""
        name = path.rpartition(".")[2]
        if path.startswith(PARAMETERS_PREFIX):
            for param in (p for spec in self.specs.values() for p in spec.all_params() if p.name == name):
                return param.title or name, param.unit  # the parameters of a class have no titles
        return _WHOLE_PARTS.get(path) or title_of(name), unit_of(name)

    def setting(self, path: str, value: object) -> str:
        """Name a field with its value, as in "hello period 2 s"."""
        title, unit = self.field(path)
        return f"{in_sentence(title)} {self.value(path, value)} {unit if is_number(value) else ''}".rstrip()

    def value(self, path: str, value: Any) -> str:
        """Name the value of a field, without its unit. An object is named by its name or its kind."""
        if isinstance(value, Mapping) and (key := next((x for x in ("name", "kind") if x in value), None)):
            return self.value(f"{path}.{key}", value[key])
        if is_number(value):
            return f"{100 * value:.10g} %" if path.endswith(".loss") else f"{value:,.12g}"
        if not isinstance(value, str):
            words = {"true": "on", "false": "off", "null": "none"}
            return words.get(text := json.dumps(value, ensure_ascii=False), text)
        if path in PROTOCOL_PATHS:
            return self.protocol(value)
        if path == "topology.name":
            return title_of_network(value)
        return _KINDS.get(value, value) if path in ("topology.kind", "radio.kind") else value

    def metric(self, name: str) -> str:
        """Return the title of a metric, as it stands in a sentence."""
        metric, member = declaration(name), name.partition(".")[2]
        if not metric.family:
            return f"{metric.title} (percentile {member[1:]})" if member else metric.title
        for spec in self.specs.values():
            for own_name, own in spec.own_metrics:
                if own.column(own_name) == name and own.label:
                    return own.label
            if metric.family == "layer":
                member = next((x.title.lower() for x in spec.layers if x.name == member), member)
        if metric.family == "cause":
            member = CAUSES[member].title.lower()
        if metric.family == "traffic":
            member = LAYERS.get(member, member).lower()
        if metric.family in ("senders", "nodes"):
            whom = "node" if member == "mean" else member.removesuffix("s")
            member = "the busiest node" if member == "most" else f"the average {whom}"
        return metric.title.replace("{}", member.replace("_", " ").replace(".", " "))


class AxisNames:
    """The names on one axis. Of the fields that the axis sets together, the first stands for all."""

    def __init__(self, axis: Axis, names: Names) -> None:
        self._column, self._names = axis.columns[0], names
        self.path, self.size = self._column.path, axis.size
        self.title, self.unit = names.field(self.path)
        self.is_ordered = self._column.type in ("int64", "double")

    def number(self, j: int) -> float:
        """Return a value of an ordered axis."""
        return float(self._column.at(j))

    def name(self, j: int) -> str:
        """Name a value, without the title and the unit."""
        return self._names.value(self.path, self._column.at(j)) if self.is_ordered else self._listed[j]

    def label(self, j: int) -> str:
        """Name a value so that it can stand alone, as in "PSVR", "2 subscribers" or "mean degree 12"."""
        if self.is_ordered and self._counts:
            return self.amount(self.name(j))
        if self.path in _WHOLE_PARTS or (self._column.steps.labels and not _has_only_digits(self.name(j))):
            return self.name(j)
        return f"{in_sentence(self.title)} {self.name(j)} {self.unit * self.is_ordered}".rstrip()

    def amount(self, numbers: str) -> str:
        """Word numbers on an ordered axis, as in "1 or 2 subscribers" or "a mean degree of 6 to 24"."""
        title = in_sentence(self.title)
        if not self._counts:
            return f"{'an' if title.startswith(tuple('aeio')) else 'a'} {title} of {numbers} {self.unit}".rstrip()
        noun = title.removesuffix("s") if numbers == "1" else title
        return f"{numbers} {noun}{' per second' * bool(self.unit)}"

    @property
    def _counts(self) -> bool:
        """Whether the title is a plural that can follow a number."""
        is_plural = self.title.endswith("s") and not self.title.endswith("ss")
        return is_plural and self.unit in ("", "/s") and not self.path.startswith(PARAMETERS_PREFIX)

    @cached_property
    def _listed(self) -> Sequence[str]:
        """The labels, or else the names of the values. Objects of one name also get the fields in which they differ."""
        if self._column.steps.labels:
            return self._column.steps.labels
        values = [self._column.at(j) for j in range(self.size)]
        names = [self._names.value(self.path, value) for value in values]
        fields, counts = [leaves(self.path, value) for value in values], Counter(names)
        differing = {
            name: varying(own for own, other in zip(fields, names, strict=True) if other == name)
            for name, count in counts.items()
            if count > 1
        }
        texts = (
            ", ".join([name, *(self._names.setting(x, own[x]) for x in differing.get(name, ()) if x in own)])
            for name, own in zip(names, fields, strict=True)
        )
        title = f"{self.title} " * (self.path in _WHOLE_PARTS)
        return [text if len(text) <= LONGEST else f"{title}no. {j}" for j, text in enumerate(texts, 1)]


def leaves(path: str, value: object) -> dict[str, Any]:
    """Return the values inside nested objects, by their paths."""
    if not isinstance(value, Mapping):
        return {path: value}
    return {at: x for key, inner in value.items() for at, x in leaves(f"{path}.{key}", inner).items()}


def varying(objects: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the keys whose values are not the same in all objects."""
    first, *others = objects
    keys = dict.fromkeys(key for each in (first, *others) for key in each)
    return [key for key in keys if any(each.get(key) != first.get(key) for each in others)]


def is_number(value: object) -> bool:
    return type(value) in (int, float)


def in_sentence(title: str) -> str:
    """Return a title with a small first letter, unless it begins with an abbreviation."""
    return title if title[1:2].isupper() else title[:1].lower() + title[1:]


def _has_only_digits(label: str) -> bool:
    return not any(map(str.isalpha, label))
