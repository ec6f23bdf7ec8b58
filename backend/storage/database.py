"""Opens the server's SQLite file, even if it is damaged or the disk is full."""

import logging
import re
import sqlite3
import time
from collections.abc import Mapping
from contextlib import closing, suppress
from itertools import count
from pathlib import Path
from typing import Any

from backend.storage.database_pages import LOST, readable_rows
from engine.core.errors import ScenarioError

log = logging.getLogger("ringcast")

SCHEMA = 2
HAS_STRICT = sqlite3.sqlite_version_info >= (3, 37)
"""Whether SQLite knows STRICT tables, which check the types of values. Older versions cannot read such a file."""
_DAMAGE = re.compile("unsupported file format|Could not decode")
"""Matches the messages of an OperationalError that mean a damaged file."""
_STRICT = re.compile(r"\)\s*STRICT(?=\s*(;|$))")
_TYPES: dict[str, type | tuple[type, ...]] = {
    "TEXT": str,
    "INTEGER": int,
    "REAL": (int, float),
    "BLOB": bytes,
}


class _WithoutStrict(sqlite3.Connection):
    """A connection that makes ordinary tables where STRICT ones are asked for."""

    def execute(self, sql: str, parameters: Any = (), /) -> sqlite3.Cursor:
        return super().execute(_STRICT.sub(")", sql), parameters)

    def executescript(self, sql: str, /) -> sqlite3.Cursor:
        return super().executescript(_STRICT.sub(")", sql))


def open_database(
    path: Path, tables: str, check: bool = True, spare: Mapping[str, object] | None = None
) -> sqlite3.Connection:
    """Open the database and create its `tables`. A damaged file is renamed, and its readable rows go into a new file.

    `check`: search the whole file for damage, which takes a while if the file is large.
    `spare`: by `TABLE.COLUMN`, what replaces a value that cannot be read. A row that lacks any other value is left out.

    Raises ScenarioError for a database of a newer version, and sqlite3.OperationalError if it is locked, read-only or full.
    """
    try:
        if check and _is_emptied(path):
            raise sqlite3.DatabaseError("the file is empty, but its write-ahead log is not")
        return _connect(path, tables, check)
    except (sqlite3.DatabaseError, UnicodeDecodeError) as error:  # SQLite's message may quote damaged text
        # An OperationalError means damage only if `_DAMAGE` matches its message. The other errors always do.
        if isinstance(error, sqlite3.OperationalError) and not _DAMAGE.search(str(error)):
            raise  # the file itself may be fine
        damaged, rows = _replace_damaged(path, tables, spare or {})
        log.error(
            "the database was damaged (%s); it is kept as %s, and a new one has the %d rows that could be read",
            error,
            damaged,
            rows,
        )
        return _connect(path, tables)


def _is_emptied(path: Path) -> bool:
    """Return whether the file is empty although its write-ahead log is not.

    SQLite would take such a file for a new database, and delete the log with the latest rows.
    """
    try:
        return path.stat().st_size <= 1 and has_log(path)
    except FileNotFoundError:
        return False


def has_log(path: Path) -> bool:
    """Return whether the database has a write-ahead log that is not empty, and may thus hold its latest rows."""
    try:
        return _beside(path, "-wal").stat().st_size > 0
    except FileNotFoundError:
        return False


def _beside(path: Path, suffix: str) -> Path:
    """Return the path with `suffix` appended to its file name."""
    return path.with_name(path.name + suffix)


def _connect(path: Path, tables: str, check: bool = True) -> sqlite3.Connection:
    """Open and configure the database, and run the SQL script `tables`, which creates the missing tables.

    Raises ScenarioError for a file of a newer Ringcast, and with `check` sqlite3.DatabaseError for damage.
    """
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
        db.execute("PRAGMA secure_delete = ON")  # or a rescue could find deleted rows on free pages
        if check and db.execute("PRAGMA integrity_check(1)").fetchone() != ("ok",):
            raise sqlite3.DatabaseError("the file fails its integrity check")
        db.executescript(tables)
        if check and not _has_columns(db, tables):
            raise sqlite3.DatabaseError("a table lacks a column")
        if version < SCHEMA:
            db.execute(f"PRAGMA user_version = {SCHEMA}")
    except BaseException:
        db.close()
        raise
    return db


def _has_columns(db: sqlite3.Connection, tables: str) -> bool:
    """Return whether all columns of `tables` exist. SQLite's integrity check misses damage in the name of a column."""
    query = "SELECT name FROM pragma_table_info(?)"
    # An empty database that is made from the same script shows which tables and columns are expected.
    with closing(_connection(":memory:")) as reference:
        reference.executescript(tables)
        table_names = reference.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
        return all(
            set(reference.execute(query, name)) <= set(db.execute(query, name)) for name in table_names
        )


def _connection(address: Path | str, *, uri: bool = False) -> sqlite3.Connection:
    """Open an SQLite connection in autocommit mode that any thread may use."""
    kind = sqlite3.Connection if HAS_STRICT else _WithoutStrict
    return sqlite3.connect(
        address, timeout=5.0, isolation_level=None, check_same_thread=False, factory=kind, uri=uri
    )


def _drop_strict(db: sqlite3.Connection) -> None:
    """Remove the keyword STRICT from the stored table definitions, so that an SQLite older than 3.37 can read the file.

    The rows of STRICT and ordinary tables are stored in the same way, so they need no change.
    """
    db.execute("PRAGMA writable_schema = ON")  # reads also a schema that it cannot parse
    tables = db.execute("SELECT name, sql FROM sqlite_master WHERE type = 'table'").fetchall()
    if rewritten := [(_STRICT.sub(")", sql), name) for name, sql in tables if _STRICT.search(str(sql))]:
        db.execute("BEGIN IMMEDIATE")
        version = db.execute("PRAGMA schema_version").fetchone()[0]
        db.executemany("UPDATE sqlite_master SET sql = ? WHERE type = 'table' AND name = ?", rewritten)
        db.execute(f"PRAGMA schema_version = {version + 1}")  # every connection reads the schema again
        db.execute("COMMIT")
    db.execute("PRAGMA writable_schema = OFF")


def open_on_full_disk(path: Path, tables: str) -> sqlite3.Connection:
    """Open the existing database read-only, or an empty database in memory if the file cannot be used.

    SQLite reads an immutable file without its write-ahead log, so the latest rows are missing if `has_log`.
    """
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


def _replace_damaged(path: Path, tables: str, spare: Mapping[str, object]) -> tuple[Path, int]:
    """Replace a damaged database by a copy of its readable rows. Return the damaged file's new path and the row count.

    The files are renamed last, so a rescue that fails or is interrupted before then begins again at the next start.
    """
    rescued = _beside(path, ".rescued")
    rescued.unlink(missing_ok=True)
    try:
        with closing(_connection(rescued)) as db:
            db.executescript(tables)
            rows = _copy_readable(path, db, spare)
        # The damaged file is kept under the first free name that ends in a Unix time, counting up from the clock.
        names = (_beside(path, f".broken-{second}") for second in count(int(time.time())))
        damaged = next(name for name in names if not name.exists())
        # The write-ahead log moves with the damaged file. Its shared-memory index holds no data, and is deleted.
        for suffix in ("-wal", ""):
            with suppress(FileNotFoundError):
                _beside(path, suffix).rename(_beside(damaged, suffix))
        _beside(path, "-shm").unlink(missing_ok=True)
        rescued.rename(path)
    finally:
        rescued.unlink(missing_ok=True)
    return damaged, rows


def _copy_readable(damaged: Path, db: sqlite3.Connection, spare: Mapping[str, object]) -> int:
    """Copy the readable rows of a damaged SQLite file into `db`, and return the number of rows that it then has.

    Raw rows do not name their table, so each goes into the first table whose column types it fits. `spare` has the
    replacements for unreadable values, by `TABLE.COLUMN`.

    A later row replaces an earlier row with the same key.
    """
    # First pass: recreate further tables from the surviving rows of the schema.
    db.execute("BEGIN")
    for row in readable_rows(damaged):
        # A row of SQLite's schema table has the type, the name, the table's name, the root page and the SQL.
        match row:
            case ["table", str(), str(), int(), str(sql)] if sql.startswith("CREATE TABLE "):
                with suppress(sqlite3.Error, ValueError):  # it exists, or its definition is damaged
                    db.execute(sql)
    # Second pass: find the table of each row by the types of its values.
    names = [name for (name,) in db.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
    # For each column, this query gives the arguments of `_fits`: its name and type, whether it is required,
    # and whether it has a default.
    query = 'SELECT name, type, "notnull" OR pk, dflt_value IS NOT NULL FROM pragma_table_info(?)'
    columns_by_table = {name: db.execute(query, (name,)).fetchall() for name in names if name.isidentifier()}
    for row in readable_rows(damaged):
        for table, table_columns in columns_by_table.items():
            # Name the row's values after this table's columns, and replace unreadable values where `spare` allows it.
            values = {
                column: spare.get(f"{table}.{column}", LOST) if value is LOST else value
                for (column, *_), value in zip(table_columns, row, strict=False)
            }
            if len(row) <= len(table_columns) and all(_fits(values, *column) for column in table_columns):
                column_list, placeholders = (
                    ", ".join(f'"{column}"' for column in values),
                    ", ".join("?" * len(values)),
                )
                with suppress(sqlite3.IntegrityError):
                    db.execute(
                        f'INSERT OR REPLACE INTO "{table}" ({column_list}) VALUES ({placeholders})',
                        [*values.values()],
                    )
                break
    db.execute("COMMIT")
    return sum(db.execute(f'SELECT count(*) FROM "{table}"').fetchone()[0] for table in columns_by_table)


def _fits(values: dict[str, object], column: str, kind: str, is_required: bool, has_default: bool) -> bool:
    """Return whether a row's `values`, by column name, suit this column, whose SQL type is `kind`.

    A row may lack a column that was added later with a default.
    """
    if column not in values:
        return has_default
    return not is_required if values[column] is None else isinstance(values[column], _TYPES.get(kind, ()))
