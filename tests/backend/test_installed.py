"""The package as others install it: a wheel, in an environment that has nothing else."""

import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import httpx2
import pytest

from tools import install, static_page, wheel
from tools.console import ROOT

pytestmark = pytest.mark.skipif(
    not (static_page.FILE.exists() and install.DIST.exists()), reason="the pages are missing: make page"
)
VERSIONS = re.compile(r"^[a-z0-9][\w.-]*==[^\\\n]+", re.MULTILINE)


@pytest.fixture(scope="module")
def ringcast(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The command in an environment of its own."""
    folder = tmp_path_factory.mktemp("installed")
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", folder], check=True)
    # The versions that are tested elsewhere, too.
    locked = folder / "constraints.txt"
    locked.write_text("\n".join(VERSIONS.findall((ROOT / "requirements.lock").read_text())))
    pip = [sys.executable, "-m", "pip", f"--python={folder / 'bin' / 'python'}", "install", "--no-compile"]
    done = subprocess.run([*pip, "-c", locked, wheel.pack()], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return folder / "bin" / "ringcast"


def clean_environment(home: Path) -> dict[str, str]:
    return {"HOME": str(home), "PATH": os.defpath, "PYTHONUNBUFFERED": "1"}


def test_it_serves_the_page_and_its_file(ringcast: Path, tmp_path: Path) -> None:
    command: list[str | Path] = [ringcast, "serve", "--port", "0"]
    with subprocess.Popen(
        command, cwd=tmp_path, env=clean_environment(tmp_path), stdout=subprocess.PIPE, text=True
    ) as server:
        assert server.stdout is not None
        greeting = server.stdout.readline()
        found = re.search(r"http://\S+", greeting)
        assert found is not None, greeting
        with httpx2.Client(base_url=found[0], timeout=60) as http:
            assert '<div id="app">' in http.get("/").text
            assert http.get("/api/health").json()["page_file"] is True
            assert http.head("/ringcast.html").status_code == 200
            assert any(example["is_sweep"] for example in http.get("/api/examples").json())
            made = http.post("/api/sessions", json={"example": "psvr-fig5"})
            assert made.status_code == 201
        server.send_signal(signal.SIGINT)
    assert server.returncode == 0


@pytest.mark.parametrize(("command", "extra"), [("sweep", "spark"), ("bench", "research")])
def test_a_missing_extra_is_named_with_the_command(
    ringcast: Path, tmp_path: Path, command: str, extra: str
) -> None:
    done = subprocess.run(
        [ringcast, command],
        cwd=tmp_path,
        env=clean_environment(tmp_path),
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 2
    assert f".whl[{extra}]'" in done.stderr


def test_it_has_the_forwards_of_earlier_versions(ringcast: Path, tmp_path: Path) -> None:
    code = (
        "import engine.batch, engine.world.scenario; from engine.api import Run; print(Run.report.__name__)"
    )
    python = ringcast.with_name("python")
    out = subprocess.check_output([python, "-c", code], cwd=tmp_path, env=clean_environment(tmp_path))
    assert out == b"report\n"
