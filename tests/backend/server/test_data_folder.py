"""Tests that other users of the machine cannot read a server's data, and that nothing else changes its permissions."""

import errno
import os
import stat
import subprocess
import sys
from pathlib import Path

import httpx2
import pytest

from backend.server.data_folder import OWN, claimed
from backend.settings import default_data
from tests.backend.support import scenario

FILES = ["ringcast.sqlite3", "ringcast.sqlite3-wal", "ringcast.sqlite3.broken-17", "https.pem", "cookie.key"]
FOLDERS = ["sweeps", "prepared", "page"]
PRIVATE = dict.fromkeys([*FILES, "server.lock"], 0o600) | dict.fromkeys(FOLDERS, 0o700)


def mode(path):
    return stat.S_IMODE(path.stat().st_mode)


def open_to_all(folder, *further_files):
    """Create a data folder as a server with the umask 022 has left it."""
    for path in (folder, *(folder / name for name in FOLDERS)):
        path.mkdir(parents=True)
        path.chmod(0o755)
    for name in (*FILES, *further_files):
        (folder / name).touch()
        (folder / name).chmod(0o644)
    return folder


def modes_after_a_start(folder):
    with claimed(folder):
        return mode(folder), {path.name: mode(path) for path in folder.iterdir()}


def test_an_existing_data_folder_becomes_private(tmp_path):
    assert modes_after_a_start(open_to_all(tmp_path / "data")) == (0o700, PRIVATE)


def test_the_default_folder_becomes_private_whatever_it_holds():
    assert modes_after_a_start(open_to_all(default_data(), ".DS_Store"))[0] == 0o700


@pytest.mark.parametrize("other", ["thesis.tex", ".profile"])
def test_in_a_folder_with_other_files_only_the_data_becomes_private(tmp_path, other):
    assert modes_after_a_start(open_to_all(tmp_path / "home", other)) == (0o755, PRIVATE | {other: 0o644})


def test_an_empty_temporary_folder_of_all_users_stays_open(tmp_path):
    tmp_path.chmod(0o1777)
    assert modes_after_a_start(tmp_path) == (0o1777, {"server.lock": 0o600})


def test_a_linked_certificate_stays_readable_for_other_services(tmp_path):
    (tmp_path / "site.pem").touch()
    (tmp_path / "site.pem").chmod(0o640)
    (tmp_path / "data").mkdir()
    (tmp_path / "data/https.pem").symlink_to(tmp_path / "site.pem")
    assert modes_after_a_start(tmp_path / "data") == (0o700, {"server.lock": 0o600, "https.pem": 0o640})


def test_a_folder_of_another_user_is_named_in_a_warning_and_its_data_becomes_private(
    tmp_path, monkeypatch, caplog
):
    folder, chmod = open_to_all(tmp_path / "data"), Path.chmod

    def not_the_folder(path, mode):
        if path == folder:
            raise PermissionError(errno.EPERM, "Operation not permitted")
        chmod(path, mode)

    monkeypatch.setattr(Path, "chmod", not_the_folder)
    assert modes_after_a_start(folder) == (0o755, PRIVATE)
    assert f"other users may read {folder}," in caplog.text


@pytest.mark.slow
def test_everything_that_a_server_and_its_sessions_create_is_private(tmp_path):
    data = tmp_path / "data"
    command = [sys.executable, "-m", "ringcast", "serve", "--port", "0"]
    env = os.environ | {"RINGCAST_DATA": str(data)}
    with subprocess.Popen(command, env=env, umask=0, stdout=subprocess.PIPE, text=True) as server:
        try:
            with httpx2.Client(base_url=server.stdout.readline().split()[-1], timeout=120) as http:
                http.post("/api/sessions", json={"scenario": scenario()}).raise_for_status()
                example = http.get("/api/examples").json()[0]["name"]
                http.post("/api/sessions", json={"example": example}).raise_for_status()
            modes = {path: mode(path) for path in (data, *data.rglob("*"))}
        finally:
            server.terminate()
    assert {data / "ringcast.sqlite3-wal", data / "prepared"} <= modes.keys()
    assert {path: x for path, x in modes.items() if x not in (0o600, 0o700)} == {}
    assert all(any(map(path.match, OWN)) for path in data.iterdir())
