"""Decides when a node sends: a change at once, and unchanged state at growing intervals.

This is an option of the tree and of all layers above it. With it, periods can be short without much control overhead. A
memory fault delays a repetition by no more than the longest pause.
"""

from engine.core.declare import NONE, Column, Int, Param

LONGEST = 64  # pause, in periods
CHECKSUMS = (1 << 31) - 1
REPEAT = Param(
    "repeat",
    0,
    "Longest pause",
    "Changes are sent at once, and repeated after 1, 2, 4, … periods, up to this number. 0: every period.",
    0,
    LONGEST,
    "periods",
)
SENT = Int("checksum of what was sent", 0, CHECKSUMS, needs="repeat")
QUIET = Int("periods since something new", NONE, 2 * LONGEST, needs="repeat")


def mixed(checksum: int, x: int) -> int:
    """Return the checksum after the number x has been mixed into it."""
    return (checksum * 1_000_003 + x) % CHECKSUMS


def is_time(sent: Column[int], quiet: Column[int], checksum: int, longest: int) -> bool:
    """Count a period, and return whether to send now: the state has changed, or a repetition is due (see `is_due`).

    `checksum` identifies the current state, `sent[0]` the state last sent, and `quiet[0]` counts periods since the change.
    """
    if checksum != sent[0]:
        sent[0], quiet[0] = checksum, NONE
    return is_due(quiet, 0, longest)


def is_due(quiet: Column[int], i: int, longest: int) -> bool:
    """Count a period in `quiet[i]`, and return whether to send in this period.

    The caller sets `quiet[i]` to NONE after a change. The change is sent at once, again after 1, 2, 4, … periods, and
    then every `longest` periods.
    """
    longest = max(1, longest)
    periods = quiet[i] + 1
    # The counter wraps around, so that it stays within its declared range.
    if periods > 2 * longest:
        periods = longest + 1
    quiet[i] = periods
    if periods < longest:
        # This is true for 0 and for powers of two.
        return periods & (periods - 1) == 0
    return periods % longest == 0
