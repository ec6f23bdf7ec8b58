"""Programs that follow the manual of an earlier version, as far as today's manual still shows what they use."""

import gzip
import json
import os
import pickle
import re
import runpy
import shutil
import subprocess
import sys
from functools import cache
from operator import ge

import pytest

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.registry import PROTOCOLS
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.earlier.removed_metrics import REMOVED
from ringcast import cli
from ringcast.research import bench
from spark_batch import __main__ as spark_main
from spark_batch.spark.java import JAVA_OPTIONS
from tests.released.support import HERE, case, frozen, upgraded, versions

EXAMPLES = HERE / "1.0.0" / "examples"
command_parser, spark_parser = cache(cli.parser), cache(spark_main.parser)
RESUMES_OLD_SNAPSHOT = re.compile(r" +with warnings\.catch_warnings.*?continues, or warns[^\n]*\n", re.DOTALL)
"""The lines that the upgrade to 3.0.0 removes from a program. It then only runs the snapshot's scenario again."""
ONLY_PYTHON_3_11 = "sys.version_info[:2] == (3, 11)"
"""The condition under which a program reproduces a pickled protocol. Since 3.0.0, every version of Python can."""
_DECLARED = '"protocol_defaults": "declared"'
OLD_DEFAULTS = {
    'protocol="psvr", duration_s=90': f'protocol="psvr", **{{{_DECLARED}}}, duration_s=90',
    '"workload": {"subscribers": 3}}': '"workload": {"subscribers": 3, "start_s": 30}}',
    "workload=workload, duration_s=200": f'**{{"workload": workload | {{"start_s": 30}}, {_DECLARED}}}, duration_s=200',
    '"n": 3}, events=events, **lora': '"n": 3, "link_m": 750}, events=events, **lora',
    'lora = {"radio"': f'lora = {{{_DECLARED}, "radio"',
    'radio={"kind": "lora"}': f'radio={{"kind": "lora", "preset": "long-fast", "tx_dbm": 22}}, **{{{_DECLARED}}}',
    'load_scenario(saved["scenario"])': f'load_scenario(saved["scenario"] | {{{_DECLARED}}})',
}
"""The replacements with which the programs write the defaults that they have relied on."""


def upgraded_program(folder, version):
    """Apply the upgrade steps of 3.0.0 to a version's program and to the files that it runs, and return the program."""
    text = RESUMES_OLD_SNAPSHOT.sub("", (program := folder / "program.py").read_text("utf-8"))
    text = text.replace(ONLY_PYTHON_3_11, "True")
    for old, new in OLD_DEFAULTS.items():
        text = text.replace(old, new)
    program.write_text(text, "utf-8")
    for file in (*folder.glob("scenarios/node-values.json"), *folder.glob("sweep.json")):
        document = json.loads(file.read_bytes())
        if "base" in document:
            document["base"] = upgraded(version, document["base"]) | {"protocol_defaults": "declared"}
        file.write_text(json.dumps(document if "base" in document else upgraded(version, document)), "utf-8")
    return program


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "spark"),
    [
        *((version, False) for version in versions("program.json")),
        ("2.1.0", True),  # the only program that uses Spark
    ],
)
def test_a_released_program_that_uses_the_whole_public_api_gets_the_same_results(
    files_of, tmp_path, version, spark
):
    program = upgraded_program(shutil.copytree(files_of(version), tmp_path / version), version)
    command = [sys.executable, program, tmp_path / "results"]
    env = os.environ | {"RINGCAST_DATA": str(tmp_path / "data"), "SPARK_SUBMIT_OPTS": JAVA_OPTIONS}
    done = subprocess.run(
        command + ([] if spark else ["--no-spark"]), env=env, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    now, then = json.loads(done.stdout.splitlines()[-1]), frozen(version, "program.json")
    if "version" in then["engine"]:
        then["engine"]["version"] = ENGINE_VERSION
    # Only the engine version that took a snapshot accepts it.
    then["engine"] |= {name: False for name in then["engine"] if name.endswith(" is accepted")}
    then["always"] = {k: x for k, x in then["always"].items() if not k.endswith(" continues, or warns")}
    if not spark:
        for part in then.values():
            part.pop("sweep", None)
    if "sweep_nodes" in then["engine"]:  # since 3.0.0, a node's frames include its retries
        sent, without_retries = (part["engine"]["sweep_nodes"].pop("sent") for part in (now, then))
        assert sent != without_retries
        assert all(map(ge, sent, without_retries))
    assert (now["always"], now["engine"]) == (then["always"], then["engine"])
    for name, entries in then["names"].items():
        removed = REMOVED.keys()  # a request for these metrics gets their successors
        assert set(entries) - removed <= set(now["names"][name]), name


@pytest.mark.parametrize(
    "file", sorted(HERE.glob("*/snapshots/*.pickle.gz")), ids=lambda file: f"{file.parts[-3]}-{file.name}"
)
def test_a_released_snapshot_is_rejected_with_its_version(file):
    saved, *_ = pickle.loads(gzip.decompress(file.read_bytes()))  # noqa: S301
    with pytest.raises(ScenarioError, match=f"{file.parts[-3]}.*{ENGINE_VERSION}"):
        Run.resume(saved)


@pytest.mark.slow
def test_the_protocol_in_the_guide_of_2_0_1_keeps_its_digest(files_of, monkeypatch):
    monkeypatch.setitem(
        PROTOCOLS, "token-ring", runpy.run_path(files_of("2.0.1") / "guide_protocol.py")["TOKEN_RING"]
    )
    run = Run(load_scenario(frozen("1.0.0", "scenarios/token-ring.json")), engine="interpreted")
    run.advance(run.scenario.duration_s)
    assert run.digest == frozen("1.0.0", "runs.json")["token-ring"]["digest"]


@pytest.mark.parametrize(
    "line", [case(x, x, slow="*?bench*") for x in (EXAMPLES / "commands.txt").read_text().splitlines()]
)
def test_the_documented_commands_of_1_0_0_still_parse(line):
    _, command, *rest = line.split()
    if command == "bench":
        assert bench.parser(rest[0] if rest else None).parse_known_args(rest[1:])[1] == []
    else:
        parser = spark_parser() if command in cli.SPARK_COMMANDS else command_parser()
        assert parser.parse_args([command, *rest]).command == command


def test_the_documented_sweep_of_1_0_0_still_loads():
    assert load_sweep((EXAMPLES / "sweep-guide.json").read_bytes()).runs == 3 * 7 * 2 * 200
