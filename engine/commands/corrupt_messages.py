"""Messages in flight change."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.core.declare import fields
from engine.core.rng import Stream
from engine.core.simulator import Simulator
from engine.documents.field_types import Fraction

if TYPE_CHECKING:
    from engine.run.simulation import Simulation


class CorruptMessages(Command):
    """This share of the messages in flight gets random fields."""

    title = "Corrupt messages"
    wording = Wording(
        "{share} of the messages in flight", "are corrupted", "were corrupted", "corruptions of messages"
    )
    symbol, effect = "corrupted", "fault"
    reshapes = True

    do: Literal["corrupt-messages"]
    share: Fraction = Field(description="the probability with which each message is hit")

    @property
    def corrupts(self) -> bool:
        return True

    def apply(self, simulation: Simulation, index: int) -> None:
        stream = Stream(simulation.seed, "corrupt-messages", index)
        simulation.reshape(lambda sim: corrupt_messages(sim, stream, self.share))


def corrupt_messages(sim: Simulator, stream: Stream, share: float) -> None:
    """Random fields for some of the messages in flight; a list keeps its length."""

    def changed(v: int, kind: int, m: Any) -> Any:
        if stream.uniform() >= share:
            return m
        declared = fields(sim.spec.messages[kind].type)
        made = {f.name: f.kind.draw(stream, sim.st.env, len(sim.peers[v])) for f in declared}
        if sim.listed[kind]:
            name = m._fields[-1]
            kinds = {f.name: f.kind for f in declared}
            made[name] = tuple(kinds[name].draw(stream, sim.st.env, 0) for _ in m[-1])  # type: ignore[assignment]
            made["size"] = len(m[-1])
        return type(m)(**made)

    frames = [
        (t, seq, v, slot, kind, changed(v, kind, m)) for t, seq, v, slot, kind, m in sim.frames_in_flight
    ]
    sim.frames_in_flight.clear()
    sim.frames_in_flight.extend(frames)
    if sim.radio is not None:
        sim.radio.rewrite(changed)
