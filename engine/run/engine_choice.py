"""Whether the compiled engine pays for a run: that depends on the run's length, and on where the machine code is.

The engine has no clock, so it compares estimated numbers of events. An estimate counts only what timers send, and is
therefore rather too low. `backend.cli.switching` measures the time, and corrects the choice during the run.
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

WORTH_LOADING = 200_000
EVENTS_NEEDED: dict[Place, int] = {"loaded": 20_000, "cached": WORTH_LOADING, "missing": 5_000_000}
"""The interpreted engine simulates about so many events while the compiled engine gets ready."""

_loaded: set["Code"] = set()
_interpreted: Counter["Code"] = Counter()
"""The events of the long runs that this process has interpreted for lack of code."""


class Code(NamedTuple):
    """The machine code for a protocol and a kind of radio. `digest`: of a plug-in's source."""

    protocol: str
    digest: str
    shares_medium: bool

    @classmethod
    def of(cls, spec: ProtocolSpec, radio: Radio) -> "Code":
        """The code that a run needs."""
        return cls(spec.name, spec.origin.digest if spec.origin else "", radio.shares_medium)

    def place(self) -> Place:
        """Where the code is. "cached" is only a hint, because the exact answer needs numba."""
        return "loaded" if self in _loaded else "cached" if self._notes() else "missing"

    def pays(self, events: float) -> bool:
        """Whether the compiled engine finishes sooner. A series of runs counts as a whole."""
        if self not in _loaded and events <= WORTH_LOADING:
            return False  # without a look at the disk
        return events + _interpreted[self] > EVENTS_NEEDED[self.place()]

    def note_interpreted(self, events: float) -> None:
        """A run of this length is interpreted."""
        if events > WORTH_LOADING:
            _interpreted[self] += int(events)

    def note_loaded(self, folder: Path) -> None:
        """The code has been loaded from this folder of the cache, or compiled into it."""
        if self not in _loaded:
            _loaded.add(self)
            _interpreted.pop(self, None)
            with suppress(OSError):
                (folder / self._note_name()).touch()

    def note_missing(self) -> None:
        """The code has to be compiled, whatever the hint says: its sources have changed, or it is damaged."""
        _loaded.discard(self)
        for note in self._notes():
            with suppress(OSError):
                note.unlink()

    def _notes(self) -> list[Path]:
        from engine.compiled.location import home  # the standalone HTML file does not have it

        with suppress(OSError):
            return list(home().glob(f"*/{self._note_name()}"))
        return []

    def _note_name(self) -> str:
        key = ascii((*self, ENGINE_VERSION, sys.version))
        return f"{blake2b(key.encode(), digest_size=8).hexdigest()}.ready"
