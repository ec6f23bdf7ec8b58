"""Holds the sentences that depend on the style in which a protocol is written: declared, or as a class."""

from typing import NamedTuple

_SMALLEST = "`ringcast check` shows the smallest network on which this happens"
SENT_BACK = (
    "Node {0} sent it back to {1}, from which it came, and {1} did the same. Pass it on to every neighbour except "
    "`sender`. A broadcast with `self.all` also reaches the sender"
)
"""The remedy for a class's message storm in a network without cycles."""


class Wording(NamedTuple):
    """What errors, warnings and the checker's report say to the author of a protocol. Braces mark values to fill in."""

    # Remedies
    storm: str
    standstill: str
    multiplying_timers: str
    rename: str
    declare_promises: str
    untraced: str
    # Problems
    unknown_timer: str
    no_timers: str
    endless_instant: str
    # Names for the state of a node. An empty `foreign_state` keeps the name of the variable or function that was used.
    state: str
    foreign_state: str
    # The limits of the exhaustive search
    postponed: str
    round: str
    watched: str
    corruption: str


DECLARED = Wording(
    storm=f"Pass each message on only once, and not back through the slot j that it came from. {_SMALLEST}",
    standstill="Give net.after a delay above 0, or a condition that ends the repetition",
    multiplying_timers="Let a timer's rule set at most one new timer, or repeat a rule with every={rule: period}",
    rename='Give the protocol its own name, such as "my-{name}"',
    declare_promises="declare that: ",
    untraced=(
        ", such as in batches or in copies that a command has forged. Ringcast follows messages with the field and the "
        'shape "publication". The total bytes include one payload for each message of that shape, and no other payloads.'
    ),
    unknown_timer="unknown timer",
    no_timers="the protocol has no periodic timers",
    endless_instant="nodes send messages to themselves",
    state="its declared state",
    foreign_state="",
    postponed="If a rule calls net.after with a delay, the resulting messages are sent later and are not interleaved.",
    round=(
        "Timers of layers that handle subscriptions or publications count towards a round only if no other layer has "
        "timers."
    ),
    watched=(
        "delivered, or until its deadline if a rule calls net.after. After the deadline, the search waits only for "
        "net.after messages that have the number in a field named publication, for up to {seconds} s in all."
    ),
    corruption="",
)

IN_CLASS = Wording(
    storm=(
        "Pass each message on only once: create `self.seen = set()` in `start`. If `p.id` is in that set, neither "
        f"deliver nor send; otherwise add it. Do not answer a message with the same message. {_SMALLEST}"
    ),
    standstill="Give self.after a time above 0, or a condition that ends the repetition",
    multiplying_timers=(
        "Let a timer's function set at most one new timer. self.every repeats by itself, so call it once, as in `start`"
    ),
    rename='Rename the class, or write name = "my-{name}" in it',
    declare_promises="write this in the class: promises = ",
    untraced=". Send the publication itself, in an argument whose annotation names Publication.",
    unknown_timer=(
        "{title} has no periodic timer of this name. The timers of self.every and self.after have no names, and cannot "
        "be set"
    ),
    no_timers="the class sets no timers",
    endless_instant="timers without a delay start each other",
    state="the attributes of self",
    foreign_state="the object",
    postponed="A timer of self.after or self.every fires after its ordinary delay, so its messages are not interleaved.",
    round=(
        "Timers of self.every count towards a round only up to {seconds:g} s, and only if the class does not use its "
        "neighbours. Timers of self.after never count."
    ),
    watched=(
        "delivered, or until its deadline if a timer is pending. After the deadline, the search waits only for timers of "
        "self.after that have it as their first publication, for up to {seconds} s in all."
    ),
    corruption=" Each corruption of a node calls its method corrupt once.",
)
