"""Tests what lessons 14 and 15 say about frames on the air, also with other seeds and layouts."""

from itertools import product
from math import dist, log10
from random import Random

import pytest

from backend import lessons
from backend.lessons.play import merged
from engine.run.run import Run
from tests.backend.lessons.test_general_statements import event
from tests.engine.run.air.test_air import placed, recorded

# Long Fast with the default path loss: a link ends at the sensitivity, and carrier sense 3 dB below it.
RANGE_M, SENSED_M, DB_PER_DECADE = 1_340, 1_560, 44.9
DETECTION_S = 0.021  # 2.5 symbols


def of_step(name, step):
    """Return the node ids, and the frames that a step of a lesson shows."""
    lesson = lessons.played(name).lesson
    step = lesson.steps[step]
    run, (air,) = recorded(lesson.scenarios[step.run] | {"duration_s": step.end})
    return run.network.ids, air


def varied(name, **changes):
    """Return the node ids and the frames of a publication from P, in a lesson's first scenario with these changes."""
    document = merged(lessons.files(None)[name].intro.scenario, changes)
    run, (air,) = recorded(document | {"events": [event(1, "publish", "P")], "duration_s": 30})
    return run.network.ids, air


def frames_by_sender(ids, air):
    return {ids[frame["sender"]]: frame for frame in air["frames"]}


def heard_by(node, ids, air):
    receptions = [r for r in air["receptions"] if ids.index(node) in r["first"] + r["again"]]
    return [ids[air["frames"][r["frame"]]["sender"]] for r in receptions]


def overlap(a, b):
    return a["start"] < b["end"] and b["start"] < a["end"]


def useless_share(air):
    """Return the share of the frames that gave nobody a first copy."""
    return 1 - len({r["frame"] for r in air["receptions"] if r["first"]}) / len(air["frames"])


@pytest.mark.slow
def test_lesson_14_describes_the_frames_of_its_steps():
    assert useless_share(of_step("staying-silent", 0)[1]) > 0.5
    ids, air = of_step("staying-silent", 1)
    assert heard_by("B", ids, air) == ["P", "F"]
    assert "B" in {ids[silence["node"]] for silence in air["silences"]} - set(frames_by_sender(ids, air))
    assert list(frames_by_sender(*of_step("staying-silent", 2)))[:2] == ["P", "B"]


@pytest.mark.long
def test_lesson_14_most_repetitions_are_useless_and_a_router_goes_first_in_other_layouts():
    shares = []
    for seed in range(20):
        draw = Random(seed).uniform
        places = {v: (draw(-1500, 1500), draw(-1500, 1500)) for v in "ACDEFGHJKLXY"}
        topology = placed(places | {"P": (0, 0), "B": (draw(50, 1300), 0)})
        for changes in ({"seed": seed}, {"seed": seed, "topology": topology}):
            shares.append(useless_share(varied("staying-silent", **changes)[1]))
            routed = varied("staying-silent", **changes, protocol={"params": {"routers": ["B"]}})
            assert list(frames_by_sender(*routed))[:2] == ["P", "B"]
    assert sum(share > 0.5 for share in shares) >= 36


@pytest.mark.slow
def test_lesson_15_describes_the_frames_of_its_steps():
    ids, air = of_step("hidden-terminals", 0)
    frames = frames_by_sender(ids, air)
    assert sorted(frames) == sorted(ids)
    assert not overlap(frames["A"], frames["B"])
    assert heard_by("S", ids, air)
    ids, air = of_step("hidden-terminals", 1)
    first, second = (loss for loss in air["losses"] if ids[loss["node"]] == "S")
    assert (first["reason"], second["reason"], air["waits"]) == ("collision", "collision", [])
    assert abs(first["dbm"] - second["dbm"]) < 1


@pytest.mark.long
def test_lesson_15_distances_predict_turns_collisions_and_capture_in_other_layouts():
    outcomes = []
    for seed in range(600):
        draw = Random(seed).uniform
        a, b = ((side * draw(400, 1100), draw(400, 1000)) for side in (-1, 1))
        p, s = (0, 0), (draw(-400, 400), 1400)
        if max(dist(v, w) for v, w in product((a, b), (p, s))) > RANGE_M - 10:
            continue
        ids, air = varied("hidden-terminals", seed=seed, topology=placed({"P": p, "A": a, "B": b, "S": s}))
        frames, heard = frames_by_sender(ids, air), heard_by("S", ids, air)
        if dist(a, b) > SENSED_M + 10:
            lead_db = DB_PER_DECADE * log10(dist(b, s) / dist(a, s))
            assert overlap(frames["A"], frames["B"])
            assert heard == (["A"] if lead_db >= 6 else ["B"] if lead_db <= -6 else [])
            outcomes.append("capture" if heard else "collision")
        elif dist(a, b) < SENSED_M - 10:
            is_tie = abs(frames["A"]["start"] - frames["B"]["start"]) < DETECTION_S
            assert overlap(frames["A"], frames["B"]) == is_tie
            assert heard or is_tie
            outcomes.append("tie" if is_tie else "turns" if dist(a, b) < RANGE_M else "turns without a link")
    assert len(set(outcomes)) == 5
    assert min(outcomes.count("turns"), outcomes.count("turns without a link")) > 2 * outcomes.count("tie")


def is_solved(node, x, y, wait_s=0.0):
    player = lessons.played("hidden-terminals")
    run = Run(player.challenged.run.scenario, saved=player.saved)
    run.command({"do": "move-node", "node": node, "x": x, "y": y})
    run.advance(run.now + wait_s)
    run.command({"do": "publish", "node": "P", "channel": "news"})
    run.advance(run.now + 15)
    return {"solved": True, "refused": False}[player.judge(run.scenario, run.now).state]


@pytest.mark.long
def test_lesson_15_a_wide_area_solves_its_challenge_but_avoiding_a_relay_does_not():
    for x, y, wait_s in product((850, 1050, 1250), (500, 800, 1100), (0, 3.3)):
        assert is_solved("A", x, y, wait_s), (x, y)
        assert is_solved("B", 2800 - x, y, wait_s), (x, y)
    for node, place in product("PABSXY", ((0, 0), (300, 1600), (2800, 1600), (9000, 0))):
        assert not is_solved(node, *place), (node, place)
    assert not any(is_solved(node, 1400, 800) for node in "PSXY")
