"""Defines the layout and the encryption of a frame, and reads and writes the shared key.

    version (1) | sender (4) | boot (8) | counter (8) | ChaCha20-Poly1305(body), which authenticates the header too

A node draws its boot number when it starts. The frame's key is derived from the shared key, the sender and the boot
number, and the counter is the nonce, so no nonce is used twice although nodes store nothing. At a million frames per
second, the counter lasts for 500,000 years. The body is MessagePack.
"""

import os
import secrets
from enum import IntEnum
from hashlib import blake2b
from struct import Struct
from typing import TypeAlias

from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from msgspec import Raw, msgpack

from engine.core.errors import ScenarioError

VERSION = 1
HEADER = Struct("!BIQQ")
OVERHEAD = HEADER.size + 16
ROOM = 1280 - 48 - OVERHEAD - 20
"""Bytes for the items of a frame: the smallest MTU of IPv6, less the headers of IPv6, UDP, the frame and the body."""
KEY_BYTES = 32
LOOPBACK_KEY = bytes(KEY_BYTES)
"""The key of nodes without a key file, which may use only loopback."""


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


def write_key(path: str | os.PathLike[str]) -> None:
    """Create a file with a new key, which only its owner can read. Raises ScenarioError and OSError."""
    try:
        handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        problem = "the file exists, and a key is never overwritten"
        raise ScenarioError("key file", os.fspath(path), "the name of a new file", problem) from None
    with open(handle, "w", encoding="ascii") as file:
        file.write(secrets.token_hex(KEY_BYTES) + "\n")


def read_key(path: str | os.PathLike[str]) -> bytes:
    """Return the key from a file that `write_key` has created. Raises ScenarioError."""
    allowed = "a file that `ringcast key FILE` has created"
    if not isinstance(path, str | os.PathLike):
        raise ScenarioError("key file", repr(path), allowed, "not the name of a file")
    try:
        with open(path, encoding="utf-8-sig", errors="replace") as file:
            text = file.read(1_000)
    except (OSError, ValueError) as error:
        problem = getattr(error, "strerror", None) or "not the name of a file"
        raise ScenarioError("key file", os.fspath(path), allowed, problem) from None
    try:
        key = bytes.fromhex(text)
    except ValueError:
        key = b""
    # The loopback key consists of zeros and is no secret, so a key file must not hold it.
    if len(key) != KEY_BYTES or key == LOOPBACK_KEY:
        raise ScenarioError("key file", os.fspath(path), allowed, "the file holds no key")
    return key
