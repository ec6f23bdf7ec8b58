"""Reads MQTT 5 PUBLISH packets and writes their properties, without decoding the properties that only travel through.

Section numbers refer to MQTT 5.0.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.reasoncodes import ReasonCode

PAYLOAD_FORMAT, EXPIRY, CONTENT_TYPE, RESPONSE_TOPIC, CORRELATION_DATA = 1, 2, 3, 8, 9
SUBSCRIPTION_IDENTIFIER, TOPIC_ALIAS, USER_PROPERTY = 11, 35, 38
FIXED_BYTES = {PAYLOAD_FORMAT: 1, EXPIRY: 4, TOPIC_ALIAS: 2}
STRINGS = {CONTENT_TYPE: 1, RESPONSE_TOPIC: 1, CORRELATION_DATA: 1, USER_PROPERTY: 2}
"""The number of strings in a property. Each string begins with its length in two bytes."""
FORWARDED = {PAYLOAD_FORMAT, *STRINGS}
"""The properties that must reach a subscriber unaltered (section 3.3.2.3)."""
LONGEST_EXPIRY_S = (1 << 32) - 1
OVERHEAD_BYTES = 1024
"""What a queue charges for each message besides its content, so that empty messages fill the queue too."""


class Publication(NamedTuple):
    """An MQTT message. `properties` are encoded as in a packet, and `expires_s` is a time on the event loop's clock."""

    topic: str
    payload: bytes
    qos: int
    retain: bool
    properties: bytes = b""
    expires_s: float | None = None

    @property
    def cost(self) -> int:
        """The bytes that the message takes in a queue."""
        return len(self.topic) + len(self.payload) + len(self.properties) + OVERHEAD_BYTES

    @property
    def packet_bytes(self) -> int:
        """The size of the message's PUBLISH packet."""
        properties = packed_properties(self.properties, None if self.expires_s is None else 1)
        # The body has the topic's length, the topic, a packet id unless the QoS is 0, the properties and the payload.
        body = 2 + len(self.topic.encode()) + 2 * bool(self.qos) + len(properties) + len(self.payload)
        # The fixed header has one byte for the type and flags, followed by the body's length.
        return 1 + len(_write_integer(body)) + body

    def has_expired(self, now_s: float) -> bool:
        """Whether the message's expiry interval has passed."""
        return self.expires_s is not None and self.expires_s <= now_s


class Delivery(NamedTuple):
    """A message from the broker. With QoS 0, `packet_id` is 0. `identifier` names the matching subscription, or is 0."""

    message: Publication
    packet_id: int
    is_repeated: bool
    identifier: int


def read_publish(header: int, body: bytes, now_s: float) -> Delivery:
    """Decode a PUBLISH packet (section 3.3). Raises ValueError or LookupError if the packet is malformed.

    `header` is the packet's first byte, with RETAIN in bit 0, the QoS in bits 1 and 2, and DUP in bit 3. `body` has the
    topic after its two-byte length, a packet id unless the QoS is 0, the properties after their length, and the payload.
    """
    qos, topic_end = header >> 1 & 3, 2 + int.from_bytes(body[:2])
    id_end = topic_end + 2 * bool(qos)
    properties_length, properties_start = _read_integer(body, id_end)
    forwarded, expires_s, identifier = [], None, 0
    for encoded in _split_properties(body[properties_start : properties_start + properties_length]):
        # The first byte of a property says which property it is.
        if encoded[0] in FORWARDED:
            forwarded.append(encoded)
        elif encoded[0] == EXPIRY:
            expires_s = now_s + int.from_bytes(encoded[1:])
        elif encoded[0] == SUBSCRIPTION_IDENTIFIER:
            identifier = _read_integer(encoded, 1)[0]
    topic = body[2:topic_end].decode(errors="surrogateescape")  # `topic_checks` refuses invalid text
    message = Publication(
        topic,
        body[properties_start + properties_length :],
        qos,
        bool(header & 1),
        b"".join(forwarded),
        expires_s,
    )
    return Delivery(message, int.from_bytes(body[topic_end:id_end]), bool(header & 8), identifier)


def packed_properties(forwarded: bytes, expiry_s: int | None) -> bytes:
    """Return the property section of a PUBLISH packet, which begins with its length."""
    if expiry_s is not None:
        forwarded += bytes([EXPIRY]) + min(expiry_s, LONGEST_EXPIRY_S).to_bytes(4)
    return _write_integer(len(forwarded)) + forwarded


def refusal(code: int) -> str | None:
    """Return the name of a PUBACK's reason code, or None for success. Mosquitto also uses the codes of DISCONNECT."""
    if code < 0x80:
        return None
    for packet_type in PacketTypes.PUBACK, PacketTypes.DISCONNECT:
        with suppress(Exception):  # the type of the exception depends on paho's version
            return str(ReasonCode(packet_type, identifier=code))
    return f"reason code {code}"


def _split_properties(data: bytes) -> Iterator[bytes]:
    """Yield each encoded property of a PUBLISH packet, including the identifier in its first byte."""
    start = 0
    while start < len(data):
        kind, end = data[start], start + 1
        if kind == SUBSCRIPTION_IDENTIFIER:
            end = _read_integer(data, end)[1]
        elif kind in FIXED_BYTES:
            end += FIXED_BYTES[kind]
        # All other properties consist of strings, each of which begins with its length in two bytes.
        else:
            for _ in range(STRINGS[kind]):
                end += 2 + int.from_bytes(data[end : end + 2])
        yield data[start:end]
        start = end


def _read_integer(data: bytes, start: int) -> tuple[int, int]:
    """Return the Variable Byte Integer (section 1.5.5) at offset `start`, and the offset after it.

    Each byte holds seven bits, the lowest bits first, and has its top bit set if another byte follows.
    """
    value = 0
    for k in range(4):
        value |= (data[start + k] & 127) << 7 * k
        if data[start + k] < 128:
            return value, start + k + 1
    raise ValueError("an integer has more than four bytes")


def _write_integer(value: int) -> bytes:
    """Encode a Variable Byte Integer (section 1.5.5): seven bits in each byte, and the top bit if more bytes follow."""
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + _write_integer(value >> 7)
