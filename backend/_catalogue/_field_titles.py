"""Defines the titles that the web UI's forms give to the fields of a scenario, and words warnings with these titles.

`tools/gen_wire.py` passes the tables to the web UI, which also titles the fields of sweeps with them.
"""

import re
from collections.abc import Sequence
from functools import cache
from typing import Protocol, get_args

from engine.core._warning_kinds import RunWarning, WarningKind
from engine.core.declare import ProtocolSpec
from engine.networks.explicit import OWN_KEYS
from engine.radios.registry import Models
from engine.scenario.workload import Workload

UNITS = {
    "_m_per_s": "m/s",
    "_per_s": "/s",
    "_s": "s",
    "_dbm": "dBm",
    "_dbi": "dBi",
    "_db": "dB",
    "_bps": "bit/s",
    "_bytes": "bytes",
    "_hz": "Hz",
    "_mah": "mAh",
    "_ma": "mA",
    "_m": "m",
}
"""The units by the ending of a name. The first ending that fits decides."""
SPELLED = {
    "tx": "transmit power",
    "acks": "acknowledgements",
    "ack": "acknowledgement",
    "cca": "clear channel",
}
"""The abbreviations in documents."""
NAMED = {
    "n": ("Nodes", ""),
    "Z": ("Zones per side", ""),
    "mac": ("Medium access", ""),
    "cols": ("Columns", ""),
    "t": ("Time", "s"),
    "warmup_s": ("Warm-up", "s"),
    "zipf": ("Zipf exponent", ""),
}
"""The titles and units of names that are not words."""
LABELS = {
    "link_selection": "Select links automatically",
    "topology.trace.start_s": "Start in the trace",
    "topology.trace.speed": "Speed of the trace",
}
"""The labels of inputs that are not generated from a schema."""
_WITHOUT_INPUT = {
    "warmup_s": "the scenario's warm-up",
    "duration_s": "the scenario's duration",
    "topology.trace": "link trace",
    "range_m": "radio range",
}
_ONLY_IN_DOCUMENT = "radio.nodes"
"""No form has these values, so a sentence about them keeps the names that the user must write."""
_QUOTE_OR_NAME = re.compile(r'"[^"]*"|events\[(\d+)\]|\w+(?:[.-]\w+)*')


class NamedNodes(Protocol):
    """A network, before or during a run. A warning calls a node by its name or its id."""

    @property
    def ids(self) -> Sequence[str]: ...

    @property
    def names(self) -> Sequence[str]: ...


def title_of(name: str) -> str:
    """Return the title of a field, such as "Transmit power" for `tx_dbm`."""
    if name in NAMED:
        return NAMED[name][0]
    stem = name.removesuffix(next(filter(name.endswith, UNITS), ""))
    return " ".join(SPELLED.get(word, word) for word in stem.split("_")).capitalize()


def with_titles(warning: RunWarning, spec: ProtocolSpec | None, network: NamedNodes | None = None) -> str:
    """Return a warning's text with titles instead of names. Without the run's protocol, parameters keep their names.

    A word that also occurs in the name of one of the network's nodes stays as it is, because it may mean that node.
    """
    if warning.kind is WarningKind.CODE:
        return warning.text
    titles = {p.name: p.title for p in spec.all_params()} if spec else {}
    words = dict(_words())
    for name in warning.params:
        words[name] = words[f"protocol.params.{name}"] = titles.get(name) or name

    def worded(found: re.Match[str]) -> str:
        if not (found[1] or found[0] in words) or (network and _names_a_node(found[0], network)):
            return found[0]
        return f"command {int(found[1]) + 1}" if found[1] else words[found[0]]

    text = warning.text
    for phrase, in_form in warning.in_form:
        text = text.replace(phrase, in_form)
    return ". ".join(
        sentence if _ONLY_IN_DOCUMENT in sentence else _QUOTE_OR_NAME.sub(worded, sentence)
        for sentence in text.split(". ")
    )


def _names_a_node(word: str, network: NamedNodes) -> bool:
    names = (name for name in (*network.names, *network.ids) if word in name)
    return any(found[0] == word for name in names for found in _QUOTE_OR_NAME.finditer(name))


@cache
def _words() -> dict[str, str]:
    """Return the words by the names and paths in warnings. Names that are also ordinary words need a path."""
    radios = get_args(Models)
    of_radio = {name for radio in radios for name in radio.model_fields} | {*OWN_KEYS}
    kinds = {get_args(radio.model_fields["kind"].annotation)[0]: radio.title for radio in radios}
    return {
        **{name: title_of(name) for name in of_radio if "_" in name},
        **{f"radio.{name}": title_of(name) for name in of_radio},
        **{f"workload.{name}": f"the traffic's {title_of(name)}" for name in Workload.model_fields},
        **{kind: title for kind, title in kinds.items() if kind not in ("ideal", "measured")},
        **LABELS,
        **_WITHOUT_INPUT,
    }
