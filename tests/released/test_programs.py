"""Programs written for released versions run unchanged. Each `.out` file is what its program printed under 1.0.0.

The examples are those of that version's documentation, two of its protocols, and `members`, which uses the rest of `Run`.
"""

import json
import os
import subprocess
import sys
from contextlib import nullcontext, suppress
from functools import cache
from importlib import import_module

import pytest

import backend
from backend import cli
from backend.research import bench
from backend.settings import ROOT
from docs_site import moved_modules
from engine import ENGINE_VERSION, compat
from engine.core.declare import Layer, Param
from engine.registry import PROTOCOLS
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from spark_batch import __main__ as spark_main
from tests.released.support import HERE, RESEARCH_MODULES, case, frozen, versions

EXAMPLES = HERE / "1.0.0" / "examples"
command_parser, spark_parser = cache(cli.parser), cache(spark_main.parser)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["engine", "members"])
def test_a_script_of_1_0_0_prints_the_same_output_and_a_deprecation_warning(name):
    script = EXAMPLES / f"{name}.py.txt"
    done = subprocess.run(
        [sys.executable, "-c", script.read_text()], cwd=ROOT, capture_output=True, text=True, check=False
    )
    assert done.stdout == (EXAMPLES / f"{name}.out").read_text(), done.stderr
    assert "<string>:3: DeprecationWarning: engine.api is deprecated; use engine.run.run" in done.stderr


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
    command = [sys.executable, files_of(version) / "program.py", tmp_path / "results"]
    env = os.environ | {"RINGCAST_DATA": str(tmp_path / "data")}
    done = subprocess.run(
        command + ([] if spark else ["--no-spark"]), env=env, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    now, then = json.loads(done.stdout.splitlines()[-1]), frozen(version, "program.json")
    if "version" in then["engine"]:
        then["engine"]["version"] = ENGINE_VERSION
    # Only the engine version that took a snapshot accepts it.
    then["engine"] |= {name: False for name in then["engine"] if name.endswith(" is accepted")}
    if sys.version_info[:2] != (3, 11):  # the program then skips the pickle that Python 3.11 wrote
        then["always"].pop("script-sweep, the stored plug-in runs", None)
        then["engine"].pop("script-sweep", None)
    if not spark:
        for part in then.values():
            part.pop("sweep", None)
    assert (now["always"], now["engine"]) == (then["always"], then["engine"])
    for name, entries in then["names"].items():
        assert set(entries) <= set(now["names"][name]), name


def played(name, engine="interpreted"):
    run = Run(load_scenario(frozen("1.0.0", f"scenarios/{name}.json")), engine=engine)
    run.advance(run.scenario.duration_s)
    return run


played_built_in = cache(played)  # call it before a test replaces the protocol


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "name", "engine"),
    [
        ("2.0.1/guide_protocol", "token-ring", "interpreted"),
        ("1.0.0/guide_protocol", "token-ring", "interpreted"),
        ("1.0.0/guide_protocol", "token-ring", "compiled"),
        ("1.0.0/examples/psvr", "psvr", "interpreted"),
        ("1.0.0/examples/single_tree", "single-tree", "interpreted"),
    ],
)
def test_a_released_protocol_file_keeps_its_digest_and_legitimacy_samples(
    tmp_path, monkeypatch, file, name, engine
):
    built_in = played_built_in(name)
    (tmp_path / "released_protocol.py").write_bytes((HERE / f"{file}.py.txt").read_bytes())
    monkeypatch.syspath_prepend(tmp_path)
    sys.modules.pop("released_protocol", None)
    with pytest.deprecated_call() if file.startswith("1.") else nullcontext():
        module = import_module("released_protocol")
    monkeypatch.setitem(PROTOCOLS, name, getattr(module, name.upper().replace("-", "_")))
    run = played(name, engine)
    assert run.digest == frozen("1.0.0", "runs.json")[name]["digest"]
    assert run.samples == built_in.samples
    assert run.protocol.overlays == built_in.protocol.overlays


def test_param_and_layer_accept_their_old_signatures_with_a_deprecation_warning():
    new = Param("p", 2.0, "Title", "Help")
    with pytest.deprecated_call():
        old = [
            Param("p", "float", 2, "Title", "Help"),
            Param("p", "float", 2, title="Title", help="Help"),
            Param("p", kind="float", default=2, title="Title", help="Help"),
            *Layer("a", "a", "A", "", tuple, {}, {}, (new,)).params,
        ]
    assert [(p, p.kind) for p in old] == [(new, "float")] * 4
    assert Param("by", "node", "Title", "Help", 0, 0, "", (("node", ""),)).default == "node"
    assert Param("by", "node", "Title", "Help", choices=(("node", ""),)).default == "node"


def test_the_view_attribute_of_a_run_is_a_deprecated_alias_of_its_simulation_attribute():
    run = played("flooding")
    with pytest.deprecated_call(match="use run.simulation"):
        assert run.view is run.simulation


@pytest.mark.parametrize(
    "name", [case(x, x, slow=RESEARCH_MODULES) for x in (*compat.MODULES, *backend.MODULES)]
)
def test_a_deprecated_module_warns_on_import_and_is_listed_in_the_compatibility_guide(name):
    sys.modules.pop(name, None)
    refusals = [AssertionError] if name.endswith("windows_loop") and sys.platform != "win32" else []
    with pytest.deprecated_call(match=f"{name} is deprecated") as caught, suppress(*refusals):
        import_module(name)
    advice = str(caught[0].message).removeprefix(name)
    assert "._" not in advice + moved_modules.reference(), "a private module is recommended"
    page = (ROOT / "docs" / "compatibility.md").read_text("utf-8")
    page = page.replace("<!-- generated: moved-modules -->", moved_modules.reference())
    package, _, last = name.rpartition(".")
    in_summary = any(
        line.startswith(f"| `{package}` |") and f"`{last}`" in line for line in page.splitlines()
    )
    assert f"`{name}`" in page or in_summary or last.startswith("_")


def test_a_module_that_never_existed_is_not_found():
    with pytest.raises(ModuleNotFoundError):
        import_module("engine.world.scenarios")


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
