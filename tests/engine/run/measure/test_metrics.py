"""Tests the metrics that compare protocols: control overhead, memory, delay and recovery time."""

from typing import Any

import pytest

from engine.run.batch import play_one
from engine.run.measure.columns import with_ratios
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

N, END_S = 8, 20.0


def document(protocol: str, subscribers: tuple[int, ...], **params: Any) -> dict[str, Any]:
    """Return a scenario on a line of nodes, in which `subscribers` subscribe after the start-up."""
    return {
        "version": 1,
        "topology": {"kind": "line", "n": N},
        "protocol": {"name": protocol, "params": params},
        "events": [{"t": 10, "do": "subscribe", "node": str(v), "channel": "news"} for v in subscribers],
        "duration_s": END_S,
    }


def test_control_overhead_counts_a_multi_hop_message_at_every_hop() -> None:
    asked = document("hash", (0,), copies=0, renewal="never")
    run = Run(load_scenario(asked))
    run.advance(END_S)
    (broker,) = (v for v, held in enumerate(run.simulation.sim.st.broker.held) if held)
    assert broker > 1
    row = play_one(asked, {})
    assert (run.counts["SUB"], row["sent.SUB"]) == (1, broker)
    assert row["upkeep.subscriptions"] == pytest.approx(broker / N / END_S)


@pytest.mark.parametrize("subscribers", [(), (1,), (1, 4, 7)])
def test_the_memory_metric_counts_only_the_table_rows_in_use(subscribers: tuple[int, ...]) -> None:
    row = play_one(document("sb", subscribers), {}, metrics=["memory"])
    records = len(subscribers) * (N - 1)  # nobody keeps a record of itself
    assert row["memory.subscriptions"] * N == N + 5 * records


def test_the_overall_recovery_time_is_the_stabilisation_time_of_the_slowest_layer() -> None:
    asked = document("psvr", (0, 3))
    asked["events"].append({"t": 40, "do": "corrupt", "node": "*", "layer": "tree"})
    row = play_one(asked | {"duration_s": 100}, {})
    assert 0 < row["stabilised_s.tree"] < row["healed_s"]
    assert row["healed_s"] == max(s for name, s in row.items() if name.startswith("stabilised_s."))
    assert play_one(asked | {"duration_s": 41}, {})["healed_s"] is None


def test_per_node_message_counts_add_up_to_the_total_and_distinguish_brokers_from_clients() -> None:
    row = with_ratios(play_one(document("mft", (6,), brokers=["0", "1", "2", "3", "4"]), {}))
    assert row["sent_by.mean"] * N == row["all_transmissions"]
    assert 5 * row["sent_by.brokers"] + 3 * row["sent_by.clients"] == pytest.approx(row["all_transmissions"])
    assert row["sent_by.most"] > row["sent_by.brokers"] > 10 * row["sent_by.clients"]


def test_delivery_delays_add_up_the_delays_of_all_hops() -> None:
    asked = document("flooding", (1, 5))
    asked["radio"] = {"kind": "ideal", "delay_s": 0.25}
    asked["events"].append({"t": 12, "do": "publish", "node": "0", "channel": "news"})
    row = play_one(asked, {})
    assert row["delay_s"] == pytest.approx((1 + 5) / 2 * 0.25)
    assert row["last_delivery_s"] == pytest.approx(5 * 0.25)
    assert row["most_hops"] == 5
    assert row["late_ratio"] == 0.5
    assert play_one(document("flooding", (1,)), {})["delay_s"] is None
