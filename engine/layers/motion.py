"""Motion: a node whose links keep changing is restless, and spends little on structures that would not last.

Source: docs/psvr2.md. Stabilises: yes. Once its links stay as they are, a node is calm after `restless_s`.
A neighbour that fails and returns is two changes, so single faults heal at full speed.
"""

from collections.abc import Callable
from typing import Annotated, NamedTuple, Protocol

from engine.core.declare import Column, Int, Layer, Net, Param, Seconds, Table
from engine.layers.neighbourhood import NEVER, HoodState, slots
from engine.layers.repetition import CHECKSUMS, mixed

CHANGES = 4  # within `restless_s` make a node restless
APART = 1.5  # hello periods: changes that are closer count as one
SLOWER = 16  # a restless node acts in one of so many periods


class Motion(NamedTuple):
    """When the links of a node changed: the latest first, NEVER after `restless_s`."""

    links: Annotated[Column[int], Int("checksum of the links in use", 0, CHECKSUMS)]
    changed: Annotated[Table[float], str(CHANGES), Seconds("links changed", start=NEVER)]


class MotionState(HoodState, Protocol):
    """A stack that notices motion."""

    @property
    def motion(self) -> Motion: ...


def watch_links(st: MotionState, net: Net, v: int) -> None:
    """Every hello period: note a change of links, and forget old ones."""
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
    """All stamps must be recent, so a memory fault hardly ever makes a node restless."""
    for i in range(CHANGES):
        if not 0.0 <= now - st.motion.changed[v][i] < st.par.restless_s:
            return False
    return True


def takes_turn(st: MotionState, net: Net, v: int) -> bool:
    """For timers above: whether to act in this period."""
    return not is_restless(st, v, net.now()) or net.uniform(v) * SLOWER < 1.0


def facts(st: MotionState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """(label, value, help) for a reader; nothing of a calm node."""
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
