"""Lets a parameter declare that it is the size of a table, which is derived from the scenario unless the scenario sets it.

    Param("memory", 16, …, size=Size(lambda demand: demand.publications_within(demand.crossing_s)))

The size is then what the scenario needs, from the default up to the parameter's limit. `engine.run.setup.sizes` computes
it.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple, Protocol


class Demand(Protocol):
    """Measures of a scenario's load, including its workload and fault storms, from which table sizes are computed."""

    @property
    def params(self) -> Mapping[str, Any]:
        """All parameters, as the document or their defaults give them."""

    @property
    def subscriptions(self) -> int:
        """The peak number of simultaneous subscriptions, including those that have ended but are not forgotten yet."""

    @property
    def unsubscriptions(self) -> int:
        """The number of unsubscriptions in the workload and the scenario's commands."""

    @property
    def nodes(self) -> int:
        """How many nodes there are at the start."""

    @property
    def publishers(self) -> int:
        """The number of nodes that publish in the workload or in the scenario's commands."""

    @property
    def joins(self) -> int:
        """The number of nodes that join. For a fault storm, this is an estimate."""

    @property
    def movers(self) -> int:
        """The number of nodes that are mobile, are moved by a command, or change their router."""

    @property
    def peer_places(self) -> Sequence[tuple[int, int]]:
        """The initial coordinates of each peer of an overlay, as in the inputs `x` and `y`."""

    @property
    def crossing_s(self) -> float:
        """An upper estimate of the time that a flood takes to cross the network, including waits in radio queues."""

    @property
    def longest_route(self) -> int:
        """An estimate of the network's diameter at the start, in hops."""

    @property
    def hop_s(self) -> float:
        """The time that a message takes to a neighbour, if the medium is free."""

    @property
    def has_memory_faults(self) -> bool:
        """Whether memory is corrupted. Each entry then draws a random number, so the size of a table changes the result."""

    @property
    def latest_copy_s(self) -> float:
        """An upper estimate of the age of a flood's last copy, after detours, queues and delays by commands."""

    def publications_within(self, seconds: float) -> int:
        """The most publications in any interval of this length."""

    def subscribes_within(self, seconds: float) -> int:
        """The most requests to subscribe in any interval of this length."""

    def publications_in_outages(self, after_s: float) -> int:
        """Count the publications made while a command keeps a node or a link down, or up to `after_s` later."""


class Size(NamedTuple):
    """Declares how a table's size is computed: `needed` returns the number of entries that a scenario needs.

    `shortage` says what happens with fewer entries, and becomes a warning. A table that counts its `Overflows` needs no
    such text. `grows_by_one` means that a command adds at most 1 to the need. A live run then leaves the size out of its
    document while the default has room to spare.
    """

    needed: Callable[[Demand], float]
    shortage: str = ""
    grows_by_one: bool = False
