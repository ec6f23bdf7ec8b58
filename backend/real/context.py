"""What all parts of a node share: a clock, random numbers, counters and warnings."""

import asyncio
import logging
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable
from random import Random, SystemRandom
from typing import Any, TypeVar

log = logging.getLogger("ringcast.node")
K = TypeVar("K")
V = TypeVar("V")

REPEAT_WARNING_S = 600.0
MOST_WARNINGS = 32
"""Different warnings of one kind within `REPEAT_WARNING_S`, so that strangers cannot fill the log."""


class Context:
    """The surroundings of one node. Tests pass a loop with virtual time, and seeded random numbers."""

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
        """Count an incident, and log the text unless it was logged recently."""
        self.counters[counter] += count
        texts = self._warned[counter]
        if text in texts or len(texts) > MOST_WARNINGS:
            return
        texts.add(text)
        if len(texts) > MOST_WARNINGS:
            text = f'further warnings of the kind "{counter}" are suppressed for up to {REPEAT_WARNING_S / 60:g} minutes'
        log.warning("%s", text)


def printable(text: str) -> str:
    """The text with escapes in place of control characters, which could command a terminal."""
    return text if text.isprintable() else "".join(c if _is_harmless(c) else repr(c)[1:-1] for c in text)


def _is_harmless(c: str) -> bool:
    """Python does not count other spaces than U+0020 as printable, nor the joiners of Persian and of emoji."""
    return c.isprintable() or c in "\u200c\u200d" or unicodedata.category(c) == "Zs"


def put_bounded(table: dict[K, V], key: K, value: V, most: int) -> None:
    """Store the value as the newest entry, and remove the oldest entry if the table then has more than `most`."""
    table.pop(key, None)
    table[key] = value
    if len(table) > most:
        del table[next(iter(table))]
