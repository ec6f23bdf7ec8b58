"""Stores sessions and short links in one SQLite file, so that they outlive the server.

A stored session consists of its scenario document, the time that it had reached, and a snapshot for resuming it quickly.
Without a snapshot of this engine version, the document is replayed. While a session is in memory, the table `commands`
holds the events added to its document, and `progress` holds its time. So a server that is killed loses no command, and
only a second of virtual time.

Calls are short. Calls that carry snapshots come from worker threads, so a lock guards the single connection.
"""

import json
import logging
import secrets
import shutil
import sqlite3
import threading
import time
import zlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from backend.errors import Refusal
from backend.storage.database import has_log, open_database, open_on_full_disk
from engine.core.errors import ScenarioError
from engine.scenario import share_link

log = logging.getLogger("ringcast")

TABLES = """
CREATE TABLE IF NOT EXISTS sessions (
    id TEXT PRIMARY KEY, token TEXT NOT NULL, touched REAL NOT NULL, engine TEXT NOT NULL, scenario TEXT NOT NULL,
    t REAL NOT NULL, digest TEXT NOT NULL, extra TEXT NOT NULL, snapshot BLOB
) STRICT;
CREATE INDEX IF NOT EXISTS sessions_touched ON sessions (touched);
CREATE TABLE IF NOT EXISTS commands (
    session TEXT NOT NULL, number INTEGER NOT NULL, event TEXT NOT NULL, PRIMARY KEY (session, number)
) STRICT;
CREATE TABLE IF NOT EXISTS progress (session TEXT PRIMARY KEY, t REAL NOT NULL, playing INTEGER NOT NULL) STRICT;
CREATE TABLE IF NOT EXISTS links (
    hash TEXT PRIMARY KEY, fragment TEXT NOT NULL, opened REAL NOT NULL
) STRICT;
CREATE INDEX IF NOT EXISTS links_opened ON links (opened);
CREATE TABLE IF NOT EXISTS server (id TEXT NOT NULL) STRICT;
"""
SPARE = {"sessions.t": 0.0, "sessions.digest": "", "sessions.extra": "", "sessions.snapshot": None}
"""Replacements for unreadable columns when a session is rescued from a damaged file. Its document suffices for a replay."""
DAMAGED = "This session's file was damaged. Its scenario was rescued, but branches or recent commands may be missing."
DAY = 86_400.0
FULL_DISK_BYTES = 1_000_000
"""With less free space than this, the database may not be writable."""
RETRY_S = 10


@dataclass
class Progress:
    """The virtual time that a session in memory has reached, and whether it is running (`playing`) or paused."""

    session: str
    t: float
    playing: bool


@dataclass
class Parked:
    """A session as it is stored on disk.

    `extra`: a `backend.live.timeline.session_start.Start` as plain data. `snapshot`: the result of `pack`.
    `interrupted`: the session was running when its server was killed.
    """

    id: str
    token: str
    engine: str
    scenario: dict[str, Any]
    t: float
    digest: str
    extra: dict[str, Any] = field(default_factory=dict)
    snapshot: bytes | None = None
    interrupted: bool = False


def pack(snapshot: dict[str, Any]) -> bytes:
    """Return a snapshot as compressed JSON, for storage."""
    return zlib.compress(json.dumps(snapshot, separators=(",", ":")).encode(), 3)


def unpack(packed: bytes) -> dict[str, Any]:
    """Decode a snapshot that `pack` made. Raises ValueError or zlib.error if it is damaged."""
    snapshot: dict[str, Any] = json.loads(zlib.decompress(packed))
    return snapshot


class Store:
    """The open database. On a full disk it is read-only, until a later call finds room.

    server: in a session process, the id of the server that started it. If that server was killed and another has started,
    this process can no longer write, because the new server hosts the same sessions.
    """

    def __init__(
        self, folder: Path, clock: Callable[[], float] = time.time, *, server: str | None = None
    ) -> None:
        """Open or create the database in `folder`. Raises ScenarioError if that fails.

        A server passes no `server`: it draws an id and takes the database over. A session process passes its server's id.
        """
        self.path = folder / "ringcast.sqlite3"
        self.clock = clock
        self.server = server or secrets.token_hex(8)
        self._is_ours = server is None
        self.in_charge = False  # whether this server's session processes may write
        self._lock = threading.Lock()
        self._read_only = False
        self._links_bytes: int | None = None  # None: not counted yet
        try:
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            self._db = self._open()
            if self._is_ours:
                self.take_over()
        except (OSError, sqlite3.OperationalError) as error:
            raise ScenarioError(
                "RINGCAST_DATA", str(folder), "a folder this user can write to", str(error)
            ) from None

    def _open(self) -> sqlite3.Connection:
        """Open the database, or fall back to read-only access if the disk is full."""
        try:
            return open_database(self.path, TABLES, check=self._is_ours, spare=SPARE)
        except sqlite3.OperationalError as error:
            if not self.lacks_room(error):
                raise
            log.error("the disk of %s is full: nothing is saved until there is room", self.path)
            self._read_only = True
            return open_on_full_disk(self.path, TABLES)

    def lacks_room(self, error: Exception) -> bool:
        """Whether a full disk has caused the error. SQLite reports some such errors only as I/O errors."""
        is_full = getattr(error, "sqlite_errorcode", None) == sqlite3.SQLITE_FULL
        return is_full or shutil.disk_usage(self.path.parent).free <= FULL_DISK_BYTES

    def _open_for_writing(self) -> None:
        """Replace a read-only connection, under the lock. Raises sqlite3.OperationalError if there is still no room."""
        if self._read_only:
            read_only_db, self._db = self._db, open_database(self.path, TABLES, self._is_ours, SPARE)
            self._read_only = False
            read_only_db.close()

    def _require_latest_rows(self, kind: str, name: str) -> None:
        """Raise Refusal (503) while a full disk hides the rows in the write-ahead log. Call it under the lock.

        A session or link may then seem unknown. A session may also lack its latest commands, and saving it would lose them.
        """
        if self._read_only and has_log(self.path):
            try:
                self._open_for_writing()
            except sqlite3.OperationalError:
                message = f"the server's disk is full, so this {kind} cannot be opened until there is room"
                raise Refusal(503, kind, name, "the same request later", message, retry_s=RETRY_S) from None

    def take_over(self) -> None:
        """Record this server as the database's owner, so that session processes of an earlier server cannot write.

        On a full disk nothing changes, and a later call tries again.
        """
        if not self.in_charge:
            with suppress(sqlite3.OperationalError), self._transaction() as db:
                db.execute("DELETE FROM server")
                db.execute("INSERT INTO server VALUES (?)", (self.server,))
                self.in_charge = True

    def close(self) -> None:
        with self._lock:
            self._db.close()

    @contextmanager
    def database(self) -> Iterator[sqlite3.Connection]:
        """Lock and yield the connection, for modules that have their own table in the file."""
        with self._lock:
            yield self._db

    @contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        """Yield the connection within a transaction. Raises sqlite3.Error, also if another server has taken over."""
        with self._lock:
            self._open_for_writing()
            self._db.execute("BEGIN IMMEDIATE")
            try:
                # A session process may write only while the server that started it owns the database.
                if not self._is_ours and self._db.execute("SELECT id FROM server").fetchone() != (
                    self.server,
                ):
                    raise sqlite3.OperationalError("another server has taken over this database")
                yield self._db
                self._db.execute("COMMIT")
            except BaseException:
                if self._db.in_transaction:  # SQLite may have rolled back already, if the disk is full
                    self._db.execute("ROLLBACK")
                raise

    # --- sessions

    def save(self, parked: Parked, live: Progress | None = None) -> None:
        """Write a session, with its snapshot if it has one. `live` is its progress if it remains in memory."""
        row = (
            parked.id,
            parked.token,
            self.clock(),
            parked.engine,
            json.dumps(parked.scenario, separators=(",", ":")),
            parked.t,
            parked.digest,
            json.dumps(parked.extra),
            parked.snapshot,
        )
        with self._transaction() as db:
            self._forget_progress(db, parked.id)
            db.execute("INSERT OR REPLACE INTO sessions VALUES (?,?,?,?,?,?,?,?,?)", row)
            if live is not None:
                self._save_progress(db, [live])

    def add_command(self, progress: Progress, number: int, event: dict[str, Any]) -> None:
        """Append an event, whose index is `number`, to the stored document of a session in memory."""
        with self._transaction() as db:
            text = json.dumps(event, separators=(",", ":"))
            db.execute("INSERT OR REPLACE INTO commands VALUES (?,?,?)", (progress.session, number, text))
            self._save_progress(db, [progress])

    def save_progress(self, sessions: Iterable[Progress]) -> None:
        """Write the current time and running state of sessions that are in memory."""
        with self._transaction() as db:
            self._save_progress(db, sessions)

    def _save_progress(self, db: sqlite3.Connection, sessions: Iterable[Progress]) -> None:
        rows = [(progress.session, progress.t, progress.playing) for progress in sessions]
        db.executemany("INSERT OR REPLACE INTO progress VALUES (?,?,?)", rows)

    def _forget_progress(self, db: sqlite3.Connection, id: str) -> None:
        """Delete the commands and the progress that were recorded since the session was last saved."""
        db.execute("DELETE FROM commands WHERE session = ?", (id,))
        db.execute("DELETE FROM progress WHERE session = ?", (id,))

    def delete(self, id: str) -> None:
        """Delete a session permanently."""
        with self._transaction() as db:
            self._forget_progress(db, id)
            db.execute("DELETE FROM sessions WHERE id = ?", (id,))

    def has_session(self, id: str) -> bool:
        """Return whether a session with this id is stored. Raises Refusal if a full disk hides the answer."""
        with self._lock:
            self._require_latest_rows("session", id)
            return self._db.execute("SELECT 1 FROM sessions WHERE id = ?", (id,)).fetchone() is not None

    def token_of(self, id: str) -> str | None:
        """Return the token of a stored session without parsing its scenario, or None. Raises Refusal like `load`."""
        with self._lock:
            self._require_latest_rows("session", id)
            row = self._db.execute("SELECT token FROM sessions WHERE id = ?", (id,)).fetchone()
        return None if row is None else str(row[0])

    def load(self, id: str, snapshot: bool = True) -> Parked | None:
        """Return a stored session, or None if it is missing or its scenario is damaged. `snapshot`: load that too.

        Raises Refusal if a full disk hides the latest rows.
        """
        with self._lock:
            self._require_latest_rows("session", id)
            row = self._db.execute(
                # Damaged text may not be UTF-8.
                "SELECT token, engine, CAST(scenario AS BLOB), t, CAST(digest AS BLOB), CAST(extra AS BLOB), "
                f"{'snapshot' if snapshot else 'NULL'} FROM sessions WHERE id = ?",
                (id,),
            ).fetchone()
            # The commands and the progress are what has happened since the session was last saved as a whole.
            commands = self._db.execute(
                "SELECT number, CAST(event AS BLOB) FROM commands WHERE session = ? ORDER BY number", (id,)
            ).fetchall()
            progress = self._db.execute("SELECT t, playing FROM progress WHERE session = ?", (id,)).fetchone()
        if row is None:
            return None
        token, engine, scenario, t, digest, extra, packed_snapshot = row
        if (document := _object(id, scenario)) is None:
            return None
        parked = Parked(
            id, token, engine, document, t, digest.decode(errors="replace"), snapshot=packed_snapshot
        )
        extra_data = _object(id, extra)
        # The session can do without its extra data, so damage there only leaves a note for the user.
        parked.extra = {"note": DAMAGED, "nodes": 0} if extra_data is None else extra_data
        _go_on(parked, [(number, _object(id, event)) for number, event in commands], progress)
        return parked

    # --- links

    def keep_link(self, fragment: str, most_bytes: float) -> str:
        """Store a share link's fragment as a short link, and return its name, which is a hash of the content.

        Raises Refusal if all links would be larger than `most_bytes`, and sqlite3.Error.
        """
        fragment = share_link.normal(fragment)
        name = share_link.content_id(fragment)
        with self._transaction() as db:
            # A link that is stored already only gets a fresh timestamp. Otherwise it is inserted, if the quota allows.
            if db.execute("UPDATE links SET opened = ? WHERE hash = ?", (self.clock(), name)).rowcount:
                return name
            if self._links_bytes is None:
                query = "SELECT coalesce(sum(length(fragment)), 0) FROM links"
                self._links_bytes = int(db.execute(query).fetchone()[0])
            if self._links_bytes + len(fragment) > most_bytes:
                message = "this server has no room for more short links"
                log.error(message)
                allowed = "the long link, which works everywhere"
                raise Refusal(503, "link", len(fragment), allowed, message, retry_s=3_600)
            db.execute("INSERT INTO links VALUES (?,?,?)", (name, fragment, self.clock()))
            self._links_bytes += len(fragment)
        return name

    def open_link(self, name: str) -> str | None:
        """Return the fragment of a short link and restart its retention period, or return None for an unknown name.

        Raises Refusal if a full disk may hide the link.
        """
        query = "SELECT fragment FROM links WHERE hash = ?"
        with self._lock:
            # A link never changes, so only its absence needs the latest rows.
            if (row := self._db.execute(query, (name,)).fetchone()) is None:
                self._require_latest_rows("link", name)
                row = self._db.execute(query, (name,)).fetchone()
            if row is None:
                return None
            with suppress(sqlite3.OperationalError):  # a full disk
                self._db.execute("UPDATE links SET opened = ? WHERE hash = ?", (self.clock(), name))
        return str(row[0])

    # --- deleting old data

    def prune(self, keep_links_days: float, keep_sessions_days: float, max_sessions: int) -> None:
        """Delete expired links and sessions, and the oldest sessions beyond `max_sessions`. Raises sqlite3.Error."""
        now = self.clock()
        with self._transaction() as db:
            self._links_bytes = None
            db.execute("DELETE FROM links WHERE opened < ?", (now - keep_links_days * DAY,))
            db.execute("DELETE FROM sessions WHERE touched < ?", (now - keep_sessions_days * DAY,))
            db.execute(
                "DELETE FROM sessions WHERE id IN (SELECT id FROM sessions ORDER BY touched DESC LIMIT -1 OFFSET ?)",
                (max_sessions,),
            )
            for table in ("commands", "progress"):
                db.execute(f"DELETE FROM {table} WHERE session NOT IN (SELECT id FROM sessions)")


def _object(session: str, text: bytes) -> dict[str, Any] | None:
    """Parse a JSON object stored for a session. If it is damaged, log that and return None."""
    with suppress(ValueError):
        if isinstance(found := json.loads(text.decode()), dict):
            return found
    log.error("a part of session %s is damaged", session)  # its text may have coordinates
    return None


def _go_on(parked: Parked, added: list[tuple[int, Any]], progress: tuple[float, int] | None) -> None:
    """Apply to a loaded session the commands and the progress that were recorded after its last full save.

    There are such records if the session is still in memory, or if its server was killed. `added` has each command's
    index and event (None if damaged). `progress` has the virtual time and whether the session was running.
    """
    for number, event in added:
        events = parked.scenario.setdefault("events", [])
        # A damaged command, or a gap in the indices, loses events. A lower index is in the scenario already.
        if event is None or number > len(events):
            parked.extra["note"] = DAMAGED
        elif number == len(events):
            events.append(event)
    if progress is not None:
        t, playing = progress
        # The saved snapshot and digest describe an earlier state, so the session has to be replayed.
        if added or t != parked.t:
            parked.t, parked.digest, parked.snapshot = t, "", None
        parked.interrupted = bool(playing)
