"""Opens the server's SQLite file, also one that is damaged, or on a full disk."""

import logging
import re
import sqlite3
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

from engine.core.errors import ScenarioError

log = logging.getLogger("ringcast")

SCHEMA = 1
MOST_ROWS_SKIPPED = 2**20
"""A gap in the row numbers that is longer ends the search for readable rows."""
HAS_STRICT = sqlite3.sqlite_version_info >= (3, 37)
"""Whether SQLite knows STRICT tables, which check the types of values. An older one reads no file that has any."""
_STRICT = re.compile(r"\)\s*STRICT(?=\s*(;|$))")


class _WithoutStrict(sqlite3.Connection):
    """A connection that makes ordinary tables where STRICT ones are asked for."""

    def execute(self, sql: str, parameters: Any = (), /) -> sqlite3.Cursor:
        return super().execute(_STRICT.sub(")", sql), parameters)

    def executescript(self, sql: str, /) -> sqlite3.Cursor:
        return super().executescript(_STRICT.sub(")", sql))


def open_database(path: Path, tables: str, check: bool = True) -> sqlite3.Connection:
    """The database with these tables. A damaged one is kept beside a new one, which gets its readable rows.

    `check`: look for damage in all of it, which takes a while if it is large.

    Raises ScenarioError for one of a newer version, and sqlite3.OperationalError when it is locked, read-only or full.
    """
    try:
        return _connect(path, tables, check)
    except sqlite3.OperationalError:
        raise  # the file itself may be fine
    except sqlite3.DatabaseError as error:
        damaged = path.with_name(f"{path.name}.broken-{int(time.time())}")
        for suffix in ("", "-wal"):  # the latest rows are in the second file
            if (file := path.with_name(path.name + suffix)).exists():
                file.rename(damaged.with_name(damaged.name + suffix))
        path.with_name(f"{path.name}-shm").unlink(missing_ok=True)
        db = _connect(path, tables)
        rows = _copy_readable(damaged, db)
        log.error(
            "the database was damaged (%s); it is kept as %s, and a new one has the %d rows that could be read",
            error,
            damaged,
            rows,
        )
        return db


def _connect(path: Path, tables: str, check: bool = True) -> sqlite3.Connection:
    db = _connection(path)
    try:
        version = db.execute("PRAGMA user_version").fetchone()[0]
        if version > SCHEMA:
            allowed = "a database of this version or older; choose another folder, or use the newer Ringcast"
            raise ScenarioError("RINGCAST_DATA", str(path), allowed, "made by a newer Ringcast")
        if not HAS_STRICT:
            _drop_strict(db)
        db.execute("PRAGMA journal_mode = WAL")
        db.execute("PRAGMA synchronous = FULL")  # what was confirmed survives a power cut, too
        if check and db.execute("PRAGMA quick_check(1)").fetchone() != ("ok",):
            raise sqlite3.DatabaseError("it fails its own check")
        db.executescript(tables)
        if version < SCHEMA:
            db.execute(f"PRAGMA user_version = {SCHEMA}")
    except BaseException:
        db.close()
        raise
    return db


def _connection(address: Path | str, *, uri: bool = False) -> sqlite3.Connection:
    kind = sqlite3.Connection if HAS_STRICT else _WithoutStrict
    return sqlite3.connect(
        address, timeout=5.0, isolation_level=None, check_same_thread=False, factory=kind, uri=uri
    )


def _drop_strict(db: sqlite3.Connection) -> None:
    """Make the STRICT tables of a newer SQLite ordinary ones. Their rows are stored in the same way."""
    db.execute("PRAGMA writable_schema = ON")  # reads also a schema that it cannot parse
    tables = db.execute("SELECT name, sql FROM sqlite_master WHERE type = 'table'").fetchall()
    if strict := [(_STRICT.sub(")", sql), name) for name, sql in tables if _STRICT.search(str(sql))]:
        db.execute("BEGIN IMMEDIATE")
        version = db.execute("PRAGMA schema_version").fetchone()[0]
        db.executemany("UPDATE sqlite_master SET sql = ? WHERE type = 'table' AND name = ?", strict)
        db.execute(f"PRAGMA schema_version = {version + 1}")  # every connection reads the schema again
        db.execute("COMMIT")
    db.execute("PRAGMA writable_schema = OFF")


def open_on_full_disk(path: Path, tables: str) -> sqlite3.Connection:
    """What the last server left, to be read only; an empty database in memory if there is nothing."""
    uri = f"{path.absolute().as_uri()}?immutable=1"  # needs no further file
    for address in (uri, ":memory:"):
        db = _connection(address, uri=True)
        try:
            db.executescript(tables)  # writes nothing if they are there
            break
        except sqlite3.Error:
            db.close()
    return db


# --- rows of a damaged file


def _copy_readable(damaged: Path, db: sqlite3.Connection) -> int:
    """Copy what can be read; the number of rows."""
    copied = 0
    try:
        with closing(sqlite3.connect(damaged, isolation_level=None)) as old:
            old.execute("PRAGMA writable_schema = ON")  # reads also a file that was cut
            tables = old.execute(
                "SELECT name, sql FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
            ).fetchall()
            for name, sql in tables:
                if not db.execute("SELECT 1 FROM sqlite_master WHERE name = ?", (name,)).fetchone():
                    db.execute(sql)
                copied += _copy_table(old, db, name)
    except sqlite3.DatabaseError as error:
        log.warning("the rest of %s cannot be read: %s", damaged, error)
    return copied


def _copy_table(old: sqlite3.Connection, db: sqlite3.Connection, table: str) -> int:
    copied = 0
    db.execute("BEGIN")
    for row in _readable_rows(old, table):
        marks = ", ".join("?" * len(row))
        try:
            copied += db.execute(f'INSERT OR IGNORE INTO "{table}" VALUES ({marks})', row).rowcount
        except sqlite3.IntegrityError:
            continue  # a value of a damaged row has another type
    db.execute("COMMIT")
    return copied


def _readable_rows(db: sqlite3.Connection, table: str) -> Iterator[tuple[Any, ...]]:
    """The rows of a table by their numbers. After one that cannot be read, the next is looked for in growing steps."""
    last, step = -1, 0
    while step < MOST_ROWS_SKIPPED:
        try:
            query = f'SELECT rowid, * FROM "{table}" WHERE rowid > ? ORDER BY rowid'
            for number, *row in db.execute(query, (last + step,)):
                if step > 1:  # steps may have passed readable rows
                    yield from _rows_before(db, table, last, number)
                yield tuple(row)
                last, step = number, 0
        except sqlite3.DatabaseError:
            step = max(1, 2 * step)
        else:
            return


def _rows_before(db: sqlite3.Connection, table: str, first: int, last: int) -> Iterator[tuple[Any, ...]]:
    """The readable rows between two numbers that lie right before the second one."""
    query = f'SELECT * FROM "{table}" WHERE rowid > ? AND rowid < ? ORDER BY rowid DESC'
    try:
        yield from db.execute(query, (first, last))
    except sqlite3.DatabaseError:
        return
