"""Tests the index of MPL's buffer against the code of version 2.3.0, which scans the buffer."""

import ast
import sys
from dataclasses import replace
from random import Random

import pytest

from backend.workbench import originals
from engine.core import storage
from engine.core.declare import NONE, Derived, fields
from engine.core.rng import Stream
from engine.layers.mpl_sets import Mpl
from engine.plugins.load import from_source
from engine.protocols.mpl import FORWARDING, MPL, Data, on_data
from engine.registry import BUILT_IN, add, register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.protocols.test_mpl import Node, control, data
from tests.engine.support import document_of, publish, subscribe

RELEASED = originals.read("mpl", 0x56C14341)
VARIABLES = [f.name for f in fields(Mpl) if not isinstance(f.kind, Derived)]

pytestmark = pytest.mark.usefixtures("own_registry")


def plug_in(text):
    """Register a source of MPL under the name `mine`, and return its protocol."""
    renamed = f"{text}\nfrom dataclasses import replace\nMINE = replace(MPL, name='mine')"
    return add(from_source("mine.py", renamed, BUILT_IN.values())[-1:])[0]


def faulty(seed):
    """Return the events and options of a short run with loss, a small buffer, expiry, reboots and corruption."""
    draw = Random(seed)
    events = [subscribe("3"), *(publish(draw.choice("0001234"), draw.uniform(0, 6)) for _ in range(60))]
    for node, t in zip("14", (draw.uniform(0, 5) for _ in range(2)), strict=True):
        events += [
            {"t": t, "do": "fail-node", "node": node},
            {"t": t + 0.7, "do": "restore-node", "node": node},
        ]
    for which in draw.sample(
        [
            {},
            {"field": "seed"},
            {"field": "sequence", "value": 3},
            {"field": "buffered_at"},
            {"field": "min_sequence"},
        ],
        seed % 4,
    ):
        events.append(
            {"t": draw.uniform(1, 6), "do": "corrupt", "node": draw.choice("02*"), "layer": "mpl", **which}
        )
    events += [{"t": draw.uniform(1, 6), "do": "corrupt-messages", "share": 1}] * (seed % 2)
    params = {
        "buffer": draw.choice([1, 3, 8, 40]),
        "keep_s": draw.choice([0.3, 2, 20]),
        "seed_lifetime_s": draw.choice([1, 1800]),
        "proactive": draw.choice([0, 1, 1]),
    }
    radio = {"kind": "ideal", "loss": draw.choice([0, 0.3, 0.6])}
    return sorted(events, key=lambda e: e["t"]), {"params": params, "radio": radio, "seed": seed}


def digest(name, seed, engine="interpreted"):
    events, options = faulty(seed)
    document = document_of(name, {"kind": "grid", "rows": 2, "cols": 3}, events, 8, **options)
    run = Run(load_scenario(document), engine=engine)
    run.advance(8)
    return run.digest


@pytest.mark.slow
def test_the_indexed_rules_do_what_the_scanning_rules_do_from_any_state_and_for_any_summary():
    scanning, draw = plug_in(RELEASED).layers[-1], Random(1)
    for buffer in (1, 5, 24):
        old, new = (Node(buffer=buffer, keep_s=3, seed_lifetime_s=9) for _ in range(2))
        for step in range(400):
            if step % 50 == 49:
                # Small numbers give the duplicates and ties that a uniformly random state would hardly have.
                rows = {"seed": range(NONE, 3), "sequence": range(40), "buffered_at": (0.0, old.time)}
                rows = {name: draw.choices(values, k=buffer) for name, values in rows.items()}
                for node in (old, new):
                    storage.corrupt(
                        MPL, node.st, Stream(step, "fault"), [0], [[1]], field_name="min_sequence", value=0
                    )
                    for name, row in rows.items():
                        getattr(node.st.mpl, name)[0][:] = row
            triples = [
                (draw.randrange(4), draw.randrange(70), draw.getrandbits(17))
                for _ in range(draw.randrange(5))
            ]
            summary = sum(sorted(triples) if step % 3 else triples, ())
            m = draw.choice([data(step % 50 + draw.randrange(20), draw.randrange(3)), control(*summary)])
            old.time = new.time = old.time + draw.choice([0, 0, 0.5, 2])
            for node, layer in ((old, scanning), (new, MPL.layers[-1])):
                due, node.timers = node.timers[:6], node.timers[6:]
                for message in (m, *(timer for _, timer in due)):
                    layer.on[type(message) if layer is not scanning else twin(layer, message)](
                        node.st, node, 0, 0, message
                    )
            assert (new.timers, new.sent, new.delivered) == (old.timers, old.sent, old.delivered)
            assert all(getattr(new.st.mpl, name)[0] == getattr(old.st.mpl, name)[0] for name in VARIABLES)


def twin(layer, message):
    """Return the layer's own class for a message."""
    return next(kind for kind in layer.on if kind.__name__ == type(message).__name__)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_runs_with_faults_have_the_digests_of_the_released_code(engine):
    plug_in(RELEASED)
    assert [digest("mpl", seed, engine) for seed in range(8)] == [digest("mine", seed) for seed in range(8)]


@pytest.mark.slow
@pytest.mark.parametrize("own", [("accept", "on_data", "on_publish"), ()])
def test_a_plug_in_with_the_released_state_can_mix_its_own_rules_with_imported_rules(own):
    """The released `accept` writes the buffer without the index, which the imported `on_control` reads."""
    tree = ast.parse(RELEASED)
    for k, node in enumerate(tree.body):
        if isinstance(node, ast.FunctionDef | ast.ClassDef) and node.name not in own:
            tree.body[k] = ast.ImportFrom("engine.protocols.mpl", [ast.alias(node.name)], 0)
    state = f"from typing import NamedTuple\nOwn = NamedTuple('Own', [(x, Mpl.__annotations__[x]) for x in {VARIABLES}])"
    plug_in(
        ast.unparse(tree)
        .replace("FORWARDING = ", f"{state}\nFORWARDING = ")
        .replace("state=Mpl", "state=Own")
    )
    assert [digest("mine", seed) for seed in (2, 3, 5)] == [digest("mpl", seed) for seed in (2, 3, 5)]


def test_a_plug_in_that_reads_only_the_fields_of_a_message_keeps_the_index():
    def own_data(st, net, v, j, m):
        if m.seed >= 0:
            on_data(st, net, v, j, m)

    layer = replace(FORWARDING, on={**FORWARDING.on, Data: own_data})
    (spec,) = register(replace(MPL, name="mine", layers=(*MPL.layers[:-1], layer)))
    assert spec.layers[-1].state is Mpl


def test_a_plug_in_with_the_built_in_layer_keeps_the_hash_that_sweeps_and_nodes_of_2_3_0_know():
    assert register(replace(MPL, name="mine"))[0].origin.digest == "86b860d56039f84f"


class Counting(list):
    """A row that counts how many of its entries are read, also by searches."""

    reads = 0

    def __getitem__(self, i):
        Counting.reads += 1
        return super().__getitem__(i)

    def __iter__(self):
        return map(self.__getitem__, range(len(self)))

    def index(self, value, begin=0, end=sys.maxsize):
        return begin + [self[i] for i in range(begin, min(end, len(self)))].index(value)


def reads(buffer, messages):
    """Return how many entries a node with a full buffer reads for the messages that `messages(node)` returns."""
    node = Node(buffer=buffer, summary_room=3072).hears(0, *map(data, range(buffer)))
    heard = messages(node)
    for field in fields(Mpl):
        if field.axes == ("buffer",):
            column = getattr(node.st.mpl, field.name)
            column[0] = Counting(column[0])
    Counting.reads = 0
    node.hears(0.1, *heard)
    return Counting.reads


def test_a_data_message_reads_equally_many_entries_in_a_small_and_in_a_large_buffer():
    def new_and_repeated(node):
        return [data(node.st.par.buffer + k // 2) for k in range(20)]

    assert 0 < reads(32, new_and_repeated) == reads(512, new_and_repeated)


def test_a_control_message_reads_a_few_entries_for_each_of_its_triples():
    assert 0 < reads(512, lambda node: [control(*node.summary())]) <= 12 * 512 // 16
