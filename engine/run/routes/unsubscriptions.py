"""Finds the latest unsubscription among a run's commands, and describes the entries that still point at its node."""

from collections.abc import Sequence
from typing import NamedTuple

from engine.commands.command import Command
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.core.declare import NONE
from engine.run.routes.aftermath import Aftermath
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
    commands, simulation = run.disturbances(), run.simulation
    if not commands or not isinstance(last := commands[-1], Unsubscribe):
        return None
    channel, nodes, t = last.number(simulation), list[int](), last.t
    for k in range(len(commands) - 1, -1, -1):
        one = commands[k]
        if not isinstance(one, Unsubscribe) or one.subject != last.subject:
            break
        if one is not last and one.t < max(run.recoveries.last.t, t - run.scaled_time(TOGETHER_S)):
            break
        v, t = run.network.index(one.node), one.t
        # A failed node ignores the request.
        if v not in simulation.topics.subscribers.get(channel, ()) and _ends_subscription(commands, k, one):
            nodes.insert(0, v)
        elif one is last:
            return None
    return Departure(last.t, nodes, channel, last.topic)


def _ends_subscription(commands: Sequence[Command], index: int, request: Unsubscribe) -> bool:
    """Whether the node's previous request about the same subject, before `commands[index]`, was a subscription."""
    for k in range(index - 1, -1, -1):
        one = commands[k]
        if (
            isinstance(one, Subscribe | Unsubscribe)
            and one.node == request.node
            and one.subject == request.subject
        ):
            return isinstance(one, Subscribe)
    return False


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
        "old": None,
    }


def old_entries(
    run: Run,
    node: int,
    entries: list[RingEntry],
    owners: Owners,
    rules: LeaseRules | None,
    aftermath: Aftermath | None,
) -> OldEntries:
    """Count the entries that point at `node`, and mark these and the replaced entries among the `entries`."""
    old = {(x["node"], x["position"]): x for x in entries if owners.at(x["node"], x["next"]) == node}
    for entry in old.values():
        entry["old_node"] = node
    states = [entry["lease"]["state"] for entry in old.values() if "lease" in entry]
    has_ages = rules is not None and len(states) == len(old)
    has_candidates = rules is not None and rules["on_expiry"] == "replace"
    found: OldEntries = {
        "node_positions": sorted(owners.positions[node]),
        "positions": sorted(position for _, position in old),
        "fresh": states.count("fresh") if has_ages else None,
        "stale": len(states) - states.count("fresh") if has_ages else None,
        "with_candidate": sum(x["candidate"] != NONE for x in old.values()) if has_candidates else None,
        "other_wrong": sum(x["is_wrong"] and "old_node" not in x for x in entries),
        "replaced": None,
        "publications": [],
        "wasted": None,
    }
    # After a renumbering of the ring, the record is about other entries.
    if (
        aftermath is None
        or aftermath.positions != owners.positions[node]
        or aftermath.old.keys() != old.keys()
    ):
        return found
    for name, entry in old.items():
        if name in aftermath.candidates and entry["candidate"] == aftermath.candidates[name][0] != NONE:
            entry["candidate_t"] = aftermath.candidates[name][1]
    found["replaced"] = _replaced(entries, aftermath)
    found["publications"], found["wasted"] = aftermath.waste.described(run)
    return found


def _replaced(entries: list[RingEntry], aftermath: Aftermath) -> ReplacedEntries | None:
    """Mark and count the replaced entries. Return None if some have moved to other positions."""
    replaced = [x for x in entries if (x["node"], x["position"]) in aftermath.replaced]
    if len(replaced) != len(aftermath.replaced):
        return None
    for entry in replaced:
        entry["replaced"] = aftermath.replaced[entry["node"], entry["position"]]
    return {
        "count": len(replaced),
        "expired": sum(x["replaced"]["cause"] == "check" for x in replaced),
        "empty": sum(x["next"] == NONE for x in replaced),
        "wrong": sum(x["is_wrong"] for x in replaced),
        "next_nodes": sorted({x["next_node"] for x in replaced if "next_node" in x}),
    }
