"""This layer repairs routes: when the brokers' tree has stopped changing, subscribers renew their subscriptions.

The rules of MFT §5 update the routes correctly for one migration at a time. After several at once, a merge, a restart or a
lost message they can leave wrong routes for good: hop counts only make a route likely to be right. The paper has no rule
for that, so this layer is ours.

The layer above sends a `Doubt` when it sees such a case. A broker whose latest doubt is 2·`silence_s` old floods a RENEW,
and every node that hears it tells the layer above to `Resubscribe`. A broker with a recent doubt stops the flood, for it
will start its own. So a network that keeps changing pays little, and one that never changes pays nothing.

Stabilises: no. Nothing here is periodic.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Handler,
    Hops,
    Layer,
    Message,
    Net,
    NodeId,
    Param,
    Seconds,
    Voids,
)
from engine.core.promises import Promise
from engine.layers.broker_routes import RoutesState, tell_brokers
from engine.layers.broker_tree import NEVER, is_broker, is_recent

RENEW = 0  # the index of "renew" among the choices of `repair`


class Repair(NamedTuple):
    """Whether a node doubts the routes, and when they were renewed."""

    doubted: Annotated[Column[float], Seconds("Latest doubt", start=NEVER)]
    renewed: Annotated[Column[float], Seconds("Latest RENEW", start=NEVER)]


class Doubt(NamedTuple):
    """From the layer above: routes may be wrong."""

    node: Annotated[int, NodeId("node")]


class Calm(NamedTuple):
    """A timer message: the node's latest doubt may now be old enough for a RENEW."""

    node: Annotated[int, NodeId("node")]


class Renew(NamedTuple):
    """Asks all subscribers to subscribe again."""

    h: Annotated[int, Hops("hops")]


class Poll(NamedTuple):
    """Asks a broker's clients to subscribe again. It is a broadcast, because the broker may have forgotten them."""

    broker: Annotated[int, NodeId("broker")]


class Resubscribe(NamedTuple):
    """To the layer above: tell all brokers what this node wants."""

    node: Annotated[int, NodeId("node")]


class RepairState(RoutesState, Protocol):
    """A protocol's state with this layer."""

    @property
    def repair(self) -> Repair: ...


def doubt(st: RepairState, net: Net, v: int) -> None:
    """Tell the repair layer that v's routes may be wrong, unless repair is turned off. The layer above calls this."""
    if st.par.repair == RENEW:
        net.after(v, 0.0, Doubt(v))


def has_doubt(st: RepairState, v: int) -> bool:
    """Whether v suspects wrong routes, and is waiting for the tree to stop changing before it has them renewed."""
    return st.repair.doubted[v] != NEVER


def on_doubt(st: RepairState, net: Net, v: int, j: int, m: Doubt) -> None:
    """Record that v's routes may be wrong, and start the timer for their renewal unless it is already running."""
    if not 0.0 <= net.now() - st.repair.doubted[v] <= 2.0 * st.par.silence_s:
        net.after(v, 2.0 * st.par.silence_s, Calm(v))
    st.repair.doubted[v] = net.now()


def on_calm(st: RepairState, net: Net, v: int, j: int, m: Calm) -> None:
    """Ask all subscribers to resubscribe (RENEW) if v last suspected wrong routes 2·`silence_s` ago, or keep waiting."""
    left_s = st.repair.doubted[v] + 2.0 * st.par.silence_s - net.now()
    if left_s > 0.0:
        net.after(v, left_s, m)
    elif has_doubt(st, v):
        st.repair.doubted[v] = NEVER
        on_renew(st, net, v, NONE, Renew(0))


def on_renew(st: RepairState, net: Net, v: int, j: int, m: Renew) -> None:
    """Forward a RENEW once, and make v subscribe again after a random delay, so that the floods of SUBs do not collide."""
    # Stop if v has just handled a RENEW, or if it has recently suspected wrong routes and will start its own RENEW.
    if is_recent(st, net, st.repair.renewed[v]) or is_recent(st, net, st.repair.doubted[v]):
        return
    st.repair.renewed[v] = net.now()
    net.after(v, net.uniform(v) * st.par.silence_s, Resubscribe(v))
    if is_broker(st, v) and m.h < st.env.n:
        tell_brokers(st, net, v, j, Renew(m.h + 1))
        # The POLL passes the request on to this broker's clients.
        net.broadcast(v, Poll(v))


def on_poll(st: RepairState, net: Net, v: int, j: int, m: Poll) -> None:
    """At a client, treat a POLL from its own broker as a RENEW."""
    if not is_broker(st, v) and j == st.overlay.parent[v]:
        on_renew(st, net, v, j, Renew(0))


def doubt_lost(st: RepairState, net: Net, v: int, j: int, m: Any) -> None:
    """Handle a routing message that was not acknowledged, by telling the repair layer that routes may now be wrong."""
    doubt(st, net, v)


def facts(st: RepairState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    if has_doubt(st, v):
        return [("Routes", "in doubt", "they are renewed when the tree has stopped changing")]
    renewed = st.repair.renewed[v]
    return [("Routes", "not in doubt", "" if renewed == NEVER else f"renewed at {renewed:.1f} s")]


HANDLERS: dict[type, Handler] = {Doubt: on_doubt, Calm: on_calm, Renew: on_renew, Poll: on_poll}
ROUTE_REPAIR = Layer(
    name="repair",
    key="repair",
    title="Repair",
    summary="After changes that may have left wrong routes, subscribers subscribe again.",
    state=Repair,
    every={},
    on=HANDLERS,
    back={Renew: doubt_lost},
    messages=(
        Message(Renew, "RENEW", "structure", "Asks all subscribers to subscribe again.", shown=("h",)),
        Message(Poll, "POLL", "structure", "Asks a broker's clients to subscribe again."),
        Message(Doubt, "doubt", "local", "Routes may be wrong."),
        Message(Calm, "calm", "local", "The tree may have stopped changing."),
        Message(Resubscribe, "resubscribe", "local", "The node subscribes again."),
    ),
    facts=facts,
    params=(
        Param(
            "repair",
            "renew",
            "Repair",
            "What happens after several migrations at once, a merge, a restart or a lost message.",
            choices=(
                ("renew", "subscribers subscribe again when the tree has stopped changing"),
                ("none", "nothing, as in the paper: routes may stay wrong"),
            ),
            voids=(
                Voids(
                    "none",
                    tuple(p for p in Promise if p is not Promise.QUIET),
                    "Several migrations at once, a merge or a restart can leave wrong routes.",
                ),
            ),
        ),
    ),
)
