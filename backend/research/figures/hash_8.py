"""Hash Fig. 8: messages of subscriptions that move, by how often each subscriber passes into another zone.

Clients walk to random places, zone by zone. In Hash a client subscribes anew in each zone. In SPINE it does so, and ends
the old subscription, by the protocol's hand-over rule: after a tenth of the area's side (SPINE §3.2). SPINE's peers
are the routers here, as in the other figures of this paper, so that both keep to the same lattice.
"""

from collections.abc import Iterator

from backend.research.figures.curves import Curves, Plan, Points, Samples
from backend.research.figures.mesh_runs import GAP_S, HASH, SPINE, Case, lattice, messages, play
from backend.research.figures.result import Verdict, agreement
from engine.core.rng import Stream
from engine.layers.zone_state import HANDOVER, needs_handover

PLANS = {"quick": Plan((0, 10), 2, 10), "full": Plan((0, 10, 20), 3, 50)}
CLIENTS = 100
THRESHOLD = HANDOVER.default  # of the side

Walk = list[tuple[int, int]]
"""The zones of a client, one after the other."""


def walks(side: int, crossings: int, seed: int) -> Iterator[Walk]:
    """The walk of each client."""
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
    """Clients subscribe, and are attached to the router of each zone that they enter."""
    events = []
    for k, walk in enumerate(walks(side, crossings, seed)):
        for step, (x, y) in enumerate(walk):
            events.append({"t": GAP_S * step, "do": "attach", "node": f"c{k}", "to": f"r{x}-{y}"})
            if step == 0:
                events.append({"t": 0.0, "do": "subscribe", "node": f"c{k}", "channel": f"{seed}.{k}"})
    return Case(lattice(side, clients=CLIENTS), events)


def moving_subscriptions(side: int, crossings: int, seed: int, threshold: float) -> Case:
    """Routers subscribe for the clients in their zone; a subscription moves when its client is farther away than that."""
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
    """So many crossings of each client."""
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
    """How much a crossing costs."""
    first = {name: points.line(name, "messages")[0].mean for name in ("hash", "spine")}
    more = {name: (points.last(name, "messages") - x) / points.x[-1] for name, x in first.items()}
    grown = {name: points.last(name, "messages") / x for name, x in first.items()}
    return [
        Verdict(
            "mobility of the clients does not affect the performance too much",
            "Hash §IV.B, Fig. 8",
            f"subscription messages of {CLIENTS} clients that each change their zone {points.places} times: "
            + points.in_words("messages", "hash", "spine"),
            agreement(max(grown.values()) <= 1.5),
            "The claim agrees if the last count is at most 1.5 times the first. The cost grows with every zone "
            "change, so the claim holds only for clients that rarely move: in Hash, up to "
            f"{first['hash'] / more['hash'] / 2:.1f} zone changes per subscription.",
        ),
        Verdict(
            "both approaches respond well to mobility",
            "Hash §IV.B, Fig. 8",
            f"a zone change costs {more['hash'] / CLIENTS:.1f} messages in Hash and {more['spine'] / CLIENTS:.1f} "
            "in SPINE",
            agreement(0.8 < more["hash"] / more["spine"] < 1.25),
            "The claim agrees if the costs differ by less than a quarter. SPINE's clients subscribe again only "
            "after they have moved a tenth of the area's width. Without that threshold, a zone change would cost "
            f"{(points.last('spine, no threshold', 'messages') - first['spine']) / points.x[-1] / CLIENTS:.1f} "
            "messages.",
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
