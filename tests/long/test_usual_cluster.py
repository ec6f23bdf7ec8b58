"""Sweeps run as the manual says on a cluster whose workers have an older Python, and with Spark 4.0.

The tests need micromamba, and install from conda-forge and PyPI.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import psutil
import pytest

from engine.sweeps import Folder, load_sweep
from spark_batch.commands.cluster import HOST, Cluster
from spark_batch.spark.java import JAVA_OPTIONS, spark_home
from tests.environment import scenario, succeed, uv_pip
from tests.long import apt
from tests.spark_batch import study
from tests.spark_batch.support import plain_loop, rows
from tools.console import ROOT

PAGE = (ROOT / "docs/spark.md").read_text("utf-8")
PACKING, STARTING = re.findall(r"```sh\n(.*?)```", PAGE.partition("### The workers' Python")[2], re.DOTALL)
EXPORT, COMMAND, SUBMIT = STARTING.splitlines()
SWEEP = {
    "version": 1,
    "base": scenario("flooding") | {"radio": {"kind": "ideal", "loss": 0.2}},
    "axes": [{"path": "topology.n", "values": [4, 5]}],
    "repetitions": 2,
    "method": "compiled",
}
STUDY = """
import json
from dataclasses import dataclass
import pyspark, ringcast, tables

@dataclass
class Memory:
    seen: set[int]

class Mine(ringcast.Protocol):
    memory: Memory

    def start(self) -> None:
        self.memory = Memory(set())

    def publish(self, p: ringcast.Publication) -> None:
        self.flood(None, p)

    @ringcast.message
    def flood(self, sender, p: ringcast.Publication) -> None:
        if p.id not in self.memory.seen:
            self.memory.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)

if __name__ == "__main__":  # another test executes each class that it finds in a test's text
    built_in = ringcast.sweep("sweep.json")
    base = json.load(open("sweep.json"))["base"] | {"protocol": Mine}
    own = ringcast.sweep(base=base).collect()
    found = {
        "versions": [pyspark.__version__, built_in.sparkSession.version],
        "built in": [row.asDict() for row in built_in.collect()],
        "class": [(row.digest, ringcast.run(base | {"seed": row.seed}).digest) for row in own],
        "tables": tables.totals(),
    }
    with open("found.json", "w") as file:
        json.dump(found, file)
"""


class Site:
    """An installation of Spark with a running cluster, and the shell of a user who has activated Ringcast."""

    def __init__(self, home: Path, folder: Path) -> None:
        self.home, self.cluster = home, Cluster(folder)
        self.env = {name: value for name, value in os.environ.items() if "SPARK" not in name} | {
            "PATH": os.pathsep.join(
                [str(home / "bin"), str(Path(sys.executable).parent), os.environ["PATH"]]
            ),
            "SPARK_HOME": str(home),
            "SPARK_LOCAL_IP": HOST,
            "SPARK_SUBMIT_OPTS": JAVA_OPTIONS,
        }

    def run(self, script: str, folder: Path, status: int = 0) -> tuple[str, set[Path]]:
        """Run shell commands with this master. Return their output, and the Pythons that the workers started."""
        script = script.replace("spark://host:7077", self.cluster.master)
        worker, pythons = psutil.Process(self.cluster.processes()["worker1"]), set()
        with (
            (folder / "output").open("w") as log,
            subprocess.Popen(
                ["bash", "-ec", script], cwd=folder, env=self.env, stdout=log, stderr=log
            ) as shell,
        ):
            while shell.returncode is None:
                for child in worker.children(recursive=True):
                    with suppress(psutil.Error):  # it has ended
                        if "pyspark.daemon" in child.cmdline() and (program := child.exe()):
                            pythons.add(Path(program))
                with suppress(subprocess.TimeoutExpired):
                    shell.wait(0.5)
        output = (folder / "output").read_text()
        assert shell.returncode == status, output[-8000:]
        return output, pythons

    def run_with_archive(self, command: str, folder: Path) -> None:
        """Run a command of the recipe, and check that its tasks have used only the Python in the archive."""
        _, pythons = self.run(f"{EXPORT}\n{command}", folder)
        assert {path.parts[-3:] for path in pythons} == {("workers", "bin", "python3.15")}
        assert all(path.is_relative_to(self.cluster.folder / "worker1") for path in pythons)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    folder = tmp_path_factory.mktemp("packing")
    path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])
    succeed("bash", "-ec", PACKING, cwd=folder, env=os.environ | {"PATH": path})
    shutil.rmtree(folder / "workers")  # workers on other machines could not use it either
    return folder / "workers.tar.gz"


@pytest.fixture(scope="module")
def workers_path(tmp_path_factory):
    """A folder with the system's programs, in which the only Python is 3.12."""
    if not Path("/usr/bin/java").exists():  # the bundled Java is too new for Spark 4.0
        apt.install("Java", "default-jre-headless")
    folder, old = tmp_path_factory.mktemp("bin"), tmp_path_factory.mktemp("old") / "python"
    succeed("micromamba", "create", "-y", "-p", old, "-c", "conda-forge", "python=3.12")
    (folder / "python3").symlink_to(old / "bin/python3")
    for program in Path("/usr/bin").iterdir():
        if not program.name.startswith("python"):
            (folder / program.name).symlink_to(program)
    return folder


@pytest.fixture(scope="module", params=["locked", "4.0"])
def site(request, workers_path, tmp_path_factory):
    folder, home, env = tmp_path_factory.mktemp("site"), spark_home(), {"PATH": str(workers_path)}
    if request.param == "4.0":
        uv_pip("install", f"--python={sys.executable}", f"--target={folder / 'packages'}", "pyspark==4.0.*")
        home, env["PYTHONPATH"] = folder / "packages/pyspark", str(folder / "packages")
    made = Site(home, folder / "cluster")
    try:
        start = [sys.executable, "-m", "spark_batch", "cluster", "start", "--workers=1"]
        succeed(*start, f"--dir={made.cluster.folder}", env=os.environ | env)
        yield made
    finally:
        made.cluster.stop()


@pytest.fixture
def folder(archive, tmp_path):
    (tmp_path / archive.name).symlink_to(archive)
    (tmp_path / "sweep.json").write_text(json.dumps(SWEEP))
    return tmp_path


@pytest.mark.parametrize("site", ["locked"], indirect=True)
def test_the_command_sweeps_with_the_python_that_it_sends(site, folder):
    site.run_with_archive(COMMAND, folder)
    assert rows(Folder(folder / "results")) == plain_loop(load_sweep(SWEEP))


def test_a_submitted_program_sweeps_a_built_in_protocol_and_its_own_classes_and_gets_both_tables(
    site, folder
):
    (folder / "study.py").write_text(STUDY)
    shutil.copy(study.__file__, folder / "tables.py")
    site.run_with_archive(SUBMIT, folder)
    found = json.loads((folder / "found.json").read_text())
    (jar,) = site.home.glob("jars/spark-core_*.jar")
    assert found["versions"] == [jar.stem.rpartition("-")[2]] * 2
    assert found["built in"] == plain_loop(load_sweep(SWEEP))
    ((swept, local),) = found["class"]
    assert swept == local
    assert found["tables"] == study.TOTALS


def test_the_submitted_command_sweeps_a_plug_in_file(site, folder):
    (folder / "sweep.json").write_text(json.dumps({"version": 1, "base": scenario("mine")}))
    script = '"$(ringcast cluster script)" sweep.json --plugin mine.py --out results'
    site.run_with_archive(f"ringcast new mine\n{SUBMIT.replace('study.py', script)}", folder)
    (row,) = rows(Folder(folder / "results"))
    (folder / "run.json").write_text(json.dumps(scenario("mine") | {"seed": row["seed"]}))
    local = succeed(sys.executable, "-m", "ringcast", "run", "run.json", "--plugin=mine.py", cwd=folder)
    assert (row["digest"], row["delivery_ratio"]) == (json.loads(local)["digest"], 1)


def test_a_sweep_on_the_workers_own_python_is_refused_with_a_pointer_to_the_recipe(site, tmp_path):
    (tmp_path / "sweep.json").write_text(json.dumps(SWEEP | {"method": "interpreted"}))
    command = 'spark-submit --master spark://host:7077 "$(ringcast cluster script)" sweep.json --out results'
    output, _ = site.run(command, tmp_path, status=2)
    assert "Python is 3.12, but the driver has Python 3.15. Send Python 3.15 with the sweep" in output
    assert '"The workers\' Python" on the page "Spark tables and clusters"' in output


@pytest.mark.parametrize("site", ["4.0"], indirect=True)
def test_the_manuals_pipeline_prints_its_table_with_spark_4_0(site, tmp_path):
    code, table = re.search(r"```python\n(.*?)```\n\n```text\n(.*?)```", PAGE, re.DOTALL).groups()
    (tmp_path / "pipeline.py").write_text(code)
    site.run("MPLBACKEND=agg spark-submit --master local[1] pipeline.py > printed", tmp_path)
    assert " ".join(table.split()) in " ".join((tmp_path / "printed").read_text().split())
