"""Declares the parameters of MPL, with the defaults of RFC 7731, section 5.4, and computes their automatic values."""

from collections.abc import Mapping
from itertools import product
from math import ceil, inf
from typing import Any

from engine.core.declare import Param
from engine.core.demand import Demand, Size

IMIN_S, KEEP_S, BUFFER = 0.1, 20.0, 32
CONTROL_ROUNDS = 64  # times Imin: the first six intervals of the control timer


def _imin_s(demand: Demand) -> float:
    """Return the automatic Imin: ten link latencies. RFC 6206, section 5, measures latency on an idle channel."""
    return round(10 * demand.hop_s, 4)


def _keep_s(demand: Demand) -> int:
    """Return the automatic `keep_s`, which covers the first six intervals of the control timer."""
    return ceil(CONTROL_ROUNDS * max(_imin_s(demand), demand.params["control_imin_s"]))


def _buffer(demand: Demand) -> int:
    """Return the automatic size of a node's message buffer: twice the publications within `keep_s`, but at most all.

    The second half is for older messages that a neighbour sends late.
    """
    recent = demand.publications_within(max(_keep_s(demand), demand.params["keep_s"]) + demand.crossing_s)
    return min(2 * recent, demand.publications_within(inf))


def _summary_room(demand: Demand) -> int:
    """Return the automatic `summary_room`: a triple for each seed and buffered message.

    A memory fault makes every node a seed.
    """
    seeds = demand.nodes + demand.joins if demand.has_memory_faults else demand.publishers
    return 3 * (seeds + max(_buffer(demand), demand.params["buffer"]))


def _imin(name: str, title: str) -> Param:
    """Declare the parameter Imin, the shortest interval, of a Trickle timer."""
    help = "The shortest interval of the timer. By default it is ten times the latency of a link, and at least 0.1 s."
    return Param(name, IMIN_S, title, help, 0.001, 600.0, "s", size=Size(_imin_s))


def _redundancy(name: str, title: str) -> Param:
    """Declare the redundancy constant k of a Trickle timer as a parameter."""
    help = "A node stays silent in an interval in which it has heard the same so often. With 0 it never stays silent."
    return Param(name, 1, title, help, 0, 100)


def check(par: Mapping[str, Any]) -> list[str]:
    """Return warnings about parameters that do not work together."""
    found = []
    # A node forwards a message for `data_expirations` Trickle intervals, which double up to `data_doublings` times.
    doublings = (min(k, par["data_doublings"]) for k in range(par["data_expirations"]))
    forwarding_s = par["data_imin_s"] * sum(1 << k for k in doublings)
    if par["seed_lifetime_s"] < forwarding_s:
        found.append(
            f"seed_lifetime_s = {par['seed_lifetime_s']:g} s is shorter than the {forwarding_s:g} s for which a node "
            "forwards a message, so nodes can forget a message too early, and lose it or deliver it again"
        )
    if par["control_expirations"] == 0:
        silent = "proactive = 0 with control_expirations = 0 sends nothing, so nothing is delivered. Raise one of them"
        return [silent] if par["proactive"] == 0 else found
    if par["control_imin_s"] > par["control_imax_s"]:
        found.append(
            f"control_imin_s = {par['control_imin_s']:g} s exceeds control_imax_s = {par['control_imax_s']:g} s, "
            "so every CONTROL interval lasts control_imin_s"
        )
    if KEEP_S != par["keep_s"] < par["control_imin_s"]:  # the default grows with control_imin_s
        found.append(
            f"keep_s = {par['keep_s']:g} s is shorter than control_imin_s = {par['control_imin_s']:g} s, "
            "so nodes can delete a message before a CONTROL shows that a neighbour lacks it"
        )
    return found


PARAMS = (
    Param(
        "proactive", 1, "Proactive forwarding",
        "1: a node forwards each new message. 0: it waits until a CONTROL shows that a neighbour lacks the message.",
        0, 1,
    ),
    _imin("data_imin_s", "DATA interval"),
    Param(
        "data_doublings", 0, "DATA doublings", "How often the interval of a message's timer may double.",
        0, 16,
    ),
    _redundancy("data_k", "DATA redundancy"),
    Param(
        "data_expirations", 3, "DATA intervals", "After so many intervals, a node stops forwarding a message.",
        1, 100,
    ),
    _imin("control_imin_s", "Shortest CONTROL interval"),
    Param(
        "control_imax_s", 300.0, "Longest CONTROL interval", "The interval doubles up to this length.",
        0.001, 3600.0, "s",
    ),
    _redundancy("control_k", "CONTROL redundancy"),
    Param(
        "control_expirations", 10, "CONTROL intervals",
        "After so many intervals without news, a node stops sending CONTROL. With 0 it sends none.",
        0, 100,
    ),
    Param(
        "seed_lifetime_s", 1800.0, "Seed lifetime", "How long a node remembers a publisher after its latest message.",
        1.0, 1_000_000.0, "s",
    ),
    Param(
        "keep_s", KEEP_S, "Keep for",
        "How long a node keeps a message for neighbours that lack it. By default this time grows on slow links.",
        0.0, 1_000_000.0, "s", size=Size(_keep_s),
    ),
    Param(
        "buffer", BUFFER, "Buffer", "How many messages a node can keep. By default it grows with the scenario.",
        1, 1024, size=Size(_buffer),
    ),
    Param(
        "summary_room", 6 * BUFFER, "Room in a CONTROL",
        "How many numbers a CONTROL can hold: three for each publisher and each 16 of its messages. "
        "By default it grows with the scenario.",
        3, 3072, size=Size(_summary_room),
    ),
)  # fmt: skip

TUNING_CONTROL_S = (0.1, 0.2, 0.4, 0.8, 1.6, 3.2)
TUNING_REPETITIONS = ((1, 3, 10), (1, 3, 4), (2, 2, 4), (0, 1, 1))
TUNING_CANDIDATES = {
    f"control {imin_s:g} s ×{control}, data ×{data}, k = {k}": {
        "control_imin_s": imin_s,
        "control_expirations": control,
        "data_expirations": data,
        "data_k": k,
    }
    for imin_s, (k, data, control) in product(TUNING_CONTROL_S, TUNING_REPETITIONS)
}
"""MPL has no fixed periods to scale, so the tuning combines its control interval with its numbers of repetitions."""
