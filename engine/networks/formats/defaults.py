"""Selects, from the default values that a file declares for all nodes or edges, those that a network can hold.

Readers copy these few values to every node or edge. Copying all defaults would take quadratic time.
"""

from collections.abc import Mapping
from typing import Any

from engine.networks.explicit import OWN_KEYS, SIGNALS
from engine.networks.formats.attributes import PLACING
from engine.networks.formats.edge_ratios import ratio_keys

_OF_NODES = frozenset(("name", "label", *OWN_KEYS, *PLACING))


def node_values(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the names, positions and radio values among the attributes of a node, with names in lower case."""
    return {key.lower(): value for key, value in values.items() if key.lower() in _OF_NODES}


def edge_values(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the signals among the attributes of an edge, and one attribute of each kind of delivery ratio."""
    kinds = {(x.name == "tq", x.is_back, x.is_loss): key for key, x in reversed(ratio_keys(values).items())}
    signals = {key.lower(): value for key, value in values.items() if key.lower() in SIGNALS}
    return signals | {key: values[key] for key in kinds.values()}


def with_defaults(own: Mapping[str, Any], defaults: Mapping[str, Any]) -> dict[str, Any]:
    """Return the attributes of a node or an edge, followed by the defaults for those that it lacks.

    An edge's own `loss` also replaces a default `pdr`, because both give the same delivery ratio.
    """
    if not defaults:
        return dict(own)
    names = {key.lower() for key in own}
    rated = {meaning.is_back for meaning in ratio_keys(own).values()}
    names |= {key.lower() for key, meaning in ratio_keys(defaults).items() if meaning.is_back in rated}
    return {**own, **{key: value for key, value in defaults.items() if key.lower() not in names}}


def networkx_defaults(attributes: object) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the defaults of nodes and of edges, which NetworkX keeps among a graph's attributes when it reads a file."""
    of_nodes, of_edges = (
        {str(name): value for name, value in values.items() if value not in ("", None)}
        if isinstance(attributes, dict) and isinstance(values := attributes.get(key), dict)
        else {}
        for key in ("node_default", "edge_default")
    )
    return node_values(of_nodes), edge_values(of_edges)
