"""Tests that the ready winner maps are fair, and that the manual and the README say what their stored verdicts say."""

from itertools import product

import pytest

from backend.settings import ROOT
from engine import ENGINE_VERSION
from engine.sweeps import load_sweep
from engine.sweeps.decision.decide import decide
from engine.sweeps.goal import GOAL_SEEDS
from ringcast.research import winner_maps as maps
from ringcast.research.winner_maps import BYTES, IDEAL, IEEE, MAPS, RADIOS, SHORTCUTS, UNSTABLE, stored, wins
from spark_batch.executor.play import Player

PAGE = (ROOT / "docs" / "comparison.md").read_text("utf-8")
README = (ROOT / "README.md").read_text("utf-8")


def verdicts(name, radio):
    return [cell[0]["verdict"] for cell in stored(name, radio).values()]


@pytest.mark.parametrize("name", MAPS)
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


@pytest.mark.parametrize(("name", "radio"), list(product(MAPS, RADIOS)))
def test_every_cell_has_a_stored_verdict_of_this_engine_version(name, radio):
    cells = stored(name, radio)
    assert list(cells) == list(product(*maps.values(name)))
    assert {row["engine"] for cell in cells.values() for row in cell} == {ENGINE_VERSION}


def against_shen(subscribers):
    """Return by how many per cent PSVR needs fewer transmissions than Shen's tree, from sparse to dense networks."""
    cells = [cell for (x, _), cell in stored(SHORTCUTS, IDEAL).items() if x == subscribers]
    means = [{row["protocol"]: float(row["mean"]) for row in cell} for cell in cells]
    return [100 - 100 * mean["psvr"] / mean["shen"] for mean in means]


def test_the_manual_and_the_readme_state_what_the_shortcuts_save():
    least, _, most = saved = against_shen("1")
    assert saved == sorted(saved)
    for text in (PAGE, README):
        assert f"needs {least:.0f} to {most:.0f} % fewer transmissions per publication" in text
    assert max(map(abs, against_shen("8") + against_shen("16"))) < 2
    assert list(wins(SHORTCUTS, IEEE, "psvr")) == [("1", "24"), ("2", "24"), ("4", "24")]


def test_the_manual_and_the_readme_count_the_winners_in_bytes():
    own, shen = ([len(wins(BYTES, radio, name)) for radio in RADIOS] for name in ("psvr", "shen"))
    assert f"PSVR wins {own[0]} of 12 cases on the ideal radio" in PAGE
    assert f"and {own[1]} on IEEE 802.15.4. Shen's tree wins {shen[0]} and {shen[1]}." in PAGE
    assert f"cheapest of four protocols in only {sum(own)} of 48 cases" in README
    for radio in RADIOS:
        assert list(wins(BYTES, radio, "psvr")) == [("1", "1.6")]
        assert not wins(UNSTABLE, radio, "psvr")
        for (flaps, _), cell in stored(UNSTABLE, radio).items():
            assert flaps != "3" or maps.words(cell) == ["Flooding", "alone"]


def test_the_manual_counts_the_open_cells_and_says_which_timers_win():
    ideal, ieee = (sum(verdicts(name, radio).count("open") for name in MAPS) for radio in RADIOS)
    assert f"{ideal} of the 39 cells stay open on the ideal radio, and {ieee} on IEEE 802.15.4" in PAGE
    cells = (cell for at in product((BYTES, UNSTABLE), RADIOS) for cell in stored(*at).values())
    assert all(cell[0]["choice"].endswith("slow timers") for cell in cells if cell[0]["verdict"] == "winner")


@pytest.mark.long
@pytest.mark.parametrize(("name", "radio"), list(product(MAPS, RADIOS)))
def test_the_stored_verdict_of_a_cell_is_what_its_runs_still_give(name, radio):
    document = maps.document(name, radio)
    x, y, protocols = document["axes"]
    one_cell = [x | {"values": x["values"][1:2]}, y | {"values": y["values"][1:2]}, protocols]
    sweep = load_sweep(document | {"axes": one_cell, "method": "compiled"})
    runs = list(map(Player(sweep).row, range(sweep.runs)))
    answer = decide(sweep, sweep.goal, lambda names: [{key: [run.get(key) for run in runs] for key in names}])
    found = list(maps.rows(name, radio, answer))
    assert found == stored(name, radio)[found[0]["x"], found[0]["y"]], "ringcast study winner-maps --out DIR"
