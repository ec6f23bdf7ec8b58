"""Tests that all readable rows of a damaged database are rescued, and that the damaged file is kept."""

import random
import shutil
import sqlite3
from contextlib import closing, suppress
from dataclasses import replace

import pytest

from backend.jobs.table import Entry, Table
from backend.storage import database
from backend.storage.database_pages import readable_rows
from backend.storage.store import DAMAGED, Parked, Progress, Store

PAGE = 4_096
SESSIONS = [
    Parked(
        f"s{k}",
        "token",
        "1.0.0",
        {"pad": "ü" * 150 * k},
        1.5 * k,
        "00ff",
        {"k": k},
        random.Random(k).randbytes(5_000),
    )
    for k in range(8)
]
FRAGMENTS = [f"s1.{letter * 900}" for letter in "abcdefgh"]
SWEEP = Entry("w", "a sweep", "done", 1.0, 1.0, 4, 2)


def fill(store):
    """Store the sample sessions, sweep and short links, and return the links' fragments by name."""
    for session in SESSIONS:
        store.save(session)
    Table(store).save(SWEEP)
    return {store.keep_link(fragment, 1e6): fragment for fragment in FRAGMENTS}


@pytest.fixture(scope="module")
def whole(tmp_path_factory):
    """The bytes of an intact sample database, and its short links."""
    with closing(Store(tmp_path_factory.mktemp("whole"))) as store:
        links = fill(store)
    return store.path.read_bytes(), links


def written(folder, data):
    """Write these bytes as the database file in the folder, and return its path."""
    folder.mkdir(exist_ok=True)
    (folder / "ringcast.sqlite3").write_bytes(data)
    return folder / "ringcast.sqlite3"


def read_by_sqlite(path, columns, table):
    """Return the keys of the rows whose columns SQLite itself can still read."""
    keys = set()
    with closing(sqlite3.connect(f"{path.as_uri()}?immutable=1", uri=True)) as db:
        for row in range(1, 10):
            with suppress(sqlite3.DatabaseError):
                db.execute("PRAGMA writable_schema = ON")
                keys |= {
                    key for key, *_ in db.execute(f"SELECT {columns} FROM {table} WHERE rowid = ?", (row,))
                }
    return keys


def rescued(folder, links):
    """Open the database, and return the ids of the sessions and links that are intact, ignoring snapshots."""
    with closing(Store(folder)) as store:
        sessions = {s.id for s in SESSIONS if store.load(s.id, False) == replace(s, snapshot=None)}
        return sessions | {name for name, fragment in links.items() if store.open_link(name) == fragment}


@pytest.mark.slow
@pytest.mark.parametrize("damage", ["cut", "zeros", "garbage"])
def test_database_recovery_rescues_every_row_that_sqlite_can_still_read_whichever_page_is_damaged(
    tmp_path, whole, damage
):
    data, links = whole
    for at in range(PAGE, len(data), PAGE):
        page = bytes(PAGE) if damage == "zeros" else random.Random(at).randbytes(PAGE)
        broken = data[:at] if damage == "cut" else data[:at] + page + data[at + PAGE :]
        path = written(tmp_path / str(at), broken)
        readable = read_by_sqlite(path, "id, json(scenario), json(extra)", "sessions")
        readable |= read_by_sqlite(path, "hash, fragment", "links")
        found = rescued(path.parent, links)
        assert found >= readable, at
        assert (
            damage == "cut" or len(found) >= len(SESSIONS) + len(links) - 4
        )  # a page holds four rows at most
        assert [file.read_bytes() for file in path.parent.glob("*.broken-*")] in ([broken], [])


@pytest.mark.parametrize(
    ("at", "garbage"),
    [(0, bytes(100)), (0, bytes(PAGE)), (16, b"\x01\x03"), (47, b"\x7f"), (100, b"\xff" * 3_996)],
    ids=["header", "first page", "page size", "format number", "schema"],
)
def test_a_damaged_header_or_schema_loses_no_session_or_link(tmp_path, whole, at, garbage):
    data, links = whole
    broken = data[:at] + garbage + data[at + len(garbage) :]
    written(tmp_path, broken)
    with closing(Store(tmp_path)) as store:
        assert [store.load(session.id) for session in SESSIONS] == SESSIONS
        assert {name: store.open_link(name) for name in links} == links
        assert len(garbage) > 100 or Table(store).all() == [SWEEP]
    assert [file.read_bytes() for file in tmp_path.glob("*.broken-*")] == [broken]


@pytest.mark.parametrize("name", [b"scenarjo", b"scen\xffrio"])
def test_a_damaged_column_name_in_the_schema_loses_no_session_or_link(tmp_path, whole, name):
    data, links = whole
    written(tmp_path, data.replace(b"scenario TEXT", name + b" TEXT"))
    assert len(rescued(tmp_path, links)) == len(SESSIONS) + len(links)


def test_a_damaged_index_hides_no_session(tmp_path, whole):
    data, links = whole
    with closing(sqlite3.connect(written(tmp_path, data))) as db:
        (root,) = db.execute(
            "SELECT rootpage FROM sqlite_master WHERE name = 'sqlite_autoindex_sessions_1'"
        ).fetchone()
    at = data.index(b"s3", (root - 1) * PAGE)
    written(tmp_path, data[:at] + b"x" + data[at + 1 :])
    assert "s3" in rescued(tmp_path, links)


@pytest.mark.slow
@pytest.mark.parametrize("size", [0, 50, PAGE])
def test_the_rows_in_the_write_ahead_log_of_a_killed_server_are_rescued(tmp_path, size):
    with closing(Store(tmp_path / "live")) as store:
        links = fill(store)
        store.add_command(Progress("s1", 2.0, False), 0, {"t": 2})
        store.delete("s2")
        shutil.copytree(tmp_path / "live", tmp_path / "killed")
    written(tmp_path / "killed", bytes(size))
    assert rescued(tmp_path / "killed", links) == {*links, *(s.id for s in SESSIONS)} - {"s1", "s2"}
    with closing(Store(tmp_path / "killed")) as store:
        assert (store.load("s1").scenario["events"], store.load("s2")) == ([{"t": 2}], None)


@pytest.mark.parametrize("page_size", [512, PAGE])
def test_reading_raw_pages_yields_all_rows_except_deleted_rows(tmp_path, page_size):
    numbers = [0, 1, -1, 200, -(2**20), 2**31, 2**47, -(2**63), 0.1, None]
    rows = [[numbers[k % 10], "é" * k, bytes([k % 256]) * 11 * k] for k in range(600)]
    with closing(sqlite3.connect(tmp_path / "db")) as db, db:
        db.executescript(
            f"PRAGMA page_size = {page_size}; PRAGMA secure_delete = OFF; CREATE TABLE t (a, b, c)"
        )
        db.executemany("INSERT INTO t VALUES (?,?,?)", rows)
        db.commit()
        db.execute("DELETE FROM t WHERE rowid > 50 AND rowid <= 150")
    assert [row for row in readable_rows(tmp_path / "db") if len(row) == 3] == rows[:50] + rows[150:]


def test_an_interrupted_rescue_is_repeated_and_every_damaged_file_is_kept(tmp_path, whole, monkeypatch):
    data, links = whole
    written(tmp_path, bytes(100) + data[100:])
    monkeypatch.setattr(database.time, "time", lambda: 1e9)
    with monkeypatch.context() as interrupted:
        interrupted.setattr(database, "readable_rows", lambda path: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            Store(tmp_path)
    assert len(rescued(tmp_path, links)) == len(SESSIONS) + len(links)
    written(tmp_path, b"no database" * 100)
    Store(tmp_path).close()
    assert len(list(tmp_path.glob("*.broken-*"))) == 2


@pytest.mark.parametrize("part", [b'{"k": 3}', b'{"t":2}'], ids=["extra", "command"])
def test_a_session_with_damaged_metadata_or_commands_opens_with_a_note(tmp_path, part):
    with closing(Store(tmp_path)) as store:
        store.save(SESSIONS[3])
        store.add_command(Progress("s3", 2.0, False), 0, {"t": 2})
    written(tmp_path, store.path.read_bytes().replace(part, b"\xff" * len(part)))
    with closing(Store(tmp_path)) as store:
        found = store.load("s3")
    assert (found.scenario["pad"], found.extra["note"]) == (SESSIONS[3].scenario["pad"], DAMAGED)
