"""Lists all messages of a client and of the server, and the messages that a watcher may send."""

from typing import Annotated, TypeAlias, get_args

from pydantic import Field, TypeAdapter

from backend.live.wire.base import Strict
from backend.live.wire.classroom import (
    Ask,
    ClosePoll,
    Follow,
    Lead,
    Led,
    Look,
    Looked,
    Point,
    Pointed,
    Polled,
    ReopenPoll,
    Vote,
    Voted,
)
from backend.live.wire.connection import Bye, Deferred, Done, ErrorMessage, Hello, More, Pieces, Ping, Pong
from backend.live.wire.controls import (
    Breakpoints,
    Command,
    Compare,
    Delete,
    Find,
    Fork,
    Link,
    Linked,
    Pause,
    Play,
    Redo,
    Rename,
    Seek,
    Select,
    Show,
    Speed,
    Step,
    Switch,
    Undo,
    Until,
)
from backend.live.wire.inspection import Inspect
from backend.live.wire.log_lines import Log
from backend.live.wire.previews import Preview, Previewed
from backend.live.wire.publications import AirNews, IntervalNews, Publication, Routes
from backend.live.wire.radio_use import RadioUse
from backend.live.wire.status import RunState
from backend.live.wire.timeline import Branches, Document, EventMessage, History
from backend.live.wire.welcome import AutomaticChanged, Compared, Welcome
from backend.live.wire.world import World

ClientMessage: TypeAlias = Annotated[
    Hello
    | Play
    | Pause
    | Seek
    | Until
    | Speed
    | Step
    | Find
    | Breakpoints
    | Command
    | Fork
    | Undo
    | Redo
    | Switch
    | Rename
    | Delete
    | Compare
    | Select
    | Show
    | Preview
    | Point
    | Look
    | Follow
    | Lead
    | Ask
    | ReopenPoll
    | Vote
    | ClosePoll
    | Link
    | More
    | Ping,
    Field(discriminator="type"),
]

CLIENT: tuple[type[Strict], ...] = get_args(get_args(ClientMessage)[0])
WATCHERS_MAY = (Hello, Select, Show, Preview, Follow, Vote, More, Ping)
parse_client: TypeAdapter[ClientMessage] = TypeAdapter(ClientMessage)

ServerMessage: TypeAlias = Annotated[
    Welcome
    | World
    | RunState
    | History
    | Document
    | Branches
    | Compared
    | AutomaticChanged
    | EventMessage
    | Publication
    | AirNews
    | IntervalNews
    | Routes
    | Deferred
    | Log
    | Inspect
    | RadioUse
    | Previewed
    | Done
    | ErrorMessage
    | Bye
    | Pointed
    | Looked
    | Linked
    | Led
    | Polled
    | Voted
    | Pieces
    | Pong,
    Field(discriminator="type"),
]
