"""Tests the figures of the MFT paper: verdicts follow the results, and the runs are those of the example sweep."""

import csv
import json
from collections.abc import Mapping
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

from engine.run.batch import play_one, varied
from engine.run.measure.columns import with_ratios
from engine.scenario.scenario import load_scenario
from ringcast.research.figures import FIGURES, make, mft_2, mft_3, mft_4, walking_runs
from ringcast.research.figures.walking_runs import AGAIN, FITTED

NAMES = [name for name in FIGURES if name.startswith("mft-")]
PUBLICATIONS = 998


def as_published(system: str, size: str, speed: float, count: int) -> list[Mapping[str, Any]]:
    """Return `count` result rows with the authors' mean results. Their message counts include acknowledgements."""
    system = "aodv" if system == "aodv" else "mft"
    row = walking_runs.published()[walking_runs.SYSTEMS[system], size, speed]
    received, subscribers = float(row["received_total_mean"]), int(row["n_subs"])
    found: dict[str, Any] = {
        "publications": PUBLICATIONS,
        "subscribed": PUBLICATIONS * subscribers,
        "received": received,
        "delay_s": float(row["delay_s_msgweighted_mean"]),
        "late_ratio": float(row["rep_per_sub"] or 0) * subscribers / received,
        "handed.mean": float(row["mac_sent_per_node_mean"]),
        "handed": float(row["mac_sent_per_node_mean"]) * int(row["n_nodes"]),
        "radio.acks": False,
        "travel.FILTERS.overlay": float(row["migrations_subs"] or 0),
    }
    if system == "mft":
        found["routed"] = subscribers * float(row["to_receive_per_sub"])
        found["handed.brokers"] = float(row["mac_sent_per_broker"])
        found["handed.clients"] = walking_runs.METRICS["messages_of_clients"].published(row)
    return [with_ratios(found)] * count


def rising(system, size, speed, count):
    """Return the authors' rows for 2 m/s, with deliveries that grow with the speed instead."""
    rows = as_published(system, size, 2.0, count)
    return [with_ratios({**row, "received": row["received"] * speed / 10}) for row in rows]


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_the_mft_authors_data_supports_all_their_claims_except_the_lead_over_aodv(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(walking_runs, "play", as_published)
    table, picture, told = make(name, "full", tmp_path)
    with table.open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    assert list(rows[0])[:4] == ["series", "configuration", "speed", "metric"]
    means = {(r["series"], r["configuration"], r["speed"], r["metric"]): float(r["mean"]) for r in rows}
    for (series, size, speed, metric), mean in means.items():
        if (theirs := means.get((f"{series}-authors", size, speed, metric))) is not None:
            assert mean == pytest.approx(theirs, rel=0.03)
    assert picture.read_text(encoding="utf-8").startswith("<?xml")
    differing = [v["claim"] for v in json.loads(told.read_text(encoding="utf-8")) if v["verdict"] != "agrees"]
    if name != "mft-2":
        assert differing == []
        return
    # Their rate rises over all speeds only in C32. In C2 it is always 100 %, and in C16 it peaks at 8 m/s.
    speed = "MFT-PubSub improves the delivery rate as the speed goes up"
    assert differing == [speed, "we improve on the message delivery rate of AODV"]
    cause = json.loads(told.read_text(encoding="utf-8"))[0]["cause"]
    assert cause.startswith("The authors' own data support this claim in C32.")


@pytest.mark.parametrize(("received", "higher", "word"), [(400, 0, "differs"), (600, 25, "agrees")])
def test_mft_and_aodv_are_compared_by_the_share_of_all_subscriber_deliveries_that_they_achieve(
    received, higher, word, monkeypatch
):
    """MFT-PubSub delivers all that its brokers routed, AODV half of everything."""

    def play(system, *point):
        """Return made-up result rows instead of simulating."""
        counts = {"received": received, "routed": received} if system != "aodv" else {"received": 500}
        return [
            with_ratios({"publications": 500, "subscribed": 1000, "travel.FILTERS.overlay": 20, **counts})
        ] * 2

    monkeypatch.setattr(walking_runs, "play", play)
    verdict = mft_2.measure("full", lambda share: None).verdicts[-1]
    assert verdict.verdict == word
    assert f"delivers more at {higher} of 25" in verdict.measured
    assert verdict.cause.endswith("MFT-PubSub has the higher rate at 25 combinations.")


def test_the_claim_that_delivery_rates_overstate_the_lead_of_mft_fails_if_they_count_all_subscribers(
    monkeypatch,
):
    def play(*point):
        """Return the authors' results, but as if publications had been routed to all subscribers."""
        return [with_ratios({**row, "routed": row["subscribed"]}) for row in as_published(*point)]

    monkeypatch.setattr(walking_runs, "play", play)
    assert mft_3.measure("full", lambda share: None).verdicts[-1].verdict == "differs"


def test_the_mft_papers_claims_fail_if_the_results_of_mft_and_aodv_are_swapped(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def changed(system: str, *point: Any) -> list[Mapping[str, Any]]:
        """Return the authors' results for the other protocol."""
        rows = as_published("aodv" if system == "mft" else "mft", *point)
        return [{**row, "handed.brokers": 1.0, "handed.clients": 1.0} for row in rows]

    monkeypatch.setattr(walking_runs, "play", changed)
    last = []
    for name in NAMES:
        result = import_module(f"ringcast.research.figures.{FIGURES[name]}").measure(
            "full", lambda share: None
        )
        last.append(result.verdicts[-1].verdict)
    assert set(last) == {"differs"}


@pytest.mark.parametrize("figure", [mft_2, mft_3])
@pytest.mark.parametrize(
    ("flat", "word"), [((), "agrees"), ((FITTED,), "undetermined"), (("mft", FITTED), "differs")]
)
def test_an_mft_claim_about_node_speed_must_hold_with_both_default_and_calibrated_settings(
    figure, flat, word, monkeypatch
):
    def play(system, size, speed, count):
        """Return the authors' results, which for the series in `flat` are those of 2 m/s at every speed."""
        if figure is mft_2 and system not in flat:  # the authors' rate cannot rise in C2, where it is 100 %
            return rising(system, size, speed, count)
        return as_published(system, size, 2.0 if system in flat else speed, count)

    monkeypatch.setattr(walking_runs, "play", play)
    verdict = figure.measure("full", lambda share: None).verdicts[0]
    assert verdict.verdict == word
    assert "and 10 times in the authors' data" in verdict.cause


@pytest.mark.parametrize("falling", ["C2", "C4", "C8", "C32"])
def test_the_mft_claim_about_the_delivery_rate_does_not_agree_if_the_rate_falls_at_any_size(
    falling, monkeypatch
):
    def play(system, size, speed, count):
        return rising(system, size, 12 - speed if size == falling else speed, count)

    monkeypatch.setattr(walking_runs, "play", play)
    verdict = mft_2.measure("full", lambda share: None).verdicts[0]
    assert verdict.verdict == "undetermined"
    assert f"falls significantly between two speeds in {falling}." in verdict.cause


@pytest.mark.parametrize("scale", ["quick", "full"])
@pytest.mark.parametrize(
    ("slow", "word"), [((), "agrees"), ((AGAIN,), "undetermined"), (("mft", AGAIN), "differs")]
)
def test_the_claim_that_mft_has_less_delay_than_aodv_fails_if_mft_is_slow_in_a_smaller_network(
    scale, slow, word, monkeypatch
):
    def play(system, size, *point):
        """Return the authors' results, with a delay of 20 s in the network C16 for the series in `slow`."""
        rows = as_published(system, size, *point)
        return [{**row, "delay_s": 20.0} for row in rows] if system in slow and size == "C16" else rows

    monkeypatch.setattr(walking_runs, "play", play)
    assert mft_4.measure(scale, lambda share: None).verdicts[0].verdict == word


@pytest.mark.parametrize(("acks", "per_node"), [(True, 150), (False, 100)])
def test_each_pub_message_adds_one_acknowledgement_if_the_radio_sends_acknowledgements(acks, per_node):
    row = {
        "radio.acks": acks,
        "handed": 600,
        "handed.mean": 100,
        "travel.PUB.overlay": 300,
        "travel.REP.overlay": 120,
    }
    assert walking_runs.METRICS["messages_with_acks"].measured(row) == per_node


@pytest.mark.parametrize(
    ("series", "shadowing_db", "changes"),
    [("mft", 4, {}), (FITTED, 0, {"silence_s": 8}), (AGAIN, 4, {"replay": "again"})],
)
def test_each_mft_variant_changes_only_its_own_radio_and_protocol_settings(
    series, shadowing_db, changes, monkeypatch
):
    def play_runs(base, runs, threads, judged, metrics):
        """Return the scenario of each run instead of simulating it."""
        return {"error": [None] * len(runs), "scenario": [load_scenario(varied(base, run)) for run in runs]}

    monkeypatch.setattr(walking_runs, "play_runs", play_runs)
    scenarios = [row["scenario"] for row in walking_runs.play.__wrapped__(series, "C4", 6.0, 2)]
    assert [(s.seed, s.mobility.width_m, s.mobility.speed_m_per_s) for s in scenarios] == [
        (0, 45, 6),
        (1, 45, 6),
    ]
    paper = {"brokers": "b*", "replay": "once", "repair": "none", "store": 8192}
    assert (scenarios[0].radio.shadowing_db, scenarios[0].protocol.params) == (shadowing_db, paper | changes)


@pytest.mark.long
def test_a_run_of_the_mft_figures_has_the_same_digest_as_in_the_example_sweep() -> None:
    sweep = walking_runs.table()
    assert sweep.runs == 500
    (row,) = walking_runs.play("mft", "C2", 10.0, 1)
    (run,) = (
        k
        for k in range(0, sweep.runs, sweep.repetitions)
        if sweep.shown(k // sweep.repetitions)
        == {
            "protocol": "MFT-PubSub",
            "radio.acks": True,
            "topology.groups": "C2",
            "topology.side_m": 35,
            "mobility.width_m": 35,
            "mobility.height_m": 35,
            "mobility.speed_m_per_s": 10,
        }
    )
    assert play_one(sweep.base, sweep.run(run), "interpreted", judged=False)["digest"] == row["digest"]
