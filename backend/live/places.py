"""Who gives up a place for a session when the server is full.

A place moves only to somebody who holds at least two fewer. Each move makes the shares more even, first those of the
addresses, then those of the browsers of one address. So two visitors cannot take a place from each other in turns.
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
    """How many places each address and each browser holds. `holders`: one entry for each place."""

    def __init__(self, holders: Iterable[Visitor]) -> None:
        self.browsers = Counter(holders)
        self.addresses = Counter(holder.address for holder in self.browsers.elements())

    def must_yield(self, holder: Visitor, newcomer: Visitor) -> bool:
        """Whether the holder has to give a place to the newcomer. A browser always keeps one."""
        if holder.address == newcomer.address:
            return self.browsers[holder] >= self.browsers[newcomer] + 2
        lead = self.addresses[holder.address] - self.addresses[newcomer.address]
        return lead >= 2 and self.browsers[holder] >= 2

    def rank(self, holder: Visitor) -> tuple[int, int]:
        """Sorts those who hold most first: by address, then by browser."""
        return -self.addresses[holder.address], -self.browsers[holder]
