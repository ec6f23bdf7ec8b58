"""Tests the grading of the flooding exercises with answers in ordinary Python. Each wrong answer in the declared style
has a counterpart here.

Three wrong answers have none, because `self.deliver` ignores the publisher and nodes without a subscription, and a class
has no slots: delivering to all, delivering twice to the publisher, and mistaking the sender for its slot.
"""

from dataclasses import replace

import pytest

from backend import lessons
from backend.live.questions.verdicts import MOST_IN_ALL
from engine.check import budget
from engine.check.search import Checker
from engine.check.verdict import verdict
from engine.core.errors import PluginError
from engine.plugins.load import load_answer
from engine.registry import BUILT_IN, add
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.lessons.test_exercises import (
    FLOOD,
    LEASES,
    ONCE,
    RULE,
    code,
    declared,
    edited,
    graded,
    judged,
    registered,
)
from tests.engine.support import long_unless

pytestmark = pytest.mark.usefixtures("own_registry")
OTHERS, SEND = "self.neighbours - {sender}:", "self.all.flood(p)"
NEW, KNOWN, NOTE = "deque(maxlen=256)", "p.id in self.seen", "self.seen.append(p.id)"
TO_EACH = "for peer in self.neighbours: self.to(peer).flood(p)"
BELOW = "\n        "


def plain(name, *edits):
    """Return the exercise's solution in ordinary Python, with these pairs of old and new text replaced."""
    return edited(lessons.exercise(name).code["solution"].text, *edits)


def remembering(new, known, note):
    """Return the edits that replace how the solution creates, queries and updates its memory of publications."""
    return (ONCE, NEW, new, KNOWN, known, NOTE, note)


def only_to(condition):
    """Return the edits with which flooding forwards only to the neighbours that meet this condition."""
    return (FLOOD, OTHERS, f"[w for k, w in enumerate(self.neighbours) if w != sender and {condition}]:")


def hop_limit(hops):
    """Return the edits with which the flooding solution stops forwarding after this many hops."""
    return (
        FLOOD, "sender, p: Publication", "sender, p: Publication, hops: int", ".flood(p)\n\n", ".flood(p, 1)\n\n",
        ".flood(p)\n", ".flood(p, hops + 1)\n", OTHERS, f"self.neighbours - {{sender}} if hops < {hops} else ():",
    )  # fmt: skip


def forgets_after(seconds):
    """Return the edits with which the solution forgets a publication's id after this many seconds."""
    return remembering("set()", KNOWN, f"self.seen.add(p.id); self.after({seconds}, self.seen.discard, p.id)")


def cleared_at(size):
    """Return the edits with which the solution clears its list of seen ids when the list has this size."""
    return remembering("[]", KNOWN, f"if len(self.seen) == {size}: self.seen.clear(){BELOW}{NOTE}")


def generations(size):
    """Return the edits that keep seen ids in two sets of this size; when the newer set is full, the older is dropped."""
    note = f"if len(self.seen[0]) == {size}: self.seen = [set(), self.seen[0]]{BELOW}self.seen[0].add(p.id)"
    return remembering("[set(), set()]", "p.id in self.seen[0] | self.seen[1]", note)


def states(report):
    return [goal.state for goal in report.goals]


@pytest.mark.parametrize("name", [FLOOD, ONCE])
def test_an_exercise_is_graded_by_the_same_rules_in_class_style_and_in_declarative_style(name):
    """The browser stores a result under `rules`, so an exercise that was solved in the declared style stays solved."""
    now, before = lessons.exercise(name), declared(name)
    assert (now.exercise.rules, now.task) == (before.exercise.rules, before.task)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "sentence"),
    [
        (FLOOD, "A subscriber does not get a publication within 1 s in a network of 3 nodes."),
        (
            ONCE,
            "The messages do not die down in a network of 3 nodes. "
            "This goal also requires that the network becomes quiet, even if no node subscribes.",
        ),
    ],
)
def test_an_exercises_starting_code_fails_the_delivery_goal_and_later_goals_are_skipped(name, sentence):
    first, *others = graded(name, lessons.exercise(name).code["start"].text).goals
    assert (first.sentence, {goal.state for goal in others}) == (sentence, {"not checked"})
    assert verdict(load_scenario(first.failure.scenario)).fails


@pytest.mark.slow
@pytest.mark.parametrize(("name", "sent"), [(FLOOD, 2 * 6 + 7 * 3), (ONCE, 3 * 6)])
def test_the_reference_solution_passes_with_the_expected_message_count(name, sent):
    report = graded(name, plain(name))
    assert (report.outcome, set(states(report)), report.messages.sent) == ("passed", {"passed"}, sent)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "own"),
    [(FLOOD, "FLOOD"), (ONCE, "FLOOD"), (RULE, "PUB"), (LEASES, "SUB PUB")],
)
def test_the_score_leaves_out_the_messages_of_built_in_layers(name, own):
    protocol = {"name": registered(lessons.exercise(name).code["solution"].text)}
    spent = budget.cost(lessons.exercise(name).task.example, protocol, 1)
    assert spent.sent - spent.built_in == sum(spent.by_name[message] for message in own.split()) > 0, spent


@pytest.mark.slow
@pytest.mark.parametrize("sending", ["for peer in self.neighbours: self.to(peer).flood(p)", SEND])
@pytest.mark.parametrize(
    ("network", "advice"),
    [(FLOOD, "Node b sent it back to a, from which it came"), (ONCE, "neither deliver nor send")],
    ids=["tree", "cycles"],
)
def test_the_advice_for_sending_back_to_the_sender_depends_on_whether_the_network_has_cycles(
    sending, network, advice
):
    (spec,) = load_answer(
        "mine.py", f"{lessons.exercise(FLOOD).code['start'].text}        {sending}\n", BUILT_IN.values()
    )
    add([replace(spec, origin=replace(spec.origin, in_editor=True))])
    scenario = {**lessons.exercise(network).exercise.task.scenario, "protocol": {"name": spec.name}}
    with pytest.raises(PluginError, match=f"message storm.*{advice}"):
        Run(load_scenario(scenario), drawn=False).advance(20)


RIGHT = {
    "a deque of 48": (ONCE, "256", "48"),
    "a deque of 4,096": (ONCE, "256", "4096", NOTE, f"{NOTE}; self.latest = p.id"),
    "a deque of publications": remembering("deque(maxlen=100)", "p in self.seen", "self.seen.append(p)"),
    "a dictionary that drops its oldest key": remembering(
        "{}", KNOWN, f"self.seen[p.id] = True{BELOW}if len(self.seen) > 500: del self.seen[next(iter(self.seen))]"
    ),
    "a window for each publisher": remembering(
        "{}", "p.id in self.seen.setdefault(p.publisher, deque(maxlen=64))", "self.seen[p.publisher].append(p.id)"
    ),
    "a table": remembering("[0] * 256", "self.seen[p.id % 256] == p.id", "self.seen[p.id % 256] = p.id"),
    "timers that forget": forgets_after(4.1),
    "generations of 47": generations(47),
    "23 hops": hop_limit(23),
}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title == "timers that forget", title) for title in RIGHT])
def test_an_alternative_correct_answer_passes(title):
    answer = RIGHT[title]
    report = judged(answer[0], plain(*answer), cases=4)
    assert (report.outcome, set(states(report))) == ("passed", {"passed"}), report.sentence


MISSES, STORM = "does not get", "The messages do not die down"
SHARED = "(self.id, p.id) in self.seen", "self.seen.add((self.id, p.id))"
WRONG = {
    "sends back": (STORM, FLOOD, " - {sender}", ""),
    "only subscribers pass on": (MISSES, *only_to("p.channel in self.subscriptions")),
    "asks the neighbour": ("of another node", *only_to("self._ringcast_st.own.node[w].subscriptions is not None")),
    "passes on to one neighbour": (MISSES, FLOOD, OTHERS, "sorted(self.neighbours - {sender})[:1]:"),
    "passes on to higher nodes": (MISSES, *only_to("w > sender")),
    "stops at the first subscriber": (MISSES, *only_to("p.channel not in self.subscriptions")),
    "never ends a loop": ("this loop exceeded", FLOOD, "self.deliver(p)", "while True: pass"),
    "takes for ever to settle": (
        MISSES, *only_to("False"), "(Protocol):", "(Protocol):\n    promises = Promises(settle_s=500.0, deliver_s=50.0)",
        "from ringcast ", "from ringcast.declare import Promises\nfrom ringcast ",
    ),
    "puts a wrong protocol last": (
        MISSES, FLOOD, OTHERS + "\n            self.to(peer).flood(p)",
        OTHERS + "\n            self.to(peer).flood(p)\nclass Last(MyFlood):\n    def publish(self, p): pass",
    ),
    "remembers one number": (STORM, ONCE, "256", "1"),
    "remembers the highest number": (MISSES, *remembering("0", "p.id <= self.seen", "self.seen = p.id")),
    "remembers channels": (MISSES, ONCE, "p.id", "p.channel"),
    "delivers before it looks": ("more than once", ONCE, "        if p.id", "        self.deliver(p)\n        if p.id"),
    "sends for the other nodes": (
        "of another node", ONCE, SEND, "for node in self._ringcast_st.own.node: node.all.flood(p)",
    ),
    "shares a set through an alias": (
        "which all nodes share", *remembering("(lambda: SEEN)()", *SHARED), "class MyFlood", "SEEN = set()\nclass MyFlood",
    ),
    "never clears a flag": (
        "257 publications", *remembering("[0] * 256", "self.seen[p.id % 256]", "self.seen[p.id % 256] = 1"),
    ),
}  # fmt: skip
AT_LIMITS = {
    "forgets too soon": ("where a hop takes 2 s", *forgets_after(3.9)),
    "remembers sixteen numbers": ("17 publications", ONCE, "256", "16"),
    "remembers 47 numbers": ("48 publications", ONCE, "256", "47"),
    "generations of 46": ("where a hop takes 2 s", *generations(46)),
    "is cleared at 256": ("where a hop takes 2 s", *cleared_at(256)),
    "is cleared at 1,000": ("where a hop takes 2 s", *cleared_at(1000)),
    "is cleared at 4,096": ("where a hop takes 2 s", *cleared_at(4096)),
    "never clears 2,000 flags": (MISSES, *remembering("set()", "p.id % 2000 in self.seen", "self.seen.add(p.id % 2000)")),
    "22 hops": (MISSES, *hop_limit(22)),
    "22 neighbours": (MISSES, *only_to("k < 22")),
    "23 nodes": (MISSES, *only_to("self.id < 23")),
    "seven channels": (MISSES, *only_to("p.channel < 7")),
    "a low degree": (MISSES, ONCE, SEND, f"if len(self.neighbours) < 23: {SEND}"),
    "routes of 40 s": (
        MISSES, ONCE, "sender, p: Publication", "sender, p: Publication, at: float", "(None, p)", "(None, p, self.now)",
        SEND, "if self.now - at < 40: self.all.flood(p, at)",
    ),
}  # fmt: skip
"""These answers fail only after all random cases, and the declared style has tests of the same limits."""
SAMPLE = {*WRONG, "is cleared at 1,000"} - {
    "never clears a flag",
    "remembers channels",
    "remembers one number",
}


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title in SAMPLE, title) for title in WRONG | AT_LIMITS])
def test_a_wrong_flooding_answer_fails_the_delivery_goal_and_later_goals_are_skipped(title):
    words, name, *edits = (WRONG | AT_LIMITS)[title]
    report = judged(name, plain(name, *edits), cases=1 if title in AT_LIMITS else 48)
    assert (report.outcome, states(report)[0], set(states(report)[1:])) == (
        "failed",
        "failed",
        {"not checked"},
    )
    assert words in report.goals[0].sentence


@pytest.mark.slow
def test_the_grader_stops_shrinking_a_counterexample_when_it_has_simulated_too_many_messages(monkeypatch):
    """This answer fails only under about 20 simultaneous publications, so most attempts to shrink it cause a storm."""
    shrinking = Checker.shrinking

    def counted(checker, found):
        before = checker.sent
        for smaller in shrinking(checker, found):
            assert 0 < checker.sent - before < 100_000
            yield smaller

    monkeypatch.setattr(Checker, "shrinking", counted)
    report = judged(ONCE, plain(*remembering("[]", KNOWN, f"{NOTE}; self.seen = self.seen[-20:]")))
    assert (report.outcome, states(report)) == ("failed", ["failed", "not checked", "not checked"])
    assert report.goals[0].sentence.startswith(STORM)
    assert report.sentence.endswith("stopped early, so a smaller case may also fail.")
    assert verdict(load_scenario(report.failure.scenario)).fails


@pytest.mark.slow
def test_each_failed_exercise_goal_has_a_counterexample_that_the_reference_solution_passes():
    report = judged(ONCE, plain(ONCE, NEW, "set()", "append", "add", SEND, TO_EACH), cases=1)
    assert (report.outcome, states(report)) == ("failed", ["passed", "failed", "failed"])
    # Three publications cross six links in both directions, and six nodes say hello in each of three seconds.
    assert [goal.sentence for goal in report.goals[1:]] == [
        "Your code sends 36 in this scenario. The built-in layers bring the total to 54, but only 40 are allowed. "
        "All messages count from the first publication at 10 s until 13 s (36 FLOOD and 18 HELLO).",
        "After 4,097 publications, a node holds more than 4,096 entries (a number counts as 1, a whole "
        "publication as 3), most of them in self.seen.",
    ]
    scenarios = [load_scenario(goal.failure.scenario) for goal in report.goals[1:]]
    assert len(scenarios[1].events) <= MOST_IN_ALL
    assert len(scenarios[1].topology.nodes) == 1  # the publisher alone shows the growth
    assert [verdict(scenario).fails for scenario in scenarios] == [True, True]
    registered(plain(ONCE))
    assert [verdict(scenario).fails for scenario in scenarios] == [False, False]


TOO_LARGE = {
    "a large list": ("self.spare", ONCE, NEW, f"{NEW}; self.spare = [0] * 4097"),
    "a deque of 4,097": ("self.seen", ONCE, "256", "4097"),
    "bits of an integer": ("self.seen", *remembering("0", "self.seen >> p.id & 1", "self.seen |= 1 << p.id")),
    "a string": ("self.seen", *remembering("' '", "f' {p.id} ' in self.seen", "self.seen += f'{p.id} '")),
    "attributes": ("the attributes", *remembering("0", "hasattr(self, f's{p.id}')", "setattr(self, f's{p.id}', 1)")),
    "timers that wait for ever": ("the pending timers", ONCE, NOTE, f"{NOTE}; self.after(1e5, print, p)"),
    "a log at the subscribers": (
        "self.log", ONCE, NEW, f"{NEW}; self.log = []", NOTE, f"{NOTE}; self.log += [p] * len(self.subscriptions)",
    ),
}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("title", [long_unless(title == "a large list", title) for title in TOO_LARGE])
def test_an_answer_with_too_much_state_fails_only_the_memory_goal(title):
    where, name, *edits = TOO_LARGE[title]
    report = judged(name, plain(name, *edits), cases=1)
    assert (report.outcome, states(report)) == ("failed", ["passed", "passed", "failed"])
    assert report.goals[2].sentence.endswith(f"most of them in {where}.")


def test_declared_tables_that_are_too_large_fail_the_memory_goal():
    report = judged(ONCE, code(ONCE, "solution", "256", "4097"))
    assert (report.outcome, states(report)) == ("error", ["not checked", "not checked", "failed"])
    assert verdict(load_scenario(report.goals[2].failure.scenario)).fails


def test_an_answer_that_keeps_state_in_a_class_attribute_is_refused():
    with pytest.raises(PluginError, match="seen is shared by all nodes"):
        registered(plain(ONCE, f"self.seen = {NEW}", "pass", "(Protocol):", f"(Protocol):\n    seen = {NEW}"))


def test_an_answer_that_keeps_state_in_a_function_cache_is_refused():
    cached = "    @cache\n    def box(self, number):\n        return []\n\n    @message"
    answer = remembering("0", "self.box(p.id)", "self.box(p.id).append(1)")
    report = judged(
        ONCE, plain(*answer, "    @message", cached, "from coll", "from functools import cache\nfrom coll")
    )
    assert (report.outcome, report.sentence[:15]) == ("error", "box has a cache")
