"""Write the cards of the prepared sweeps, with results from docs/figures, to frontend/src/sweep/cards.gen.ts.

    python -m tools.gen_sweep_cards

A card shows only results that its own sweep produced, with the protocols' declared defaults unless it says "tuned".
Its sentence takes every number from those results, or from the setting that it names for comparison.
Its faults come from the sweep's document.
A prepared sweep without a card here appears with its name and summary, and has no picture.
`paper_cards` defines the cards of the papers' experiments, and `map_cards` those of the winner maps.
"""

import json
from string import Formatter

from backend import examples
from backend.settings import ROOT
from ringcast.research import lora_comparison as lora
from ringcast.research import system_sweeps as sweeps
from ringcast.research import wake_interval as wake
from ringcast.research.figures.systems_runs import Point, standings_in
from tools import card_parts as parts
from tools import map_cards, paper_cards
from tools.card_parts import Card

TARGET = ROOT / "frontend" / "src" / "sweep" / "cards.gen.ts"
USUAL = ("psvr", "psvr2", "single-tree", "flooding", "mpl")
MEASURES = {"delivered": "Delivered", "publication": "Bytes per publication", "healed_s": "Time to heal"}


def _compared(
    sweep: str, protocol: str, metric: str, rate: str = "", parameters: str = sweeps.DEFAULT
) -> float:
    """Return a mean of the figure `systems`."""
    return parts.mean(
        "systems", series=protocol, sweep=sweep, parameters=parameters, metric=metric, rate_per_s=rate
    )


def _starred(sweep: str) -> set[str]:
    """Return the protocols that deliver too little with their defaults to win in this sweep."""
    means = {
        (Point(x["sweep"], x["series"], x["parameters"]), x["metric"]): float(x["mean"])
        for x in parts.rows("systems")
    }
    return {
        p.system
        for p, x in standings_in(sweep, means).items()
        if p.variant == sweeps.DEFAULT and x["is_starred"]
    }


def _bars(
    sweep: str,
    title: str,
    metric: str,
    sentence: str,
    otherwise: str = "",
    protocols: tuple[str, ...] = USUAL,
    base: str = sweeps.FIRST,
) -> Card:
    """Return a card with a bar for each protocol, the best first. `sentence` has the values as `{protocol}`.

    The value of PSVR is followed by its tuned value, which can be very different.
    `otherwise` describes the sweep `base`, and begins a sentence with the values of the same protocols there.
    A protocol that cannot win a cost or a time comes last, with a star that the sentence explains.
    """
    is_share = metric == "delivered"
    means = {protocol: _compared(sweep, protocol, metric) for protocol in protocols}
    texts = {protocol: parts.text(metric, mean) for protocol, mean in means.items()}
    starred = [] if is_share else sorted(_starred(sweep).intersection(protocols))
    ranked = sorted(protocols, key=lambda name: (name in starred, means[name]), reverse=is_share)
    named = [name for _, name, _, _ in Formatter().parse(sentence) if name]
    quoted = dict(texts)
    if "psvr" in named:
        tuned = _compared(sweep, "psvr", metric, parameters=sweeps.TUNED_VARIANT)
        quoted["psvr"] += f" (tuned: {parts.text(metric, tuned)})"
    sentence = sentence.format_map(quoted)
    if otherwise:
        values = " and ".join(parts.text(metric, _compared(base, name, metric)) for name in named)
        sentence += f" {otherwise}, they {'deliver' if is_share else 'need'} {values}."
    for name in starred:
        texts[name] += "*"
        sentence += f" *{parts.label(name)} delivers only {parts.text('delivered', _compared(sweep, name, 'delivered'))}."
    picture = {
        "measure": MEASURES[metric],
        "most": 100 if is_share else None,
        "series": [
            parts.series(protocol, [means[protocol]]) | {"text": texts[protocol]} for protocol in ranked
        ],
    }
    return {"name": sweep, "title": title, "sentence": sentence, "picture": picture}


def _by_rate() -> Card:
    rates = [str(rate) for rate in sweeps.RATES_PER_S]
    low, high = (_compared(sweeps.RATES, "flooding", "publications_per_s", rate) for rate in rates)

    def totals(protocol: str) -> list[float]:
        # Flooding needs no hellos, which are all of its control overhead and do not depend on the rate.
        hellos = _compared(sweeps.FIRST, protocol, "upkeep") if protocol == "flooding" else 0
        return [_compared(sweeps.RATES, protocol, "total", rate) - hellos for rate in rates]

    break_even = _compared(sweeps.FIRST, "psvr2", "break_even_bare")
    return {
        "name": sweeps.RATES,
        "title": "When does routing pay off?",
        "sentence": f"Above {break_even:.1f} publications/s, PSVR\xa02 sends fewer bytes than flooding without hellos. "
        "The sweep’s totals include flooding’s hellos.",
        "picture": parts.lines(
            "Bytes per node and second, without flooding’s hellos",
            parts.axis("publications per second", (low, high)),
            list(USUAL[:4]),
            totals,
        ),
    }


def _by_routers() -> Card:
    def mean(routers: int, metric: str) -> float:
        return parts.mean(
            lora.DATA.stem, sweep=lora.HOPS_FILE, parameters=f"{routers} routers", metric=metric
        )

    counts = lora.router_counts()
    none, every = (parts.text("delivered", mean(routers, "delivered")) for routers in (0, counts[-1]))
    times = {routers: mean(routers, "total_air_time_s") for routers in counts}
    series = [
        parts.series("managed-flooding", [time_s])
        | {"label": f"{routers} routers", "text": f"{time_s:.0f}\xa0s"}
        for routers, time_s in times.items()
    ]
    return {
        "name": lora.HOPS_FILE,
        "title": "Do routers help a LoRa mesh?",
        "sentence": f"It delivers {none} without routers, and {every} if all {counts[-1]} nodes are routers.",
        "picture": {"measure": f"Air time at hop limit {lora.HOP_LIMIT}", "most": None, "series": series},
    }


def _by_wake_interval() -> Card:
    intervals = list(dict.fromkeys(row["wake_interval_s"] for row in parts.rows(wake.FILE)))

    def days(protocol: str) -> list[float]:
        return [
            parts.mean(wake.FILE, series=protocol, wake_interval_s=x, metric="least_battery_days")
            for x in intervals
        ]

    flooding = days("flooding")
    most, best = max(zip(flooding, intervals, strict=True))
    return {
        "name": wake.FILE,
        "title": "Does sleeping longer pay?",
        "sentence": f"Only up to a point: flooding lasts {most:.0f} days at {best}\xa0s, "
        f"and {flooding[-1]:.0f} at {intervals[-1]}\xa0s.",
        "picture": parts.lines(
            "Battery life in days",
            parts.axis("wake-up interval in seconds", map(float, intervals), log=True),
            ["flooding", "single-tree"],
            days,
        ),
    }


def cards() -> list[Card]:
    """Return the cards other than those from the papers, in the order of the start page."""
    ordered = [
        _bars(sweeps.FIRST, "What does a publication cost?", "publication",
              "On 36 nodes, PSVR\xa02 needs {psvr2} bytes, and flooding {flooding}."),
        _by_rate(),
        _by_routers(),
        _by_wake_interval(),
        _bars(sweeps.ROOT, "What if the root fails?", "delivered",
              "Flooding delivers {flooding}, and PSVR {psvr}.", "If a random router fails instead"),
        _bars(sweeps.LOSSY, "What if links lose 30\xa0%?", "delivered",
              "MPL delivers {mpl}, and PSVR {psvr}.", "Without loss"),
        _bars(sweeps.ALL_WALK, "What if every node moves?", "delivered",
              "At 1\xa0m/s, PSVR delivers {psvr}, and PSVR\xa02 delivers {psvr2} by flooding.", "On static nodes"),
        _bars(sweeps.FILTERED, "Do weak links hurt?", "delivered",
              "If nodes select their links, a single tree delivers {single-tree}, and PSVR {psvr}.",
              "Without weak links"),
        _bars(sweeps.RADIO, "What if frames collide?", "delivered",
              "On IEEE 802.15.4, flooding delivers {flooding}, and PSVR {psvr}.", "On an ideal radio"),
        _bars(sweeps.LARGE, "What does a larger network cost?", "publication",
              "On 64 nodes, PSVR\xa02 needs {psvr2} bytes, and flooding {flooding}.", "On 36 nodes"),
        _bars(sweeps.CLIENTS_WALK, "What if only subscribers move?", "delivered",
              "Phoenix was designed for this, and delivers {phoenix}. PSVR delivers {psvr}.",
              "On 36 static nodes, of which one fails", ("phoenix", *USUAL[:4])),
        _bars(sweeps.LATTICE, "What do content filters cost?", "publication",
              "On a lattice, Hash needs {hash} bytes, and flooded subscriptions (SB) {sb}.",
              "On 36 random nodes without filters", ("brokers", "sb", "hash", "spine", "rb")),
        _bars(sweeps.WEAK, "What if weak links are used?", "delivered",
              "PSVR’s §3 requires good links. "
              "Without link selection, a single tree delivers {single-tree}, and PSVR {psvr}.",
              "With link selection", base=sweeps.FILTERED),
        _bars(sweeps.DENSE, "Do dense networks heal fast?", "healed_s",
              "With twelve neighbours, flooding needs {flooding}, and PSVR\xa02 needs {psvr2}.",
              "With six neighbours", ("shen", *USUAL[:4])),
    ]  # fmt: skip
    return [card | {"faults": parts.faults(examples.document(card["name"]))} for card in ordered]


def timers() -> str:
    """Return the note for every comparison of PSVR's defaults with PSVR 2, which says what tuning gains for PSVR."""
    default, tuned = (
        parts.text("delivered", _compared(sweeps.FIRST, "psvr", "delivered", parameters=parameters))
        for parameters in (sweeps.DEFAULT, sweeps.TUNED_VARIANT)
    )
    return (
        "Unlike PSVR, PSVR\xa02 has tuned defaults, and floods what it cannot route. "
        f"In the manual’s base setting, tuned PSVR delivers {tuned}, against {default} with a lease of 10\xa0s."
    )


def _constant(name: str, kind: str, listed: list[Card]) -> str:
    """Return the definition of a list in TypeScript, with one line for each card."""
    lines = (json.dumps(card, ensure_ascii=False, separators=(",", ":")) for card in listed)
    return f"\nexport const {name}: {kind}[] = [\n" + "".join(f"  {line},\n" for line in lines) + "]\n"


def source() -> str:
    """Return the text of the generated module."""
    return (
        "// Generated by `python -m tools.gen_sweep_cards`. Do not edit.\n"
        "import type { MapCard, PaperCard, PreparedCard } from './cards'\n"
        + _constant("MAP_CARDS", "MapCard", map_cards.cards())
        + _constant("PAPER_CARDS", "PaperCard", paper_cards.cards())
        + _constant("CARDS", "PreparedCard", cards())
        + f"\nexport const UNTUNED_PSVR = {json.dumps(timers(), ensure_ascii=False)}\n"
    )


if __name__ == "__main__":
    TARGET.write_text(source(), "utf-8")
