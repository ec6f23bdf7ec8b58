"""Describes one receiver's copy of a message in flight, which a scheduling command can deliver, delay or drop."""

from typing import Any, NamedTuple

from engine.core import storage
from engine.core.declare import ProtocolSpec

IN_ORDER, ACROSS_LAYERS, WITHIN_LAYER = range(3)
"""How a copy is out of order. Each value includes the values before it."""


def disorder(spec: ProtocolSpec, kind: int, other: int) -> int:
    """Classify a reordering of two message kinds on a link as WITHIN_LAYER or ACROSS_LAYERS."""
    return WITHIN_LAYER if spec.order_groups[kind] == spec.order_groups[other] else ACROSS_LAYERS


class MessageCopy(NamedTuple):
    """One receiver's copy of a message. Copies sort in order of arrival.

    It names nodes instead of slots, so it stays valid when slots are renumbered. `is_access` means that it travels between
    a client and its router. `overtaken` is the worst `disorder` with the messages that the sender had sent later, and that
    the receiver got while this copy was delayed.
    """

    due: float
    seq: int
    sender: int
    receiver: int
    kind: int
    message: Any
    is_access: bool = False
    overtaken: int = IN_ORDER

    def as_plain(self) -> list[Any]:
        """Plain data, for checkpoints."""
        return list(self._replace(message=storage.listed(self.message)))

    @classmethod
    def from_plain(cls, spec: ProtocolSpec, saved: list[Any]) -> MessageCopy:
        """The copy that `as_plain` saved."""
        copy = cls(*saved)
        fields = (tuple(x) if isinstance(x, list) else x for x in copy.message)
        return copy._replace(message=spec.message_types[copy.kind](*fields))
