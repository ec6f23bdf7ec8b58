"""Lists the messages in flight in a paused track, page by page. Each moment is listed once for all viewers."""

from collections import Counter
from collections.abc import Collection
from weakref import WeakKeyDictionary

from backend.errors import Refusal
from backend.live.playback.state_machine import State
from backend.live.tracks.track import Track
from engine.run.code import words
from engine.run.code.types import InFlight, MessageInFlight
from engine.run.interactive.in_flight import Flight, flights
from engine.run.run import Progress, Run

PAGE = 50
MOST_COPIES = 20_000
"""The most message copies that are listed. The process's other sessions wait while the copies are listed and filtered."""

_latest: WeakKeyDictionary[Run, tuple[tuple[float, Progress], list[Flight]]] = WeakKeyDictionary()


def page(track: Track, names: Collection[str], node: str | None, held: bool, offset: int) -> InFlight:
    """Return one page of the messages in flight. Call this in the session's task.

    The filters are the message `names` (empty means all), the sending or receiving `node`, and `held` for only those
    that a command has delayed. The page is empty while the run advances. Raises Refusal if there are too many messages.
    """
    run = track.run
    in_flight = [] if track.shared.playback.state in (State.PLAYING, State.STEPPING) else _flights(run)
    if node is not None:
        node_index = run.network.index(node) if node in run.network else None
        in_flight = [
            flight for flight in in_flight if node_index in (flight.copy.sender, flight.copy.receiver)
        ]
    matching = [
        flight for flight in in_flight if (not names or flight.name in names) and (flight.is_held or not held)
    ]
    # An offset beyond the end is moved back to the start of the last page.
    offset = min(offset, max(0, len(matching) - 1) // PAGE * PAGE)
    return {
        "t": run.now,
        "shared_medium": run.scenario.radio.shares_medium,
        "counts": Counter(flight.name for flight in in_flight),
        "held": sum(flight.is_held for flight in in_flight),
        "matching": len(matching),
        "offset": offset,
        "messages": [_row(run, flight) for flight in matching[offset : offset + PAGE]],
    }


def _flights(run: Run) -> list[Flight]:
    """Return all messages in flight, cached for the run's current moment. Raises Refusal if there are too many."""
    moment = run.now, run.progress
    if run not in _latest or _latest[run][0] != moment:
        # Asking for one more than the limit reveals whether the limit is exceeded.
        _latest[run] = moment, flights(run, MOST_COPIES + 1)
    in_flight = _latest[run][1]
    if len(in_flight) > MOST_COPIES:
        problem = (
            f"more than {MOST_COPIES:,} messages are in flight, too many to list; pause at another moment"
        )
        raise Refusal(
            409, "session", run.now, f"a moment with at most {MOST_COPIES:,} messages in flight", problem
        )
    return in_flight


def _row(run: Run, flight: Flight) -> MessageInFlight:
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
