"""What the scheduling commands of a run have done so far, for its warnings and its outlook."""

from dataclasses import dataclass, field


@dataclass
class Interventions:
    """`without_effect`: the commands, by index, that found no message. `reordered_s`: when a command last made a message
    arrive out of order. `late_s`: when a delayed message last arrived. `timers_s`: when the last timer that was set fires.
    """

    without_effect: list[int] = field(default_factory=list)
    reordered_s: float | None = None
    late_s: float = 0.0
    timers_s: float = 0.0
