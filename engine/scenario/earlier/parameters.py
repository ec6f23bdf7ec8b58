"""Lists the protocol parameters that earlier versions had, and that documents may still set."""

from collections.abc import Mapping
from typing import Any

REMOVED = {
    ("aodv", "subscribers"): "since version 2.0.1 AODV sends to the nodes that subscribe",
}
"""Maps (protocol, parameter) to the reason why the parameter no longer has an effect."""


def migrated(protocol: str, params: Mapping[str, Any]) -> dict[str, Any]:
    """Return a document's protocol parameters without the parameters that this version has removed."""
    return {name: value for name, value in params.items() if (protocol, name) not in REMOVED}


def migration_warnings(protocol: str, params: Mapping[str, Any]) -> list[str]:
    """Return a warning for each parameter that `migrated` leaves out."""
    return [
        f"{name} has no effect: {REMOVED[protocol, name]}" for name in params if (protocol, name) in REMOVED
    ]
