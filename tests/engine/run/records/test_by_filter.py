"""Tests that judging only the changed filters gives the same results as judging everything, and scales linearly."""

from random import Random

import pytest

from engine.registry import BUILT_IN
from engine.run.records import legitimacy
from engine.run.records.by_filter import ByFilter
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.layers.test_growth import lines_run
from tests.engine.support import SHORT_LEASES, document_of, long_unless

GRID = {"kind": "grid", "rows": 2, "cols": 3}
BY_FILTER = [name for name, spec in BUILT_IN.items() if any(layer.judge.by_filter for layer in spec.judged)]
OPTIONS = [
    ("sf", {"covering": 1}),
    ("brokers", {"advertisements": 1, **SHORT_LEASES}),
    ("rb", {"delivery": "tree"}),
]


def test_the_six_expected_built_in_protocols_can_check_their_state_one_filter_at_a_time():
    assert set(BY_FILTER) == {"brokers", "hash", "rb", "sb", "sf", "spine"}


def churn(protocol, params, seed):
    """Return a scenario in which subscriptions, some with wildcards, begin and end during loss, corruption and a crash."""
    r, events, active = Random(seed), [], set()
    channels = [f"{a}/{b}" for a in "abcdefgh" for b in "1234+"]
    for k in range(160):
        pair = (
            r.choice(sorted(active))
            if active and r.random() < 0.3
            else (r.choice("012345"), r.choice(channels))
        )
        do = "unsubscribe" if pair in active else "subscribe"
        active ^= {pair}
        events.append({"t": 8 + k // 2 / 20, "do": do, "node": pair[0], "channel": pair[1]})
    top = BUILT_IN[protocol].layers[-1].name
    events += [
        *({"t": 2, "do": "publish", "node": "0", "channel": name} for name in channels if "+" not in name),
        {"t": 9, "do": "loss-burst", "loss": 0.2, "duration_s": 0.5},
        {"t": 10.5, "do": "corrupt", "node": r.choice("012345"), "layer": top},
        {"t": 11.5, "do": "fail-node", "node": r.choice("12345")},
    ]
    return load_scenario(document_of(protocol, GRID, events, 13, params=params, seed=seed))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "params"),
    [*(long_unless(name == "hash", name, {}) for name in BY_FILTER), *OPTIONS],
    ids=str,
)
def test_rechecking_only_changed_filters_finds_the_same_wrong_variables_as_checking_all(
    protocol, params, monkeypatch
):
    def results():
        run = Run(churn(protocol, params, 1))
        run.advance(13)
        return run.samples, run.simulation.legitimacy.bits

    differences, difference = [], ByFilter.difference
    monkeypatch.setattr(
        ByFilter, "difference", lambda *x: differences.append(difference(*x)) or differences[-1]
    )
    by_filter = results()
    assert sum(found is not None and any(found) for found in differences) > 50
    monkeypatch.setattr(legitimacy, "FEW_FILTERS", 1_000_000)
    assert by_filter == results()


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [long_unless(x in ("hash", "brokers"), x) for x in BY_FILTER])
def test_checking_subscription_tables_for_4_times_the_topics_costs_at_most_5_times_the_work(protocol):
    def lines(count):
        """Count the Python lines that are executed while nodes subscribe to `count` channels."""
        events = [
            {"t": 10 + k / 100, "do": "subscribe", "node": str(k % 6), "channel": f"c{k}"}
            for k in range(count)
        ]
        run = Run(load_scenario(document_of(protocol, GRID, events, 12)))
        run.advance(9.99)
        return lines_run(lambda: run.advance(10 + count / 100))

    assert lines(160) < 5 * lines(40)
