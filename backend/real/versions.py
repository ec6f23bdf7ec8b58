"""Defines the version of the messages, and explains why the settings in a handshake keep two nodes apart.

Nodes become neighbours only if their settings are equal, and the version is one of these settings. The frames and the
handshake themselves have the same layout in all versions, so that a node can name a peer of another version.
"""

from typing import TypeAlias

Settings: TypeAlias = dict[str, str]

MESSAGE_VERSION = "Ringcast 3.0.0"
"""The release that last changed what nodes send to each other. It applies to plug-ins too.

Enter the next release here if you change the fields, the order or the meaning of a record (`records`) or of a built-in
protocol's messages, or the parameters of a built-in protocol.
"""
VERSION_SETTING = "message version"
"""The name of the version among the settings. It has a space, so that no parameter can have the same name."""


def differences(theirs: Settings, ours: Settings) -> str:
    """Describe the settings in which a peer differs from this node."""
    differing = [name for name in {**ours, **theirs} if theirs.get(name) != ours.get(name)]
    if VERSION_SETTING in differing:
        version = theirs.get(VERSION_SETTING, "Ringcast 2.7.0 or earlier")
        return (
            f"it uses the messages of {version}, and this node uses those of {MESSAGE_VERSION}; "
            "upgrade all nodes together"
        )
    # Different protocols have different parameters, so listing those would not help.
    if "protocol" in differing:
        differing = ["protocol"]
    return "; ".join(
        f"it has {x} = {theirs.get(x, 'nothing')}, and this node has {ours.get(x, 'nothing')}"
        for x in differing
    )
