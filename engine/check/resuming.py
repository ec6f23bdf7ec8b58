"""Compares a run that is resumed from snapshots with the uninterrupted run.

Rewinding and the delivery ratio rely on snapshots, so a protocol must keep all its state where a snapshot saves it.
"""

from collections.abc import Callable
from itertools import zip_longest
from math import ceil

from engine.check.failure import Failure, Kind
from engine.check.guard import Guard, NotLocal, TimeStands
from engine.check.play import most_events
from engine.core.contents import arguments_of
from engine.core.errors import ScenarioError
from engine.core.trace import DELIVER, SEND, Record
from engine.core.value_text import text_of
from engine.documents.wording import called
from engine.run.run import Run
from engine.scenario.scenario import Settled

MOST_SNAPSHOTS = 6
IN_FLIGHT_S = 1 / 256  # so soon after an event, its messages are still in flight
ADVICE = (
    "Rewinding and the delivery ratio continue from such snapshots. Keep all state in the node's own variables, "
    "and not in a cache, in __slots__ of the protocol's class or in a library. Do not rely on id(), on `is` "
    "between copies, or on the order of a set that Ringcast does not sort."
)


def difference(scenario: Settled, check_time: Callable[[], None] | None = None) -> Failure | None:
    """Return the first difference that snapshots make in a scenario which is known to run to its end, or None.

    The scenario alone determines the times of the snapshots, so a counterexample need not store them.
    Raises PluginError if a node cannot be saved.
    """

    def started(saved: bytes | None = None) -> Run:
        run = Run(scenario, trace="all", drawn=False, judged=False, saved=saved)
        Guard(run.simulation.interpreted().sim, check_time)
        return run

    times, end_s = _snapshot_times(scenario), scenario.duration_s
    whole, resumed = started(), started()
    whole.advance(times[0])
    resumed.advance(times[0])
    for t, until_s in zip(times, [*times[1:], end_s], strict=True):
        saved, events_before = resumed.kept(), whole.events
        whole.drain()
        whole.advance(until_s)
        try:
            resumed = started(saved)
            # Only the uninterrupted run is known to have no message storm.
            resumed.advance(until_s, whole.events - events_before + most_events(len(whole.network.ids)))
            clause = _compared(whole, resumed)
        except (ScenarioError, NotLocal, TimeStands) as error:
            clause = f"it stops with an error ({str(error).removesuffix('.') or 'time stands still'})"
        if clause:
            text = (
                f"after a snapshot at {t:g} s, the resumed run differs from the uninterrupted run: {clause}"
            )
            return Failure(Kind.DIVERGES, text, t, end_s)
    return None


def _snapshot_times(scenario: Settled) -> list[float]:
    """Return the middle of the run, and moments just after a few evenly chosen events."""
    end_s = scenario.duration_s
    moments = sorted({event.t + IN_FLIGHT_S for event in scenario.events if event.t + IN_FLIGHT_S < end_s})
    return sorted({end_s / 2, *moments[:: ceil(len(moments) / (MOST_SNAPSHOTS - 1)) or 1]})


def _compared(whole: Run, resumed: Run) -> str:
    """Return a clause on what the resumed run has done differently since the snapshot, or "" if the runs agree."""
    if resumed.digest != whole.digest:
        for expected, found in zip_longest(
            _actions(whole), _actions(resumed), fillvalue="nothing more happens"
        ):
            if expected != found:
                return f"{found}, whereas without the snapshot {expected}"
        return "it has another digest"
    counted, recounted = (
        whole.simulation.interpreted().sim.own_counters,
        resumed.simulation.interpreted().sim.own_counters,
    )
    # Comparing the texts makes NaN equal to itself.
    names = (
        name
        for name in sorted({*counted, *recounted})
        if repr(counted.get(name)) != repr(recounted.get(name))
    )
    return next((f"its metric {name.partition('.')[2]} has another value" for name in names), "")


def _actions(run: Run) -> list[str]:
    """Return a clause for each message and delivery that the run has not reported yet."""
    names = run.network.names

    def clause(record: Record) -> str:
        if record[0] == DELIVER:
            _, t, _, v, _, number = record
            return f"{called(names[v])} delivers publication {number} at {t:.9g} s"
        _, t, _, _, v, to, kind, m = record
        values = ", ".join(text_of(x, 40) for x in arguments_of(m, names.__getitem__).values())
        receiver = f" to {called(names[to])}" if to >= 0 else ""
        return f"{called(names[v])} sends {run.protocol.messages[kind].name}({values}){receiver} at {t:.9g} s"

    return [clause(record) for record in run.drain() if record[0] in (SEND, DELIVER)]
