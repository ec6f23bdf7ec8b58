"""Answers the part of a `preview` request that asks for the links of a moved node."""

from backend.live._preview_answers import Refused
from backend.live.wire.previews import PreviewedLink, PreviewedMove, PreviewMove
from engine.core.errors import ScenarioError
from engine.run._interactive.move_preview import effect_of_move
from engine.run._interactive.preview import Document
from engine.run.run import Run
from engine.scenario.scenario import load_event


def move_commands(move: PreviewMove | None) -> list[Document]:
    """Return the command for this move, or no command."""
    return [] if move is None else [{"do": "move-node", **move.model_dump()}]


def moved(run: Run, move: PreviewMove) -> PreviewedMove | None:
    """Return the links and partitions after the move, or None if they are unknown. Raises Withheld."""
    (command,) = move_commands(move)
    try:
        load_event({**command, "t": run.now}).check_network(run.schedule.registry, "event")
    except ScenarioError as error:
        raise Refused.of(command, error) from None
    if move.node not in run.network:
        raise Refused(
            ScenarioError("move.node", move.node, "a node that exists now", "this node has not joined yet")
        )
    if (effect := effect_of_move(run, run.network.index(move.node), move.x, move.y)) is None:
        return None
    links = [
        PreviewedLink(node=w, dbm=s.dbm if s else None, margin_db=s.margin_db if s else None)
        for w, s in effect.after.items()
    ]
    return PreviewedMove(
        links=links,
        before=effect.before,
        partitions=effect.partitions,
        joined=effect.joined,
        split=effect.split,
    )
