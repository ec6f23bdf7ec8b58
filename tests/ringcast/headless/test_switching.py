"""Tests how the engine `auto` chooses an engine before a run, and switches to the compiled engine during a run."""

import subprocess
import sys
from collections import Counter
from itertools import count
from types import SimpleNamespace

import pytest

from engine.compiled.codegen import Stack
from engine.run.batch import run_batch
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.setup import engine_choice
from engine.run.setup.engine_choice import Code, Events
from engine.scenario.scenario import as_document, load_scenario
from ringcast.headless import switching

DOCUMENT = {
    "version": 1,
    "topology": {"kind": "geometric", "n": 20, "mean_degree": 6},
    "protocol": {"name": "psvr"},
    "duration_s": 20.0,
    "workload": {"publishers": 2, "subscribers": 4, "start_s": 10},
}
SCENARIO, CODE = load_scenario(DOCUMENT), Code("psvr", "", False)
SLICES = {"interpreted": 500, "compiled": 500}


@pytest.fixture(autouse=True)
def new_process(monkeypatch):
    """Imitate a new process: the cache holds the compiled code, but this process has not loaded it."""
    monkeypatch.setattr(engine_choice, "_loaded", set())
    Run(SCENARIO, engine="compiled")
    monkeypatch.setattr(engine_choice, "_loaded", set())
    monkeypatch.setattr(engine_choice, "_interpreted", Counter())
    monkeypatch.setattr(switching, "_compilers", {})
    monkeypatch.setattr(switching, "_loops", {})
    monkeypatch.setattr(switching, "_slowness", lambda: 1.0)


@pytest.fixture
def cache(monkeypatch, tmp_path):
    """Fake the cache of compiled code: `holds` says whether it has the code, and `note` is the file that records this."""
    state = SimpleNamespace(holds=False, note=tmp_path / "note")
    monkeypatch.setattr(Stack, "cold", property(lambda stack: not state.holds))
    monkeypatch.setattr(Code, "_notes", lambda code: list(tmp_path.glob("note")))
    return state


def chosen(events, **options):
    """Return the engine that `auto` chooses for a run that is expected to have this many events."""
    events_per_s = Run(SCENARIO).events_per_s
    return Run(SCENARIO, engine="auto", planned_s=events / events_per_s, **options).engine


def played(monkeypatch, slice_s, wall_s=0.0):
    """Simulate with a fake clock, assert that the report is unaffected, and return the engine that finished the run.

    The run has about 20 slices. Each interpreted slice appears to take `slice_s` of CPU time and `wall_s` of real time.
    """
    clock = SimpleNamespace(thread_time=count(0, slice_s).__next__, perf_counter=count(0, wall_s).__next__)
    monkeypatch.setattr(switching, "time", clock)
    shown = []
    run = switching.play_to_end(
        Run(SCENARIO, trace="none"), 20.0, SLICES, lambda run: shown.append(run.now), may_switch=True
    )
    assert shown == sorted(shown)
    plain = Run(SCENARIO, trace="none")
    plain.advance(20.0)
    assert run_report(run) == run_report(plain)
    return run.engine


def test_engine_auto_uses_compiled_code_for_shorter_runs_too_once_that_code_is_loaded():
    assert CODE.place() == "cached"
    assert CODE._replace(shares_medium=True, digest="other").place() == "missing"
    assert [chosen(events) for events in (50_000, 300_000, 5_000, 1_000)] == [
        *("interpreted", "compiled"),
        *("compiled", "interpreted"),
    ]


@pytest.mark.parametrize("stale_note", [False, True])
def test_with_an_empty_code_cache_engine_auto_compiles_only_for_a_long_run(cache, stale_note):
    if stale_note:
        cache.note.touch()
    told = []
    assert chosen(500_000, compiling=told.append) == "interpreted"
    assert (told, CODE.place()) == ([], "missing")
    assert chosen(6_000_000, compiling=told.append) == "compiled"
    assert told == ["PSVR"]


def test_short_runs_add_up_until_loading_the_code_pays():
    assert [chosen(30_000) for _ in range(5)] == ["interpreted"] * 3 + ["compiled"] * 2


def test_publications_justify_loading_the_code_but_not_compiling_it(request):
    busy = DOCUMENT | {"workload": {"publishers": 4, "subscribers": 4, "start_s": 10, "rate_per_s": 30}}
    assert [Run(load_scenario(x), engine="auto").engine for x in (DOCUMENT, busy)] == [
        "interpreted",
        "compiled",
    ]
    request.getfixturevalue("cache")
    CODE.note_missing()
    assert not CODE.pays(Events(least=1e6, most=1e9))


def test_setting_up_many_runs_never_compiles_for_a_short_run(cache):
    assert {chosen(2_000_000) for _ in range(5)} == {"interpreted"}


@pytest.mark.slow
@pytest.mark.parametrize(("cores", "started_in", "compiled_in"), [(2, 4, None), (1, None, 8)])
def test_only_a_long_loop_compiles_and_in_the_background_if_a_core_is_free(
    monkeypatch, cache, cores, started_in, compiled_in
):
    # Each run takes 3 s, which is too short to compile for it alone.
    started, engines, clock = [], [], SimpleNamespace(now=0.0)

    def advance(run, end_s, _):
        clock.now += 3.0
        return run.advance(end_s)

    def start(_):
        started.append(len(engines) + 1)
        return SimpleNamespace(poll=lambda: None)

    times = SimpleNamespace(thread_time=lambda: clock.now, perf_counter=lambda: clock.now)
    monkeypatch.setattr(switching, "time", times)
    monkeypatch.setattr(switching, "cores", lambda: cores)
    monkeypatch.setattr(switching, "_start_compiler", start)
    for _ in range(8):
        run = switching.play_to_end(Run(SCENARIO), 1.0, SLICES, print, may_switch=True, advance=advance)
        engines.append(run.engine)
    assert started == ([started_in] if started_in else [])
    assert engines == ["compiled" if k == compiled_in else "interpreted" for k in range(1, 9)]


@pytest.mark.slow
def test_automatic_engine_choice_interprets_one_short_run_but_compiles_a_batch_of_runs():
    assert run_batch(DOCUMENT, [{}])["method"] == ["interpreted"]
    assert set(run_batch(DOCUMENT, [{"seed": seed} for seed in range(20)])["method"]) == {"compiled"}


@pytest.mark.slow
def test_choosing_the_engine_with_an_empty_cache_does_not_import_numba(monkeypatch, tmp_path):
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    script = (
        "import sys; from engine.run.run import Run; from engine.scenario.scenario import load_scenario\n"
        f"run = Run(load_scenario({DOCUMENT | {'duration_s': 2000}}), engine='auto')\n"
        "print(run.engine, 'numba' in sys.modules)"
    )
    assert subprocess.check_output([sys.executable, "-c", script], text=True).split() == [
        "interpreted",
        "False",
    ]


@pytest.mark.slow
@pytest.mark.parametrize(("slice_s", "engine"), [(0.01, "interpreted"), (0.2, "compiled")])
def test_a_run_that_turns_out_long_switches_to_cached_compiled_code(monkeypatch, slice_s, engine):
    assert played(monkeypatch, slice_s) == engine


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slice_s", "slowness", "engine"),
    [(0.3, 1, "interpreted"), (2.0, 1, "compiled"), (2.0, 5, "interpreted")],
)
@pytest.mark.parametrize(("cores", "wall_s"), [(1, 0.0), (2, 60.0)])
def test_without_a_free_core_a_protocol_is_compiled_only_if_that_shortens_the_run(
    monkeypatch, cache, capsys, slice_s, slowness, engine, cores, wall_s
):
    cache.note.touch()
    monkeypatch.setattr(switching, "cores", lambda: cores)
    monkeypatch.setattr(switching, "_slowness", lambda: slowness)
    assert played(monkeypatch, slice_s, wall_s) == engine
    assert ("Compiling PSVR" in capsys.readouterr().err) == (engine == "compiled")
    assert not switching._compilers


@pytest.mark.slow
@pytest.mark.parametrize(
    ("exit_code", "engine", "compiles"),
    [(None, "interpreted", False), (0, "compiled", False), (1, "compiled", True)],
)
def test_a_run_continues_on_the_interpreter_while_a_background_process_compiles(
    monkeypatch, cache, capsys, exit_code, engine, compiles
):
    codes, started = iter([None, None]), []

    def poll():
        if (code := next(codes, exit_code)) == 0:
            cache.holds = True
            cache.note.touch()
        return code

    monkeypatch.setattr(switching, "cores", lambda: 2)
    monkeypatch.setattr(
        switching, "_start_compiler", lambda x: started.append(x) or SimpleNamespace(poll=poll)
    )
    assert played(monkeypatch, 2.0) == engine
    assert [as_document(x) for x in started] == [as_document(SCENARIO)]
    assert ("Compiling PSVR" in capsys.readouterr().err) == compiles


@pytest.mark.slow
def test_the_background_compiler_marks_the_code_as_cached():
    CODE.note_missing()
    assert CODE.place() == "missing"
    assert switching._start_compiler(SCENARIO).wait() == 0
    assert CODE.place() == "cached"
