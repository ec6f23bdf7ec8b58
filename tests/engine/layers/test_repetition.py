"""Tests the parameter `repeat`, with which tree and ring send changes at once and repeat them at growing intervals."""

from operator import sub

import pytest

from engine.layers.repetition import is_due
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.cases import differences, seen
from tests.engine.support import converge, play, scenario

GRID = {"kind": "grid", "rows": 4, "cols": 4}
RARELY = {"beacon_s": 0.25, "number_s": 0.25, "repeat": 16}


@pytest.mark.parametrize(
    ("longest", "times"),
    [(16, [0, 1, 2, 4, 8, 16, 32, 48]), (5, [0, 1, 2, 4, 5, 10, 15, 20]), (0, [*range(8)])],
)
def test_the_pause_between_repeats_of_unchanged_state_doubles_up_to_the_maximum(
    longest: int, times: list[int]
) -> None:
    quiet = [-1]
    assert [t for t in range(100) if is_due(quiet, 0, longest)][:8] == times


@pytest.mark.parametrize("quiet", [0, 17, 63, 128])
def test_a_corrupt_backoff_counter_delays_the_next_repetition_by_at_most_the_maximum_pause(
    quiet: int,
) -> None:
    counts = [quiet]
    assert any(is_due(counts, 0, 16) for _ in range(16))


def sent(run: Run) -> list[int]:
    """Return the numbers of BEACON and POS messages sent so far."""
    messages = run_report(run)["messages"]
    return [messages["BEACON"], messages["POS"]]


def test_with_beacon_backoff_a_stable_network_sends_little_and_still_recovers_quickly() -> None:
    run = play(scenario(GRID, [], params=RARELY), 40.0)
    before = sent(run)
    run.advance(run.now + 8.0)
    for count in map(sub, sent(run), before):
        assert 16 <= count <= 48, "each node twice or so in eight seconds"
    run.command({"do": "corrupt", "node": "*", "layer": "ring"})
    converge(run, 4.0)


def test_with_beacon_backoff_a_restarted_node_rejoins_the_ring_within_seconds() -> None:
    run = play(scenario(GRID, [], params=RARELY), 20.0)
    run.command({"do": "fail-node", "node": "5"})
    run.advance(40.0)
    run.command({"do": "restore-node", "node": "5"})
    converge(run, 8.0)
    ring = run.since[run.layers.index("ring")]
    assert ring is not None
    assert ring - 40.0 <= 4.0, "it takes 2 s until links are in use"


@pytest.mark.slow
def test_both_engines_give_the_same_results_with_beacon_backoff() -> None:
    faults = [
        {"t": 8, "do": "corrupt", "node": "*", "layer": "ring"},
        {"t": 12, "do": "fail-node", "node": "5"},
    ]
    document = scenario(GRID, faults, 20.0, params=RARELY)
    assert not differences(seen(play(document)), seen(play(document, engine="compiled")))
