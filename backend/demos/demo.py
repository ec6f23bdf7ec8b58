"""Defines a demo, and helper functions that write the commands of its scenario."""

from collections.abc import Iterable
from typing import Any

from pydantic import BaseModel, Field

Part = dict[str, Any]
CHANNEL = "news"
DURATION_S = 120
LONG_LEASES: Part = {"lease_s": 10, "forget_s": 25}
"""With these timers, a viewer can follow single renewals, and sees what happens between them."""


class Demo(BaseModel):
    """A small scenario that shows one property of a protocol, with a text that says what to look for."""

    look_for: str
    from_s: float = Field(description="the virtual time at which it opens, shortly before its point")
    scenario: dict[str, Any]


def written(
    protocol: str,
    name: str,
    look_for: str,
    network: Part,
    events: Iterable[Part],
    *,
    from_s: float,
    delay_s: float = 0.4,
    **params: Any,
) -> tuple[str, Demo]:
    """Build a demo, and return (protocol name, demo). The radio's delay is long enough to follow single messages.

    `look_for` tells the viewer what to watch, `from_s` is the time at which the demo opens, and `params` are the
    protocol's parameters.
    """
    scenario = {
        "version": 1,
        "name": name,
        "seed": 1,
        **network,
        "radio": {"kind": "ideal", "delay_s": delay_s},
        "protocol": {"name": protocol, "params": params},
        "events": sorted(events, key=lambda event: event["t"]),
        "duration_s": DURATION_S,
    }
    return protocol, Demo(look_for=look_for, from_s=from_s, scenario=scenario)


def subscribe(t: float, nodes: str) -> list[Part]:
    """Return the commands by which these nodes, separated by spaces, subscribe at time `t`."""
    return [{"t": t, "do": "subscribe", "node": node, "channel": CHANNEL} for node in nodes.split()]


def publish(t: float, node: str, every_s: float = 8, times: int = 8) -> list[Part]:
    """Return the commands by which the node publishes repeatedly from `t` on, so that a user can watch again."""
    return [{"t": t + k * every_s, "do": "publish", "node": node, "channel": CHANNEL} for k in range(times)]


def cut(t: float, a: str, b: str) -> Part:
    """Return the command that fails the link between `a` and `b` at time `t`."""
    return {"t": t, "do": "fail-link", "link": [a, b]}


def restart(t: float, node: str) -> list[Part]:
    """Return the commands that fail a node and restore it a second later, with empty memory."""
    return [{"t": t, "do": "fail-node", "node": node}, {"t": t + 1, "do": "restore-node", "node": node}]
