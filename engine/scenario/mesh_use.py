"""Decides which signals and values of nodes a scenario uses.

Version 2.4.0 ignored these data, and derived all links from the positions. A scenario that cannot use them therefore
still runs from its positions, with a warning. It is refused only if it has no positions, or if `radio.nodes` is the cause.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from engine.commands.command import Command
from engine.core.errors import ScenarioError
from engine.core.warning_kinds import NO_FORM, Advice
from engine.core.warning_text import titled
from engine.documents.wording import enumerated
from engine.networks.explicit import SIGNALS, Explicit
from engine.networks.source import Source
from engine.radios.own_mesh import measurement, node_fields, unusable, used_fields
from engine.radios.propagation import Propagation
from engine.radios.radio import Radio


class Ignored(NamedTuple):
    """The subject, the wording and the advice of a warning about data or settings that a run does not use."""

    subject: str
    text: str
    advice: Advice = NO_FORM


class MeshUse(NamedTuple):
    """The fields that a run uses, as in `used_fields`, and the warnings about fields that it has had to give up."""

    fields: list[str]
    given_up: list[Ignored]

    @property
    def has_signals(self) -> bool:
        """Whether the links follow from their signals."""
        return any(key in self.fields for key in SIGNALS)

    @property
    def keeps_signals(self) -> bool | None:
        """Whether the run uses the signals instead of giving them up; None: it has no signals that its radio would use."""
        return False if any(x.subject == "signals" for x in self.given_up) else self.has_signals or None


class Demands(NamedTuple):
    """The parts of a scenario that need links which no measurement has."""

    moves: bool
    has_clients: bool
    events: Sequence[Command]


def mesh_use(radio: Radio, topology: Source, demands: Demands) -> MeshUse:
    """Return what a scenario uses. A live command cannot change that, because signals make a run refuse new nodes."""
    use = MeshUse(used_fields(radio, topology), [])
    if not isinstance(radio, Propagation) or not isinstance(topology, Explicit):
        return use
    key = use.fields[0]
    if use.has_signals and topology.unit and (obstacles := [*_obstacles(radio, topology, demands, key)]):
        reasons, remedies, advice = zip(*obstacles, strict=True)
        text = (
            f"The run ignores {key}, because {enumerated(reasons)}. Its links follow from the positions, so do not "
            f"compare it with runs that use the signals. To use the signals, {enumerated(remedies)}"
        )
        use = MeshUse(node_fields(radio), [Ignored("signals", text, advice[0])])
    if not demands.moves or use.has_signals:
        return use
    is_set = any(getattr(entry, key) is not None for entry in radio.nodes for key in use.fields)
    if not is_set and (keys := [key for key in topology.radio_fields() if key in use.fields]):
        text = (
            f"The run ignores the nodes' own {enumerated(map(titled, keys))}, because mobility needs equal nodes. "
            "To use these values, choose static nodes and move them with move-node events"
        )
        return MeshUse([], [*use.given_up, Ignored("node-values", text)])
    return use


def _obstacles(
    radio: Propagation, topology: Explicit, demands: Demands, key: str
) -> Iterator[tuple[str, str, Advice]]:
    """Yield each reason why the signals in `key` cannot be used, with its remedy."""
    if reason := unusable(topology, key):
        yield reason, "correct or remove the unusable values", NO_FORM
    try:
        measurement(radio, topology)
    except ScenarioError as error:
        advice = Advice("radio", error.path.removeprefix("radio."))
        field, problem = titled(error.path), error.problem.replace("tx_dbm", titled("tx_dbm"))
        yield f"{field} is {problem}", f"set {field} to {error.allowed}", advice
    if demands.moves:
        yield "measured signals do not follow mobile nodes", "choose static nodes", NO_FORM
    if demands.has_clients:
        yield "clients would have no signal", "remove the clients", NO_FORM
    if any(event.new_nodes for event in demands.events):
        yield "new nodes would have no signal", "remove the events that add nodes", NO_FORM
