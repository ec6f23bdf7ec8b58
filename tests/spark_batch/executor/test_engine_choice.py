"""Tests that the method `auto` uses compiled code if it is in the cache or if compiling pays, and otherwise interprets."""

import json
from collections import Counter
from types import SimpleNamespace

import pytest

from backend.jobs.estimate import estimate
from engine.run.setup import engine_choice
from engine.run.setup.engine_choice import Code
from spark_batch.executor import worker_state
from spark_batch.executor.play import Player
from tests.spark_batch.support import BASE, sweep

SHORT = {**BASE, "events": [], "duration_s": 2.0}


@pytest.fixture(autouse=True)
def cached(monkeypatch, tmp_path):
    """Imitate a new process, and return the set of the protocols that its cache is said to have."""
    names = set()
    monkeypatch.setattr(engine_choice, "_loaded", set())
    monkeypatch.setattr(engine_choice, "_interpreted", Counter())
    monkeypatch.setattr(worker_state, "_loaded", set())
    monkeypatch.setattr(Code, "_notes", lambda code: [tmp_path / "note"] * (code.protocol in names))
    return names


@pytest.fixture
def compiled(monkeypatch):
    """Imitate a cache without usable code, and return the list of the protocols that get compiled."""
    names = []

    def compile_(scenario, compiling, **_):
        compiling(scenario.protocol.name)
        names.append(scenario.protocol.name)

    monkeypatch.setattr(worker_state, "Run", compile_)
    return names


def auto(**more):
    return sweep(**{"method": "auto", "axes": [], "compare": None, "repetitions": 2} | more)


@pytest.mark.parametrize("outdated", [set(), {"psvr"}], ids=["empty", "outdated"])
def test_a_small_sweep_is_interpreted_if_the_cache_lacks_its_code(cached, compiled, outdated):
    cached |= outdated
    of = worker_state.load_code(auto(base=SHORT))
    assert (Player(of).row(0)["method"], compiled) == ("interpreted", [])


def test_even_a_small_sweep_uses_the_code_in_the_cache(cached):
    assert Player(auto(base=SHORT, method="compiled")).row(0)["method"] == "compiled"  # fills the real cache
    engine_choice._loaded.clear()
    cached.add("psvr")
    assert Player(auto(base=SHORT)).row(0)["method"] == "compiled"
    assert Player(auto(base=SHORT, method="interpreted")).row(0)["method"] == "interpreted"


def test_an_explicit_method_compiles_for_a_small_sweep_too(compiled):
    worker_state.load_code(auto(base=SHORT, method="compiled"))
    assert compiled == ["psvr"]


def test_each_protocol_is_compiled_only_if_its_own_runs_are_long_enough(compiled):
    names = {"path": "protocol", "values": [{"name": "psvr"}, {"name": "psvr2"}]}
    durations = {"path": "duration_s", "values": [30.0, 30_000.0]}
    worker_state.load_code(auto(axes=[{"zip": [names, durations]}]))
    assert compiled == ["psvr2"]


@pytest.mark.parametrize(
    "large",
    [
        {"repetitions": 10_000},
        {"axes": [{"path": "radio.loss", "from": 0.0, "to": 0.5, "count": 10_000}]},
        {"axes": [{"path": "duration_s", "values": [30.0, 60.0, 30_000.0]}]},
        {"axes": [{"path": "duration_s", "values": [30.0, 30_000.0, 40.0, 50.0, 60.0]}]},
    ],
    ids=["many seeds", "many points", "a long last point", "a long second point"],
)
def test_a_large_sweep_is_compiled(compiled, large):
    worker_state.load_code(auto(**large))
    assert compiled == ["psvr"]


def test_the_estimate_names_the_engine_that_the_sweep_will_use(cached):
    def method(**more):
        return estimate(auto(base=SHORT, **more), "", warm=True).method

    assert (method(), method(repetitions=100_000)) == ("interpreted", "compiled")
    cached.add("psvr")
    assert method() == "compiled"


def test_loading_code_freezes_objects_only_in_a_worker(monkeypatch):
    freezes = []
    monkeypatch.setattr(worker_state, "gc", SimpleNamespace(collect=int, freeze=lambda: freezes.append(1)))
    monkeypatch.setattr(worker_state, "Run", lambda *_, **__: None)
    monkeypatch.setattr(worker_state, "_loaded", loaded := set())
    of = auto(base=SHORT, method="compiled")
    worker_state.load_code(of)
    assert (len(loaded), freezes) == (1, [])
    loaded.clear()
    for _ in range(2):
        worker_state.load_in_worker(json.dumps(of.plain))
    assert freezes == [1]
