"""Tests that the database keeps sessions and short links for their retention period, and survives damaged files."""

import sqlite3
import time
from pathlib import Path

import pytest

from backend.errors import Refusal
from backend.storage.store import DAY, Parked, Progress, Store, pack
from engine.core.errors import ScenarioError
from tests.backend.support import wait_for


def parked(id: str = "s", **changes: object) -> Parked:
    """Return a sample stored session with some fields changed."""
    made = Parked(
        id,
        "token",
        "1.0.0",
        {"version": 1},
        12.5,
        "00ff",
        {"own": [1]},
        pack({"engine": "1.0.0", "x": [1.5, 2]}),
    )
    for name, value in changes.items():
        setattr(made, name, value)
    return made


def test_a_saved_session_loads_unchanged_after_the_database_is_reopened(tmp_path: Path) -> None:
    store = Store(tmp_path)
    store.save(parked())
    store.close()
    again = Store(tmp_path)
    assert again.load("s") == parked()
    assert again.load("s", snapshot=False) == parked(snapshot=None)
    assert again.load("unknown") is None
    again.save(parked(t=20.0, snapshot=None))
    assert again.load("s") == parked(t=20.0, snapshot=None)
    again.close()


def test_commands_and_progress_survive_a_server_that_is_killed(tmp_path: Path) -> None:
    store = Store(tmp_path)
    store.save(parked(scenario={"events": [{"t": 1}]}), Progress("s", 12.5, True))
    store.add_command(Progress("s", 13.25, True), 1, {"t": 13.25})
    store.save_progress([Progress("s", 14.5, True)])
    again = Store(tmp_path)  # without a `close` of the first
    found = again.load("s")
    assert found == parked(
        scenario={"events": [{"t": 1}, {"t": 13.25}]}, t=14.5, digest="", snapshot=None, interrupted=True
    )
    again.save(found)
    assert again.load("s") == parked(scenario=found.scenario, t=14.5, digest="", snapshot=None)
    for each in (store, again):
        each.close()


def test_a_file_that_is_not_a_database_is_renamed_and_replaced(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    path = tmp_path / "ringcast.sqlite3"
    path.write_bytes(b"this is no database" * 1_000)
    store = Store(tmp_path)
    store.save(parked())
    assert store.load("s") is not None
    (moved,) = tmp_path.glob("*.broken-*")
    assert moved.read_bytes().startswith(b"this is no database")
    assert "damaged" in caplog.text
    assert str(moved) in caplog.text
    store.close()


@pytest.mark.slow
@pytest.mark.parametrize("damage", ["pages", "end"])
def test_the_readable_rows_of_a_damaged_database_are_recovered(tmp_path: Path, damage: str) -> None:
    names = [f"s{k}" for k in range(400)]
    store = Store(tmp_path)
    with store.database() as db:
        db.execute("PRAGMA synchronous = OFF")  # quicker
    for name in names:
        store.save(parked(name, scenario={"pad": "x" * 700}))
    kept = store.keep_link("s1.abc", 1e6)
    store.close()
    data = bytearray(store.path.read_bytes())
    pages = len(data) // 4_096
    if damage == "end":
        del data[-10 * 4_096 :]
    for page in range(pages // 4, pages // 2, 20) if damage == "pages" else ():
        data[page * 4_096 : page * 4_096 + 512] = b"\xff" * 512
    store.path.write_bytes(data)
    again = Store(tmp_path)
    found = [name for name in names if again.load(name)]
    assert 250 < len(found) < 400
    assert again.load(found[0]) == parked(found[0], scenario={"pad": "x" * 700})
    assert again.open_link(kept) == "s1.abc"
    again.close()


def test_a_database_of_a_newer_version_is_left_alone(tmp_path: Path) -> None:
    path = tmp_path / "ringcast.sqlite3"
    with sqlite3.connect(path) as db:
        db.execute("PRAGMA user_version = 99")
    db.close()
    before = path.read_bytes()
    with pytest.raises(ScenarioError, match="newer Ringcast"):
        Store(tmp_path)
    assert path.read_bytes()[:100] == before[:100]


def test_an_unusable_data_folder_raises_an_error_that_names_the_setting(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(ScenarioError, match="RINGCAST_DATA"):
        Store(tmp_path / "file" / "below")


def test_equal_share_links_get_the_same_short_id_and_only_unused_short_links_are_pruned(
    tmp_path: Path,
) -> None:
    now = 1_000_000.0
    store = Store(tmp_path, clock=lambda: now)
    first, second = store.keep_link("s1.abc", 12), store.keep_link("s1.def", 12)
    assert first != second
    assert store.keep_link("#s1.abc", 12) == first
    with pytest.raises(Refusal, match="no room"):
        store.keep_link("s1.ghi", 12)
    assert store.open_link(first) == "s1.abc"
    assert store.open_link("unknown") is None
    now += 300 * DAY
    assert store.open_link(first) == "s1.abc"
    now += 100 * DAY
    store.prune(365, 30, 10)
    assert store.open_link(first) == "s1.abc"
    assert store.open_link(second) is None
    store.close()


def test_the_server_prunes_links_and_sessions_by_their_own_settings(own_server, tmp_path: Path) -> None:
    store = Store(tmp_path / "data", clock=lambda: time.time() - 10 * DAY)
    link = store.keep_link("s1.abc", 12)
    store.save(parked())
    store.close()
    store = own_server(keep_links_days=20, keep_sessions_days=5).sessions.store
    wait_for(lambda: store.load("s") is None, "the old session to be deleted")
    assert store.open_link(link) == "s1.abc"


def test_pruning_deletes_expired_sessions_and_the_oldest_beyond_the_limit(tmp_path: Path) -> None:
    now = 0.0
    store = Store(tmp_path, clock=lambda: now)
    for k in range(6):
        now = k * DAY
        store.save(parked(f"s{k}"))
    store.prune(365, 3.5, 10)
    assert [k for k in range(6) if store.load(f"s{k}")] == [2, 3, 4, 5]
    store.prune(365, 30, 2)
    assert [k for k in range(6) if store.load(f"s{k}")] == [4, 5]
    store.close()
