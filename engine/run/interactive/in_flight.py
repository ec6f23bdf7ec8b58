"""Lists the messages in flight, each with the number `nth` by which a scheduling command would select it now.

A single step can stop within an instant, but a command first completes that instant. A copy that is due now therefore
arrives before any command, and does not count for the `nth` of the later copies.
"""

from collections import Counter
from itertools import islice
from typing import Any, NamedTuple

from engine.commands.registry import AnyCommand
from engine.commands.reschedule import Reschedule
from engine.core.errors import ScenarioError
from engine.core.message_copy import MessageCopy
from engine.interpreted import scheduling
from engine.run.run import Run
from engine.scenario.scenario import load_event


class Flight(NamedTuple):
    """One copy of a message in flight. `nth` is None if no command can select it; `is_held` if a command delayed it."""

    copy: MessageCopy
    name: str
    nth: int | None
    is_held: bool


def flights(run: Run, most: int | None = None) -> list[Flight]:
    """Return the messages in flight in order of arrival; none on a shared medium, where arrival times are unknown.

    `most`: the listing stops after so many copies, in no particular order. Their `nth` may then be wrong.
    """
    if run.scenario.radio.shares_medium:
        return []
    sim, messages, removed = run.simulation.readable(), run.protocol.messages, run.network.removed_nodes
    delayed = {(copy.seq, copy.receiver) for copy in sim.delayed}
    count_by_hop: Counter[tuple[int, int, str]] = Counter()
    listed = []
    # A command selects a message as the nth oldest of its name on a hop, so number the copies in order of sending.
    for copy in sorted(islice(scheduling.all_copies(sim), most), key=lambda copy: copy.seq):
        name, nth = messages[copy.kind].name, None
        # No command can select a copy that arrives at this instant, or whose sender or receiver has been removed.
        if copy.due > sim.now and copy.sender not in removed and copy.receiver not in removed:
            count_by_hop[copy.sender, copy.receiver, name] += 1
            nth = count_by_hop[copy.sender, copy.receiver, name]
        listed.append(Flight(copy, name, nth, (copy.seq, copy.receiver) in delayed))
    return sorted(listed, key=lambda one: (one.copy.due, one.is_held, one.copy.seq, one.copy.receiver))


def aimed(run: Run, event: dict[str, Any], seq: int) -> AnyCommand:
    """Return the scheduling command `event` with the `nth` that selects the message with sequence number `seq`.

    Unlike `nth`, this number does not change when other messages arrive, so a late or repeated click cannot hit another
    message. Raises ScenarioError.
    """
    command = load_event({**event, "t": run.now})
    if not isinstance(command, Reschedule):
        allowed = "deliver-message, delay-message or drop-message"
        raise ScenarioError("event.do", command.do, allowed, "only these commands take a `seq`")
    command.check_radio(run.scenario.radio, "event")
    # Complete the current instant first, as every command does, because arrivals change the numbering.
    run.advance(run.now)
    command.check_network(run.schedule.registry, "event")
    hop = run.network.index(command.from_), run.network.index(command.to)
    copies = scheduling.in_flight(run.simulation.readable(), *hop)
    sequence_numbers = [
        copy.seq for copy in copies if run.protocol.messages[copy.kind].name == command.message
    ]
    if seq not in sequence_numbers:
        problem = f"this {command.message} is no longer in flight"
        raise ScenarioError("seq", seq, "a message that is still in flight", problem)
    return command.model_copy(update={"nth": sequence_numbers.index(seq) + 1})
