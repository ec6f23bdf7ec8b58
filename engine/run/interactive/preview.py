"""Previews a publication, perhaps after a failure, by giving these commands to a copy of the run.

The copy has the run's random state and its scheduled commands, so it does exactly what the run would do. It continues by
the rule of the report's delivery accounting (`engine.run.measure.books`), but with far smaller limits.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import chain
from typing import Any

from engine.commands.publish import Publish
from engine.commands.request import Request
from engine.core.declare import NONE
from engine.core.trace import Record
from engine.run.air.losses import LossFilter
from engine.run.air.recorder import Recorder
from engine.run.air.types import Air
from engine.run.intervals.types import Intervals
from engine.run.intervals.watch import IntervalWatch
from engine.run.measure.books import may_change
from engine.run.measure.delivery_states import DeliveryState, awaited, is_travelling, states
from engine.run.measure.held import HeldPublications
from engine.run.run import Run
from engine.run.why.story import Story, read
from engine.scenario.scenario import Scenario

MOST_PUBLISHERS = 3
MOST_EVENTS, MOST_S = 30_000, 60.0
"""A copy stops after about this many events, or after this much virtual time."""
SLICE_EVENTS = 500
FIRST_STEP_S, STEP_SHARE = 0.02, 0.25
"""The time until the next look at the publication is this share of its age, but at least `FIRST_STEP_S`."""
LINKS_A_NODE, RECORDS_A_NODE = 10, 200
"""Copying this many links, or this many records of the past, costs about as much as copying a node."""

Document = dict[str, Any]
"""A command as JSON data, without a time."""


def copy_size(run: Run) -> int:
    """Estimate the cost of copying the run, as a number of nodes."""
    size = max(len(run.network.ids), len(run.network.links) // LINKS_A_NODE)
    if run.simulation.compiled:  # it lists the publications only on request
        return size
    records = len(run.applied) + sum(len(p.sends) + len(p.hops) for p in run.publications)
    return max(size, records // RECORDS_A_NODE)


def failure(where: Sequence[str]) -> list[Document]:
    """Return the command that fails a node or the link between two nodes, or no command if `where` is empty."""
    if len(where) == 1:
        return [{"do": "fail-node", "node": where[0]}]
    return [{"do": "fail-link", "link": list(where)}] if where else []


def publish_commands(run: Run, node: str | None, topic: Document, where: Sequence[str]) -> list[Document]:
    """Return the `publish` commands to try after the failure at `where`, at most `MOST_PUBLISHERS`.

    Without `node`, the publishers are those of the scenario: the latest first, and then the next. If none of them can
    publish, a node at the failure does. Without a `topic` (a channel or a content), each keeps its own topic.
    """
    past = (run.event(index)[1] for index in reversed(run.applied))
    future = sorted([*run.scenario.events, *run.schedule.planned], key=lambda command: command.t)
    requests = [command for command in chain(past, future) if isinstance(command, Request)]
    publishing = [command for command in requests if isinstance(command, Publish)]

    def command_of(publisher: str) -> Document:
        """Return the command with which this node publishes."""
        model = next(chain((c for c in publishing if c.node == publisher), publishing, requests), None)
        own_topic = {"channel": "news"} if model is None else {"content": model.about}
        return {"do": "publish", "node": publisher, **(topic or own_topic)}

    def can_publish(publisher: str) -> bool:
        """Whether this node exists, has an application, and works after the failure."""
        if publisher not in run.network or [publisher] == list(where):
            return False
        v = run.network.index(publisher)
        return run.simulation.is_alive(v) and run.simulation.serves(v)

    if node is not None:
        return [command_of(node)]
    publishers = list(filter(can_publish, dict.fromkeys(command.node for command in publishing)))
    publishers = publishers or list(filter(can_publish, [*where, *run.network.ids]))[:1]
    return list(map(command_of, publishers[:MOST_PUBLISHERS]))


@dataclass
class Trial:
    """A copy of a run that tries one publication. Exhaust `simulate` before reading the other members."""

    run: Run

    @classmethod
    def resume(cls, scenario: Scenario, snapshot: bytes) -> Trial:
        """Copy the run whose `kept` returned this snapshot."""
        return cls(Run(scenario, drawn=False, judged=False, saved=snapshot, causes=False))

    def simulate(self, commands: Sequence[Document]) -> Iterator[None]:
        """Give the commands, of which the last publishes, and follow that publication. Raises ScenarioError.

        This yields after about every `SLICE_EVENTS` events, so that the caller can do other work or give up.
        """
        run, held = self.run, HeldPublications()
        self._recorder, self._intervals = Recorder(run), IntervalWatch(run)
        for command in commands:
            run.command(command)
        self.publication = p = run.publications[-1]
        self._intervals.only = p.number
        self._event_limit, pause_at = run.events + MOST_EVENTS, run.events + SLICE_EVENTS
        until = run.now
        while run.events < self._event_limit:
            if run.now >= until:
                # Only a missing delivery is worth the long wait for copies that Ringcast cannot see.
                may_arrive = p.missing() and (
                    may_change(run, p.number, p.number - 1) or held.waiting(run, [p])
                )
                if not (may_arrive or is_travelling(run, p)) or run.now >= p.t + run.scaled_time(MOST_S):
                    return
                until = run.now + max(FIRST_STEP_S, STEP_SHARE * (run.now - p.t))
            run.advance(until, SLICE_EVENTS)
            if run.events >= pause_at:
                pause_at = run.events + SLICE_EVENTS
                yield

    @property
    def is_cut_short(self) -> bool:
        """Whether the limit on events was reached while the publication was on its way to a reachable subscriber."""
        return self.run.events >= self._event_limit and (
            DeliveryState.ON_ITS_WAY in awaited(self.run, self.publication)
        )

    def states(self) -> dict[int, DeliveryState]:
        """Return the delivery state of each subscriber."""
        return states(self.run, self.publication)

    @cached_property
    def _records(self) -> list[Record]:
        return self.run.drain()

    def air(self) -> Air | None:
        """Return the publication's frames if a node has broadcast it."""
        described = self._recorder.follow(self.publication.number)
        self._recorder.read(self._records)
        return described.air if self.publication.is_broadcast else None

    def intervals(self) -> Intervals | None:
        """Return the publication's copies on the ring, if the protocol declares intervals."""
        self._intervals.read(self._records)
        return self._intervals.described.get(self.publication.number)

    def story(self) -> tuple[Story, set[int]]:
        """Return the publication's hops, and the indices of the hops on the routes to its subscribers."""
        log = self.run.simulation.deliveries
        story = read(LossFilter(self.run)(self._records), log.kinds, self.publication.number, log)
        arrivals = (story.arrivals.get(v, NONE) for v in self.states())
        return story, {hop for last in arrivals for hop in story.way(last)}
