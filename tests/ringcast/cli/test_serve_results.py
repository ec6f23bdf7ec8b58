"""Tests `ringcast serve --results` with result folders of an earlier release."""

import io
import os
import shutil
import subprocess
import sys

import httpx2
import pyarrow.parquet as pq
import pytest

from ringcast.cli import main
from tests.released.support import HERE

RELEASED = HERE / "3.0.0"


def contents(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.slow
def test_the_first_chart_does_not_wait_for_pandas():
    code = f"""import pathlib, sys
from backend.jobs import decisions, folders, results
place = pathlib.Path({str(RELEASED)!r}), "goal-sweep"
assert decisions.decision(*place, None).is_final
assert results.dots(*place, folders.sweep_of(*place).metrics[0], 100).run
assert results.row_of(*place, 0)["run"] == 0
assert "pandas" not in sys.modules"""
    subprocess.run([sys.executable, "-c", code], check=True, cwd=HERE.parent.parent)


@pytest.mark.slow
def test_a_folder_is_shown_unchanged_and_a_reload_shows_what_it_holds_then(tmp_path):
    folder, temporary = shutil.copytree(RELEASED / "goal-sweep", tmp_path / "out"), tmp_path / "tmp"
    temporary.mkdir()
    before, env = contents(folder), os.environ | {"TMPDIR": str(temporary), "RINGCAST_PROCESSES": "0"}
    command = [sys.executable, "-m", "ringcast", "serve", "--port", "0", "--results", folder]
    with (
        subprocess.Popen(command, env=env, stdout=subprocess.PIPE, text=True) as server,
        httpx2.Client(trust_env=False, follow_redirects=True, timeout=60) as client,
    ):
        try:
            _, url = (server.stdout.readline().split()[-1] for _ in range(2))
            assert url.startswith("http://127.0.0.1:")
            page = str(client.get(url).url)
            api = page.replace("/sweep/", "/api/sweeps/")
            assert client.get(f"{api}/decision").json()["is_final"]
            assert client.get(f"{api}/runs/0").json().get("no_replay") is None
            assert client.get(api).json()["is_snapshot"]
            assert client.delete(api).status_code == 403
            assert (str(client.get(page).url), contents(folder)) == (page, before)

            shutil.rmtree(folder)
            shutil.copytree(RELEASED / "plugin-sweep", folder)
            later = str(client.get(page).url).replace("/sweep/", "/api/sweeps/")
            problem = client.get(f"{later}/runs/0").json()["no_replay"]
            assert "is not loaded" in problem["message"]
            assert "--plugin" in problem["allowed"]
            assert client.get(api).status_code == 404

            (folder / "plugins.json").write_text("not a plug-in")
            later = str(client.get(page).url).replace("/sweep/", "/api/sweeps/")
            export = io.BytesIO(client.get(f"{later}/rows.parquet").content)
            assert pq.read_schema(export).metadata.get(b"plugins", b"") == b""

            (folder / "rows/<loop>").symlink_to(folder / "rows")
            assert "rows/&lt;loop&gt; is a link" in client.get(page).text
            shutil.rmtree(folder)
            notice = client.get(page)
            assert notice.headers["content-type"].startswith("text/html")
            assert "no such folder" in notice.text
            assert str(tmp_path) not in notice.text
        finally:
            server.terminate()
    assert list(temporary.iterdir()) == []


@pytest.mark.parametrize(
    "name",
    ["plugins.json", "sweep.json", "summary.json", "rows", "rows/chunk=000000/part.parquet", "earlier-rows"],
)
def test_a_folder_with_a_link_is_refused(tmp_path, capsys, name):
    folder = shutil.copytree(RELEASED / "plugin-sweep", tmp_path / "out")
    if (link := folder / name).exists():
        link.rename(tmp_path / "outside")
    link.symlink_to(tmp_path / "outside")
    assert main(["serve", "--results", str(folder)]) == 2
    assert f"{name} is a link" in capsys.readouterr().err


@pytest.mark.parametrize(("name", "problem"), [("missing", "no such folder"), (".", "sweep.json")])
def test_a_path_without_a_sweep_is_refused(tmp_path, capsys, name, problem):
    assert main(["serve", "--results", str(tmp_path / name)]) == 2
    assert problem in capsys.readouterr().err
