"""Generates small random scenarios in which deliveries are late, stored or lost, and times at which to inspect them."""

import random

from engine.registry import BUILT_IN
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

PUBLISHING = [name for name, spec in BUILT_IN.items() if "publish" in spec.services]
RADIOS = (
    {"kind": "ideal"},
    {"kind": "ideal", "delay_s": 2.0},
    {"kind": "ideal", "delay_s": 0.2, "loss": 0.15},
    {"kind": "unit-disk", "bitrate_bps": 20_000},
    {"kind": "ideal", "delay_s": 0.05, "order": "random", "worst_delay_s": 1.5},
)
FIRST_S, LAST_S, END_S = 30.0, 50.0, 110.0
"""Publications and faults happen between FIRST_S and LAST_S, and the run ends at END_S."""


def document(protocol, seed):
    """Return a random scenario. The seeds cycle through RADIOS, and every third has mobile nodes or a moving client."""
    dice, spec = random.Random(f"{protocol} {seed}"), BUILT_IN.get(protocol)
    n, moves, more = dice.randint(6, 9), seed % 3 == 2, {}
    has_clients = spec is not None and spec.has_far_messages
    if has_clients:
        more["clients"] = {"count": 5}
    elif moves:
        more["mobility"] = {
            "kind": "waypoint",
            "speed_m_per_s": 2,
            "width_m": 70,
            "height_m": 70,
            "step_s": 0.5,
        }
    start = {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "geometric", "n": n, "side_m": 70, "range_m": 38},
        "radio": RADIOS[seed % len(RADIOS)],
        "protocol": {"name": protocol},
        "protocol_defaults": "declared",  # so that the protocol is ready at FIRST_S on the slow radio too
        "link_selection": "off",  # lost hellos are among the faults
        "duration_s": END_S,
        **more,
    }
    network = Run(load_scenario(start), judged=False).network
    ids = list(network.ids)
    users = ids[n:] if has_clients else ids
    subscribers = dice.sample(users, 4)
    events = [{"t": 12.0, "do": "subscribe", "node": v, "channel": "x"} for v in subscribers]
    times = [round(dice.uniform(FIRST_S, LAST_S), 2) for _ in range(5)]
    events += [{"t": t, "do": "publish", "node": dice.choice(users), "channel": "x"} for t in times]

    def near():
        """Return a random time shortly before or after one of the publications."""
        return round(dice.choice(times) + dice.choice((-3, -0.5, 0.015, 0.3)), 3)

    t, victim = near(), dice.choice(subscribers + ids[:2])
    events = [e for e in events if e["do"] != "publish" or e["node"] != victim]
    events += [
        {"t": t, "do": "fail-node", "node": victim},
        {"t": t + 9, "do": "restore-node", "node": victim},
    ]
    if "mobility" not in more and network.links:
        t, link = near(), [ids[v] for v in dice.choice(list(network.links))]
        events += [
            {"t": t, "do": "fail-link", "link": link},
            {"t": t + 12, "do": "restore-link", "link": link},
        ]
    if has_clients and moves:
        client = dice.choice([v for v in subscribers if v != victim])
        others = [v for v in ids[:n] if v not in (victim, ids[network.home[ids.index(client)]])]
        events.append({"t": near(), "do": "attach", "node": client, "to": dice.choice(others)})
    if dice.random() < 0.3:
        events.append({"t": near(), "do": "corrupt", "node": "*", "layer": "*"})
    return {**start, "events": sorted(events, key=lambda event: event["t"])}


def moments(document):
    """Return sorted times shortly and long after each publication, and the end of the run."""
    dice = random.Random(document["seed"])
    times = [event["t"] for event in document["events"] if event["do"] == "publish"]
    after = [t + dice.uniform(low, high) for t in times for low, high in ((0, 0.04), (0, 1.5), (5, 7))]
    return sorted([*times[:1], *after, END_S])
