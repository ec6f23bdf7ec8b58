"""The search `late` delays one message of any layer in a settled network, so that newer messages overtake it.

An interleaving has only a few firings of timers. Here all timers run. Whatever the jitter is, a timer that counts towards a
round fires again within a round, so a message that is held for a round and a hop arrives after the messages of that firing.
No delay is longer, because no protocol promises anything for longer delays.
"""

from collections.abc import Hashable, Iterator, Sequence
from math import ceil, inf
from typing import NamedTuple

from engine.check.case import Case, Event
from engine.check.exhaustive.bench import Bench, Saved, sets_own_timers
from engine.check.exhaustive.job import Part, Scope
from engine.check.exhaustive.orders import LINE, TRIANGLE, X, assumes_fifo, subscribed
from engine.check.exhaustive.referee import Breakdown, Referee, Setting, extended, request
from engine.commands.set_timer import timer_names
from engine.core.author_code.wording import DECLARED
from engine.core.message_copy import MessageCopy
from engine.core.promises import Promise
from engine.interpreted import scheduling

TITLE = "Late messages"
SHORTER_DELAYS = (0.3, 0.6)  # in rounds
SHORT_S, LONGEST_S = 1.5, 12.0
SUBSCRIBERS = (0, 2)


class Plan(NamedTuple):
    """One job of this search: a network, and the number of seconds for which each of its messages is delayed in turn."""

    start: Case
    window_s: float


def obstacle(setting: Setting) -> str:
    """Return the reason why this search does not apply to the protocol, or "" if it applies."""
    if setting.is_fifo:
        return assumes_fifo(setting)
    return "" if timer_names(setting.spec) or sets_own_timers(setting) else DECLARED.no_timers


def plan(setting: Setting, nodes: int, *, short: bool) -> list[Part]:
    """Return a job for the line of three nodes and, in a full search that allows cycles, a job for the triangle.

    `nodes` is ignored, because these networks have fixed sizes.
    """
    if obstacle(setting):
        return []
    networks = map(setting.network, [LINE] if short or setting.task.trees else [LINE, TRIANGLE])
    starts = [subscribed(network, "AC" if setting.publishes else "") for network in networks]
    return [Part(3, Promise.QUIET, Plan(start, SHORT_S if short else LONGEST_S)) for start in starts]


def describe(setting: Setting, parts: Sequence[Part]) -> Scope:
    """Return the report's description of what this search varies and holds fixed."""
    test = ", and a subscriber publishes: first A, then C" if setting.publishes else ""
    rounds = setting.spec.nodes.wording.round.format(seconds=LONGEST_S)
    return Scope(
        TITLE,
        "3 nodes, 1 late message",
        f"Every message of every layer that a line of 3 nodes{' or a triangle' * (len(parts) > 1)} sends within "
        f"{parts[0].plan.window_s:g} s is delayed by 0.3 rounds, by 0.6 rounds, and by a round and a hop. A round is "
        "the longest time between two firings of a timer, so the messages of the next firing overtake in the last case. "
        "If a round is longer than that window, the first message of each other kind on each link is also delayed. "
        f"When the late message arrives, and again a round later, the judges are asked{test}.",
        f"The network is settled, subscriptions do not change, and only one message is late in each case. {rounds} The "
        "next message of a slower timer, such as the renewal of a lease, may therefore not overtake.",
    )


def search(referee: Referee, job: Plan) -> Iterator[None]:
    """Delay each message in turn. The run advances by one hop time per step, which finds each message exactly once.

    The search lasts for at least a round, so that the phases of the timers do not decide which kinds of message it sees.
    """
    bench = Bench(referee.setting, job.start, X, X)
    try:
        bench.settle(fully=True)
        # The timers of a protocol's class are not declared, so its round is the longest period seen so far.
        if not bench.timer_names:
            bench.round_s = min(bench.own_period_s(), LONGEST_S) or bench.round_s
        begin, window_steps = bench.sim.now, int(job.window_s / bench.hop_s)
        delayed_kinds: set[Hashable] = set()
        for step in range(1, max(window_steps, ceil(bench.round_s / bench.hop_s)) + 1):
            bench.advance(round(begin + step * bench.hop_s, 6))
            if copies := bench.in_flight():
                saved = bench.save()
                for position, copy in enumerate(copies):
                    # `copy[2:5]` is the hop and the type of the message. After the window, only new ones are delayed.
                    if step > window_steps and copy[2:5] in delayed_kinds:
                        continue
                    delayed_kinds.add(copy[2:5])
                    nth = sum(other[2:5] == copy[2:5] for other in copies[: position + 1])
                    yield from _delay(referee, job.start, bench, saved, copy, bench.about(copy, nth))
                bench.restore(saved)
    except Breakdown as error:
        yield from referee.confirm(job.start, error)


def _delay(
    referee: Referee, start: Case, bench: Bench, saved: Saved, copy: MessageCopy, about: Event
) -> Iterator[None]:
    """Delay the message `copy` by each of three times, and check the layers and the deliveries after it has arrived.

    Each attempt starts from the snapshot `saved`. `about` has the fields that select the message in a scenario command.
    If an attempt fails, the referee repeats it as the case `start` with these commands added, and raises Stop.
    """
    shorter = (round(share * bench.round_s, 3) for share in SHORTER_DELAYS)
    for by_s in (*shorter, round(bench.round_s + bench.hop_s, 6)):
        arrival = round(saved.now + by_s, 6)
        # The second command changes the arrival by less than a hop. The judges of a run are asked after each command.
        events: list[Event] = [
            {"t": saved.now, "do": "delay-message", **about, "by_s": by_s},
            {"t": arrival, "do": "deliver-message", **{k: x for k, x in about.items() if k != "nth"}},
        ]
        referee.result.cases += 1
        try:
            bench.restore(saved)
            # Take the message out of the network, and hand it to its receiver at the later time.
            scheduling.reschedule(bench.sim, copy, inf)
            bench.advance(arrival)
            bench.deliver(copy)
            # Test twice: when the message arrives, and a round later. Each time another subscriber publishes.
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
