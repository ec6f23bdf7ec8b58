"""Tells the web UI whether a run's protocol promises to recover, and whether it has fallen back on flooding."""

from backend.live.wire.status import Flooded, Outlook
from engine.run._interactive.hunt import hunt_of
from engine.run._measure.outlook import damage, outlook
from engine.run.run import Run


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
