"""Finds the latest unsubscription among a run's commands, and describes the entries that still point at its node."""

from typing import NamedTuple

from engine.commands.command import Command
from engine.commands.subscribe import Unsubscribe
from engine.core.declare import NONE
from engine.run.routes.aftermath import Aftermath, History
from engine.run.routes.entries import Owners
from engine.run.routes.leases import leaving_of
from engine.run.routes.types import LeaseRules, OldEntries, ReplacedEntries, RingEntry, Unsubscription
from engine.run.run import Run

TOGETHER_S = 60.0
"""Unsubscriptions that are further apart are not described together, even if losses keep the routes wrong."""


class Departure(NamedTuple):
    """The last of the `nodes` has unsubscribed at time `t`. `channel` is the number of the channel or filter `topic`."""

    t: float
    nodes: list[int]
    channel: int
    topic: str

    def matches(self, aftermath: Aftermath | None) -> bool:
        """Whether this is the unsubscription that the aftermath belongs to."""
        return aftermath is not None and (aftermath.t, aftermath.node) == (self.t, self.nodes[-1])


def latest_departure(run: Run) -> Departure | None:
    """Return the latest change of the run if it has ended a subscription, or else None."""
    commands, simulation = run.disturbances(only_effective=True), run.simulation
    if not commands or not isinstance(last := commands[-1], Unsubscribe):
        return None
    first = len(commands) - 1
    while first and _precedes(run, commands[first - 1], commands[first], last):
        first -= 1
    nodes = [run.network.index(one.node) for one in commands[first:] if isinstance(one, Unsubscribe)]
    return Departure(last.t, nodes, last.number(simulation), last.topic)


def _precedes(run: Run, one: Command, following: Command, last: Unsubscribe) -> bool:
    """Whether a command is an unsubscription like `last`, after which the routes were wrong until `following`."""
    since_s = max(run.recoveries.last.t, following.t - run.scaled_time(TOGETHER_S))
    return isinstance(one, Unsubscribe) and one.subject == last.subject and one.t >= since_s


def described(run: Run, departure: Departure, aftermath: Aftermath | None) -> Unsubscription:
    """Describe an unsubscription without its entries."""
    leaving, sent = leaving_of(run.protocol), aftermath.sent if aftermath else None
    # An edited rule may send messages although its layer still declares that it is silent.
    is_contradicted = bool(leaving and leaving.is_silent and aftermath and sent != [])
    return {
        "t": departure.t,
        "channel": departure.topic,
        "nodes": departure.nodes,
        "sent": sent,
        "is_silent": False if sent else None if leaving is None or is_contradicted else leaving.is_silent,
        "leaving_text": "" if leaving is None or is_contradicted else leaving.text,
        "wrong_entries": None,
        "wrong_elsewhere": 0,
        "old": None,
    }


def old_entries(
    run: Run,
    node: int,
    entries: list[RingEntry],
    owners: Owners,
    rules: LeaseRules | None,
    history: History | None,
) -> OldEntries:
    """Count the entries that point at `node`, and mark these and the replaced entries among the `entries`."""
    old = {(x["node"], x["position"]): x for x in entries if owners.at(x["node"], x["next"]) == node}
    for entry in old.values():
        entry["old_node"] = node
    states = [entry["lease"]["state"] for entry in old.values() if "lease" in entry]
    has_ages = rules is not None and len(states) == len(old)
    has_candidates = rules is not None and rules["on_expiry"] == "replace"
    found: OldEntries = {
        "positions": sorted(position for _, position in old),
        "fresh": states.count("fresh") if has_ages else None,
        "stale": len(states) - states.count("fresh") if has_ages else None,
        "with_candidate": sum(x["candidate"] != NONE for x in old.values()) if has_candidates else None,
        "other_wrong": sum(x["is_wrong"] and "old_node" not in x for x in entries),
        "replaced": None,
        "publications": [],
        "wasted": None,
    }
    if history is None or history.is_renumbered or history.positions != owners.positions:
        return found
    if history.old.keys() != old.keys():  # an entry has changed while it was not watched
        return found
    for name, entry in old.items():
        if name in history.candidates and entry["candidate"] == history.candidates[name][0] != NONE:
            entry["candidate_t"] = history.candidates[name][1]
    found["replaced"] = _replaced(entries, history)
    found["publications"], found["wasted"] = history.waste.described(run)
    return found


def _replaced(entries: list[RingEntry], history: History) -> ReplacedEntries:
    """Mark and count the replaced entries."""
    replaced = [x for x in entries if (x["node"], x["position"]) in history.replaced]
    for entry in replaced:
        entry["replaced"] = history.replaced[entry["node"], entry["position"]]
    return {
        "count": len(replaced),
        "expired": sum(x["replaced"]["cause"] == "check" for x in replaced),
        "empty": sum(x["next"] == NONE for x in replaced),
        "wrong": sum(x["is_wrong"] for x in replaced),
        "next_nodes": sorted({x["next_node"] for x in replaced if "next_node" in x}),
    }
