"""Tests that ./run and ./test report a user's errors in one line, before they install anything."""

import ast
import errno
import os
import socket
import subprocess
import sys
from pathlib import Path
from unittest.mock import Mock

import pytest

from tools.commands import _background, _check_port
from tools.console import Stop

ROOT = Path(__file__).resolve().parents[2]


def call(*command: str) -> subprocess.CompletedProcess[str]:
    env = {**os.environ, "PYTHON": sys.executable}
    return subprocess.run(command, cwd=ROOT, env=env, capture_output=True, text=True, check=False, timeout=60)


@pytest.mark.slow
def test_a_port_in_use_gives_an_error_that_suggests_the_port_flag() -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        done = call("./run", "--port", str(port))
    assert (done.returncode, done.stdout) == (2, "")
    assert done.stderr.startswith(f"error: port {port} is taken")
    assert done.stderr.count("\n") == 1
    assert "--port" in done.stderr


@pytest.mark.slow
@pytest.mark.parametrize("port", ["65536", "-1", "", "٨٠"])
def test_an_invalid_port_number_is_refused(port: str) -> None:
    done = call("./run", f"--port={port}")
    assert done.returncode == 2
    assert "is not a port number; use 0 to 65535" in done.stderr


def test_the_host_flag_refuses_an_address_that_does_not_belong_to_this_machine(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("socket.socket.bind", Mock(side_effect=OSError(errno.EADDRNOTAVAIL, "")))
    with pytest.raises(Stop, match=r"^--host 192\.0\.2\.1 is not an address of this machine"):
        _check_port("192.0.2.1", 0)


@pytest.mark.slow
def test_an_unknown_group_of_tests_gives_an_error_that_lists_the_groups() -> None:
    done = call("./test", "solw")
    assert (done.returncode, done.stdout) == (2, "")
    assert "'solw'" in done.stderr
    assert all(group in done.stderr for group in ("fast", "slow", "long"))


def test_boot_py_parses_on_python_3_4() -> None:
    ast.parse((ROOT / "tools" / "boot.py").read_text(), feature_version=(3, 4))


@pytest.mark.parametrize("module", ["build_backend", "console", "node", "parts"])
def test_the_build_backend_parses_on_an_old_python_so_that_pip_can_name_the_required_version(module) -> None:
    ast.parse((ROOT / "tools" / f"{module}.py").read_text("utf-8"), feature_version=(3, 11))


def test_too_old_a_python_gives_a_one_line_error(tmp_path: Path) -> None:
    newer_wanted = (ROOT / "tools" / "boot.py").read_text().replace("NEEDED = (3, 15)", "NEEDED = (3, 99)")
    (tmp_path / "boot.py").write_text(newer_wanted)
    done = call(sys.executable, str(tmp_path / "boot.py"))
    assert done.returncode == 2
    assert done.stderr.startswith("error: Python 3.99 or newer is needed")
    assert done.stderr.count("\n") == 1


def test_the_standalone_html_file_is_built_before_the_documentation(monkeypatch: pytest.MonkeyPatch) -> None:
    built: list[str] = []
    monkeypatch.setattr("os.nice", Mock())
    monkeypatch.setattr("tools.commands.end_with_stdin", Mock())
    monkeypatch.setattr("tools.docs.build", lambda: built.append("docs"))
    monkeypatch.setattr("tools.static_page.build", lambda: built.append("page"))
    monkeypatch.setattr("tools.install.prepare_spark", lambda: built.append("spark"))
    assert _background() == 0
    assert built == ["page", "docs", "spark"]


def test_a_failed_background_build_warns_and_the_other_builds_still_run(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    page, spark = Mock(), Mock()
    monkeypatch.setattr("os.nice", Mock())
    monkeypatch.setattr("tools.commands.end_with_stdin", Mock())
    monkeypatch.setattr("tools.docs.build", Mock(side_effect=Stop("could not build the documentation", 1)))
    monkeypatch.setattr("tools.static_page.build", page)
    monkeypatch.setattr("tools.install.prepare_spark", spark)
    assert _background() == 1
    assert capsys.readouterr().err == "warning: could not build the documentation\n"
    assert (page.call_count, spark.call_count) == (1, 1)
