"""Determines a run's outlook: whether the protocol promises to recover from the faults since it was last legitimate.

Commands declare the promises that cover them. This adds what depends on the network: partitions and merges, who is a
client, links that still work one way only, and a radio that loses messages. Parameters can void promises, and so can
links that reorder messages, if the protocol assumes that they do not.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from operator import attrgetter
from typing import Literal, NamedTuple, TypeAlias
from weakref import WeakKeyDictionary

from engine.commands.change_links import ChangeLinks
from engine.commands.command import Command
from engine.commands.move_node import MoveNode
from engine.commands.node_registry import NodeRegistry
from engine.core.declare import Role
from engine.core.promises import CHECKED_NODES, Promise
from engine.networks.network import components
from engine.run.simulation.pending import postponed_until
from engine.run.state import RunState
from engine.scenario.schedule import Schedule

LOST = "The protocol does not promise to recover lost messages."
LOSSY = "Promises hold only on a radio that loses nothing."

State: TypeAlias = Literal["promised", "unpromised", "lossy", "overdue"]
Damage: TypeAlias = Literal["links", "memory", "messages"]
"""Links or nodes have come or gone; variables were corrupted; messages were lost."""

_GROUPS: WeakKeyDictionary[RunState, dict[tuple[Promise, ...] | None, list[int]]] = WeakKeyDictionary()
"""Indices into a run's `disturbances`: the changes of its trace by the promises they need, and under None the rest."""


class Outlook(NamedTuple):
    """Whether the protocol is guaranteed to recover, and otherwise the `reason` why it may not.

    promised: it will recover. unpromised: no promise covers these faults. lossy: a promise would cover them, but messages
    keep getting lost. overdue: a promise covers them, but its settling time has passed.
    """

    state: State
    reason: str = ""


def outlook(run: RunState, at: float | None = None) -> Outlook:
    """Return whether the protocol promises to recover from the commands up to time `at`, by default now, and if not, why.

    Only the commands since the run was last legitimate count. The radio counts in its current state.
    """
    until = run.now if at is None else at
    commands, missing_promises = _decisive_commands(run, until), weaknesses(run)
    if reason := run.broken_assumption(since=commands[0].t if commands else 0.0):
        return Outlook("unpromised", reason)
    if missing_promises:
        needed = _needed(
            run, commands, by_parts=Promise.PARTITION in missing_promises or Promise.MERGE in missing_promises
        )
        if (broken := next((promise for promise in needed if promise in missing_promises), None)) is not None:
            return Outlook("unpromised", missing_promises[broken])
    # A protocol that cannot recover from corrupted state is not expected to recover from lost messages either.
    if Promise.CORRUPTION in missing_promises and has_lost(run, commands):
        return Outlook("unpromised", LOST)
    if _is_lossy(run):
        return Outlook("lossy", LOSSY)
    if reason := _outside_promises(run):
        return Outlook("unpromised", reason)
    # A recovery is overdue only in a small, static network without loss bursts, where the promised time applies.
    last_recovery, settle_s = run.recoveries.last, run.protocol.promised.settle_s
    is_calm = not run.simulation.losses.bursts and run.simulation.movement is None
    is_timed = is_calm and len(run.network.ids) <= CHECKED_NODES
    is_late = run.now - max(last_recovery.changed_s, postponed_until(run.simulation)) > settle_s
    if is_timed and run.layers and last_recovery.changed_s <= until and last_recovery.end is None and is_late:
        return Outlook("overdue", f"With default parameters it promises to settle within {settle_s:g} s.")
    return Outlook("promised")


def _outside_promises(run: RunState) -> str:
    """Return a sentence about a scenario setting that may keep any protocol from recovering, or "" if there is none."""
    radio, depth = run.scenario.radio, run.protocol.name_of(Role.MAX_DEPTH)
    if radio.constant_delay_s is None and radio.slow_hop_s > run.round_s:
        return "Messages may arrive later than the protocol's timers allow."
    limit = run.scenario.protocol.params.get(depth)
    if limit and max(run.simulation.trees().dist) > run.params[depth]:
        return f"The tree is deeper than {depth} = {limit}."
    return ""


def weaknesses(run: RunState) -> dict[Promise, str]:
    """Return the guarantees that the protocol does not give with this run's parameters, each with the reason."""
    # A parameter can declare values that void certain promises.
    voided = {
        promise: f"{p.name} = {voids.value}: {voids.reason}"
        for p in run.protocol.all_params()
        for voids in p.voids
        if run.params[p.name] == voids.value
        for promise in voids.promises
    }
    # A protocol can also make all its promises depend on certain parameter values.
    for name, value in run.protocol.promised_with.items():
        if run.params.get(name) != value:
            voided |= dict.fromkeys(Promise, f"The protocol's promises hold only with {name} = {value}.")
    return {**voided, **run.protocol.promised.weaknesses}


def _decisive_commands(run: RunState, until: float) -> list[Command]:
    """Return the commands since the run was last legitimate, up to time `until`, without redundant link changes.

    Of the link trace's changes that need the same promises, only the first and the last are kept.

    The web UI asks for the outlook after every change, so the cost must not grow with the changes so far.
    """
    # The cache groups the indices of the commands: changes of the trace by their promises, and all others under None.
    # Only the commands since the previous call are added to it.
    commands, groups = run.disturbances(), _GROUPS.setdefault(run, {})
    for k in range(sum(map(len, groups.values())), len(commands)):
        groups.setdefault(commands[k].promises if isinstance(commands[k], ChangeLinks) else None, []).append(
            k
        )
    begin, end = since_correct(run, until)
    chosen: set[int] = set()
    for promises, indices in groups.items():
        first, after = bisect_left(indices, begin), bisect_left(indices, end)
        if first < after:
            chosen.update(indices[first:after] if promises is None else (indices[first], indices[after - 1]))
    return [commands[k] for k in sorted(chosen)]


def since_correct(run: RunState, until: float) -> tuple[int, int]:
    """Return the index range in `run.disturbances()` of the commands since all layers were last correct for a round.

    The range ends with the last command at or before the time `until`.
    """
    since, next_fault_s, round_s = 0.0, None, run.round_s
    # Search backwards for a recovery that finished at least a round before the next fault. The range begins at that fault.
    for recovery in reversed(run.recoveries.all):
        if next_fault_s is not None and (end := recovery.end) is not None and next_fault_s - end >= round_s:
            since = next_fault_s
            break
        if recovery.t <= until:
            next_fault_s = recovery.t
    commands, time = run.disturbances(), attrgetter("t")
    return bisect_left(commands, since, key=time), bisect_right(commands, until, key=time)


def damage(run: RunState) -> list[Damage]:
    """Return the kinds of damage since the run was last legitimate. Commands at time 0 do not count."""
    commands = [command for command in _decisive_commands(run, run.now) if command.t > 0]
    found: dict[Damage, bool] = {
        "links": any(map(_changes_links, commands)),
        "memory": any(Promise.CORRUPTION in command.promises for command in commands),
        "messages": has_lost(run, commands),
    }
    return [kind for kind, is_hit in found.items() if is_hit]


def _needed(run: RunState, commands: list[Command], *, by_parts: bool) -> Iterator[Promise]:
    """Yield the promises that a recovery from these commands requires, the most informative first.

    Partitions and merges are included only if `by_parts` is set.
    """
    for command in commands:
        moves_client = isinstance(command, MoveNode) and _is_client(run, command.node)
        yield from (Promise.CLIENT_MOVES,) if moves_client else command.promises
    if moving := run.schedule.registry.moving:
        only_clients = all(_is_client(run, node) for node in moving)
        yield from (Promise.CLIENT_MOVES,) if only_clients else MoveNode.covered_by
    closed_directions = run.schedule.registry.closed_directions()
    # A link that is closed in only one direction is a one-way link.
    if any((b, a) not in closed_directions for a, b in closed_directions):
        yield Promise.ONE_WAY
    # Every recovery also needs the basic promise for a network without faults.
    yield Promise.QUIET
    if by_parts:
        yield from _partitions_and_merges(run, [command for command in commands if _changes_links(command)])


def _changes_links(command: Command) -> bool:
    """Return whether a command can change the nodes or links between routers, judging by the promises it needs."""
    return not {Promise.QUIET, Promise.CLIENT_MOVES, Promise.CORRUPTION}.issuperset(command.promises)


def _is_client(run: RunState, node: str) -> bool:
    """Return whether the node with this id is a client: it is attached to a router, or it is not one of the brokers."""
    v, is_broker = run.network.index(node), run.simulation.overlay("brokers", "is_broker")
    return run.network.home[v] != v or (is_broker is not None and not is_broker[v])


def has_lost(run: RunState, commands: list[Command]) -> bool:
    """Return whether messages may have been lost since the first of these commands, whether or not any was lost.

    That is so if the links are lossy, a loss burst is active, or one of the commands affects message loss.
    """
    return _is_lossy(run) or bool(run.simulation.losses.bursts) or any(c.changes_loss for c in commands)


def _is_lossy(run: RunState) -> bool:
    """Return whether the radio or the links lose messages permanently, and not only during a burst."""
    losses = run.simulation.losses
    shares = losses.base, *losses.by_link.values(), *losses.measured.values()
    return run.scenario.radio.shares_medium or any(shares) or run.schedule.registry.network.has_lossy_trace


def _partitions_and_merges(run: RunState, commands: list[Command]) -> Iterator[Promise]:
    """Yield PARTITION or MERGE for each of these commands that raised or lowered the number of partitions.

    The numbers come from a replay of the scenario's commands without the protocol.
    """
    if not commands:
        return
    schedule = Schedule(run.scenario, run.schedule.registry.network)
    partitions = 0
    for index in run.applied:
        command = run.event(index)[1]
        is_counted = commands[0].t <= command.t <= commands[-1].t and _changes_links(command)
        # Count the partitions before the first relevant command. `pop` then applies the command to the replayed network.
        if is_counted and not partitions:
            partitions = _parts(schedule.registry)
        schedule.pop()
        if is_counted:
            before, partitions = partitions, _parts(schedule.registry)
            if partitions != before:
                yield Promise.PARTITION if partitions > before else Promise.MERGE


def _parts(registry: NodeRegistry) -> int:
    """Count the partitions that the working routers form over links that work in both directions."""
    routers = (node for node in registry.ids() if node not in registry.failed and registry.home(node) == node)
    index = {node: v for v, node in enumerate(routers)}
    neighbours: list[list[int]] = [[] for _ in index]
    closed = registry.closed_directions()
    for a, b in registry.links():
        if a in index and b in index and closed.isdisjoint({(a, b), (b, a)}):
            neighbours[index[a]].append(index[b])
            neighbours[index[b]].append(index[a])
    return len(components(len(index), neighbours))
