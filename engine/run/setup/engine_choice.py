"""Estimates whether the compiled engine finishes a run sooner, from the run's length and the cache state of the code.

The engine has no clock, so it compares estimated numbers of events. An estimate counts only what timers send, and is
therefore rather too low. `backend.headless.switching` measures the time, and corrects the choice during the run.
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

WORTH_LOADING = 200_000
EVENTS_NEEDED: dict[Place, int] = {"loaded": 20_000, "cached": WORTH_LOADING, "missing": 5_000_000}
"""The interpreted engine simulates about so many events while the compiled engine gets ready."""

_loaded: set["Code"] = set()
_interpreted: Counter["Code"] = Counter()
"""The events of the long runs that this process has interpreted for lack of code."""


class Code(NamedTuple):
    """Identifies the machine code for a protocol and a kind of radio. `digest` is the hash of a plug-in's source."""

    protocol: str
    digest: str
    shares_medium: bool

    @classmethod
    def of(cls, spec: ProtocolSpec, radio: Radio) -> "Code":
        """Return the identifier of the machine code that simulates this protocol with this radio."""
        return cls(spec.name, spec.origin.digest if spec.origin else "", radio.shares_medium)

    def place(self) -> Place:
        """Return the cache state of the code. "cached" is only a hint, because the exact answer needs numba."""
        return "loaded" if self in _loaded else "cached" if self._notes() else "missing"

    def pays(self, events: float) -> bool:
        """Return whether the compiled engine finishes this many events sooner. Earlier long interpreted runs count too."""
        if self not in _loaded and events <= WORTH_LOADING:
            return False  # without a look at the disk
        return events + _interpreted[self] > EVENTS_NEEDED[self.place()]

    def note_interpreted(self, events: float) -> None:
        """Record that a run of this many events is interpreted, so that a series of such runs can justify compiling."""
        if events > WORTH_LOADING:
            _interpreted[self] += int(events)

    def note_loaded(self, folder: Path) -> None:
        """Record that the code was loaded from, or compiled into, this cache folder, and leave a marker file there."""
        if self not in _loaded:
            _loaded.add(self)
            _interpreted.pop(self, None)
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
