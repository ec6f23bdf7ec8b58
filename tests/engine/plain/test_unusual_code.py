"""Tests that less common Python in a protocol's class keeps its meaning when the class is recompiled, saved and sent."""

import importlib.util
from enum import Flag
from itertools import count

import pytest

import ringcast
from engine.core.errors import PluginError
from engine.core.trace import CHUNK
from engine.plugins import load
from engine.run.run import Run
from ringcast import NodeId, message
from tests.engine.plain.test_interface import Logging, nodes, simulate
from tests.engine.support import publish

pytestmark = pytest.mark.usefixtures("own_registry")


def resumed(run, until):
    """Resume a run from its snapshot, and simulate it until this time."""
    run = Run.resume(run.snapshot())
    run.advance(until)
    return run


def test_a_restored_timer_calls_the_same_inherited_private_or_decorated_method():
    def unnamed(method):
        return lambda self: method(self) or None

    class Base(Logging):
        def tick(self):
            self.note("base")

    class Methods(Base):
        def start(self):
            super().start()
            for k, method in enumerate((super().tick, self.__private, self.decorated), 2):
                self.after(k, method)

        def tick(self):
            self.note("overridden")

        def __private(self):
            self.note("private")

        @unnamed
        def decorated(self):
            self.note("decorated")

    node = nodes(resumed(simulate(Methods, until=1), 5))[0]
    assert node.log == [(2, "base"), (3, "private"), (4, "decorated")]


class Phase:
    pass


NOBODY, IDLE = object(), Phase()


def test_a_snapshot_preserves_sentinel_objects_and_the_state_of_itertools_count():
    class Constants(Logging):
        def start(self):
            super().start()
            self.parent, self.phase, self.root, self.numbers = NOBODY, IDLE, NodeId(0), count(5, 2)
            next(self.numbers)
            self.after(2, self.look)

        def look(self):
            self.note(self.parent is NOBODY, self.phase == IDLE, str(self.root), next(self.numbers))

    assert nodes(resumed(simulate(Constants, until=1), 5))[0].log == [(2, True, True, "0", 7)]


def test_a_node_id_in_a_corrupted_message_has_the_name_of_that_node():
    class Naming(Logging):
        def publish(self, p):
            self.all.about(self.id)

        @message
        def about(self, sender, node: NodeId):
            self.note(int(node), str(node))

    events = [publish("0", 1), {"t": 1.002, "do": "corrupt-messages", "share": 1}]
    ((_, number, name),) = nodes(simulate(Naming, events))[1].log
    assert name == str(number)


NUMBERS = [-1, 3, 8, 17, 64]  # Python's own sets have another order
GROUPS = {"first": [(set(NUMBERS),)]}


class Slotted:
    __slots__ = ("number",)

    def __init__(self, number):
        self.number = number


def test_sets_from_closures_defaults_and_constants_iterate_in_sorted_order():
    enclosed = set(NUMBERS)

    class Sources(Logging):
        _private = frozenset(NUMBERS)

        def start(self, default=frozenset(NUMBERS)):
            super().start()
            slotted = [x.number for x in set(map(Slotted, NUMBERS[::-1]))]
            found = enclosed, default, self._private, GROUPS["first"][0][0], set(NUMBERS), slotted
            self.orders, self.hidden = [list(x) for x in found], self.shadow(7)
            made = {0: 0}.keys().__or__([1])
            self.is_set = [isinstance(made, set), isinstance(made, list | set)]
            match made:
                case set():
                    self.is_set.append(True)

        def shadow(self, set):
            return set

    node = nodes(simulate(Sources, duration=1))[0]
    assert (node.orders, node.hidden, node.is_set) == ([NUMBERS] * 6, 7, [True] * 3)


def test_a_set_of_timers_iterates_in_creation_order_even_if_their_node_has_cyclic_data():
    class Many(Logging):
        def start(self):
            super().start()
            self.timers = {self.after(5, self.note, k) for k in range(3)}

    node = nodes(simulate(Many, until=1))[0]
    node.unsortable = []
    node.unsortable.append(node.unsortable)
    assert [timer._arguments for timer in node.timers] == [(0,), (1,), (2,)]


def test_a_file_that_was_edited_after_its_import_does_not_change_the_class(tmp_path):
    file = tmp_path / "edited.py"
    source = "from ringcast import Protocol\nclass Edited(Protocol):\n"
    source += "    def start(self): self.x = self.id + 5\n    def publish(self, p): pass\n"
    file.write_text(source)
    found = importlib.util.spec_from_file_location("edited", file)
    module = importlib.util.module_from_spec(found)
    found.loader.exec_module(module)
    file.write_text(source.replace("+", "-"))
    assert nodes(simulate(module.Edited, duration=1))[0].x == 5


class Option(Flag):
    ACK = 1
    URGENT = 2


def test_a_message_argument_of_combined_enum_flags_arrives_unchanged():
    class Flags(Logging):
        def publish(self, p):
            self.all.tell([Option.ACK | Option.URGENT, Option(0)])

        @message
        def tell(self, sender, options: list[Option]):
            self.note(*options)

    assert nodes(simulate(Flags, [publish("0", 1)]))[1].log == [(1.01, Option(3), Option(0))]


def test_metric_names_exclude_dict_keys_in_count_calls_and_custom_parameters_are_listed_first():
    class Counting(Logging):
        limit: int = 3

        def publish(self, p):
            self.count("one" if self.mode == "push" else "other", self.sizes["key"] + len(self.neighbours))

    (spec,) = ringcast.register(Counting)
    assert (list(dict(spec.own_metrics)), spec.all_params()[0].name) == (["one", "other"], "limit")


@pytest.mark.slow
def test_the_digest_buffer_stays_bounded_when_only_the_timers_of_a_protocol_class_fire():
    class Chatty(Logging):
        def start(self):
            self.every(0.01, self.all.text, "x" * (CHUNK // 2))

        @message
        def text(self, sender, text):
            pass

    assert len(simulate(Chatty, n=2, until=0.5).simulation.sim.digest.words) < 18 * CHUNK


def test_an_error_in_a_lazily_evaluated_annotation_names_its_source_line():
    """The descriptor stands for the deferred annotations of Python 3.14."""
    source = """from ringcast import Protocol
def __annotate__(cls):
    return {"chance": Missing}
class Late(type):
    __dict__ = property(lambda cls: __annotate__(cls))
class Deferred(Protocol, metaclass=Late):
    def publish(self, p): pass
"""
    with pytest.raises(PluginError, match=r"late\.py:3: .*Missing"):
        load.load_answer("late.py", source, [])
