"""Warns if a written end has made the traffic start before the protocol or a rival is ready."""

from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.documents.written import written
from engine.run.setup.settled import timed_runs
from engine.run.setup.setup import Setup
from engine.scenario.automatic.traffic import latest_start_s


def of_short_run(made: Setup) -> list[RunWarning]:
    """Return a warning if the automatic start had to come earlier than the end of the start-up."""
    scenario, workload = made.scenario, made.scenario.workload
    if workload is None or written(workload, "start_s") is not None:
        return []
    start_s = workload.start_s
    # This spares most runs a second survey of their network.
    if start_s < latest_start_s(scenario):
        return []
    own_s, *of_rivals_s = (run.ready_s for run in timed_runs(scenario, made.first_network))
    if start_s >= (ready_s := max([own_s, *of_rivals_s])):
        return []
    whose = "" if ready_s == own_s else " of a compared run"
    path, end_s = "duration_s", scenario.duration_s
    if workload.end_s is not None and workload.end_s < end_s:
        path, end_s = "workload.end_s", workload.end_s
    return WarningKind.WARMUP.of(
        f"The start-up{whose} can take {ready_s:,g} s, but the traffic starts at {start_s:,g} s, because it must end at "
        f"{end_s:,g} s. The metrics may describe the start-up. Raise {titled(path)}, or leave it out",
        subject="short-run",
    )
