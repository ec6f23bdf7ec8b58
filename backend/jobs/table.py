"""Stores the states of sweeps in a table of the server's database, so that they survive a restart.

Each sweep's folder has its document and results, which is enough to restore a lost table.
"""

from dataclasses import astuple, dataclass, fields

from backend.jobs.schemas import SweepState
from backend.storage.store import Store

TABLE = """
CREATE TABLE IF NOT EXISTS sweeps (
    id TEXT PRIMARY KEY, name TEXT NOT NULL, state TEXT NOT NULL, made REAL NOT NULL, queued REAL NOT NULL,
    runs INTEGER NOT NULL, points INTEGER NOT NULL, done INTEGER NOT NULL, failed INTEGER NOT NULL,
    tries INTEGER NOT NULL, reason TEXT, summary_version INTEGER NOT NULL, mb REAL NOT NULL,
    owner TEXT NOT NULL DEFAULT ''
) STRICT
"""
NEW_COLUMNS = {"owner": "ALTER TABLE sweeps ADD COLUMN owner TEXT NOT NULL DEFAULT ''"}
"""Columns that tables of earlier versions lack."""


@dataclass
class Entry:
    """The database row of one sweep.

    made, queued: seconds since 1970. tries: how often the batch process died while running the sweep. mb: the estimated
    size of its results. owner: the visitor who started it, empty if unknown.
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
    owner: str = ""


COLUMNS = ", ".join(field.name for field in fields(Entry))


class Table:
    """Reads and writes entries. Calls are short, and made from a worker thread."""

    def __init__(self, store: Store) -> None:
        self.store = store
        with store.database() as db:
            db.execute(TABLE)
            existing = {row[1] for row in db.execute("PRAGMA table_info(sweeps)")}
            for column, change in NEW_COLUMNS.items():
                if column not in existing:
                    db.execute(change)

    def all(self) -> list[Entry]:
        """All entries, the oldest first."""
        with self.store.database() as db:
            rows = db.execute(f"SELECT {COLUMNS} FROM sweeps ORDER BY made").fetchall()
        return [Entry(*row) for row in rows]

    def save(self, *entries: Entry) -> None:
        """Insert or replace entries."""
        marks = ", ".join("?" * len(fields(Entry)))
        with self.store.database() as db:
            db.executemany(
                f"INSERT OR REPLACE INTO sweeps ({COLUMNS}) VALUES ({marks})",
                [astuple(entry) for entry in entries],
            )

    def delete(self, id: str) -> None:
        """Delete an entry."""
        with self.store.database() as db:
            db.execute("DELETE FROM sweeps WHERE id = ?", (id,))
