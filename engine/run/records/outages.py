"""Follows the faults that last until a command undoes them, so that a repair can name the fault that it belongs to."""

from collections.abc import Hashable, Iterable

from engine.commands.add_link import AddLink
from engine.commands.change_links import ChangeLinks
from engine.commands.command import Command
from engine.commands.halt import Go, Halt
from engine.commands.losses import LossBurst, LossBurstOver, SetLoss
from engine.commands.outage import Outage
from engine.commands.world import directions
from engine.scenario.schedule import Schedule

_Direction = tuple[str, str]


class Outages:
    """The outages that last now. They follow from the commands alone, so a resumed run computes them again."""

    def __init__(self) -> None:
        self._down: dict[Hashable, float] = {}  # since when: failed nodes, and failed directions of links
        self._others: dict[Hashable, float] = {}  # since when: bursts, movement, and missing links
        self._losses: list[
            tuple[_Direction | None, float, float]
        ] = []  # where (None: everywhere), rate, time

    def follow(self, index: int, command: Command, schedule: Schedule) -> float | None:
        """Read a command that `schedule` has executed. Return the time of the first fault that it undoes, if any."""
        if command.service or not command.disturbs:
            return None
        t, others = command.t, self._others
        match command:
            case SetLoss():
                ended = self._set_loss(command)
            case LossBurst():
                ended = _update(others, t, begun=[index])
            case LossBurstOver():
                ended = _update(others, t, over=[command.burst])
            case Go():
                ended = _update(others, t, begun=["go"])
            case Halt():
                ended = _update(others, t, over=["go"])
            case _ if command.outage == Outage("links", "removes"):
                ended = _update(others, t, begun=map(frozenset, schedule.targets[index]))
            case AddLink():
                ended = _update(others, t, over=[frozenset(command.link)])
            case ChangeLinks():
                ratios = {
                    way: x
                    for a, b, there, back in command.ratios
                    for way, x in (((a, b), there), ((b, a), back))
                }
                silent = {way for way, ratio in ratios.items() if not ratio}
                ended = _update(others, t, silent, ratios.keys() - silent)
            case _:
                down: set[Hashable] = {*schedule.registry.failed, *schedule.registry.cut}
                ended = _update(self._down, t, down, self._down.keys() - down)
                ended = ended if command.effect == "repair" else []  # removing a failed node repairs nothing
        return min(ended, default=None)

    def _set_loss(self, command: SetLoss) -> list[float]:
        """Record a loss rate, and return when the higher rates were set that it replaces."""
        ways = [None] if command.link is None else list(directions(command.link, command.oneway))
        ended = [x for x in self._losses if x[1] > command.loss and (command.link is None or x[0] in ways)]
        self._losses = [x for x in self._losses if x not in ended]
        self._losses += [(way, command.loss, command.t) for way in ways]
        return [t for _, _, t in ended]


def _update(
    since: dict[Hashable, float], t: float, begun: Iterable[Hashable] = (), over: Iterable[Hashable] = ()
) -> list[float]:
    """Begin and end outages at time t, and return when the ended outages had begun."""
    for key in begun:
        since.setdefault(key, t)
    return [since.pop(key) for key in over if key in since]
