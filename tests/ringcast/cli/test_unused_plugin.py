"""Tests that no command ignores its --plugin, and that the advice on an unknown protocol fits the interface."""

import json
from argparse import Namespace
from dataclasses import replace

import pytest

import ringcast
from engine.protocols.psvr import PSVR
from engine.registry import check_used
from engine.sweeps import load_sweep
from ringcast.cli import main
from spark_batch.commands import sweep as sweep_command
from tests.engine.plugins.support import GRID, written

pytestmark = pytest.mark.usefixtures("own_registry")


@pytest.mark.parametrize(
    ("words", "remedy"),
    [
        ("run grid.json", "--protocol my-flood"),
        ("node", "--protocol my-flood"),
        ("link grid.json", "protocol is my-flood"),
        ("testbed grid.json", "protocol is my-flood"),
        ("check psvr", "my-flood as the protocol"),
        ("compile psvr", "my-flood among"),
    ],
)
def test_a_command_that_would_ignore_its_plugin_is_refused(words, remedy, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("ringcast.cli.node.survive_closed_pipes", lambda: None)
    (tmp_path / "grid.json").write_text(json.dumps(GRID | {"protocol": {"name": "psvr"}}))
    assert main([*words.split(), "--plugin", str(written(tmp_path))]) == 2
    assert remedy in capsys.readouterr().err


MINE = {"name": "my-flood"}


@pytest.mark.parametrize(
    ("fields", "axes", "is_used"),
    [
        ({}, [], False),
        ({}, [{"path": "protocol.name", "values": ["flooding", "my-flood"]}], True),
        ({}, [{"path": "protocol", "values": [MINE]}], True),
        ({"compare": [{"protocol": MINE}]}, [], True),
        ({}, [{"path": "compare", "values": [[], [{"protocol": {"name": "My Flood"}}]]}], True),
    ],
)
def test_a_sweep_records_each_plugin_that_it_names_and_warns_of_any_other(
    fields, axes, is_used, tmp_path, capsys
):
    document = {"version": 1, "base": GRID | {"protocol": {"name": "flooding"}} | fields, "axes": axes}
    (file := tmp_path / "sweep.json").write_text(json.dumps(document))
    if is_used:
        with pytest.raises(ringcast.ScenarioError, match="unknown protocol"):
            load_sweep(document)
    ringcast.register(plugin := written(tmp_path))
    assert list(load_sweep(document).plugins) == ["my-flood"] * is_used
    sweep_command.run(Namespace(file=str(file), examples=None, plugin=[plugin], dry_run=True, out=None))
    assert ("would ignore" in capsys.readouterr().err) != is_used


@pytest.mark.parametrize(
    ("axes", "remedy"),
    [
        ([], "protocol of base"),
        ([{"path": "protocol", "values": [{"name": "shen"}]}], "values of the axis protocol;"),
    ],
)
def test_a_sweep_advises_the_place_that_decides_its_protocol(axes, remedy, tmp_path, capsys):
    document = {"version": 1, "base": GRID | {"protocol": {"name": "flooding"}}, "axes": axes}
    (file := tmp_path / "sweep.json").write_text(json.dumps(document))
    ringcast.register(plugin := written(tmp_path))
    sweep_command.run(Namespace(file=str(file), examples=None, plugin=[plugin], dry_run=True, out=None))
    assert remedy in capsys.readouterr().err


def test_a_plugin_is_used_if_the_chosen_plugin_imports_it(tmp_path):
    lower, upper = tmp_path / "lower.py", tmp_path / "upper.py"
    lower.write_text("import ringcast\nclass Lower(ringcast.Protocol):\n    def publish(self, p): pass\n")
    upper.write_text("import lower\nclass Upper(lower.Lower):\n    name = 'upper'\n")
    for file in (lower, upper):
        ringcast.register(file)
    check_used([lower, upper], ["upper"], "{}")
    with pytest.raises(ringcast.ScenarioError, match=r"would ignore.*upper\.py"):
        check_used([lower, upper], ["lower"], "{}")


def test_a_copy_with_only_a_new_name_does_not_keep_the_title_of_its_original():
    assert ringcast.register(replace(PSVR, name="mine"))[0].title == "mine"
    assert ringcast.register(replace(PSVR, name="mine", title="Mine"))[0].title == "Mine"


def test_the_advice_on_an_unknown_protocol_covers_python_and_the_command_line(capsys):
    base = {"topology": {"kind": "line", "n": 2}, "protocol": "mine"}
    for call in (
        lambda: ringcast.run(base),
        lambda: ringcast.sweep(base=base),
        lambda: ringcast.check("mine"),
        lambda: ringcast.Node(protocol="mine"),
    ):
        with pytest.raises(ringcast.ScenarioError, match=r"ringcast\.register"):
            call()
    assert main(["run", "--protocol", "mine"]) == 2
    assert "--plugin FILE.py" in capsys.readouterr().err
