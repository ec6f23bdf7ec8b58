"""Parameters of earlier versions, and what becomes of them.

They are migrated when a document is played, and the document stays as it was written. The id of a sweep and the name of a
short link are hashes of their documents, and must not change.
"""

from collections.abc import Mapping
from typing import Any

REMOVED = {
    ("aodv", "subscribers"): "since version 2.0.1 AODV sends to the nodes that subscribe",
}
"""By protocol and parameter: why it has no effect any more."""


def migrated(protocol: str, params: Mapping[str, Any]) -> dict[str, Any]:
    """The parameters of a document, as this version takes them."""
    return {name: value for name, value in params.items() if (protocol, name) not in REMOVED}


def migration_warnings(protocol: str, params: Mapping[str, Any]) -> list[str]:
    """A warning for each parameter that `migrated` leaves out."""
    return [
        f"{name} has no effect: {REMOVED[protocol, name]}" for name in params if (protocol, name) in REMOVED
    ]
