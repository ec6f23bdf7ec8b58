"""Tests that the sweeps in the databases of released versions keep their owners and states."""

import shutil
import sqlite3
from contextlib import closing

import pytest

from backend.jobs.owners import OPERATOR
from backend.jobs.table import Table
from backend.storage.store import Store
from tests.released.support import HERE, versions

FILE = "data/ringcast.sqlite3"


def query(path, sql):
    with closing(sqlite3.connect(path, isolation_level=None)) as db:
        db.row_factory = sqlite3.Row
        return [dict(row) for row in db.execute(sql)]


@pytest.mark.parametrize("version", versions(FILE))
def test_every_sweep_keeps_its_owner_and_all_its_other_columns(version, tmp_path):
    path = shutil.copy(HERE / version / FILE, tmp_path)
    before = query(path, "SELECT * FROM sweeps ORDER BY made")
    assert before
    for _ in ("migrated", "opened again"):
        with closing(Store(tmp_path)) as store:
            entries = Table(store).all()
        for entry, row in zip(entries, before, strict=True):
            assert vars(entry) | {"owners": list(entry.owners)} == {
                name: value for name, value in row.items() if name != "owner"
            } | {"owners": [row["owner"]]}
    assert query(path, "PRAGMA user_version") == [{"user_version": 2}]
    assert "owners" in query(path, "SELECT * FROM sweeps")[0]


@pytest.mark.parametrize("change", ["UPDATE sweeps SET owner = ''", "ALTER TABLE sweeps DROP COLUMN owner"])
def test_the_operator_owns_a_sweep_without_an_owner(change, tmp_path):
    query(shutil.copy(HERE / "3.0.0" / FILE, tmp_path), change)
    with closing(Store(tmp_path)) as store:
        assert [list(entry.owners) for entry in Table(store).all()] == [[OPERATOR]]


def test_a_database_that_cannot_be_written_is_read_and_migrated_later(tmp_path):
    path = shutil.copy(HERE / "3.0.0" / FILE, tmp_path)
    (row,) = query(path, "SELECT * FROM sweeps")
    with closing(Store(tmp_path)) as store:
        with store.database() as db:
            db.execute("PRAGMA query_only = ON")
        (entry,) = (table := Table(store)).all()
        assert list(entry.owners) == [row["owner"]]
        db.execute("PRAGMA query_only = OFF")
        table.save(entry)
        assert table.all() == [entry]
