"""Implements the Trickle timer of RFC 6206, section 4.2. MPL stops it after a number of intervals (RFC 7731, 5.4).

A timer divides time into intervals that double from Imin to Imax. At a random time t in the second half of each interval
its node transmits, unless it has heard k neighbours say the same in this interval. An inconsistency resets it to Imin.

A timer is a row of four numbers. It sends its node the messages `Fire` and `Expire`, whose field `timer` tells the timers
of a node apart. Such a message cannot be cancelled, so it carries the number of its interval and is ignored if it is stale.
"""

from typing import Annotated, NamedTuple

from engine.core.declare import NONE, Column, Int, Message, Net

STEP, HEARD, EXPIRED, INTERVAL = range(4)
"""The entries of a timer. STEP is 0 if the timer is stopped, 1 while I = Imin, and 1 more after each doubling. HEARD is
the counter c, EXPIRED is MPL's counter e, and INTERVAL numbers the intervals."""
LARGEST = (1 << 16) - 1
MOST_DOUBLINGS = 30


class Fire(NamedTuple):
    """A timer message for the time t of an interval, at which the node may transmit."""

    timer: Annotated[int, Int("timer", NONE, 0)]
    interval: Annotated[int, Int("interval", 0, LARGEST)]


class Expire(NamedTuple):
    """A timer message for the end of an interval."""

    timer: Annotated[int, Int("timer", NONE, 0)]
    interval: Annotated[int, Int("interval", 0, LARGEST)]


TIMER_MESSAGES = (
    Message(Fire, "fire", "local", "A Trickle timer lets its node transmit, unless it is suppressed."),
    Message(Expire, "expire", "local", "An interval of a Trickle timer ends."),
)


def reset_timer(net: Net, v: int, timer: Column[int], name: int, imin_s: float) -> None:
    """Reset a Trickle timer to its shortest interval `imin_s`, unless it is already there (RFC 6206, rules 1 and 6).

    `timer` holds the timer's state, and `name` identifies it among the timers of node v.
    """
    timer[EXPIRED] = 0
    if timer[STEP] != 1:
        timer[STEP] = 1
        begin_interval(net, v, timer, name, imin_s)


def begin_interval(net: Net, v: int, timer: Column[int], name: int, length_s: float) -> None:
    """Start an interval: clear the counter, and choose the time t in the interval's second half (rule 2)."""
    timer[HEARD] = 0
    timer[INTERVAL] = (timer[INTERVAL] + 1) & LARGEST
    net.after(v, length_s * (1.0 + net.uniform(v)) / 2.0, Fire(name, timer[INTERVAL]))
    net.after(v, length_s, Expire(name, timer[INTERVAL]))


def hear_consistent(timer: Column[int]) -> None:
    """Count a consistent transmission that the node has heard (rule 3)."""
    timer[HEARD] = min(timer[HEARD] + 1, LARGEST)


def may_transmit(timer: Column[int], m: Fire, k: int) -> bool:
    """Whether the node transmits now: the `Fire` is current, and it has heard fewer than k consistent messages (rule 4).

    A redundancy constant k of 0 stands for infinity, which never suppresses a transmission.
    """
    return timer[STEP] > 0 and timer[INTERVAL] == m.interval and (k == 0 or timer[HEARD] < k)


def end_interval(
    net: Net, v: int, timer: Column[int], m: Expire, imin_s: float, imax_s: float, expirations: int
) -> None:
    """Handle the end of a Trickle interval: start the next with twice the length, up to `imax_s` (RFC 6206, rule 5).

    The timer stops after `expirations` intervals. A message m from an earlier interval is ignored.
    """
    if timer[STEP] == 0 or timer[INTERVAL] != m.interval:
        return
    if timer[EXPIRED] + 1 >= expirations:
        timer[STEP] = 0
        return
    timer[EXPIRED] += 1
    # This is the length of the interval that has ended. STEP is 1 in the shortest interval, and 0 if the timer is stopped.
    length_s = imin_s * (1 << min(timer[STEP] - 1, MOST_DOUBLINGS))
    if length_s < imax_s:
        timer[STEP] = min(timer[STEP], MOST_DOUBLINGS) + 1
    begin_interval(net, v, timer, m.timer, max(imin_s, min(2.0 * length_s, imax_s)))
