"""Estimates whether the compiled engine finishes a run sooner, from the run's length and the cache state of the code.

The engine has no clock, so it compares estimated numbers of events. `ringcast.headless.switching` measures the time, and
corrects the choice during a run and in a loop of runs.
"""

import sys
from collections import Counter
from contextlib import suppress
from hashlib import blake2b
from pathlib import Path
from typing import Literal, NamedTuple

from engine import ENGINE_VERSION
from engine.core.declare import ProtocolSpec
from engine.radios.radio import Radio

Place = Literal["loaded", "cached", "missing"]
"""The cache state of a protocol's machine code: in this process, on the disk, or not compiled yet."""

EVENTS_NEEDED: dict[Place, int] = {"loaded": 4_000, "cached": 100_000, "missing": 5_000_000}
"""The interpreted engine simulates about so many events while the compiled engine gets ready."""
MOST_CODES = 100
"""A long-lived process may see any number of edited protocols, so it counts the events of only so many."""

_loaded: set[Code] = set()
_interpreted: Counter[Code] = Counter()
"""The events that this process has interpreted for lack of code, since it last looked for that code in the cache."""


class Events(NamedTuple):
    """Two estimates of the events of a run: what its timers send, and that plus a flood for each publication."""

    least: float
    most: float


class Code(NamedTuple):
    """Identifies the machine code for a protocol and a kind of radio. `digest` is the hash of a plug-in's source."""

    protocol: str
    digest: str
    shares_medium: bool

    @classmethod
    def of(cls, spec: ProtocolSpec, radio: Radio) -> Code:
        """Return the identifier of the machine code that simulates this protocol with this radio."""
        return cls(spec.name, spec.origin.digest if spec.origin else "", radio.shares_medium)

    def place(self) -> Place:
        """Return the cache state of the code. "cached" is only a hint, because the exact answer needs numba."""
        return "loaded" if self in _loaded else "cached" if self._notes() else "missing"

    def pays(self, events: Events) -> bool:
        """Return whether the compiled engine finishes a run of these events sooner.

        Loading is quick, so the high estimate and the earlier interpreted runs justify it. Compiling is slow, so only
        the low estimate of this run does.
        """
        if events.most <= EVENTS_NEEDED["loaded"]:
            return False
        if self in _loaded:
            return True
        if events.most + _interpreted[self] <= EVENTS_NEEDED["cached"]:
            return False  # without a look at the disk
        _interpreted.pop(self, None)
        return events.least > EVENTS_NEEDED["missing"] or self.place() == "cached"

    def note_interpreted(self, events: Events) -> None:
        """Record that a run is interpreted, so that a series of short runs can justify loading the code."""
        if len(_interpreted) >= MOST_CODES:
            _interpreted.clear()
        if events.most > EVENTS_NEEDED["loaded"]:
            _interpreted[self] += int(events.most)

    def note_loaded(self, folder: Path) -> None:
        """Record that the code was loaded from, or compiled into, this cache folder, and leave a marker file there."""
        if self not in _loaded:
            _loaded.add(self)
            with suppress(OSError):
                (folder / self._note_name()).touch()

    def note_missing(self) -> None:
        """Record that the code must be compiled again because it is outdated or damaged, and delete its marker files."""
        _loaded.discard(self)
        for note in self._notes():
            with suppress(OSError):
                note.unlink()

    def _notes(self) -> list[Path]:
        """Return the marker files that say that this code is in the cache."""
        from engine.compiled.location import home  # the standalone HTML file does not have it

        with suppress(OSError):
            return list(home().glob(f"*/{self._note_name()}"))
        return []

    def _note_name(self) -> str:
        """Return the name of the marker file for this code, engine version and Python version."""
        key = ascii((*self, ENGINE_VERSION, sys.version))
        return f"{blake2b(key.encode(), digest_size=8).hexdigest()}.ready"
