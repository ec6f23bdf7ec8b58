"""Finds the event behind a missed delivery, such as a new subscription or a cut link, and words it with its age.

Theory of operation. The search for corrections shows what was wrong, but not what made it wrong. This module knows no
protocol either. It replays the run without each of the latest commands, or with an earlier subscription, and calls a
command the cause only if the subscriber then receives the publication. Otherwise the headline says "after": it names the
movement, the start, the radio's losses or the latest command, none of which a replay has confirmed.

Such a replay may deliver only because it also avoids a fault: an earlier subscription passes before the loss burst that
has destroyed the real subscription. So a fault is named too if a replay without that fault alone delivers.

A subscription is late if a replay delivers in which it is made up to 30 s earlier; on a lossy radio, it must also be too
late in a replay without losses. With losses, movement or a withheld copy, any change of the past can deliver by chance,
so only the commands of the last 30 s are tried. These times are longer on a slow radio.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import takewhile
from typing import NamedTuple

from engine.commands.add_node import AddNode
from engine.commands.change_links import ChangeLinks
from engine.commands.command import Command
from engine.commands.outage import Outage, Target
from engine.core.trace import BY_CHANCE, REASONS
from engine.documents.wording import enumerated
from engine.run.run import Run
from engine.run.why.command_words import CommandWords, span
from engine.run.why.references import in_periods
from engine.run.why.replays import LeftOut, TooLong
from engine.run.why.search import RECENT_S, Search, needed

MOST_SINGLES = 4
"""The number of commands that are left out alone, before all are left out together."""
MOST_TOGETHER = 40
NAMED_EVENTS = 2
"""If more commands are the cause together, the others are only counted."""
FORMING_S = 30.0
"""Until this time, a value that has never been right is blamed on the start, even if messages get lost."""
_OUT_OF_DATE = "was out of date"


class Condition(NamedTuple):
    """An event that is no command: its words in a headline, and the time, title and text of its step."""

    phrase: str
    t: float
    title: str
    text: str
    effect: str = "had not caught up"
    """What it means for a node with a wrong value."""


@dataclass(frozen=True)
class Event:
    """The commands or the condition before a miss. `is_cause` if a replay with these `changes` delivers."""

    changes: Sequence[LeftOut] = ()
    is_cause: bool = False
    condition: Condition | None = None
    hindered: Sequence[LeftOut] = ()
    """Other changes with which a replay delivers too, but whose commands do no harm without this event."""

    @property
    def commands(self) -> list[Command]:
        """The commands, in the order of time."""
        return sorted((x.command for x in (*self.changes, *self.hindered)), key=lambda command: command.t)

    @property
    def effect(self) -> str:
        """What the event means for a node with a wrong value, as a predicate."""
        if self.condition:
            return self.condition.effect
        if any(command.corrupts for command in self.commands):
            return "had not recovered"
        return _OUT_OF_DATE if all(c.changes_loss for c in self.commands) else "had not caught up"

    @property
    def is_subscription(self) -> bool:
        """Whether the cause is only that the subscription was new."""
        return self.is_cause and _is_subscription(self.changes)

    @property
    def hinders_subscription(self) -> bool:
        """Whether the subscription was new, and would have been in time without this event."""
        return _is_subscription(self.hindered)


def _is_subscription(changes: Sequence[LeftOut]) -> bool:
    return bool(changes) and all(change.earlier_t is not None for change in changes)


def _latest_movement(
    run: Run, commands: Sequence[Command], t: float
) -> tuple[float, float, list[int]] | None:
    """Return the beginning and the end of the latest movement up to time t, if it is recent, and the nodes that moved."""
    halted_s, went, halt = 0.0, 0.0, None
    for c in commands:
        if c.do == "halt" and halt is None:
            halt = c.t
        elif c.do == "go" and halt is not None:
            halted_s, went, halt = halted_s + c.t - halt, c.t, None
    until = (
        t if halt is None else halt
    ) - halted_s  # the paths have a clock of their own, which `halt` stops
    legs = sorted(
        (leg.begin_s, min(leg.end_s, until), v)
        for v, path in run.scenario.ways(run.setup.first_network).legs.items()
        for leg in takewhile(lambda leg: leg.begin_s < until, path)
        if (leg.x, leg.y) != (leg.to_x, leg.to_y)
    )
    began, ended, movers = 0.0, 0.0, list[int]()
    for begin, end, v in legs:
        if begin > ended:
            began, movers = begin, []
        ended = max(ended, end)
        movers += [v] if v not in movers else []
    ended = t if halt is None and ended == until else ended + halted_s
    return (
        (max(began + halted_s, min(went, ended)), ended, movers)
        if movers and ended >= t - in_periods(run, RECENT_S)
        else None
    )


class Events:
    """Finds and words the events before the miss that `search` has examined. `run` has replayed the publication."""

    def __init__(self, search: Search, run: Run, words: CommandWords) -> None:
        self._search, self._run, self._words = search, run, words
        self._t = search.replays.publication.t
        dropped = run.simulation.sim.dropped
        self.has_newcomer = any(
            isinstance(c, AddNode) and c.t >= self._t - self._search.recent_s
            for c in search.commands.values()
        )
        """Whether a node has joined recently, which no replay can undo."""
        self._is_lossy = any(dropped[REASONS.index(how)] for how in BY_CHANCE)

    # --- finding the event

    def cause(self, until: float, suspects: Sequence[Command], *, by_chance: bool) -> Event | None:
        """Return the fewest commands without which a replay delivers. `suspects` and those up to `until` go first.

        `by_chance`: whether the miss may depend on the protocol's random numbers. Raises TooLong.
        """
        changes = self._changes(until, suspects, by_chance=by_chance)
        fewest = self._fewest(changes)
        return self.with_faults(fewest, changes) if fewest else None

    def with_faults(self, found: Sequence[LeftOut], others: Sequence[LeftOut] | None = None) -> Event:
        """Return the event behind changes that deliver. It is a fault among `others`, if they also avoid that fault."""
        if others is None:
            others = self._changes(self._t, (), by_chance=False)
        faults = [x for x in found if x.command.effect == "fault"]
        harmless = [x for x in found if x not in faults]
        # Beside a fault, only lost messages mislead: they make the protocol look slow to recover from it.
        rivals = [x for x in others if x.command.effect == "fault" and (harmless or x.command.changes_loss)]
        try:
            if more := self._fewest([x for x in rivals if x not in found], faults if harmless else ()):
                if not harmless:
                    return Event(more, is_cause=True, hindered=faults)
                repairs = [self.repair_of(x.command) for x in (*faults, *more)]
                hindered = [x for x in harmless if x.command not in repairs]
                return Event([*faults, *more], is_cause=True, hindered=hindered)
            if _is_subscription(found) and (losses := self._losses_after(found)):
                return losses
        except TooLong:
            return Event(found, is_cause=not harmless)
        return Event(found, is_cause=True)

    def _fewest(self, changes: Sequence[LeftOut], beside: Sequence[LeftOut] = ()) -> list[LeftOut]:
        """Return the fewest changes with which a replay delivers, if it also makes those `beside`. Raises TooLong."""
        search = self._search

        def works(some: Sequence[LeftOut]) -> bool:
            """Return whether the subscriber receives the publication if nothing but these commands is changed."""
            return search.v in search.replays.replay([*beside, *some], {search.v}).story.delivered

        for change in changes[:MOST_SINGLES]:
            if works([change]):
                return [change]
        return needed(changes, works) if len(changes) > 1 and works(changes) else []

    def _losses_after(self, subscriptions: Sequence[LeftOut]) -> Event | None:
        """Return the radio's losses, if a new subscription is in time in a replay without them. Raises TooLong."""
        t = min(x.command.t for x in subscriptions)
        if not (self._is_lossy and t < self._t and self._search.replays.without_losses(t, self._search.v)):
            return None
        text = "The radio loses messages while the subscription is on its way."
        condition = Condition("because the radio lost messages", t, "Messages get lost", text)
        return Event(is_cause=True, condition=condition, hindered=subscriptions)

    def suspected(self, suspects: Sequence[Command]) -> Event | None:
        """Return the latest of these commands."""
        return next((Event([x]) for x in self._search.undoings() if x.command in suspects), None)

    def latest(self, until: float) -> Event | None:
        """Return the latest recent command up to time `until` that has changed the network."""
        changes = (
            x for x in self._search.undoings() if x.earlier_t is None and x.command.do not in ("halt", "go")
        )
        return next(
            (Event([x]) for x in changes if self._t - self._search.recent_s <= x.command.t <= until), None
        )

    def movement(self) -> Event | None:
        """Return the movement of the nodes, or the changes of a link trace, if they went on until recently."""
        commands = [c for c in self._search.commands.values() if c.t <= self._t]
        if traced := [
            c.t for c in commands if isinstance(c, ChangeLinks) and c.t >= self._t - self._search.recent_s
        ]:
            phrase, text = (
                f"{self._after(traced[-1])} the links changed",
                "The network follows a trace of its links.",
            )
            return Event(condition=Condition(phrase, traced[-1], "The links change", text))
        if (stretch := _latest_movement(self._run, commands, self._t)) is None:
            return None
        began, ended, movers = stretch
        who = self._search.case.names[movers[0]] if len(movers) == 1 else "the nodes"
        phrase = f"after {who} had been moving for {span(self._t - began)}"
        if ended < self._t:
            phrase = f"{self._after(ended)} {who} had moved"
        title = f"{who} starts to move" if len(movers) == 1 else "The nodes start to move"
        return Event(condition=Condition(phrase, began, title, "Links appear and break from this moment on."))

    def start_or_losses(self, *, was_right: bool) -> Event | None:
        """Return the start or the radio's losses, if either can explain a wrong value. `was_right`: it was right before."""
        v, publications = (
            self._search.v,
            self._run.publications[: self._search.replays.publication.number - 1],
        )
        is_new = not any(v in p.delivered and v != p.node for p in publications)
        forming_s = self._run.scaled_time(FORMING_S if self._is_lossy else RECENT_S)
        if is_new and self._t <= forming_s and not (was_right and (self._is_lossy or self.latest(self._t))):
            text = "The nodes start without any knowledge of the network."
            phrase = f"only {span(self._t)} after the network started"
            phrase += " on a radio that loses messages" * self._is_lossy
            return Event(condition=Condition(phrase, 0.0, "The network starts", text, "was not ready yet"))
        if self._is_lossy:
            text = (
                "The radio loses messages in this run, including the messages that keep the nodes up to date."
            )
            phrase = "after earlier messages had been lost on the radio"
            return Event(
                condition=Condition(
                    phrase, max(0.0, self._t - self._search.recent_s), "Messages get lost", text, _OUT_OF_DATE
                )
            )
        return None

    def _changes(self, until: float, suspects: Sequence[Command], *, by_chance: bool) -> list[LeftOut]:
        """Return the changes that undo the commands: the suspects first, and then the latest up to time `until`."""
        by_chance |= self._is_lossy or self._run.scenario.mobility.moves

        def is_worth_trying(c: Command) -> bool:
            """Whether a replay without this command can show that it was the cause."""
            if isinstance(c, AddNode):
                return False  # later nodes and publications would get other numbers
            # Any old change gives the run another course, in which it may deliver by chance.
            is_recent = c.t >= self._t - self._search.recent_s / 2
            return is_recent or c in suspects or c.changes_loss or not (by_chance or c.effect == "repair")

        changes = [change for change in self._search.undoings() if is_worth_trying(change.command)]
        # A lossless radio delivers after many other events too, so it must not hide them.
        changes.sort(key=lambda x: (x.command.changes_loss, x.command not in suspects, x.command.t > until))
        return changes[:MOST_TOGETHER]

    # --- wording it

    def headline(self, event: Event) -> str:
        """Return the words that follow "missed the publication", such as "because the link e–c failed 5 s earlier"."""
        if event.condition:
            return event.condition.phrase
        commands = [c for c in event.commands if not (event.hinders_subscription and c.do == "subscribe")]
        last = commands[-1]
        if not event.is_cause and last.t <= self._t and not self.repair_of(last):
            return f"{self._after(last.t)} {' '.join(self._words.brief(last))}"
        subjects: dict[str, list[str]] = {}  # by what they did
        for subject, did in map(self._phrase, commands[-NAMED_EVENTS:]):
            subjects.setdefault(did, []).append(subject)
        phrases = [
            f"{enumerated(who)} {did.replace('was ', 'were ', len(who) > 1 and did.startswith('was '))}"
            for did, who in subjects.items()
        ]
        if (more := len(commands) - NAMED_EVENTS) > 0:
            phrases[-1] += f", after {'another event' if more == 1 else f'{more} other events'}"
        return f"{'because' if event.is_cause else 'after'} {enumerated(phrases)}"

    def subscription(self, event: Event) -> str:
        """Return a clause that says what an event has done to the subscription that it has hindered."""
        is_lost = all(x.command.changes_loss for x in event.changes)
        when = self._when(max(x.command.t for x in event.hindered))
        return f"its subscription, made {when}, {'was lost on the way' if is_lost else 'did not get through in time'}"

    def _phrase(self, command: Command) -> tuple[str, str]:
        """Return a command's subject, and its predicate with its age and with the repair that has followed a failure."""
        if command.do == "subscribe":
            return "it", f"had subscribed {'only ' * (command.t < self._t)}{self._when(command.t)}"
        subject, did = self._words.brief(command)
        did += f"{',' * (did[-1].isdigit() or did.endswith(('%', ' s')))} {self._when(command.t)}"
        if (repair := self.repair_of(command)) is None:
            return subject, did
        is_split = command.outage == Outage("links", "fails") and not command.target_link
        return subject, f"{did} and {'was rejoined' if is_split else 'came back'} {self._when(repair.t)}"

    def repair_of(self, fault: Command) -> Command | None:
        """Return the command that has restored the last of a failure's targets before the publication."""
        if not fault.outage or fault.outage.change != "fails":
            return None
        down: set[Target] = set()
        for index, c in self._search.commands.items():
            if c == fault and not down:
                down.update(self._search.replays.targets[index])
            elif down and c.outage and not c.outage.takes_out and c.t <= self._t:
                down.difference_update(self._search.replays.targets[index])
                if not down:
                    return c
        return None

    def _after(self, t: float) -> str:
        """Return the words before an event at time t, such as "5 s after"."""
        return f"{span(self._t - t)} after" if t < self._t else "just after"

    def _when(self, t: float) -> str:
        """Return the age of an event at the time of the publication."""
        if t == self._t:
            return "at the same moment"
        return f"{span(self._t - t)} earlier" if t < self._t else f"{span(t - self._t)} after the publication"
