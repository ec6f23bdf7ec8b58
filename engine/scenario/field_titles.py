"""Defines the titles that the web UI's forms give to the fields of a scenario.

`tools/gen_wire.py` passes the tables to the web UI, which also titles the fields of sweeps with them.
"""

from functools import cache
from typing import get_args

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
    "rate_per_s": ("Rate per publisher", "/s"),
    "zipf": ("Zipf exponent", ""),
}
"""The titles and units of names that are not words."""
LABELS = {
    "link_selection": "Select links automatically",
    "protocol_defaults": "Adapt omitted parameters to the radio and the network",
    "topology.trace.start_s": "Start in the trace",
    "topology.trace.speed": "Speed of the trace",
}
"""The labels of inputs that are not generated from a schema."""
_WITHOUT_INPUT = {
    "warmup_s": "the scenario's warm-up",
    "duration_s": "the scenario's duration",
    "topology.trace": "link trace",
    "range_m": "radio range",
    "topology.link_m": "the scenario's link length",
}


def title_of(name: str) -> str:
    """Return the title of a field, such as "Transmit power" for `tx_dbm`."""
    if name in NAMED:
        return NAMED[name][0]
    stem = name.removesuffix(next(filter(name.endswith, UNITS), ""))
    return " ".join(SPELLED.get(word, word) for word in stem.split("_")).capitalize()


def unit_of(name: str) -> str:
    """Return the unit of a field, such as "dBm" for `tx_dbm`, or "" if it has none."""
    return NAMED[name][1] if name in NAMED else UNITS.get(next(filter(name.endswith, UNITS), ""), "")


@cache
def titles_in_warnings() -> dict[str, str]:
    """Return the title of each name or path that a warning can pass to `titled`."""
    radios = get_args(Models)
    of_radio = {name for radio in radios for name in radio.model_fields} | {*OWN_KEYS}
    kinds = {get_args(radio.model_fields["kind"].annotation)[0]: radio.title for radio in radios}
    return {
        **{name: title_of(name) for name in of_radio if "_" in name},
        **{f"radio.{name}": title_of(name) for name in of_radio},
        **{f"workload.{name}": f"the traffic's {title_of(name)}" for name in Workload.model_fields},
        **{kind: title for kind, title in kinds.items() if kind not in ("ideal", "measured")},
        "topology.side_m": title_of("side_m"),
        **LABELS,
        **_WITHOUT_INPUT,
    }
