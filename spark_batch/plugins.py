"""Transfers the plug-ins of a sweep to Spark's workers."""

import json

from engine import plugin_transfer, registry


def pack(document: str) -> str:
    """Serialise the plug-ins of a canonical sweep document as JSON; return "" if there are none. Raises ScenarioError."""
    names = json.loads(document).get("plugins") if document else None
    if not names:
        return ""
    return json.dumps(
        [plugin_transfer.packed(registry.protocol(name), "pyspark.cloudpickle") for name in names]
    )


def adopt(packed: str) -> None:
    """Register the plug-ins that `pack` has serialised, unless this process has them already. Raises ScenarioError."""
    for plugin in json.loads(packed or "[]"):
        if registry.digest_of(plugin["name"]) != plugin["digest"]:
            plugin_transfer.unpack(plugin)
