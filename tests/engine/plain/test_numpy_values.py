"""Tests NumPy's scalars as the defaults of parameters, and as nodes in messages."""

from typing import Annotated

import numpy as np

from engine.plain.encoding import Reader, Types, Writer
from engine.plain.parameters import Parameters
from ringcast import NodeId, Protocol


def test_numpys_defaults_give_the_same_parameters_as_pythons():
    def declared(whole, real, flag):
        class Defaults(Protocol):
            k: Annotated[int, (whole(1), whole(5))] = whole(2)
            share: float = real(0.5)
            wait_s: float = whole(3)
            eager: bool = flag(1)
            sink: NodeId = whole(7)
            roots: frozenset[NodeId] = frozenset({whole(1)})

        return repr(Parameters(Defaults).declared)

    assert declared(np.int64, np.float32, np.bool_) == declared(int, float, bool)


def test_a_node_from_an_array_arrives_as_a_node_unless_an_integer_is_allowed():
    for hint, kind, text in ((NodeId, NodeId, "b"), (NodeId | None, NodeId, "b"), (NodeId | int, int, "1")):
        codec, out = Types().declared(hint), Writer("ab".__getitem__)
        arriving = codec.write(np.array([NodeId(1)])[0], out), codec.read(Reader(out.words, [], out.name_of))
        assert [(type(x), str(x)) for x in arriving] == [(kind, text)] * 2
