"""Decides which visitor gives up a session slot when the server is full.

A slot moves only to a visitor who holds at least two fewer. Each move makes the shares more even, first those of the
addresses, then those of the browsers of one address. So two visitors cannot keep taking a slot from each other.
"""

from collections import Counter
from collections.abc import Iterable
from contextvars import ContextVar
from typing import NamedTuple


class Visitor(NamedTuple):
    """A browser at an address. All clients of an address that have no id count as one browser."""

    address: str
    browser: str | None


NOBODY = Visitor("", None)
VISITOR = ContextVar("visitor", default=NOBODY)
"""Who sent the request that is being answered."""


class Shares:
    """Counts the session slots that each address and each browser holds. `holders` has one entry for each slot."""

    def __init__(self, holders: Iterable[Visitor]) -> None:
        self.browsers = Counter(holders)
        self.addresses = Counter(holder.address for holder in self.browsers.elements())

    def must_yield(self, holder: Visitor, newcomer: Visitor) -> bool:
        """Whether the holder must give up a session slot to the newcomer. A browser always keeps one slot."""
        if holder.address == newcomer.address:
            return self.browsers[holder] >= self.browsers[newcomer] + 2
        lead = self.addresses[holder.address] - self.addresses[newcomer.address]
        return lead >= 2 and self.browsers[holder] >= 2

    def rank(self, holder: Visitor) -> tuple[int, int]:
        """Return a sort key that puts the holders of the most slots first: by address, then by browser."""
        return -self.addresses[holder.address], -self.browsers[holder]
