"""Warns if the time to heal from a run's last fault is likely to be misread."""

from engine.core._warning_kinds import RunWarning, WarningKind
from engine.documents.wording import plural
from engine.run._records.recoveries import Recovery
from engine.run.state import RunState


def of_healing(run: RunState) -> list[RunWarning]:
    """Return the warnings about the recovery from the last fault. A run without a fault has none."""
    fault = run.recoveries.last_fault
    if fault.kind != "fault" or not fault.is_judged(run.protocol):
        return []
    return [
        *WarningKind.HEALING_OVERLAPS.of(_overlap(run, fault)),
        *WarningKind.HEALING_NOT_FINAL.of(_not_final(run, fault)),
        *WarningKind.HARMLESS_FAULT.of(_harmless(run, fault)),
        *WarningKind.RELAPSE.of(_relapses(run, fault)),
    ]


def _is_written(fault: Recovery) -> bool:
    """Return whether an event of the scenario opened the episode, and not a step of a fault storm, burst or trace."""
    return fault.command is not None and fault.command >= 0


def _is_repair(run: RunState, fault: Recovery) -> bool:
    return fault.command is not None and run.event(fault.command)[1].effect == "repair"


def _overlap(run: RunState, fault: Recovery) -> str:
    """Describe the errors that were still there at the fault. Repairs and generated commands are meant to come early."""
    # The end of a loss burst is a generated repair, and belongs to the burst.
    episodes = reversed(run.recoveries.of_faults)
    hit = next((x for x in episodes if _is_written(x) or not _is_repair(run, x)), fault)
    if hit.overlaps_s is None or not _is_written(hit) or _is_repair(run, hit):
        return ""
    earlier = f"the errors that began at {hit.overlaps_s:g} s" if hit.overlaps_s else "its start-up"
    return (
        f"The fault at {hit.t:g} s hit the network before it had recovered from {earlier}, and the time to heal counts "
        f"only from {fault.t:g} s. To measure that fault alone, let it happen when the network is correct."
    )


def _not_final(run: RunState, fault: Recovery) -> str:
    """Describe a recovery that seems complete, although the run ends too soon to be sure."""
    if fault.end is None or run._is_final(fault):
        return ""
    return (
        f"The recovery time of {fault.end - fault.t:.3g} s is not final, because the run ends {run.now - fault.t:.3g} s "
        f"after its last fault at {fault.t:g} s, whose effects may not have shown yet. Simulate for longer."
    )


def _harmless(run: RunState, fault: Recovery) -> str:
    """Describe a last fault that caused no error, and whose time of 0 s has replaced the time of an earlier fault."""
    if fault.end != fault.t or not run._is_final(fault):
        return ""
    episodes = run.recoveries.of_faults
    k = max((k for k, episode in enumerate(episodes) if episode.end != episode.t), default=0)
    harmful = episodes[k]
    # The end of a loss burst, or a repair, belongs to the fault before it.
    written = [x for x in episodes[k + 1 :] if _is_written(x) and not _is_repair(run, x)]
    if harmful.kind != "fault" or harmful.end is None or not written:
        return ""
    return (
        f"The time to heal is 0 s, because the last fault at {written[-1].t:g} s caused no error. "
        f"The recovery from the fault at {harmful.t:g} s took {harmful.end - harmful.t:.3g} s."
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
