"""What outlives the server: sessions and short links, in one SQLite file.

A session on disk is its document and the time it had reached, with a snapshot of the run to resume it quickly. Without
one of this engine version the document is replayed. While a session is in memory, `commands` holds what was added to its
document, and `progress` how far it is. So a server that was killed loses no command, and a second of virtual time.

Calls are short; those that carry snapshots are made from worker threads, so one lock guards the one connection.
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

from backend.database import open_database, open_on_full_disk
from backend.errors import Refusal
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
"""What a session can do without when it is rescued from a damaged file: its document is enough to replay it."""
DAMAGED = "This session's file was damaged. Its scenario was rescued, but branches or recent commands may be missing."
DAY = 86_400.0
FULL_DISK_BYTES = 1_000_000
"""With less free space than this, the database may not be writable."""


@dataclass
class Progress:
    """How far a session in memory is."""

    session: str
    t: float
    playing: bool


@dataclass
class Parked:
    """A session on disk.

    `extra`: a `backend.live.start.Start` as plain data. `snapshot`: as `pack` made it.
    `interrupted`: it was playing when its server was killed.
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
    """A snapshot as it is stored."""
    return zlib.compress(json.dumps(snapshot, separators=(",", ":")).encode(), 3)


def unpack(packed: bytes) -> dict[str, Any]:
    """The snapshot that was packed. Raises ValueError or zlib.error for a damaged one."""
    snapshot: dict[str, Any] = json.loads(zlib.decompress(packed))
    return snapshot


class Store:
    """The database file, opened. On a full disk it can only be read, until a later write finds room.

    server: the id of the server that this process plays for. When that was killed and another one has started, this
    process can write no more, for the new server plays the same sessions.
    """

    def __init__(
        self, folder: Path, clock: Callable[[], float] = time.time, *, server: str | None = None
    ) -> None:
        self.path = folder / "ringcast.sqlite3"
        self.clock = clock
        self.server = server or secrets.token_hex(8)
        self._is_ours = server is None
        self.in_charge = False  # its processes may write
        self._lock = threading.Lock()
        self._read_only = False
        self._links_bytes: int | None = None  # None: not counted yet
        try:
            folder.mkdir(parents=True, exist_ok=True)
            self._db = self._open()
            if self._is_ours:
                self.take_over()
        except (OSError, sqlite3.OperationalError) as error:
            raise ScenarioError(
                "RINGCAST_DATA", str(folder), "a folder this user can write to", str(error)
            ) from None

    def _open(self) -> sqlite3.Connection:
        try:
            return open_database(self.path, TABLES, check=self._is_ours, spare=SPARE)
        except sqlite3.OperationalError:
            if shutil.disk_usage(self.path.parent).free > FULL_DISK_BYTES:
                raise
            log.error("the disk of %s is full: nothing is saved until there is room", self.path)
            self._read_only = True
            return open_on_full_disk(self.path, TABLES)

    def take_over(self) -> None:
        """Keep processes of an earlier server from writing, and let those of this one. A full disk puts it off."""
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
        """The connection, locked, for modules that have a table of their own in the file."""
        with self._lock:
            yield self._db

    @contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        """The connection, for changes that belong together. Raises sqlite3.Error."""
        with self._lock:
            if self._read_only:
                readable, self._db = self._db, open_database(self.path, TABLES, spare=SPARE)
                self._read_only = False
                readable.close()
            self._db.execute("BEGIN IMMEDIATE")
            try:
                if not self._is_ours and self._db.execute("SELECT id FROM server").fetchone() != (
                    self.server,
                ):
                    raise sqlite3.OperationalError("another server has taken over this database")
                yield self._db
                self._db.execute("COMMIT")
            except BaseException:
                if self._db.in_transaction:  # a full disk ends some by itself
                    self._db.execute("ROLLBACK")
                raise

    # --- sessions

    def save(self, parked: Parked, live: Progress | None = None) -> None:
        """Write a session, with its snapshot or (snapshot None) without one. `live`: it remains in memory."""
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
        """Append an event to the document of a session in memory; `number`: its index there."""
        with self._transaction() as db:
            text = json.dumps(event, separators=(",", ":"))
            db.execute("INSERT OR REPLACE INTO commands VALUES (?,?,?)", (progress.session, number, text))
            self._save_progress(db, [progress])

    def save_progress(self, sessions: Iterable[Progress]) -> None:
        """Write how far sessions in memory are."""
        with self._transaction() as db:
            self._save_progress(db, sessions)

    def _save_progress(self, db: sqlite3.Connection, sessions: Iterable[Progress]) -> None:
        rows = [(progress.session, progress.t, progress.playing) for progress in sessions]
        db.executemany("INSERT OR REPLACE INTO progress VALUES (?,?,?)", rows)

    def _forget_progress(self, db: sqlite3.Connection, id: str) -> None:
        db.execute("DELETE FROM commands WHERE session = ?", (id,))
        db.execute("DELETE FROM progress WHERE session = ?", (id,))

    def delete(self, id: str) -> None:
        """Forget a session for good."""
        with self._transaction() as db:
            self._forget_progress(db, id)
            db.execute("DELETE FROM sessions WHERE id = ?", (id,))

    def has_session(self, id: str) -> bool:
        """Whether there is a session of this id."""
        with self._lock:
            return self._db.execute("SELECT 1 FROM sessions WHERE id = ?", (id,)).fetchone() is not None

    def load(self, id: str, snapshot: bool = True) -> Parked | None:
        """A session, or None if it is not here. `snapshot`: whether that is wanted, too."""
        with self._lock:
            row = self._db.execute(
                # Damaged text may not be UTF-8.
                "SELECT token, engine, CAST(scenario AS BLOB), t, CAST(digest AS BLOB), CAST(extra AS BLOB), "
                f"{'snapshot' if snapshot else 'NULL'} FROM sessions WHERE id = ?",
                (id,),
            ).fetchone()
            added = self._db.execute(
                "SELECT number, CAST(event AS BLOB) FROM commands WHERE session = ? ORDER BY number", (id,)
            ).fetchall()
            progress = self._db.execute("SELECT t, playing FROM progress WHERE session = ?", (id,)).fetchone()
        if row is None:
            return None
        token, engine, scenario, t, digest, extra, packed = row
        if (document := _object(id, scenario)) is None:
            return None
        parked = Parked(id, token, engine, document, t, digest.decode(errors="replace"), snapshot=packed)
        start = _object(id, extra)
        parked.extra = {"note": DAMAGED, "nodes": 0} if start is None else start
        _go_on(parked, [(number, _object(id, event)) for number, event in added], progress)
        return parked

    # --- links

    def keep_link(self, fragment: str, most_bytes: float) -> str:
        """Keep a fragment under the hash of its content and return the hash.

        Raises Refusal if all links would be larger than `most_bytes`, or the disk is full.
        """
        fragment = share_link.normal(fragment)
        name = share_link.content_id(fragment)
        try:
            with self._transaction() as db:
                opened = db.execute("UPDATE links SET opened = ? WHERE hash = ?", (self.clock(), name))
                if not opened.rowcount:
                    if self._links_bytes is None:
                        query = "SELECT coalesce(sum(length(fragment)), 0) FROM links"
                        self._links_bytes = int(db.execute(query).fetchone()[0])
                    if self._links_bytes + len(fragment) > most_bytes:
                        raise sqlite3.OperationalError("all short links together would be too large")
                    db.execute("INSERT INTO links VALUES (?,?,?)", (name, fragment, self.clock()))
                    self._links_bytes += len(fragment)
        except sqlite3.OperationalError as error:
            log.error("a short link could not be kept: %s", error)
            message, allowed = (
                "this server has no room for more short links",
                "the long link, which works everywhere",
            )
            raise Refusal(503, "link", len(fragment), allowed, message, retry_s=3_600) from None
        return name

    def open_link(self, name: str) -> str | None:
        """The fragment, and its time of keeping begins anew."""
        with self._lock:
            row = self._db.execute("SELECT fragment FROM links WHERE hash = ?", (name,)).fetchone()
            if row is None:
                return None
            with suppress(sqlite3.OperationalError):  # a full disk
                self._db.execute("UPDATE links SET opened = ? WHERE hash = ?", (self.clock(), name))
        return str(row[0])

    # --- keeping it small

    def prune(self, keep_links_days: float, keep_sessions_days: float, max_sessions: int) -> None:
        """Drop what was not visited for so long, and the oldest sessions beyond a number. Raises sqlite3.Error."""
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
    """A stored JSON object; None if it is damaged."""
    with suppress(ValueError):
        if isinstance(found := json.loads(text.decode()), dict):
            return found
    log.error("a part of session %s is damaged: %.200r", session, text)
    return None


def _go_on(parked: Parked, added: list[tuple[int, Any]], progress: tuple[float, int] | None) -> None:
    """Add what a session did after it was written. Its server was killed, or it is in memory."""
    for number, event in added:
        events = parked.scenario.setdefault("events", [])
        if event is None or number > len(events):
            parked.extra["note"] = DAMAGED
        elif number == len(events):
            events.append(event)
    if progress is not None:
        t, playing = progress
        if added or t != parked.t:
            parked.t, parked.digest, parked.snapshot = t, "", None
        parked.interrupted = bool(playing)
