"""Declares the requests with which an application subscribes, unsubscribes and publishes on channels."""

from collections.abc import Mapping
from typing import Annotated, Any, NamedTuple

from engine.core.declare import Column, Int, Message, Param, Period, Role
from engine.core.errors import ScenarioError
from engine.layers.shown import Shown


class Subscribe(NamedTuple):
    """The application subscribes to a channel."""

    channel: Annotated[int, Int("channel", 0, "channel")]


class Unsubscribe(NamedTuple):
    """The application unsubscribes from a channel."""

    channel: Annotated[int, Int("channel", 0, "channel")]


class Publish(NamedTuple):
    """The application publishes."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]


REQUESTS = (
    Message(Subscribe, "subscribe", "local", "The application subscribes."),
    Message(Unsubscribe, "unsubscribe", "local", "The application unsubscribes."),
    Message(Publish, "publish", "local", "The application publishes."),
)
CHANNELS = Param(
    "channels",
    8,
    "Channels",
    "The maximum number of channels.",
    1,
    32,
    symbol="n_c",
    role=Role.CHANNELS,
)
LEASES = (
    Param(
        "lease_s",
        10.0,
        "Lease",
        "How often subscriptions are renewed.",
        0.2,
        600.0,
        "s",
        symbol="δ_S",
        phrase="leases every",
        renews=True,
    ),
    Param(
        "forget_s",
        25.0,
        "Forget after",
        "How long nodes remember a subscriber that does not renew. Use more than two leases.",
        0.5,
        2000.0,
        "s",
        symbol="T_w/back",
        role=Role.FORGET,
        multiple_of="lease_s",
        phrase="entries expire after",
    ),
    Period("clean_s", 1.0, "Clean period", "How often nodes remove expired entries.", symbol="T_clean"),
)


def basis_changed(wants: Column[int], truth: Any) -> bool:
    """Return whether the tree or the subscriptions have changed, so that a judge must recompute the correct routes.

    `wants` has the channels that each node subscribes to. The call saves a copy in `truth` for the next comparison.
    """
    known, changed = truth.pubsub.wants, bool(truth.changed[0])
    for v in range(len(wants)):
        if known[v] != wants[v]:
            known[v], changed = wants[v], True
    return changed


def check_leases(par: Mapping[str, Any]) -> list[str]:
    """Return warnings about the lease parameters. Raise ScenarioError if entries would expire between renewals."""
    lease, forget, clean = par["lease_s"], par["forget_s"], par["clean_s"]
    if forget <= 2 * lease:
        problem = "live subscribers would be forgotten between two renewals"
        allowed = f"more than 2·lease_s = {2 * lease:g} s"
        raise ScenarioError("protocol.params.forget_s", forget, allowed, problem)
    if clean > forget:
        return [
            f"clean_s = {clean:g} s is longer than forget_s: stale entries stay for up to {clean:g} s more"
        ]
    return []


def renewed(age: float, lease: float) -> str:
    """Format the age of an entry in seconds for the inspector, and mark it as stale if it exceeds the lease."""
    seconds, stale = max(0.0, float(age)), bool(age > lease)
    return Shown.of(f"{seconds:.1f} s ago" + ", stale" * stale, seconds=round(seconds, 1), stale=stale)
