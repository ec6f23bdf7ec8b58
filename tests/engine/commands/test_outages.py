"""Tests that a command's `outage` is all that a lasting failure needs to declare."""

import json
import subprocess
import sys

import pytest

from backend.live.timeline.history import effects
from engine.commands.node_registry import NodeRegistry
from engine.commands.registry import COMMANDS
from engine.run.run import Run
from tests.engine.support import document_of, play

LINE = {"kind": "line", "n": 4}
EXAMPLES = [
    {"do": "partition", "nodes": ["0"]},
    {"do": "fail-link", "link": ["0", "1"]},
    {"do": "restore-link", "link": ["1", "0"], "oneway": True},
    {"do": "restore-all"},
    {"do": "fail-link", "link": ["1", "2"]},
    {"do": "remove-link", "link": ["1", "2"]},
    {"do": "add-link", "link": ["2", "1"]},
    {"do": "fail-node", "nodes": ["2", "3"]},
    {"do": "restore-node", "node": "2"},
    {"do": "remove-node", "node": "3"},
]
DOCUMENT = document_of("flooding", LINE, [{"t": k + 1, **x} for k, x in enumerate(EXAMPLES)], 12)


def test_every_command_that_changes_what_has_failed_has_an_outage():
    """A command can reach these sets only through its `follow`. A hidden fault passes that on to an ordinary command."""
    names = {"cut", "failed", "removed", "removed_nodes"}
    assert names <= vars(NodeRegistry(play(DOCUMENT, 0).schedule.registry.network)).keys()
    for command in COMMANDS:
        assert command.outage or names.isdisjoint(command.follow.__code__.co_names), command
    assert {c.name() for c in COMMANDS if c.outage} >= {x["do"] for x in EXAMPLES}


def test_the_declarations_agree_with_what_the_commands_do_to_the_simulation():
    run = play(DOCUMENT, 0)
    for t in range(1, len(EXAMPLES) + 1):
        run.advance(t)
        registry, simulation, ids = run.schedule.registry, run.simulation, run.network.ids
        assert registry.cut == {(ids[v], ids[w]) for v, w in simulation.cut}, t
        assert registry.failed == {node for v, node in enumerate(ids) if not simulation.is_alive(v)}, t


def test_the_history_has_the_targets_and_the_commands_without_effect_also_after_a_snapshot():
    run = play(DOCUMENT)
    found = effects(run)
    assert [effect.index for effect in found if not effect.has_effect] == [1, 5, 9]
    assert [(x.change, ["".join(target) for target in x.targets]) for x in found[:4] + found[7:8]] == [
        ("fails", ["01", "10"]),
        ("fails", ["01", "10"]),
        ("restores", ["10"]),
        ("restores", ["01"]),
        ("fails", ["2", "3"]),
    ]
    assert effects(Run.resume(json.loads(json.dumps(run.snapshot())))) == found


def test_the_history_does_not_give_a_hidden_fault_away():
    plant = {"t": 1, "do": "plant", "fault": "silent-node", "where": ["1"]}
    assert effects(play(document_of("flooding", LINE, [plant], 2))) == []


@pytest.mark.slow
def test_a_new_command_that_cuts_two_links_has_the_recovery_why_and_card_of_a_partition():
    printed = subprocess.check_output([sys.executable, "-m", "tests.engine.commands.two_cuts"])
    new, partition = json.loads(printed)
    assert new == partition
    in_flight, after_repair = new
    assert "the network was partitioned" in in_flight["why"][0]
    assert "and was rejoined" in after_repair["why"][0]
    assert [effect["has_effect"] for effect in in_flight["card"]] == [True, False, True]
    assert [recovery["t"] for recovery in in_flight["recoveries"]][-2:] == [20, 30]
    assert in_flight["shows_at_once"]
