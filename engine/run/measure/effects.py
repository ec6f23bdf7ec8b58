"""Tells whether a command has had an effect. A command without effect begins no recovery.

A command has no effect if it acts only on failed nodes or their links, if it leaves the nodes, working links, losses,
movement and the positions that the protocol reads as they were, or if it finds no subscription to end, or no message to
reschedule or corrupt. A repeated `subscribe` has an effect, because it can repair a node that has lost its subscription.
`corrupt`, `inject` and `set-timer` on a working node, and changes of a link trace between working nodes, always count as
faults. Loss rates are compared to six decimal places, because no run could tell a smaller change from chance.
If errors of the top layer begin when no effect is pending any more, for example under a lasting loss, and a
subscription is spreading, they count for that subscription.
"""

from collections.abc import Collection, Iterable

from engine.commands.attach import Attach
from engine.commands.change_links import ChangeLinks
from engine.commands.command import ANY, Command
from engine.commands.corrupt import Corrupt
from engine.commands.corrupt_messages import CorruptMessages
from engine.commands.halt import Go, Halt
from engine.commands.inject import Inject
from engine.commands.losses import LossBurst, LossBurstOver, SetLoss
from engine.commands.move_node import MoveNode
from engine.commands.outage import Target, only_part
from engine.commands.request import Request
from engine.commands.reschedule import Reschedule
from engine.commands.set_timer import SetTimer
from engine.commands.storm import Storm
from engine.commands.subscribe import Unsubscribe
from engine.commands.world import Pair, directions
from engine.run.environment.inputs import knows_places
from engine.run.simulation.simulation import Simulation

_LOSS_DIGITS = 6
_NO_LOSS = 5e-7
"""The highest loss that is rounded to 0."""


def takes_effect(command: Command, targets: Collection[Target], simulation: Simulation, index: int) -> bool:
    """Apply a command, and return False if it has certainly changed nothing for the nodes that work.

    `targets` are those of its `outage`.
    """
    ordinary = command.ordinary_command()
    has_target, before = _has_target(ordinary, simulation), _state(ordinary, targets, simulation)
    command.apply(simulation, index)
    has_effect = has_target and (before is None or before != _state(ordinary, targets, simulation))
    if has_effect and command.changes_loss:
        simulation.interventions.lost_s = simulation.sim.now
    return has_effect


def _has_target(command: Command, simulation: Simulation) -> bool:
    """Return False if the command acts only on failed nodes, or on nothing."""

    def works(node: str) -> bool:
        return simulation.is_alive(simulation.network.index(node))

    match command:
        case Storm():
            return bool(command.rates)
        case Request() | SetTimer() | MoveNode() | Attach():
            return works(command.node)
        case Inject():
            return works(command.to)
        case Corrupt():
            return any(map(works, simulation.network.ids if command.node == ANY else command.ids))
        case ChangeLinks():
            return any(works(a) and works(b) for a, b, _, _ in command.ratios)
    return True


def _state(command: Command, targets: Collection[Target], simulation: Simulation) -> object:
    """Return the part of the simulation that the command may change, or None if that cannot be compared."""
    network = simulation.network
    if command.outage and command.outage.of == "nodes":
        return [simulation.is_alive(network.index(node)) for (node,) in targets]
    if command.outage:
        return _link_state(simulation, only_part(targets) if command.target_link else None)
    match command:
        case SetLoss() | LossBurst() | LossBurstOver():
            return _link_state(simulation, command.target_link)
        case MoveNode() | Attach():
            v = network.index(command.node)
            position = network.position(v) if knows_places(simulation.spec) else None
            return position, network.home[v], set(network.out_of_range), _judged_links(simulation, v)
        case Unsubscribe():
            return network.index(command.node) in simulation.topics.subscribers.get(
                command.number(simulation), ()
            )
        case Halt() | Go():
            return simulation.movement is not None and simulation.movement.stands
        case Reschedule():
            return len(simulation.interventions.moved)
        case CorruptMessages():
            return simulation.interventions.corrupted_messages
    return None


def _link_state(simulation: Simulation, link: Target | None) -> object:
    """Return what decides whether messages cross this link, or with None, any link."""
    if link:
        a, b = map(simulation.network.index, link)
        return _losses(simulation, [(a, b)])
    if not simulation.nodes_meet:
        return _losses(simulation, simulation.network.links)
    # Mobile nodes have too many links to compare, so the settings are compared instead.
    losses = simulation.losses
    is_alive = simulation.is_alive
    bursts = sum(
        losses.bursts.count_above(_NO_LOSS, target)
        for target in losses.bursts.targets
        if not isinstance(target, int) or is_alive(target)
    )
    cut = sum(is_alive(v) and is_alive(w) for v, w in simulation.cut)
    by_link = {way: round(loss, _LOSS_DIGITS) for way, loss in losses.by_link.items()}
    return cut, round(losses.base, _LOSS_DIGITS), by_link, bursts


def _judged_links(simulation: Simulation, v: int) -> object:
    """Return the links of node v that matter to the judges. Where nodes select links, these are good or in use."""
    peers = simulation.peers(v)
    working = _losses(simulation, [(v, w) for w in peers])
    if simulation.good is None or (up := simulation.overlay("neighbourhood", "up")) is None:
        return working
    good = simulation.good_links(simulation.good)
    slots = [
        (j, w, back)
        for j, w in enumerate(peers)
        if (v, w) in working
        for back, peer in enumerate(simulation.peers(w))
        if peer == v
    ]
    return [{w for j, w, back in slots if flags[v][j] and flags[w][back]} for flags in (good, up)]


def _losses(simulation: Simulation, links: Iterable[Pair]) -> dict[Pair, float]:
    """Return the loss rate of each direction of these links that works. Mobile nodes count as being in range."""
    network, is_alive = simulation.network, simulation.is_alive
    return {
        way: round(simulation.losses.of(*way), _LOSS_DIGITS)
        for a, b in links
        if is_alive(a) and is_alive(b)
        if simulation.nodes_meet or (network.link(a, b) is not None and network.can_link(a, b))
        for way in directions((a, b), oneway=False)
        if way not in simulation.cut and not network.is_silent(*way)
    }
