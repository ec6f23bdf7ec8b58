"""Asks whether a new router or a faster preset would help a LoRa mesh, at a low and a high antenna height.

Enter your guesses below, and run this file in the folder of your mesh. The manual's LoRa guide explains the output.

All variants use the same file, and "today" switches the new router off, so a seed gives the same links and messages
in each of them. The router neither publishes nor counts as a subscriber. The last lines say one of these things:

- It helps, or it does not help: at both heights, the gain is clearly above or below WORTHWHILE.
- The file does not rule out another height: that height may give the opposite answer, so widen HEIGHTS_M.
- The simulated traffic is far from the measured traffic: scale RATE_PER_S to match at the high guess. A rate that
  matches at the low guess would overload the mesh at the high guess.
- A height is too low: raise it. If no height finds a link, that node's position may be wrong. A report names the
  node in `direct_links`, and you can remove its `hopsAway`.
- The low guess is too great: both heights add too many neighbours, so their agreement proves nothing.
- A change is too close: its interval contains WORTHWHILE, and more SEEDS may decide.
- The heights disagree: the file cannot decide the question.
"""

import sys
import warnings
from statistics import fmean, stdev
from typing import Any

import ringcast

MESH, HILL = "hill.txt", "!0000abcd"  # the file with the new router, and that router's id
ACTIVE_ONLY = True  # leave out the nodes that were heard through MQTT, or have long been silent
RADIO = {}  # the settings that the file does not give, such as {"tx_dbm": 20}
HEIGHTS_M = [3, 6]  # a low and a high guess for all antennas; one is enough for measured links
HILL_HEIGHT_M = 60  # above the surrounding ground, and at most 200
ANTENNAS = []  # what you know, such as {"match": "!00000002", "antenna_height_m": 25, "gain_dbi": 6}
FASTER = {"preset": "short-fast"}
RATE_PER_S = 1 / 20  # the packets of the whole mesh, including positions and telemetry
WORTHWHILE = 0.05  # the smallest gain in delivery that you care about
SEEDS, MESSAGES = 10, 20  # the runs of each variant, and the messages of each run


def simulate(
    height_m: float,
    seed: int,
    users: list[str] | None,
    hill: bool = False,
    radio: dict[str, Any] | None = None,
) -> ringcast.Run:
    """Simulate messages among the users, with or without the new router."""
    antennas = [
        {"match": "*", "antenna_height_m": height_m},  # remove this line if your file has all heights
        {"match": HILL, "antenna_height_m": HILL_HEIGHT_M, "role": "router"},
        *ANTENNAS,
    ]
    traffic = users and {"publishers": users, "subscribers": users, "rate_per_s": RATE_PER_S / len(users)}
    return ringcast.run(
        topology=MESH,
        active_only=ACTIVE_ONLY,
        radio={"kind": "lora", **RADIO, **(radio or {}), "nodes": antennas},
        protocol="managed-flooding",
        workload=traffic and {**traffic, "start_s": 0},
        events=[] if hill else [{"t": 0, "do": "fail-node", "node": HILL}],
        duration_s=MESSAGES / RATE_PER_S,
        seed=seed,
    )


def delivery(run: ringcast.Run) -> float:
    """Return the delivered share of all subscribers, including unreachable subscribers."""
    return run.report["reach"]


def misfit(runs: list[ringcast.Run], users: list[str]) -> str | None:
    """Return "too low" or "too great" if the measured links rule out the height of these runs."""
    if "direct_links" not in runs[0].report:
        return None
    links = [run.report["direct_links"] for run in runs]
    measured, found, others = (fmean(x[key] for x in links) for key in ("measured", "found", "others"))
    if 3 * found < 2 * measured:
        return "too low"
    # A few other links are normal, because the file records only the route of each node's latest packet.
    return "too great" if others > min(5 * measured, (len(users) - 1 - measured) / 2) else None


def print_links(runs: list[ringcast.Run]) -> None:
    """Print how many of the measured links these runs have."""
    if "direct_links" not in runs[0].report:
        print("  the file has no direct links to check this height")
        return
    links = [run.report["direct_links"] for run in runs]
    found, others = (fmean(x[key] for x in links) for key in ("found", "others"))
    print(f"  direct links: {found:.1f} of {links[0]['measured']} measured, and {others:.1f} others")
    print(f"  longest measured link: {links[0]['longest_m']:,} m")


def fits_traffic(runs: list[ringcast.Run]) -> bool:
    """Return whether the utilisation is within a factor of two of the measured value, if the file has that value."""
    device = runs[0].report["scenario"]["topology"].get("device", {})
    if "node" not in device or "channel_utilisation" not in device:
        return True
    load = fmean(run.radio_use["channel_utilisation"][device["node"]] for run in runs)
    measured = device["channel_utilisation"]
    print(f"  utilisation: {load:.1%}, measured {measured:.1%}")
    return measured / 2 <= load <= 2 * measured


def verdict(name: str, today: list[ringcast.Run], changed: list[ringcast.Run]) -> str | None:
    """Print a variant's gain, and return whether it helps, or None if the gain is too close to WORTHWHILE."""
    shares = [delivery(run) for run in changed]
    gains = [share - delivery(run) for share, run in zip(shares, today, strict=True)]
    gain, error = fmean(gains), 2.3 * stdev(gains) / SEEDS**0.5  # about 95 % for ten seeds
    print(f"  {name}: {fmean(shares):.0%}, a change of {100 * gain:+.0f} ± {100 * error:.0f} points")
    if abs(gain - WORTHWHILE) < error:
        return None
    return "it helps" if gain > WORTHWHILE else "it does not help"


def height_limits(users: list[str]) -> str:
    """Name the heights for which the answer holds, and the heights beyond them that the file allows too."""
    low_m, high_m = min(HEIGHTS_M), max(HEIGHTS_M)
    limits = f" with antennas of {low_m} to {high_m} m"
    beyond = [x for x in (low_m / 1.5, high_m * 1.5) if 1 <= x <= 200]
    possible = [x for x in beyond if not misfit([simulate(x, seed, None) for seed in range(SEEDS)], users)]
    if possible:
        limits += "; the file does not rule out " + " or ".join(f"{x:.3g} m" for x in possible)
    return limits


def answer(verdicts: set[str | None], doubts: list[str], limits: str) -> str:
    """Combine a variant's verdicts at all heights."""
    if doubts:
        return f"no answer, because {' and '.join(doubts)}"
    if None in verdicts:
        return f"no answer, because a change is too close to {100 * WORTHWHILE:g} points"
    if len(verdicts) > 1:
        return "no answer, because the heights disagree"
    return f"{verdicts.pop()}{limits}"


def main() -> None:
    """Simulate each variant at each height, and print the answers."""
    # This run without traffic lists the nodes, and prints the file's notes and the warnings about your settings.
    warnings.showwarning = lambda message, *_: print(f"note: {message}", file=sys.stderr)
    first = simulate(max(HEIGHTS_M), 0, None)
    warnings.simplefilter("ignore")
    users = [node for node in first.graph() if node != HILL]
    # Single values in RADIO would override another preset, so that preset clears them.
    cleared = dict.fromkeys(["spreading_factor", "bandwidth_hz", "coding_rate"] if "preset" in FASTER else [])
    variants = {"hill": {"hill": True}, "faster": {"radio": cleared | FASTER}}
    verdicts, doubts, fits = {name: set() for name in variants}, [], []
    for height_m in HEIGHTS_M:
        print(f"With antennas {height_m} m high:")
        today = [simulate(height_m, seed, users) for seed in range(SEEDS)]
        print_links(today)
        # The high guess may be too great, because the two heights must only enclose the truth.
        if (flaw := misfit(today, users)) == "too low" or (flaw and height_m == min(HEIGHTS_M)):
            doubts.append(f"{height_m} m is {flaw} for the measured links")
        fits.append(fits_traffic(today))
        print(f"  today: {fmean(map(delivery, today)):.0%} of all subscribers")
        for name, variant in variants.items():
            changed = [simulate(height_m, seed, users, **variant) for seed in range(SEEDS)]
            verdicts[name].add(verdict(name, today, changed))
    has_signals = first.report["scenario"]["topology"].keys() & {"snr", "rssi"}
    limits = "" if has_signals else height_limits(users)
    if not any(fits):
        limits += "; the simulated traffic is far from the measured traffic"
    for name, found in verdicts.items():
        print(f"{name}: {answer(found, doubts, limits)}")


if __name__ == "__main__":
    main()
