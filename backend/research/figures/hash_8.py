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
    """Yield for each client the zones that it visits in `crossings` zone changes."""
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
    for k, walk in enumerate(walks(side, crossings, seed)):
        channel, at = f"{seed}.{k}", None
        for step, (x, y) in enumerate(walk):
            if at is not None and not needs_handover(x - at[0], y - at[1], side, threshold):
                continue
            t, new = GAP_S * step, f"r{x}-{y}"
            events.append({"t": t, "do": "subscribe", "node": new, "channel": channel})
            if at is not None:
                old = f"r{at[0]}-{at[1]}"
                events.append({"t": t + GAP_S / 2, "do": "unsubscribe", "node": old, "channel": channel})
            at = x, y
    return Case(lattice(side), events)


def play_both(crossings: int, plan: Plan) -> Samples:
    """Count the subscription messages of Hash and SPINE when each client changes its zone `crossings` times."""
    seeds, side = range(plan.runs), plan.side
    by_hash = play(HASH, [moving_clients(side, crossings, seed) for seed in seeds])
    found = {("hash", "messages"): messages(HASH, by_hash, "subscription")}
    thresholds = {"spine": THRESHOLD}
    if crossings == plan.places[-1]:
        thresholds["spine, no threshold"] = 0.0
    for name, threshold in thresholds.items():
        cases = [moving_subscriptions(side, crossings, seed, threshold) for seed in seeds]
        found[name, "messages"] = messages(SPINE, play(SPINE, cases), "subscription")
    return found


def verdicts(points: Points) -> list[Verdict]:
    """Judge the paper's claims about the cost of a zone change."""
    # `first`: messages without movement; `more`: extra messages per zone change of all clients; `steps`: the
    # extra cost per client and zone change between data points; `bounds`: the cost of one re-subscription.
    first = {name: points.line(name, "messages")[0].mean for name in RESUBSCRIPTION}
    more = {name: (points.last(name, "messages") - x) / points.x[-1] for name, x in first.items()}
    steps = {
        name: [
            (after.mean - before.mean) / (b - a) / CLIENTS
            for (a, before), (b, after) in pairwise(zip(points.x, points.line(name, "messages"), strict=True))
        ]
        for name in first
    }
    bounds = {name: RESUBSCRIPTION[name] * x / CLIENTS for name, x in first.items()}
    growth = {x: max(x * more[name] / first[name] for name in first) for x in (RARELY, points.x[-1])}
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
            + f" zone changes. In Hash, the claim holds up to {first['hash'] / more['hash'] / 2:.1f} zone changes per "
            "subscription.",
        ),
        Verdict(
            "both approaches respond well to mobility",
            "Hash §IV.B, Fig. 8",
            "messages per zone change, from each data point to the next: "
            + "; ".join(
                f"{name} {', '.join(f'{x:.1f}' for x in steps[name])} (a re-subscription costs {bound:.1f})"
                for name, bound in bounds.items()
            ),
            agreement(all(max(steps[name]) <= 1.1 * bound for name, bound in bounds.items())),
            'A subscriber "who moves from one zone to another … re-subscribes" (§III.C), so the paper expects a cost '
            "for every zone change, and it never claims that both protocols pay the same. The claim agrees if the cost "
            "grows at most linearly: a zone change may cost one re-subscription, plus a tenth. SPINE also ends the old "
            "subscription, but only after the client has moved a tenth of the area's width, so its cost grows in "
            "steps. Without that threshold, a zone change would cost "
            f"{(points.last('spine, no threshold', 'messages') - first['spine']) / points.x[-1] / CLIENTS:.1f} "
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
