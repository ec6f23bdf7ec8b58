"""Determines the state of a delivery: in transit, arrived, stored or missed. All reports of misses use this module.

States follow from where the copies of a publication are (`engine.run.simulation.copies`), not from its age. A subscriber
has missed it when no copy is left that could reach it. That is final, unless a later command forges a message or a stored
copy.

A plug-in may hold publications in state that it does not declare as a `queue` or `store`. If it declares neither, a
publication counts as on its way until it has been quiet for longer than the protocol's promises allow.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Literal, get_args

from engine.registry import is_built_in
from engine.run.records.deliveries import Publication
from engine.run.simulation.copies import ANYBODY, Copies
from engine.run.state import RunState

_NOWHERE = Copies()


class DeliveryState(StrEnum):
    """What has become of a publication for one subscriber. ARRIVED and MISSED are final."""

    ON_ITS_WAY = "on-its-way"
    ARRIVED = "arrived"
    KEPT = "kept"  # a node stores it until the subscriber can be reached, which may be never
    MISSED = "missed"


SubscriberState = Literal["arrived", "on-its-way", "kept", "missed", "out-of-reach", "switched-off"]
"""A `DeliveryState`, in which a delivery that was not expected and never arrives is called by its reason."""


@dataclass(frozen=True)
class SubscriberGroup:
    """The subscribers that are in the same state for a publication, and whether their deliveries were expected."""

    state: SubscriberState
    expected: bool
    ids: list[str]


def subscriber_groups(
    run: RunState, publication: Publication, *, hides_failures: bool = False
) -> list[SubscriberGroup]:
    """Return the non-empty groups of a publication's subscribers. Each subscriber but the publisher is in exactly one.

    The groups are in the order of `SubscriberState`, with expected deliveries first, and their nodes in order of index.
    With `hides_failures`, a subscriber that was switched off counts as out of reach.
    """
    members: dict[tuple[str, bool], list[str]] = {}
    ids = run.network.ids
    for v, state in sorted(states(run, publication).items()):
        expected = v in publication.expected
        name = _why_unexpected(publication, v) if state is DeliveryState.MISSED and not expected else state
        if hides_failures and name == "switched-off":
            name = "out-of-reach"
        members.setdefault((name, expected), []).append(ids[v])
    return [
        SubscriberGroup(state, expected, members[state, expected])
        for state in get_args(SubscriberState)
        for expected in (True, False)
        if (state, expected) in members
    ]


def _why_unexpected(publication: Publication, v: int) -> SubscriberState:
    """Return why no delivery to subscriber v was expected at the time of publication."""
    return "out-of-reach" if v in publication.cut_off else "switched-off"


def states(run: RunState, publication: Publication) -> dict[int, DeliveryState]:
    """Return the delivery state for each subscriber of a publication, including the unreachable subscribers."""
    copies, found = copies_of(run, publication), {}
    for v in publication.expected | publication.out_of_reach:
        found[v] = DeliveryState.ARRIVED if v in publication.delivered else _state(copies, v)
    return found


def pending(run: RunState, publication: Publication) -> dict[int, DeliveryState]:
    """Return the delivery state of each subscriber for which the publication is still in transit or stored."""
    copies = copies_of(run, publication)
    if copies == _NOWHERE:
        return {}
    waiting = (publication.expected | publication.out_of_reach) - publication.delivered.keys()
    return {v: state for v in sorted(waiting) if (state := _state(copies, v)) is not DeliveryState.MISSED}


def missed(run: RunState, publication: Publication) -> set[int]:
    """Return the expected subscribers that will never receive the publication."""
    missing = publication.missing()
    copies = copies_of(run, publication) if missing else _NOWHERE
    return {v for v in missing if _state(copies, v) is DeliveryState.MISSED}


def awaited(run: RunState, publication: Publication) -> list[DeliveryState]:
    """Return the states of the publication's expected deliveries that are still in transit or stored."""
    return [state for v, state in pending(run, publication).items() if v in publication.expected]


def is_travelling(run: RunState, publication: Publication) -> bool:
    """Return whether a copy of the publication is in transit. A stored copy does not count."""
    return bool(copies_of(run, publication).travelling)


def is_final(run: RunState, publication: Publication) -> bool:
    """Return whether no copy of the publication is left, in transit or stored, so that its counts cannot change."""
    return copies_of(run, publication) == _NOWHERE


def is_at_rest(run: RunState, publication: Publication) -> bool:
    """Return whether a publication's results are complete: it is final, or merely buffered after all have received it.

    A buffer such as MPL's may hold a publication for ever, and sends it again only to a node that lacks it.
    """
    copies = copies_of(run, publication)
    return copies == _NOWHERE or (copies == Copies(kept={ANYBODY}) and not pending(run, publication))


def _state(copies: Copies, v: int) -> DeliveryState:
    """Return the delivery state for a subscriber v that has not received the publication, given its copies."""
    # A copy that is addressed to v takes precedence over a copy for anybody.
    if v in copies.travelling:
        return DeliveryState.ON_ITS_WAY
    if v in copies.kept:
        return DeliveryState.KEPT
    if ANYBODY in copies.travelling:
        return DeliveryState.ON_ITS_WAY
    return DeliveryState.KEPT if ANYBODY in copies.kept else DeliveryState.MISSED


def copies_of(run: RunState, publication: Publication) -> Copies:
    """Return the current copies of a publication.

    Delivery states change only if these copies change, or with a delivery.
    """
    visible_copies = run.copies.get(publication.number, _NOWHERE)
    if _may_hide_copies(run):
        # The plug-in may hold copies unseen, so assume a copy in transit until the publication has long been inactive.
        quiet_s = run.scaled_time(run.protocol.promised.deliver_s) + run.round_s
        quiet_s += run.scenario.radio.slow_hop_s
        if run.now < publication.last + quiet_s and not _is_given_up(run, publication):
            return Copies(visible_copies.travelling | {ANYBODY}, visible_copies.kept)
    return visible_copies


def with_copies(run: RunState, publications: Sequence[Publication]) -> Sequence[Publication]:
    """Return those of the publications of which a copy may be left. All other publications are final."""
    if not publications or _may_hide_copies(run):
        return publications
    copies = run.copies
    return [p for p in publications if p.number in copies]


def _may_hide_copies(run: RunState) -> bool:
    """Return whether the protocol is a plug-in that declares no `queue` or `store`, and so may hold copies unseen."""
    spec = run.protocol
    if is_built_in(spec):
        return False
    return not any("publication" in spec.overlays.get(name, {}) for name in ("queue", "store"))


def _is_given_up(run: RunState, publication: Publication) -> bool:
    """Return whether a class has sent this publication, and none of its nodes holds it any more.

    Searching the nodes takes time, so it is done only on a slow radio, where waiting instead would take a minute.
    """
    if run.protocol.nodes.declares_state or run.scenario.radio.time_scale == 1 or run.simulation.is_real:
        return False
    # A class that sends only the fields of a publication probably also stores only these.
    return publication.messages > 0 and publication.number not in run.held_by_nodes()
