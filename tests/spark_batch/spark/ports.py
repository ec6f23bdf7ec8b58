"""Asks a port of a Spark process that a test has started whether it demands a secret."""

import socket
import struct

RPC_REQUEST = 3


def demands_secret(port: int) -> bool:
    """Send a request without authenticating, and return whether Spark's answer asks for authentication."""
    body = bytes(16)
    # A frame of Spark's transport protocol: its length, the type of message, the request's id, and the body.
    frame = struct.pack(">qbqi", 21 + len(body), RPC_REQUEST, 1, len(body)) + body
    with socket.create_connection(("127.0.0.1", port), 60) as connection, connection.makefile("rb") as answer:
        connection.sendall(frame)
        (length,) = struct.unpack(">q", answer.read(8))
        return b"Expected SaslMessage" in answer.read(length - 8)
