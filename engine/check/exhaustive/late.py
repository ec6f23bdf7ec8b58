"""The family `late`: in a settled network, any one message of any layer arrives after newer messages.

An interleaving has only a few firings of timers. Here all timers run, so a message can be overtaken by the results of
several periods. The delays stay below a round, because no protocol promises anything for longer delays.
"""

from collections.abc import Iterator, Sequence
from math import inf
from typing import NamedTuple

from engine.check.case import Case, Event
from engine.check.exhaustive.bench import Bench, Saved
from engine.check.exhaustive.job import Part, Scope
from engine.check.exhaustive.orders import LINE, TRIANGLE, X, subscribed
from engine.check.exhaustive.referee import Breakdown, Referee, Setting, extended, request
from engine.core import scheduling
from engine.core.message_copy import MessageCopy
from engine.core.promises import Promise

DELAYS = (0.3, 0.6, 0.9)  # in rounds
SHORT_S, LONGEST_S = 1.5, 12.0
SUBSCRIBERS = (0, 2)


class Plan(NamedTuple):
    """A network, and for how many seconds its messages are tried."""

    start: Case
    window_s: float


def plan(setting: Setting, nodes: int, *, short: bool) -> list[Part]:
    """A job for each network. A late message would break the assumption of FIFO links."""
    if setting.is_fifo or not any(layer.every for layer in setting.spec.layers):
        return []
    networks = map(setting.network, [LINE] if short or setting.task.trees else [LINE, TRIANGLE])
    starts = [subscribed(network, "AC" if setting.publishes else "") for network in networks]
    return [Part(3, Promise.QUIET, Plan(start, SHORT_S if short else LONGEST_S)) for start in starts]


def describe(setting: Setting, parts: Sequence[Part]) -> Scope:
    """What the delays cover."""
    test = ", and a subscriber publishes" if setting.publishes else ""
    return Scope(
        "Late messages",
        "3 nodes, 1 late message",
        f"Every message of every layer that a line of 3 nodes{' or a triangle' * (len(parts) > 1)} sends within "
        f"{parts[0].plan.window_s:g} s is delayed by 0.3, 0.6 and 0.9 rounds, so that newer messages overtake it. "
        f"When it arrives, and again a round later, the judges are asked{test}.",
        "The network is settled, subscriptions do not change, and only one message is late in each case.",
    )


def search(referee: Referee, job: Plan) -> Iterator[None]:
    """Look at the run once in the time of each hop, which finds each message in flight exactly once."""
    bench = Bench(referee.setting, job.start, X, X)
    try:
        bench.settle(fully=True)
        begin = bench.sim.now
        for k in range(1, int(job.window_s / bench.hop_s) + 1):
            bench.advance(round(begin + k * bench.hop_s, 6))
            if copies := bench.in_flight():
                saved = bench.save()
                for place, copy in enumerate(copies):
                    nth = sum(other[2:5] == copy[2:5] for other in copies[: place + 1])
                    yield from _delay(referee, job.start, bench, saved, copy, bench.about(copy, nth))
                bench.restore(saved)
    except Breakdown as error:
        yield from referee.confirm(job.start, error)


def _delay(
    referee: Referee, start: Case, bench: Bench, saved: Saved, copy: MessageCopy, about: Event
) -> Iterator[None]:
    """Try each delay of one message."""
    for share in DELAYS:
        by_s = round(share * bench.round_s, 3)
        arrival = round(saved.now + by_s, 6)
        # The second command changes the arrival by less than a hop. The judges of a run are asked after each command.
        events: list[Event] = [
            {"t": saved.now, "do": "delay-message", **about, "by_s": by_s},
            {"t": arrival, "do": "deliver-message", **{k: x for k, x in about.items() if k != "nth"}},
        ]
        referee.result.cases += 1
        try:
            bench.restore(saved)
            scheduling.reschedule(bench.sim, copy, inf)
            bench.advance(arrival)
            bench.deliver(copy)
            for number, v in enumerate(SUBSCRIBERS, 1):
                referee.result.states += 1
                if referee.setting.publishes:
                    events.append(request(bench.sim.now, "publish", bench.ids[v], X[0]))
                if not bench.is_correct():
                    raise Breakdown("a layer is wrong after a late message", bench.sim.now)
                if referee.setting.publishes and not bench.serves(v, SUBSCRIBERS, SUBSCRIBERS, number):
                    raise Breakdown("a publication goes wrong after a late message", bench.sim.now)
                if number == 1:  # a run is also judged at each whole second
                    bench.advance(int(bench.sim.now + bench.round_s) + 1)
        except Breakdown as error:
            yield from referee.confirm(extended(start, events), error)
    yield
