"""Defines the owners of a sweep, who are all visitors that have started it, and the sender of a request."""

from dataclasses import dataclass

OPERATOR = ""
"""The id of the owner of sweeps that were recovered from the disk. No visitor can have it."""


@dataclass(frozen=True)
class Owner:
    """What one owner has of a sweep."""

    client: str = ""
    """The `Caller.client` that started the sweep; empty if unknown."""
    goal: str | None = None
    """The owner's goal as JSON, if it is not the goal in the sweep's folder. Empty: the owner has no goal."""
    has_cancelled: bool = False


@dataclass(frozen=True)
class Caller:
    """The sender of a request about sweeps."""

    id: str | None
    """The id under which the caller owns sweeps. None: the caller has not started a sweep yet."""
    client: str
    """Stands for the browser or address in limits, because a caller can choose a new id for each request."""
    is_at_machine: bool = False
    """The caller sits at the server's machine, and therefore also owns the operator's sweeps."""
    is_only_user: bool = False
    """No other machine can reach the server, so the caller lists all sweeps and may fill all slots."""

    @property
    def ids(self) -> list[str]:
        """The ids of the owners for whom the caller acts, beginning with the caller's own."""
        return ([self.id] if self.id else []) + ([OPERATOR] if self.is_at_machine else [])
