"""Stores the states of sweeps in a table of the server's database, so that they survive a restart.

Each sweep's folder has its document and results, which is enough to restore a lost table.
"""

import json
import sqlite3
from contextlib import suppress
from dataclasses import dataclass, field, fields
from typing import Any

from backend.jobs.owners import OPERATOR, Owner
from backend.jobs.schemas import SweepState
from backend.storage.store import Store

TABLE = """
CREATE TABLE IF NOT EXISTS sweeps (
    id TEXT PRIMARY KEY, name TEXT NOT NULL, state TEXT NOT NULL, made REAL NOT NULL, queued REAL NOT NULL,
    runs INTEGER NOT NULL, points INTEGER NOT NULL, done INTEGER NOT NULL, failed INTEGER NOT NULL,
    tries INTEGER NOT NULL, reason TEXT, summary_version INTEGER NOT NULL, mb REAL NOT NULL,
    owners TEXT NOT NULL
) STRICT
"""


@dataclass
class Entry:
    """The database row of one sweep.

    made, queued: seconds since 1970. tries: how often the batch process died while running the sweep. mb: the estimated
    size of its results. owners: by their ids. The dict is replaced instead of changed, because a thread may be saving it.
    """

    id: str
    name: str
    state: SweepState
    made: float
    queued: float
    runs: int
    points: int
    done: int = 0
    failed: int = 0
    tries: int = 0
    reason: str | None = None
    summary_version: int = 0
    mb: float = 0.0
    owners: dict[str, Owner] = field(default_factory=lambda: {OPERATOR: Owner()})


COLUMNS = [column.name for column in fields(Entry)]


class Table:
    """Reads and writes entries. Calls are short, and made from a worker thread."""

    def __init__(self, store: Store) -> None:
        self.store = store
        # On a full disk, a table of schema 1 stays as it is until the first `save` that finds room.
        with suppress(sqlite3.OperationalError), store.database() as db:
            _make_current(db)

    def all(self) -> list[Entry]:
        """All entries, the oldest first."""
        with self.store.database() as db:
            return _read(db)

    def save(self, *entries: Entry) -> None:
        """Insert or replace entries."""
        with self.store.database() as db:
            _make_current(db)
            _write(db, *entries)

    def delete(self, id: str) -> None:
        """Delete an entry."""
        with self.store.database() as db:
            db.execute("DELETE FROM sweeps WHERE id = ?", (id,))


def _make_current(db: sqlite3.Connection) -> None:
    """Create the table, or replace a table of schema 1.

    The columns tell the schema, because a rescued database has lost its version number.
    """
    db.execute(TABLE)
    if "owners" in {row[1] for row in db.execute("PRAGMA table_info(sweeps)")}:
        return
    db.execute("BEGIN IMMEDIATE")
    with db:  # commits, or rolls back after an error
        entries = _read(db)
        db.execute("DROP TABLE sweeps")
        db.execute(TABLE)
        _write(db, *entries)


def _read(db: sqlite3.Connection) -> list[Entry]:
    """Return the entries of a table of any schema, the oldest first."""
    rows = db.execute("SELECT * FROM sweeps ORDER BY made")
    names = [column[0] for column in rows.description]
    return [_entry(dict(zip(names, row, strict=True))) for row in rows]


def _entry(row: dict[str, Any]) -> Entry:
    """Convert a row. The operator owns a sweep whose owners are unknown or unreadable."""
    if "owners" not in row:  # schema 1 has at most one owner, whose goal is in the folder
        owners = {row.pop("owner", OPERATOR): Owner(has_cancelled=row["state"] == "cancelled")}
        return Entry(**row, owners=owners)
    text, entry = row.pop("owners"), Entry(**row)
    with suppress(ValueError, TypeError, AttributeError):
        entry.owners = {id: Owner(**owner) for id, owner in json.loads(text).items()}
    return entry


def _write(db: sqlite3.Connection, *entries: Entry) -> None:
    """Insert or replace the rows of entries."""
    marks = ", ".join(f":{column}" for column in COLUMNS)
    db.executemany(
        f"INSERT OR REPLACE INTO sweeps ({', '.join(COLUMNS)}) VALUES ({marks})",
        [vars(entry) | {"owners": json.dumps(entry.owners, default=vars)} for entry in entries],
    )
