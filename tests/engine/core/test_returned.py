"""Tests that unacknowledged unicast messages are returned to their sender, on every radio and in both engines."""

import json
from typing import Annotated, Any, NamedTuple

import pytest

from engine import registry
from engine.core.declare import (
    Column,
    Input,
    Int,
    Ints,
    Layer,
    Message,
    Net,
    Period,
    ProtocolSpec,
    Seconds,
    Table,
)
from engine.run.run import Run
from tests.engine.cases import differences, seen
from tests.engine.support import play


class Post(NamedTuple):
    """What a node keeps."""

    peer: Annotated[Table[int], "slot", Input("neighbour")]
    sent: Annotated[Table[int], "slot", Int("Letters sent", 0, 1 << 30)]
    got: Annotated[Column[int], Int("Letters received", 0, 1 << 30)]
    returned: Annotated[Table[int], "slot", Int("Letters that came back", 0, 1 << 30)]
    latest: Annotated[Column[float], Seconds("When a letter last came back")]
    wrong: Annotated[Column[int], Int("Letters that came back changed", 0, 1 << 30)]


class Letter(NamedTuple):
    """For one neighbour; it tells to whom, and what was sent before."""

    goal: Annotated[int, Int("for", 0, "node")]
    size: Annotated[int, Int("entries", 0, 99)]
    counts: Annotated[Ints, Int("count", 0, 1 << 30)]


def write(st: Any, net: Net, v: int) -> None:
    """Send a letter to each neighbour."""
    for j in range(len(st.post.peer[v])):
        st.post.sent[v][j] += 1
        net.unicast(v, j, Letter(st.post.peer[v][j], j + 1, st.post.sent[v]))


def on_letter(st: Any, net: Net, v: int, j: int, m: Letter) -> None:
    st.post.got[v] += 1


def letter_back(st: Any, net: Net, v: int, j: int, m: Letter) -> None:
    """Count a returned letter, and count it as wrong if it differs from what was sent to this slot."""
    st.post.returned[v][j] += 1
    st.post.latest[v] = net.now()
    if m.goal != st.post.peer[v][j] or m.size != j + 1 or m.counts[j] > st.post.sent[v][j]:
        st.post.wrong[v] += 1


POST = ProtocolSpec(
    name="post",
    title="Post",
    summary="Nodes write letters, and count what comes back.",
    source="",
    layers=(
        Layer(
            name="post",
            key="post",
            title="Post",
            summary="Letters to every neighbour.",
            state=Post,
            every={write: "write_s"},
            on={Letter: on_letter},
            back={Letter: letter_back},
            messages=(Message(Letter, "LETTER", "structure", "A letter."),),
            params=(Period("write_s", 1.0, "Period", "How often a node writes."),),
        ),
    ),
    stabilises=False,
)
NODES = [{"id": f"n{v}", "x": 25 * v, "y": 0} for v in range(5)]
RADIOS: list[dict[str, Any]] = [
    {"kind": "ideal", "loss": 0.3},
    {"kind": "ideal", "order": "random"},
    {"kind": "unit-disk"},
]


def document(radio: dict[str, Any]) -> dict[str, Any]:
    """Return a scenario with five nodes in a line, in which one node and one link fail."""
    return {
        "version": 1,
        "topology": {"kind": "explicit", "nodes": NODES, "range_m": 30},
        "radio": radio,
        "protocol": {"name": "post"},
        "protocol_defaults": "declared",
        "events": [
            {"t": 5, "do": "fail-node", "node": "n4"},
            {"t": 7, "do": "fail-link", "link": ["n0", "n1"]},
        ],
        "duration_s": 20,
    }


@pytest.fixture(autouse=True)
def _post(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(registry.PROTOCOLS, "post", POST)


@pytest.mark.parametrize("radio", RADIOS, ids=lambda radio: radio.get("order", radio["kind"]))
def test_an_unacknowledged_unicast_is_returned_to_its_sender_unchanged(radio: dict[str, Any]) -> None:
    run = play(document(radio), 20.5)
    post = run.simulation.sim.st.post
    sent, returned = (sum(map(sum, column)) for column in (post.sent, post.returned))
    assert returned > 20
    assert sum(post.wrong) == 0
    assert 0 <= sent - sum(post.got) - returned <= 8  # of node n4, and under way
    assert post.returned[3][1] >= 14


@pytest.mark.slow
@pytest.mark.parametrize("radio", RADIOS, ids=lambda radio: radio.get("order", radio["kind"]))
def test_a_run_with_failed_unicasts_is_identical_in_both_engines_and_after_resuming_a_snapshot(
    radio: dict[str, Any],
) -> None:
    straight, fast = play(document(radio)), play(document(radio), engine="compiled")
    assert not differences(seen(straight), seen(fast))
    resumed = Run.resume(json.loads(json.dumps(play(document(radio), 10.003).snapshot())))
    resumed.advance(20.0)
    assert resumed.digest == straight.digest
