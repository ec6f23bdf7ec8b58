"""Tests the lesson in which a student reorders two messages, and the checker finds the same schedule."""

import pytest

from backend import lessons
from backend.demos import counterexamples
from engine.core.promises import Assumption
from engine.core.trace import RECV, SEND
from engine.core.warning_kinds import texts
from engine.registry import BUILT_IN
from engine.run.interactive.in_flight import flights
from engine.run.measure.delivery_states import missed
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

NAME = "out-of-order"


def schedule(document):
    """The links, each send and receipt of a subscription from the unsubscription on, and who misses the publication."""
    run = Run(load_scenario(document), trace="all")
    run.advance(60)
    ids, kinds = run.network.ids, run.protocol.messages
    steps = []
    for record in run.drain():
        if record[0] == SEND and kinds[record[6]].shape == "subscription":
            steps.append((ids[record[4]], "sends", kinds[record[6]].name))
        elif record[0] == RECV and kinds[record[5]].shape == "subscription":
            steps.append((ids[record[3]], "gets", kinds[record[5]].name))
    (publication,) = run.publications
    steps = steps[steps.index(("B", "sends", "UNSUB")) :]
    return run.protocol.name, ids, run.network.links, steps, [ids[v] for v in missed(run, publication)]


def attempt(event):
    """Apply one command at the start of the challenge, and return the scenario and its result 80 s later."""
    player = lessons.played(NAME)
    run = Run(load_scenario(player.lesson.scenarios[-1]))
    run.advance(player.steps[-1].start)
    run.command(event)
    return run.scenario, player.judge(run.scenario, run.now + 80)


@pytest.mark.slow
def test_the_checker_finds_the_same_message_order_as_the_lesson_solution():
    solution, found = lessons.played(NAME).challenge.solution, lessons.counterexample(NAME).scenario
    steps = [("B", "sends", "UNSUB"), ("B", "sends", "SUB"), ("A", "gets", "SUB"), ("A", "gets", "UNSUB")]
    assert schedule(found) == schedule(solution) == ("sf", ["A", "B"], [(0, 1)], steps, ["B"])

    def commands(document):
        events = sorted(document["events"], key=lambda event: event["t"])
        return [[event.get(key) for key in ("do", "node", "from", "to", "message")] for event in events]

    # As the lesson says, the checker leaves out the first subscription and calls the channel x.
    assert commands(found) == commands(solution)[1:]
    assert {event["channel"] for event in found["events"] if "channel" in event} == {"x"}
    assert found == counterexamples.stored(BUILT_IN["sf"], Assumption.FIFO).document()


@pytest.mark.slow
def test_the_reordering_challenge_is_solved_only_by_the_message_order_that_the_checker_finds():
    player, found = lessons.played(NAME), schedule(lessons.counterexample(NAME).scenario)
    run = Run(load_scenario(player.lesson.scenarios[-1]))
    run.advance(player.steps[-1].start)
    actions = [{"do": "deliver-message"}, {"do": "drop-message"}]
    actions += [{"do": "delay-message", "by_s": by_s} for by_s in (0.1, 1, 10, 60)]
    solved = []
    for flight in flights(run):
        hop = {"from": run.network.ids[flight.copy.sender], "to": run.network.ids[flight.copy.receiver]}
        for action in actions:
            scenario, result = attempt({**action, **hop, "message": flight.name, "nth": flight.nth})
            assert result.state in ("solved", "refused")
            if result.state == "solved":
                assert schedule(scenario.model_dump(mode="json", by_alias=True, exclude_none=True)) == found
                solved.append((flight.name, *action.values()))
    assert solved == [("UNSUB", "delay-message", 1), ("SUB", "deliver-message")]


@pytest.mark.slow
@pytest.mark.parametrize(("name", "status"), [(NAME, 200), ("publish-subscribe", 404), ("nothing", 404)])
def test_only_the_lesson_on_message_reordering_has_a_counterexample_endpoint(server, name, status):
    assert server.http.get(f"/api/lessons/{name}/counterexample").status_code == status


def act(do, message, **more):
    """Return the command that delivers, drops or delays (`do`) this message in flight from B to A."""
    return {"do": f"{do}-message", "from": "B", "to": "A", "message": message, **more}


def paused_after(*events):
    """Return the lesson's `Player`, and a run at the start of the challenge with these commands applied."""
    player = lessons.played(NAME)
    run = Run(load_scenario(player.lesson.scenarios[-1]))
    run.advance(player.steps[-1].start)
    for event in events:
        run.command(event)
    return player, run


def test_reordered_beacons_cause_no_warning_in_the_lesson_on_message_reordering():
    player = lessons.played(NAME)
    run = player.runs[player.steps[1].run]
    assert run.simulation.interventions.reordered_s is not None  # by the beacons
    assert texts(run.warnings()) == []


@pytest.mark.parametrize("last", [act("deliver", "SUB"), act("drop", "SUB"), act("delay", "SUB", by_s=1)])
def test_challenge_commands_are_counted_while_the_run_is_paused(last):
    player, run = paused_after()
    texts = []
    for event in (act("delay", "UNSUB", by_s=1), last):
        run.command(event)
        texts.append(player.judge(run.scenario, run.now).text)
    assert texts == ["1 change", "2 changes"]


@pytest.mark.parametrize(
    ("events", "state"),
    [
        ([act("delay", "UNSUB", by_s=0.1)] * 3, "solved"),
        ([act("delay", "SUB", by_s=60), act("deliver", "SUB")], "solved"),
        ([act("delay", "UNSUB", by_s=1), act("deliver", "SUB")], "refused"),
        ([act("deliver", "SUB"), {"do": "subscribe", "node": "A", "channel": "x"}], "refused"),
    ],
)
def test_the_reordering_challenge_accepts_several_commands_only_if_all_act_on_the_same_message(events, state):
    player, run = paused_after(*events)
    result = player.judge(run.scenario, run.now + 80)
    assert (result.state, result.value) == (state, len(events))
    assert ("exactly one message" in result.reason) == (state == "refused")
