"""Makes reference runs, in which the same publication should reach the subscriber. They supply routes and right values.

The reference is the run after 60 s of healing, then the run without faults, and then the run 2 s and 8 s later. The
search also tries single losses and nodes, and leaves out single commands. In a large network, the healing is the most
expensive part of a search, so a run that already delivers after part of that time is tried first.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from engine.commands.command import Command
from engine.commands.halt import Halt
from engine.core.errors import PluginError, ProtocolBug, ScenarioError
from engine.run.agenda import apply_now
from engine.run.run import Run
from engine.run.why.replays import Outcome, Replays, discard, story_of
from engine.run.why.variables import Source

HEALING_S = 60.0
SOON_S = (2.0, 8.0)
MOST_EVENTS = 400_000
"""A reference run simulates at most this many events before it publishes."""
EARLY_EVENTS = 100_000
"""After this many events of healing, the run is tried for the first time."""


@dataclass(frozen=True)
class Reference:
    """A reference run just before it publishes, and the nodes on its route to the subscriber, if it has such a route."""

    source: Source
    route: list[int]


def in_periods(run: Run, seconds: float) -> float:
    """Stretch a time that assumes periods of about a second, if the radio needs longer periods."""
    return seconds * run.scenario.radio.period_scale


def references(replays: Replays, v: int, commands: dict[int, Command]) -> Iterator[Reference]:
    """Yield the healed run, the run without faults, and the run a little later. `commands` are the run's, by index.

    The healed run comes first, because its values are right for the network as it is at the publication.
    """
    faults = [c.t for c in commands.values() if c.effect == "fault" and c.t <= replays.publication.t]
    for ahead_s, first_fault_s in (
        (HEALING_S, None),
        *((0.0, t) for t in faults[:1]),
        *((s, None) for s in SOON_S),
    ):
        with suppress(PluginError, ProtocolBug, ScenarioError):
            if (run := _until_publication(replays, first_fault_s)) is None:
                continue
            until, last_event = run.now + in_periods(run, ahead_s), run.events + MOST_EVENTS
            may_be_early = ahead_s == HEALING_S and replays.can_copy_nodes
            if may_be_early and not replays.advance(run, until, EARLY_EVENTS):
                events_left = replays.events_left
                if (early := _reference(replays, replays.copier(run)(), v, commands)).route:
                    yield early
                replays.events_left = events_left  # a failed attempt must not prevent the later ones
            replays.advance(run, until, max(1, last_event - run.events))
            yield _reference(replays, run, v, commands)


def _until_publication(replays: Replays, first_fault_s: float | None) -> Run | None:
    """Return a copy without loss that has skipped the publication, and skips all later commands; None if it is too long.

    With `first_fault_s`, it has also skipped all faults and repairs.
    """
    run = replays.copy() if first_fault_s is None else replays.before(first_fault_s)
    is_over = False

    def leaves_out(index: int, command: Command) -> bool:
        """Return whether to skip a command."""
        nonlocal is_over
        is_over |= index == replays.publish_index
        return is_over or (first_fault_s is not None and command.effect in ("fault", "repair"))

    run.leaves_out = leaves_out
    if first_fault_s is not None:
        run.simulation.set_loss(0.0, None)
    if not replays.advance(run, replays.publication.t, MOST_EVENTS):
        return None
    run.simulation.interpreted().sim.set_loss(0.0)
    if run.scenario.mobility.moves:
        Halt.at(run.now).apply(run.simulation, 0)
    return run


def _reference(replays: Replays, run: Run, v: int, commands: dict[int, Command]) -> Reference:
    """Publish in a copy of the run, or in the run itself if its nodes cannot be copied."""
    publication, index = replays.publication, replays.publish_index
    assert index is not None
    source = Source(run.simulation, run.now - publication.t)
    if replays.can_copy_nodes:
        run = replays.copier(run)()
        run.leaves_out = lambda *_: True
    run.watch("publications")
    run.drain()
    apply_now(run.simulation, index, commands[index])
    number = len(run.publications)
    replays.advance(run, run.now)
    replays.spread(run, number, {v})
    way = Outcome(story_of(run, number)).way_to(v)
    if replays.can_copy_nodes:
        discard(run)
    return Reference(source, [way[0].node, *(hop.to for hop in way)] if way else [])
