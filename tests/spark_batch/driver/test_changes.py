"""Tests that a folder accepts a changed sweep, simulates only its new runs, and keeps its earlier versions."""

import json
import shutil
import sys
from argparse import ArgumentParser
from inspect import getsource
from itertools import count

import pyarrow.parquet as pq
import pytest

import ringcast
from engine import registry
from engine.core.errors import ScenarioError
from engine.protocols import spine
from engine.registry import register
from engine.sweeps import Folder, Plan, extension, load_sweep
from engine.sweeps.reuse import Reuse
from engine.sweeps.rows import Rows
from spark_batch.commands import sweep as sweep_command
from spark_batch.executor import plugins
from spark_batch.executor.play import NO_RESULT, Player
from spark_batch.spark import session as sessions
from tests.engine.plugins.support import written
from tests.spark_batch import support
from tests.spark_batch.driver.test_extension import (  # noqa: F401
    DOCUMENT,
    axis,
    opened,
    play,
    play_until,
    simulated,
    sweep,
)

pytestmark = [pytest.mark.slow, support.unequal_reach, pytest.mark.usefixtures("own_registry")]

RIVALS = [axis("protocol.name", "flooding", "my-flood")]
TWICE = ("net.broadcast(v, m)", "net.broadcast(v, m)\n        net.broadcast(v, m)")
SLOW = """from dataclasses import replace
from engine.protocols.psvr import PSVR

def slowed(layer):
    return replace(layer, params=tuple(p._replace(default={}) if p.name == "hello_s" else p for p in layer.params))

SLOW = replace(PSVR, name="slow", layers=tuple(map(slowed, PSVR.layers)))
"""
LOSSES = DOCUMENT["axes"][0]


@pytest.fixture(autouse=True)
def _no_trial_process(monkeypatch):
    """Starting a process to try the plug-ins would take most of the time."""
    monkeypatch.setattr("spark_batch.data_frame.check_transfer", lambda *_: None)


def with_plugin(tmp_path, *edit):
    register(written(tmp_path, *edit))
    return sweep(2, axes=RIVALS, compare=None)


def earlier_rows(path):
    return sum(pq.read_metadata(x).num_rows for x in path.glob("earlier-rows/*/*.parquet"))


CHANGES = {
    "another value": ({"axes": [axis("radio.loss", 0.3, 0.2)]}, 2, 2),
    "fewer values": ({"axes": [axis("radio.loss", 0.4)]}, 0, 2),
    "fewer seeds": ({"repetitions": 1}, 0, 2),
    "later seeds": ({"first_seed": 8}, 2, 2),
    "fewer metrics": ({"metrics": ["delivery_ratio"]}, 0, 4),
    "one more metric": ({"metrics": ["all_transmissions", "delivery_ratio", "delay_s.p97"]}, 4, 4),
    "a count that every row has": ({"metrics": ["all_transmissions", "delivery_ratio", "received"]}, 0, 0),
    "titles": ({"name": "Loss", "axes": [LOSSES | {"name": "loss", "labels": ["low", "high"]}]}, 0, 0),
    "another axis": ({"axes": [axis("topology.n", 4, 3), LOSSES]}, 4, 0),
    "a value in the base": (
        {"axes": [], "compare": None, "base": DOCUMENT["base"] | {"radio": {"loss": 0.4}}},
        0,
        2,
    ),
}


@pytest.mark.parametrize("case", CHANGES)
def test_a_changed_sweep_simulates_only_its_new_runs_and_can_go_back(case, simulated, tmp_path, capsys):  # noqa: F811
    changes, new, set_aside = CHANGES[case]
    first, changed = sweep(2), load_sweep(DOCUMENT | {"repetitions": 2} | changes)
    expected = [support.plain_loop(x) for x in (first, changed)]
    play(Folder(tmp_path), first)
    simulated.clear()
    play(Folder(tmp_path), changed)
    assert f"keeping {changed.runs - new} runs, simulating {new}\n" in capsys.readouterr().err
    assert (len(set(simulated)), earlier_rows(tmp_path)) == (new, set_aside)
    assert support.rows(Folder(tmp_path)) == expected[1]
    assert ringcast.read_sweep(tmp_path, version=1)._table.to_pylist() == expected[0]
    assert ("axis titles" in ringcast.read_sweep(tmp_path).versions["differs_in"][0]) == (case == "titles")
    simulated.clear()
    play(Folder(tmp_path), first)
    assert (simulated, support.rows(Folder(tmp_path))) == ([], expected[0])


def test_the_rows_that_small_chunks_set_aside_share_a_file(simulated, tmp_path, monkeypatch):  # noqa: F811
    monkeypatch.setattr("spark_batch.driver.job.plan_for", lambda of, *_: Plan.of(of.runs, 2, 2, 1))
    play(Folder(tmp_path), first := sweep(2))
    assert len(list(Folder(tmp_path).chunks())) == 2
    play(Folder(tmp_path), sweep(1))
    assert (len(extension.stored_files(Folder(tmp_path))), earlier_rows(tmp_path)) == (1, 2)
    assert ringcast.read_sweep(tmp_path, version=1)._table.to_pylist() == support.plain_loop(first)


def test_rows_without_their_metrics_of_healing_equal_those_of_unjudged_runs(simulated, tmp_path):  # noqa: F811
    changes = {"base": DOCUMENT["base"] | {"protocol": {"name": "psvr"}}, "axes": [], "compare": None}
    changes["base"] |= {"workload": {}, "duration_s": 60}
    play(Folder(tmp_path), sweep(1, **changes, metrics=["bytes", "healed_s", "missed_by"]))
    assert support.rows(Folder(tmp_path))[0]["worst_why"] == "power-on"
    simulated.clear()
    play(Folder(tmp_path), fewer := sweep(1, **changes, metrics=["bytes"]))
    assert not simulated
    assert support.rows(Folder(tmp_path)) == support.plain_loop(fewer)


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_an_edit_of_a_plug_in_repeats_only_its_runs_and_each_version_stays_reproducible(simulated, tmp_path):  # noqa: F811
    out, digests = tmp_path / "out", []
    for edit, new in (((), range(2)), (TWICE, [1]), (("% 256", "% 128"), [1]), (TWICE, [])):
        simulated.clear()
        play(Folder(out), edited := with_plugin(tmp_path, *edit))
        assert {point for point, _ in simulated} == set(new)
        rows = support.plain_loop(edited)
        assert support.rows(Folder(out)) == rows
        digests.append([row["digest"] for row in rows])
    assert digests[0] != digests[1]
    assert earlier_rows(out) == 2 + 2  # those of the other two sources, and no rival's
    del registry.PROTOCOLS["my-flood"]
    versions = ringcast.read_sweep(out).versions
    assert versions[["version", "differs_in"]].values.tolist() == [[1, "plugins"], [2, ""], [3, "plugins"]]
    assert [x.splitlines()[3:] for x in versions["edits"][:2]] == [["-        net.broadcast(v, m)"], []]
    for version in (1, 2, 3):
        assert ringcast.read_sweep(out, version=version).rows["digest"].tolist() == digests[version - 1]
    first = ringcast.read_sweep(out, version=1)
    assert first.plugins["my-flood"] == written(tmp_path).read_text()
    with pytest.raises(ScenarioError, match="trust_plugins"):
        first.reproduce(3)
    assert "my-flood" not in registry.PROTOCOLS
    assert first.reproduce(3, trust_plugins=True).digest == digests[0][3]
    shutil.rmtree(out / "earlier-rows/1")
    with pytest.raises(ScenarioError, match="one of 2, 3"):
        ringcast.read_sweep(out, version=1)


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_compared_plug_in_that_decides_the_start_is_stored_and_its_edit_counts(simulated, tmp_path):  # noqa: F811
    def run_with(hello_s, params, out):
        """Sweep flooding beside a copy of PSVR with this default hello period, and return the start of the run."""
        (file := tmp_path / "slow.py").write_text(SLOW.format(hello_s))
        register(file)
        base = DOCUMENT["base"] | {"compare": [{"protocol": {"name": "slow", "params": params}}]}
        base |= {"workload": {"publishers": 1, "subscribers": 2}, "duration_s": None}
        simulated.clear()
        play(Folder(out), sweep(1, base={k: x for k, x in base.items() if x}, axes=[], compare=None))
        return json.loads(support.rows(Folder(out))[0]["automatic"])["workload.start_s"]

    out, timers = tmp_path / "out", {"hello_s": 20}
    # A written period delays the start by as much as it exceeds the default.
    assert run_with(20, timers, out) < run_with(1, timers, out)
    del registry.PROTOCOLS["slow"]
    results = ringcast.read_sweep(out)
    with pytest.raises(ScenarioError, match="slow is not loaded"):
        results.reproduce(0)
    assert results.reproduce(0, trust_plugins=True).digest == results.rows["digest"][0]
    # Without parameters, the declaration of a compared protocol has no part in the start.
    assert run_with(20, {}, tmp_path / "plain") == run_with(1, {}, tmp_path / "plain")
    assert not simulated


@pytest.mark.parametrize("kind", ["local", pytest.param("s3", marks=pytest.mark.long)])
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_an_edit_loses_no_row_and_no_source_if_killed_at_any_moment(kind, simulated, tmp_path):  # noqa: F811
    edits = (), TWICE
    expected = [support.plain_loop(with_plugin(tmp_path, *edit)) for edit in edits]
    play(opened(tmp_path / "first", kind), with_plugin(tmp_path))
    for changes in count():
        path = shutil.copytree(tmp_path / "first", tmp_path / str(changes))
        if play_until(path, kind, with_plugin(tmp_path, *TWICE), changes):
            break
        simulated.clear()
        for k in (changes % 2, 1 - changes % 2):  # the edit is undone or continued first
            play(opened(path, kind), with_plugin(tmp_path, *edits[k]))
            assert support.rows(Folder(path)) == expected[k]
            assert k or not simulated or changes % 2
        assert {point for point, _ in simulated} <= {1}
        assert earlier_rows(path) == 2
        other = ringcast.read_sweep(path, version=1 + changes % 2)
        assert other._table.to_pylist() == expected[changes % 2]
        assert (TWICE[1] in other.plugins["my-flood"]) == changes % 2
    assert changes > 20


def test_an_interrupted_mistake_is_taken_back_without_spark(simulated, tmp_path, monkeypatch, capsys):  # noqa: F811
    goal = {"maximise": "delivery_ratio", "choose": ["radio.loss"]}
    play(Folder(out := tmp_path / "out"), sweep(3, goal=goal))
    extension.extend(Folder(out), sweep(30_000), lambda: None)
    monkeypatch.setattr(sessions, "connect", None)
    (tmp_path / "in.json").write_text(json.dumps(DOCUMENT | {"repetitions": 3, "goal": goal}))
    sweep_command.add_options(parser := ArgumentParser())
    parser.set_defaults(plugin=[])
    assert sweep_command.run(parser.parse_args([str(tmp_path / "in.json"), "--out", str(out)])) == 0
    printed = capsys.readouterr()
    assert "keeping 6 runs, simulating 0" in printed.err
    assert "no answer yet" not in printed.out.lower()
    assert (Folder(out).done, support.rows(Folder(out))) == (True, support.plain_loop(sweep(3)))


def test_a_folder_keeps_the_automatic_times_of_a_rival_that_its_sweep_has_lost(simulated, tmp_path, capsys):  # noqa: F811
    def of(*leases):
        base = {"version": 1, "topology": {"kind": "line", "n": 2}, "protocol": {"name": "psvr"}}
        return sweep(
            1, base=base | {"workload": {}}, axes=[axis("protocol.params.lease_s", *leases)], compare=None
        )

    def ends_s(*leases, new, **changes):
        simulated.clear()
        play(Folder(tmp_path), load_sweep(of(*leases).plain | changes))
        assert len(set(simulated)) == new
        # The stored document gives the same rows in a new folder.
        rows, document = support.rows(Folder(tmp_path)), Folder(tmp_path).sweep().plain
        assert rows == support.plain_loop(load_sweep(document))
        return {row["end_s"] for row in rows}

    early = ends_s(2, new=1)
    late = ends_s(2, 30, 120, new=3)
    assert "automatic times or area have changed" in capsys.readouterr().err
    assert ends_s(2, 30, new=0) == ends_s(2, 30, new=0) == ends_s(2, 10, new=1) == late != early
    assert Folder(tmp_path).sweep().plain["shared_with"] == {"protocol.params.lease_s": [2, 30, 120]}
    assert ends_s(2, new=0) == early
    with pytest.raises(ScenarioError, match=r"shared_with.*not such an axis"):
        sweep(1, shared_with={"topology.n": [9]})
    assert ends_s(2, 10, new=0) == late
    shutil.rmtree(tmp_path / "earlier-rows")
    assert (ends_s(2, 10, new=0), extension.versions(Folder(tmp_path))) == (late, {})
    assert ends_s(2, 10, new=2, metrics=["bytes"]) == late
    (file := tmp_path / "in.json").write_text(json.dumps(of(2, 10).plain))
    sweep_command.add_options(parser := ArgumentParser())
    parser.set_defaults(plugin=[])
    sweep_command.run(parser.parse_args([str(file), "--out", str(tmp_path), "--dry-run"]))
    start_s = json.loads(support.rows(Folder(tmp_path))[0]["automatic"])["workload.start_s"]
    assert f"start_s {start_s:g}" in capsys.readouterr().out


def test_a_scenario_is_found_on_a_very_long_range_and_below_another_axis():
    fine = sweep(1, axes=[{"path": "radio.loss", "from": 0.9, "to": 0, "step": -1e-7}])
    assert [Reuse(sweep(1), fine).points(k) for k in (0, 1)] == [[7_000_000], [5_000_000]]
    radios = axis("radio", {"delay_s": 0.01}, {"delay_s": 0.02})
    before, now = (sweep(1, axes=[radios, axis("radio.loss", *x)]) for x in ([0.2], [0.1, 0.2]))
    assert [Reuse(before, now).points(k) for k in (0, 1)] == [[1], [3]]


def test_only_the_code_of_protocols_with_new_runs_is_loaded(simulated, tmp_path, monkeypatch):  # noqa: F811
    def of(*names):
        return sweep(1, axes=[axis("protocol.name", *names)], compare=None, method="auto")

    needed = set()

    def load_nothing(sweep, name, *_):
        needed.add(name.split()[0])

    monkeypatch.setattr("spark_batch.executor.play.load_by_run", load_nothing)
    monkeypatch.setattr("spark_batch.executor.trial.load_by_run", load_nothing)
    monkeypatch.setattr("spark_batch.executor.worker_state.load_by_run", load_nothing)
    play(Folder(tmp_path), of("flooding"))
    needed.clear()
    play(Folder(tmp_path), of("flooding", "shen"))
    assert needed == {"shen"}


def test_a_users_own_sweep_json_is_not_replaced_before_it_has_run(simulated, tmp_path):  # noqa: F811
    (tmp_path / "sweep.json").write_text(own := json.dumps(DOCUMENT))
    with pytest.raises(ScenarioError, match="it holds another sweep"):
        play(Folder(tmp_path), sweep(2))
    assert (tmp_path / "sweep.json").read_text() == own


OUTSIDE = {
    "a function of another module": ("import outside", "outside.copies()"),
    "a module that it imports": ("import indirect", "indirect.outside.copies()"),
    "data in a dict": ("import json\nDATA = json.loads(Path(FILE).read_text())", 'DATA["copies"]'),
    "the environment": ('import os\nDATA = {"copies": int(os.environ["COPIES"])}', 'DATA["copies"]'),
}


@pytest.mark.parametrize("case", OUTSIDE)
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_an_edit_outside_a_plug_in_repeats_its_runs(case, simulated, tmp_path, monkeypatch):  # noqa: F811
    def set_copies(n):
        (library / "outside.py").write_text(f"def copies():\n    return {n}\n")
        (library / "data.json").write_text(json.dumps({"copies": n}))
        monkeypatch.setenv("COPIES", str(n))

    (library := tmp_path / "library").mkdir()
    (library / "indirect.py").write_text("import outside")
    monkeypatch.syspath_prepend(library)
    monkeypatch.setattr(plugins, "_adopted", {})
    prelude, copies = OUTSIDE[case]
    file = written(tmp_path, TWICE[0], f"for _ in range({copies}): {TWICE[0]}")
    prelude = f"from pathlib import Path\n{prelude}".replace("FILE", repr(str(library / "data.json")))
    file.write_text(file.read_text().replace("\nfrom ", f"\n{prelude}\nfrom ", 1))
    sent = {}
    for n, new in ((1, {0, 1}), (10, {1}), (1, set())):
        set_copies(n)
        for name in ("outside", "indirect"):
            sys.modules.pop(name, None)
        register(file)
        simulated.clear()
        play(Folder(tmp_path / "out"), edited := sweep(1, axes=RIVALS, compare=None))
        assert {point for point, _ in simulated} == new
        rows = support.plain_loop(edited)
        assert support.rows(Folder(tmp_path / "out")) == rows
        sent[n] = rows[1]["all_transmissions"], plugins.pack(json.dumps(edited.plain))
    assert sent[10][0] > sent[1][0]
    # A worker that has the plug-in with the first inputs loads it again.
    plugins.adopt(sent[1][1])
    set_copies(10)
    plugins.adopt(sent[10][1])
    assert Player(edited).row(1)["all_transmissions"] == sent[10][0]


def test_a_plug_in_that_reads_nothing_keeps_the_document_of_earlier_releases(tmp_path):
    assert "plugin_inputs" not in with_plugin(tmp_path).plain


def test_rows_that_a_dropped_overlay_has_delayed_on_some_seeds_are_not_reused(tmp_path):
    (file := tmp_path / "mine.py").write_text(getsource(spine).replace('name="spine"', 'name="mine"'))
    register(file)
    base = {"version": 1, "topology": {"kind": "geometric", "n": 12, "mean_degree": 6}, "workload": {}}
    base |= {"radio": {"kind": "log-distance"}, "protocol": {"name": "flooding"}}
    before, now = (
        sweep(2, base=base, axes=[axis("protocol.name", *names)], compare=None, first_seed=2)
        for names in (["flooding", "mine"], ["flooding"])
    )
    rows = [Player(before).row(run) for run in (0, 1)]
    assert [row["digest"] == Player(now).row(row["run"])["digest"] for row in rows] == [True, False]
    registry.remove("mine")
    reuse = Reuse(load_sweep(before.plain, checked=True), now)
    assert reuse.places({name: [row[name] for row in rows] for name in rows[0]}) == ([0], [0])


@pytest.mark.parametrize("slow_run", [0, 1])
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_successful_row_is_preferred_to_a_failed_one(slow_run, simulated, tmp_path, monkeypatch):  # noqa: F811
    row = Player.row

    def timing_out(player, run):
        is_late = player.sweep.timeout_s < 1 and run == slow_run
        return Rows(player.sweep).of(run, NO_RESULT | {"error": "timeout"}) if is_late else row(player, run)

    monkeypatch.setattr(Player, "row", timing_out)
    for timeout_s, new, failed in ((0.5, 1, 1), (99, 1, 0), (0.5, 0, 0), (99, 0, 0)):
        simulated.clear()
        play(folder := Folder(tmp_path), sweep(1, timeout_s=timeout_s))
        assert (len(set(simulated)), folder.read_summary()["runs_failed"]) == (new, failed)
        assert sum(x["error"] is not None for x in support.rows(folder)) == failed


def test_a_sweep_that_names_its_engine_reuses_only_that_engines_rows():
    rows = {"point": [0, 1], "seed": [7, 7], "error": [None] * 2, "automatic": [None] * 2}
    rows["method"] = ["compiled", "interpreted"]
    usable = [Reuse(sweep(1, method="auto"), sweep(1, method=x)).places(rows)[1] for x in rows["method"]]
    assert usable == [[0], [1]]


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_an_edit_of_a_plug_in_keeps_the_metrics_of_earlier_goals(simulated, tmp_path):  # noqa: F811
    steps = (
        ((), "bytes", 2),
        ((), "all_transmissions", 0),
        (TWICE, "all_transmissions", 1),
        (TWICE, "bytes", 0),
    )
    for edit, metric, new in steps:
        register(written(tmp_path, *edit))
        simulated.clear()
        goal = {"minimise": metric, "choose": ["protocol.name"]}
        play(Folder(tmp_path / "out"), sweep(1, axes=RIVALS, compare=None, goal=goal))
        assert len(set(simulated)) == new


@pytest.mark.parametrize("value", [5, None, [1], "nope", "my-flood"])
def test_former_values_are_checked_like_those_of_an_axis(value, tmp_path):
    register(written(tmp_path))
    fields = {"axes": [axis("protocol.name", "flooding", "shen")], "compare": None}
    sweep(1, **fields, shared_with={"protocol.name": ["psvr"]})
    with pytest.raises(ScenarioError, match=r"^shared_with"):
        sweep(1, **fields, shared_with={"protocol.name": [value]})
