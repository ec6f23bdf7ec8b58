"""Warns if the time to heal from a run's last fault is likely to be misread."""

from typing import get_args

from engine.commands.registry import COMMANDS
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.documents.wording import plural
from engine.run.records.recoveries import Recovery
from engine.run.state import RunState

_REPAIRS = [get_args(x.model_fields["do"].annotation)[0] for x in COMMANDS if x.effect == "repair"]


def of_healing(run: RunState) -> list[RunWarning]:
    """Return the warnings about the recovery from the last fault. A run without a fault has none."""
    fault = run.recoveries.last_fault
    if fault.kind != "fault" or not fault.is_judged(run.protocol):
        return []
    return [
        *WarningKind.HEALING_OVERLAPS.of(_overlap(run, fault)),
        *WarningKind.HEALING_NOT_FINAL.of(_not_final(run, fault)),
        *WarningKind.HARMLESS_FAULT.of(_harmless(run, fault) or _chance_alone(run, fault)),
        *WarningKind.RELAPSE.of(_relapses(run, fault)),
    ]


def _is_written(fault: Recovery) -> bool:
    """Return whether an event of the scenario opened the episode, and not a step of a fault storm, burst or trace."""
    return fault.command is not None and fault.command >= 0


def _is_repair(fault: Recovery) -> bool:
    """Return whether all faults of the episode are repairs."""
    return 0 < fault.faults == sum(fault.caused_by.get(do, 0) for do in _REPAIRS)


def _until_last_written(run: RunState) -> list[Recovery]:
    """Return the episodes until the last fault, or none if that fault is generated or a repair, which may come early.

    The end of a loss burst is a generated repair. It belongs to the burst, so it is skipped.
    """
    episodes = run.recoveries.of_faults
    while len(episodes) > 1 and _is_repair(episodes[-1]) and not _is_written(episodes[-1]):
        episodes.pop()
    return episodes if _is_written(episodes[-1]) and not _is_repair(episodes[-1]) else []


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
    start = (
        "that fault" if fault is episodes[-1] else f"the end of a burst or another repair at {fault.t:g} s"
    )
    return (
        f"The fault at {episodes[-1].t:g} s came {when}, and the time to heal counts only from {start}. "
        "To measure that fault alone, let it happen later."
    )


def _not_final(run: RunState, fault: Recovery) -> str:
    """Describe a recovery that seems complete, although the run ends too soon to be sure."""
    if fault.end is None or run.is_final(fault):
        return ""
    return (
        f"The recovery time of {fault.end - fault.t:.3g} s is not final, because the run ends {run.now - fault.t:.3g} s "
        f"after its last fault at {fault.t:g} s, whose effects may not have shown yet. Simulate for longer."
    )


def _harmless(run: RunState, fault: Recovery) -> str:
    """Describe a last fault that caused no error, and whose time of 0 s has replaced the time of an earlier fault."""
    if fault.end != fault.t or not run.is_final(fault):
        return ""
    episodes = run.recoveries.of_faults
    k = max((k for k, episode in enumerate(episodes) if episode.end != episode.t), default=0)
    harmful = episodes[k]
    # The end of a loss burst, or a repair, belongs to the fault before it.
    written = [x for x in episodes[k + 1 :] if _is_written(x) and not _is_repair(x)]
    if harmful.kind != "fault" or harmful.end is None or not written:
        return ""
    return (
        f"The time to heal is 0 s, because the last fault at {written[-1].t:g} s caused no error. "
        f"The recovery from the fault at {harmful.t:g} s took {harmful.end - harmful.t:.3g} s."
    )


def _chance_alone(run: RunState, fault: Recovery) -> str:
    """Describe a last fault whose errors may all be chance, and whose time has replaced the time of an earlier fault."""
    episodes = _until_last_written(run)
    if len(episodes) < 2 or not (fault.by_chance and episodes[-1].began_correct):
        return ""
    earlier, last = episodes[-2:]
    if earlier.kind != "fault" or earlier.end is None or last.overlaps_s is not None:
        return ""
    if "go" in last.caused_by:  # the movement is that command's own effect
        return ""
    return (
        f"The time to heal counts from {fault.t:g} s, although the fault at {last.t:g} s caused no error at once, and "
        f"chance may have caused all later errors. The recovery from the fault at {earlier.t:g} s took "
        f"{earlier.end - earlier.t:.3g} s."
    )


def _relapses(run: RunState, fault: Recovery) -> str:
    """Describe the relapses since the fault."""
    relapses = run.recoveries.relapses
    if not (found := relapses.after(fault.t)):
        return ""
    wrong_s = sum((run.now if x.end is None else x.end) - x.t for x in found)
    are_more = relapses.left_out and len(found) == len(relapses.all)
    return (
        f"After the fault at {fault.t:g} s, random losses or mobile nodes made recovered layers wrong again, for "
        f"{'at least ' if are_more else ''}{wrong_s:,.1f} s in {plural(len(found), 'relapse')}. "
        "A relapse does not change a recovery time that is final."
    )
