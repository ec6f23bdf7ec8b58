"""Decides which deliveries are charged to which command. Every count of a fault's misses uses `charges`.

- A command is charged with the publications from its moment until the recovery, or else until the next fault or repair.
  The misses of a network that has recovered belong to no command, even while a link or node is still down.
- Without a judge in the top layer, no recovery is known, so only the next episode ends the period.
- A loss burst destroys publications without making a variable wrong, so only its end ends its period. The same
  holds for a loss rate or movement that a later command ends. Other commands meanwhile only interrupt that period.
- A delivery that is in flight at a fault or repair is charged to that command.
- If several commands have a claim, the latest gets the delivery, so that no miss counts twice.
"""

from collections.abc import Sequence
from math import inf
from typing import NamedTuple

from engine.core.declare import ProtocolSpec
from engine.run.records.deliveries import Publication, made_between
from engine.run.records.recoveries import Recovery

_KEEP_ACTING = frozenset(("loss-burst", "set-loss", "go"))
_STOP_ACTING = frozenset(("loss-burst-over", "set-loss", "halt"))

type Charged = tuple[Publication, set[int]]
"""A publication, and those of its expected subscribers that count."""


class Charge(NamedTuple):
    """The publications that were `made` in an episode's period, and its `deliveries`, both in order of publication."""

    episode: Recovery
    made: list[Publication]
    deliveries: list[Charged]


def charges(
    episodes: Sequence[Recovery], spec: ProtocolSpec, published: Sequence[Publication], since_s: float = 0.0
) -> list[Charge]:
    """Return the charge of each episode from `since_s` on. `episodes` are all episodes of the run, in order."""
    found: list[Charge] = []
    owned: set[int] = set()  # the publications that were made in the period of a later episode
    taken: dict[int, set[int]] = {}  # by publication: the subscribers that a later fault found waiting
    stops: list[Recovery] = []  # the later episodes that stop a fault which keeps acting
    next_s = next_fault_s = inf
    for episode in reversed(episodes):
        if episode.t < since_s:
            break
        names = episode.caused_by.keys()
        end_s = episode.end if episode.end is not None and episode.is_judged(spec) else next_s
        until_s = min(end_s, next_fault_s)
        if names & _KEEP_ACTING:
            until_s = max(until_s, _acts_until(episode, stops))
        made = [p for p in made_between(published, episode.t, until_s) if p.number not in owned]
        due = {p.number: p.expected.difference(taken.get(p.number, ())) for p in made}
        for number, *addressees in episode.in_flight:
            p, later = published[number - 1], taken.setdefault(number, set())
            addressed = p.expected.intersection(addressees) if addressees else p.expected
            waiting = {v for v in addressed - later if v not in p.delivered or p.delivered[v][0] > episode.t}
            later |= waiting
            due.setdefault(number, waiting)
        found.append(Charge(episode, made, [(published[k - 1], nodes) for k, nodes in sorted(due.items())]))
        owned.update(p.number for p in made)
        next_s = episode.t
        if episode.kind != "subscription":
            next_fault_s = episode.t
        if names & _STOP_ACTING:
            stops.append(episode)
    return found[::-1]


def _acts_until(episode: Recovery, stops: Sequence[Recovery]) -> float:
    """Return when a loss burst, loss rate or movement ends. Without an end, the last two are the run's usual conditions."""
    is_burst = "loss-burst" in episode.caused_by
    # An episode names only the first fault that it ends. One command can end several loss rates, but only one burst.
    ends = [
        (stop.outage_s, stop.t)
        for stop in stops
        if stop.outage_s == episode.t or (stop.outage_s < episode.t and (stop.faults > 1 or not is_burst))
    ]
    return max(ends)[1] if ends else inf if is_burst else episode.t
