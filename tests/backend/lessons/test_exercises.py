"""Tests the grading of the four exercises with right and wrong answers in the declared style."""

import ast
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from backend import lessons
from backend.lessons.exercise_file import ExerciseFile
from engine import registry
from engine.check.long_routes import long_routes
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.stated_limits import Limits
from engine.core.promises import Promise
from engine.plugins import load
from ringcast import declare
from ringcast.cli.checking_process import chosen
from tests.engine.run.intervals.test_intervals import READY_S, amber, random_network, scenario_of, watched
from tests.engine.support import long_unless, publish

FLOOD, ONCE, RULE, LEASES = NAMES = ["write-flooding", "stop-duplicates", "mend-the-rule", "add-leases"]
DECLARED = Path(__file__).with_name("declared")
NOTE = "st.flood.notes[v][m.publication % 256]"
AT = "st.flood.at[v][m.publication % 256]"
COUNT_DOWN = "            if st.routes.behind[v][c][j] > 0:\n                st.routes.behind[v][c][j] -= 1\n"
LAST = "PROTOCOL = "
SKIP = "not (cur in (ep, p) or in_open(p, cur, ep, length))"
RENEW = "            if is_tree(st, v, j) and is_wanted(st, v, c, j):\n                net.unicast(v, j, Sub(c))\n"
ANNOUNCE = '    """Runs at each node about every 2 s."""\n'
RENAMED = (
    "    publication: int", "    number: int", "m.publication, m.hops", "m.number, m.hops",
    "deliver(v, m.channel, m.publication)", "deliver(v, m.channel, m.number)",
)  # fmt: skip
RELABELLED = (
    "ROUTES = Layer(", "from ringcast.declare import Message\nROUTES = Layer(",
    "    state=Routes,",
    '    state=Routes, messages=(Message(Pub, "P", "local", "p"), Message(Sub, "S", "local", "s")),',
)  # fmt: skip
# A periodic message that has a bit for each wanted channel.
BITS = (
    RENEW, "            pass\n", "    channel: int\n\n\nclass Pub", "    wanted: int\n\n\nclass Pub",
    ANNOUNCE,
    "    for j in slots(st, v):\n        if is_tree(st, v, j):\n"
    "            net.unicast(v, j, Sub(sum(is_wanted(st, v, c, j) << c for c in range(st.env.channels))))\n",
    "    st.routes.behind[v][m.channel][j] = 3",
    "    for c in range(st.env.channels):\n        st.routes.behind[v][c][j] = 3 * (m.wanted >> c & 1)",
)  # fmt: skip

pytestmark = pytest.mark.usefixtures("own_registry")


@cache
def declared(name):
    """The exercise with code in the declared style. Drafts of the flooding exercises began with the code in DECLARED."""
    earlier = next(DECLARED.glob(f"*{name}.md"), None)
    return ExerciseFile(earlier.name, earlier.read_bytes()) if earlier else lessons.exercise(name)


def code(name, part, *edits):
    """Return the exercise's starting code or solution, with `edits` as alternating old and new texts."""
    return edited(declared(name).code[part].text, *edits)


def edited(text, *edits):
    """Return the text with replacements applied; `edits` alternates between old and new strings."""
    for old, new in zip(edits[::2], edits[1::2], strict=True):
        assert old in text
        text = text.replace(old, new)
    return text


def registered(text):
    """Register an answer as a plug-in, and return the name of its protocol."""
    return registry.add(load.load_answer("answer.py", text, registry.BUILT_IN.values()))[-1].name


def judged(name, text, **changes):
    """Check an answer against the exercise's task with these changes, and return the report."""
    return finished(check(registered(text), replace(lessons.exercise(name).task, **changes)))


@cache
def usual_form(name):
    """The exercise as most tests grade it. The leases get only four random cases, because each case takes long."""
    (file,) = lessons.FOLDER.glob(f"exercises/*{name}.md")
    text = file.read_text("utf-8")
    exercise = ExerciseFile(file.name, text.replace("Cases: 40", "Cases: 4") if name == LEASES else text)
    assert exercise.task.cases == (4 if name == LEASES else lessons.exercise(name).task.cases)
    return exercise


@cache
def graded(name, text):
    """The report that `ringcast check --exercise` gives for an answer. Several tests examine the same reports."""
    with TemporaryDirectory() as folder:
        (file := Path(folder, "answer.py")).write_text(text, "utf-8")
        return finished(check(chosen(None, [file]), usual_form(name).task))


def graded_in_full(name, text):
    """Return the report on an answer with all random cases, also for the exercise on leases."""
    return judged(name, text) if name == LEASES else graded(name, text)


def test_the_four_exercises_are_listed_in_order():
    assert [exercise.name for exercise in lessons.exercise_titles()] == NAMES


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "kind", "promise"),
    [
        (FLOOD, "missed", "quiet"),
        (ONCE, "storm of messages", "quiet"),
        (RULE, "twice", "quiet"),
        (LEASES, "missed", "corruption"),
    ],
)
def test_the_starting_code_of_an_exercise_fails_on_a_small_network(name, kind, promise):
    report = graded_in_full(name, code(name, "start"))
    assert (report.outcome, report.failure.kind) == ("failed", kind)
    assert [one.promise for one in report.promises if one.state == "failed"] == [promise]
    assert len(report.failure.scenario["topology"]["nodes"]) <= 3


@pytest.mark.slow
@pytest.mark.parametrize(("part", "is_amber"), [("start", True), ("solution", False)])
def test_the_arcs_of_an_answer_to_the_ring_exercise_show_its_errors(part, is_amber):
    graph, subscribers = random_network(5)
    events = [publish(str(v), READY_S) for v in graph]
    document = scenario_of(registered(code(RULE, part)), graph, subscribers, events, READY_S + 1)
    described = watched(document)[1].values()
    assert all(one["copies"] for one in described if subscribers - {one["node"]})
    causes = [one["copies"][x["cause"]] for one in described for x in one["ends"] if x["cause"] >= 0]
    assert (any(map(amber, described)), bool(causes)) == (is_amber, is_amber)


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_the_starting_code_fails_in_the_example_scenario_of_its_exercise(name):
    task = lessons.exercise(name).task
    checker = Checker(registered(code(name, "start")), task.promises, task.params, task.times)
    assert checker.examine(task.example)[0] is not None


@pytest.mark.long
def test_the_starting_code_of_the_lease_exercise_passes_if_no_faults_are_injected():
    assert judged(LEASES, code(LEASES, "start"), promises=(Promise.QUIET,), example=None).outcome == "passed"


@pytest.mark.slow
@pytest.mark.parametrize("name", [long_unless(name == RULE, name) for name in NAMES])
def test_the_reference_solution_of_each_exercise_passes(name):
    """The flooding exercises have classes as their solutions, which test_exercise_classes.py grades.

    test_exercise_leases.py grades the solution of the lease exercise with a longer lease, on one random case.
    """
    report, task = graded_in_full(name, code(name, "solution")), lessons.exercise(name).task
    assert report.outcome == "passed", report.sentence
    assert {goal.state for goal in report.goals} == {"passed"}
    assert {one.promise for one in report.promises if one.state == "ok" and one.deliveries} == {
        *task.promises
    }


@pytest.mark.slow
def test_the_message_budget_counts_the_messages_of_all_layers():
    """Three publications by six nodes, and a hello of each node in each of three seconds."""
    assert judged(ONCE, code(ONCE, "solution"), cases=1).messages.sent == 3 * 6 + 6 * 3


OTHER_SOLUTIONS = {
    "broadcasts that name where they came from": (
        FLOOD, "start",
        "# its number", "\n    sender: int\n    source: int",
        "net.unicast(v, k, Pub(m.channel, m.publication))",
        "pass\n    net.broadcast(v, Pub(m.channel, m.publication, v, -1))",
        "    if is_sub",
        "    if m.source == v:\n        return\n"
        "    net.broadcast(v, Pub(m.channel, m.publication, v, m.sender))\n    if is_sub",
    ),
    "a list of the latest numbers": (
        ONCE, "solution",
        f"if {NOTE} == m.publication", "if m.publication in st.flood.notes[v][1:]",
        f"{NOTE} = m.publication", "note(st.flood.notes[v], m.publication)",
        "FLOOD = ", "def note(row, number):\n    row[0] = row[0] % 255 + 1\n    row[row[0]] = number\n\nFLOOD = ",
    ),
    "a table of 64 numbers": (ONCE, "solution", "256", "64"),
    "numbers that expire": (
        ONCE, "solution", "    notes: ", '    at: Annotated[Table[float], "256"]\n    notes: ',
        f"{NOTE} == m.publication", f"{NOTE} == 1 and net.now() - {AT} < 10",
        f"{NOTE} = m.publication", f"{NOTE}, {AT} = 1, net.now()",
    ),
    "a draft before the answer": (
        FLOOD, "solution", LAST, 'DRAFT = ProtocolSpec("draft", layers=(SUBSCRIPTIONS, FLOOD))\n' + LAST,
    ),
    "distances along the ring": (
        RULE, "solution",
        "not (cur in (ep, p) or in_open(p, cur, ep, length))", "(p - cur) % length > (ep - cur - 1) % length",
    ),
    "the sender is skipped by its node": (FLOOD, "solution", "k != j", "st.hood.peer[v][k] != net.sender(v, j)"),
    "the publisher handles its own publication": (
        FLOOD, "solution", "net.unicast(v, k, Pub(m.channel, m.publication))",
        "pass\n    on_pub(st, net, v, -1, Pub(m.channel, m.publication))",
    ),
    "a wait before passing on": (
        ONCE, "solution", "    net.broadcast(v, m)", "    net.after(v, 0.01 * net.uniform(v), Later(*m))",
        "def on_publish", "class Later(NamedTuple):\n    channel: int\n    publication: int\ndef on_publish",
        "Pub: on_pub}", "Pub: on_pub, Later: lambda st, net, v, j, m: net.broadcast(v, Pub(*m))}",
    ),
    "no hellos": (ONCE, "solution", "(NEIGHBOURHOOD, SUB", "(SUB"),
    "one condition for both corrections": (
        RULE, "start", "in_open(ns, cur,", "(p == cur or in_open(p, cur, ep, length)) and in_open(ns, p,",
    ),
    "a walk that begins at the position reached": (
        RULE, "solution", "for k in range(count):", "for k in sorted(range(count), key=lambda k: (pos[k] - cur) % length):",
        SKIP, "p != cur and not in_open(p, cur, ep, length)", "continue", "break",
    ),
    "one renewal for all channels": (LEASES, "solution", *BITS),
    "leases on a stopwatch": (
        LEASES, "solution", COUNT_DOWN, "", "Cube, Int,", "Cube, Stopwatch,",
        "Cube[int]", "Cube[float]", 'Int("wanted behind it", 0, 3)', "Stopwatch()", "[j] = 3", "[j] = net.now()",
        "is_wanted(st, v,", "is_wanted(st, net, v,",
        "st.routes.behind[v][c][k] > 0", "net.now() - st.routes.behind[v][c][k] < 6",
        "st.routes.behind[v][m.channel][j] > 0", "net.now() - st.routes.behind[v][m.channel][j] < 6",
    ),
    "leases as times": (
        LEASES, "solution",
        "    behind: ", '    heard: Annotated[Cube[float], "channel", "slot"]\n    behind: ',
        COUNT_DOWN,
        "            if not 0 <= net.now() - st.routes.heard[v][c][j] < 5:\n"
        "                st.routes.behind[v][c][j] = 0\n",
        "[j] = 3", "[j] = 1\n    st.routes.heard[v][m.channel][j] = net.now()",
    ),
    "time stamps that may lie in the future": (
        LEASES, "solution", COUNT_DOWN, "",
        "Cube[int]", "Cube[float]", ', Int("wanted behind it", 0, 3)', "", "[j] = 3", "[j] = net.now()",
        "is_wanted(st, v,", "is_wanted(st, net, v,",
        "st.routes.behind[v][c][k] > 0", "0 <= net.now() - st.routes.behind[v][c][k] < 6",
        "st.routes.behind[v][m.channel][j] > 0", "0 <= net.now() - st.routes.behind[v][m.channel][j] < 6",
    ),
}  # fmt: skip
SAMPLE_OF_SOLUTIONS = ("a draft before the answer",)
"""A right answer goes through every case of the check, so CI grades only this one in full."""


@pytest.mark.slow
@pytest.mark.parametrize(
    "title", [long_unless(title in SAMPLE_OF_SOLUTIONS, title) for title in OTHER_SOLUTIONS]
)
def test_an_alternative_correct_answer_passes(title):
    answer = OTHER_SOLUTIONS[title]
    report = graded_in_full(answer[0], code(*answer))
    assert report.outcome == "passed", report.sentence


@pytest.mark.slow
@pytest.mark.parametrize("title", ["a wait before passing on", long_unless(False, "leases on a stopwatch")])
def test_a_correct_answer_with_different_timers_or_state_passes_five_random_test_cases(title):
    answer = OTHER_SOLUTIONS[title]
    report = judged(answer[0], code(*answer), cases=5)
    assert report.outcome == "passed", report.sentence


@pytest.mark.long
def test_the_lease_solution_passes_with_a_renamed_publication_field():
    assert judged(LEASES, code(LEASES, "solution", *RENAMED), cases=2).outcome == "passed"


@pytest.mark.slow
def test_a_brief_message_storm_after_state_corruption_does_not_fail_a_correct_answer():
    """In this case the given rule for publications floods a corrupt tree. Outside an exercise, that is a failure."""
    task, name = lessons.exercise(LEASES).task, registered(code(LEASES, "solution"))
    assert Checker(name, task.promises, task.params, task.times).search([4], 1) is None
    assert Checker(name, task.promises).search([4], 1).failure.kind == "storm of messages"


def test_a_correct_answer_to_the_ring_exercise_passes_on_a_deep_network():
    """This case needs more than ten hops."""
    right = "(p == cur or in_open(p, cur, ep, length)) and in_open(ns, p,"
    task, text = lessons.exercise(RULE).task, code(RULE, "start", "in_open(ns, cur,", right)
    assert Checker(registered(text), task.promises, task.params, task.times).search([91], 5) is None


@pytest.mark.slow
def test_the_starting_code_of_the_ring_exercise_causes_duplicates_but_no_storm():
    task = lessons.exercise(RULE).task
    checker = Checker(registered(code(RULE, "start")), task.promises, task.params, task.times)
    assert checker.examine(task.example)[0].kind == "twice"


STALE = "A stale route does not end"
OVER = "messages, and the budget is"
ECHO = "at 10 s one publication has been sent 201 times"
"""Two nodes return a publication of 8 s to each other, 100 times a second. The limit for two nodes is 180."""
WRONG = {
    "sends back": (ECHO, FLOOD, "solution", "k != j", "True"),
    "only subscribers pass on": (
        "does not get", FLOOD, "solution", "k != j", "k != j and is_subscribed(st, v, m.channel)",
    ),
    "delivers to all": ("without a subscription", FLOOD, "solution", "is_subscribed(st, v, m.channel)", "True"),
    "asks the neighbour": (
        "of another node", FLOOD, "solution", "k != j", "k != j and is_subscribed(st, st.hood.peer[v][k], 0) < 2",
    ),
    "remembers one number": (ECHO, ONCE, "solution", "m.publication % 256", "0"),
    "one message for each neighbour": (
        OVER, ONCE, "solution", "net.broadcast(v, m)",
        "for k in range(st.hood.degree[v]):\n        net.unicast(v, k, m)",
    ),
    "sends for the other nodes": (
        "uses net.broadcast of another node", ONCE, "solution", "    net.broadcast(v, m)\n", "",
        "net.broadcast(v, Pub", "for u in range(st.env.n):\n        net.broadcast(u, Pub",
    ),
    "forgets a publication too soon": (
        "where a hop takes 0.4 s", ONCE, "solution", "    notes: ", '    at: Annotated[Table[float], "256"]\n    notes: ',
        f"{NOTE} == m.publication", f"{NOTE} == m.publication and net.now() - {AT} < 0.5",
        f"{NOTE} = m.publication", f"{NOTE}, {AT} = m.publication, net.now()",
    ),
    "never clears a flag": (
        "257 publications start", ONCE, "solution", "] == m.publication", "] == 1", "] = m.publication", "] = 1",
    ),
    "shares its memory": (
        "changes SEEN, which all nodes share", ONCE, "solution", f"{NOTE} == m.publication", "m.publication in seen(v)",
        f"{NOTE} = m.publication", "seen(v).add(m.publication)",
        "FLOOD = ", "SEEN = [set() for _ in range(99)]\ndef seen(v):\n    return SEEN[v]\nFLOOD = ",
    ),
    "never ends a loop": (
        "this loop exceeded 200,000 iterations", FLOOD, "start", "if is_sub", "while is_sub",
        "net.deliver(v, m.channel, m.publication)", "pass",
    ),
    "puts a wrong protocol last": (
        "does not get", FLOOD, "solution", LAST,
        'RIGHT = ProtocolSpec("my-flood", layers=(NEIGHBOURHOOD, SUBSCRIPTIONS, FLOOD))\n'
        'FLOOD = Layer("flood", on={Publish: on_publish, Pub: lambda st, net, v, j, m: None})\n' + LAST,
    ),
    "a lower hop limit": ("does not get", RULE, "start", "m.hops < st.ring.length[v]", "m.hops < 2"),
    "only the position reached sends": (
        "does not get", RULE, "solution", "not (cur in (ep, p) or in_open(p, cur, ep, length))", "p != cur",
    ),
    "drops duplicates when they arrive": (
        "messages multiply", RULE, "start",
        "import NONE, Publish",
        "import NONE, Annotated, Layer, NamedTuple, Publish, Table\nfrom dataclasses import replace",
        "def on_publish", 'class Seen(NamedTuple):\n    got: Annotated[Table[int], "256"]\n\ndef on_publish',
        "m.channel & 1:  # v subscribes",
        "m.channel & 1 and st.seen.got[v][m.publication % 256] != m.publication:\n"
        "        st.seen.got[v][m.publication % 256] = m.publication",
        "on_pub})", 'on_pub})\nPROTOCOL = replace(PROTOCOL, layers=(*PROTOCOL.layers, Layer("seen", state=Seen)))',
    ),
    "forgets the whole ring": ("does not get", RULE, "solution", "cur in (ep, p) or ", ""),
    "renews, but never forgets": (STALE, LEASES, "solution", COUNT_DOWN, ""),
    "never forgets, and has another name for the number": (STALE, LEASES, "solution", COUNT_DOWN, "", *RENAMED),
    "never forgets, and hides its routes from corruption": (
        STALE, LEASES, "solution", COUNT_DOWN, "", '", 0, 3)', '", 0, 10**9)', "] > 0", "] == 3",
    ),
    "forgets, but never renews": (
        "does not get", LEASES, "start", "            if is_tree(st, v, j) and is_w",
        COUNT_DOWN + "            if is_tree(st, v, j) and is_w",
    ),
    "sends into every branch": (OVER, LEASES, "start", " and st.routes.behind[v][m.channel][j] > 0", ""),
    "mistakes the sender for its slot": ("does not get", FLOOD, "solution", "k != j", "k != int(net.sender(v, j))"),
    "passes on to one neighbour": ("does not get", FLOOD, "solution", "unicast(v, k, m)",
        "unicast(v, k, m)\n            break"),
    "passes on to higher slots": ("does not get", FLOOD, "solution", "k != j", "k > j"),
    "stops at the first subscriber": (
        "does not get", FLOOD, "solution", "deliver(v, m.channel, m.publication)",
        "deliver(v, m.channel, m.publication); return",
    ),
    "remembers the highest number": (
        "does not get", ONCE, "solution", "] == m.publication", "] >= m.publication", "m.publication % 256", "0",
    ),
    "remembers sixteen numbers": ("17 publications start", ONCE, "solution", "256", "16"),
    "delivers before it looks": (
        "twice", ONCE, "solution", "        return\n",
        "        return is_subscribed(st, v, m.channel) and net.deliver(v, m.channel, m.publication)\n",
    ),
    "delivers to the publisher, and again when the publication returns": (
        "A gets what A publishes", ONCE, "solution", f"{NOTE} = m.publication\n    net.broadcast(v, Pub",
        "if is_subscribed(st, v, m.channel):\n        net.deliver(v, m.channel, m.publication)\n    net.broadcast(v, Pub",
    ),
    "remembers channels": ("does not get", ONCE, "solution", "] == m.publication", "] == m.channel + 1",
        "] = m.publication", "] = m.channel + 1"),
    "corrects only the beginning of a part": ("twice", RULE, "start", "in_open(ns, cur,", "in_open(ns, p,"),
    "corrects only the positions": ("twice", RULE, "solution", "in_open(ns, p,", "in_open(ns, cur,"),
    "forgets that the ring wraps round": ("does not get", RULE, "solution", SKIP, "not (cur == ep or cur <= p < ep)"),
    "sends only one copy": ("does not get", RULE, "solution", "hops + passed))", "hops + passed))\n                return"),
    "a lease of one period": ("does not get", LEASES, "solution", "[j] = 3", "[j] = 1"),
    "clears all routes in each period": ("does not get", LEASES, "solution", "[j] -= 1", "[j] = 0"),
    # Routes that heal without being leases:
    "repeats its whole table": ("not leases", LEASES, "solution", COUNT_DOWN, "", *BITS),
    "calls its table a publication": (
        "not leases", LEASES, "solution", COUNT_DOWN, "", *BITS,
        "    wanted: int", "    wanted: int\n    publication: int = 0",
    ),
    "clears its routes once, when the scenario needs it": (
        "not leases", LEASES, "solution", "if st.routes.behind[v][c][j] > 0:",
        "if st.routes.behind[v][c][j] > 0 and 36 < net.now() < 70:",
    ),
    "cancels routes with a message": (
        "not leases", LEASES, "solution", COUNT_DOWN, "", "[j] = 3",
        "[j] = 3 * m.wanted", "    channel: int\n\n\nclass Pub", "    channel: int\n    wanted: int\n\n\nclass Pub",
        RENEW,
        "            if is_tree(st, v, j) and (is_wanted(st, v, c, j) or net.now() < 70):\n"
        "                net.unicast(v, j, Sub(c, int(is_wanted(st, v, c, j))))\n",
    ),
    # Declarations that would make the check easier:
    "promises nothing": (
        "is corrupted", LEASES, "start", '"my-leases",', '"my-leases", promises=Promises(dict.fromkeys(Promise, "No.")),',
        LAST, "from ringcast.declare import Promise, Promises\n" + LAST,
    ),
    "takes for ever to settle": (
        "at 8 s", FLOOD, "start", '"my-flood",', '"my-flood", promises=Promises(settle_s=500.0, deliver_s=50.0),',
        LAST, "from ringcast.declare import Promises\n" + LAST,
    ),
    "has no judge": (
        "twice", RULE, "start", "on_pub})",
        "on_pub})\nfrom dataclasses import replace\n"
        "PROTOCOL = replace(PROTOCOL, layers=tuple(replace(x, judge=None) for x in PROTOCOL.layers))",
    ),
    "calls its publications something else": (STALE, LEASES, "solution", COUNT_DOWN, "", *RELABELLED),
    "calls its publications something else, and sends them into every branch": (
        OVER, LEASES, "solution", " and st.routes.behind[v][m.channel][j] > 0", "", *RELABELLED,
    ),
    "declares its routes as inputs": (
        "st.routes.behind is an Input", LEASES, "start", "Cube, Int,", "Cube, Input as Int,",
    ),
    "declares inputs under another name": (
        "st.routes.behind is an Input", LEASES, "start", "Cube, Int,", "Cube, Input, Int,",
        'Int("wanted behind it", 0, 3)', 'Input(name="int")',
    ),
    "draws its own faults": (
        "st.routes.behind has a kind of its own", LEASES, "start", 'Int("wanted behind it", 0, 3)', "Zero()",
        "class Routes",
        "from engine.core.declare import Kind\nclass Zero(Kind):\n    def draw(self, *_):\n        return 0\n"
        "class Routes",
    ),
    "narrows its times": (
        "st.routes.behind sets `latest`", LEASES, "start", 'Int("wanted behind it", 0, 3)', "Seconds(latest=0.0)",
        "class Routes", "from engine.core.declare import Seconds\nclass Routes",
    ),
    "narrows its domain": (
        "st.routes.behind holds 1, but is declared as a whole number from 0 to 0", LEASES, "solution",
        COUNT_DOWN, "", '", 0, 3)', '", 0, 0)', "[j] = 3", "[j] = 1",
    ),
    "writes between the declared values": (
        "holds 0.5, but", LEASES, "solution", COUNT_DOWN, "", "[j] = 3", "[j] = 0.5", "] > 0", "] == 0.5",
    ),
    "writes times that no fault writes": (
        "holds -1.0, but is declared as a time from 0 to 1,000", LEASES, "solution", COUNT_DOWN, "",
        "Cube[int]", "Cube[float]", ', Int("wanted behind it", 0, 3)', "", "[j] = 3", "[j] = -1.0", "] > 0", "] < 0",
    ),
    "takes no subscriptions": (
        "does not handle requests to subscribe", FLOOD, "start", "SUBSCRIPTIONS, FLOOD)", "FLOOD,), requests=REQUESTS[2:]",
        LAST, "from ringcast.declare import REQUESTS\n" + LAST,
    ),
}  # fmt: skip


GOAL_OF = {OVER: "budget", STALE: "leases", "not leases": "leases"}
SIMILAR = {
    "drops duplicates when they arrive", "forgets a publication too soon", "never clears a flag", "remembers channels",
    "corrects only the beginning of a part", "forgets that the ring wraps round", "sends only one copy",
    "never forgets, and has another name for the number", "never forgets, and hides its routes from corruption",
    "calls its table a publication", "clears its routes once, when the scenario needs it",
    "cancels routes with a message", "calls its publications something else, and sends them into every branch",
    "one message for each neighbour", "a lower hop limit", "only the position reached sends",
    "corrects only the positions", "passes on to one neighbour", "passes on to higher slots",
    "stops at the first subscriber", "mistakes the sender for its slot", "clears all routes in each period",
    "a lease of one period", "remembers the highest number", "remembers sixteen numbers", "remembers one number",
}  # fmt: skip
"""For each of these wrong answers, another answer fails for the same reason."""


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title not in SIMILAR, title) for title in WRONG])
def test_a_wrong_answer_fails_with_a_message_that_gives_the_reason(title):
    words, name, *rest = WRONG[title]
    report = graded(name, code(name, *rest))
    assert report.outcome != "passed"
    assert words in report.sentence
    failed = [goal for goal in report.goals if goal.state == "failed"]
    if report.outcome == "error":
        assert {goal.state for goal in report.goals} == {"not checked"}
    else:
        assert [goal.name for goal in failed][-1] == GOAL_OF.get(words, "delivery")
        # No scenario can block the renewals.
        assert all(goal.failure for goal in failed) == (words != "not leases")


@pytest.mark.long
@pytest.mark.parametrize("title", [title for title, answer in WRONG.items() if answer[1] == LEASES])
def test_a_wrong_answer_to_the_lease_exercise_fails_the_full_check_with_the_expected_reason(title):
    words, name, *rest = WRONG[title]
    report = graded_in_full(name, code(name, *rest))
    assert report.outcome != "passed"
    assert words in report.sentence


@pytest.mark.parametrize("name", NAMES)
@pytest.mark.parametrize("part", ["start", "solution"])
def test_declarative_exercise_code_imports_only_public_names_from_ringcast_declare(name, part):
    imports = [x for x in ast.walk(ast.parse(code(name, part))) if isinstance(x, ast.Import | ast.ImportFrom)]
    assert {getattr(x, "module", None) for x in imports} == {"ringcast.declare"}
    assert {alias.name for x in imports for alias in x.names} <= set(declare.__all__)


@pytest.mark.slow
@pytest.mark.parametrize(
    "answer",
    [
        long_unless(False, (RULE, "solution", "passed = max(1,", "passed = max(2,")),
        long_unless(False, (LEASES, "solution", "behind[v][c][k] > 0", "behind[v][c][k] > 1")),
        (FLOOD, "solution", "k != j", "k != j and v < 12"),
    ],
    ids=["counts too many hops", "skips a renewal", "works only in small networks"],
)
def test_an_answer_that_fails_only_on_long_routes_is_caught(answer):
    task = lessons.exercise(answer[0]).task
    checker = Checker(registered(code(*answer)), task.promises, task.params, task.times)
    assert checker.examine(task.example)[0] is None
    cases = long_routes(task.seed, task.times.settle_s, trees=task.trees)
    assert next(filter(None, (checker.examine(case)[0] for case in cases))).kind == "missed"


@pytest.mark.long
def test_an_answer_to_the_ring_exercise_that_only_discards_duplicates_exceeds_the_message_budget():
    _, *answer = WRONG["drops duplicates when they arrive"]
    assert OVER in judged(RULE, code(*answer), cases=1, limits=Limits()).sentence


@pytest.mark.slow
def test_the_grader_shrinks_a_failure_on_a_long_route():
    report = judged(FLOOD, code(FLOOD, "solution", "k != j", "k != j and v < 12"), cases=3)
    assert (report.outcome, report.failure.kind) == ("failed", "missed")
    assert len(report.failure.scenario["events"]) == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    "grade", [graded, long_unless(False, partial(judged, cases=1))], ids=["usual", "one case"]
)
def test_an_answer_whose_routes_never_expire_fails_the_lease_exercise(grade):
    report = grade(LEASES, code(LEASES, "solution", COUNT_DOWN, "", *BITS))
    assert (report.outcome, report.sentence[:26]) == ("failed", "The routes are not leases.")


@pytest.mark.slow
def test_an_answers_own_state_checking_function_does_not_affect_its_grade():
    judge = "FLOOD = Layer('flood', judge=Judge(at_node=lambda st, truth, v: 1), "
    text = code(FLOOD, "solution", 'FLOOD = Layer("flood", ', f"from ringcast.declare import Judge\n{judge}")
    assert judged(FLOOD, text, cases=3).outcome == "passed"


@pytest.mark.slow
@pytest.mark.parametrize("name", [RULE, pytest.param(LEASES, marks=pytest.mark.long)])
def test_flooding_without_hellos_exceeds_the_message_budget_of_the_ring_and_lease_exercises(name):
    text = code(ONCE, "solution", "(NEIGHBOURHOOD, SUB", "(SUB")
    assert judged(name, text, cases=1).outcome == "over budget"
