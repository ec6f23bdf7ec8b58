"""This module lists all commands, in the order in which menus show them."""

from typing import Annotated, TypeAlias, get_args

from pydantic import Field

from engine.commands.add_link import AddLink, RemoveLink
from engine.commands.add_node import AddNode
from engine.commands.attach import Attach
from engine.commands.change_links import ChangeLinks
from engine.commands.command import Command
from engine.commands.corrupt import Corrupt
from engine.commands.corrupt_messages import CorruptMessages
from engine.commands.fail_link import FailLink, RestoreLink
from engine.commands.fail_node import FailNode, RestoreNode
from engine.commands.halt import Go, Halt
from engine.commands.inject import Inject
from engine.commands.leave import Leave
from engine.commands.losses import LossBurst, LossBurstOver, SetLoss
from engine.commands.move_node import MoveNode
from engine.commands.note import Note
from engine.commands.partition import Partition, RestoreAll
from engine.commands.plant import Guess, Plant
from engine.commands.publish import Publish
from engine.commands.remove_node import RemoveNode
from engine.commands.reschedule import DelayMessage, DeliverMessage, DropMessage
from engine.commands.set_timer import SetTimer
from engine.commands.storm import Storm
from engine.commands.subscribe import Subscribe, Unsubscribe

AnyCommand: TypeAlias = Annotated[
    FailNode
    | RestoreNode
    | Corrupt
    | Subscribe
    | Unsubscribe
    | Publish
    | MoveNode
    | Attach
    | AddNode
    | AddLink
    | Leave
    | RemoveNode
    | FailLink
    | RestoreLink
    | RemoveLink
    | Partition
    | RestoreAll
    | SetLoss
    | LossBurst
    | CorruptMessages
    | Inject
    | DeliverMessage
    | DelayMessage
    | DropMessage
    | SetTimer
    | Halt
    | Go
    | Storm
    | Plant
    | Guess
    | Note,
    Field(discriminator="do"),
]
"""An event of a scenario document."""

COMMANDS: tuple[type[Command], ...] = (*get_args(get_args(AnyCommand)[0]), LossBurstOver, ChangeLinks)
