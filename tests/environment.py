"""Creates an empty virtual environment outside the repository, installs Ringcast in it, and checks the installation."""

import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

import httpx2

from tools import docs, install, parts, static_page, uv
from tools.console import CACHE, ROOT

VERSIONS = re.compile(r"^[a-z0-9][\w.-]*==[^\\\n]+", re.MULTILINE)
DESCRIPTION = (ROOT / "tools/DESCRIPTION.md").read_text("utf-8")
EXAMPLE = re.search(r"```python\n(.*?)^print", DESCRIPTION, re.DOTALL | re.MULTILINE)[1]
EXAMPLE += """
assert run.report["digest"] == run.digest
assert "#s1." in run.link
assert [str(node) for node in run.deliveries["subscriber"]] == ["5"]
assert nx.is_tree(run.graph("tree").to_undirected()) and len(run.graph("tree")) == 34
assert run.graph("links").number_of_edges() == 3 * 17
assert len(run.graph("ring")) >= 34
print(run.digest)
"""
SWEEP_IN_OWN_SESSION = """
import os, ringcast
from pyspark.sql import SparkSession
from spark_batch.spark.java import java_home
os.environ["JAVA_HOME"] = str(java_home())
spark = SparkSession.builder.master("local[1]").config("spark.ui.enabled", "false").getOrCreate()
print(ringcast.sweep("sweep.json", spark=spark).count())
spark.stop()
"""


def scenario(protocol: str) -> dict:
    """Return a scenario that sends one publication from one end of a line of four nodes to the other."""
    events = [
        {"t": 0, "do": "subscribe", "node": "3", "channel": "a"},
        {"t": 50, "do": "publish", "node": "0", "channel": "a"},
    ]
    topology = {"kind": "line", "n": 4}
    return {
        "version": 1,
        "topology": topology,
        "protocol": {"name": protocol},
        "events": events,
        "duration_s": 60,
    }


@cache
def built_wheel() -> Path:
    """Pack the parts that this clone has built into a wheel, and return its path. pip would build them again."""
    install.build()
    static_page.build()
    docs.build()
    code = "import sys, tools.build_backend as b, tools.console as c; print(b.pack(c.ROOT, sys.argv[1]))"
    folder = CACHE / "wheel" / os.environ.get("PYTEST_XDIST_WORKER", "main")
    return folder / succeed(sys.executable, "-c", code, folder, cwd=ROOT).split()[-1]


def succeed(*command: str | Path, **options) -> str:
    """Run a command, assert that it exits with status 0, and return its standard output."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, f"{done.stdout[-4000:]}\n{done.stderr[-8000:]}"
    return done.stdout


def playwright(*arguments: str) -> None:
    """Run browser tests, which must pass."""
    program = ROOT / "node_modules" / "@playwright" / "test" / "cli.js"
    succeed("node", program, "test", *arguments, cwd=ROOT)


def uv_pip(*arguments: str | Path) -> str:
    """Run `uv pip` with these arguments, and return its output."""
    command, env = uv.prepare(*arguments)
    return succeed(*command, env=env, cwd=ROOT)


def tools_from_index(folder: Path, *packages: str) -> Path:
    """Install the newest versions of some packages in a new virtual environment, and return its folder of programs."""
    succeed(sys.executable, "-m", "venv", "--without-pip", folder)
    uv_pip("install", f"--python={folder}", *packages)
    return folder / "bin"


class Environment:
    """A virtual environment, and an empty home folder in which its commands run."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.home = folder, folder / "home"
        self.python, self.ringcast = folder / "venv" / "bin" / "python", folder / "venv" / "bin" / "ringcast"
        succeed(sys.executable, "-m", "venv", "--without-pip", folder / "venv")
        self.home.mkdir()
        hidden = folder / "hidden"  # hides the machine's Java: most laptops have none
        hidden.mkdir()
        (hidden / "java").symlink_to("/bin/false")
        path = os.pathsep.join([str(self.python.parent), str(hidden), os.defpath])
        self.env = {
            "HOME": str(self.home),
            "PATH": path,
            "PYTHONUNBUFFERED": "1",
            "SPARK_LOCAL_IP": "127.0.0.1",
        }

    def install(self, requirement: str, *, locked: bool) -> None:
        """Install with pip: the locked versions if `locked`, and otherwise the newest versions, as a user gets them."""
        pip = [sys.executable, "-m", "pip", f"--python={self.python}", "install", "--no-compile"]
        succeed(*pip, *([self._constraint()] if locked else []), requirement, cwd=self.home)

    def install_with_uv(self, wheel: Path) -> None:
        """Install the wheel with uv and the locked versions, which uv has in its cache."""
        uv_pip("install", f"--python={self.python}", self._constraint(), wheel)

    def _constraint(self) -> str:
        """Write the locked versions to a constraints file, and return the option that selects the file."""
        constraints = self.folder / "constraints.txt"
        constraints.write_text("\n".join(VERSIONS.findall((ROOT / parts.LOCK).read_text())))
        return f"--constraint={constraints.as_uri()}"  # uv would split a path at spaces

    def run(self, *command: str | Path) -> str:
        """Run a command in this environment, assert that it succeeds, and return its output."""
        return succeed(*command, cwd=self.home, env=self.env, timeout=1200)

    @contextmanager
    def serving(self) -> Iterator[httpx2.Client]:
        """Start `ringcast serve`, and yield an HTTP client for it. The server must print no traceback and stop cleanly."""
        command, log = [self.ringcast, "serve", "--port", "0"], self.folder / "server.log"
        with (
            log.open("w") as errors,
            subprocess.Popen(
                command, cwd=self.home, env=self.env, stdout=subprocess.PIPE, stderr=errors, text=True
            ) as server,
        ):
            try:
                found = re.search(r"http://\S+", server.stdout.readline())
                assert found is not None, log.read_text()
                with httpx2.Client(base_url=found[0], timeout=120) as http:
                    yield http
            finally:
                server.send_signal(signal.SIGINT)
        assert "Traceback" not in log.read_text(), log.read_text()
        assert server.returncode == 0

    def check_parts(self) -> None:
        """Check that the server provides the web UI, the documentation, the standalone HTML file and the examples."""
        with self.serving() as http:
            assert '<div id="app">' in http.get("/").text
            health = http.get("/api/health").json()
            assert (health["page_file"], health["docs"]) == (True, True)
            # Syntax highlighting puts tags between the words of a command.
            assert "pip install" in re.sub(r"<[^>]+>", "", http.get("/docs/install.html").text)
            assert 'id="ringcast-server"' in http.get("/ringcast.html").text
            assert "## svelte" in http.get("/licences.txt").text
            assert "## Built-in networks" in http.get("/docs/licences.txt").text
            assert any(example["is_sweep"] for example in http.get("/api/examples").json())
            assert http.post("/api/sessions", json={"example": "psvr-fig5"}).status_code == 201
            released_psvr = (ROOT / "tests/released/2.1.0/plugins/my-psvr.py.txt").read_text("utf-8")
            assert http.get(f"/api/originals/psvr/{0xBFBDF5A0}").json() == released_psvr

    def check_browser(self, *paths: str) -> None:
        """Check that a browser sees a publication arrive at each of these URL paths."""
        with self.serving() as http:
            urls = [str(http.base_url.join(path)) for path in paths]
            printed = succeed("node", ROOT / "e2e" / "publicationArrives.ts", *urls)
        arrived = [json.loads(line)["delivered"] for line in printed.splitlines()]
        assert len(arrived) == len(paths)
        assert min(arrived) > 0

    def check_example(self) -> None:
        """Check that the example of the Python API gives the same digest as in the repository."""
        assert self.run(self.python, "-c", EXAMPLE) == succeed(sys.executable, "-c", EXAMPLE, cwd=ROOT)

    def write_sweep(self, protocol: str) -> None:
        """Write a sweep of four runs to sweep.json in the home folder."""
        axes = [{"path": "topology.n", "values": [4, 5]}]
        sweep = {"version": 1, "base": scenario(protocol), "axes": axes, "repetitions": 2}
        (self.home / "sweep.json").write_text(json.dumps(sweep | {"metrics": ["delivery_ratio"]}))

    def check_sweep_in_own_session(self) -> None:
        """Check that a sweep runs in a Spark session that the user's program has created."""
        self.write_sweep("flooding")
        assert self.run(self.python, "-c", SWEEP_IN_OWN_SESSION).split()[-1] == "4"

    def check_plugin_sweep(self) -> None:
        """Check that a protocol from `ringcast new` delivers in each run of a sweep on Spark."""
        self.run(self.ringcast, "new", "mine")
        self.write_sweep("mine")
        self.run(self.ringcast, "sweep", "sweep.json", "--plugin", "mine.py", "--out", "swept")
        read = "import ringcast; print(ringcast.read_sweep('swept').rows['delivery_ratio'].tolist())"
        assert json.loads(self.run(self.python, "-c", read)) == [1.0] * 4
