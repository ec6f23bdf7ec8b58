"""Tests that the ready winner maps are fair, and that the manual says what their stored verdicts say."""

from itertools import product

import pytest

from backend import examples
from backend.settings import ROOT
from engine import ENGINE_VERSION
from engine.sweeps import load_sweep
from engine.sweeps.decision.decide import decide
from engine.sweeps.goal import GOAL_SEEDS
from ringcast.research import unstable_links
from ringcast.research import winner_maps as maps
from ringcast.research.unstable_links import Setting
from ringcast.research.winner_maps import BYTES, IDEAL, IEEE, RADIOS, SHORTCUTS, SWEPT, UNSTABLE, stored, wins
from spark_batch.executor.play import Player

PAGE = (ROOT / "docs" / "comparison.md").read_text("utf-8")
FLAPPING = {(*at, row["protocol"]): row for at, cell in stored(UNSTABLE, IDEAL).items() for row in cell}
"""The rows of the map of unstable links, by the seconds of a flap, the subscribers and the protocol."""


@pytest.mark.parametrize("name", [SHORTCUTS, BYTES])
def test_every_protocol_has_the_same_choice_of_timers(name):
    timers = {}
    assert maps.document(name, IDEAL)["repetitions"] == GOAL_SEEDS
    for value in maps.document(name, IDEAL)["axes"][-1]["values"]:
        params = {key.replace("exchange_s", "lease_s"): x for key, x in value["params"].items()}
        timers.setdefault(value["name"], []).append(params)
    assert list(timers) == ["psvr", "shen", "ringps", "flooding"]
    for sets in timers.values():
        assert all(own.items() <= psvr.items() for own, psvr in zip(sets, timers["psvr"], strict=True))
    for psvr in timers["psvr"]:
        assert psvr["forget_s"] == 2.5 * psvr["lease_s"]
        assert psvr["hello_timeout_s"] == 3.2 * psvr["hello_s"]
        assert psvr["repeat"] * psvr["beacon_s"] == psvr["repeat"] * psvr["number_s"] == 16


@pytest.mark.parametrize(("name", "radio"), [*SWEPT, (UNSTABLE, IDEAL)])
def test_every_cell_has_a_stored_verdict_of_this_engine_version(name, radio):
    cells = stored(name, radio)
    assert list(cells) == list(product(*maps.values(name)))
    assert {row["engine"] for cell in cells.values() for row in cell} == {ENGINE_VERSION}


def against_shen(subscribers):
    """Return by how many per cent PSVR needs fewer transmissions than Shen's tree, from sparse to dense networks."""
    cells = [cell for (x, _), cell in stored(SHORTCUTS, IDEAL).items() if x == subscribers]
    means = [{row["protocol"]: float(row["mean"]) for row in cell} for cell in cells]
    return [100 - 100 * mean["psvr"] / mean["shen"] for mean in means]


def test_the_manual_states_what_the_shortcuts_save():
    least, _, most = saved = against_shen("1")
    assert saved == sorted(saved)
    assert f"needs {least:.0f} to {most:.0f} % fewer transmissions per publication" in PAGE
    assert max(map(abs, against_shen("8") + against_shen("16"))) < 2
    assert list(wins(SHORTCUTS, IEEE, "psvr")) == [("1", "24"), ("2", "24"), ("4", "24")]


def test_the_manual_counts_the_winners_in_bytes():
    own, shen = ([len(wins(BYTES, radio, name)) for radio in RADIOS] for name in ("psvr", "shen"))
    assert f"PSVR wins {own[0]} of 12 cases on the ideal radio" in PAGE
    assert f"and {own[1]} on IEEE 802.15.4. Shen's tree wins {shen[0]} and {shen[1]}." in PAGE
    for radio in RADIOS:
        assert list(wins(BYTES, radio, "psvr")) == [("1", "1.6")]
        firsts = (cell[0] for cell in stored(BYTES, radio).values())
        assert all(row["choice"].endswith("slow timers") for row in firsts if row["verdict"] == "winner")


def test_the_timers_for_unstable_links_are_chosen_on_other_seeds_than_the_verdict():
    sweeps = (
        unstable_links.sweep((0, 0), [unstable_links.FLOODING], **x) for x in (unstable_links.TUNING, {})
    )
    tuning, verdict = ({sweep.document(run)["seed"] for run in range(sweep.runs)} for sweep in sweeps)
    assert (len(tuning), len(verdict), tuning & verdict) == (8, GOAL_SEEDS, set())


@pytest.mark.parametrize("protocol", unstable_links.TUNED)
def test_a_protocol_can_combine_any_hellos_with_any_renewal_period(protocol, monkeypatch):
    for best in product(unstable_links.HELLOS_S, unstable_links.RENEWALS_S):
        monkeypatch.setattr(
            unstable_links, "_merit", lambda _, x, best=best: (x.hello_s == best[0], x.renewal_s == best[1])
        )
        params = unstable_links.tuned((0, 0), protocol).value["params"]
        assert (params["hello_s"], params["exchange_s" if protocol == "shen" else "lease_s"]) == best


def test_the_prepared_sweep_of_unstable_links_has_the_chosen_timers():
    chosen = {
        Setting(row["protocol"], float(row["hello_s"]), float(row["renewal_s"] or 0) or None)
        for row in FLAPPING.values()
    }
    axis = examples.document(UNSTABLE)["axes"][-1]
    assert dict(zip(axis["labels"], axis["values"], strict=True)) == {x.label: x.value for x in chosen}


def test_the_manual_says_where_psvr_wins_with_unstable_links_and_that_it_notices_no_flap_there():
    assert list(wins(UNSTABLE, IDEAL, "psvr")) == [("1", "1"), ("5", "1")]
    assert list(wins(UNSTABLE, IDEAL, "shen")) == [("1", "8"), ("30", "1")]
    assert not wins(UNSTABLE, IDEAL, "ringps")
    for at in (("1", "1", "psvr"), ("5", "1", "psvr"), ("1", "8", "shen")):
        assert (FLAPPING[at]["hello_s"], FLAPPING[at]["noticed"]) == ("8", "0")
    routed = [row for row in FLAPPING.values() if row["protocol"] != "flooding"]
    assert {row["hello_s"] for row in routed} == {"0.5", "8"}
    assert "16" not in {row["renewal_s"] for row in routed}


def test_flooding_knows_its_neighbours_in_time_and_hardly_pays_for_them():
    for row in (row for row in FLAPPING.values() if row["protocol"] == "flooding"):
        assert float(row["delivered"]) > 0.99
        assert float(row["mean"]) > max(1.6e6, 100 * float(row["bytes_for.neighbours"]))


@pytest.mark.long
def test_a_cell_of_unstable_links_is_tuned_and_judged_as_stored():
    found = list(unstable_links.judged((1, 0)))
    assert found == stored(UNSTABLE, IDEAL)["5", "1"], "ringcast study map-unstable-links --out DIR"


@pytest.mark.long
@pytest.mark.parametrize(("name", "radio"), SWEPT)
def test_the_stored_verdict_of_a_cell_is_what_its_runs_still_give(name, radio):
    document = maps.document(name, radio)
    x, y, protocols = document["axes"]
    one_cell = [x | {"values": x["values"][1:2]}, y | {"values": y["values"][1:2]}, protocols]
    sweep = load_sweep(document | {"axes": one_cell, "method": "compiled"})
    runs = list(map(Player(sweep).row, range(sweep.runs)))
    answer = decide(sweep, sweep.goal, lambda names: [{key: [run.get(key) for run in runs] for key in names}])
    found = list(maps.rows(name, radio, answer))
    assert found == stored(name, radio)[found[0]["x"], found[0]["y"]], "ringcast study winner-maps --out DIR"
