"""Defines a reading of a file, and an attempt: a reading that is carried out so that its result can be compared."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import IntEnum
from functools import cached_property
from typing import NamedTuple, Protocol

from engine.core.errors import ScenarioError
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content

_WITHOUT_LINKS = ("csv", "movement-table")


class Fit(IntEnum):
    """The evidence for a reading."""

    POSSIBLE = 0
    """There is no evidence. The reading is only offered, if the user has to be asked anyway."""
    DOUBTFUL = 1
    """The evidence is enough to contradict another reading, but not to accept this reading without asking."""
    BY_VALUES = 2
    """The values have the shape of this format."""
    BY_HEADER = 3
    """The header names the columns. If such a reading fails, no other reading takes its place without a question."""


class Reading(NamedTuple):
    """One way to read a sheet or a text. `doubt` says why the evidence is not enough.

    Empty `columns` and `header` leave these choices to the reader. Without a `format` there is only the doubt.
    """

    format: str
    fit: Fit = Fit.BY_VALUES
    columns: tuple[str, ...] = ()
    header: int | None = None
    doubt: ScenarioError | None = None

    def doubted(self, header: int, doubt: ScenarioError) -> Reading:
        """Return a copy of this interpretation that uses the line `header` as its header, and needs the user's
        confirmation.

        Its fit is at most DOUBTFUL, and `doubt` becomes the reason unless it already has a reason.
        """
        return self._replace(fit=min(self.fit, Fit.DOUBTFUL), header=header, doubt=self.doubt or doubt)


class Result(Protocol):
    """What a reader returns."""

    @property
    def network(self) -> NetworkFile:
        """The nodes and links."""

    @property
    def mobility(self) -> object:
        """How the nodes move, or None."""


@dataclass
class Attempt[T: Result]:
    """A reading of one sheet, which is carried out when its result is first needed."""

    content: Content
    reading: Reading
    sheet_index: int
    read: Callable[[str, Content], T]

    @cached_property
    def outcome(self) -> T | ScenarioError:
        """The result of reading the sheet, or the error that the reader raised."""
        try:
            self.content.sheets.check(self.content.sheet)
            return self.read(self.reading.format, self.content)
        except ScenarioError as error:
            return error

    @property
    def result(self) -> T | None:
        return None if isinstance(self.outcome, ScenarioError) else self.outcome

    @cached_property
    def nodes(self) -> set[str]:
        return {node.id for node in self.result.network.topology.nodes} if self.result else set()

    @property
    def links(self) -> int:
        """The number of links."""
        return len(self.result.network.topology.links) if self.result else 0

    @property
    def has_links(self) -> bool:
        """Whether the result has links or, after an error, whether the format would have given links."""
        if self.result is None:
            return self.reading.format not in _WITHOUT_LINKS
        return bool(self.links)

    @cached_property
    def meaning(self) -> object:
        """The value by which two attempts are compared: the network and its mobility, or the error if reading failed.

        Nodes and links become sets, so that their order and the direction of a link do not matter.
        """
        if self.result is None:
            return self.outcome
        topology = self.result.network.topology
        nodes = {(node.id, node.x, node.y, node.z) for node in topology.nodes}
        # Signals come from the same column in every reading, but their order follows that of the links.
        ignored = dict.fromkeys(("nodes", "links", "snr", "rssi", "unusable"))
        other_fields = topology.model_copy(update=ignored)
        return nodes, set(map(frozenset, topology.links)), other_fields, self.result.mobility

    @property
    def fits(self) -> bool:
        """Whether this way of reading the file is a serious candidate: the header supports it, or other evidence does
        and reading succeeds.
        """
        return self.reading.fit == Fit.BY_HEADER or bool(self.reading.fit and self.result)

    def is_larger_than(self, others: list[Attempt[T]]) -> bool:
        """Return whether it has more nodes than each of the others, and enough links to connect its nodes."""
        return self.links + 1 >= len(self.nodes) > max(len(other.nodes) for other in others)

    def agrees(self, other: Attempt[T]) -> bool:
        """Return whether both readings give the same network."""
        return other is self or other.meaning == self.meaning

    def is_about(self, other: Attempt[T]) -> bool:
        """Return whether this result mostly concerns nodes that the result of `other` also has.

        That is so if `other` has both nodes of most of this result's links or, if there are no links, most of its
        nodes.
        """
        links = self.result.network.topology.links if self.result else ()
        items = links or [(node,) for node in self.nodes]
        # Each item is the two nodes of a link, or a single node. `other` must have more than half of the items.
        return 2 * sum(map(other.nodes.issuperset, items)) > len(items)
