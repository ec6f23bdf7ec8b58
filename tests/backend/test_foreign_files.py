"""Tests that code which deletes or replaces files never touches files that Ringcast did not create."""

import json
import os
import shutil
import subprocess

import pytest

from backend.http import static_page
from backend.jobs import folders
from backend.live.timeline.history import Curves
from backend.live.timeline.snapshot_cache import Prepared, PreparedRun
from backend.server import certificate
from engine.compiled import cache
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, load_sweep
from ringcast.inputs.files import open_output
from ringcast.research.bench.report import replace_section
from spark_batch.commands.cluster import Cluster
from spark_batch.spark import java
from tests.backend.http import test_static_page
from tests.backend.support import LINE
from tools import install

page = test_static_page.page
SWEEP = load_sweep({"version": 1, "base": LINE})
MINE = '{"mine": true}'


def write(path):
    """Create a file with the content `MINE`, which stands for a user's file, and return its path."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(MINE)
    return path


@pytest.fixture
def foreign(tmp_path):
    """Yield a function that creates files of the user, and assert after the test that they are unchanged."""
    files = []
    yield lambda *names: files.extend(write(tmp_path / name) for name in names)
    assert [file.read_text() for file in files] == [MINE] * len(files)


@pytest.mark.slow
def test_pruning_the_cache_of_compiled_code_keeps_the_users_files(tmp_path, foreign, monkeypatch):
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    foreign(*(f"{k:016x}/thesis.tex" for k in range(45)), "cluster/cluster.json", "a file")
    first = cache.folder([], "first")
    copy = shutil.copytree(first, tmp_path / "a copy")
    for path in tmp_path.iterdir():
        os.utime(path, (0, 0))
    for k in range(cache.MAX_FOLDERS):
        cache.folder([], str(k))
    assert (first.exists(), copy.exists()) == (False, True)


def test_writing_the_java_wrapper_script_keeps_the_users_files(tmp_path, foreign, monkeypatch):
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    foreign("java/bin/java")
    assert "/another/java" in (java._wrap(tmp_path / "another/java", 25) / "bin/java").read_text()


def test_evicting_and_clearing_prepared_runs_keeps_the_users_files(tmp_path, foreign):
    foreign("notes.txt", "slides/one.pdf", "shared-with-class.run")
    prepared = Prepared(tmp_path, 3_000)
    for key in "abcdefgh":
        prepared.keep(key, PreparedRun(bytes(600), Curves()))
    prepared.may_replay("i", "session")
    prepared.clear()
    assert len(os.listdir(tmp_path)) == 3


def test_deleting_a_servers_sweeps_keeps_the_users_folders(tmp_path, foreign):
    deleted, interrupted, other = (digit * 16 for digit in "abc")
    foreign(".gone-fishing/photo.jpg", f"{other}/notes.txt")
    for id in (deleted, interrupted):
        folders.make(tmp_path, id, SWEEP)
    (tmp_path / interrupted).rename(tmp_path / f"{folders.DELETED}{interrupted}-2-1-0")
    folders.remove(tmp_path, deleted)
    folders.remove(tmp_path, other)
    folders.recover(tmp_path, set())
    assert sorted(os.listdir(tmp_path)) == [".gone-fishing", other]


@pytest.mark.parametrize(
    "name",
    [
        "plan.json",
        "summary.json",
        "summary.parquet/a",
        ".summary.parquet/a",
        "rows/chunk=000000/part.parquet",
    ],
)
def test_a_sweep_refuses_an_output_folder_where_it_would_overwrite_the_users_files(tmp_path, foreign, name):
    """As in `ringcast sweep sweep.json --out .`"""
    (tmp_path / "sweep.json").write_text(json.dumps(SWEEP.plain))
    foreign(name)
    with pytest.raises(ScenarioError, match="in the way"):
        Folder(tmp_path).claim(SWEEP)


@pytest.mark.parametrize("action", [Cluster.stop, lambda cluster: cluster.start(1)])
def test_starting_or_stopping_a_cluster_refuses_a_state_file_that_ringcast_did_not_write(
    tmp_path, foreign, action
):
    foreign("cluster.json")
    with pytest.raises(ScenarioError, match="not the state of a Ringcast cluster"):
        action(Cluster(tmp_path))


def test_stopping_a_cluster_spares_another_program_that_has_a_stored_process_id(tmp_path):
    with subprocess.Popen(
        ["cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True
    ) as other:
        other.stdin.write(b"started\n")
        other.stdin.flush()
        assert other.stdout.readline() == b"started\n"
        state = {"master": "spark://127.0.0.1:7077", "processes": {"master": other.pid}}
        (tmp_path / "cluster.json").write_text(json.dumps(state))
        assert Cluster(tmp_path).stop() == 0
    assert other.returncode == 0


def test_writing_an_output_file_keeps_a_users_file_with_the_suffix_part(tmp_path, foreign):
    foreign("report.json.part")
    with open_output(str(tmp_path / "report.json")) as file:
        file.write("{}")
    assert sorted(os.listdir(tmp_path)) == ["report.json", "report.json.part"]


def test_a_new_certificate_keeps_the_users_pem_file_under_another_name(tmp_path):
    file = write(tmp_path / "https.pem")
    for host in ("localhost", "127.0.0.1"):
        certificate.ensure(file, [host])
    assert [path.read_text() for path in tmp_path.iterdir() if path != file] == [MINE]


@pytest.mark.parametrize("rest", ["My text.\n", "My text.\n<!-- measured: b -->\n2\n<!-- /measured -->\n"])
def test_updating_a_benchmark_table_without_an_end_marker_keeps_the_following_text(tmp_path, rest):
    file = tmp_path / "performance.md"
    file.write_text(f"<!-- measured: a -->\n{rest}")
    replace_section(file, "a", "1")
    assert file.read_text().endswith(f"1\n<!-- /measured -->\n{rest}")


@pytest.mark.parametrize("name", ["index.html", "docs/index.html", "python/LICENSES.txt"])
def test_publishing_the_web_ui_refuses_to_overwrite_another_site(tmp_path, foreign, page, name):
    foreign(f"out/{name}", "site/index.html")
    with pytest.raises(ScenarioError, match="would overwrite"):
        static_page.publish(page, tmp_path / "out", site=tmp_path / "site")
    assert len(os.listdir(tmp_path / "out")) == 1


@pytest.mark.parametrize("marked", [True, False])
def test_publishing_the_web_ui_again_replaces_only_its_own_files(tmp_path, foreign, page, marked):
    foreign("out/CNAME", "out/docs/mine.html", "site/index.html")
    out = tmp_path / "out"
    static_page.publish(page, out, site=tmp_path / "site")
    if not marked:
        (out / static_page.MARK).unlink()
    static_page.publish(page, out, "https://new.example/", tmp_path / "site")
    assert "new.example" in (out / "index.html").read_text()


def test_the_installer_keeps_a_users_venv_but_clears_its_own_unfinished_venv(tmp_path, monkeypatch):
    monkeypatch.setattr(install, "VENV", tmp_path / ".venv")
    for name in ("the user's", "half installed"):
        write(install.VENV / name)
        install._empty_venv(stamped=False)
    assert sorted(path.name for path in tmp_path.glob("*/*")) == ["begun.stamp", "the user's"]
