"""In flooding, every node forwards every publication once.

Source: the baseline of the slides. Stabilises: yes. A node remembers the numbers of the last `memory` publications for
`remember_s`, so whatever a fault wrote there expires. There is no routing structure that could be wrong.
A publication takes n messages: one broadcast by the publisher, and one by each other node of its partition, leaves
included.

Weaknesses, kept on purpose: the cost does not depend on the number of subscribers. With more publications in flight than
the memory holds, a node treats an old publication as new, passes it on again and delivers it twice. So the memory is sized
from the scenario, unless it is set. A path without a cycle has fewer than n hops, so frames that have made more hops are
dropped; otherwise such copies could multiply for ever.
"""

from collections.abc import Callable
from typing import Annotated, NamedTuple, Protocol

from engine.core.declare import NONE, Column, Input, Int, Layer, Message, Net, Param, ProtocolSpec, Table
from engine.core.demand import Size
from engine.core.profile import Family, Profile
from engine.core.promises import Promises
from engine.layers import application
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.layers.duplicates import SINCE, remember_for
from engine.layers.neighbourhood import NEIGHBOURHOOD, HoodState
from engine.layers.overflows import FORGOTTEN, HORIZON, note_replaced

LARGEST = (1 << 31) - 1  # publication number
MOST = 1024  # publications remembered
FOR_EVER = 1e9  # a time after the end of every run: an entry with this time never expires


class Flood(NamedTuple):
    """A node's subscriptions, and the publications that it has seen."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    seen: Annotated[Table[int], "memory", Int("publication seen", NONE, LARGEST, NONE)]
    next: Annotated[Column[int], Int("index of the next entry", 0, MOST - 1)]
    seen_at: Annotated[Table[float], "memory", SINCE]
    memory_overflows: Annotated[Column[int], FORGOTTEN]
    memory_horizon: Annotated[Column[int], HORIZON]


class Pub(NamedTuple):
    """A publication, with its hop count."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, "n")]


class FloodState(HoodState, Protocol):
    """The complete state, as rules see it."""

    @property
    def flood(self) -> Flood: ...


def on_subscribe(st: FloodState, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.flood.wants[v] |= 1 << m.channel


def on_unsubscribe(st: FloodState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.flood.wants[v] &= ~(1 << m.channel)


def on_publish(st: FloodState, net: Net, v: int, j: int, m: Publish) -> None:
    if not is_known(st, v, m.publication, net.now()):
        remember(st, v, m.publication, net.now())
    net.broadcast(v, Pub(m.channel, m.publication, 1))


def on_pub(st: FloodState, net: Net, v: int, j: int, m: Pub) -> None:
    if is_known(st, v, m.publication, net.now()):
        return
    remember(st, v, m.publication, net.now())
    if st.flood.wants[v] >> m.channel & 1:
        net.deliver(v, m.channel, m.publication)
    if m.hops < st.env.n:
        net.broadcast(v, Pub(m.channel, m.publication, m.hops + 1))


def is_known(st: FloodState, v: int, publication: int, now: float = 0.0) -> bool:
    """Whether v has seen this publication within the last `remember_s` seconds."""
    seen = st.flood.seen[v]
    for k in range(st.par.memory):
        if seen[k] == publication and now - st.flood.seen_at[v][k] <= st.par.remember_s:
            return True
    return False


def remember(st: FloodState, v: int, publication: int, now: float = FOR_EVER) -> None:
    """Store a publication's number in v's memory, replacing the oldest entry."""
    k = st.flood.next[v] % st.par.memory
    # Overwriting an entry that has not expired may let a duplicate through, so the overflow statistics are updated.
    is_live = now - st.flood.seen_at[v][k] <= st.par.remember_s
    note_replaced(st.flood, v, st.flood.seen[v][k], publication, is_live)
    st.flood.seen[v][k] = publication
    st.flood.seen_at[v][k] = now
    st.flood.next[v] = (k + 1) % st.par.memory


def facts(st: FloodState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    held = sum(x != NONE for x in st.flood.seen[v])
    return [("Publications seen", f"{held} of at most {st.par.memory}", "older ones are forgotten")]


FLOOD = Layer(
    name="flooding",
    key="flood",
    title="Flooding",
    summary="Each node forwards a publication to all neighbours, unless it remembers having seen it.",
    state=Flood,
    every={},
    on={Subscribe: on_subscribe, Unsubscribe: on_unsubscribe, Publish: on_publish, Pub: on_pub},
    messages=(
        Message(Pub, "PUB", "publication", "A publication, which every node forwards.", shown=("hops",)),
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    facts=facts,
    needs_judge=False,  # It keeps no routes. Remove this line if you add any, or the healing time will ignore them.
    params=(
        Param(
            "memory",
            16,
            "Memory",
            "How many publications a node remembers. With more in flight at once, it delivers "
            "duplicates. By default it grows with the scenario.",
            1,
            MOST,
            size=Size(lambda demand: demand.publications_within(demand.crossing_s)),
        ),
        remember_for(6.0, crossings=1),
    ),
)


FLOODING = ProtocolSpec(
    name="flooding",
    title="Flooding",
    summary="Each node forwards each publication once: n messages, however few nodes subscribe.",
    source="the baseline of the slides",
    layers=(NEIGHBOURHOOD, FLOOD),
    params=(application.CHANNELS,),
    requests=application.REQUESTS,
    stabilises=True,
    promises=Promises(settle_s=8.0, deliver_s=1.0, subscribe_s=0.0),
    profile=Profile(
        full_name="Flooding",
        family=Family.TREES,
        how="The publisher broadcasts to its neighbours. Every node that hears a publication for the first time "
        "broadcasts it once more, and delivers it if it subscribes. There are no routes that could be "
        "wrong, but each publication costs one message for every node.",
        assumes=(
            "Each publication has a unique number, and nodes remember all publications that are still in flight.",
        ),
    ),
)
