"""Finds the node at which a publication ended on its way to a subscriber, and says what was observed there."""

from collections.abc import Sequence
from itertools import pairwise
from typing import Any, NamedTuple

from engine.core.contents import Given, Packed, arguments_of, given_as
from engine.core.declare import NONE
from engine.documents.wording import capitalised
from engine.interpreted.simulator import Simulator
from engine.run.code.words import brief
from engine.run.simulation.simulation import Simulation
from engine.run.why.case import Case, how_lost, withheld_by
from engine.run.why.story import Hop


class Ending(NamedTuple):
    """The last node that had the publication. `facts` are the values that `text` quotes, and `t` is their latest time."""

    node: int
    t: float
    text: str
    facts: list[str]
    reason: str
    """The node's own reason for not passing it on, as a clause, or ""."""


def watch_counters(sim: Simulator) -> dict[tuple[int, int], list[str]]:
    """Return `Case.counted`, which fills as the run advances. `sim.net` must be the proxy of `watch_outputs`."""
    counted: dict[tuple[int, int], list[str]] = {}
    net: Any = sim.net
    add = net.add_to_counter

    def note(part: str, name: str, amount: float, v: int = NONE) -> None:
        add(part, name, amount, v)
        if part == "count" and amount:
            counted.setdefault((sim.cause, v), []).append(name)

    net.add_to_counter = note
    return counted


def copies_at(case: Case, node: int) -> list[Hop]:
    """Return the hops that brought a node the publication."""
    return [hop for hop in case.story.hops if hop.to == node and hop.end is not None and not hop.lost]


def ending(case: Case, simulation: Simulation, v: int, route: Sequence[int]) -> Ending | None:
    """Return where the publication ended: on `route`, which leads to v and may be empty, or else nearest to v."""
    holders, sent = case.holders, {(hop.node, hop.to): hop for hop in case.story.hops}
    links = [link for link in pairwise(route) if link[0] in holders][-1:]
    links += case.border(v)
    if v in holders or not links:
        return None
    node, to = min(links, key=sent.__contains__)  # a node that sent nothing is preferred
    name, copies = case.names[node], copies_at(case, node)
    text, facts, t = f"{name} published it.", [], 0.0
    if copies and node != case.publisher:
        first = copies[0]
        facts, t = _values(simulation, first), first.end or 0.0
        values = f" with {', '.join(facts)}" if facts else ""
        text = f"{name} received it from {case.names[first.node]}{values}."
    sentences, reason = [text], ""
    for hop in copies:
        for counter in case.counted.get((hop.seq, node), ()):
            if (fact := f"counted “{counter}”") not in facts:
                sentences.append(f"When the copy from {case.names[hop.node]} arrived, {name} {fact}.")
                facts, t = [*facts, fact], hop.end or 0.0
    if (onward := sent.get((node, to))) is None:
        sentences.append(f"{name} sent no copy to {case.names[to]}.")
        if node in case.withheld:
            reason, t = withheld_by(case, node)[0], case.withheld[node].t
            sentences.append(f"By its own account, {reason}.")
    elif onward.lost:
        sentences.append(how_lost(case, onward))
    return Ending(node, t, " ".join(map(capitalised, sentences)), facts, reason)


def _values(simulation: Simulation, hop: Hop) -> list[str]:
    """Return the values in a hop's message, such as "hops = 0", except for the publication itself."""
    m = hop.message
    names = [x for x, value in arguments_of(m).items() if given_as(value) is not Given.PUBLICATION]
    if not isinstance(m, Packed):
        names = [
            x for x in simulation.spec.messages[simulation.sim.kinds[type(m)]].shown if x != "publication"
        ]
    values = brief(simulation, hop.node, m, names)
    return [f"{x} = {values[x]}" for x in names if x in values]
