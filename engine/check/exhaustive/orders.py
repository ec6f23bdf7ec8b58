"""The search `orders` tries every interleaving of a few requests, their messages and timers, without a fault."""

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import replace
from math import ceil

from engine.check.case import Case, Event
from engine.check.exhaustive.bench import Bench, top_timers
from engine.check.exhaustive.interleavings import CHANNELS, Interleavings, Script
from engine.check.exhaustive.job import Part, Scope
from engine.check.exhaustive.referee import Breakdown, Referee, Setting, extended, request
from engine.core.promises import Promise

MOST_CASES = 600
BACK_OFF_S = 0.1  # the longest timer whose messages are reordered
PAIR, LINE, TRIANGLE = ("AB",), ("AB", "BC"), ("AB", "AC", "BC")
X = CHANNELS[:1]
FILTERS: tuple[Event, ...] = ({"temp": [10, 30]}, {"temp": [20, 25]})  # the first covers the second
CONTENTS: tuple[Event, ...] = ({"temp": 22}, {"temp": 12})


def subscribed(case: Case, nodes: Sequence[str], wanted: Event = CHANNELS[0]) -> Case:
    """Return the case with subscriptions of these nodes added at 0 s."""
    return extended(case, (request(0, "subscribe", node, wanted) for node in nodes))


def plan(setting: Setting, nodes: int, *, short: bool) -> list[Part]:
    """Return the jobs of the search of message orders. Each has a small network and the steps that its nodes may take.

    The `short` search has only the cheapest jobs. `nodes` is ignored, because these networks have fixed sizes.
    """
    pair, line = setting.network(PAIR), setting.network(LINE)
    shapes = [line] if setting.task.trees else [line, setting.network(TRIANGLE)]
    has_timers = bool(top_timers(setting))
    firing = int(has_timers)
    # Without publish/subscribe, only timer firings can be interleaved.
    if not setting.publishes:
        return [_part(Script(shape, firings=3 * firing)) for shape in ([pair] if short else [pair, *shapes])]
    # The arguments of `Script` are the network, the nodes that change subscriptions, and the number of changes.
    parts = [
        _part(Script(pair, ("B",), 3)),
        _part(Script(subscribed(line, "C"), ("B", "C"), 2, filters=X, contents=X)),
    ]
    # If a node announces its changes from a timer, two announcements can cross only after two firings.
    twice = Script(subscribed(pair, "B"), ("B",), 2, firings=2, timed=("B",))
    if short:
        if has_timers and not setting.is_fifo:
            parts.append(_part(replace(twice, filters=X, contents=X)))
        return parts
    # The full search replaces the second job by larger scripts, and adds scripts in which a client subscribes.
    clients = subscribed(setting.network(PAIR, "AB"), ["c1"])
    parts[1:] = [
        _part(Script(subscribed(pair, "B"), ("A", "B"), 2, firings=firing)),
        _part(Script(subscribed(line, "C"), line.routers, 2, firings=firing, filters=X, contents=X)),
        _part(Script(clients, ("c1",), 2)),
    ]
    if has_timers:
        parts += [_part(Script(clients, ("c1",), 1, firings=1)), _part(twice)]
    if setting.spec.by_content:
        # A schedule begins with the first filter of its script. Unlike two channels, these filters are not symmetric.
        parts += [
            _part(Script(line, ("C",), 3, filters=f, contents=CONTENTS)) for f in (FILTERS, FILTERS[::-1])
        ]
    for shape in shapes:
        parts += _on_three_nodes(setting, shape, has_cycle=shape is not line, has_timers=has_timers)
    return [
        part._replace(plan=replace(part.plan, follows_timers=part.nodes == 2 and not setting.is_fifo))
        for part in parts
    ]


def _on_three_nodes(setting: Setting, shape: Case, *, has_cycle: bool, has_timers: bool) -> Iterator[Part]:
    """Yield the jobs that interleave publications: alone, in pairs (burst), and with subscription changes (churn).

    A network with a cycle also gets jobs with subscription changes alone.
    """
    start, everyone = subscribed(shape, "C"), shape.routers
    if has_cycle:  # where subscriptions are flooded, a cycle multiplies the states
        yield _part(Script(start, everyone, 2, filters=X, contents=X))
        if has_timers:
            yield _part(Script(start, everyone, 1, firings=1, filters=X, contents=X))
    yield _part(Script(subscribed(shape, everyone), publishers=everyone, publications=1, contents=X))
    if Promise.BURST in setting.promises:
        yield _part(Script(start, publishers=everyone, publications=2, contents=X), Promise.BURST)
    if Promise.CHURN in setting.promises:
        for case in (start, subscribed(start, "B")):
            yield _part(Script(case, ("B",), 2, ("A",), 1, filters=X, contents=X), Promise.CHURN)


def _part(script: Script, promise: Promise = Promise.QUIET) -> Part:
    """Return the job that explores one script."""
    return Part(len(script.start.nodes), promise, script)


def assumes_fifo(setting: Setting) -> str:
    """Return a clause that says whether the protocol or the exercise assumes FIFO links."""
    return f"the {'protocol' if setting.task.exercise is None else 'exercise'} assumes FIFO links"


def order_of_messages(setting: Setting) -> str:
    """Return the report's sentence on whether messages may overtake each other."""
    if setting.is_fifo:
        return f"Each link keeps its messages in order, because {assumes_fifo(setting)}."
    return "Any message may overtake any other, also on the same link."


def describe(setting: Setting, parts: Sequence[Part]) -> Scope:
    """Return the report's description of what this search varies and holds fixed."""
    scripts: list[Script] = [part.plan for part in parts]
    max_routers = max(len(script.start.routers) for script in scripts)
    steps_by_network: dict[str, list[str]] = {}
    for script in scripts:
        steps_by_network.setdefault(_in_words(script.start), []).append(_steps_in_words(script))
    each = " ".join(
        f"On {network}: {'; '.join(dict.fromkeys(words))}." for network, words in steps_by_network.items()
    )
    # Multiplying a text by a Boolean keeps the text or makes it empty.
    timer_note = " Only the timers of the highest layer that has timers are interleaved." * bool(
        top_timers(setting)
    )
    back_off_note = (
        f" On 2 nodes, if that delay is at most {BACK_OFF_S:g} s, each message of that time is also delayed past "
        "the others, one message at a time."
    ) * any(script.follows_timers for script in scripts)
    nodes = setting.spec.nodes
    delay_note = f"{nodes.wording.postponed}{back_off_note}" * nodes.may_postpone
    return Scope(
        "All orders of messages",
        f"up to {max_routers} routers, {'FIFO links' if setting.is_fifo else 'any order'}",
        "Every interleaving of up to the following numbers of steps, by chosen nodes, with the deliveries of all "
        f"messages that they cause at once. {each} {order_of_messages(setting)} Each distinct outcome is simulated for the "
        "settling time, and is then tested.",
        f"The steps happen at one instant in a settled network, and nothing fails.{timer_note} The earlier subscriptions, "
        "the root, the random numbers and the schedule after the interleaving are fixed. "
        f"{delay_note}".rstrip(),
    )


def _in_words(case: Case) -> str:
    """Name the network of a case, such as "a triangle"."""
    shape = {1: "2 nodes", 2: "a line of 3 nodes", 3: "a triangle"}[len(case.links)]
    return "2 routers with a client each" if case.homes else shape


def _steps_in_words(script: Script) -> str:
    """Describe the steps of a script, such as "2 subscription changes and 1 timer firing"."""
    # The braces in each noun mark the place of the plural "s".
    counts = {
        "subscription change{}": script.requests,
        "publication{}": script.publications,
        "timer firing{}" + " at the same node" * bool(script.timed): script.firings,
    }
    return " and ".join(f"{n} {noun.format('s' * (n > 1))}" for noun, n in counts.items() if n) or "no steps"


def search(referee: Referee, script: Script) -> Iterator[None]:
    """Explore all interleavings of a script, and test each distinct outcome, with the shortest schedules first.

    An outcome is a state without messages in flight. The referee simulates its schedule followed by publications, and
    raises Stop at the first failure. Yields between simulations.
    """
    setting, result, interleavings = referee.setting, referee.result, Interleavings(referee, script)
    yield from interleavings.explore()
    tested: set[Hashable] = set()
    for state in interleavings.states:
        if (
            not state.in_flight
            and (outcome := (state.nodes, state.subscriptions, state.history)) not in tested
        ):
            if len(tested) == MOST_CASES:
                result.cut_short = True
                break
            tested.add(outcome)
            result.cases += 1
            case = interleavings.case(state)
            yield from referee.examine(setting.tested(case, script.contents))
            if script.follows_timers and interleavings.has_timer(
                state, interleavings.bench.sim.now + BACK_OFF_S
            ):
                yield from _delay_each(referee, script, case, interleavings.bench.sim.now)
    if (endless_state := interleavings.restless()) is not None:
        # This is a message storm, or else a protocol that keeps messages circulating and has no outcomes to test.
        result.cut_short = True
        for state in (endless_state, interleavings.states[-1]):
            result.cases += 1
            yield from referee.examine(setting.tested(interleavings.case(state), script.contents))


def _delay_each(referee: Referee, script: Script, case: Case, begin: float) -> Iterator[None]:
    """Delay each message that a short timer sends after an interleaving, one at a time, past the other such messages.

    No command makes a `net.after` timer fire early, so its messages cannot be steps at the instant of the interleaving.
    """
    setting, result = referee.setting, referee.result
    bench = Bench(setting, case, script.filters, script.contents)
    # Look at the messages in flight once per hop time until `BACK_OFF_S` is over. The delay `by_s` outlasts that
    # period, but is at most one round of the timers.
    hops = ceil(BACK_OFF_S / bench.hop_s) + 1
    by_s = round(min((hops + 1) * bench.hop_s, bench.round_s), 6)
    for k in range(1, hops + 1):
        t = round(begin + k * bench.hop_s, 6)
        try:
            bench.replay(t)
        except Breakdown as error:
            yield from referee.confirm(case, error)
        copies = bench.in_flight()
        for position, copy in enumerate(copies):
            if result.cases >= MOST_CASES:
                result.cut_short = True
                return
            result.cases += 1
            # `copy[2:5]` is the hop and the type of the message; a command selects the nth message that has both.
            nth = sum(other[2:5] == copy[2:5] for other in copies[: position + 1])
            delay = {"t": t, "do": "delay-message", **bench.about(copy, nth), "by_s": by_s}
            yield from referee.examine(setting.tested(extended(case, [delay]), script.contents))
