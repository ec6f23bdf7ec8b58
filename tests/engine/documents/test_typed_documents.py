"""Tests that a hand-typed document, with loose spelling or numeric ids, means the same as its canonical form."""

import json
from dataclasses import replace

import pytest

from engine import ENGINE_VERSION, registry
from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import canonical, load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.document import sweep_id
from spark_batch.commands.sweep import _print_foreseen

LINE = {"version": 1, "topology": {"kind": "line", "n": 4}, "protocol": {"name": "psvr"}, "duration_s": 35}


def numbered(as_id):
    """Return a scenario whose node ids and channel names are numbers, converted with `as_id`."""
    a, b, c, d = map(as_id, (1, 2, 3, 4))
    return {
        **LINE,
        "topology": {"kind": "explicit", "nodes": [{"id": x} for x in (a, b, c)], "links": [[a, b], [b, c]]},
        "protocol": {"name": "psvr", "params": {"root": b}},
        "workload": {"publishers": [a], "subscribers": 2, "start_s": 30},
        "events": [
            {"t": 1, "do": "subscribe", "node": c, "channel": a},
            {"t": 2, "do": "add-node", "id": d, "x": 0, "y": 0, "links": [a]},
            {"t": 30, "do": "publish", "node": a, "channel": a},
            {"t": 33, "do": "fail-link", "link": [a, b]},
            {"t": 34, "do": "fail-node", "nodes": [c]},
        ],
    }


@pytest.mark.parametrize("as_id", [int, float])
def test_numeric_node_ids_become_text_while_node_counts_stay_numbers(as_id):
    scenario = load_scenario(numbered(as_id))
    assert canonical(scenario) == canonical(load_scenario(numbered(str)))
    assert (scenario.workload.publishers, scenario.workload.subscribers) == (("1",), 2)
    run = Run(scenario)
    run.command({"do": "fail-node", "node": as_id(2)})
    assert run.scenario.events[-1].node == "2"


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"events": [{"t": 1, "do": "fail-node", "node": 1.1}]}, "text in quotes"),
        ({"events": [{"t": 1, "do": "fail-node", "node": True}]}, "not text"),
        ({"events": [{"t": 1, "do": "fail-link", "link": [1, "1"]}]}, "to itself"),
        ({"events": [{"t": 1, "do": "fail-node", "node": "\u200d"}]}, "only blanks"),
        ({"events": [{"t": 1, "do": "fail-node", "node": "n2"}]}, "did you mean '2'"),
        ({"protocol": {"name": "flodding"}}, "did you mean 'flooding'"),
        ({"protocol": {"name": "psvr", "params": {"lease": 5}}}, "did you mean 'lease_s'"),
        ({"protocol": {"name": "psvr", "params": {"root": "n2"}}}, "did you mean '2'"),
    ],
)
def test_the_error_for_a_mistyped_id_or_name_says_how_to_fix_it(change, words):
    with pytest.raises(ScenarioError, match=words):
        Run(load_scenario(LINE | change))


@pytest.mark.parametrize("spec", registry.BUILT_IN.values(), ids=list(registry.BUILT_IN))
def test_a_protocol_can_be_named_in_any_letter_case_or_by_its_title(spec):
    for name in (spec.name.upper(), spec.title, spec.title.lower()):
        scenario = load_scenario(
            LINE | {"protocol": {"name": name}, "compare": [{"protocol": {"name": name}}]}
        )
        assert scenario.protocol.name == scenario.compare[0].protocol.name == spec.name


def test_plug_in_names_ignore_letter_case_but_an_exact_name_takes_priority(monkeypatch):
    for name in ("MyGossip", "HASH"):
        monkeypatch.setitem(registry.PROTOCOLS, name, replace(registry.FLOODING, name=name, title="Talk"))
    assert load_scenario(LINE | {"protocol": {"name": "mygossip"}}).protocol.name == "MyGossip"
    assert [registry.protocol(name).name for name in ("hash", "HASH")] == ["hash", "HASH"]
    with pytest.raises(ScenarioError, match="unknown protocol"):
        registry.protocol("Talk")


@pytest.mark.parametrize("path", ["protocol", "protocol.name"])
def test_the_id_of_a_sweep_does_not_depend_on_the_letter_case_of_protocol_names(path):
    def sweep(*names):
        values = [{"name": name} if path == "protocol" else name for name in names]
        base = LINE | {"protocol": {"name": names[0]}}
        return load_sweep({"version": 1, "base": base, "axes": [{"path": path, "values": values}]})

    assert sweep_id(sweep("PSVR", "Flooding")) == sweep_id(sweep("psvr", "flooding"))
    assert sweep("PSVR", "Flooding").shown(1) == {path: "flooding"}


def test_an_event_after_the_end_of_the_run_causes_a_warning_unless_it_is_a_live_command(capsys):
    late = LINE | {"events": [{"t": t, "do": "fail-node", "node": "1"} for t in (35, 50)]}
    expected = [
        "events[1] at 50 s comes after the end of the run, so it affects only publications that are still travelling then. "
        "Raise duration_s to include it"
    ]
    assert texts(Run(load_scenario(late)).warnings()) == expected
    sweep = {"version": 1, "base": late, "axes": [{"path": "duration_s", "values": [60, 40, 35]}]}
    _print_foreseen(load_sweep(sweep), dry_run=True)
    assert capsys.readouterr().err == f"warning: {expected[0]}\n"
    run = Run(load_scenario(LINE | {"duration_s": 1}))
    run.advance(2)
    run.command({"do": "note", "text": "later"})
    assert texts(run.warnings()) == []


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-be", "utf-32", "utf-8-sig", "cp1252"])
def test_scenarios_and_sweeps_load_from_every_supported_text_encoding(encoding):
    def saved(document):
        return json.dumps(document | {"name": "Grüße"}, ensure_ascii=False).encode(encoding)

    assert load_scenario(saved(LINE)).name == load_sweep(saved({"version": 1, "base": LINE})).name == "Grüße"


@pytest.mark.parametrize("text", ["Salle\xa01", "東京\u3000駅", "می\u200cخواهم", "👩\u200d🔬"])
def test_a_share_link_keeps_node_names_and_questions_in_any_writing_system(text):
    topology = {"kind": "explicit", "nodes": [{"id": text, "name": text}]}
    shared = share_link.Shared(load_scenario(LINE | {"topology": topology}), ENGINE_VERSION, question=text)
    assert share_link.decode(share_link.encode(shared)) == shared
