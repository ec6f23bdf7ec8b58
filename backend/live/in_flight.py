"""Lists the messages in flight in a paused track, page by page. Each moment is listed once for all viewers."""

from collections import Counter
from collections.abc import Collection
from typing import Any
from weakref import WeakKeyDictionary

from backend.errors import Refusal
from backend.live.state_machine import State
from backend.live.track import Track
from engine.run.code import words
from engine.run.in_flight import Flight, flights
from engine.run.run import Progress, Run

PAGE = 50
MOST_COPIES = 20_000
"""The most message copies that are listed. The process's other sessions wait while the copies are listed and filtered."""

_latest: WeakKeyDictionary[Run, tuple[tuple[float, Progress], list[Flight]]] = WeakKeyDictionary()


def page(track: Track, names: Collection[str], node: str | None, held: bool, offset: int) -> dict[str, Any]:
    """Return one page of the messages in flight, as the fields of `InFlight`. Call this in the session's task.

    The filters are the message `names` (empty means all), the sending or receiving `node`, and `held` for only those
    that a command has delayed. The page is empty while the run advances. Raises Refusal if there are too many messages.
    """
    run = track.run
    found = [] if track.shared.playback.state in (State.PLAYING, State.STEPPING) else _flights(run)
    if node is not None:
        v = run.network.index(node) if node in run.network else None
        found = [one for one in found if v in (one.copy.sender, one.copy.receiver)]
    matching = [one for one in found if (not names or one.name in names) and (one.is_held or not held)]
    offset = min(offset, max(0, len(matching) - 1) // PAGE * PAGE)
    return {
        "t": run.now,
        "shared_medium": run.scenario.radio.shares_medium,
        "counts": Counter(one.name for one in found),
        "held": sum(one.is_held for one in found),
        "matching": len(matching),
        "offset": offset,
        "messages": [_row(run, one) for one in matching[offset : offset + PAGE]],
    }


def _flights(run: Run) -> list[Flight]:
    """Return all messages in flight, cached for the run's current moment. Raises Refusal if there are too many."""
    moment = run.now, run.progress
    if run not in _latest or _latest[run][0] != moment:
        _latest[run] = moment, flights(run, MOST_COPIES + 1)
    found = _latest[run][1]
    if len(found) > MOST_COPIES:
        problem = (
            f"more than {MOST_COPIES:,} messages are in flight, too many to list; pause at another moment"
        )
        raise Refusal(
            409, "session", run.now, f"a moment with at most {MOST_COPIES:,} messages in flight", problem
        )
    return found


def _row(run: Run, flight: Flight) -> dict[str, Any]:
    """Describe one message in flight as plain data for the list."""
    copy, ids = flight.copy, run.network.ids
    return {
        "seq": copy.seq,
        "sender": ids[copy.sender],
        "receiver": ids[copy.receiver],
        "message": words.message(run.simulation, copy.sender, copy.message),
        "due": copy.due,
        "held": flight.is_held,
        "nth": flight.nth,
    }
