"""Builds the parts of the `run` message that explain a run: its recovery, outlook, flooding and hidden fault."""

from backend.live.wire.status import Flooded, Hunt, Outlook, Recovery
from engine.run.interactive.hunt import hunt_of
from engine.run.measure.misses import has_misses, misses_of, recent_misses, subscription_misses_of
from engine.run.measure.outlook import damage, outlook
from engine.run.measure.recovery_reading import origin_of, reading_of
from engine.run.measure.repair_steps import steps_of
from engine.run.records.recoveries import rounds
from engine.run.run import Run


def recovery(run: Run, present: Run | None = None) -> Recovery:
    """Return the latest episode, how long each layer took to recover in it, its causes, and the reading for the views.

    `present` is the session's latest state, if `run` shows its past. It decides whether a fault is still hidden.
    """
    last, origin, reading = run.recoveries.last, origin_of(run, run.recoveries.last), reading_of(run)
    seconds, current_hunt = last.seconds(), hunt_of(present or run)
    is_hidden = current_hunt is not None and current_hunt.is_hidden(run)
    # Errors are the normal state of a mobile network, so only a fault makes their steps worth telling.
    only_moves = run.simulation.movement is not None and run.recoveries.last_fault.kind == "start"
    has_steps = not (is_hidden or only_moves or reading["phase"] == "unjudged")
    return Recovery(
        t=last.t,
        caused_by=last.caused_by,
        seconds=seconds,
        rounds=[rounds(s, run.round_s) for s in seconds],
        relapsed_s=last.relapsed_s,
        unsettled_s=origin.unsettled_s or None,
        cause=origin.cause,
        more=origin.more,
        reading=reading,
        steps=steps_of(run) if has_steps else None,
        misses=misses_of(run),
        recent_misses=recent_misses(run),
        has_misses=has_misses(run) or None,
        subscription_misses=subscription_misses_of(run),
    )


def hunt(run: Run) -> Hunt | None:
    """Return the status of the hunt for a hidden fault, or None if no fault was hidden."""
    current_hunt = hunt_of(run)
    if current_hunt is None:
        return None
    guesses = [list(where) for where in current_hunt.guesses]
    return Hunt(
        t=current_hunt.plant.t,
        state=current_hunt.state,
        guesses=len(guesses),
        latest=guesses[-1] if guesses else [],
        close=current_hunt.is_close,
    )


def outlook_of(run: Run, present: Run) -> Outlook | None:
    """Return whether the protocol promises to recover from the faults so far, or None if no layer has a correctness check.

    `run` is the run shown, and `present` is the session's latest state. While users are still guessing a hidden fault
    there, the reason and the damage are left out, because they would reveal the fault's kind.
    """
    if not run.layers:
        return None
    state, reason = outlook(run)
    if (hunt := hunt_of(present)) is not None and hunt.state == "open":
        return Outlook(state=state, reason="", damage=[])
    return Outlook(state=state, reason=reason, damage=damage(run))


def flooded(run: Run) -> Flooded | None:
    """Return the latest publication's number and the reason if the protocol fell back on flooding for it, or else None."""
    counts = run.counts
    # A message type that is used only for flooding declares the reason in `fallback`. Consider the types sent so far.
    reason_by_type = {m.type: m.fallback for m in run.protocol.messages if m.fallback and counts[m.name]}
    if not reason_by_type or not run.publications:
        return None
    latest = run.publications[-1]
    # This fills in `latest.sends`, each entry of which ends with the message.
    run.simulation.list_sends([latest])
    reason = next((reason_by_type[type(m)] for *_, m in latest.sends if type(m) in reason_by_type), None)
    return None if reason is None else Flooded(publication=latest.number, reason=reason)
