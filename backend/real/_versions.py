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
MESSAGE_VERSIONS = {"mpl": "2.3.0", "managed-flooding": "2.4.0"}
"""The protocols whose messages are newer than `FIRST_VERSION`."""
CROWDED_VERSION = "2.3.0"
"""The version of the hellos that nodes send if `max_neighbours` can limit their links."""
LATER_PARAMETERS: dict[str, dict[str, float]] = {
    "brokers": {"recent": 256},
    "managed-flooding": {"drop_above": 1.0},
    "psvr": {"early_renewals": 0, "free_copies": 2, "spare_subs": 256},
    "ringps": {"early_renewals": 0},
    "shen": {"recent": 256, "spare_subs": 256},
    "single-tree": {"recent": 256},
}
"""The parameters that are newer than their protocol's messages, with the defaults at which the settings omit them."""


def introduction(spec: ProtocolSpec, env: Env, values: Mapping[str, Any]) -> Settings:
    """Return the settings that a node sends in its handshake, and that must equal its neighbours' settings.

    They are the protocol, the version of its messages or a plug-in's hash, the node limit and the parameter `values`.
    """
    version = MESSAGE_VERSIONS.get(spec.name, CROWDED_VERSION if env.crowded else FIRST_VERSION)
    plugin_hash = registry.digest_of(spec.name)
    # Older releases lack some parameters. These are left out at their defaults, so that the settings still match.
    later_defaults = {} if plugin_hash else LATER_PARAMETERS.get(spec.name, {})
    stated = {
        name: value
        for name, value in values.items()
        if name not in later_defaults or value != later_defaults[name]
    }
    settings = {
        "protocol": spec.name,
        "source": plugin_hash or f"Ringcast {version}",
        "nodes": env.n,
        **stated,
    }
    return {name: str(value) for name, value in settings.items()}
