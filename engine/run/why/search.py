"""Finds the fewest corrections with which a subscriber receives a publication that it has missed.

Theory of operation. The search knows nothing about the protocol. It follows the route that the publication takes in a
reference run, to the last node that really got it. There it lets a lost message arrive, or gives the node its state from
the reference run, and replays. It repeats this until the subscriber receives the publication. Then it drops every
correction, variable and entry without which the replay still succeeds.

Most of those replays succeed, and are therefore long. So the search assumes success as soon as the corrected node has sent
what it sent in a successful replay. A complete replay checks the result, and if it fails, the search assumes nothing.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby, islice

from engine.commands.change_links import ChangeLinks
from engine.commands.command import Command
from engine.commands.subscribe import Subscribe
from engine.core.declare import NONE
from engine.core.trace import BY_CHANCE
from engine.run.run import Run
from engine.run.why.case import Case
from engine.run.why.references import Reference, in_periods, references
from engine.run.why.replays import (
    CAN_BE_SAVED,
    Correction,
    LeftOut,
    Outcome,
    Repeated,
    Replays,
    Restored,
    Saved,
    TooLong,
    discard,
)
from engine.run.why.variables import Place, Source

MOST_CORRECTIONS = 6
MOST_SINGLES = 20
"""The number of single losses, and of single nodes for each reference run, that are tried."""
MOST_FAULTS = 3
RECENT_S = 60.0
"""A subscription is new, and a command is recent, for this long."""
NARROWING_EVENTS = 2_000_000
"""The budget for narrowing the corrections, once a replay has succeeded."""


class Search:
    """The search for subscriber v. `run` has replayed the publication."""

    def __init__(self, replays: Replays, case: Case, run: Run, v: int) -> None:
        self.replays, self.case, self.v, self._id = replays, case, v, run.network.ids[v]
        self.recent_s = in_periods(run, RECENT_S)
        self.commands: dict[int, Command] = {k: run.executed_command(k) for k in run.applied}
        """The commands of the run so far, by index."""
        for index in self.commands:
            replays.note_source(run, index)
        self.found: list[Correction] = []
        """The fewest corrections so far with which a replay has succeeded."""
        self.outcome = Outcome()
        """The outcome of that replay."""
        self.route: list[int] = []
        """The route in the first reference run that reached the subscriber."""
        self.narrowed: set[int] = set()
        """The nodes whose corrected state has been reduced to the entries that are needed."""
        self._latest = self._unchanged = Outcome()
        self._can_compare_messages = run.protocol.nodes.declares_state  # a class may send any object
        self.is_too_long = self.arrives_later = False

    def run(self) -> None:
        """Search until the corrections are minimal, nothing is left to try, or the budget is used up."""
        try:
            self.replays.prepare()
            self.arrives_later = self._works([])
            self._unchanged = self._latest
            if not self.arrives_later and any(map(self._works, self._attempts())):
                self.replays.events_left = NARROWING_EVENTS
                self._narrow()
        except TooLong:
            self.is_too_long = True

    def _works(self, corrections: Sequence[Correction]) -> bool:
        """Return whether the subscriber receives the publication with these corrections, and if so keep them."""
        self._latest = self.replays.replay(corrections, {self.v})
        if self.v not in self._latest.story.delivered:
            return False
        self.found, self.outcome = list(corrections), self._latest
        return True

    # --- finding corrections

    def _attempts(self) -> Iterator[list[Correction]]:
        """Yield lists of corrections to try. The caller replays each list before it asks for the next."""
        base = self._departures()
        if base:
            yield base
        unchanged, tried = self._latest, []
        lost = [Saved(hop.node, hop.to) for hop in unchanged.story.hops if hop.outcome in CAN_BE_SAVED]
        yield from ([*base, c] for c in self._nearest(unchanged))
        if lost:
            yield from self._losses(base, lost)
        for reference in references(self.replays, self.v, self.commands):
            self.route = self.route or reference.route
            tried.append(reference)
            yield from self._along(reference, base, unchanged)
        yield from ([*base, c] for c in islice(dict.fromkeys(lost), MOST_SINGLES))
        for reference in tried:
            holders = islice(reversed(self._holders(unchanged).items()), MOST_SINGLES)
            for node, t in holders:
                if correction := self._restored(reference.source, node, t, base):
                    yield [*base, correction]
        # Leaving out an earlier command changes later random numbers, so it proves nothing about a loss by chance.
        if not any(hop.outcome in BY_CHANCE for hop in unchanged.story.hops):
            undoings = (c for c in self.undoings() if c.command.effect == "fault" or c.earlier_t is not None)
            yield from ([*base, c] for c in islice(undoings, MOST_FAULTS))

    def _nearest(self, unchanged: Outcome) -> Iterator[Correction]:
        """Yield the lost or withheld copy near the subscriber that the answer without a subscriber has chosen."""
        case = self.case
        if (node := case.withheld_from.get(self.v)) is not None:
            yield Repeated(node, case.withheld[node].reason, frozenset(self._holders(unchanged)))
        elif self.v in case.rescued:
            hop = case.story.hops[case.rescued[self.v]]
            yield Saved(hop.node, hop.to)

    def undoings(self) -> Iterator[LeftOut]:
        """Yield the change that undoes each disturbing command, the latest first. A new subscription is made earlier."""
        t = self.replays.publication.t
        for index, command in reversed(self.commands.items()):
            if isinstance(command, Subscribe):
                # If a subscription's age cannot even be doubled, it is as new as the network itself.
                if command.node == self._id and 0.0 <= t - command.t < min(command.t, self.recent_s):
                    yield LeftOut(self.v, index, command, max(0.0, command.t - self.recent_s / 2))
            elif (
                command.disturbs
                and not command.service
                and not isinstance(command, ChangeLinks)
                and not self._is_part(index)
            ):
                yield LeftOut(NONE, index, command)

    def _is_part(self, index: int) -> bool:
        """Whether a generated command is only a step of another command, such as a `leave`, and no fault of a storm."""
        source = self.commands.get(self.replays.sources[index]) if index in self.replays.sources else None
        return source is not None and source.do != "storm"

    def _departures(self) -> list[Correction]:
        """Leave out the commands by which the subscriber, or a node that held its copy, left during the publication."""
        left = self.case.left
        departures = [by[self.v] for by in (left.off, left.unsubscribed, left.holder) if self.v in by]
        return [
            LeftOut(departure.node, index, command)
            for departure in departures
            for index, command in self.commands.items()
            if command.t == departure.t and command.disturbs
        ]

    def _losses(self, base: list[Correction], lost: list[Saved]) -> Iterator[list[Correction]]:
        """Replay without any loss, and yield the losses on the route to the subscriber, from the likeliest cause on."""
        lucky = self.replays.replay([*base, *lost], {self.v}, lucky=True)
        if self.v not in lucky.story.delivered:
            return
        on_way = [Saved(hop.node, hop.to) for hop in lucky.saved_on_way_to(self.v)]
        last_real = max((k for k, c in enumerate(on_way) if c in lost), default=0)
        yield [*base, *on_way[last_real:]]
        if last_real:
            yield [*base, *on_way]
        others = [Saved(hop.node, hop.to) for hop in lucky.story.hops if (hop.seq, hop.to) in lucky.saved]
        yield [*base, *dict.fromkeys([*on_way[last_real:], *on_way, *others])]

    def _along(
        self, reference: Reference, base: list[Correction], outcome: Outcome
    ) -> Iterator[list[Correction]]:
        """Yield ever more corrections, each as far along the reference's route as the publication has come."""
        corrections = list(base)
        for _ in range(MOST_CORRECTIONS):
            correction = next(self._candidates(reference, corrections, outcome), None)
            if correction is None:
                return
            corrections = [*corrections, correction]
            yield corrections
            outcome = self._latest

    def _candidates(
        self, reference: Reference, made: list[Correction], outcome: Outcome
    ) -> Iterator[Correction]:
        """Yield the corrections that are left on the route, from the last node that got the publication backwards."""
        route, holders = reference.route, self._holders(outcome)
        restored = {c.node for c in made if isinstance(c, Restored)}
        for node, to in reversed(list(zip(route, [*route[1:], None], strict=False))):
            if node not in holders:
                continue
            lost = [hop for hop in outcome.story.hops if (hop.node, hop.to) == (node, to) and hop.lost]
            suspects = [(node, holders[node])]
            for hop in lost[:1]:
                if hop.outcome in CAN_BE_SAVED and Saved(node, hop.to) not in made:
                    yield Saved(node, hop.to)
                # Otherwise the receiver has rejected the copy.
                suspects.insert(0, (hop.to, hop.end or 0.0))
            for w, t in suspects:
                if w not in restored and (correction := self._restored(reference.source, w, t, made)):
                    yield correction

    def _holders(self, outcome: Outcome) -> dict[int, float]:
        """Return when each node first had the publication in a replay, in the order of time."""
        holders = {self.case.publisher: self.replays.publication.t}
        for hop in outcome.story.hops:
            if hop.end is not None and not hop.lost:
                holders.setdefault(hop.to, hop.end)
        return holders

    def _restored(self, source: Source, node: int, t: float, made: list[Correction]) -> Restored | None:
        """Return the correction of everything in which a node differs from the source at time t, or None."""
        if not self.replays.can_copy_nodes:
            return None
        run = self.replays.just_before(t, made)
        places = source.differences(run.simulation, node)
        discard(run)
        return Restored(node, t, source, tuple(places)) if places else None

    # --- narrowing them

    def _narrow(self) -> None:
        """Reduce the corrections to those that are needed, and each state to the entries that are needed."""
        if len(self.found) > 1:
            self._works(needed(self.found, self._works))
        for k, correction in enumerate(self.found):
            if isinstance(correction, Restored):
                self._narrow_state(k, correction)

    def _narrow_state(self, k: int, whole: Restored) -> None:
        """Reduce correction k to the variables, and then the entries, that are needed, and make it as late as possible."""

        def works(places: Sequence[Place], t: float = whole.t) -> bool:
            """Try the corrections with only these places in correction k."""
            return self._works(
                [*self.found[:k], replace(whole, places=tuple(places), t=t), *self.found[k + 1 :]]
            )

        def seems_to_work(places: Sequence[Place]) -> bool:
            """Like `works` for a single correction, but true as soon as the node acts as in a successful replay."""
            corrections: list[Correction] = [replace(whole, places=tuple(places))]
            known = [x for x in successes if x.actions(whole.t) != self._unchanged.actions(whole.t)]
            outcome = self.replays.replay(corrections, {self.v}, known=known)
            is_delivered = self.v in outcome.story.delivered
            if is_delivered and not any(outcome is x for x in known):
                self.found, self.outcome = corrections, outcome
                successes.append(outcome)
            return is_delivered

        successes = [self.outcome]
        may_guess = self._can_compare_messages and len(self.found) == 1
        for test in (seems_to_work, works) if may_guess else (works,):
            if works(places := self._needed_places(whole, test)):
                break
        else:
            return
        self.narrowed.add(whole.node)
        # A node may handle the publication several times, and decides at the last time that a correction still helps.
        ends = {hop.end or 0.0 for hop in self.outcome.story.hops if hop.to == whole.node and not hop.lost}
        for t in sorted(ends, reverse=True):
            if t <= whole.t or works(places, t):
                return

    def _needed_places(self, whole: Restored, works: Callable[[list[Place]], bool]) -> list[Place]:
        """Return the entries of a correction that are needed, after dropping the variables that are not needed."""
        variables = [list(group) for _, group in groupby(whole.places, key=lambda place: place[:2])]
        variables = needed(variables, lambda chosen: works([place for group in chosen for place in group]))
        # Of several rows of a table that would each do, the row about the subscriber explains most.
        rows = {
            p.path
            for p in whole.places
            if p.field and p.field.kind.name == "node" and whole.source.value(whole.node, p) == self.v
        }
        return needed(
            sorted((p for group in variables for p in group), key=lambda p: p.path not in rows), works
        )


def needed[T](items: Sequence[T], works: Callable[[list[T]], bool]) -> list[T]:
    """Return a part of the items that works and from which no item can be dropped, preferring the first items.

    All items together must work. Source: Junker, QuickXplain, 2004.
    """

    def reduced(kept: list[T], rest: list[T], is_new: bool) -> list[T]:
        """Return the items of `rest` that are needed beside `kept`."""
        if is_new and works(kept):
            return []
        if len(rest) <= 1:
            return rest
        first, second = rest[: len(rest) // 2], rest[len(rest) // 2 :]
        of_second = reduced(kept + first, second, True)
        return reduced(kept + of_second, first, bool(of_second)) + of_second

    return reduced([], list(items), False)
