"""Tests that results keep the source of their plug-ins, and execute it only if the user asks for it."""

import json
import linecache
import subprocess
import sys
from types import ModuleType

import pytest

import ringcast
from backend.jobs import exports
from engine import registry
from engine.sweeps import Folder, load_sweep
from tests.engine.plain.classes_for_runs import on_a_line
from tests.engine.plugins.support import DELIVER, GRID, SOURCE, written
from tests.ringcast.test_classes import CELL
from tests.spark_batch.driver.test_extension import play, simulated  # noqa: F401
from tests.spark_batch.support import unequal_reach

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_registry", "simulated")]


def swept(path, base, **fields):
    """Run a sweep of the scenario `base` into the folder `path`, and return that path."""
    play(Folder(path), load_sweep({"version": 1, "base": base, "method": "interpreted", **fields}))
    return path


def delivered(run):
    return run.report["delivery"]["delivered"]


@pytest.mark.parametrize("is_export", [False, True], ids=["folder", "export"])
def test_reproducing_a_sweep_run_executes_the_stored_plug_in_source_only_if_trusted(
    is_export, tmp_path, capsys
):
    file = tmp_path / "mine.py"
    file.write_text(source := f"{SOURCE}\nprint('executed')\n")
    ringcast.register(file)
    path = swept(tmp_path / "out", GRID)
    assert str(tmp_path) not in (path / "plugins.json").read_text()
    if is_export:
        (path := tmp_path / "rows.parquet").write_bytes(
            b"".join(exports.export_rows(tmp_path, "out", "parquet"))
        )
    assert delivered(ringcast.read_sweep(path).reproduce(0)) == 1
    [edited] = ringcast.register(written(tmp_path, DELIVER, "pass"))
    file.unlink()
    capsys.readouterr()

    found = ringcast.read_sweep(path)
    assert (found.plugins, len(found.summary)) == ({"my-flood": source}, len(found.metrics))
    with pytest.warns(UserWarning, match=r"my-flood has changed.*reproduce\(0, trust_plugins=True\)"):
        found.scenario(0)
    with pytest.raises(ringcast.ScenarioError, match="trust_plugins=True"):
        found.reproduce(0)
    assert capsys.readouterr().out == ""

    again = found.reproduce(0, trust_plugins=True)
    assert capsys.readouterr().out == "executed\n"
    assert (again.digest, delivered(again)) == (found.rows["digest"][0], 1)
    assert registry.protocol("my-flood") is edited
    assert delivered(ringcast.run(GRID)) == 0
    registry.remove("my-flood")
    series = found.reproduce(0, trust_plugins=True).over_time(1, ["all_transmissions", "delivered"])
    assert series[["all_transmissions", "delivered"]].sum().tolist() == [
        found.rows["all_transmissions"][0],
        1,
    ]
    assert "my-flood" not in ringcast.protocols()


def test_a_class_from_a_script_is_stored_without_the_rest_of_the_script(tmp_path, monkeypatch):
    script = tmp_path / "study.py"
    script.write_text(f"{CELL}\nPASSWORD = 'hunter2'\ndef main():\n    return 'hunter2'\n")
    monkeypatch.setitem(sys.modules, "__main__", main := ModuleType("__main__"))
    exec(compile(script.read_text(), str(script), "exec"), vars(main))
    cls = main.FromCell
    [spec] = ringcast.register(cls)
    base = on_a_line(protocol={"name": spec.name})
    path = swept(tmp_path / "out", base)
    assert "hunter2" not in (path / "plugins.json").read_text()

    script.write_text(f"# moved down\n{CELL}")
    linecache.checkcache(str(script))
    cls.STEP = 9
    [edited] = ringcast.register(cls)
    found, flood = ringcast.read_sweep(path), cls.flood
    assert "class FromCell(Base):" in found.plugins[spec.name]
    with pytest.raises(ringcast.ScenarioError, match="executes a pickle, which may contain other code"):
        found.reproduce(0)
    assert delivered(found.reproduce(0, trust_plugins=True)) == 3
    assert (cls.STEP, cls.flood, linecache.getline(str(script), 1)) == (9, flood, "# moved down\n")
    assert registry.protocol(spec.name) is edited

    script.unlink()
    program = "import ringcast, sys; print(ringcast.read_sweep(sys.argv[1]).reproduce(0, trust_plugins=True).digest)"
    assert (
        subprocess.check_output([sys.executable, "-c", program, path], text=True).strip()
        == found.rows["digest"][0]
    )

    [entry] = json.loads((path / "plugins.json").read_text())
    (path / "plugins.json").write_text(json.dumps([entry | {"python": "3.12", "sources": {}}]))
    with pytest.raises(ringcast.ScenarioError, match=r"bytecode.*no matching source.*Python 3\.12"):
        ringcast.read_sweep(path).reproduce(0, trust_plugins=True)


def test_an_altered_copy_of_the_plugin_source_is_refused_and_rerunning_the_sweep_restores_it(tmp_path):
    ringcast.register(file := written(tmp_path))
    copy = swept(tmp_path / "out", GRID) / "plugins.json"
    intact = copy.read_text()
    registry.remove("my-flood")
    for text, message in (
        (intact.replace("% 256", "% 128"), "its hash differs"),
        (intact[:-20], "no usable copy"),
        ('[1, {"name": []}]', "no usable copy"),
    ):
        copy.write_text(text)
        with pytest.raises(ringcast.ScenarioError, match=message):
            ringcast.read_sweep(copy.parent).reproduce(0, trust_plugins=True)
        assert "my-flood" not in ringcast.protocols()
    ringcast.register(file)
    swept(copy.parent, GRID)
    assert copy.read_text() == intact


@unequal_reach
def test_the_missing_plug_in_warning_names_the_plug_in_that_the_requested_run_used(tmp_path):
    names = ["my-flood", "second"]
    for name in names:
        (file := tmp_path / f"{name}.py").write_text(SOURCE.replace('"my-flood"', f'"{name}"'))
        ringcast.register(file)
    path = swept(tmp_path / "out", GRID, axes=[{"path": "protocol.name", "values": [*names, "flooding"]}])
    for name in names:
        registry.remove(name)
    found = ringcast.read_sweep(path)
    for run, name in enumerate(names):
        with pytest.warns(UserWarning, match=f"the plug-in {name} is not loaded"):
            found.scenario(run)
    assert found.scenario(2)["protocol"] == {"name": "flooding"}
    found._rows.loc[2, "digest"] = "0"
    with pytest.warns(UserWarning, match="Run 2 now has the digest"):
        found.reproduce(2)


def test_reproducing_a_run_warns_if_a_global_variable_changed_unless_the_stored_class_is_trusted(
    tmp_path, monkeypatch
):
    script = tmp_path / "study.py"
    script.write_text(
        "import ringcast\nW = 1\nclass Tally(ringcast.Protocol):\n"
        "    def start(self):\n        self.count('x', W)\n    def publish(self, p):\n        pass\n"
    )
    monkeypatch.setitem(sys.modules, "__main__", main := ModuleType("__main__"))
    exec(compile(script.read_text(), str(script), "exec"), vars(main))
    [spec] = ringcast.register(main.Tally)
    base = {
        "version": 1,
        "topology": {"kind": "line", "n": 3},
        "protocol": {"name": spec.name},
        "duration_s": 2,
    }
    found = ringcast.read_sweep(swept(tmp_path / "out", base))
    main.W = 100
    with pytest.warns(UserWarning, match=r"count\.x = 300, but its row has 3\.0.*trust_plugins=True"):
        found.reproduce(0)
    assert (found.reproduce(0, trust_plugins=True).report["counters"], main.W) == ({"x": 3}, 100)
    with pytest.raises(IndexError, match="no run 1; its runs are numbered from 0 to 0"):
        found.reproduce(1)
