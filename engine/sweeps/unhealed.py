"""Tells whether a successful run without a value of a metric is a run that never recovered from its faults."""

from collections.abc import Callable, Container
from functools import cache

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.sweeps.grid import Sweep
from engine.sweeps.lasting_faults import first_alike, is_cut_off
from engine.sweeps.metrics import declaration, needs_end_of_faults, null_is_unhealed


def unhealed_rule(
    sweep: Sweep,
    protocol_of: Callable[[int], ProtocolSpec] | None = None,
    *,
    judges_lasting_faults: bool = False,
    unjudged: Container[str] = (),
) -> Callable[[int, str], bool | None]:
    """Return a function that answers for a point and a metric, or gives None if the point's protocol is unknown here.

    A missing value means that only for a recovery time that the protocol can measure, after faults that end. The keywords
    describe stored rows: whether their engine judged faults that last, and the protocols without a healing time.
    `protocol_of` replaces the usual lookup of a point's protocol, and may raise ScenarioError.
    """
    lasts = cache(lambda point: is_cut_off(sweep, point))

    def on_axis(point: int) -> ProtocolSpec:
        stride, specs = sweep.protocol_axis
        return specs[point // stride % len(specs)]

    def means_unhealed(point: int, metric: str) -> bool | None:
        if not declaration(metric).null_is_worst:
            return False
        if needs_end_of_faults(metric) and not judges_lasting_faults and lasts(first_alike(sweep, point)):
            return False
        try:
            spec = (protocol_of or on_axis)(point)
        except ScenarioError:  # a plug-in is missing
            return None
        return spec.name not in unjudged and null_is_unhealed(metric, spec)

    return means_unhealed
