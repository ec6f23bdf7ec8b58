"""Warns about frames that the radio has dropped because they were too long."""

from engine.core.medium.meter import TRAFFIC_ROWS
from engine.core.trace import TOO_LONG
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.radios.lora import LONGEST_BYTES
from engine.run.simulation.simulation import Simulation


def long_frame_warnings(simulation: Simulation) -> list[RunWarning]:
    """Return a warning for each kind of message that did not fit into a frame, with the largest size that it had."""
    if not simulation.sim.dropped[TOO_LONG]:
        return []
    longest = map(max, simulation.sim.meter().traffic[TRAFFIC_ROWS:])
    found = []
    for message, size in zip(simulation.spec.messages, longest, strict=True):
        if size:
            found += WarningKind.LONG_FRAMES.of(
                f"The radio dropped {message.name} frames of up to {size:,} bytes, because a frame may have at most "
                f"{LONGEST_BYTES}. They count as messages, but not as transmissions. "
                f"Shorten the message, or lower the radio's {titled('payload_bytes')} or {titled('field_bytes')}",
                case=message.name,
            )
    return found
