"""Defines the cards of the prepared sweeps that repeat experiments of the papers, with our verdicts on their claims."""

import json
from collections import Counter
from urllib.parse import urlencode

from backend import examples
from ringcast.research import paper_sweeps as papers
from ringcast.research.figures.systems_runs import sweep
from tools import card_parts as parts
from tools.card_parts import Card

WORDS = {
    "agrees": ("agrees", "agree"),
    "differs": ("differs", "differ"),
    "undetermined": ("is undetermined", "are undetermined"),
}
"""The singular and the plural for each outcome of a test. A claim that was not tested has no verdict to count."""
CLAIM_PERCENT, CLAIM_FROM = 8, 10
"""The paper claims that PSVR needs under 8 % more messages than a tree for each publisher from ten subscribers on."""


def _counts(*figures: str) -> Counter[str]:
    """Count our verdicts on the paper's claims about these figures."""
    return Counter(
        entry["verdict"]
        for figure in figures
        for entry in json.loads((parts.FIGURES / f"{figure}.verdict.json").read_text("utf-8"))
        if entry["whose"] == "paper"
    )


def verdicts(*figures: str) -> str:
    """Return the words that count our verdicts on the paper's claims about these figures."""
    counts = _counts(*figures)
    *first, last = (
        f"{counts[kind]}\xa0{words[counts[kind] > 1]}" for kind, words in WORDS.items() if counts[kind]
    )
    total = sum(counts[kind] for kind in WORDS)
    of = f"of our {total} verdicts" if total > 1 else "of our verdicts"
    return f"{of}, {', '.join(first)}{' and ' if first else ''}{last}."


def _along(file: str, label: str, metric: str, fixed: dict[str, str] | None = None) -> list[float]:
    """Return a protocol's stored means along the first axis of a sweep."""
    axis = examples.document(file)["axes"][0]
    columns = {"series": label, "metric": metric} | (fixed or {})
    return [parts.mean(papers.data(file).stem, **columns, **{axis["path"]: str(x)}) for x in axis["values"]]


def _picture(file: str, measure: str, x: Card, lines: dict[str, list[float]]) -> Card:
    """Return a picture with a line for each of these labels of the sweep's protocols."""
    protocols = dict(zip(papers.labels(file), examples.document(file)["axes"][-1]["values"], strict=True))
    series = [
        parts.series(protocols[label]["name"], values) | {"label": label.replace("lease ", "")}
        for label, values in lines.items()
    ]
    return {"measure": measure, "x": x, "series": series}


def _fig_7() -> Card:
    document = examples.document(papers.FIG_7)
    counts, degree = document["axes"][0]["values"], document["axes"][1]["values"][0]
    fixed = {"topology.mean_degree": str(degree)}
    lines = {label: _along(papers.FIG_7, label, papers.RELATIVE, fixed) for label in ("PSVR", "Single tree")}
    gain = dict(zip(counts, lines["PSVR"], strict=True))
    return {
        "name": papers.FIG_7,
        "source": "PSVR, Fig. 7",
        "verdicts": f"{verdicts('psvr-7')} They come from a larger experiment with denser networks, "
        "which averages each network’s percentage. This chart compares the means instead.",
        "page": "figures/psvr.html#psvr-7",
        "title": "Are PSVR’s routes longer?",
        "sentence": f"PSVR needs {gain[1]:.0f}\xa0% more messages than a tree for each publisher if one node subscribes, "
        f"and {gain[10]:.0f}\xa0% more if ten subscribe. "
        f"The paper claims under {CLAIM_PERCENT}\xa0% from ten subscribers on. "
        f"The {document['base']['topology']['n']} nodes have {degree} neighbours on average.",
        "chart": urlencode(
            {
                "facet": "topology.mean_degree",
                "log": "x",
                "dots": "off",
                "relative.protocol": papers.PER_PUBLISHER,
            }
        ),
        "picture": _picture(
            papers.FIG_7,
            "Extra messages over a tree per publisher",
            parts.axis("subscribers", counts, log=True),
            lines,
        )
        | {
            "unit": "%",
            "claim": {
                "label": f"paper: under {CLAIM_PERCENT}\xa0%",
                "value": CLAIM_PERCENT,
                "from": CLAIM_FROM,
            },
        },
    }


def _fig_8() -> Card:
    document = examples.document(papers.FIG_8)
    lines = {
        label: [100 * ratio for ratio in _along(papers.FIG_8, label, "delivery_ratio")]
        for label in papers.labels(papers.FIG_8)
    }
    sparsest = {label: parts.text("delivered", values[0]) for label, values in lines.items()}
    labels = document["axes"][0]["labels"]
    first, x = labels[0], parts.axis("neighbours", (float(label.split()[0]) for label in labels))
    return {
        "name": papers.FIG_8,
        "source": "PSVR, Fig. 8",
        "verdicts": verdicts("psvr-8"),
        "page": "figures/psvr.html#psvr-8",
        "title": "Does PSVR match Shen?",
        "sentence": f"With {first}, Shen delivers {sparsest['Shen, 2 s']}, and PSVR {sparsest['PSVR, 2 s']} if both "
        f"repair every 2\xa0s. With 10\xa0s, PSVR delivers {sparsest['PSVR, 10 s']}. Unlike the paper’s radio, "
        f"this radio has no fading. The periods and the {document['repetitions']} networks are our choice.",
        "chart": "",
        "picture": _picture(papers.FIG_8, "Delivered, by repair period", x, lines) | {"unit": "%"},
    }


def _changes() -> Card:
    usual, short = "PSVR, lease 10 s", "PSVR, lease 1 s"
    lines = {
        label: _along(papers.CHANGES, label, "transmissions_per_publication")
        for label in (usual, short, "Shen")
    }
    subs = {label: _along(papers.CHANGES, label, "subscription_upkeep_per_s")[-1] for label in (usual, short)}
    ringps = parts.text("delivered", 100 * _along(papers.CHANGES, "RingPS", "delivery_ratio")[-1])
    rates = examples.document(papers.CHANGES)["axes"][0]["values"]
    last = rates[-1]
    return {
        "name": papers.CHANGES,
        "source": "PSVR, §1",
        "verdicts": "the paper states this purpose, but has no figure for it.",
        "page": "comparison.html#frequent-subscription-changes",
        "title": "What if subscribers change?",
        "sentence": f"PSVR keeps routing to departed subscribers, so {last} change/s raises its transmissions per "
        f"publication from {lines[usual][0]:.0f} to {lines[usual][-1]:.0f}. Shen needs\xa0{lines['Shen'][-1]:.0f}. "
        f"With a lease of 1\xa0s, PSVR needs {lines[short][-1]:.0f}, but {subs[short] / subs[usual]:.0f} times the SUBs. "
        f"RingPS delivers {ringps}, mostly because of how we refill its expired entries.",
        "chart": urlencode({"x": "workload.churn_per_s", "series": "protocol", "dots": "off"}),
        "picture": _picture(
            papers.CHANGES,
            "Transmissions per publication, by lease",
            parts.axis("changes per second", rates),
            lines,
        ),
    }


def _mft() -> Card:
    """Return the card of the MFT paper's table, whose size Cn has n brokers, n subscribers and 2 publishers."""
    sizes, speed = (2, 4, 8, 16, 32), "8"

    def delivered(protocol: str) -> list[float]:
        columns = {"series": protocol, "speed": speed, "metric": "delivery_of_published"}
        return [100 * parts.mean("mft-2", configuration=f"C{n}", **columns) for n in sizes]

    speeds = examples.document("everybody-walks")["axes"][-1]["values"]
    nodes = [2 * n + 2 for n in sizes]
    few, *_, many = nodes
    first, *_, last = (parts.text("delivered", value) for value in delivered("mft"))
    return {
        "name": "everybody-walks",
        "source": "MFT-PubSub, Figs. 2 to 5",
        "verdicts": verdicts("mft-2", "mft-3", "mft-4", "mft-5"),
        "page": "figures/mft.html",
        "title": "Do mobile brokers scale?",
        "sentence": f"MFT-PubSub delivers {first} with {few} nodes, and {last} with {many} nodes. "
        "This sweep takes longer than the sweeps of the PSVR paper.",
        "chart": urlencode({"x": "topology.groups", "at.mobility.speed_m_per_s": speeds.index(int(speed))}),
        "picture": parts.lines(
            f"Delivered at {speed} m/s", parts.axis("nodes", nodes, log=True), ["mft", "aodv"], delivered
        )
        | {"unit": "%"},
    }


def cards() -> list[Card]:
    """Return the cards in the order of the start page."""
    return [
        card
        | {
            "sweep": examples.document(card["name"])["name"],
            "runs": sweep(card["name"]).runs,
            "faults": parts.faults(examples.document(card["name"])),
        }
        for card in (_fig_7(), _fig_8(), _changes(), _mft())
    ]
