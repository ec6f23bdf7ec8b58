"""Private folders and secret files are closed to other users, and racing processes agree on one secret."""

import os
import stat

import pytest

from engine.documents import private_files
from engine.documents.private_files import private_folder, stored_secret


def mode(path):
    return stat.S_IMODE(path.stat().st_mode)


def test_a_new_and_an_existing_folder_become_private_and_the_parent_stays(tmp_path):
    tmp_path.chmod(0o755)
    (tmp_path / "old").mkdir()
    (tmp_path / "old").chmod(0o775)
    private_folder(tmp_path / "old")
    private_folder(tmp_path / "new")
    assert [mode(tmp_path / name) for name in ("old", "new", ".")] == [0o700, 0o700, 0o755]


def test_a_secret_is_created_once_and_stays_private(tmp_path):
    file = tmp_path / "key"
    assert (stored_secret(file, b"first"), mode(file)) == (b"first", 0o600)
    file.chmod(0o644)
    assert (stored_secret(file, b"second"), mode(file)) == (b"first", 0o600)
    assert list(tmp_path.iterdir()) == [file]


def test_the_loser_of_a_race_gets_the_secret_of_the_winner(tmp_path, monkeypatch):
    file, mkstemp = tmp_path / "key", private_files.mkstemp

    def overtaken(**options):
        monkeypatch.setattr(private_files, "mkstemp", mkstemp)
        assert stored_secret(file, b"winner") == b"winner"
        return mkstemp(**options)

    monkeypatch.setattr(private_files, "mkstemp", overtaken)
    assert stored_secret(file, b"loser") == b"winner"
    assert list(tmp_path.iterdir()) == [file]


def test_the_secret_of_another_user_is_refused(tmp_path, monkeypatch):
    stored_secret(tmp_path / "key", b"theirs")
    monkeypatch.setattr(os, "geteuid", lambda: os.getuid() + 1)
    with pytest.raises(PermissionError, match="belongs to another user"):
        stored_secret(tmp_path / "key", b"ours")
