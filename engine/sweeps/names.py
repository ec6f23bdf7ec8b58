"""Names the axes, values and metrics of a sweep for answers, warnings, plots and the web UI's charts."""

import json
import re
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
from engine.scenario.field_titles import title_of, unit_of
from engine.sweeps.axes import PARAMETERS_PREFIX, Axis
from engine.sweeps.families import STACKED
from engine.sweeps.grid import PROTOCOL_PATHS, Sweep
from engine.sweeps.metrics import declaration

LONGEST = 300
"""A value whose name would be longer, such as a list of nodes, is numbered instead. Every cell repeats the name."""
_MOST_ROUNDED = 1_000
"""The values of a longer range keep all digits, because it would take long to check that they stay distinct."""
_WHOLE_PARTS = {
    "protocol": "Protocol", "protocol.name": "Protocol", "topology": "Network", "topology.name": "Network",
    "radio": "Radio", "radio.kind": "Radio",
}  # fmt: skip
"""The titles of the axes whose values need no title before them."""
_KINDS = {
    get_args(model.model_fields["kind"].annotation)[0]: model.title
    for model in (*get_args(get_args(Topology)[0]), *get_args(Models))
}


_TRAVELS = {
    "overlay": "{} messages between peers",
    "underlay": "hops of {} messages between routers",
    "access": "hops of {} messages over access links",
}


class MetricNames:
    """The titles of the metrics of some protocols."""

    def __init__(self, specs: dict[str, ProtocolSpec]) -> None:
        self.specs = specs

    def metric(self, name: str) -> str:
        """Return the title of a metric, as it stands in a sentence."""
        metric, member = declaration(name), name.partition(".")[2]
        if not metric.family:
            return _percentile(member[1:], metric.title) if member else metric.title
        for spec in self.specs.values():
            for own_name, own in spec.own_metrics:
                if own.column(own_name) == name and own.label:
                    return own.label
        return metric.title.replace("{}", self._member(metric.name, metric.family, member))

    def _member(self, metric: str, family: str, member: str) -> str:
        if metric in STACKED and member in STACKED[metric].parts:
            return STACKED[metric].parts[member][0].lower()
        if family == "layer":
            layers = (x for spec in self.specs.values() for x in spec.layers if x.name == member)
            return next((x.title for x in layers), member).lower()
        if family == "cost":
            message, _, part = member.rpartition(".")
            return _TRAVELS[part].format(message)
        if family in ("senders", "nodes"):
            whom = "node" if member == "mean" else member.removesuffix("s")
            return "the busiest node" if member == "most" else f"the average {whom}"
        return member if family == "message" else re.sub(r"[-_.]", " ", member)


def _percentile(percent: str, title: str) -> str:
    if percent == "50":
        return f"median {title}"
    is_regular = "." in percent or percent[-2:-1] == "1"
    ending = "th" if is_regular else {"1": "st", "2": "nd", "3": "rd"}.get(percent[-1], "th")
    return f"{percent}{ending} percentile of the {title}"


class Names(MetricNames):
    """The names in one sweep. The fields of a missing plug-in keep the names that the document has."""

    def __init__(self, sweep: Sweep) -> None:
        super().__init__({})
        self._sweep = sweep
        for name in sweep.protocol_names:
            with suppress(ScenarioError):
                self.specs[name] = protocol(name)
        self.titles = {name: spec.title for name, spec in self.specs.items()} | dict(sweep.titles)
        self.axes = [AxisNames(axis, self) for axis in sweep.axes]

    def point(self, point: int) -> str:
        """Name a point by its values, as in "PSVR, 2 subscribers"."""
        return ", ".join(axis.label(j) for axis, j in zip(self.axes, self._sweep.digits(point), strict=True))

    def protocol(self, name: str) -> str:
        """Return the title of a protocol, or its name if another protocol of the sweep has the same title."""
        title = self.titles.get(name, name)
        return name if any(x == title for other, x in self.titles.items() if other != name) else title

    def field(self, path: str) -> tuple[str, str]:
        """Return the title and the unit of a field of the scenario."""
        name = path.rpartition(".")[2]
        if path.startswith(PARAMETERS_PREFIX):
            for param in (p for spec in self.specs.values() for p in spec.all_params() if p.name == name):
                if param.title:  # the parameters of a class have none
                    return param.title, param.unit
                return title_of(name), param.unit or unit_of(name)
        if timed := re.fullmatch(r"events\.(\d+)\.(t|duration_s)", path):
            with suppress(LookupError):  # another axis may add the event
                command = self._sweep.base["events"][int(timed[1])]["do"]
                return f"{command} {title_of(name)}".capitalize(), unit_of(name)
        return _WHOLE_PARTS.get(path) or title_of(name), unit_of(name)

    def setting(self, path: str, value: object) -> str:
        """Name a field with its value, as in "hello period 2 s"."""
        title, unit = self.field(path)
        return f"{in_sentence(title)} {self.value(path, value)} {unit if is_number(value) else ''}".rstrip()

    def value(self, path: str, value: Any) -> str:
        """Name the value of a field, without its unit. An object is named by its name or its kind."""
        if isinstance(value, Mapping) and (key := next((x for x in ("name", "kind") if x in value), None)):
            return self.value(f"{path}.{key}", value[key])
        if isinstance(value, Mapping) and is_number(value.get("share")):
            return f"{100 * value['share']:.10g} %"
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
        if not self.is_ordered:
            return self._listed[j]
        value = self._column.at(j)
        return self._names.value(self.path, float(f"{value:.4g}") if self._is_rounded else value)

    @cached_property
    def _is_rounded(self) -> bool:
        """Whether the axis is a range of fractions whose values stay distinct with four digits."""
        if self._column.steps.values or self._column.type != "double" or self.size > _MOST_ROUNDED:
            return False
        return len({f"{self._column.at(j):.4g}" for j in range(self.size)}) == self.size

    @property
    def noun(self) -> str:
        """The axis in a sentence, as in "loss", "the number of nodes" or "the protocol"."""
        title = in_sentence(self.title)
        if self.is_ordered and self._counts:
            return f"the {'rate' if self.unit else 'number'} of {title}"
        return title if self.is_ordered else f"the {title}"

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
        noun = re.sub("ies$", "y", title).removesuffix("s") if numbers == "1" else title
        return f"{numbers} {noun}{' per second' * bool(self.unit)}"

    @property
    def _counts(self) -> bool:
        """Whether the title is a plural that can follow a number."""
        is_plural = self.title.endswith("s") and not self.title.endswith(("ss", "us", "is", "ias"))
        if self.path.startswith(PARAMETERS_PREFIX):
            params = (p for spec in self._names.specs.values() for p in spec.all_params())
            own = (p for p in params if self.path == PARAMETERS_PREFIX + p.name)
            return any(p.holds == "nodes" or (is_plural and not p.title and not self.unit) for p in own)
        return is_plural and self.unit in ("", "/s")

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
