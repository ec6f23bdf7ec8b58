"""Defines the layout and the encryption of a frame.

    version (1) | sender (4) | boot (8) | counter (8) | ChaCha20-Poly1305(body), which authenticates the header too

A node draws its boot number when it starts. The frame's key is derived from the shared key, the sender and the boot
number, and the counter is the nonce, so no nonce is used twice although nodes store nothing. At a million frames per
second, the counter lasts for 500,000 years. The body is MessagePack.
"""

from enum import IntEnum
from hashlib import blake2b
from struct import Struct
from typing import TypeAlias

from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from msgspec import Raw, msgpack

VERSION = 1
HEADER = Struct("!BIQQ")
OVERHEAD = HEADER.size + 16
ROOM = 1280 - 48 - OVERHEAD - 20
"""Bytes for the items of a frame: the smallest MTU of IPv6, less the headers of IPv6, UDP, the frame and the body."""
KEY_BYTES = 32


class What(IntEnum):
    """The purpose of a frame. BUSY is an ACK that also asks the sender to slow down."""

    BROADCAST = 0
    UNICAST = 1
    ACK = 2
    BUSY = 3
    CHALLENGE = 4
    REPLY = 5


Body: TypeAlias = tuple[What, int, int, list[Raw]]
"""The purpose, the receiver (-1 in a broadcast), the number of a unicast or challenge, and the items."""
encode = msgpack.Encoder().encode
decode_body = msgpack.Decoder(Body).decode


class Cipher:
    """Seals and opens the frames that one node sends between a start and its end."""

    def __init__(self, key: bytes, sender: int, boot: int) -> None:
        self.sender, self.boot = sender, boot
        derived_key = blake2b(HEADER.pack(VERSION, sender, boot, 0), key=key, digest_size=KEY_BYTES).digest()
        self._aead = ChaCha20Poly1305(derived_key)

    def seal(self, counter: int, body: bytes) -> bytes:
        """Return the encrypted frame with this body. Each counter may be used only once."""
        header = HEADER.pack(VERSION, self.sender, self.boot, counter)
        # The nonce is the header's last 12 bytes, which end in the counter. The whole header is authenticated.
        return header + self._aead.encrypt(header[-12:], body, header)

    def open(self, frame: bytes) -> bytes:
        """Return the decrypted body of a frame. Raises InvalidTag."""
        header = frame[: HEADER.size]
        # The nonce is the header's last 12 bytes, as in `seal`.
        return self._aead.decrypt(header[-12:], frame[HEADER.size :], header)
