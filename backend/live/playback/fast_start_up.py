"""Speeds up the start-up of a new run, until shortly before there is something to see.

The start-up lasts until all layers have been correct once, but the wait for that is limited. Subscriptions and the
changes of a trace never end the hurry, and neither do publications of the workload while the start-up lasts. Every other
command does, because its author wants to see it. Nobody has asked to wait for an automatic start of the traffic, so the
hurry lasts until the first publication then. Only the pace changes, so the digest stays the same.

If the run or a compared run has a slow radio, all waits and speeds are stretched, and the start-up includes its warm-up.
"""

from collections.abc import Sequence

from engine.commands.change_links import ChangeLinks
from engine.commands.publish import Publish
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.documents.written import written
from engine.run.measure.link_measurement import measured_at, required_quality
from engine.run.run import Run
from engine.run.setup.setup import Setup
from engine.scenario.automatic.start_up import start_up_s

SETTLE_S = 60.0
"""The longest wait for correct layers on the ideal radio, in virtual seconds."""
AFTER_MEASURING_S = 30.0
"""Nodes that first measure their links get this much time after the measurement.

On a shared medium the wait ends then, because collisions often keep the layers from being correct at the same time.
"""
AHEAD_S = 30.0
"""The run hurries on to a command that is due within this time after the longest wait, times the radio's time scale."""
LEAD_S = 0.5
"""The usual speed returns this long before that command."""
SPEEDS = ((0.0, 10.0), (10.0, 25.0), (30.0, 50.0), (80.0, 100.0))
"""Pairs of a virtual time and the speed from then on. The beginning stays visible, and 180 s take under 4 s."""
_SLOW_RADIO_SPEED, _WARMUP_WALL_S = 1_000.0, 3.0
"""The least speed on a slow radio, and the longest wall time that its warm-up should take."""


def _on_slow_radios(*runs: Run) -> list[Run]:
    return [run for run in runs if run.scenario.radio.time_scale > 1]


def _awaits_automatic_start(run: Run) -> bool:
    """Return whether nothing has been published yet, and Ringcast has chosen when the traffic starts."""
    workload = run.scenario.workload
    is_automatic = workload is not None and written(workload, "start_s") is None
    return bool(workload and workload.publishers) and is_automatic and not run.publications


def hurrying_speed(run: Run, compared: Sequence[Run] = ()) -> float:
    """Return the speed, in virtual seconds per second, at which the run hurries at its current time."""
    if slow := _on_slow_radios(run, *compared):
        return max(_SLOW_RADIO_SPEED, *(x.scenario.warmup_s / _WARMUP_WALL_S for x in slow))
    if required_quality(run) > 0 and run.now < measured_at(run):
        return SPEEDS[-1][1]  # there is little to see before the nodes use their links
    return max(speed for since, speed in SPEEDS if since <= run.now)


class Hurry:
    """Decides up to which virtual time a run hurries through its start-up."""

    def __init__(self) -> None:
        self._has_started = False
        self._start_ups_s: dict[Setup, float] = {}

    def _start_up_s(self, run: Run) -> float:
        """Return the end of the run's warm-up, or else an estimate. That surveys the network, so it is made once."""
        if run.scenario.warmup_s:
            return run.scenario.warmup_s
        if run.setup not in self._start_ups_s:
            self._start_ups_s[run.setup] = start_up_s(run.scenario, run.setup.first_network, run.protocol)
        return self._start_ups_s[run.setup]

    def limit(self, run: Run, compared: Sequence[Run] = ()) -> float | None:
        """Return the virtual time up to which the run may be fast-forwarded before this is called again.

        Return None once the normal speed should apply: the protocol's start-up is over and no command is due soon, or a
        command that the user wants to see is due within LEAD_S.
        """
        # The start-up ends when the links are measured and the layers are correct, and at the latest at `deadline`.
        measurement_end = measured_at(run)
        deadline = measurement_end + AFTER_MEASURING_S
        if not run.scenario.radio.shares_medium:
            deadline = max(SETTLE_S, deadline)
        earliest, scale = measurement_end, 1
        if slow := _on_slow_radios(run, *compared):
            deadline = max(map(self._start_up_s, slow))
            earliest = max(x.scenario.warmup_s for x in slow) or earliest
            scale = max(x.scenario.radio.time_scale for x in slow)
        # While nodes move, the layers may never be correct. `run.since` has None for each layer that is incorrect.
        is_correct = run.scenario.mobility.moves or (run.now > 0 and None not in run.since)
        self._has_started |= run.now >= (earliest if is_correct else deadline)
        next_command_t = run.schedule.due
        # If no command is due soon, only the start-up decides.
        if next_command_t is None or (
            next_command_t > deadline + AHEAD_S * scale and not _awaits_automatic_start(run)
        ):
            return None if self._has_started else deadline
        index, command = run.schedule.peek()
        # A negative index marks a command of the generated workload. The cases below do not end the fast-forward.
        is_early_traffic = isinstance(command, Publish) and index < 0 and not self._has_started
        if (
            next_command_t == 0
            or is_early_traffic
            or isinstance(command, Subscribe | Unsubscribe | ChangeLinks)
        ):
            return next_command_t
        return next_command_t - LEAD_S if run.now < next_command_t - LEAD_S else None
