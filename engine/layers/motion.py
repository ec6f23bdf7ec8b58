"""This layer marks a node as restless if its links keep changing. Such a node rarely repairs tree and ring.

Source: docs/psvr2.md. Stabilises: yes. Once its links stay as they are, a node is calm after `restless_s`.
A neighbour that fails and returns is two changes, so single faults heal at full speed.
"""

from collections.abc import Callable
from typing import Annotated, NamedTuple, Protocol

from engine.core.declare import Column, Int, Layer, Net, Param, Seconds, Table
from engine.layers.neighbourhood import NEVER, HoodState, slots
from engine.layers.repetition import CHECKSUMS, mixed

CHANGES = 4  # so many changes of links within `restless_s` make a node restless
APART = 1.5  # hello periods: changes that are closer count as one
SLOWER = 16  # a restless node acts in one of so many periods


class Motion(NamedTuple):
    """The times at which a node's links changed, the latest first. A time becomes NEVER after `restless_s`."""

    links: Annotated[Column[int], Int("checksum of the links in use", 0, CHECKSUMS)]
    changed: Annotated[Table[float], str(CHANGES), Seconds("links changed", start=NEVER)]


class MotionState(HoodState, Protocol):
    """A stack that notices motion."""

    @property
    def motion(self) -> Motion: ...


def watch_links(st: MotionState, net: Net, v: int) -> None:
    """Every hello period: record the time if v's set of links has changed, and forget changes older than `restless_s`.

    The set is compared by a checksum. Changes in quick succession count as one.
    """
    changed, now, links = st.motion.changed[v], net.now(), 0
    for j in slots(st, v):
        if st.hood.up[v][j] == 1:
            links = mixed(links, st.hood.peer[v][j] + 1)
    if links != st.motion.links[v] and now - changed[0] > APART * st.par.hello_s:
        for i in range(CHANGES - 1, 0, -1):
            changed[i] = changed[i - 1]
        changed[0] = now
    st.motion.links[v] = links
    for i in range(CHANGES):
        if not 0.0 <= now - changed[i] < st.par.restless_s:
            changed[i] = NEVER


def is_restless(st: MotionState, v: int, now: float) -> bool:
    """Whether v's links changed CHANGES times within `restless_s`. A memory fault hardly ever writes such times."""
    for i in range(CHANGES):
        if not 0.0 <= now - st.motion.changed[v][i] < st.par.restless_s:
            return False
    return True


def takes_turn(st: MotionState, net: Net, v: int) -> bool:
    """Whether a higher layer's periodic rule should run now. If v's links keep changing, the chance is 1/SLOWER."""
    return not is_restless(st, v, net.now()) or net.uniform(v) * SLOWER < 1.0


def facts(st: MotionState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's (label, value, help) rows about node v, which are empty unless v is restless."""
    if NEVER in st.motion.changed[v]:
        return []
    return [("Links", "keep changing", f"restless: {CHANGES} changes within {st.par.restless_s:g} s")]


MOTION = Layer(
    name="motion",
    key="motion",
    title="Motion",
    summary="A node whose links keep changing is restless: it repairs tree and ring rarely, and floods publications.",
    state=Motion,
    every={watch_links: "hello_s"},
    on={},
    facts=facts,
    params=(
        Param(
            "restless_s",
            30.0,
            "Restless within",
            f"A node is restless if its links changed {CHANGES} times within this time. 0: never.",
            0.0,
            600.0,
            "s",
        ),
    ),
)
