"""Tests that an error in a protocol's class is reported with its file, its line and a remedy that fits a class."""

import re
import runpy
from dataclasses import replace
from textwrap import indent

import pytest

from engine.core.errors import PluginError
from engine.interpreted import checked_port
from engine.plain.protocol import Protocol
from engine.plugins.load import load_answer
from engine.registry import BUILT_IN, add, register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import GRID

pytestmark = pytest.mark.usefixtures("own_registry")
TEMPLATE = """from ringcast import Protocol, Publication, message
{top}
class MyFlood(Protocol):
    def start(self):
        self.seen = set()
{start}
    def publish(self, p):
        self.flood(None, p)

    @message
    def flood(self, sender, p: Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)
{flood}
{members}
"""
DECLARED_WORDS = r"\bst\b|\bnet\b|\bv\b|\bslots?\b|\blayer|\brules?\b|declared-|_ringcast"


def source(flood="", *, top="", start="", members=""):
    """Return the source of a flooding class, with extra code in `flood`, at the top, in `start` and among its members."""
    return TEMPLATE.format(
        top=top, start=indent(start, " " * 8), flood=indent(flood, " " * 12), members=indent(members, " " * 4)
    )


def changed(right, wrong):
    """Return the source of the flooding class with the text `right` replaced by `wrong`."""
    assert source().count(right) == 1
    return source().replace(right, wrong)


TICK = "def tick(self):\n    pass"
NO_STOP = changed("p.id not in self.seen", "True").replace("all.flood(p)", "all.flood(p)  # here")
# The line that must be named ends with `# here`.
WHILE_LOADING = [
    (changed("class MyFlood(Protocol):", "class MyFlood(Protocol)  # here"), "a colon"),
    (
        changed(", Publication, message", ", Publication").replace("@message", "@message  # here"),
        "from ringcast import message",
    ),
    (
        changed("ringcast import Protocol, Publication, message", "ringcast.declare import Protocol  # here"),
        "from ringcast import Protocol",
    ),
    (changed("@message", "@message()  # here"), "Write @message on the line above"),
    (source(members="self.table = {}  # here"), "def start(self)"),
]
BEFORE_THE_RUN = [
    (source("random.random()  # here", top="import random"), "self.random"),
    (source("choice([1])  # here", top="from random import choice"), "self.random"),
    (source("import random  # here"), "self.random"),
    (source("random.Random()  # here", top="import random"), "self.random"),
    (source("time.time()  # here", top="import time"), "self.now"),
    (source("time.sleep(1)  # here", top="import time"), "simulated time. To wait"),
    (source("threading.Timer(1, print)  # here", top="import threading"), "self.after"),
    (source("SEEN.add(p.id)  # here", top="SEEN = set()"), "SEEN is shared"),
    (source("heapq.heappush(QUEUE, 1)  # here", top="import heapq\nQUEUE = []"), "QUEUE is shared"),
    (source("global total  # here\ntotal += 1", top="total = 0"), "in `start`"),
    (source(members="table = {}  # here"), "as self.table"),
    (source("self.counts[0] += 1  # here", members="counts = [0, 0]"), "self.counts is shared"),
    (source("self.ROOTS |= {2}  # here", members="ROOTS = {1}"), "self.ROOTS is shared"),
    (source("self.box.n = 1  # here", top="class Box: pass", members="box = Box()"), "is shared"),
    (
        source("next(self.numbers)  # here", top="import itertools", members="numbers = itertools.count()"),
        "is shared",
    ),
    (source("type(self).n += 1  # here", members="n = 0"), "type(self).n is shared"),
    (source("self.__class__.n += 1  # here", members="n = 0"), "is shared"),
    (source("MyFlood.n += 1  # here", members="n = 0"), "MyFlood.n is shared"),
    (source(members="n = 0\n@classmethod\ndef note(cls):\n    cls.n += 1  # here"), "cls.n is shared"),
    (source(members="def note(self, x, log=[]):\n    log.append(x)  # here"), "make None the default"),
    (
        source(
            top="class Log:\n    rows = []\n    def add(self, x):\n        self.rows.append(x)  # here",
            start="self.log = Log()",
        ),
        "self.rows is shared",
    ),
    (changed("def start(self):", "def start():  # here"), "def start(self)"),
    (changed("def publish(self, p):", "def publish(p):  # here"), "def publish(self, p)"),
    (
        changed("flood(self, sender, p", "flood(sender, p").replace("@message", "@message  # here"),
        "def flood(self, sender, p)",
    ),
    (
        changed("flood(self, sender, p", "flood(self, p").replace("@message", "@message  # here"),
        "def flood(self, sender, p)",
    ),
    (changed("def start(self):", "def Start(self):  # here"), "that hook is start"),
    (changed("def start(self):", "def setup(self):  # here"), "that hook is start"),
    (source(members="def neighbor_up(self, node):  # here\n    pass"), "neighbour_up"),
    (source("self.all.flood  # here"), "self.all.flood(…)"),
    (source("self.to(sender)  # here"), "sends nothing"),
    (source("self.after(1, print).cancel  # here"), "cancel(…)"),
    (source("if self.id == 'a':  # here\n    pass"), "str(self.id)"),
    (
        source(top="from typing import Protocol").replace("(Protocol):", "(Protocol):  # here"),
        "typing.Protocol",
    ),
    (changed("MyFlood(Protocol):", "MyFlood:  # here"), "class MyFlood(Protocol)"),
    (
        source(members="name = 'flooding'").replace("(Protocol):", "(Protocol):  # here"),
        'name = "my-flooding"',
    ),
    (source(members="name = 'my flood'  # here"), "cannot be the name"),
    (source(members="title = 3  # here"), 'title = "My flood"'),
    (source(members="metrics = ('retries',)  # here"), '{"retries": Count("retries")'),
    (source(members="metrics = {'retries': 'my retries'}  # here"), '{"retries": Count("retries")'),
    (source(members="channels: int = 3  # here"), "'channels' is taken"),
    (
        source(top="from typing import Annotated", members="ttl: Annotated[int, (1, 4)] = 9  # here"),
        "in its annotation",
    ),
]
IN_THE_RUN = [
    (source("self.neighbors  # here"), "self.neighbours"),
    (source("self.neighbours()  # here"), "Leave out the parentheses"),
    (source("self.neighbours[0]  # here"), "sorted("),
    (source("self.neighbours - sender  # here"), "{sender}"),
    (source("self.random.choice(self.neighbours - self.neighbours)  # here"), "may be empty"),
    (source("self.random()  # here"), "self.random.uniform"),
    (source("self.broadcast(p)  # here"), "self.all.NAME"),
    (source("p.source  # here"), "p.publisher"),
    (source("p.data  # here"), "further argument"),
    (source("p.hops = 1  # here"), "further argument"),
    (source("p.channel = 1  # here"), "further argument"),
    (source("self.total += 1  # here"), "in `start`, as self.total"),
    (source("self.count += 1  # here"), "A variable needs a name other than"),
    (source("self.count('x')  # here", start="self.count = 0"), "self.my_count"),
    (source("self.parent = self.parent or sender  # here"), "in `start`, as self.parent"),
    (source("self.sen  # here"), "Write self.seen"),
    (source("seen.add(1)  # here"), "Write self.seen"),
    (source("table[1] = 1  # here", start="table = {}"), "self.table there and here"),
    (source("total += 1  # here"), "self.total in `start`"),
    (source("self.table.add(1)  # here", start="self.table = {}"), "set()"),
    (source("self.seen.append(1)  # here"), "Write add"),
    (source("self.seen.add([1])  # here"), "a tuple"),
    (source("self.table[sender]  # here", start="self.table = {}"), "if key in"),
    (
        source("for k in self.table:  # here\n    del self.table[k]", start="self.table = {1: 1, 2: 2}"),
        "over a copy",
    ),
    (source("1 / 0  # here"), "Test for 0"),
    (source("assert sender is None  # here"), "stops the whole run"),
    (source("print('node ' + self.id)  # here"), "f-string"),
    (source("sender and sender.flood(p)  # here"), "self.to(sender).flood"),
    (source("sender and sender.seen  # here"), "only by messages"),
    (source("sender.id  # here"), "is not None"),
    (source("self.id = 3  # here"), "self.my_id"),
    (source("self.flood(p)  # here"), "self.all.flood(p)"),
    (source("self.deliver()  # here"), "self.deliver(p)"),
    (source("self.deliver(p.id)  # here"), "self.deliver(p)"),
    (source("self.all(p)  # here"), "self.all.NAME"),
    (source("self.to.flood(p)  # here"), "self.to(node).NAME"),
    (source("x = self.to(sender, p)  # here"), "self.to(node).NAME"),
    (source("self.tick()  # here", members="def tick():\n    pass"), "def tick(self)"),
    (source("self.all.tick()  # here", members=TICK), "Write @message"),
    (
        source("self.all.ask(1)  # here", members="@message\ndef ask(self, number):\n    pass"),
        "def ask(self, sender, number)",
    ),
    (source("self.all.flood(self.id, p)  # here"), "fills in `sender`"),
    (source("self.all.flood(p.id)  # here"), "Publication is declared"),
    (
        source("self.all.ask(self)  # here", members="@message\ndef ask(self, sender, who):\n    pass"),
        "cannot be sent",
    ),
    (source("self.to(sender).flood(p)  # here"), "test for None"),
    (source("sender and self.to(p.publisher).flood(p)  # here"), "not its neighbour"),
    (source("self.after(1, self.tick())  # here", members=TICK), "without calling it"),
    (source("self.after(self.tick, 1)  # here", members=TICK), "as its time"),
    (
        source(
            start="self.tick()",
            members=(
                "def tick(self):\n    self.all.ask()\n    self.after(1, self.tick())  # here\n"
                "@message\ndef ask(self, sender):\n    pass"
            ),
        ),
        "without parentheses",
    ),
    (
        source("self.after(1, self.tick, p)  # here", start="self.after(0, self.tick)", members=TICK),
        "tick() with 1 argument",
    ),
    (
        source("self.every(1, self.retry)  # here", members="def retry(self, p):\n    pass"),
        "self.every(seconds, self.retry, p)",
    ),
    (source("self.after(1, self.tick)  # here", members="def tick():\n    pass"), "def tick(self)"),
    (source("self.after(1, lambda x: x)  # here"), "with 0 arguments"),
    (source("self.after(1, self.all.flood)  # here"), "Send it as .flood(p)"),
    (source("self.after(1, self.deliver, p.id)  # here"), "self.deliver(p)"),
    (
        source(start="self.tick()", members="def tick(self):\n    self.after(0, self.tick)  # here"),
        "a time above 0",
    ),
    (
        source(start="self.tick()", members="def tick(self):\n    self.every(0.1, self.tick)  # here"),
        "call it once",
    ),
    (NO_STOP, "self.seen = set()"),
    (source("while True:  # here\n    pass"), "self.after(seconds, function)"),
    (
        source("while self.now < 2:  # here\n    self.log.append(1)", start="self.log = []"),
        "exceeded 200,000",
    ),
    (
        source("self.flood(sender, p)  # here")
        .replace("p.id not in self.seen", "True")
        .replace("self.all.flood(p)", "pass"),
        "a condition",
    ),
    (
        source("self.later = (x for x in self.seen)  # here", start="self.later = None"),
        "self.later cannot be saved",
    ),
    (
        source("self.views.append(self.table.keys())  # here", start="self.views = list()\nself.table = {}"),
        "list(…)",
    ),
    (
        source("self.after(9, print, (x for x in self.seen))  # here", start="self.after(1, list)"),
        "of a timer cannot be saved",
    ),
]


def simulate(plugin, **changes):
    name = register(plugin)[0].name
    run = Run(load_scenario({**GRID, "protocol": {"name": name}, **changes}), drawn=False)
    run.advance(run.scenario.duration_s)
    return run.snapshot()


def written(folder, text):
    file = folder / "mine.py"
    file.write_text(text, "utf-8")
    return file


def assert_explained(error, text, words):
    """Assert that the error names the line marked `# here`, contains `words`, and has no terms of the declared style."""
    assert error.file == "mine.py", error
    assert text.splitlines()[error.line - 1].endswith("# here"), error
    assert words in f"{error} {error.plain}. {error.allowed}"
    assert not re.search(DECLARED_WORDS, f"{error} {error.plain}"), error


def cases(rows):
    """Return a mark that parametrises a test with these rows of (source, expected words)."""
    return pytest.mark.parametrize(
        ("text", "words"), rows, ids=[f"{k} {row[1]}" for k, row in enumerate(rows)]
    )


@pytest.fixture
def low_limits(monkeypatch):
    monkeypatch.setattr(checked_port, "MAX_IN_FLIGHT", 10)


@pytest.mark.slow
@cases(WHILE_LOADING)
def test_an_error_while_loading_a_class_names_its_line_and_a_remedy(tmp_path, text, words):
    with pytest.raises(PluginError) as caught:
        register(written(tmp_path, text))
    assert_explained(caught.value, text, words)


@pytest.mark.slow
@pytest.mark.parametrize("as_file", [True, False], ids=["file", "class"])
@cases(BEFORE_THE_RUN)
def test_an_error_visible_in_the_source_of_a_class_is_reported_at_registration(
    tmp_path, text, words, as_file
):
    file = written(tmp_path, text)
    plugin = file if as_file else runpy.run_path(str(file), run_name="cell")["MyFlood"]
    with pytest.raises(PluginError) as caught:
        register(plugin)
    assert_explained(caught.value, text, words)


@pytest.mark.slow
@pytest.mark.usefixtures("low_limits")
@pytest.mark.parametrize("as_file", [True, False], ids=["file", "class"])
@cases(IN_THE_RUN)
def test_a_run_time_error_in_a_class_names_the_node_the_line_and_a_remedy(tmp_path, text, words, as_file):
    file = written(tmp_path, text)
    plugin = file if as_file else runpy.run_path(str(file), run_name="cell")["MyFlood"]
    with pytest.raises(PluginError, match=r"\(at node \d\)") as caught:
        simulate(plugin)
    assert_explained(caught.value, text, words)


RADIOS = [{"kind": "ideal"}, {"kind": "ideal", "order": "random"}, {"kind": "unit-disk"}]


@pytest.mark.slow
@pytest.mark.usefixtures("low_limits")
@pytest.mark.parametrize("in_editor", [True, False])
@pytest.mark.parametrize("radio", RADIOS, ids=str)
def test_a_flood_without_duplicate_check_is_stopped_with_an_error_on_every_radio_model(radio, in_editor):
    (spec,) = load_answer("mine.py", NO_STOP, BUILT_IN.values())
    add([replace(spec, origin=replace(spec.origin, in_editor=in_editor))])
    run = Run(load_scenario({**GRID, "radio": radio, "duration_s": 30}), drawn=False)
    with pytest.raises(PluginError, match="messages multiply") as caught:
        run.advance(30)
    assert_explained(caught.value, NO_STOP, "Press Check" if in_editor else "`ringcast check`")


@pytest.mark.slow
def test_periodic_retransmissions_on_a_shared_medium_are_not_a_message_storm(tmp_path):
    text = source("if sender is None:\n    self.every(0.02, self.all.flood, p)")
    simulate(written(tmp_path, text), radio={"kind": "unit-disk"}, duration_s=9)


@pytest.mark.slow
def test_the_iteration_limit_of_a_loop_grows_with_the_network_and_the_node_state(tmp_path):
    long = "if sender is None:\n    for _ in range(300_000):\n        pass"
    with pytest.raises(PluginError, match="exceeded 200,000 iterations"):
        simulate(written(tmp_path, source(long)))
    simulate(written(tmp_path, source(long)), topology={"kind": "grid", "rows": 12, "cols": 12})
    simulate(written(tmp_path, source(long, start="self.table = [0] * 20_000")))


def test_registering_the_protocol_base_class_or_an_instance_is_refused():
    class Mine(Protocol):
        pass

    for wrong, words in ((Protocol, "Pass a subclass"), (Mine(), "without parentheses: Mine")):
        with pytest.raises(PluginError, match=rf"test_class_mistakes\.py:\d+: .*{words}"):
            register(wrong)
