"""Warns if the time to heal from a run's last fault is likely to be misread.

That is so if the time is not final, or if the fault came before an earlier recovery or relapse was over. Repairs and the
commands of fault storms and traces are meant to come early, so they cause no warning of an overlap.
"""

from typing import get_args

from engine.commands.registry import COMMANDS
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.run.records.recoveries import Recovery
from engine.run.state import RunState

_REPAIRS = [get_args(x.model_fields["do"].annotation)[0] for x in COMMANDS if x.effect == "repair"]


def of_healing(run: RunState) -> list[RunWarning]:
    """Return the warnings about the recovery from the last fault. A run without a healing time has none."""
    fault, _, is_cut_off = run.healing
    if is_cut_off or fault.kind != "fault" or not fault.is_judged(run.protocol):
        return []
    return [
        *WarningKind.HEALING_OVERLAPS.of(_overlap(run, fault)),
        *WarningKind.HEALING_NOT_FINAL.of(_not_final(run, fault)),
    ]


def is_written(fault: Recovery) -> bool:
    """Return whether an event of the scenario opened the episode, and not a step of a fault storm, burst or trace."""
    return fault.command is not None and fault.command >= 0


def is_repair(fault: Recovery) -> bool:
    """Return whether all faults of the episode are repairs."""
    return 0 < fault.faults == sum(fault.caused_by.get(do, 0) for do in _REPAIRS)


def _until_last_written(run: RunState) -> list[Recovery]:
    """Return the episodes until the last fault, or none if that fault is generated or a repair, which may come early.

    The end of a loss burst is a generated repair. It belongs to the burst, so it is skipped.
    """
    episodes = run.recoveries.of_faults
    while len(episodes) > 1 and is_repair(episodes[-1]) and not is_written(episodes[-1]):
        episodes.pop()
    return episodes if is_written(episodes[-1]) and not is_repair(episodes[-1]) else []


def _overlap(run: RunState, fault: Recovery) -> str:
    """Describe the recovery or relapse that the fault interrupted."""
    episodes = _until_last_written(run)
    if not episodes or (earlier_s := episodes[-1].overlaps_s) is None:
        return ""
    earlier = next((episode for episode in episodes if episode.t == earlier_s), None)
    if not earlier_s:
        when = "before the start-up had ended"
    elif earlier is None:
        when = f"during the relapse that began at {earlier_s:g} s"
    elif earlier.end is None:
        when = f"before the network had recovered from the fault at {earlier_s:g} s"
    elif episodes[-1].began_correct:  # so the errors that follow may all belong to the earlier fault
        when = f"before the recovery from the fault at {earlier_s:g} s was final"
    else:
        return ""
    if episodes[-1].t == fault.t:
        counts = "counts only from that fault"
    elif episodes[-1].t < fault.t:
        counts = f"counts only from the end of a burst or another repair at {fault.t:g} s"
    elif all(x.end == x.t for x in run.recoveries.of_faults if x.t >= episodes[-1].t):
        return ""  # that fault was harmless
    else:
        counts = f"counts from {fault.t:g} s"
    return (
        f"The fault at {episodes[-1].t:g} s came {when}, and the time to heal {counts}. "
        "To measure that fault alone, let it happen later."
    )


def _not_final(run: RunState, fault: Recovery) -> str:
    """Describe a recovery that seems complete, although the run ends too soon to be sure."""
    last = run.recoveries.last_fault
    if fault.end is None or run.is_final(last):
        return ""
    return (
        f"The healing time of {fault.end - fault.t:.3g} s is not final, because the run ends {run.now - last.t:.3g} s "
        f"after its last fault at {last.t:g} s, whose effects may not have shown yet. Simulate for longer."
    )
