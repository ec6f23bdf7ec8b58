"""Tests that publications which are made while a protocol converges do not spoil later publications.

The settling time is an upper limit, and is often so long that such damage has expired by then. Without a judge, only an
experiment shows when a protocol has converged. If a publication fails d seconds after the last change, the case is
repeated with publications only from d / 2 on. If these all arrive, the protocol had converged long before, and the earlier
publications are to blame. Publications also shift the random numbers, so the experiment must succeed with many seeds.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from engine.check.case import Case
from engine.check.failure import Failure, Kind
from engine.check.generate import CHANNELS, NEED_CYCLES, Story
from engine.check.model import Model
from engine.check.networks import Dice, network, tree
from engine.check.targeted import NO_FAULTS, SHORT_S
from engine.core.declare import ProtocolSpec
from engine.core.promises import Promise

GRACE_S = 20.0  # a publication that fails sooner after a change is never called spoilt
LONGEST_S = 90.0  # of publications in a case
SEEDS = 12
ADVICE = (
    "A protocol that declares `stabilises` may lose publications while it converges, but they must not spoil later "
    "publications. Look for state that an early publication leaves behind, such as a prune or a cached failure, "
    "and correct it when the routes change."
)


def converging_cases(
    spec: ProtocolSpec, promises: Sequence[Promise], seed: int, number: int
) -> Iterator[Case]:
    """Yield the case, if any, that accompanies this random case, and publishes from the start or from a fault on."""
    is_tested = spec.stabilises and spec.layers[-1].judge is None and spec.promised.settle_s > GRACE_S
    if not is_tested or "publish" not in spec.services or number % 8 != 1:
        return
    dice, faults = Dice(seed, "converging", number), [p for p in promises if p not in NO_FAULTS]
    fault, n = dice.one(faults) if faults and number % 16 > 8 else None, dice.between(4, 6)
    # In a tree, most publications need relays.
    start = tree(dice, n)
    if fault is not None:
        start = network(dice, n, cycles=fault in NEED_CYCLES, clients=fault is Promise.CLIENT_MOVES)
    story = Story(dice, spec, start, may_divide=False)
    story.is_busy, story.filters, story.contents = False, CHANNELS[:1], CHANNELS[:1]
    for node in dice.shuffled(story.users())[:2]:
        story.request("subscribe", [node], CHANNELS[0])
    if fault is not None:
        story.t += SHORT_S
        story.step(fault)
    begin = story.t
    while story.users() and story.t < begin + min(spec.promised.settle_s, LONGEST_S):
        # Early on, each node publishes often, because the harmful moment may be short.
        story.publish(len(story.users()), gap_s=0.25 if story.t < begin + GRACE_S else 1)
    yield replace(start, events=tuple(story.events))


def spoilt(
    case: Case, failures: Sequence[Failure], has_converged: Callable[[Case, float], bool]
) -> Failure | None:
    """Return the latest of these wrong deliveries as a spoilt publication, if earlier publications have caused it.

    `has_converged(case, seconds)` says whether a case delivers all publications from so many seconds after a change on.
    """
    if (failure := max(failures, key=lambda failure: failure.t, default=None)) is None:
        return None
    assert failure.publication is not None
    change_s = max(t for t in Model(case).changes if t <= failure.t)
    middle_s = (change_s + failure.t) / 2
    failed = [e for e in case.events if e["do"] == "publish"][failure.publication - 1]
    kept = [e for e in case.events if e["t"] <= failure.t and (e["do"] != "publish" or e["t"] > middle_s)]
    events = tuple(sorted([*kept, {**failed, "t": middle_s}], key=lambda event: event["t"]))
    controls = (replace(case, seed=case.seed + k, events=events) for k in range(SEEDS))
    if not all(has_converged(control, middle_s - change_s) for control in controls):
        return None
    text = f"{failure.text}, although every publication arrives once if publishing begins at {middle_s:g} s"
    return replace(failure, kind=Kind.SPOILT, text=text)
