"""Provides what all layers of a node share: a clock, random numbers, counters, warnings and bounded tables."""

import asyncio
import logging
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable
from random import Random, SystemRandom
from typing import Any

log = logging.getLogger("ringcast.node")

REPEAT_WARNING_S = 600.0
MOST_WARNINGS = 32
"""The limit for different warnings of one kind within `REPEAT_WARNING_S`, so that strangers cannot fill the log."""
ENTRY_BYTES = 200
"""The approximate memory of the Python objects around a stored payload, which counts towards limits in bytes."""


class Context:
    """The clock, timers and counters of one node. Tests pass a loop with virtual time, and seeded random numbers."""

    def __init__(self, loop: asyncio.AbstractEventLoop, random: Random | None = None) -> None:
        self._loop, self.time = loop, loop.time
        self.random = random or SystemRandom()
        self.counters: Counter[str] = Counter()
        self.stopped = False
        self._warned: defaultdict[str, set[str]] = defaultdict(set)  # the texts, by counter
        self.every(REPEAT_WARNING_S, self._warned.clear)

    def later(self, delay_s: float, action: Callable[..., object], *args: Any) -> asyncio.Handle:
        """Call `action` after this time, unless the node has stopped by then."""
        if delay_s <= 0.0:
            return self._loop.call_soon(self._call, action, args)
        return self._loop.call_later(delay_s, self._call, action, args)

    def every(self, period_s: float, action: Callable[[], object]) -> None:
        """Call `action` at the end of each period."""

        def repeat() -> None:
            self.later(period_s, repeat)
            action()

        self.later(period_s, repeat)

    def _call(self, action: Callable[..., object], args: tuple[Any, ...]) -> None:
        if not self.stopped:
            action(*args)

    def warn(self, counter: str, text: str, count: int = 1) -> None:
        """Add `count` to a counter, and log the text as a warning unless it was logged recently.

        After `MOST_WARNINGS` different texts for one counter, a last warning says that the rest are suppressed.
        """
        self.counters[counter] += count
        texts = self._warned[counter]
        if text in texts or len(texts) > MOST_WARNINGS:
            return
        texts.add(text)
        if len(texts) > MOST_WARNINGS:
            text = f'further warnings of the kind "{counter}" are suppressed for up to {REPEAT_WARNING_S / 60:g} minutes'
        log.warning("%s", text)

    def lose(self, reason: str, text: str, count: int = 1) -> None:
        """Count messages as lost, both in total and under their reason, and warn with this text."""
        self.counters["messages lost"] += count
        self.warn(f"lost: {reason}", printable(text), count)


def printable(text: str) -> str:
    """Return the text with escapes in place of control characters, which could command a terminal."""
    return text if text.isprintable() else "".join(c if _is_harmless(c) else repr(c)[1:-1] for c in text)


def _is_harmless(c: str) -> bool:
    """Python does not count other spaces than U+0020 as printable, nor the joiners of Persian and of emoji."""
    return c.isprintable() or c in "\u200c\u200d" or unicodedata.category(c) == "Zs"


def put_bounded[K, V](table: dict[K, V], key: K, value: V, most: int) -> None:
    """Store the value as the newest entry, and remove the oldest entry if the table then has more than `most`."""
    table.pop(key, None)
    table[key] = value
    if len(table) > most:
        del table[next(iter(table))]


class ByteTable[K, V]:
    """A dictionary that removes its oldest entries when their sizes exceed a number of bytes."""

    def __init__(self, most_bytes: int) -> None:
        self._entries: dict[K, tuple[V, int]] = {}
        self._free_bytes = most_bytes

    def get(self, key: K) -> V | None:
        entry = self._entries.get(key)
        return None if entry is None else entry[0]

    def values(self) -> list[V]:
        return [value for value, _ in self._entries.values()]

    def put(self, key: K, value: V, size: int) -> int:
        """Store the value as the newest entry, and return the number of old entries that were removed for it."""
        self.discard(key)
        self._entries[key] = value, size
        self._free_bytes -= size
        count = len(self._entries)
        while self._free_bytes < 0:
            self.discard(next(iter(self._entries)))
        return count - len(self._entries)

    def discard(self, key: K) -> None:
        if entry := self._entries.pop(key, None):
            self._free_bytes += entry[1]
