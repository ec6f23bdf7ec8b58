"""Defines the cards of the ready winner maps, with the engine's stored verdicts on the ideal radio."""

from backend import examples
from ringcast.research import winner_maps as maps
from ringcast.research.figures.systems_runs import sweep
from tools import card_parts as parts
from tools.card_parts import Card

PROTOCOLS = ("psvr", "shen", "ringps", "flooding")
RATE = "by each publisher’s rate (/s)"
TIMERS = "Each protocol competes with the same fast, medium and slow timers."


def _cell(rows: list[maps.Row]) -> Card:
    verdict, (first, *others) = rows[0]["verdict"], maps.words(rows)
    if len(others) > 1:
        others = [f"{len(others)} more?" if verdict == "open" else f"= {len(others)} more"]
    winner = rows[0]["protocol"] if verdict == "winner" else None
    return {"verdict": verdict, "winner": winner, "lines": [first, *others]}


def _answer(name: str) -> str:
    """Return a sentence that counts the cells of each winner, and names PSVR even if it wins none."""
    won = {protocol: len(maps.wins(name, maps.IDEAL, protocol)) for protocol in PROTOCOLS}
    own = f"PSVR wins **{won.pop('psvr') or 'none'}** of {len(maps.stored(name, maps.IDEAL))} cases"
    others = [f"{parts.label(protocol)}\xa0**{count}**" for protocol, count in won.items() if count]
    return f"{', '.join([own, *others])}."


def _card(name: str, x: str, y: str, caveat: str, setting: str) -> Card:
    """Return a card. `setting` can name the fields of the sweep's topology and workload."""
    document, cells, (xs, ys) = examples.document(name), maps.stored(name, maps.IDEAL), maps.values(name)
    rows = [{"name": at, "cells": [_cell(cells[column, at]) for column in xs]} for at in reversed(ys)]
    setting = f"PSVR, Shen, RingPS and flooding run on {{n}} nodes with an ideal radio. {setting}"
    return {
        "name": name,
        "title": document["name"],
        "runs": sweep(name).runs,
        "picture": {"x": x, "y": y, "columns": xs, "rows": rows},
        "answer": _answer(name),
        "caveat": caveat,
        "setting": setting.format_map(document["base"]["topology"] | document["base"]["workload"]),
    }


def _networks() -> str:
    """Return a sentence on the densities of the map of unstable links."""
    (few, dense), (many, sparse) = maps.degrees().items()
    return f"Nodes have {dense} neighbours in the row with {few} subscriber, and {sparse} in the row with {many}. "


def cards() -> list[Card]:
    """Return the cards in the order of the start page."""
    return [
        _card(maps.SHORTCUTS, "subscribers", "Transmissions per publication, by neighbours",
              "This omits control overhead.",
              "Every node publishes once, and all protocols have the same timers."),
        _card(maps.BYTES, "subscribers", f"Bytes, {RATE}",
              "Control overhead counts.",
              "A node has {mean_degree} neighbours on average, and {publishers} nodes publish. " + TIMERS),
        _card(maps.UNSTABLE, "mean seconds of a flap", "Bytes, by subscribers",
              "Shen’s unsubscribing is our reconstruction.",
              "About once a second, a link fails for a while (a flap), and {churn_per_s} subscriptions move per second. "
              + _networks() + "Each protocol’s timers were tuned for each case on other seeds. "
              "A sweep from this card chooses among the tuned timers again, so its map can differ."),
    ]  # fmt: skip
