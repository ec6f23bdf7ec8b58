"""Tests macOS and Windows behaviour by imitating them on Linux. tests/long/test_windows.py uses Windows' own Python."""

import json
import os
import subprocess
import sys

import pytest

from backend.system import platforms
from ringcast.cli import main
from tests import served
from tests.backend.support import scenario

WITHOUT = "import sys; sys.modules.update(dict.fromkeys({names!r}))\n"


def python(code, env=None):
    """Run code in a new Python process, and return its exit code and its combined output."""
    done = subprocess.run([sys.executable, "-c", code], env=env, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def test_the_imitation_of_macos_hides_linux_only_functions_and_files(tmp_path):
    code = (
        "import os, backend.system.memory as ours\n"
        "print(hasattr(os, 'sched_getaffinity'), eval('__import__(\"sys\").platform', vars(ours)))\n"
        "eval('Path(\"/proc/meminfo\").read_text()', vars(ours))"
    )
    _, said = python(code, served.like_macos(tmp_path))
    assert said.startswith("False darwin\n")
    assert "FileNotFoundError" in said


@pytest.mark.slow
def test_macos_uses_its_native_data_folder_unless_an_xdg_folder_exists_or_is_set(tmp_path):
    code = "from backend.settings import default_data; print(default_data(), end='')"
    env = served.like_macos(tmp_path)
    assert python(code, env) == (0, f"{tmp_path}/Library/Application Support/ringcast")
    (tmp_path / ".local/share/ringcast").mkdir(parents=True)
    assert python(code, env) == (0, f"{tmp_path}/.local/share/ringcast")
    assert python(code, env | {"XDG_DATA_HOME": "/somewhere"}) == (0, "/somewhere/ringcast")


def test_the_limit_on_open_files_is_raised_as_far_as_macos_allows(tmp_path):
    code = (
        "import resource; from backend.system.open_files import allow_many_files\n"
        "print(allow_many_files(), resource.getrlimit(resource.RLIMIT_NOFILE)[0])"
    )
    said, real = map(int, python(code, served.like_macos(tmp_path))[1].split())
    assert 256 < said == real <= 10_240


@pytest.mark.long
def test_the_run_and_check_commands_and_memory_measurement_work_on_an_imitated_macos(tmp_path):
    env, file = served.like_macos(tmp_path), tmp_path / "line.json"
    file.write_text(json.dumps(scenario()))
    here, there = (json.loads(served.run("run", file, env=each))["digest"] for each in (None, env))
    assert here == there
    assert "passes 2 of 2" in served.run("check", "flooding", "--cases", "2", cwd=tmp_path, env=env)
    code = (
        "import os; from ringcast.research.bench.report import *; print(peak_mb(os.getpid()) > 5, machine())"
    )
    assert python(code, env)[1].startswith("True ")


@pytest.mark.long
def test_on_macos_only_the_session_that_exceeds_its_memory_limit_is_ended(tmp_path):
    env = served.like_macos(tmp_path) | {"RINGCAST_SESSION_MB": "200"}
    with served.visiting(served.start("serve", "--port", "0", env=env)) as http:
        bystander = served.create(http)
        assert "more than 200 MB" in served.outgrow_200_mb(http)
        served.publish_and_pause(http, bystander)
    assert (tmp_path / "Library/Application Support/ringcast/ringcast.sqlite3").exists()


@pytest.mark.slow
def test_on_windows_the_server_refuses_sweeps_and_explains_that_spark_needs_wsl(own_server, monkeypatch):
    monkeypatch.setattr(platforms, "sys", type("Windows", (), {"platform": "win32"}))
    server = own_server()
    estimate = server.http.post("/api/sweeps/estimate", json=served.SWEEP).json()
    assert estimate["warnings"][0] == f"This server cannot run sweeps: it {platforms.NO_SPARK}"
    assert server.http.get("/api/sweeps/availability").json()["refusal"] == estimate["warnings"][0]
    refused = server.http.post("/api/sweeps", json=served.SWEEP)
    assert (refused.status_code, refused.json()["error"]["message"]) == (503, f"a sweep {platforms.NO_SPARK}")
    assert not server.server.state.jobs.scheduler.worker.exists


@pytest.mark.slow
def test_only_https_needs_cryptography():
    code = WITHOUT.format(names=["cryptography"]) + (
        "import ringcast.cli.serve\n"
        "from ringcast.cli import main\n"
        "sys.exit(main(['serve', '--port', '0', '--https']))"
    )
    status, said = python(code, os.environ | {"RINGCAST_PROCESSES": "0"})
    assert status == 2
    assert "pip install cryptography" in said


@pytest.mark.slow
def test_the_standalone_html_files_server_needs_no_platform_specific_package(tmp_path):
    code = WITHOUT.format(names=["psutil", "filelock", "platformdirs", "fcntl", "resource"]) + (
        "import pathlib; from backend.http import in_page; from backend.settings import Settings\n"
        f"in_page.FOLDER = pathlib.Path({str(tmp_path)!r})\n"
        "Settings.from_env({}), in_page.server(print)"
    )
    assert python(code) == (0, "")


def test_run_reads_a_scenario_with_a_byte_order_mark_and_crlf_line_endings(tmp_path, capsys):
    file = tmp_path / "line.json"
    file.write_text(json.dumps(scenario(name="δ"), ensure_ascii=False, indent=1), "utf-8-sig", newline="\r\n")
    assert main(["run", str(file)]) == 0
    assert json.loads(capsys.readouterr().out)["scenario"]["name"] == "δ"
