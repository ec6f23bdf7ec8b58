"""What the scheduling commands of a run have done so far, for its warnings and its outlook."""

from dataclasses import dataclass, field


@dataclass
class Interventions:
    """`without_effect`: the commands, by index, that found no message. `released_s`: when a rescheduled message last
    arrived. `reordered_s`: when such a message last arrived out of order; None: never.
    """

    without_effect: list[int] = field(default_factory=list)
    released_s: float = 0.0
    reordered_s: float | None = None
