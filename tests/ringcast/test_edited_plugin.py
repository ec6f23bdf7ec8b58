"""Tests that the Python API follows the edits of a registered plug-in's files."""

import json
import shutil
import sys
from pathlib import Path

import pytest

import ringcast
from engine.registry import digest_of
from engine.sweeps import Folder, sources
from ringcast._documents import read_sweep_document
from ringcast._runs import repeat
from spark_batch.executor import plugins
from tests.engine.plugins.support import GRID

pytestmark = pytest.mark.usefixtures("own_registry")

SOURCE = """import ringcast
import amount

class Mine(ringcast.Protocol):
    name = "mine"

    def publish(self, publication):
        self.count("steps", 1 + amount.MORE)
"""


@pytest.fixture
def plugin(tmp_path):
    (tmp_path / "amount.py").write_text("MORE = 0")
    (file := tmp_path / "mine.py").write_text(SOURCE)
    ringcast.register(file)
    return file


def steps(run=None):
    return (run or ringcast.run(GRID, protocol="mine")).over_time(10, ["count.steps"])["count.steps"].sum()


def test_a_run_follows_edits_of_the_file_and_its_module_and_an_earlier_run_keeps_its_code(plugin):
    first = ringcast.run(GRID, protocol="mine")
    plugin.write_text(SOURCE.replace("1 +", "2 +"))
    assert steps() == 2
    plugin.with_name("amount.py").write_text("MORE = 10")
    assert (steps(), steps(first)) == (12, 1)
    plugin.unlink()
    assert steps() == 12


@pytest.mark.parametrize(
    "call",
    [
        lambda: read_sweep_document({"base": GRID | {"protocol": "mine"}}, {}),
        lambda: ringcast.check("mine", cases=1, processes=1),
        lambda: ringcast.Node(protocol="mine"),
    ],
    ids=["sweep", "check", "node"],
)
def test_each_entry_point_reports_a_broken_file(plugin, call):
    plugin.write_text(SOURCE + "raise ValueError('half done')")
    with pytest.raises(ringcast.ScenarioError, match="half done"):
        call()


def test_a_sweep_records_the_present_source(plugin):
    plugin.write_text(SOURCE + "# edited")
    recorded = read_sweep_document({"base": GRID | {"protocol": "mine"}}, {}).plugins
    ringcast.register(plugin)
    assert recorded == {"mine": digest_of("mine")}


def test_a_broken_file_stops_only_its_own_protocol_until_it_is_mended(plugin):
    plugin.write_text("def")
    for _ in range(2):
        with pytest.raises(ringcast.ScenarioError, match=r"mine\.py"):
            steps()
    assert len(ringcast.run(GRID, protocol="flooding", engine="interpreted").publications) == 1
    plugin.write_text(SOURCE)
    assert steps() == 1


def test_a_stored_run_is_repeated_with_the_code_that_is_loaded(plugin):
    plugin.write_text(SOURCE.replace("1 +", "2 +"))
    assert steps(repeat(GRID | {"protocol": "mine"})) == 1


def test_a_renamed_protocol_is_found_and_its_former_name_warns(plugin):
    plugin.write_text(SOURCE.replace('"mine"', '"other"').replace("1 +", "2 +"))
    assert steps(ringcast.run(GRID, protocol="other")) == 2
    with pytest.warns(UserWarning, match="no longer defines mine"):
        assert steps() == 1


def swept():
    return read_sweep_document({"base": GRID | {"protocol": "mine"}}, {})


@pytest.fixture
def reading(tmp_path, monkeypatch):
    """Return a function that registers a plug-in, given its first lines and what it counts. Each input holds 1."""
    for name in ("own", "library"):
        (tmp_path / name).mkdir()
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path / "library")
    monkeypatch.setattr(plugins, "_adopted", {})
    set_inputs(1, monkeypatch)

    def register(prelude, amount="1"):
        text = SOURCE.replace("import amount", f"import os, logging, pathlib\n{prelude}")
        Path("own/mine.py").write_text(text.replace("1 + amount.MORE", amount))
        return ringcast.register("own/mine.py")[0]

    yield register
    sys.modules.pop("elsewhere", None)


def set_inputs(n, monkeypatch):
    Path("library/elsewhere.py").write_text(f"N = {n}\ndef save(figure): figure.show('figure.pdf')")
    Path("own/n.txt").write_text(str(n))
    monkeypatch.setenv("COPIES", str(n))


BESIDE = 'FILE = pathlib.Path(__file__).with_name("n.txt")'
INPUTS = {
    "elsewhere": ("import elsewhere", "elsewhere.N"),
    "n.txt at import": (f"{BESIDE}\ndef read(): return [int(FILE.read_text())]\nN = read()", "N[0]"),
    "n.txt in a run": (BESIDE, "int(FILE.read_text())"),
    "COPIES at import": ('N = {"n": int(os.environ["COPIES"])}', 'N["n"]'),
    "COPIES in a run": ("from os import environ", 'int(environ["COPIES"])'),
}


@pytest.mark.parametrize("case", INPUTS)
def test_runs_sweeps_resuming_and_workers_all_notice_a_changed_input(case, reading, monkeypatch, capsys):
    reading(*INPUTS[case])
    before = swept()
    packed = plugins.pack(json.dumps(before.plain))
    assert (steps(), plugins.adoption_problem(packed), capsys.readouterr().err) == (1, "", "")
    Path("out").mkdir()
    Path("out/sweep.json").write_text(json.dumps(before.plain))
    set_inputs(7, monkeypatch)
    with pytest.raises(ringcast.ScenarioError, match="what the plug-in mine reads has changed"):
        Folder(Path("out")).begin()
    assert (steps(), steps()) == (7, 7)
    assert capsys.readouterr().err.count("loaded mine.py again") == 1
    after = swept()
    assert after.plugin_states != before.plugin_states
    assert case.split()[0] in plugins.adoption_problem(packed)
    assert plugins.adoption_problem(plugins.pack(json.dumps(after.plain))) == ""
    set_inputs(1, monkeypatch)
    assert swept().plugin_states == before.plugin_states


def test_a_value_that_only_this_process_has_stops_a_sweep(reading, monkeypatch):
    reading(*INPUTS["elsewhere"])
    monkeypatch.setenv("PYTHONPATH", str(Path("library").resolve()))
    sys.modules["elsewhere"].N = 5
    assert steps() == 5
    with pytest.raises(ringcast.ScenarioError, match=r"the values of its variables.*restart Python"):
        plugins.check_transfer(swept())


@pytest.mark.parametrize(
    "prelude",
    [
        'logging.FileHandler("figure.pdf", delay=True)',
        'OUT = "figure.pdf"\nwith open(OUT, "a") as file: pass',
        'pathlib.Path("figure.pdf").write_text("")',
        "import elsewhere",
    ],
)
def test_an_output_file_is_no_input(prelude, reading):
    reading(prelude)
    before = swept().plugin_states
    Path("figure.pdf").write_text("new")
    assert swept().plugin_states == before


def test_a_copy_in_another_place_has_the_same_inputs(reading):
    reading(*INPUTS["n.txt in a run"])
    before = swept().plugin_states
    ringcast.register(Path(shutil.copytree("own", "copy"), "mine.py"))
    assert swept().plugin_states == before


def test_a_class_that_is_swept_by_name_follows_its_global_variables(reading):
    Path("library/elsewhere.py").write_text(
        SOURCE.replace("import amount", "N = 1").replace("amount.MORE", "N")
    )
    script = __import__("elsewhere")
    ringcast.register(script.Mine)
    before = swept().plugins
    script.N = 5
    after = swept().plugins
    assert before != after == {"mine": ringcast.register(script.Mine)[0].origin.digest}


def test_the_returned_protocol_keeps_its_code_and_its_name_still_follows_the_file(reading):
    spec = reading("")
    assert steps(ringcast.run(GRID, protocol=spec)) == 1
    file = Path("own/mine.py")
    file.write_text(file.read_text().replace('"steps", 1', '"steps", 2'))
    assert [steps(ringcast.run(GRID, protocol=x)) for x in ("mine", spec, "mine")] == [2, 1, 2]


def test_a_stored_version_finds_its_data_beside_the_registered_file(reading):
    Path("own/table.py").write_text(f"import pathlib\n{BESIDE}\nN = int(FILE.read_text())")
    reading("import table", "table.N")
    (entry,) = json.loads(sources.pack(swept()))
    reading("import table", "table.N + 5")
    with sources.loaded(entry):
        assert steps(repeat(GRID | {"protocol": "mine"})) == 1
    assert steps() == 6


def test_a_broken_data_file_gets_its_own_advice(reading):
    reading(f"import json\n{BESIDE}\nN = json.loads(FILE.read_text())", "N")
    Path("own/n.txt").write_text("{")
    with pytest.raises(ringcast.ScenarioError, match="Correct the JSON file"):
        steps()
