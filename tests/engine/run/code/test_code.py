"""Tests the Code view's trace of one step, against precomputed cases and against each protocol's state and trace."""

import json
import re
import sys
from collections import Counter
from pathlib import Path

import pytest
from pydantic import TypeAdapter

from backend import examples
from engine.core import storage
from engine.core.declare import Derived
from engine.core.errors import ScenarioError
from engine.core.long_row import LongRows
from engine.core.trace import SEND
from engine.registry import BUILT_IN, register
from engine.run.code import step as steps
from engine.run.code.files import Files
from engine.run.code.lines import whole_statements
from engine.run.code.step import Step, trace_step
from engine.run.code.types import StepTrace
from engine.run.code.variables import NodeState
from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import DELIVER, GRID, written
from tests.engine.support import long_unless

ROOT = Path(__file__).parents[4]
FLOODING, PSVR = "engine/protocols/flooding.py", "engine/protocols/psvr.py"
LINE = {
    "version": 1,
    "topology": {"kind": "line", "n": 3},
    "radio": {"kind": "ideal", "delay_s": 0.001},
    "protocol": {"name": "flooding"},
    "events": [
        {"t": 1, "do": "subscribe", "node": "2", "channel": "news"},
        {"t": 10, "do": "publish", "node": "0", "channel": "news"},
    ],
    "duration_s": 20,
}
SQUARE = {
    "kind": "explicit",
    "nodes": [{"id": str(v), "x": 20 * (v % 2), "y": 20 * (v // 2)} for v in range(4)],
    "range_m": 25,
}


def played(document, t):
    """Simulate the scenario document until time t without judges, and return the run."""
    run = Run(load_scenario(document), judged=False)
    run.advance(t)
    return run


def traced(run, saved=None):
    """Return the Code view's trace of the run's latest step, replayed from the snapshot `saved` or from the start."""
    trace = trace_step(
        lambda _: Run(run.scenario, judged=False, saved=saved), Step.latest(run), Files(run.protocol)
    )
    TypeAdapter(StepTrace).validate_python(trace, extra="forbid")  # the server would drop an undeclared field
    return trace


def next_call(run):
    """Simulate one event, and return the trace of the single rule call that it causes."""
    assert run.step_event()
    (call,) = traced(run)["calls"]
    return call


def line_at(file, number):
    return (ROOT / file).read_text("utf-8").split("\n")[number - 1].strip()


def texts(call, file):
    """Return the source text of the lines of `file` that a rule call executed."""
    (lines,) = (found["lines"] for found in call["lines"] if found["file"] == file)
    return [line_at(file, number) for number in lines]


def values(message):
    """Return a traced message as its name, followed by `field=value` for each field."""
    return message["name"], *(f"{field['name']}={field['value']}" for field in message["fields"])


def changes(call):
    """Return (variable, old value, new value) for each change that a rule call made."""
    return [(change["name"], change["old"], change["new"]) for change in call["changes"]]


SEARCH = [
    "seen = st.flood.seen[v]",
    "for k in range(st.par.memory):",
    "if seen[k] == publication and now - st.flood.seen_at[v][k] <= st.par.remember_s:",
]
REMEMBER = [
    "k = st.flood.next[v] % st.par.memory",
    "is_live = now - st.flood.seen_at[v][k] <= st.par.remember_s",
    "note_replaced(st.flood, v, st.flood.seen[v][k], publication, is_live)",
    "st.flood.seen[v][k] = publication",
    "st.flood.seen_at[v][k] = now",
    "st.flood.next[v] = (k + 1) % st.par.memory",
]
REMEMBERED = [("st.flood.seen[v][0]", "-1", "1"), ("st.flood.next[v]", "0", "1")]


def test_step_traces_of_flooding_list_the_executed_lines_changes_and_messages():
    run = played(LINE, 9.9999)
    publish, relay, echo, subscriber = (next_call(run) for _ in range(4))

    assert (publish["node"], publish["cause"], publish["sender"]) == ("0", "command", None)
    assert values(publish["message"]) == ("publish", "channel=0 (news)", "publication=1")
    assert line_at(FLOODING, publish["rule"]["line"]).startswith("def on_publish(")
    assert changes(publish) == [*REMEMBERED, ("st.flood.seen_at[v][0]", "0.0", "10.0")]

    assert (relay["node"], relay["cause"], relay["sender"]) == ("1", "message", "0")
    assert values(relay["message"]) == ("PUB", "channel=0 (news)", "publication=1", "hops=1")
    assert texts(relay, FLOODING) == [
        "if is_known(st, v, m.publication, net.now()):",
        "remember(st, v, m.publication, net.now())",
        "if st.flood.wants[v] >> m.channel & 1:",
        "if m.hops < st.env.n:",
        "net.broadcast(v, Pub(m.channel, m.publication, m.hops + 1))",
        *SEARCH,
        "return False",
        *REMEMBER,
    ]
    assert changes(relay) == [*REMEMBERED, ("st.flood.seen_at[v][0]", "0.0", "10.001")]
    (sent,) = relay["outputs"]
    assert (sent["how"], sent["to"], values(sent["message"])[-1]) == ("broadcast", None, "hops=2")
    assert line_at(FLOODING, sent["place"]["line"]).endswith("m.hops + 1))")

    assert (echo["node"], echo["changes"], echo["outputs"]) == ("0", [], [])
    assert texts(echo, FLOODING) == [
        "if is_known(st, v, m.publication, net.now()):",
        "return",
        *SEARCH,
        "return True",
    ]

    assert subscriber["node"] == "2"
    assert "net.deliver(v, m.channel, m.publication)" in texts(subscriber, FLOODING)
    assert [output["how"] for output in subscriber["outputs"]] == ["deliver", "broadcast"]


def test_the_step_trace_of_psvr_shows_the_routing_of_figure_5_in_the_paper():
    run = played(examples.scenario("psvr-fig5"), 23.9999)
    publish = next_call(run)
    assert (publish["node"], publish["changes"]) == ("d", [])
    assert texts(publish, PSVR)[:3] == [
        "if st.ring.length[v] > 0 and len(own(st, v)) > 0:  # guard: v has positions",
        "start = st.ring.pos[v][0]",
        "handle_pub(st, net, v, Pub(NONE, start, start, m.channel, m.publication, 0))",
    ]
    assert "engine/layers/on_ring.py" in [found["file"] for found in publish["lines"]]
    # The ring is r e c a c e d b d e. From 6 the next subscriber is b at 7. From 8 it is a at 3, by the shortcut to c at 2.
    assert [(sent["how"], sent["to"], *values(sent["message"])[1:3]) for sent in publish["outputs"]] == [
        ("unicast", "b", "from_pos=6", "goal=7"),
        ("unicast", "c", "from_pos=8", "goal=2"),
    ]

    run.advance(30.0)
    hops = as_json_data(why(lambda _: Run(run.scenario), run.publications[0], run.now))["hops"]
    assert len(hops) == 3
    for place in (publish["outputs"][0]["place"], *(hop["rule"] for hop in hops)):
        assert (place["file"], place["function"]) == (PSVR, "handle_pub")
        assert line_at(PSVR, place["line"]).startswith("net.unicast(v, j, Pub(p, goal, new_ep")


def test_each_hop_of_an_explained_delivery_names_the_source_line_that_sent_it():
    run = played(LINE, 11.0)
    hops = as_json_data(why(lambda _: Run(run.scenario), run.publications[0], run.now))["hops"]
    assert [(hop["rule"]["function"], line_at(FLOODING, hop["rule"]["line"])) for hop in hops] == [
        ("on_publish", "net.broadcast(v, Pub(m.channel, m.publication, 1))"),
        *[("on_pub", "net.broadcast(v, Pub(m.channel, m.publication, m.hops + 1))")] * 3,
    ]


def test_an_interactive_command_is_traced_as_a_separate_step():
    run = played(LINE, 5.0)
    run.command({"do": "subscribe", "node": "0", "channel": "news"})
    run.command({"do": "subscribe", "node": "1", "channel": "news"})
    answer = traced(run)
    assert [(call["node"], changes(call)) for call in answer["calls"]] == [
        ("1", [("st.flood.wants[v]", "0", "1")])
    ]
    run.command({"do": "fail-link", "link": ["0", "1"]})
    assert (traced(run)["commands"], traced(run)["calls"]) == (["fail-link"], [])


def test_after_advancing_by_time_the_trace_covers_all_calls_of_the_current_instant():
    run = played(LINE, 10 + 0.001 + 0.001)
    assert [(call["node"], call["sender"]) for call in traced(run)["calls"]] == [("0", "1"), ("2", "1")]
    run.advance(run.now + 0.0001)
    assert traced(run)["calls"] == []
    start = played({**LINE, "events": [{**LINE["events"][0], "t": 0}]}, 0.0)
    assert [call["node"] for call in traced(start)["calls"]] == ["2"]


def test_step_traces_do_not_reveal_a_hidden_fault():
    plant = {"t": 9, "do": "plant", "fault": "silent-node", "where": ["2"]}
    run = played({**LINE, "events": [*LINE["events"], plant]}, 9.0)
    answers = [traced(run)]
    while run.now < 10.1:
        run.step_event()
        answers.append(traced(run))
    assert answers[0]["commands"] == ["plant"]
    assert {call["node"] for answer in answers for call in answer["calls"]} == {"0", "1"}
    for call in (call for answer in answers for call in answer["calls"]):  # as without the fault
        assert call.pop("neighbours") == {"0": ["1"], "1": ["0", "2"]}[call["node"]]
    assert '"2"' not in re.sub('"(value|label)": "2"', "", json.dumps(answers))  # numbers, and no ids


def test_a_step_trace_limits_the_listed_calls_and_changes_and_refuses_an_overlong_replay(monkeypatch):
    everybody = [{"t": 1, "do": "subscribe", "node": str(v), "channel": "c"} for v in range(70)]
    run = played({**LINE, "topology": {"kind": "line", "n": 70}, "events": everybody}, 1.0)
    answer = traced(run)
    assert (len(answer["calls"]), answer["more_calls"], answer["commands"]) == (64, 6, ["subscribe"])
    monkeypatch.setattr(steps, "MOST_LISTED", 1)
    run = played(LINE, 10.001)
    (relay,) = traced(run)["calls"]
    assert (changes(relay), relay["more_changes"]) == (REMEMBERED[:1], 2)
    monkeypatch.setattr(steps, "MOST_EVENTS", 10)
    with pytest.raises(ScenarioError, match="replayed for too long"):
        traced(run)


@pytest.mark.slow
def test_a_plug_in_is_traced_with_its_loaded_source_even_if_the_file_changes(own_registry, tmp_path):
    file = written(tmp_path)
    (spec,) = register(file)
    text = file.read_text("utf-8")
    file.write_text("secret = 1\n", "utf-8")
    assert next(iter(Files(spec).texts.items())) == ("mine.py", text)
    run = played(GRID, 0.9999)
    while "deliver" not in json.dumps((call := next_call(run))["outputs"]):
        assert run.now < 2
    assert call["node"] == "8"
    assert text.split("\n")[call["outputs"][0]["place"]["line"] - 1].strip() == DELIVER
    hidden = trace_step(lambda _: Run(run.scenario), Step.latest(run), Files(spec, plugin=False))
    assert hidden["calls"][0]["changes"] == call["changes"]
    assert "mine.py" not in json.dumps(hidden)


def test_single_stepping_a_protocol_without_timers_advances_to_the_next_command(own_registry, tmp_path):
    register(written(tmp_path))
    run = played({**GRID, "events": [{**GRID["events"][2], "t": 100}], "duration_s": 200}, 0.0)
    assert (run.step_event(), run.now, run.events) == (True, 60.0, 0)
    assert (next_call(run)["cause"], run.now) == ("command", 100.0)
    run.advance(101.0)
    assert not run.step_event()


def test_a_step_trace_marks_all_lines_of_an_executed_multi_line_statement():
    text = "def f():\n    if (\n        a\n    ):\n        g(\n            1,\n        )\n    h()\n"
    assert whole_statements(text, [3]) == [2, 3, 4]
    assert whole_statements(text, [5, 8]) == [5, 6, 7, 8]


def test_a_step_trace_detects_changes_in_the_sparsely_stored_rows_of_a_dense_network():
    sim = played(examples.scenario("psvr-fig5"), 0.0).simulation.sim
    key, field = next((key, f) for key, f in storage.columns(sim.spec) if f.axes == ("slot", "near"))
    rows = getattr(getattr(sim.st, key), field.name)[0] = LongRows([70, 70], 0)
    rows[0][1] = 4
    rows.add(0, 70, 0)
    state = NodeState(sim, 0)
    rows[0][69], rows[2][3], rows[1][1] = 5, 0, 6
    assert [change[2:] for change in state.changes()] == [((0, 69), 0, 5), ((1, 1), 4, 6)]


# --- every protocol


def entries(run):
    """The whole state by (name, node, further indices), from a snapshot's columns. An index is no part of the state."""

    def flat(value, path):
        """Yield (path of indices, value) for each number in a nested list."""
        if isinstance(value, list):
            for k, x in enumerate(value):
                yield from flat(x, (*path, k))
        else:
            yield path, value

    sim = run.simulation.sim
    derived = {
        f"{key}.{field.name}" for key, field in storage.columns(sim.spec) if isinstance(field.kind, Derived)
    }
    return {
        path: x
        for name, column in storage.save(sim.spec, sim.st).items()
        if name not in derived
        for path, x in flat(column, (name,))
    }


def step_with_its_lines(run):
    """Simulate one step under `sys.settrace`, and return the (file, line) pairs that ran in protocols and layers."""
    ran = set()

    def note(frame, event, arg):
        file = Path(frame.f_code.co_filename)
        if file.parent.name not in ("layers", "protocols"):
            return None
        if event == "line":
            ran.add((file.relative_to(ROOT).as_posix(), frame.f_lineno))
        return note

    sim = run.simulation.sim
    sim.fused = dict.fromkeys(sim.fused)
    step = sim.step

    def watched():
        before = sys.gettrace()
        sys.settrace(note)
        try:
            return step()
        finally:
            sys.settrace(before)

    sim.step = watched
    run.step_event()
    del sim.step
    return ran


# With PSVR on a shared medium, these have tables, routed messages, a class, and no publications.
USUAL = ("hash", "managed-flooding", "token-ring")
RADIOS = [
    *(long_unless(name in USUAL, name, {"kind": "ideal"}) for name in BUILT_IN),
    ("psvr", {"kind": "log-distance"}),
]


def on_a_square(name, radio):
    """Return a scenario in which the protocol has events to trace at 0 s, 20 s and 40 s."""
    document = {**LINE, "topology": SQUARE, "protocol": {"name": name}}
    document |= {"radio": radio, "link_selection": "off", "events": [], "duration_s": 60}
    if "publish" in BUILT_IN[name].services:
        document["events"] = [
            {"t": 20, "do": "subscribe", "node": "3", "channel": "news"},
            {"t": 40, "do": "publish", "node": "0", "channel": "news"},
        ]
    if name == "managed-flooding":  # without hellos, one publication has too few events
        document["events"].append({"t": 40.1, "do": "publish", "node": "3", "channel": "news"})
    return document


@pytest.mark.slow
@pytest.mark.parametrize(("name", "radio"), RADIOS, ids=lambda x: x if isinstance(x, str) else x["kind"])
def test_step_traces_match_the_lines_changes_and_messages_of_the_real_run(name, radio):
    spec, document = BUILT_IN[name], on_a_square(name, radio)
    run, counted = played(document, 0.0), Counter()
    run.watch("all")
    ids, files = run.network.ids, Files(spec)
    assert next(iter(files.texts)) == f"engine/protocols/{name.replace('-', '_')}.py"
    assert all(text == (ROOT / file).read_text("utf-8") for file, text in files.texts.items())
    for t in (0.0, 19.99999, 39.99999):
        run.advance(t)
        saved = run.kept()
        for _ in range(16):
            before, commands, events = entries(run), len(run.applied), run.events
            run.drain()
            ran = step_with_its_lines(run)
            if (run.events, len(run.applied)) == (
                events,
                commands,
            ):  # without periodic timers, events run out
                break
            calls = traced(run, saved)["calls"]
            told = {(found["file"], k) for call in calls for found in call["lines"] for k in found["lines"]}
            assert ran <= told
            if len(run.applied) > commands:  # the engine writes inputs for a command
                continue
            assert told == {(file, k) for file, at in ran for k in whole_statements(files.texts[file], [at])}
            sent = [spec.messages[record[6]].name for record in run.drain() if record[0] == SEND]
            local = ("after", "timer", "deliver")
            outputs = [x for call in calls for x in call["outputs"] if x["how"] not in local]
            assert [x["message"]["name"] for x in outputs] == sent
            counted.update(changes=sum(len(changes(call)) for call in calls), calls=len(calls))
            if not spec.nodes.declares_state:  # the attributes of a class are no tables of numbers
                continue
            differences = {
                path: pytest.approx((before[path], x), abs=1e-9)
                for path, x in entries(run).items()
                if x != before[path]
            }
            listed = {
                (variable[3:].partition("[")[0], ids.index(call["node"]), *indices(variable)): (
                    float(old.split()[0]),
                    float(new.split()[0]),
                )
                for call in calls
                for variable, old, new in changes(call)
            }
            assert listed == {path: differences[path] for path in listed}
            assert len(listed) + sum(call["more_changes"] for call in calls) == len(differences)
    assert counted["changes"] > 0
    assert counted["calls"] >= 16
    run.advance(45.0)
    assert run.digest == played(document, 45.0).digest
    assert_hops_name_their_sends(run, saved)


def assert_hops_name_their_sends(run, saved):
    """Assert that each hop of each publication points to a line that sends a message."""
    for publication in run.publications:
        for hop in as_json_data(
            why(lambda _: Run(run.scenario, judged=False, saved=saved), publication, run.now)
        )["hops"]:
            if hop["rule"] is None:
                assert run.protocol.has_far_messages, "only routing sends without a rule"
            else:
                line = line_at(hop["rule"]["file"], hop["rule"]["line"])
                assert re.search(r"(net\.(broadcast|unicast|send)|self\.all\.\w+)\(", line)


def indices(variable):
    """Return the numeric indices in a variable name such as `st.flood.seen[v][0]`."""
    return map(int, re.findall(r"\[(\d+)\]", variable))


@pytest.mark.slow
def test_a_traced_node_number_is_shown_without_its_name_if_the_name_equals_the_number():
    run = played({**LINE, "protocol": {"name": "single-tree"}}, 5.0)
    fields = [f for _ in range(30) for out in next_call(run)["outputs"] for f in out["message"]["fields"]]
    roots = {f["value"] for f in fields if f["name"] == "root"}
    assert roots
    assert roots <= {"0", "1", "2"}
