"""Limits for the messages of a protocol in ordinary Python, whose words can encode values of any size and shape."""

from collections.abc import Callable
from typing import Annotated, Any

from msgspec import Meta, Raw, msgpack

from engine.core.declare import NONE
from engine.plain.held import values_in
from engine.plain.values import NodeId, Publication

MOST_WORDS, MOST_BYTES = 16_384, 60_000
"""Of one message, which must fit into a datagram."""
DEEPEST = 16
"""Containers within each other."""
_Word = Annotated[int, Meta(ge=-(1 << 62), le=(1 << 63) - 1)]
_Words = Annotated[tuple[_Word, ...], Meta(max_length=MOST_WORDS)]


def is_too_long(values: list[Any]) -> bool:
    """Whether the fields of a message, of which the last has its words, exceed a limit."""
    return len(values[-1]) > MOST_WORDS or len(msgpack.encode(values)) > MOST_BYTES


def decoder(message: Any, channels: int, ids: int) -> Callable[[Raw], Any]:
    """Reads a message of this type. It raises DecodeError or ValueError unless a correct node could have sent it."""
    sequence: Any = tuple
    decode = msgpack.Decoder(sequence[(*[_Word] * (len(message._fields) - 1), _Words)]).decode

    def checked(data: Raw) -> Any:
        m = message._make(decode(data))
        try:
            arguments = m.arguments(str)
        except Exception as error:  # the words may be anything
            raise ValueError("its words do not have the declared types") from error
        for value, depth in values_in(arguments.values()):
            if depth > DEEPEST:
                raise ValueError(f"its containers are nested more than {DEEPEST} deep")
            is_publication = isinstance(value, Publication)
            if is_publication and not 0 <= value.channel < channels:
                raise ValueError("a publication has an unknown channel")
            node = value.publisher if is_publication else value
            if isinstance(node, NodeId) and not NONE < node < ids:
                raise ValueError("no node can have this id")
        if not m.is_well_formed():  # last, because it sorts sets, whose cost grows with their depth
            raise ValueError("its words are not those of its values")
        return m

    return checked
