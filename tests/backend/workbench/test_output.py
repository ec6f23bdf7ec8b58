"""The editor's output belongs to the run that is shown, and to its present moment."""

import json
from pathlib import Path

import pytest

from backend.workbench.answers import Code
from backend.workbench.edited import Edited
from engine import registry
from engine.protocols import flooding
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import DELIVER, GRID, SOURCE

FIRST = "    k = m.pub"
PRINTS = SOURCE.replace(FIRST, f"    print(v, m.publication)\n{FIRST}")


@pytest.mark.slow
def test_a_check_adds_no_error_or_printed_line_to_the_editor_output(sandbox):
    sandbox.load(SOURCE.replace(DELIVER, "print(v); 1 / 0"))
    assert sandbox.check()[-1]["mistake"]["line"] == 30
    assert sandbox.ask("GET", "workbench/output") == {"mistake": None, "printed": []}
    sandbox.play(GRID)
    found = sandbox.ask("GET", "workbench/output")
    assert (found["mistake"]["line"], found["printed"]) == (30, [{"line": 30, "text": "8"}])
    sandbox.check()
    assert sandbox.ask("GET", "workbench/output") == found  # the error of the run remains


@pytest.fixture
def edited(own_registry):
    made = Edited(Code(file="mine.py", text=PRINTS))
    registry.add([made.spec])
    yield made
    made.forget()


def texts(edited, run):
    return [line.text for line in edited.output(run).printed]


def test_stepping_back_shows_the_same_printed_lines_as_stepping_forward(edited):
    present, forward = Run(load_scenario(GRID)), {}
    while len(texts(edited, present)) < 20:
        present.step_event()
        forward[present.events] = texts(edited, present)
    for events, expected in reversed(forward.items()):
        past = Run(load_scenario(GRID))
        while past.events < events:
            past.step_event()
        assert texts(edited, past) == expected
    assert texts(edited, present) == forward[present.events]


@pytest.mark.parametrize("spread_s", [0, 1])
def test_the_printed_lines_of_an_undone_command_disappear(edited, spread_s):
    scenario = load_scenario({**GRID, "events": [], "duration_s": 5})
    present = Run(scenario)
    present.advance(2)
    present.command({"do": "publish", "node": "0", "channel": "a"})
    present.advance(2 + spread_s)
    assert texts(edited, present)[0].startswith("0 ")
    del present
    undone = Run(scenario)
    for t in (2, 4):
        undone.advance(t)
        assert texts(edited, undone) == []


def test_a_run_resumed_from_a_snapshot_shows_earlier_print_output_but_not_another_branchs(edited):
    def scenario(*times):
        events = [{"t": t, "do": "publish", "node": "0", "channel": "a"} for t in times]
        return load_scenario({**GRID, "events": events, "duration_s": 5})

    present = Run(scenario(1, 3))
    present.advance(2)
    first, saved = texts(edited, present), present.kept()
    present.advance(5)
    assert len(texts(edited, present)) == 2 * len(first) == 50  # the publisher, and both ends of 12 links
    branch = Run(scenario(1), saved=saved)
    branch.advance(5)
    assert texts(edited, branch) == first


def test_print_output_stays_visible_after_a_command_changes_the_protocol_settings_of_the_scenario(
    own_registry,
):
    source = Path(flooding.__file__).read_text(encoding="utf-8").replace('"flooding"', '"my-flooding"')
    made = Edited(Code(file="mine.py", text=source.replace("net.deliver(", "print(v); net.deliver(")))
    registry.add([made.spec])
    events = [{"t": 1, "do": "subscribe", "node": "1", "channel": "a"}]
    events += [{"t": 10, "do": "publish", "node": "0", "channel": "a"}]
    # One publication more would need a larger table, so that command writes the tables' sizes into the scenario.
    other = {"do": "publish", "node": "8", "channel": "b"}
    events += [other | {"t": 10}] * 20
    scenario = load_scenario({**GRID, "protocol": {"name": made.spec.name}, "events": events})
    run = Run(scenario)
    run.advance(10)
    run.command({"do": "deliver-message", "from": "0", "to": "1", "message": "PUB"})
    run.command(other)
    printed = texts(made, run)
    made.forget()
    assert run.scenario.protocol != scenario.protocol
    assert printed == ["1"]


@pytest.mark.parametrize("do", ["drop-message", "deliver-message"])
def test_a_command_after_rewinding_keeps_the_output_already_printed_at_that_time(edited, do):
    events = [{"t": 1, "do": "publish", "node": "0", "channel": "a"}]
    scenario = load_scenario({**GRID, "events": events, "duration_s": 5})
    command = {"do": do, "from": "0", "to": "1", "message": "PUB"}
    present, past = Run(scenario), Run(scenario)
    present.advance(5)
    past.advance(1)
    before = texts(edited, past)
    branch = Run(scenario, saved=past.kept())
    branch.command(command)
    assert len(before) == 1
    assert [text.split()[0] for text in texts(edited, branch)] == ["0", "1"][: 1 + (do == "deliver-message")]


def test_a_preview_adds_no_error_or_printed_line_to_the_editor_output(sandbox):
    sandbox.load(SOURCE.replace(DELIVER, "print(v); 1 / 0"))
    id = sandbox.play(GRID | {"events": [e for e in GRID["events"] if e["do"] != "publish"]})
    sandbox.loop.call_soon(sandbox.server.open, 99, f"/ws/{id}")
    for message in ({"type": "hello", "v": 1}, {"type": "preview", "ref": 1, "node": "0"}):
        sandbox.loop.call_soon(sandbox.server.receive, 99, json.dumps(message))
    while not str(text := sandbox.next(99)[1]).startswith('{"type":"previewed"'):
        pass
    assert json.loads(text)["none"]["reason"] == "error"
    assert sandbox.ask("GET", "workbench/output") == {"mistake": None, "printed": []}
