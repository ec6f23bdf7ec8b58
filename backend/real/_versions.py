"""Builds the settings that neighbours compare, so that different releases with the same messages work together.

A built-in protocol's `source` is the version of its messages, which is the release that last changed them. Whoever
changes the fields, the order or the meaning of a protocol's messages must enter the next release in `MESSAGE_VERSIONS`.
A plug-in's `source` is the hash of its file.
"""

from collections.abc import Mapping
from typing import Any

from backend.real.link import Settings
from engine import registry
from engine.core.declare import Env, ProtocolSpec

FIRST_VERSION = "2.2.0"
MESSAGE_VERSIONS = {"mpl": "2.3.0"}
"""The protocols whose messages are newer than `FIRST_VERSION`."""
CROWDED_VERSION = "2.3.0"
"""The version of the hellos that nodes send if `max_neighbours` can limit their links."""
LATER_PARAMETERS = {
    "brokers": {"recent": 256},
    "psvr": {"early_renewals": 0, "free_copies": 2, "spare_subs": 256},
    "ringps": {"early_renewals": 0},
    "shen": {"recent": 256, "spare_subs": 256},
    "single-tree": {"recent": 256},
}
"""The parameters that are newer than their protocol's messages, with the defaults at which the settings omit them."""


def introduction(spec: ProtocolSpec, env: Env, values: Mapping[str, Any]) -> Settings:
    """Return the settings of a node that runs this protocol with these parameter values."""
    version = MESSAGE_VERSIONS.get(spec.name, CROWDED_VERSION if env.crowded else FIRST_VERSION)
    digest = registry.digest_of(spec.name)
    omitted = {} if digest else LATER_PARAMETERS.get(spec.name, {})
    stated = {name: x for name, x in values.items() if name not in omitted or x != omitted[name]}
    settings = {"protocol": spec.name, "source": digest or f"Ringcast {version}", "nodes": env.n, **stated}
    return {name: str(x) for name, x in settings.items()}
