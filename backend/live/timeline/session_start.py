"""Describes how a session begins, apart from its scenario. The same data is stored while the session is parked."""

from dataclasses import dataclass, field, fields
from typing import Any

from pydantic import TypeAdapter

from backend.live.timeline.history import Curves
from backend.live.timeline.stored_branches import StoredBranches
from backend.live.wire.classroom import Led
from engine.run.run import Run
from engine.scenario.scenario import Scenario


@dataclass
class ExpectedDigest:
    """The digest that a share link or a row of a sweep promises for time t, and whether the run had it there."""

    digest: str
    t: float
    verified: bool | None = None

    def is_due(self, run: Run, until: float, planned: int) -> bool:
        """Whether advancing the run to `until` passes the time t of this digest, so that the digests must be compared.

        They are compared only once, and only if no command was added to the scenario, which would change the digest.

        `planned`: how many events the scenario had at first.
        """
        unchanged = self.verified is None and len(run.scenario.events) == planned
        return unchanged and run.now <= self.t <= until


@dataclass
class Moment:
    """A moment that somebody shared, perhaps with a question about it. The run is shown from the earlier time `from_s`."""

    t: float
    from_s: float
    question: str = ""


@dataclass
class TrackNumbers:
    """The k of `ID.k` for each compared run, and the highest k so far. A number is never reused for another run."""

    compared: list[int] = field(default_factory=list)
    highest: int = 0


@dataclass
class Start:
    """The initial settings and the restored state with which a session begins.

    `goal`: a virtual time to replay to first. `play`: run on from there as soon as somebody watches.
    `hurry`: simulate the start-up faster; a session that returns from disk does not.
    `final_digest`: becomes the `expected_digest` once the run is built, and its duration is known.
    `moment`: what the session is about. `first_command`: how many events the scenario had before the owner gave
    commands; None: all of them. `led`: the session to which the owner has moved. `plugins`: by protocol name, the hash of
    each plug-in that its runs were simulated with. `automatic`: the automatic values of its runs, with which another
    engine version repeats them. `unknown`: stored fields that this version does not know, but keeps.
    """

    note: str | None = None
    goal: float | None = None
    play: bool = False
    speed: float = 1.0
    hurry: bool = False
    expected_digest: ExpectedDigest | None = None
    final_digest: str | None = None
    moment: Moment | None = None
    first_command: int | None = None
    led: Led | None = None
    curves: Curves = field(default_factory=Curves)
    branches: StoredBranches = field(default_factory=StoredBranches)
    tracks: TrackNumbers = field(default_factory=TrackNumbers)
    plugins: dict[str, str] = field(default_factory=dict)
    automatic: dict[str, Any] | None = None
    unknown: dict[str, Any] = field(default_factory=dict)


PLAIN_START = TypeAdapter(Start)
"""Converts a `Start` to plain data and back."""


def usual_speed(scenario: Scenario) -> float:
    """Return the speed of a new session, at which the hops of a slow radio follow each other within seconds."""
    return max(1.0, scenario.radio.hop_scale / 5)


def to_stored(start: Start) -> dict[str, Any]:
    """Convert a `Start` to plain data for `Parked.extra`."""
    left_out = {"unknown", "hurry", "final_digest"}
    return {**start.unknown, **PLAIN_START.dump_python(start, mode="json", exclude=left_out)}


def from_stored(stored: dict[str, Any]) -> Start:
    """Rebuild a `Start` from the data that `to_stored` returned, and keep unknown fields in `unknown`."""
    known = {start_field.name for start_field in fields(Start)} - {"unknown"}
    unknown = {name: value for name, value in stored.items() if name not in known}
    return PLAIN_START.validate_python({**stored, "unknown": unknown})
