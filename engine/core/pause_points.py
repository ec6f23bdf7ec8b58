"""Lets the caller of a long computation pause or abandon it, however deep inside it the runs are simulated."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

CHECK: ContextVar[Callable[[], None] | None] = ContextVar("check", default=None)
"""The function that every run calls between two slices of simulation."""


@contextmanager
def checking(check: Callable[[], None] | None) -> Iterator[None]:
    """Have the runs in this context call `check` regularly. It may block, or raise a BaseException to abandon them."""
    token = CHECK.set(check)
    try:
        yield
    finally:
        CHECK.reset(token)
