"""Tests the store as on SQLite before 3.37, which has no STRICT tables. tests/long/test_sqlite_3_34.py uses a real one."""

import sqlite3
from contextlib import closing

import pytest

from backend.jobs.table import Entry, Table
from backend.storage import database
from backend.storage.store import Parked, Store

SESSION = Parked("s", "token", "1.0.0", {"version": 1}, 12.5, "00ff")
SWEEP = Entry("w", "a sweep", "done", 1.0, 1.0, 4, 2)


def strict_tables(folder):
    """Assert that the database in this folder is intact, and return its number of STRICT tables."""
    with closing(sqlite3.connect(folder / "ringcast.sqlite3")) as db:
        assert db.execute("PRAGMA integrity_check").fetchone() == ("ok",)
        return db.execute("SELECT count(*) FROM sqlite_master WHERE sql LIKE '%STRICT%'").fetchone()[0]


@pytest.mark.parametrize("made_by_newer", [False, True])
def test_on_old_sqlite_the_database_has_no_strict_table_and_keeps_its_rows(
    tmp_path, monkeypatch, made_by_newer
):
    made_by_newer &= database.HAS_STRICT
    monkeypatch.setattr(database, "HAS_STRICT", made_by_newer)
    with closing(Store(tmp_path)) as store:
        store.save(SESSION)
        Table(store).save(SWEEP)
    assert strict_tables(tmp_path) == (6 if made_by_newer else 0)

    monkeypatch.setattr(database, "HAS_STRICT", False)
    with closing(Store(tmp_path)) as store:
        assert (store.load("s"), Table(store).all()) == (SESSION, [SWEEP])
    assert strict_tables(tmp_path) == 0
    assert not list(tmp_path.glob("*broken*"))
