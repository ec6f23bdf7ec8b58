"""Lets a caller say whether and how missing machine code is compiled. This module does not import numba."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Literal

from engine.core.errors import Interruption

Permission = Literal["granted", "background", "refused"]
"""`background` compiles without the cache's lock, so that no other process waits for a process of low priority."""

PERMISSION: ContextVar[Permission] = ContextVar("permission", default="granted")


class NotCompiled(Interruption):
    """The cache lacks some machine code, and compiling is refused."""


@contextmanager
def compiling_is(permission: Permission) -> Iterator[None]:
    """Set the permission for this thread within the block."""
    token = PERMISSION.set(permission)
    try:
        yield
    finally:
        PERMISSION.reset(token)
