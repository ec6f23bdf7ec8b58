"""Reproduces Hash Fig. 8: messages of subscriptions that move, by how often each subscriber passes into another zone.

Clients move to random positions, zone by zone. In Hash a client subscribes anew in each zone. In SPINE it does so, and ends
the old subscription, by the protocol's hand-over rule: after a tenth of the area's side (SPINE §3.2). SPINE's peers
are the routers here, as in the other figures of this paper, so that both keep to the same lattice.
"""

from collections.abc import Iterator

from engine.core.rng import Stream
from engine.layers.zone_state import HANDOVER, needs_handover
from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, at_most, judge, ratio
from ringcast.research.figures.mesh_runs import GAP_S, HASH, SPINE, Case, lattice, messages, play
from ringcast.research.figures.result import Verdict

PLANS = {"quick": Plan((0, 10), 2, 10), "full": Plan((0, 10, 20), 3, 50)}
CLIENTS = 100
THRESHOLD = HANDOVER.default  # of the side
RARELY = 0.1  # zone changes per subscription: one client in ten moves once

Walk = list[tuple[int, int]]
"""The zones of a client, one after the other."""


def walks(side: int, crossings: int, seed: int) -> Iterator[Walk]:
    """Yield for each client the zones (x, y) that it visits in `crossings` zone changes, on a `side` × `side` lattice.

    A client heads for a random zone, always along the axis with the larger remaining distance, and then for the next.
    """
    for k in range(CLIENTS):
        draw = Stream(seed, "walk", k)
        x, y = goal = draw.below(side), draw.below(side)
        walk = [(x, y)]
        while len(walk) <= crossings:
            if (x, y) == goal:
                goal = draw.below(side), draw.below(side)
                continue
            dx, dy = goal[0] - x, goal[1] - y
            if abs(dx) >= abs(dy):
                x += 1 if dx > 0 else -1
            else:
                y += 1 if dy > 0 else -1
            walk.append((x, y))
        yield walk


def moving_clients(side: int, crossings: int, seed: int) -> Case:
    """Return a test case for Hash in which clients subscribe once, and attach to the router of each zone they enter."""
    events = []
    for k, walk in enumerate(walks(side, crossings, seed)):
        for step, (x, y) in enumerate(walk):
            events.append({"t": GAP_S * step, "do": "attach", "node": f"c{k}", "to": f"r{x}-{y}"})
            if step == 0:
                events.append({"t": 0.0, "do": "subscribe", "node": f"c{k}", "channel": f"{seed}.{k}"})
    return Case(lattice(side, clients=CLIENTS), events)


def moving_subscriptions(side: int, crossings: int, seed: int, threshold: float) -> Case:
    """Return a test case for SPINE in which routers subscribe on behalf of moving clients.

    A subscription moves to the client's current router once the client is farther from the old router than
    `threshold`, which is a fraction of the lattice's side.
    """
    events = []
    for client, walk in enumerate(walks(side, crossings, seed)):
        channel, subscribed_zone = f"{seed}.{client}", None
        for step, (x, y) in enumerate(walk):
            if subscribed_zone is not None and not needs_handover(
                x - subscribed_zone[0], y - subscribed_zone[1], side, threshold
            ):
                continue
            t, new_router = GAP_S * step, f"r{x}-{y}"
            events.append({"t": t, "do": "subscribe", "node": new_router, "channel": channel})
            if subscribed_zone is not None:
                old_router = f"r{subscribed_zone[0]}-{subscribed_zone[1]}"
                events.append(
                    {"t": t + GAP_S / 2, "do": "unsubscribe", "node": old_router, "channel": channel}
                )
            subscribed_zone = x, y
    return Case(lattice(side), events)


def play_both(crossings: int, plan: Plan) -> Samples:
    """Count the subscription messages of Hash and SPINE when each client changes its zone `crossings` times."""
    seeds, side = range(plan.runs), plan.side
    by_hash = play(HASH, [moving_clients(side, crossings, seed) for seed in seeds])
    samples = {("hash", "messages"): messages(HASH, by_hash, "subscription")}
    thresholds = {"spine": THRESHOLD}
    # At the largest x value, SPINE also runs with subscriptions that follow the client at every zone change.
    if crossings == plan.places[-1]:
        thresholds["spine, no threshold"] = 0.0
    for name, threshold in thresholds.items():
        cases = [moving_subscriptions(side, crossings, seed, threshold) for seed in seeds]
        samples[name, "messages"] = messages(SPINE, play(SPINE, cases), "subscription")
    return samples


def verdicts(points: Points) -> list[Verdict]:
    """Judge the paper's claim that mobility costs little.

    That both approaches "respond well" is not tested, because a move costs one re-subscription by construction.
    """
    lines = {name: [c.mean for c in points.line(name, "messages")] for name in ("hash", "spine")}
    # The messages that one zone change of every client adds, as a multiple of the messages without mobility.
    added = {name: (line[-1] / line[0] - 1) / points.x[-1] for name, line in lines.items()}
    factors = [ratio(c, first) for first, *rest in (points.line(x, "messages") for x in lines) for c in rest]
    return [
        judge(
            "mobility of the clients does not affect the performance too much",
            "Hash §IV.B, Fig. 8",
            f"subscription messages of {CLIENTS} clients that each change their zone {points.places} times: "
            + points.in_words("messages", "hash", "spine"),
            [all_of(at_most(factor, 1.5) for factor in factors)],
            "The claim agrees if mobility adds at most half to the subscription messages of either protocol, at "
            'every data point. The paper\'s text says only "with the increasing degree of mobility", so the '
            "numbers of zone changes are our choice. If SPINE moved a subscription at every zone change, it would "
            f"need {points.last('spine, no threshold', 'messages'):,.0f} messages at the last data point.",
            cause=f"A client that moves subscribes again. Each zone change adds {100 * added['hash']:.0f} % to a "
            f"client's messages in Hash, and {100 * added['spine']:.0f} % in SPINE."
            + (
                f" The claim therefore holds only up to {0.5 / most:.1f} zone changes per subscription."
                f" With {RARELY:g} zone changes, mobility would add at most {100 * RARELY * most:.0f} %."
                if (most := max(added.values())) > 0
                else ""
            ),
        )
    ]


measure = Curves(
    axis="crossings",
    label="zones that each client enters",
    plans=PLANS,
    play=play_both,
    verdicts=verdicts,
    metric="messages",
    unit="subscription messages",
).measure
