"""Creates and reads the key that the nodes of a network share."""

import os
import secrets

from backend.real.frames import KEY_BYTES
from backend.settings import NODE_KEY, default_data
from engine.core.errors import ScenarioError
from engine.documents.private_files import private_folder, stored_secret


def _new_key() -> bytes:
    """Return the content of a new key file."""
    return f"{secrets.token_hex(KEY_BYTES)}\n".encode()


def own_key() -> bytes:
    """Return the key of this user's nodes without a key file. The first node creates it. Raises ScenarioError.

    Its place ignores RINGCAST_DATA, which differs between the servers of one user.
    """
    file = default_data() / NODE_KEY
    try:
        private_folder(file.parent)
        stored_secret(file, _new_key())
    except OSError as error:
        allowed = "--key-file FILE with the same file on all nodes; `ringcast key FILE` creates it"
        problem = f"your own key cannot be kept here ({error.strerror})"
        raise ScenarioError("key file", str(file), allowed, problem) from None
    return read_key(file)


def write_key(path: str | os.PathLike[str]) -> None:
    """Create a file with a new key, which only its owner can read. Raises ScenarioError and OSError."""
    try:
        handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        problem = "the file exists, and a key is never overwritten"
        raise ScenarioError("key file", os.fspath(path), "the name of a new file", problem) from None
    with open(handle, "wb") as file:
        file.write(_new_key())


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
    if len(key) != KEY_BYTES or not any(key):  # zeros are no secret
        raise ScenarioError("key file", os.fspath(path), allowed, "the file holds no key")
    return key
