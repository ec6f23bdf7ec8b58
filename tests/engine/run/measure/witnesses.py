"""Gives each metric of energy, air time, utilisation, delay and recovery a second witness.

A witness asserts a relation that the metric's title promises on every radio. It compares the metric with something that
is found in another way: other counters, the data sheet of the radio chip, the protocol's timers, or another run.
"""

from itertools import permutations
from math import fsum, inf

import pytest

from engine.run.batch import results
from engine.run.measure.columns import incomparable
from engine.run.measure.comparability import Rival
from tests.engine.run.measure.witness_runs import (
    BATTERY_MAH,
    FRAME_BYTES,
    FRAMES,
    LONE_S,
    RADIOS,
    WITH_CLIENTS,
    Runs,
)
from tests.engine.support import play

WITNESSES = {}
"""The names of the metrics that each witness covers."""
SUPPLY_V, DAY_S = 3.3, 86_400
SLACK = 1 - 1e-6
"""The factor that allows for rounding errors in an inequality."""


def witness(*metrics):
    """Register a function as a witness of these metrics. It gets the `Runs` of one radio."""

    def register(check):
        WITNESSES[check] = metrics
        return check

    return register


# --- air time and utilisation


@witness("air_time_s", "most_air_time_s", "most_air_time_share")
def bytes_take_time(runs):
    byte_s = SLACK * min(runs.radio.air_time_s(size) / size for size in range(1, 256))
    for document, row, nodes, _ in runs.each():
        assert row["air_time_s"] >= byte_s * row["bytes"] > 0
        assert row["most_air_time_s"] >= byte_s * row["most_bytes"]
        assert row["most_air_time_share"] * document["duration_s"] >= byte_s * row["most_bytes"]
        for node, seconds, size in zip(nodes["node"], nodes["air_time_s"], nodes["bytes"], strict=True):
            # The ACK of a sleeping radio fits into a gap of the train, and takes no time. Clients send no ACKs.
            assert seconds >= byte_s * size or (runs.radio.sleeps and not node.startswith("c"))


@witness("air_time_s", "most_air_time_s", "most_air_time_share", "most_channel_utilisation")
def a_lone_frame_is_on_the_air_for_most_of_its_delay_and_no_longer(runs):
    """Without a shared medium, the delay is a setting, and only the upper limit holds."""
    row = runs.lone().row
    delays_s = FRAMES * row["delay_s"]
    shares = row["most_air_time_share"], row["most_channel_utilisation"]
    for seconds in (row["air_time_s"], row["most_air_time_s"], *(LONE_S * share for share in shares)):
        assert delays_s / (3 if runs.radio.shares_medium else 10) < seconds <= delays_s


@witness("mean_channel_utilisation", "most_channel_utilisation")
def the_channel_is_at_least_as_busy_as_a_neighbour(runs):
    row = runs.lone().row
    assert row["most_channel_utilisation"] >= SLACK * row["most_air_time_share"]
    assert row["mean_channel_utilisation"] == pytest.approx(row["most_channel_utilisation"])
    # The middle of a line hears all frames, and a frame and its repetition do not overlap.
    document, row, nodes, _ = runs.relayed()
    assert nodes["channel_utilisation"][1] * document["duration_s"] >= SLACK * row["air_time_s"]
    for _, _, nodes, _ in runs.each():
        for used, sent in zip(nodes["channel_utilisation"], nodes["air_time_share"], strict=True):
            assert SLACK * sent <= used <= 1


# --- energy


def powers_w(runs):
    """Return the chip's power while it sends, and while it receives or listens."""
    currents = runs.radio.currents
    milliamperes = currents.send_ma(getattr(runs.radio, "tx_dbm", 0)), currents.receive_ma
    return [SUPPLY_V * x / 1000 for x in milliamperes]


@witness("energy_j", "most_energy_j")
def a_frame_costs_its_sender_and_its_receiver_energy(runs):
    (send_w, receive_w), row = powers_w(runs), runs.lone().row
    sending_j, busy_s = send_w * row["air_time_s"], LONE_S * row["most_channel_utilisation"]
    least_j = receive_w * FRAMES * runs.radio.air_time_s(FRAME_BYTES)
    assert sending_j + least_j <= row["energy_j"] <= (sending_j + receive_w * busy_s) / SLACK
    assert row["energy_j"] / 2 <= row["most_energy_j"] <= row["energy_j"] - least_j
    for protocol in WITH_CLIENTS:  # the last node is a client, which receives the publications
        nodes = runs.clients(protocol).nodes
        assert nodes["energy_j"][-1] - send_w * nodes["air_time_s"][-1] >= 2 * least_j / FRAMES


@witness("total_energy_j", "listening_j", "mean_radio_on_share", "end_s")
def a_radio_draws_current_whenever_it_is_on(runs):
    send_w, receive_w = powers_w(runs)
    for _, row, nodes, _ in runs.each():
        on_s = row["mean_radio_on_share"] * len(nodes["node"]) * row["end_s"]
        drawn_j = send_w * row["air_time_s"] + receive_w * (on_s - row["air_time_s"])
        assert row["total_energy_j"] == pytest.approx(drawn_j)
        assert row["listening_j"] == pytest.approx(drawn_j - row["energy_j"])


@witness("mean_radio_on_share", "most_radio_on_share")
def a_radio_is_on_for_its_wake_ups_and_its_frames(runs):
    radio = runs.radio
    idle = radio.wake_check_s / radio.wake_interval_s if radio.sleeps else 1
    for _, row, _, _ in runs.each():
        assert SLACK * idle <= row["mean_radio_on_share"] <= row["most_radio_on_share"] / SLACK
        assert row["most_air_time_share"] < row["most_radio_on_share"] <= 1
    row = runs.lone().row
    assert row["most_radio_on_share"] <= idle + 2 * row["most_channel_utilisation"]


@witness("total_energy_j", "least_battery_days")
def the_batteries_supply_the_energy(runs):
    _, row, nodes, _ = runs.lone()
    if "battery_mah" not in RADIOS[runs.name]:
        assert row["least_battery_days"] is None
        return
    battery_j = SUPPLY_V * BATTERY_MAH * 3.6
    assert row["total_energy_j"] == pytest.approx(
        fsum(battery_j * LONE_S / DAY_S / x for x in nodes["battery_days"])
    )
    # The first of two batteries supplies between half and all of the energy.
    supplied_j = battery_j * LONE_S / DAY_S / row["least_battery_days"]
    assert SLACK * row["total_energy_j"] / 2 <= supplied_j < row["total_energy_j"]


@witness("total_energy_j", "least_battery_days")
def less_energy_means_a_longer_battery_life_than_on_another_radio(runs):
    """Of two nodes, the first empty node uses at least half of the energy, so a factor of two decides."""
    for other in map(Runs, RADIOS):
        for a, b in permutations((runs.lone().row, other.lone().row)):
            if a["least_battery_days"] and b["least_battery_days"]:
                is_thrifty = 2 * a["total_energy_j"] < b["total_energy_j"]
                assert not is_thrifty or a["least_battery_days"] > b["least_battery_days"]


def are_ranked(metric, *runs):
    """Return whether the rule for rankings compares the radios of these runs by the metric."""
    return not incomparable([metric], [Rival(x.radio, "the same protocol") for x in runs])


@witness("energy_j", "most_energy_j")
def the_winner_by_a_part_of_the_energy_does_not_empty_its_battery_far_sooner(runs):
    for other in map(Runs, RADIOS):
        own, rival = runs.lone().row, other.lone().row
        if 2 * (own["least_battery_days"] or inf) < (rival["least_battery_days"] or 0):
            for metric in ("energy_j", "most_energy_j"):
                assert own[metric] > rival[metric] or not are_ranked(metric, runs, other)


@witness("least_battery_days", "most_air_time_share", "most_channel_utilisation")
def idle_time_flatters_no_radio_with_a_battery_without_a_warning(runs):
    """The same traffic begins at once, or after a silence of four times its duration."""
    busy, idle = (runs.lone(frames=2 * FRAMES, idle_s=x).row for x in (0, 4 * LONE_S))
    for name in ("most_air_time_share", "most_channel_utilisation"):
        assert idle[name] == pytest.approx(busy[name] / 5, rel=0.05)
    assert "traffic-gap" not in (busy["warnings_by_kind"] or "")
    assert ("traffic-gap" in (idle["warnings_by_kind"] or "")) == (idle["least_battery_days"] is not None)


# --- delay


@witness("delay_s", "last_delivery_s")
def each_hop_takes_at_least_the_time_of_a_frame(runs):
    """The link between a client and its router is no such hop: on a shared medium, it takes no time."""
    radio = runs.radio
    hop_s = SLACK * (radio.constant_delay_s or radio.air_time_s(FRAME_BYTES))
    for _, row, _, _ in (runs.lone(), runs.relayed(), runs.cut()):
        assert row["delay_s.p0"] >= hop_s
        assert row["delay_s"] >= hop_s * row["hops_per_delivery"]
        assert row["last_delivery_s"] >= SLACK * row["delay_s"]
    row = runs.relayed().row
    assert 2 * hop_s <= row["last_delivery_s"] <= 2 * radio.slow_hop_s + 0.01  # with the protocol's slots
    assert row["last_delivery_s"] == pytest.approx(row["delay_s.p100"])


@witness("late_ratio")
def a_delivery_is_late_if_a_relay_holds_it_back(runs):
    """The publisher waits at most 7 slots, and the relay at least 16, so the limit of 10 slots lies between them."""
    assert runs.relayed().row["late_ratio"] == 0
    assert runs.relayed(slot_s=0.1 * runs.radio.time_scale).row["late_ratio"] == 0.5


@witness("late_ratio")
def the_slower_radio_does_not_win_by_fewer_late_deliveries(runs):
    for other in map(Runs, RADIOS):
        own, rival = runs.relayed(slot_s=0.1).row, other.relayed(slot_s=0.1).row
        if own["late_ratio"] < rival["late_ratio"] and are_ranked("late_ratio", runs, other):
            assert own["last_delivery_s"] < rival["last_delivery_s"]


# --- recovery


@witness("healed_s", "stabilised_s", "stabilised_rounds", "legitimate_s")
def a_recovery_does_not_end_before_the_fault_is_noticed(runs):
    """A node misses its neighbour once the timeout has passed since the last hello before the fault."""
    document, row, _, _ = runs.cut()
    timers = document["protocol"]["params"]
    least_s = timers["hello_timeout_s"] - 1.5 * timers["hello_s"]
    for layer in ("neighbourhood", "tree", "pubsub"):
        assert 0 < least_s <= row[f"stabilised_s.{layer}"] <= row["healed_s"]
        assert row[f"legitimate_s.{layer}"] == pytest.approx(runs.fault_s + row[f"stabilised_s.{layer}"])
        assert row[f"stabilised_rounds.{layer}"] * timers["hello_s"] == pytest.approx(
            row[f"stabilised_s.{layer}"], abs=2 * timers["hello_s"]
        )


@witness("healed_s", "missed_while_healing")
def deliveries_resume_when_the_network_has_healed(runs):
    """The margins allow for a few collisions, and for routes that work before all variables are correct."""
    _, row, _, deliveries = runs.cut()
    pairs = zip(deliveries["published_s"], deliveries["state"], strict=True)
    arrived = {t - runs.fault_s: state == "delivered" for t, state in pairs}
    assert row["healed_s"] == pytest.approx(min(filter(arrived.get, arrived)), abs=3 * runs.period_s)
    assert row["missed_while_healing"] == sum(not x for t, x in arrived.items() if t < row["healed_s"])


@witness("wrong", "healed_s")
def both_ends_of_a_cut_link_are_wrong_until_they_notice_it(runs):
    early, late = runs.cut(end_s=runs.fault_s + runs.period_s).row, runs.cut().row
    assert (early["wrong.neighbourhood"], early["healed_s"]) == (2, None)
    assert late["wrong.neighbourhood"] == 0


@witness("healed_s", "stabilised_s", "legitimate_s")
def a_network_that_has_started_up_delivers(runs):
    row = runs.start_up().row
    for seconds in (row["healed_s"], row["stabilised_s.neighbourhood"], row["legitimate_s.neighbourhood"]):
        assert runs.start_up(publish_s=seconds).row["received"] == 1


@witness("healed_s")
def a_loss_during_a_long_start_up_is_noticed_without_a_judge(runs):
    """A sweep has judges only if it measures a recovery, which must not decide about its warnings."""
    document, row, _, _ = runs.start_up(publish_s=0.1 * runs.period_s)
    assert row["missed"] == 1
    assert row["healed_s"] > 0.1 * runs.period_s
    assert results(play(document, judged=False))["warnings_by_kind"] == row["warnings_by_kind"]
    assert (row["warnings"] is not None) == (runs.radio.time_scale > 1)
