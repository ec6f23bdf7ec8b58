"""Limits and validates the messages of a protocol in ordinary Python, whose words can encode values of any size."""

from collections.abc import Callable
from typing import Annotated, Any

from msgspec import Meta, Raw, msgpack

MOST_WORDS, MOST_BYTES = 16_384, 60_000
"""The limits of one message, which must fit into a datagram."""
_Word = Annotated[int, Meta(ge=-(1 << 62), le=(1 << 63) - 1)]
_Words = Annotated[tuple[_Word, ...], Meta(max_length=MOST_WORDS)]


def is_too_long(values: list[Any]) -> bool:
    """Return whether the fields of a message, of which the last holds its words, exceed a limit."""
    return len(values[-1]) > MOST_WORDS or len(msgpack.encode(values)) > MOST_BYTES


def decoder(message: Any, channels: int, ids: int) -> Callable[[Raw], Any]:
    """Return a decoder for this type of message. It raises DecodeError or ValueError for what no correct node sends."""
    # The decoder's type is a tuple with a word for each field, and a tuple of words for the last field. This alias
    # hides from mypy that the type is built at run time.
    sequence: Any = tuple
    decode = msgpack.Decoder(sequence[(*[_Word] * (len(message._fields) - 1), _Words)]).decode

    def checked(data: Raw) -> Any:
        m = message._make(decode(data))
        m.check_received(channels, ids)
        return m

    return checked
