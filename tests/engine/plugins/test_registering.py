"""Tests that plug-ins from files and from Python run in both engines, and that stored results record their hash."""

import runpy
from dataclasses import replace

import networkx as nx
import pytest

from engine.check.search import Checker
from engine.compiled.codegen import stack_of
from engine.core.errors import PluginError, ScenarioError
from engine.core.promises import Promise
from engine.registry import BUILT_IN, digest_of, protocol, register
from engine.run import sharing, views
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import decode, encode
from engine.sweeps import Folder, load_sweep, sweep_id
from tests.engine.plugins.support import DELIVER, GRID, SOURCE, written

pytestmark = pytest.mark.usefixtures("own_registry")
SWEEP = {"version": 1, "base": GRID, "repetitions": 2}


def played(document=GRID, engine="interpreted"):
    """Simulate a scenario to its end, and return the run."""
    run = Run(load_scenario(document), engine=engine)
    run.advance(document["duration_s"])
    return run


def test_the_plug_in_template_has_at_most_35_lines_and_one_import():
    assert len(SOURCE.splitlines()) <= 35
    assert SOURCE.count("import ") == 1


@pytest.mark.slow
def test_the_plug_in_template_runs_identically_in_both_engines_after_its_file_is_deleted(tmp_path):
    file = written(tmp_path)
    register(file)
    file.unlink()
    runs = [played(engine=engine) for engine in ("interpreted", "compiled")]
    assert [run.engine for run in runs] == ["interpreted", "compiled"]
    assert runs[0].digest == runs[1].digest
    for run in runs:
        (p,) = run.publications
        hops = nx.shortest_path_length(nx.grid_2d_graph(3, 3), (0, 0), (2, 2))
        assert ({v: h for v, (_, h) in p.delivered.items()}, p.messages, p.duplicates) == ({8: hops}, 9, 0)


@pytest.mark.slow
def test_the_plug_in_template_is_checked_under_faults_only_if_it_declares_self_stabilisation(tmp_path):
    register(written(tmp_path))
    checker = Checker("my-flood")
    assert checker.search(range(30)) is None
    assert checker.passed.keys() == set(Promise) - {Promise.BURST, Promise.CHURN}
    register(written(tmp_path, ", stabilises=True", ""))
    assert Checker("my-flood").promises == (Promise.QUIET,)


def test_a_plug_in_file_registers_the_protocols_it_defines_but_not_those_it_imports(tmp_path):
    file = written(tmp_path)
    more = 'from engine.protocols.psvr import PSVR\nSAME = PROTOCOL\nTWO = ProtocolSpec("two", layers=PROTOCOL.layers)\n'
    file.write_text(SOURCE + more)
    assert [spec.name for spec in register(file)] == ["my-flood", "two"]


@pytest.mark.slow
@pytest.mark.parametrize("name", BUILT_IN)
def test_a_built_in_protocol_gives_the_same_digest_when_registered_as_a_plug_in(name):
    register(replace(BUILT_IN[name], name="copy"))
    events = GRID["events"] if BUILT_IN[name].services else []
    own, copy = (played({**GRID, "events": events, "protocol": {"name": x}}) for x in (name, "copy"))
    assert own.digest == copy.digest


@pytest.mark.parametrize("data", [SOURCE.replace("\n", "\r\n").encode(), b"\xef\xbb\xbf" + SOURCE.encode()])
def test_line_endings_and_a_byte_order_mark_do_not_change_the_hash_of_a_plug_in(tmp_path, data):
    (plain,) = register(written(tmp_path))
    (tmp_path / "windows.py").write_bytes(data)
    assert register(tmp_path / "windows.py")[0].origin.digest == plain.origin.digest


@pytest.mark.slow
@pytest.mark.parametrize("as_file", [True, False])
@pytest.mark.parametrize(
    "change", [("% 256", "% 128"), ("    since:", "    n: Annotated[Table[int], '1']\n    since:")]
)
def test_editing_a_plug_in_changes_its_hash_the_sweep_id_and_the_compile_cache_key(tmp_path, as_file, change):
    def identity(file):
        """Register the plug-in, and return its hash, the sweep's id and the cache folders of its compiled code."""
        register(file if as_file else runpy.run_path(str(file), run_name="cell")["PROTOCOL"])
        places = tuple(stack_of(protocol("my-flood"), ()).places)
        return digest_of("my-flood"), sweep_id(load_sweep(SWEEP)), places

    first = identity(written(tmp_path))
    assert identity(written(tmp_path, name="copy.py")) == first
    assert set(identity(written(tmp_path, *change, name="changed.py"))).isdisjoint(first)


def test_a_sweep_is_not_resumed_after_its_plug_in_changes_but_stays_readable(tmp_path):
    register(written(tmp_path))
    sweep, folder = load_sweep(SWEEP), Folder(tmp_path / "out")
    folder.claim(sweep)
    register(written(tmp_path, "% 256", "% 128"))
    with pytest.raises(ScenarioError, match="the plug-in my-flood has changed"):
        folder.begin()
    assert (folder.sweep_id(), folder.sweep().metrics) == (sweep_id(sweep), sweep.metrics)


def test_a_snapshot_of_a_missing_plug_in_gives_an_error_and_no_warning(tmp_path):
    register(written(tmp_path))
    saved = played().snapshot()
    saved["scenario"]["protocol"]["name"] = "missing"
    with pytest.raises(ScenarioError, match="unknown protocol"):
        Run.resume(saved)


def test_a_snapshot_is_outdated_after_its_plug_in_changes(tmp_path):
    register(written(tmp_path))
    saved = played().snapshot()
    assert Run.can_resume(saved)
    register(written(tmp_path, "% 256", "% 128"))
    assert not Run.can_resume(saved)
    with pytest.raises(ScenarioError, match="another version of this protocol"):
        Run.resume(saved)


def test_a_run_that_stopped_inside_a_rule_gives_no_snapshot(tmp_path):
    register(written(tmp_path, DELIVER, f"{DELIVER}; 1 // (v - 8)"))
    run = Run(load_scenario(GRID))
    for action in (lambda: run.advance(3), run.snapshot):
        with pytest.raises(ScenarioError, match="ZeroDivisionError"):
            action()


def test_a_run_does_not_continue_after_ctrl_c_inside_a_rule(tmp_path):
    register(written(tmp_path, DELIVER, "raise KeyboardInterrupt"))
    run = Run(load_scenario(GRID))
    with pytest.raises(KeyboardInterrupt):
        run.advance(3)
    for action in (lambda: run.advance(3), run.snapshot):
        with pytest.raises(ScenarioError, match="this run was interrupted"):
            action()


def test_a_share_link_records_the_file_and_hash_of_a_plug_in_used_only_for_comparison(tmp_path):
    (spec,) = register(written(tmp_path))
    document = {**GRID, "protocol": {"name": "psvr"}, "compare": [{"protocol": GRID["protocol"]}]}
    link = decode(encode(sharing.shared(load_scenario(document))))
    assert link.plugins == {"my-flood": ("mine.py", spec.origin.digest)}
    assert sharing.differences(link) is None
    register(written(tmp_path, "% 256", "% 128"))
    assert "another version of the plug-in mine.py" in sharing.differences(link)


def test_the_node_inspector_shows_the_entries_of_a_plug_ins_state_tables(tmp_path):
    register(written(tmp_path))
    run = played()
    assert [fact[:2] for fact in views.facts(run.simulation, run.protocol.layers[-1], 4)] == [
        ("seen", "[1] 1"),
        ("since", "[1] 1.0 s"),
    ]


def test_a_run_cannot_continue_after_a_rule_has_raised_an_exception(tmp_path):
    register(written(tmp_path, DELIVER, "1 // 0"))
    run = Run(load_scenario(GRID))
    for _ in range(2):
        with pytest.raises(PluginError, match=r"mine\.py:30: ZeroDivisionError"):
            run.advance(3)


@pytest.mark.long
def test_a_minimal_plug_in_with_a_timer_and_a_stateless_layer_runs_in_both_engines(tmp_path):
    (tmp_path / "ping.py").write_text(
        """from ringcast.declare import *
class Count(NamedTuple):
    heard: Column[int]
    last: Column[float]
class Ping(NamedTuple):
    sender: int
def ping(st, net, v):
    net.broadcast(v, Ping(v))
def on_ping(st, net, v, j, m):
    st.count.heard[v] += 1
    st.count.last[v] = net.now()
PING = Layer("ping", every={ping: "ping_s"}, params=(Period("ping_s", 0.5),))
P = ProtocolSpec("ping", layers=(PING, Layer("count", state=Count, on={Ping: on_ping})))
"""
    )
    register(tmp_path / "ping.py")
    document = {**GRID, "topology": {"kind": "line", "n": 2}, "protocol": {"name": "ping"}, "events": []}
    runs = [played(document, engine) for engine in ("interpreted", "compiled")]
    assert runs[0].digest == runs[1].digest
    assert sum(runs[0].simulation.sim.st.count.heard) == pytest.approx(2 * 3 / 0.5, abs=2)
