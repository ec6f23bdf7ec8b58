"""Tests that a command stays cheap on a large network: random values are drawn in bulk, and each node is updated once."""

import json
from typing import Any

import pytest

from engine.core import bulk_draw, storage
from engine.core.declare import Input, Kind, Stopwatch
from engine.core.rng import Stream
from engine.interpreted.simulator import Simulator
from engine.layers import link_choice, records
from engine.radios.log_distance import LogDistance
from engine.registry import protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

NOW = 7.0  # a fault restarts a stopwatch, and draws no number for it


def run_of(protocol: str, n: int = 60) -> Run:
    topology = {"kind": "geometric", "n": n, "mean_degree": 6}
    document = {"version": 1, "seed": 3, "topology": topology, "protocol": {"name": protocol}}
    return Run(load_scenario({**document, "events": [], "duration_s": 60}))


def drawn(row: Any, kind: Kind, stream: Stream, env: Any, width: int) -> Any:
    """Return a row of the same shape, or a single entry, with each random value drawn individually."""
    if isinstance(row, list):
        return [drawn(x, kind, stream, env, width) for x in row]
    return NOW if isinstance(kind, Stopwatch) else kind.draw(stream, env, width)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", protocols())
def test_bulk_corruption_gives_the_same_values_as_drawing_them_individually(
    protocol: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    sim = run_of(protocol).simulation.sim
    nodes = [v for v in range(sim.n) if v % 7]
    one_by_one, expected = Stream(5, "corrupt"), {}
    for key, field in storage.columns(sim.spec):
        column = storage.plain(sim.st)[f"{key}.{field.name}"]
        expected[f"{key}.{field.name}"] = [
            drawn(row, field.kind, one_by_one, sim.st.env, len(sim.peers[v]))
            if v in nodes and not isinstance(field.kind, Input) and not field.kind.is_dormant(sim.st.env)
            else row
            for v, row in enumerate(column)
        ]
    monkeypatch.setattr(storage, "TOGETHER", 500)
    together = Stream(5, "corrupt")
    storage.corrupt(sim.spec, sim.st, together, nodes, sim.peers, now=NOW)
    assert storage.plain(sim.st) == expected
    assert together.drawn == one_by_one.drawn


def test_corrupting_a_large_network_draws_its_random_values_in_bulk(monkeypatch: pytest.MonkeyPatch) -> None:
    run = run_of("psvr", 200)
    monkeypatch.setattr(Stream, "word", lambda _: pytest.fail("drawn one by one"))
    run.command({"do": "corrupt", "node": "*", "layer": "*"})


def test_partition_and_restore_all_commands_rebuild_each_nodes_receiver_list_at_most_once(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    run, heard = run_of("psvr"), list[int]()
    listen = Simulator.update_receivers

    def counted(sim: Simulator, v: int) -> None:
        heard.append(v)
        listen(sim, v)

    monkeypatch.setattr(Simulator, "update_receivers", counted)
    inside = run.network.ids[::2]
    run.command({"do": "partition", "nodes": inside})
    assert len(heard) == len(set(heard)) > 0
    assert all(
        run.simulation.link_bytes()[k] & 3 == 3 * ((a + b) % 2 == 0)
        for k, (a, b) in enumerate(run.network.links)
    )
    heard.clear()
    run.command({"do": "restore-all"})
    assert len(heard) == len(set(heard)) > 0
    assert all(byte & 3 == 3 for byte in run.simulation.link_bytes())


def test_adding_a_node_with_many_links_rebuilds_each_affected_receiver_list_only_once(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    topology = {"kind": "gnp", "n": 60, "mean_degree": 6}
    document = {"version": 1, "topology": topology, "protocol": {"name": "psvr"}, "duration_s": 60}
    run, heard = Run(load_scenario(document)), list[int]()
    listen = Simulator.update_receivers

    def counted(sim: Simulator, v: int) -> None:
        heard.append(v)
        listen(sim, v)

    monkeypatch.setattr(Simulator, "update_receivers", counted)
    run.command({"do": "add-node", "id": "new", "x": 0, "y": 0, "links": run.network.ids[::2]})
    assert sorted(heard) == [*range(0, 60, 2), 60]


@pytest.mark.slow
def test_sparse_storage_of_state_tables_gives_the_same_run_as_plain_lists(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    outcomes = []
    for long in (1000, 3):
        monkeypatch.setattr(storage, "LONG", long)
        run = run_of("psvr")
        a, b = run.network.ids[0], run.network.ids[-1]
        run.command({"do": "subscribe", "node": a, "channel": "c"})
        run.advance(4.0)
        run.command({"do": "corrupt", "node": "*", "layer": "*"})
        near = [[list(row) for row in rows] for rows in run.simulation.sim.st.ring.near]
        run.command({"do": "publish", "node": b, "channel": "c"})
        run.advance(4.5)
        run.command({"do": "move-node", "node": a, "x": run.network.x[-1], "y": run.network.y[-1]})
        run = Run.resume(json.loads(json.dumps(run.snapshot())))
        run.command({"do": "corrupt", "node": b, "layer": "ring", "field": "near", "value": 1})
        run.advance(30.0)
        outcomes.append((near, run.digest, run.samples))
    assert outcomes[0] == outcomes[1]


@pytest.mark.slow
def test_corrupting_the_ring_layer_of_a_dense_network_draws_only_a_few_random_values_per_link(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    document = {"version": 1, "topology": {"kind": "gnp", "n": 80, "mean_degree": 78}, "events": []}
    run = Run(load_scenario({**document, "protocol": {"name": "psvr"}, "duration_s": 60}))
    together, drawn = bulk_draw.draw, list[int]()

    def counted(kind: Kind, stream: Stream, env: Any, width: Any) -> Any:
        drawn.append(len(width))
        return together(kind, stream, env, width)

    monkeypatch.setattr(bulk_draw, "draw", counted)
    run.command({"do": "corrupt", "node": "*", "layer": "ring"})
    assert 80 * 70 < sum(drawn) < 80 * 80 * 4


@pytest.mark.slow
def test_received_power_is_recomputed_only_for_a_moved_or_added_node(monkeypatch: pytest.MonkeyPatch) -> None:
    topology = {"kind": "builtin", "name": "iotlab-grenoble", "range_m": 3}
    document = {"version": 1, "topology": topology, "radio": {"kind": "log-distance"}, "events": []}
    run = Run(load_scenario({**document, "protocol": {"name": "shen"}, "duration_s": 60}))
    mean_powers, pairs = LogDistance.mean_powers, list[int]()

    def counted(radio: LogDistance, seed: int, positions: Any, wanted: Any) -> list[float]:
        pairs.append(len(wanted))
        return mean_powers(radio, seed, positions, wanted)

    monkeypatch.setattr(LogDistance, "mean_powers", counted)
    x, y, n = run.network.x[0], run.network.y[0], len(run.network.ids)
    run.command({"do": "move-node", "node": run.network.ids[-1], "x": x, "y": y})
    run.command({"do": "add-node", "id": "new", "x": x + 1, "y": y})
    assert 0 < pairs[0] < n
    assert 0 < pairs[1] <= n
    radio = run.scenario.radio
    assert isinstance(radio, LogDistance)
    afresh, louder = LogDistance(kind="log-distance"), radio.model_copy(update={"tx_dbm": 3.0})
    positions = run.network.positions()
    assert list(radio.gain(1, positions)) == list(afresh.gain(1, positions))
    assert list(louder.gain(1, positions)) == list(
        LogDistance(kind="log-distance", tx_dbm=3.0).gain(1, positions)
    )
    assert list(radio.gain(2, positions[:9])) == list(afresh.gain(2, positions[:9]))


def test_a_node_with_too_many_neighbours_ranks_its_links_in_linear_time(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    document = {"version": 1, "topology": {"kind": "star", "n": 120}, "events": [], "duration_s": 60}
    run = Run(load_scenario({**document, "protocol": {"name": "psvr", "params": {"max_neighbours": 20}}}))
    score, ranked = link_choice.score, list[int]()

    def counted(hood: Any, v: int, j: int) -> int:
        ranked.append(v)
        return score(hood, v, j)

    monkeypatch.setattr(link_choice, "score", counted)
    run.advance(5.0)
    assert 0 < len(ranked) < 5 * 3 * 120


def test_checking_corrupt_subscription_tables_takes_few_lookups_per_entry(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    run, found = run_of("sf"), list[int]()
    run.command({"do": "subscribe", "node": run.network.ids[0], "channel": "c"})
    run.advance(1.0)
    find_own = records.find_own

    def counted(table: Any, v: int, f: int) -> int:
        found.append(v)
        return find_own(table, v, f)

    monkeypatch.setattr("engine.layers.filters.find_own", counted)
    run.command({"do": "corrupt", "node": "*", "layer": "*"})
    assert 0 < len(found) < 3 * sum(map(len, run.simulation.sim.st.filters.who))
