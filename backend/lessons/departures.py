"""Finds the subscribers that left while a publication was in transit. The protocol has not missed these subscribers."""

from itertools import dropwhile

from engine.commands.command import Command
from engine.commands.publish import Publish
from engine.commands.subscribe import Unsubscribe
from engine.documents.content import matches
from engine.run.records.deliveries import Publication
from engine.run.run import Run


def commands_from(run: Run, publication: Publication) -> list[Command]:
    """Return the command that made this publication, and all later commands in the order of their execution."""

    def is_earlier(command: Command) -> bool:
        """Return whether the command precedes the publication. At the same time, all but its `publish` command do."""
        is_its_command = isinstance(command, Publish) and command.node == run.network.ids[publication.node]
        return command.t < publication.t or (command.t == publication.t and not is_its_command)

    executed = (run.executed_command(index) for index in run.applied)
    return list(dropwhile(is_earlier, executed))


def _during(run: Run, publication: Publication) -> list[Command]:
    """Return the commands from this publication until its last copy can have arrived."""
    end = publication.last + run.scaled_time(run.protocol.promised.deliver_s) + run.scenario.radio.slow_hop_s
    return [command for command in commands_from(run, publication) if command.t <= end]


def unsubscribed(run: Run, publication: Publication) -> set[int]:
    """Return the nodes that ended a matching subscription while the publication was in transit."""
    commands = _during(run, publication)
    if not commands or not isinstance(published := commands[0], Publish):
        return set()
    ended = [c for c in commands if isinstance(c, Unsubscribe) and matches(c.about, published.about)]
    return {run.network.index(command.node) for command in ended}


def switched_off(run: Run, publication: Publication) -> set[int]:
    """Return the nodes that were switched off or removed while the publication was in transit."""
    ids: set[str] = set()
    for command in _during(run, publication):
        if command.outage and command.outage.of == "nodes" and command.outage.takes_out:
            ids.update(node for (node,) in command.targets(run.schedule.registry))
    return {v for v, node in enumerate(run.network.ids) if node in ids}
