"""Tests `run.show()` in a separate process, with a protocol that only that process has registered."""

import json
import os
import signal
import subprocess
import sys
from contextlib import contextmanager
from html import unescape
from pathlib import Path

import httpx2
import pytest

import ringcast
from tests.backend.support import Viewer, kind

PROGRAM = """
import json, sys, webbrowser
import ringcast
from tests.minimal import MINIMAL

opened = []
webbrowser.open = opened.append
run = ringcast.run(topology={"kind": "line", "n": 3}, protocol=MINIMAL, duration_s=5)
"""
AS_NOTEBOOK = """
sys.modules["ipykernel"] = None
page = run.show()
print(json.dumps([page.url, run.show().url, page._repr_html_(), run.digest, opened]), flush=True)
sys.stdin.read()
"""
AS_SCRIPT = """
import signal
signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job inherits none
page = run.show()
print(opened == [page.url])
"""


@contextmanager
def started(code, tmp_path):
    """Run `PROGRAM` and then `code` in a new Python process, and yield that process."""
    with subprocess.Popen(
        [sys.executable, "-W", "error", "-c", PROGRAM + code],
        cwd=Path(__file__).parents[2],
        env=os.environ | {"TMPDIR": str(tmp_path), "RINGCAST_DATA": str(tmp_path / "the users own")},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            yield process
        finally:
            process.kill()


@pytest.mark.slow
def test_show_in_a_notebook_replays_a_registered_protocol_and_leaves_no_files(tmp_path):
    with started(AS_NOTEBOOK, tmp_path) as process:
        url, again, html, digest, opened = json.loads(process.stdout.readline())
        address, _, fragment = url.partition("#")
        assert (again, opened) == (url, [])
        assert address.startswith("http://127.0.0.1:")
        frame = unescape(html.split('src="')[1].split('"')[0])
        assert frame.endswith(f"#{fragment}")
        assert "frame-ancestors" not in httpx2.get(frame, trust_env=False).headers["Content-Security-Policy"]
        session = httpx2.post(f"{address}api/sessions", json={"link": fragment}, trust_env=False).json()
        with Viewer(address.replace("http", "ws").rstrip("/") + session["ws"], session["token"]) as viewer:
            state = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        assert (state["digest"], state["t"]) == (digest, 5)
        assert process.communicate("") == ("", "")
        assert process.returncode == 0
    assert list(tmp_path.iterdir()) == []
    with pytest.raises(ringcast.ScenarioError, match="needs the plug-in"):
        ringcast.run(url)


@pytest.mark.slow
def test_show_in_a_script_opens_the_browser_and_waits_for_ctrl_c(tmp_path):
    with started(AS_SCRIPT, tmp_path) as process:
        url = process.stderr.readline().split()[-1]
        assert httpx2.get(url.partition("#")[0] + "api/protocols", trust_env=False).status_code == 200
        assert process.poll() is None
        process.send_signal(signal.SIGINT)
        assert process.stdout.read() == "True\n"
        assert process.wait() == 0
