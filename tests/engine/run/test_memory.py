"""Tests that a network whose state needs too much memory is rejected before any of it is allocated."""

from typing import Any

import pytest

from engine.commands import storm
from engine.core import storage
from engine.core.errors import ScenarioError
from engine.documents import limits
from engine.registry import protocols
from engine.run.batch import play_one
from engine.run.environment.environment import Model
from engine.run.memory import PROGRAM
from engine.run.run import Run
from engine.scenario.scenario import load_scenario


def document(protocol: str, n: int, kind: str = "star") -> dict[str, Any]:
    """Return a one-second scenario without events on a network of n nodes."""
    return {
        "version": 1,
        "topology": {"kind": kind, "n": n},
        "protocol": {"name": protocol},
        "events": [],
        "duration_s": 1,
    }


def held(rows: Any) -> int:
    """Count the values in a nested list."""
    return sum(map(held, rows)) if isinstance(rows, list) else 1


@pytest.mark.slow
@pytest.mark.parametrize("protocol", protocols())
@pytest.mark.parametrize("kind", ["star", "ring"])
def test_the_estimated_number_of_state_entries_equals_the_allocated_number(protocol: str, kind: str) -> None:
    run = Run(load_scenario(document(protocol, 7, kind)))
    sim = run.simulation.sim
    estimate = storage.entries(run.protocol, list(map(len, sim.peers)), sim.st.env, run.simulation.par)
    # The single numbers for crowded networks exist everywhere, but the metric `memory` must not count them.
    dormant = [f for _, f in storage.columns(sim.spec) if f.kind.is_dormant(sim.st.env) and not f.axes]
    assert estimate == sum(map(held, storage.plain(sim.st).values())) - len(dormant) * sim.n


@pytest.mark.slow
def test_a_star_of_20000_nodes_is_refused_before_anything_is_allocated(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(storage, "make", lambda *_: pytest.fail("allocated"))
    with pytest.raises(ScenarioError) as refused:
        Run(load_scenario(document("source-trees", 20_000)))
    assert refused.value.path == "topology"
    assert "16.0 GB" in refused.value.problem
    assert "the limit is 1 GB" in refused.value.problem
    assert refused.value.allowed.startswith("about 4,99")
    row = play_one(document("source-trees", 20_000), {"seed": 2}, "compiled")
    assert "the limit is 1 GB" in row["error"]


def test_the_node_count_suggested_by_the_memory_error_fits_and_one_more_does_not(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "MAX_STATE", 20_000)
    with pytest.raises(ScenarioError) as refused:
        Run(load_scenario(document("source-trees", 100)))
    fits = int(refused.value.allowed.split()[1])
    run = Run(load_scenario(document("source-trees", fits)))
    with pytest.raises(ScenarioError, match="the limit is"):
        run.command({"do": "add-node", "id": "late", "x": 0, "y": 0, "links": ["0"]})
    assert len(run.network.ids) == fits
    assert not run.scenario.events
    later = document("source-trees", fits)
    later["events"] = [{"t": 0.5, "do": "add-node", "id": "late", "x": 0, "y": 0, "links": ["0"]}]
    with pytest.raises(ScenarioError, match=r"events\[0\].*the limit is"):
        Run(load_scenario(later)).advance(1.0)


# --- limited by memory


def test_a_memory_budget_replaces_the_fixed_node_limit_only_inside_its_with_block() -> None:
    with limits.by_memory(10**10):
        assert load_scenario(document("psvr", 20_001, "line")).network().n == 20_001
        with pytest.raises(ScenarioError, match="with 10 GB of memory"):
            load_scenario(document("psvr", 10**8, "line"))
    with pytest.raises(ScenarioError, match=r"1 to 20,000$"):
        load_scenario(document("psvr", 20_001, "line"))


@pytest.mark.parametrize(
    ("engine", "changes"),
    [
        ("interpreted", {}),
        ("compiled", {"events": [{"t": 1, "do": "add-link", "link": ["0", "9"]}]}),
        ("compiled", {"events": [{"t": 0, "do": "storm", "duration_s": 1, "joins_per_s": 1}]}),
        ("compiled", {"workload": {"start_s": 0, "rate_per_s": 1_000}}),
        ("compiled", {"protocol": {"name": "source-trees"}}),
    ],
)
def test_the_memory_estimate_includes_the_engine_commands_workload_and_protocol(
    monkeypatch: pytest.MonkeyPatch, engine: str, changes: dict[str, Any]
) -> None:
    def allocate(*args: Any, **given: Any) -> None:
        raise NotImplementedError

    monkeypatch.setattr(Model, "new_engine", allocate)
    plain = document("psvr", 1_000, "line")
    with limits.by_memory(PROGRAM + 8_000_000):
        with pytest.raises(NotImplementedError):
            Run(load_scenario(plain), engine="compiled")
        with pytest.raises(ScenarioError, match=r"the limit is.*about \d+ nodes"):
            Run(load_scenario(plain | changes), engine=engine)


def test_a_network_whose_pairwise_signal_strengths_exceed_the_memory_is_rejected() -> None:
    topology = {"kind": "geometric", "n": 100, "side_m": 10, "range_m": 10}
    scenario = load_scenario(document("psvr", 1) | {"topology": topology, "radio": {"kind": "log-distance"}})
    with limits.by_memory(1_000_000), pytest.raises(ScenarioError, match="all pairs of nodes"):
        scenario.network()


def test_a_fault_storm_adds_no_nodes_beyond_the_node_limit_unless_the_network_started_above_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(storm, "MAX_NODES", 6)
    events = [{"t": 0, "do": "storm", "duration_s": 1, "joins_per_s": 10}]
    within, beyond = (Run(load_scenario(document("flooding", n) | {"events": events})) for n in (5, 7))
    within.advance(1.0)
    beyond.advance(1.0)
    assert len(within.network.ids) == 6
    assert len(beyond.network.ids) > 7


@pytest.mark.slow
def test_the_memory_estimate_counts_sparse_tables_in_full_if_interpreted_or_corrupted(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def allocate(*args: Any, **given: Any) -> None:
        raise NotImplementedError

    monkeypatch.setattr(Model, "new_engine", allocate)
    plain = document("mft", 10_000, "line")
    corrupted = plain | {"events": [{"t": 1, "do": "corrupt", "node": "*", "layer": "*"}]}
    with limits.by_memory(10**9):
        with pytest.raises(NotImplementedError):
            Run(load_scenario(plain), engine="compiled")
        for scenario, engine in ((plain, "interpreted"), (corrupted, "compiled")):
            with pytest.raises(ScenarioError, match="the limit is 1 GB"):
                Run(load_scenario(scenario), engine=engine)


GROWS = {
    "events": [
        {"t": 1, "do": "add-link", "link": ["0", "9"]},
        {"t": 2, "do": "corrupt", "node": "*", "layer": "*"},
    ]
}
"""With these commands, the compiled engine needs the dense state of both engines."""


@pytest.mark.parametrize(
    ("changes", "memory", "has_code", "engine"),
    [
        (document("mft", 3_600, "line"), 2 << 30, False, "compiled"),
        (document("mft", 3_600, "line"), 64 << 30, False, "interpreted"),
        (document("mft", 3_600, "line"), 64 << 30, True, "compiled"),
        (document("mft", 3_600, "line") | GROWS, 34 * 10**8, True, "interpreted"),
    ],
)
def test_automatic_engine_choice_picks_the_engine_that_fits_into_memory(
    monkeypatch, changes, memory, has_code, engine
):
    def compiled(model, sample_s, before_compiling):
        if not has_code:
            before_compiling("the protocol")
        raise NotImplementedError("compiled")

    def interpreted(model):
        raise NotImplementedError("interpreted")

    monkeypatch.setattr("engine.run.simulation.compiled_simulation.CompiledSimulation", compiled)
    monkeypatch.setattr("engine.run.setup.setup.InterpretedSimulation", interpreted)
    monkeypatch.setattr("engine.run.setup.engine_choice.Code.pays", lambda code, events: has_code)
    monkeypatch.setattr("engine.run.setup.engine_choice.Code.note_missing", lambda code: None)
    monkeypatch.setattr("engine.run.setup.engine_choice.Code.note_interpreted", lambda code, events: None)
    with limits.by_memory(memory), pytest.raises(NotImplementedError, match=engine):
        Run(load_scenario(changes | {"duration_s": 60}), engine="auto")
