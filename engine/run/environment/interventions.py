"""Records the effects of a run's scheduling commands and its ignored requests, for its warnings and its outlook."""

from dataclasses import dataclass, field


@dataclass
class Interventions:
    """The effects of the commands that deliver, delay or drop single messages, and the count of ignored requests.

    without_effect: the indices of the commands that found no message.
    released_s: when a rescheduled message last arrived.
    reordered_s: when a rescheduled message last arrived out of order, or None if none has.
    layer_reordered_s: like `reordered_s`, but only the order among the messages of one layer counts.
    moved: for each command that found its message, the time, and the sequence number and receiver of the copy.
    ignored_requests: how many commands asked a failed node to publish, subscribe, unsubscribe or leave.
    timers: by node id and timer number, when a timer that a command has set is due.
    lost_s: when a command last dropped a message or changed a loss rate, or None if none has.
    corrupted_messages: how many messages in flight were corrupted.
    """

    without_effect: list[int] = field(default_factory=list)
    released_s: float = 0.0
    reordered_s: float | None = None
    layer_reordered_s: float | None = None
    moved: list[tuple[float, int, int]] = field(default_factory=list)
    ignored_requests: int = 0
    timers: dict[str, dict[str, float]] = field(default_factory=dict)
    lost_s: float | None = None
    corrupted_messages: int = 0
