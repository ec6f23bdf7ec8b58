"""Tells which plug-ins a stored session has used, where its version did not record that."""

from collections.abc import Mapping

from engine.core.declare import ProtocolSpec
from engine.scenario.earlier.versions import is_before


def meant_plugin(engine: str, hashes: Mapping[str, str], built_in: ProtocolSpec) -> bool:
    """Return whether the name of a built-in protocol meant a plug-in in a session that the version `engine` stored.

    It did if the session's plug-in `hashes` have that name, or if that version did not yet have the protocol.
    """
    return built_in.name in map(str.lower, hashes) or is_before(engine, built_in.built_in_since)


def has_plugin_changed(stored_hash: str | None, loaded_hash: str, *, is_replayed_main_run: bool) -> bool:
    """Return whether a stored session may have used another version of a plug-in than the loaded version.

    Sessions of 2.1.0 have no hashes. Only a snapshot proves that the plug-in of their main run is the same.
    """
    return is_replayed_main_run if stored_hash is None else stored_hash != loaded_hash
