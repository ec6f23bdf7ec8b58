"""Defines copies, the sessions that viewers make of a run that they watch. A copy uses only the server's spare capacity.

A whole class asks for copies at the same moment, and the presenter must still be able to open the next run. So a copy
displaces no other kind of session that is in use, leaves some slots free, and has the lowest priority in a session process.
A copy is marked by its id, so that these rules also apply when it returns from disk.
"""

PREFIX = "copy-"
LAST_SLOTS = 2
"""No copy takes these slots, even if it returns from disk."""
PATIENCE = 10
"""A copy may have to wait for the processor, so it gets this many times as much wall time before it counts as hanging."""


def is_copy(id: str) -> bool:
    return id.startswith(PREFIX)


def most_slots(max_sessions: int) -> int:
    """Return the number of sessions up to which new copies may fill a server. An eighth stays free."""
    return max_sessions - max(LAST_SLOTS, max_sessions // 8)
