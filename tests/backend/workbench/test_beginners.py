"""Tests the editor's help for beginners: node names in output, advice on misuse, and stopping message storms early."""

import re
from itertools import count

import pytest

from backend.workbench.answers import Code
from backend.workbench.edited import Edited
from engine import registry
from engine.check.verdict import verdict
from engine.core.errors import PluginError
from engine.plugins import load
from engine.plugins.editor_advice import IN_EDITOR
from engine.plugins.starting_point import copy_of
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.lessons.test_exercises import declared
from tests.engine.plugins.support import DELIVER, GRID, SOURCE
from tests.engine.support import long_unless

LINE = {
    **GRID,
    "topology": {"kind": "explicit", "nodes": [{"id": x} for x in "abc"], "links": [["a", "b"], ["b", "c"]]},
    "events": [
        {"t": 0, "do": "subscribe", "node": "b", "channel": "x"},
        {"t": 1, "do": "publish", "node": "c", "channel": "x"},
    ],
}
WITH_HOOD = SOURCE.replace("import (NONE,", "import (NEIGHBOURHOOD, NodeId, slots, NONE,").replace(
    "(SUBSCRIPTIONS, FLOOD)", "(SUBSCRIPTIONS, FLOOD, NEIGHBOURHOOD)"
)


def output(sandbox, text, scenario=LINE):
    """Load the code, simulate the scenario if loading worked, and return the error and the printed lines."""
    loaded = sandbox.load(text)
    if loaded["mistake"]:
        return loaded
    sandbox.play(scenario)
    return sandbox.ask("GET", "workbench/output")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("code", "printed"),
    [
        ("print(v, j)", "b c (slot 1)"),
        ("print(f'{v} from {net.sender(v, j):>2}', str(v), '%s' % v, [v, (v,)])", "b from  c b b [b, (b,)]"),
        ("print(int(v), v + 1, f'{v:02d}', k, st.flood.seen[v][k], v == 1)", "1 2 01 1 1 True"),
        ("w = net.sender(v, j); print(w, net.sender(v, NONE))", "c NONE"),
        ("w = v; w = 2; print(w)", "2"),
        ("print([i for i in slots(st, v)], st.hood.peer[v], st.hood.peer[v][j])", "[a (slot 0), c (slot 1)] [a, c] c"),
        ("print(m, m.source, m.publication)", "Pub(channel=0, publication=1, source=c) c 1"),
    ],
)  # fmt: skip
def test_print_in_edited_protocol_code_shows_node_names_instead_of_indices(sandbox, code, printed):
    text = WITH_HOOD.replace(DELIVER, code).replace(
        "(m.channel, m.publication))", "(m.channel, m.publication, v))"
    )
    text = text.replace("publication: int", "publication: int\n    source: Annotated[int, NodeId()]")
    found = output(sandbox, text)
    assert (found["mistake"], {line["text"] for line in found["printed"]}) == (None, {printed})


def digest(text, engine="interpreted"):
    (spec,) = registry.add(load.from_source("mine.py", text, registry.BUILT_IN.values()))
    run = Run(load_scenario(GRID), engine=engine)
    run.advance(3)
    del registry.PROTOCOLS[spec.name]
    return run.digest


def test_a_print_call_in_protocol_code_does_not_change_the_runs_digest(own_registry, capsys):
    assert digest(SOURCE.replace(DELIVER, f"print(v, j, m); {DELIVER}")) == digest(SOURCE)
    assert capsys.readouterr().out == "8 5 (slot 0) Pub(channel=0, publication=1)\n"


@pytest.mark.parametrize("engine", ["interpreted", long_unless(False, "compiled")])
def test_net_sender_returns_the_node_that_sent_the_received_message(own_registry, engine):
    """Both versions deliver under the number of the sender, which one of them reads from the message."""
    text = SOURCE.replace("publication: int", "publication: int\n    last: int")
    text = text.replace("(m.channel, m.publication))", "(m.channel, m.publication, NONE))")
    text = text.replace("net.broadcast(v, m)", "net.broadcast(v, Pub(m.channel, m.publication, v))")
    text = text.replace("    k = m.pub", "    net.deliver(v, 0, 100 + WHO)\n    k = m.pub")
    asked = text.replace("WHO", "net.sender(v, j) + net.sender(v, 4) + 1")
    assert digest(asked, engine) == digest(text.replace("WHO", "m.last"))


def test_a_runtime_error_in_edited_code_names_the_node_at_which_it_occurred(sandbox):
    mistake = output(sandbox, SOURCE.replace(DELIVER, "1 / 0"))["mistake"]
    assert mistake["message"] == "this divides by 0 (at node b)"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wrong", "message"),
    [
        ("m.chanel", "m has no chanel"),
        ("st.flod.seen[v]", "st has no flod"),
        ("st.flood.sen", "st.flood has no sen"),
    ],
)
def test_a_misspelt_name_in_a_broadcast_handler_is_reported_with_line_and_node(sandbox, wrong, message):
    """The first rule that runs here is the fused rule for a broadcast."""
    text = SOURCE.replace(
        "on_pub(st, net, v, NONE, Pub(m.channel, m.publication))", "net.broadcast(v, Pub(0, 1))"
    )
    mistake = output(sandbox, text.replace(DELIVER, wrong))["mistake"]
    assert (mistake["line"], mistake["message"]) == (30, f"{message} (at node b)")


BARE = """from ringcast.declare import SUBSCRIPTIONS, Layer, NamedTuple, ProtocolSpec, Publish
{top}
def on_publish(st, net, v, j, m):
    {rule}
FLOOD = Layer("flood", on={{Publish: on_publish}}{state})
PROTOCOL = ProtocolSpec("my-flood", layers=(SUBSCRIPTIONS, FLOOD))
"""
IN_CLASS, STATE = "class Memory(NamedTuple):\n    ", ", state=Memory"
ADD, PUT, APPEND = "st.flood.seen[v].add(1)", "st.flood.seen[v] = 1", "st.flood.seen[v].append(1)"
CONTAINERS = [
    ("dict", IN_CLASS + "seen = {}", PUT, STATE),
    ("set", IN_CLASS + "seen = set()", "st.flood.seen.add(1)", STATE),
    ("list", IN_CLASS + "seen = []", "1 in st.flood.seen", STATE),
    ("dict", IN_CLASS + "seen: dict = {}", PUT, STATE),
    ("dict", IN_CLASS + "seen: dict[int, list[int]]", PUT, STATE),
    ("set", IN_CLASS + "seen: set[int]", ADD, STATE),
    ("set", IN_CLASS + "seen: list[set]", ADD, STATE),
    ("list", IN_CLASS + "seen: list", APPEND, STATE),
    ("list", IN_CLASS + "seen: list[int]", APPEND, STATE),
    ("list", IN_CLASS + "seen: list[int]", "1 in st.flood.seen[v]", STATE),
    ("set", IN_CLASS + "seen: list[int]", ADD, STATE),
    ("dict", "", PUT, ", state={}"),
    ("set", "", ADD, ", state=set"),
    ("set", "", ADD, ""),
    ("dict", "", "st.flood.seen = {}", ""),
    ("set", "", "st.seen = set()", ""),
    ("set", "", "st.seen[v].add(1)", ""),
    ("dict", "", "st.seen = {}", ""),
    ("list", IN_CLASS + "other: list[int]", "st.seen = []", STATE),
    ("list", IN_CLASS + "other: list[int]", "st.flood.seen = []", STATE),
    ("set", "seen = set()", "seen.add(1)", ""),
    ("dict", "SEEN = {}", "SEEN[v] = 1", ""),
    ("list", "seen = []\n" + IN_CLASS + "other: list[int]", "seen.append(1)", STATE),
    ("dict", "from collections import defaultdict\nseen = defaultdict(set)", "seen[v].add(1)", ""),
]


@pytest.mark.slow
@pytest.mark.parametrize(("container", "top", "rule", "state"), CONTAINERS)
def test_using_a_set_list_or_dict_as_state_gets_advice_with_a_working_example(
    sandbox, container, top, rule, state
):
    remedy = output(sandbox, BARE.format(top=top, rule=rule, state=state))["mistake"]["remedy"]
    assert remedy.startswith(f"In place of a {container},")
    imports = re.search(r"import (.*) from ringcast\.declare", remedy)[1].replace(" and", ",")
    declaration, *_, write, read = re.findall(r"`(.*?)`", remedy)
    assert declaration.startswith("class Memory") == ("`state=Memory`" in remedy) == (state != STATE)
    top = f"from ringcast.declare import {imports}\n{IN_CLASS * (state == STATE)}{declaration}"
    rule = f"x, w = 300, 1; print({read}); {write}; print({read})"
    found = output(sandbox, BARE.format(top=top, rule=rule, state=STATE))
    expected = ["0", "300"] if container == "dict" else ["False", "True"]
    assert (found["mistake"], [line["text"] for line in found["printed"]]) == (None, expected)


@pytest.mark.parametrize(
    ("rule", "advice"),
    [
        ("st.tree.parent[v]", "Use one of the declared names"),
        ("st.neighbours[v]", "Loop over the neighbours"),
    ],
)
def test_an_unknown_state_attribute_gets_no_advice_about_containers(sandbox, rule, advice):
    remedy = output(sandbox, BARE.format(top="", rule=rule, state=""))["mistake"]["remedy"]
    assert remedy.startswith(advice)


def test_a_function_that_needs_a_missing_layer_names_that_layer(sandbox):
    text = BARE.format(top="from ringcast.declare import slots", rule="slots(st, v)", state="")
    assert output(sandbox, text)["mistake"]["remedy"].startswith("Import NEIGHBOURHOOD")
    text = text.replace("import slots", "import NEIGHBOURHOOD, slots").replace(
        "FLOOD))", "NEIGHBOURHOOD, FLOOD))"
    )
    assert output(sandbox, text)["mistake"] is None


ROWS = f'from ringcast.declare import *\n{IN_CLASS}seen: Annotated[Table[int], "4"]\n    sent: Column[int]\n'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("helper", "rule", "problem"),
    [
        *(("", f"st.flood.seen[v] = {x}", "is a whole row") for x in ("NONE", "-1", "j", "v", "m.publication % 4")),
        ("", "net.unicast(v, 'b', m)", "a slot is needed"),
        ("", "print(v == 'b')", "never equals a text"),
        ("", "[st.flood.seen[c] for c in range(4)]", "must be the node v"),
        ("def f(st, net, v, k):\n    k = net.sender(v, k); w = k; return w == v", "f(st, net, v, j)", None),
        ("def f(st, x, v):\n    x = v; y = x; st.flood.sent[y] = 1", "f(st, m.channel, v)", None),
    ],
)  # fmt: skip
def test_only_unambiguous_misuse_of_table_rows_and_neighbour_slots_is_refused(sandbox, helper, rule, problem):
    mistake = output(sandbox, BARE.format(top=ROWS + helper, rule=rule, state=STATE))["mistake"]
    assert problem in mistake["message"] if problem else mistake is None


def test_advice_on_container_state_uses_the_layer_name_of_the_failing_rule(sandbox):
    text = BARE.format(top="from ringcast.declare import NEIGHBOURHOOD", rule="st.seen = set()", state="")
    text = text.replace("FLOOD))", "FLOOD, NEIGHBOURHOOD))")
    assert "`st.flood.seen[v][x % 256] = x`" in output(sandbox, text)["mistake"]["remedy"]


NO_STOP = SOURCE.replace("if st.flood.seen[v][k] != m.publication", "if True")
STORMS = {
    "identical copies": NO_STOP,
    "copies that differ": NO_STOP.replace("publication: int", "publication: int\n    tag: int = 0").replace(
        "net.broadcast(v, m)", "net.broadcast(v, m._replace(tag=int(1e9 * net.uniform(v))))"
    ),
    "no publication": NO_STOP.replace("net.broadcast(v, m)", "net.broadcast(v, Pub(0, 0))"),
}


def run_in_editor(sandbox, text, **changes):
    name = sandbox.load(text)["protocol"]["name"]
    return Run(load_scenario({**GRID, "protocol": {"name": name}, **changes}), trace="none", drawn=False)


@pytest.mark.slow
@pytest.mark.parametrize(("side", "order"), [(3, "fifo"), long_unless(False, 30, "fifo"), (3, "random")])
@pytest.mark.parametrize(("storm", "most"), [*zip(STORMS, (3_000, 80_000, 80_000), strict=True)])
def test_a_message_storm_is_stopped_while_it_is_small(sandbox, storm, most, side, order):
    topology, radio = {"kind": "grid", "rows": side, "cols": side}, {"kind": "ideal", "order": order}
    run = run_in_editor(sandbox, STORMS[storm], topology=topology, radio=radio)
    with pytest.raises(PluginError, match=r"message storm.*\(at node \d+\).*Press Check"):
        run.advance(3)
    assert sum(run.simulation.sim.messages_by) < most


def test_the_no_error_expectation_and_the_editor_detect_a_message_storm_at_the_same_time_and_node(sandbox):
    run = run_in_editor(sandbox, NO_STOP, expect={"what": "no-error", "by_s": 3})
    found = verdict(run.scenario)
    run.advance(found.t)
    with pytest.raises(PluginError, match=rf"message storm.*\(at node {found.node}\)"):
        run.advance(found.t + 0.002)
    assert (found.fails, found.should) == (True, "The messages should die down.")


@pytest.mark.slow
def test_a_message_storm_is_stopped_at_the_same_event_however_the_run_is_split_into_slices(sandbox):
    text = NO_STOP.replace(DELIVER, f"{DELIVER}; print(v)")
    shown = set()
    for budget in (None, 1, 50, 700):
        run = run_in_editor(sandbox, text)
        with pytest.raises(PluginError, match="message storm"):
            any(run.advance(3, budget) for _ in count())
        (p,) = run.publications
        assert len(p.delivered) + p.duplicates == len(sandbox.ask("GET", "workbench/output")["printed"]) > 20
        assert p.messages == sum(run.simulation.sim.messages_by)
        shown.add((run.now, run.events, p.duplicates, p.messages))
    assert len(shown) == 1
    before = run_in_editor(sandbox, text)
    while before.events < run.events - 1:
        before.step_event()
    assert before.now == run.now
    with pytest.raises(PluginError, match="message storm"):
        before.advance(before.now, 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        NO_STOP,
        SOURCE.replace("net.broadcast(v, m)", "net.broadcast(v, m); 1 // (v - 3)"),
        SOURCE.replace("net.broadcast(v, m)", "1 / 0"),
    ],
    ids=["storm", "second receiver of a broadcast", "publisher"],
)
def test_the_debugger_shows_the_handler_call_that_raised_the_error_in_a_failed_run(sandbox, text):
    sandbox.load(text)
    session = sandbox.play(GRID)
    mistake = sandbox.ask("GET", "workbench/output")["mistake"]
    (call,) = sandbox.ask("GET", f"sessions/{session}/step")["calls"]
    assert f"(at node {call['node']})" in mistake["message"]
    assert mistake["line"] in call["lines"][0]["lines"]
    assert call["tables"]
    assert sandbox.ask("GET", "workbench/output")["mistake"] == mistake


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        NO_STOP,
        SOURCE.replace(DELIVER, "1 / 0"),
        SOURCE.replace("net.broadcast(v, m)", "net.broadcast(v, m); 1 / 0"),
    ],
    ids=["storm", "error at the subscriber", "error at the publisher"],
)
def test_the_route_of_a_publication_is_shown_up_to_the_error(sandbox, text):
    sandbox.load(text)
    id = sandbox.play(GRID)
    answer = sandbox.ask("GET", f"sessions/{id}/publications/1/why")
    assert answer["hops"][0]["sender"] == "0"
    (row,) = answer["rows"]
    if text is NO_STOP:  # the subscriber is in the opposite corner of a grid of 3 by 3
        assert (row["node"], row["state"], len(row["way"])) == ("8", "arrived", 4)
    else:
        assert row["state"] != "arrived"


@pytest.mark.slow
def test_heavy_traffic_of_correct_code_is_not_reported_as_a_message_storm(sandbox):
    events = [{"t": 1, "do": "publish", "node": "0", "channel": "a"}] * 200
    run = run_in_editor(sandbox, SOURCE, topology={"kind": "grid", "rows": 12, "cols": 12}, events=events)
    run.advance(3)
    assert sum(run.simulation.sim.messages_by) == 200 * 144


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        long_unless(name == "flooding", name)
        for name, spec in registry.BUILT_IN.items()
        if "publish" in spec.services
    ],
)
def test_no_built_in_protocol_is_reported_as_a_message_storm(sandbox, name):
    workload = {
        "publishers": 3,
        "subscribers": 80,
        "publications": "periodic",
        "rate_per_s": 2,
        "start_s": 28,
    }
    topology = {"kind": "geometric", "n": 100, "mean_degree": 7}
    text = copy_of(registry.BUILT_IN[name]).text
    run = run_in_editor(sandbox, text, topology=topology, workload=workload, events=[], duration_s=30)
    assert run.advance(30)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("class Flood", "import helper\nclass Flood"),
        ("class Flood", "raise SystemExit\nclass Flood"),
        ("net.broadcast(v, m)", "net.unicast(v, 7, m)"),
        ("net.broadcast(v, m)", "while True: net.broadcast(v, m)"),
        ("state=Flood", "state=Flood, messages=(), gate=[1]"),
    ],
)
def test_advice_in_the_editor_mentions_no_shell_command_or_file(sandbox, right, wrong):
    remedy = output(sandbox, SOURCE.replace(right, wrong))["mistake"]["remedy"]
    assert any(own in remedy for own in IN_EDITOR.values())
    assert not re.search(r"ringcast \w|docs/|__main__|install that", remedy)


def test_many_messages_that_differ_only_in_a_list_field_are_not_mistaken_for_a_message_storm(sandbox):
    """As with source routing, where each subscriber gets a copy with its own route."""
    text = SOURCE.replace("import (NONE,", "import (Ints, NONE,").replace(
        "publication: int", "publication: int\n    size: int\n    route: Ints"
    )
    send = "for w in range(150): net.unicast(v, 0, Pub(m.channel, m.publication, 1, (w,)))"
    text = text.replace("on_pub(st, net, v, NONE, Pub(m.channel, m.publication))", send)
    run = run_in_editor(sandbox, text.replace("net.broadcast(v, m)", "pass"))
    run.advance(3)
    assert run.simulation.sim.messages_by[0] == 150


@pytest.mark.slow
@pytest.mark.parametrize(
    ("helpers", "call", "first"),
    [
        ("def f(st, v, n):\n    return st.flood.seen[n % 4]", "f(st, v, m.publication)", "n % 4"),
        ("def f(st, back):\n    return st.flood.seen[back]", "f(st, j); f(st, back=NONE)", "back"),
        ("def f(st, v):\n    return [st.flood.seen[k] for k in slots(st, v)]", "f(st, v)", "k"),
        ("def f(st, v):\n    for c in range(4):\n        st.flood.seen[c]", "f(st, v)", "c"),
        ("def g(st, x):\n    st.flood.seen[x]\ndef f(st, c):\n    g(st, c)", "f(st, m.channel)", "x"),
        ("def f(st, j):\n    return st.flood.seen[j][0]", "f(st, v)", None),
        ("def f(st, x):\n    return st.flood.seen[x][0]", "f(st, v); f(st, j)", None),
        ("def f(st, x):\n    x = 0\n    return st.flood.seen[x][0]", "f(st, j)", None),
        ("def judge(st, truth):\n    for w in range(len(truth)):\n        st.flood.seen[w]", "pass", None),
    ],
)
def test_a_helper_function_that_indexes_state_without_the_node_index_is_reported_at_load(
    sandbox, helpers, call, first
):
    mistake = sandbox.load(BARE.format(top=f"{ROW}\n{helpers}", rule=call, state=STATE))["mistake"]
    expected = first and f"the first index of st.flood.seen must be the node v, but is {first}"
    assert (mistake and mistake["message"]) == expected


def test_a_table_row_of_neighbour_slots_may_be_assigned_to_another_row(sandbox):
    top = f'from ringcast.declare import Slot\n{ROW}\n    back: Annotated[Table[int], "4", Slot()]'
    text = BARE.format(top=top, rule="st.flood.seen[v] = st.flood.back[v]", state=STATE)
    assert sandbox.load(text)["mistake"] is None


OWN_PART = "Each node has its own part of the state. Write"
ROW = (
    "from ringcast.declare import Annotated, Int, NodeId, Table\n"
    f'{IN_CLASS}seen: Annotated[Table[int], "4"]\n    to: Annotated[Table[int], "4", NodeId()]'
    '\n    via: Annotated[Table[int], "4", Int("a slot", 0, "node")]'
)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "advice"),
    [
        (APPEND, "In place of a list,"),
        ("row = st.flood.seen[v]; row.extend([1])", "In place of a list,"),
        ("mine = st.flood; mine.seen[v].insert(0, 1)", "In place of a list,"),
        ("st.flood.seen[v] += [1]", "In place of a list,"),
        ("st.flood.seen[v] = {1}", "In place of a set,"),
        ("st.flood.seen[v] = set(st.flood.seen[v]) | {1}", "In place of a set,"),
        ("new = {1: 2}; st.flood.seen[v] = new", "In place of a dict,"),
        ("net.unicast(v, net.sender(v, 0), m)", "net.unicast takes a slot, not a node."),
        ("w = net.sender(v, 0); net.unicast(v, w, m)", "net.unicast takes a slot, not a node."),
        ("net.unicast(v, st.flood.to[v][0], m)", "net.unicast takes a slot, not a node."),
        ("net.unicast(v, v, m)", "net.unicast takes a slot, not a node."),
        ("j != net.sender(v, j)", "Compare a slot with a slot"),
        ("v == j", "Compare a slot with a slot"),
        ("w = net.sender(v, j); [k for k in slots(st, v) if w != k]", "Compare a slot with a slot"),
        ("[k for k in range(st.hood.degree[v]) if k not in (j, v)]", "Compare a slot with a slot"),
        ("[w for w in st.hood.peer[v] if w != j]", "Compare a slot with a slot"),
        ("j in st.flood.to[v]", "Compare a slot with a slot"),
        ("st.flood.seen[m.publication] = 1", f"{OWN_PART} st.flood.seen[v][m.publication]"),
        ("k = m.publication % 4; st.flood.seen[k] == 1", f"{OWN_PART} st.flood.seen[v][k]"),
        ("n = m.publication; st.flood.seen[n % 4] = n", f"{OWN_PART} st.flood.seen[v][n % 4]"),
        ("seen = st.flood.seen; seen[m.channel] += 1", f"{OWN_PART} seen[v][m.channel]"),
        ("st.flood.seen[j] = 1", f"{OWN_PART} st.flood.seen[v][j]"),
        ("st.subscriptions.wants[m.channel]", f"{OWN_PART} st.subscriptions.wants[v]"),
        ("net.send(v, j, m)", "To send to the neighbour in slot j, write net.unicast(v, j, m)."),
        ("net.unicast(0, m)", "Write net.unicast(v, k, m), where v is this node"),
        ("k = 1; net.unicast(k, 7, m)", "Write net.unicast(v, k, m): first the node v"),
        ("net.send(m)", "To send to the neighbour in slot j, write net.unicast(v, j, m)."),
        ("net.forward(v, j, m)", "To send to the neighbour in slot j, write net.unicast(v, j, m)."),
        (
            "net.broadcast(v, j, m)",
            "Write net.broadcast(v, m) to reach all neighbours. To send to the neighbour",
        ),
    ],
)
def test_valid_python_that_misuses_node_state_or_the_net_api_gets_advice_in_the_editor(sandbox, rule, advice):
    mistake = output(sandbox, BARE.format(top=ROW, rule=rule, state=STATE))["mistake"]
    assert (mistake["line"], mistake["remedy"][: len(advice)]) == (8, advice)


@pytest.mark.slow
@pytest.mark.parametrize(
    "rule",
    [
        "row = st.flood.seen[v]; row.append(1); row.pop(0)",
        "row = st.flood.seen[v]; row.append(1); st.flood.seen[v] = row[1:]",
        "row = st.flood.seen[v]; row.insert(0, 1); row[4:] = []",
        "st.flood.seen[v].append(1); trim(st.flood.seen[v])\ndef trim(row):\n    del row[0]",
        "net.unicast(v, st.flood.via[v][0], m)",
        "copy = st.flood.seen[v][:]; copy.append(1)",
        "st.flood.seen[v][0] = len({1, 2})",
        "w = net.sender(v, 0); w = 0; net.unicast(v, w, m)",
        "[k for k in slots(st, v) if k != j and net.sender(v, k) != net.sender(v, j) != v]",
        "j = net.sender(v, j); j == v",
        "st.flood.via[v][0] == j",
        "row = st.flood.seen[v]; row[m.publication % 4] = st.flood.seen[v][j]",
        "me = v; st.flood.seen[me][m.channel] = 1",
        "pass\ndef is_self(st, v, j):\n    return j == v",
    ],
)
def test_correct_protocol_code_that_resembles_a_common_error_loads_without_a_complaint(sandbox, rule):
    assert sandbox.load(BARE.format(top=ROW, rule=rule, state=STATE))["mistake"] is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "detail"),
    [
        ("net.send(v, j, m)", "TypeError: net.send() takes 2 positional arguments but 3 were given"),
        ("net.unicast(v, m)", "TypeError: net.unicast() missing 1 required positional argument"),
        ("net.tell(v, m)", "AttributeError: net has no attribute 'tell'"),
    ],
)
def test_an_error_about_the_net_object_calls_it_net_instead_of_its_internal_class_name(sandbox, rule, detail):
    assert output(sandbox, BARE.format(top=ROW, rule=rule, state=STATE))["mistake"]["detail"].startswith(
        detail
    )


@pytest.mark.parametrize(
    "helper",
    [
        "def others(st, net, skip, v):\n    return [k for k in range(st.hood.degree[v]) if k != skip]\n",
        "def is_own(st, v, j):\n    other = j\n    return other == v\n",
    ],
)
def test_a_comparison_in_a_helper_function_is_not_misreported_as_mixing_neighbour_slots_and_nodes(
    sandbox, helper
):
    text = declared("write-flooding").code["solution"].text
    assert sandbox.load(f"{text}\n\n{helper}")["mistake"] is None


def test_comparing_the_sender_with_a_neighbour_slot_is_an_error(sandbox):
    text = declared("write-flooding").code["solution"].text
    mistake = sandbox.load(text.replace("k != j", "k != net.sender(v, j)"))["mistake"]
    assert mistake["message"] == "k is a slot, but it is compared with the node net.sender(v, j)"


def test_passing_a_node_to_unicast_instead_of_a_slot_is_an_error(sandbox):
    text = declared("write-flooding").code["solution"].text
    mistake = sandbox.load(text.replace("unicast(v, k, m)", "unicast(v, st.hood.peer[v][k], m)"))["mistake"]
    assert mistake["message"].startswith("st.hood.peer[v][k] is a node")


@pytest.mark.parametrize(
    ("message", "is_name"),
    [
        ("seen is a class attribute", True),
        ("self.seen does not exist", True),
        ("on_publish takes too few arguments", True),
        ("any wording gets a capital", False),
        ("class attributes are shared", False),
        ("this word is only in a comment", False),
        ("the word is only in a docstring", False),
    ],
)
def test_an_error_says_whether_it_begins_with_a_name_from_the_code(message, is_name):
    edited = Edited(Code(file="mine.py", text='class A:\n    """the\n    text"""\n    seen = 1  # this\n'))
    edited.forget()
    assert edited.explained(PluginError("mine.py", 4, message, "Fix it")).begins_with_name == is_name
