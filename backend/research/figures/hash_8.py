"""Reproduces Hash Fig. 8: messages of subscriptions that move, by how often each subscriber passes into another zone.

Clients move to random positions, zone by zone. In Hash a client subscribes anew in each zone. In SPINE it does so, and ends
the old subscription, by the protocol's hand-over rule: after a tenth of the area's side (SPINE §3.2). SPINE's peers
are the routers here, as in the other figures of this paper, so that both keep to the same lattice.
"""

from collections.abc import Iterator
from itertools import pairwise

from backend.research.figures.curves import Curves, Plan, Points, Samples
from backend.research.figures.mesh_runs import GAP_S, HASH, SPINE, Case, lattice, messages, play
from backend.research.figures.result import OPEN, Verdict, agreement, agreement_over
from engine.core.rng import Stream
from engine.layers.zone_state import HANDOVER, needs_handover

PLANS = {"quick": Plan((0, 10), 2, 10), "full": Plan((0, 10, 20), 3, 50)}
CLIENTS = 100
THRESHOLD = HANDOVER.default  # of the side
RARELY = 0.1  # zone changes per subscription: one client in ten moves once
RESUBSCRIPTION = {"hash": 1, "spine": 2}
"""What moving a subscription costs, in first subscriptions. SPINE also unsubscribes along the old row."""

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
    """Judge the paper's claims about the cost of a zone change."""
    # The messages of each protocol when no client moves.
    static_cost = {name: points.line(name, "messages")[0].mean for name in RESUBSCRIPTION}
    # The additional messages when all clients change their zone once.
    change_cost = {
        name: (points.last(name, "messages") - x) / points.x[-1] for name, x in static_cost.items()
    }
    # The additional messages per client and zone change, from each data point to the next.
    slopes = {
        name: [
            (after.mean - before.mean) / (b - a) / CLIENTS
            for (a, before), (b, after) in pairwise(zip(points.x, points.line(name, "messages"), strict=True))
        ]
        for name in static_cost
    }
    # The messages that one client needs to subscribe again in another zone.
    resubscription_cost = {name: RESUBSCRIPTION[name] * x / CLIENTS for name, x in static_cost.items()}
    # The relative increase in messages for the worse protocol, with rare and with the most frequent zone changes.
    growth = {
        x: max(x * change_cost[name] / static_cost[name] for name in static_cost)
        for x in (RARELY, points.x[-1])
    }
    return [
        Verdict(
            "mobility of the clients does not affect the performance too much",
            "Hash §IV.B, Fig. 8",
            f"subscription messages of {CLIENTS} clients that each change their zone {points.places} times: "
            + points.in_words("messages", "hash", "spine"),
            agreement_over(x <= 0.5 for x in growth.values()),
            "The claim agrees if mobility adds at most half to the subscription messages of either protocol. The "
            'paper\'s text says only "with the increasing degree of mobility", so the test covers '
            f"{RARELY:g} to {points.x[-1]:g} zone changes per subscription. The lower end is calculated from the mean "
            "cost of a zone change.",
            cause="The paper's text does not say how often clients move. Mobility adds up to "
            + " and ".join(f"{100 * added:,.0f} % with {x:g}" for x, added in growth.items())
            + " zone changes. In Hash, the claim holds up to "
            f"{static_cost['hash'] / change_cost['hash'] / 2:.1f} zone changes per "
            "subscription.",
        ),
        Verdict(
            "both approaches respond well to mobility",
            "Hash §IV.B, Fig. 8",
            "messages per zone change, from each data point to the next: "
            + "; ".join(
                f"{name} {', '.join(f'{x:.1f}' for x in slopes[name])} (a re-subscription costs {bound:.1f})"
                for name, bound in resubscription_cost.items()
            ),
            agreement(all(max(slopes[name]) <= 1.1 * bound for name, bound in resubscription_cost.items())),
            'A subscriber "who moves from one zone to another … re-subscribes" (§III.C), so the paper expects a cost '
            "for every zone change, and it never claims that both protocols pay the same. The claim agrees if the cost "
            "grows at most linearly: a zone change may cost one re-subscription, plus a tenth. SPINE also ends the old "
            "subscription, but only after the client has moved a tenth of the area's width, so its cost grows in "
            "steps. Without that threshold, a zone change would cost "
            f"{(points.last('spine, no threshold', 'messages') - static_cost['spine']) / points.x[-1] / CLIENTS:.1f} "
            "messages.",
            cause=OPEN,
        ),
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
