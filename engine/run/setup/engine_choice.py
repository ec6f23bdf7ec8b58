"""Estimates whether the compiled engine finishes a run sooner, from the run's length and the cache state of the code.

The engine has no clock, so it compares estimated numbers of events. `ringcast.headless.switching` measures the time, and
corrects the choice during a run and in a loop of runs.
"""

import os
import sys
from collections import Counter
from contextlib import suppress
from hashlib import blake2b
from pathlib import Path
from typing import Literal, NamedTuple

from engine import ENGINE_VERSION
from engine.core.declare import ProtocolSpec
from engine.radios.radio import Radio

Place = Literal["loaded", "cached", "edited", "missing"]
"""The cache state of a protocol's machine code: in this process, on the disk, on the disk apart from a plug-in's edited
rules, or not compiled yet."""

EVENTS_NEEDED: dict[Place, int] = {
    "loaded": 4_000,
    "cached": 100_000,
    "edited": 750_000,
    "missing": 5_000_000,
}
"""The interpreted engine simulates about so many events while the compiled engine gets ready."""
MOST_CODES = 100
"""A long-lived process may see any number of edited protocols, so it counts the events of only so many. A folder of the
cache keeps as many marker files."""

_loaded: set[Code] = set()
_interpreted: Counter[Code] = Counter()
"""The events that this process has interpreted for lack of code, since it last looked for that code in the cache."""


class Events(NamedTuple):
    """Two estimates of the events of a run: what its timers send, and that plus a flood for each publication."""

    least: float
    most: float


class Code(NamedTuple):
    """Identifies the machine code for a protocol and a kind of radio.

    `digest` is the hash of a plug-in's source. `outline` has the names that it declares, which decide whether it shares
    its event loop with another version.
    """

    protocol: str
    digest: str
    shares_medium: bool
    outline: tuple[object, ...] = ()

    @classmethod
    def of(cls, spec: ProtocolSpec, radio: Radio) -> Code:
        """Return the identifier of the machine code that simulates this protocol with this radio."""
        if spec.origin is None:
            return cls(spec.name, "", radio.shares_medium)
        tuples = (*(layer.state for layer in spec.layers), *spec.message_types)
        outline = (
            *(getattr(x, "_fields", None) for x in tuples),
            *(p.name for p in spec.all_params()),
            *(len(layer.every) for layer in spec.layers),
        )
        return cls(spec.name, spec.origin.digest, radio.shares_medium, outline)

    @property
    def _loop(self) -> Code:
        """The identifier that all versions with the same event loop share."""
        return self._replace(protocol="", digest="") if self.outline else self

    def place(self) -> Place:
        """Return the cache state of the code. "cached" and "edited" are hints, as the exact answer needs numba."""
        if self in _loaded:
            return "loaded"
        return "cached" if self._notes() else "edited" if self.outline and self._loop._notes() else "missing"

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
        return (place := self.place()) == "cached" or events.least > EVENTS_NEEDED[place]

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
                for code in (self, self._loop):
                    (folder / code._note_name()).touch()
                for note in sorted(folder.glob("*.ready"), key=os.path.getmtime)[:-MOST_CODES]:
                    note.unlink()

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
