"""Defines the steps in which an engine applies consecutive commands itself (see `Engine.play`), and their results."""

from typing import Any, NamedTuple

from engine.core.declare import NONE, ProtocolSpec

LOOK, AHEAD, DUE, APPLIED = range(4)
"""The actions of a step.

- `LOOK`: simulate until the step's time.
- `AHEAD`: simulate until the step's time, and then do the same as for `DUE`.
- `DUE`: record the command, give its request to its node, and simulate the rest of the present moment.
- `APPLIED`: only simulate the rest of the present moment, because the caller has applied and recorded the command.
"""


class Step(NamedTuple):
    """Something that an engine does at time t. Only the first step of a series may be `DUE` or `APPLIED`."""

    t: float
    action: int
    command: int = 0  # its index, for the trace and the digest
    is_sampled: bool = False  # whether the wrong variables are counted afterwards
    node: int = NONE  # NONE: no node gets a request
    kind: int = (
        NONE  # of the request's message, whose fields are the topic and, unless it is 0, the publication
    )
    topic: int = 0
    publication: int = 0
    depth_limit: int = NONE  # the engine stops before this step if a node is at this depth of the tree

    def request(self, spec: ProtocolSpec) -> Any:
        """Return the message that the node gets."""
        fields = (self.topic, self.publication) if self.publication else (self.topic,)
        return spec.messages[self.kind].type(*fields)


class Played(NamedTuple):
    """How many steps an engine has begun, and how many events it has simulated in the moments of their commands."""

    steps: int = 0
    events: int = 0


NO_STEPS = Played()


class Stretch(NamedTuple):
    """Consecutive samples that an engine has taken itself, and that have all found the same `wrong` variables by layer."""

    times: list[float]
    wrong: tuple[int, ...]
    sent: Any  # an array with a row for each sample: the messages so far, by kind
    lost: list[int]  # for each sample: the frames that were lost at random so far
