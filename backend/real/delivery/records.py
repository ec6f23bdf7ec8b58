"""Defines the records that nodes exchange as the payloads of a protocol's publications.

A record is a MessagePack array. Any change to a record needs a new `MESSAGE_VERSION`.
"""

import re
from typing import Annotated, TypeAlias

from msgspec import Meta, Struct, msgpack

EVERYBODY = 0
"""The channel of requests and receipts, to which all nodes subscribe."""
ORIGIN_BITS = 16
"""The version of a retained message is a time in milliseconds, followed by this many bits of its publisher's origin."""
LAST_TIME = (1 << 46) - 1

Number = Annotated[int, Meta(ge=0, lt=1 << 62)]
Origin = Annotated[int, Meta(ge=0, lt=1 << 32)]
"""A random number that identifies a node from its start to its end."""
Seconds = Annotated[float, Meta(ge=0, le=1e12)]
Name = Annotated[str, Meta(max_length=256)]
Version = Annotated[int, Meta(ge=0, lt=(LAST_TIME + 1) << ORIGIN_BITS)]


class Whole(Struct, array_like=True):
    """A message before it is cut into parts. `version` is 0 unless the message is retained."""

    topic: str
    payload: bytes
    sender: str
    qos: Annotated[int, Meta(ge=0, le=1)]
    version: Version
    is_repetition: bool
    properties: bytes
    # Both durations refer to the time at which the message was cut into parts.
    lifetime_s: Seconds | None
    age_s: Seconds = 0  # of a retained message; the integer 0 takes one byte, whereas a float takes nine
    replaces: Version = 0  # the retained message that the publisher knew, which has won if `version` is 0


class Plain(Struct, tag=0, array_like=True):
    """A part with QoS 0."""

    origin: Origin
    data: bytes


class Part(Struct, tag=1, array_like=True):
    """Part `number` of a stream whose parts are stored from `first` on. Without data, it announces the latest number.

    `ages_s` are the ages of the parts 0, `first - 1` (or 0, if `first` is 0) and `number`. Only an announcement
    names its `sender`. If it `wants_answer`, subscribers send a request even if they lack nothing.
    """

    origin: Origin
    first: Number
    number: Number
    data: bytes | None
    ages_s: tuple[Seconds, Seconds, Seconds]
    confirmed: Number  # the lowest position that a reachable session has confirmed
    sender: Name = ""
    wants_answer: bool = False
    is_last: bool = False  # the publisher is stopping


class Ask(Struct, tag=2, array_like=True):
    """A request to `origin` for the parts from `first` on whose byte in `lacks` is 1."""

    origin: Origin
    channel: Number
    asker: Origin
    since_s: Seconds  # the start of the subscription, on the stream's clock
    first: Number
    lacks: bytes
    latest_s: Seconds  # the time of the latest record that has arrived, on the stream's clock
    is_progressing: bool
    taken: Number  # follows the last part that the asker has taken and not skipped
    gap_end: Number  # the asker has missed the parts before it, and their retained messages
    session: Name  # empty unless the asker is a bridge
    is_resumed: bool


class Skip(Struct, tag=3, array_like=True):
    """Tells `asker` that the parts before `number` are not meant for it."""

    origin: Origin
    asker: Origin
    number: Number
    gap_end: Number  # as in the request that this record answers


class Receipt(Struct, tag=4, array_like=True):
    """A session's subscriptions, and its position in some streams as (origin, channel, number of the next part)."""

    origin: Origin
    session: Name
    is_resumed: bool
    channels: list[Number]
    positions: list[tuple[Origin, Number, Number]]
    is_fresh: bool  # the node's broker had no session when the node started


Record: TypeAlias = Plain | Part | Ask | Skip | Receipt
decode_record = msgpack.Decoder(Record).decode
decode_whole = msgpack.Decoder(Whole).decode

_ARRAY, _UNSIGNED, _BINARY = (
    rb"[\x90-\x9f]",
    rb"(?:[\x00-\x7f]|\xcc.|\xcd..|\xce.{4}|\xcf.{8})",
    rb"[\xc4-\xc6]",
)
has_application_data = re.compile(
    _ARRAY + rb"(?:\x00|\x01" + 3 * _UNSIGNED + _BINARY + rb")", re.DOTALL
).match
"""Matches an encoded `Plain`, or a `Part` with data, as opposed to a record that only controls a stream.

A relay asks this for every message, so the pattern reads the first bytes instead of decoding the record.
"""
