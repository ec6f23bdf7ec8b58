"""The search `phases` tries every order of the nodes' timers, with two subscription changes between any firings.

Theory of operation. Leases fail when renewals, expiry and changes fall in an unlucky order over several periods. So time
runs here, on four nodes. Three of them take turns: in a turn, the timers of the highest layer that has timers
fire at that node. The turns repeat after 0.9 of the longest period of these timers. That is the shortest period that the
engine's jitter allows, so a timer only ever fires early, and no subset of the commands can skip a renewal.

The search follows all branches together from one moment to the next, and merges those whose complete states are equal.
At each moment it tests publications on a copy of each branch. The first failure is therefore the earliest.
"""

from collections.abc import Hashable, Iterator, Sequence
from itertools import combinations, count, permutations
from math import inf
from typing import NamedTuple

from engine.check.case import Case, Event
from engine.check.exhaustive.bench import Bench, Saved, sets_own_timers, top_timers
from engine.check.exhaustive.job import Part, Scope
from engine.check.exhaustive.orders import X, subscribed
from engine.check.exhaustive.referee import Breakdown, Referee, Setting, extended, request
from engine.core.engine import JITTER
from engine.core.promises import Promise

TITLE = "Timer phases"
MOST_STATES = 20_000
LINKS = ("AB", "BC", "CD")
CHANGERS, PUBLISHERS = (1, 2), (0, 3)
WARM_UP, FIRST, SECOND, AFTERMATH = 1, 2, 4, 3
"""In periods: when changes begin, by when the first and the second must come, and how long the last one is followed."""
CLOSE_S = 0.1  # between turns that are close together
AFTER_S = (
    0.001  # the model allows the delivery of a publication that is made at the instant of an unsubscription
)


class Plan(NamedTuple):
    """One job of this search. The timers of the nodes in `turns` fire in that order, close together or `spread` evenly."""

    start: Case
    turns: tuple[int, ...]
    spread: bool


class Branch(NamedTuple):
    """A saved state, the subscription changes that led to it, and the nodes that have made these changes.

    Several sequences of changes can lead to one state. `changes` is the sequence that ends first, because its deadlines
    come first. `latest_s` is when the last of the sequences ends, which decides how long the branch is followed.
    """

    saved: Saved
    changes: tuple[Event, ...] = ()
    changed: frozenset[int] = frozenset()
    latest_s: float = -inf


def obstacle(setting: Setting) -> str:
    """Return the reason why this search does not apply to the protocol, or "" if it applies."""
    if sets_own_timers(setting):
        return "no command can make a timer of self.after or self.every fire at a chosen moment"
    if not top_timers(setting):
        return setting.spec.nodes.wording.no_timers
    return "" if setting.unsubscribes else "the protocol has no unsubscriptions"


def plan(setting: Setting, nodes: int, *, short: bool) -> list[Part]:
    """Return the jobs of the search of timer phases, which all have the four nodes A to D, whatever `nodes` is.

    On a line, B and C unsubscribe under each order of the timers of B, C and D. Further jobs spread the timers evenly,
    let B and C subscribe instead, or use the complete graph. The `short` search has at most the first job.
    """
    churns = Promise.CHURN in setting.promises
    if obstacle(setting) or (short and not (churns or setting.promised.single_leaver)):
        return []
    network = setting.network(LINKS)
    leaving, joining = subscribed(network, "BCD"), subscribed(network, "D")
    # The nodes 1, 2 and 3 are B, C and D.
    plans = [Plan(leaving, turns, spread=False) for turns in permutations((3, 2, 1))]
    starts = [leaving, joining]
    if (
        not setting.task.trees
    ):  # with shortcuts, a wrong entry can skip a subscriber that a line would pass anyway
        starts.append(subscribed(setting.network(combinations("ABCD", 2)), "BCD"))
    plans += [Plan(start, turns, spread=True) for start in starts for turns in ((3, 2, 1), (1, 2, 3))]
    promise = Promise.CHURN if churns else Promise.QUIET
    return [Part(4, promise, job) for job in (plans[:1] if short else plans)]


def describe(setting: Setting, parts: Sequence[Part]) -> Scope:
    """Return the report's description of what this search varies and holds fixed."""
    covered = (
        f"On the line A–B–C–D, the timers of B, C and D fire in {'every' if len(parts) > 1 else 'one'} order in quick "
        f"succession, and B and C unsubscribe between any two firings. The first change comes within one period, and "
        f"the second within {SECOND - WARM_UP} periods. A and D publish between all firings."
    )
    if len(parts) > 1:
        complete = "" if setting.task.trees else ", and on the complete graph of 4 nodes"
        covered += (
            f" The same is done with the timers spread evenly over the period, in both cyclic orders: on the line, on "
            f"the line with B and C subscribing instead{complete}."
        )
    return Scope(
        TITLE,
        "4 nodes, 2 changes",
        covered,
        f"The firings repeat after {1 - JITTER:g} periods. Messages keep their order, nothing fails, and the timers of A "
        f"and of lower layers keep their ordinary schedule. A branch ends when it is correct {AFTERMATH} periods after its "
        "last change, or else after the settling time.",
    )


def search(referee: Referee, job: Plan) -> Iterator[None]:
    """Settle the job's network, and then follow every timing of the subscription changes until it has settled again."""
    bench = Bench(referee.setting, job.start, X, X)
    try:
        bench.settle(fully=True)
    except Breakdown as error:
        yield from referee.confirm(job.start, error)
    yield from _Timeline(referee, job, bench).follow()


class _Timeline:
    """Advances all branches of one job in step. `_firings` has the timer commands so far, which all branches share."""

    def __init__(self, referee: Referee, job: Plan, bench: Bench) -> None:
        self._referee, self._job, self._bench = referee, job, bench
        self._timers = top_timers(referee.setting)
        self._begin = bench.sim.now
        self._period = (1 - JITTER) * max(bench.sim.periods[k] for k in self._timers)
        self._firings: list[Event] = []
        self._events: list[Event] = []  # the changes and the publication of the branch that is being followed

    def _moments(self) -> Iterator[tuple[int, float, int | None]]:
        """Yield (period number, time, node whose timers fire) endlessly. The node is None for a moment between firings."""
        turns = self._job.turns
        # The nodes' turns are `gap` apart. A moment without a firing comes `lead` before each turn, and also after
        # the last turn unless the turns are spread over the whole period.
        gap = self._period / len(turns) if self._job.spread else min(CLOSE_S, self._period / (len(turns) + 1))
        lead = min(CLOSE_S, gap) / 2
        for period in count():
            for k, v in enumerate((*turns, None)):
                t = self._begin + period * self._period + k * gap
                if v is not None or not self._job.spread:
                    yield period, round(t, 3), None
                if v is not None:
                    yield period, round(t + lead, 3), v

    def follow(self) -> Iterator[None]:
        """Advance, merge and test the branches at each moment, until all have settled or the limit of states is reached."""
        bench, result = self._bench, self._referee.result
        branches, pending_firing = [Branch(bench.save())], None
        for period, t, v in self._moments():
            # A firing is only recorded here. Each branch carries it out on its way to the next moment.
            if v is not None:
                pending_firing = t, v
                firing = {"t": t, "do": "set-timer", "node": bench.ids[v], "in_s": 0}
                self._firings += [{**firing, "timer": bench.timer_names[k]} for k in self._timers]
                continue
            successors: dict[Hashable, Branch] = {}
            for branch in branches:
                try:
                    for successor in self._continuations(branch, pending_firing, period, t):
                        # Branches are merged if their states are equal and the same nodes have changed their subscriptions.
                        key = successor.saved.key(), successor.changed
                        successors[key] = self._merged(successors.get(key, successor), successor)
                except Breakdown as error:
                    yield from self._confirm(error)
                yield
            # Test each branch with publications, and keep the branches that have not settled yet.
            branches, pending_firing = [], None
            for branch in successors.values():
                try:
                    if not self._has_settled(branch, period):
                        branches.append(branch)
                except Breakdown as error:
                    yield from self._confirm(error)
                yield
            result.states += len(successors)
            if not branches or result.states > MOST_STATES:
                result.cut_short = bool(branches)
                return

    def _continuations(
        self, branch: Branch, turn: tuple[float, int] | None, period: int, t: float
    ) -> Iterator[Branch]:
        """Advance a branch to time t, and return it unchanged and with each sequence of changes that it may make then.

        turn: the time and the node of a timer firing before t, if there is one.
        period: the number of the timer period that contains t. Subscriptions may change only in the early periods.
        """
        bench, self._events = self._bench, list(branch.changes)
        bench.restore(branch.saved)
        if turn is not None:
            bench.advance(turn[0])
            for k in self._timers:
                bench.fire(turn[1], k)
        bench.advance(t)
        continuations = [branch._replace(saved=bench.save())]
        # The list grows during the loop, so a second change can follow the first at the same moment.
        # Each node in `CHANGERS` toggles its subscription to filter 0 at most once.
        for parent in continuations:
            if WARM_UP <= period < (SECOND if parent.changed else FIRST):
                for v in CHANGERS:
                    if v not in parent.changed:
                        on = (v, 0) not in parent.saved.subscriptions
                        change = request(t, "subscribe" if on else "unsubscribe", bench.ids[v], X[0])
                        self._events = [*parent.changes, change]
                        bench.restore(parent.saved)
                        bench.subscribe(v, 0, on=on)
                        continuations.append(
                            Branch(bench.save(), tuple(self._events), parent.changed | {v}, t)
                        )
        return iter(continuations)

    def _merged(self, a: Branch, b: Branch) -> Branch:
        """Merge two branches with equal states, keeping the earlier changes and the later `latest_s`."""
        return min(a, b, key=self._last_change)._replace(latest_s=max(a.latest_s, b.latest_s))

    def _last_change(self, branch: Branch) -> float:
        """Return the time of the branch's last subscription change, or the start of the search if it has none."""
        return float(branch.changes[-1]["t"]) if branch.changes else self._begin

    def _has_settled(self, branch: Branch, period: int) -> bool:
        """Let each end of the network publish from the branch's state, and return whether the branch can be dropped.

        It can once it may change no more subscriptions, enough time has passed, and all layers and deliveries are
        correct. Raises Breakdown if a delivery or a layer is wrong although the protocol promises otherwise by now.
        """
        bench, setting, saved = self._bench, self._referee.setting, branch.saved
        subscribers = sorted(v for v, _ in saved.subscriptions)
        last_change_s = self._last_change(branch)
        # Publish just after a change, because a delivery at the instant of an unsubscription would be allowed.
        t = round(saved.now + AFTER_S, 3) if branch.changes and last_change_s == saved.now else saved.now
        must_be_settled = last_change_s + setting.promised.settle_s <= saved.now or not branch.changes
        required_receivers = subscribers if must_be_settled else self._owed_early(branch, subscribers)
        may_end = saved.now - branch.latest_s >= min(setting.promised.settle_s, AFTERMATH * self._period)
        may_end = may_end and (len(branch.changed) == len(CHANGERS) or period >= SECOND)
        for v in PUBLISHERS:
            self._referee.result.cases += 1
            self._events = [*branch.changes, request(t, "publish", bench.ids[v], X[0])]
            bench.restore(saved)
            bench.advance(t)
            # Both publishers start from the same state, so the layers are checked only for the first.
            if v == PUBLISHERS[0] and (may_end or must_be_settled) and not bench.is_correct():
                if must_be_settled:
                    raise Breakdown("a layer is wrong after the settling time", t)
                may_end = False
            if not bench.serves(v, required_receivers, subscribers):
                raise Breakdown(f"a publication of {bench.ids[v]} goes wrong", bench.sim.now)
            may_end = may_end and all(bench.has_got_once(w) for w in subscribers if w != v)
        return may_end

    def _owed_early(self, branch: Branch, subscribers: list[int]) -> list[int]:
        """Return the subscribers that must get publications even before the settling time after the last change is over.

        These are all subscribers once the shorter deadline for new subscriptions (`subscribe_s`) has passed. Otherwise
        they are the unchanged subscribers, if the protocol promises that changes at other nodes do not disturb them.
        """
        setting, actions = self._referee.setting, [change["do"] for change in branch.changes]
        subscribe_s, last_change_s = setting.promised.subscribe_s, self._last_change(branch)
        if (
            subscribe_s is not None
            and "unsubscribe" not in actions
            and last_change_s + subscribe_s < branch.saved.now
        ):
            return subscribers
        is_single_leaver = setting.promised.single_leaver and actions == ["unsubscribe"]
        unchanged = [v for v in subscribers if v not in branch.changed]
        return unchanged if is_single_leaver or Promise.CHURN in setting.promises else []

    def _confirm(self, error: Breakdown) -> Iterator[None]:
        """Let the referee simulate the current branch as a scenario, to confirm its failure."""
        events = sorted((*self._firings, *self._events), key=lambda event: event["t"])
        yield from self._referee.confirm(extended(self._job.start, events), error)
