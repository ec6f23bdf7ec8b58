"""Tests how a node's memory is counted in entries. The expected counts follow from the rules in `engine.plain.entries`."""

from array import array
from collections import OrderedDict, deque
from dataclasses import dataclass
from fractions import Fraction
from functools import partial
from io import StringIO
from itertools import chain

import numpy as np
import pytest

from engine.plain.entries import entries_of
from engine.plain.protocol import Fire, Protocol, Timer
from engine.plain.values import Publication, node_id

IDS = list(range(500))


class Node(Protocol):
    __slots__ = ("in_slot",)

    def __init__(self, **attributes):
        self._ringcast_timers = {}
        for name, value in attributes.items():
            setattr(self, name, value)


@dataclass(slots=True)
class Record:
    held: object


class Labelled(list):
    def __init__(self, held):
        self.held = held


class Callable:
    def __init__(self, held):
        self.held = held

    def __call__(self):
        return self.held


def count(node, most=10**6):
    """Return the total number of entries in a node."""
    return sum(entries_of(node, {"x", "in_slot"}, most).values())


@pytest.mark.parametrize(
    ("value", "entries"),
    [
        (2**64 - 1, 0),
        (1.5, 0),
        (set(), 0),
        (deque(IDS), 500),
        ([None] * 500, 500),
        ([[] for _ in IDS], 500),
        (dict.fromkeys(IDS, 1.0), 1000),
        (OrderedDict(a=set(IDS), b=frozenset(IDS)), 1002),
        ([(1, 2)] * 500, 1000),
        ([Publication(1, 0, node_id(0, "a"))] * 2, 6),
        (1 << 499, 500),
        ("x" * 500, 500),
        (bytearray(500), 500),
        (array("q", IDS), 500),
        (np.zeros((10, 50)), 500),
        (Record(IDS), 500),
    ],
    ids=lambda x: type(x).__name__,
)
def test_the_memory_count_of_a_node_attribute_is_the_number_of_items_that_it_holds(value, entries):
    assert count(Node(x=value)) == count(Node(in_slot=value)) == entries


def closure(held):
    return lambda: held


HIDING_PLACES = [
    Labelled, Callable, closure, iter, chain, lambda ids: ids.append, lambda ids: partial(max, ids),
    lambda ids: lambda held=ids: held, lambda ids: (x for x in ids), lambda ids: StringIO(str(ids)),
    lambda ids: Fraction(1 << len(ids), 3), lambda ids: Callable(ids).__call__, lambda ids: {0: ids}.values(),
]  # fmt: skip


@pytest.mark.parametrize("hide", HIDING_PLACES)
def test_data_inside_closures_iterators_and_other_objects_counts_as_memory(hide):
    assert count(Node(x=hide(IDS))) >= len(IDS)


def test_timer_arguments_and_generated_attribute_names_count_as_memory():
    node = Node(**{f"s{k:03}": True for k in IDS})
    node._ringcast_timers[1] = Timer(Fire(1, 0), node, node.start, (IDS, 7), None)
    assert entries_of(node, set(), 10**6) == {"the pending timers": 502, "the attributes": 500 * 5}


def test_counting_memory_terminates_for_a_cyclic_list_and_for_a_huge_tree():
    cycle, tree = [1, 2], (0,)
    cycle.append(cycle)
    for _ in range(100):
        tree = (tree, tree)
    assert (count(Node(x=cycle)), count(Node(x=tree), 50)) == (3, 51)
