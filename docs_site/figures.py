"""Generates a page for each paper, with the figures and verdicts that `ringcast figure` has written."""

import re

from docs_site import verdicts
from docs_site.markup import blocks, plain, sentence
from docs_site.psvr_summary import first_screen
from docs_site.verdicts import Claim, claims_in, label
from engine.registry import BUILT_IN
from ringcast.research.figures import FIGURES

PAPERS = (*verdicts.PAPERS, "systems", "tuning")
"""How the names of figures begin. Each prefix has a page."""
NOTES = {
    "psvr-7": "This figure counts how many more messages PSVR needs than a separate tree for each publisher (T_D), and"
    " than a single tree (T_S). The random networks G(n, p) have s subscribers. The last panel compares PSVR and T_D"
    " with [the optimum](../causes.md#the-optimum-of-a-publication), a Steiner tree.",
    "psvr-8": "This figure compares the delivery ratios of PSVR and Shen's protocol. Most runs use the radio Simple CSMA,"
    " which [does not agree with ns-3](../trust.md#ns-3) under load.",
    "psvr-11": "The paper's Fig. 11 shows a real deployment at the FIT IoT-LAB. Ringcast only simulates that"
    " experiment, with Simple CSMA on the positions of its testbed in Grenoble. The paper does not name the site.",
    "psvr-joining": "The paper states this bound without a figure.",
    "psvr-channels": "The paper states these two results without a figure.",
    "psvr-stabilisation": "This is our own measurement. The paper says that PSVR eventually recovers from any fault"
    " (§4.4), and states no bound for that time. The rounds end with"
    " [the healing time](../stabilisation.md#the-healing-time).",
    "psvr2": "This figure belongs to no paper. It compares [PSVR 2](../psvr2.md), our variant, with other protocols."
    " Only PSVR 2 falls back to flooding, and its timers were chosen for it, whereas the line *PSVR* has a lease of 10 s.",
    "systems": "Only PSVR 2 floods a publication that it cannot route, and the protocols' timers differ."
    " [With equal timers and without that fallback](../comparison.md#equal-timers-and-equal-fallbacks), most of PSVR 2's"
    " lead in delivery over PSVR and the trees disappears.",
}
"""What a reader must know before seeing a figure."""
_DECLARED = "Omitted parameters have their declared defaults."
_IDEAL, _SIMPLE = "The radio is `ideal`.", 'The radio is `log-distance` with `"mac": "simple"`'
SETTINGS = {
    "psvr-8": f"{_SIMPLE}, unless a series names IEEE 802.15.4. {_DECLARED}",
    "psvr-10": 'Its `log-distance` radio has `"mac": "simple"`.',
    "psvr-11": f"{_SIMPLE}. {_DECLARED}",
    **dict.fromkeys(("psvr-joining", "psvr-channels", "psvr-stabilisation"), f"{_IDEAL} {_DECLARED}"),
    "psvr2": f"{_SIMPLE}, and `ideal` for healing times. {_DECLARED}",
    "ringps": f"{_SIMPLE} in the lossy runs, and otherwise `ideal`. {_DECLARED}",
    **dict.fromkeys(("hash", "spine"), f"{_IDEAL} {_DECLARED} Routes have the fewest hops."),
    "mft": f"{_SIMPLE}. {_DECLARED}",
    **dict.fromkeys(
        ("systems", "tuning"),
        f"The radio is `ideal`, unless a setting names another radio. {_DECLARED} Traffic starts at 80 s,"
        " and costs count from then on.",
    ),
}
"""The settings that Ringcast would otherwise choose, by figure, or for a whole page by the prefix of its figures."""
_HEADINGS = {"psvr-joining": "Joining (§4.4)", "psvr-channels": "Channels and memory (§4.1 and §4.3)"}
_SENTENCE_END = re.compile(r"(?<=\.) (?=[A-Z])")


def of_paper(prefix: str) -> str:
    """Return the figures whose names begin with one of PAPERS."""
    return blocks(
        first_screen(claims_in()) if prefix == "psvr" else _introduction(prefix),
        SETTINGS.get(prefix, "") if prefix not in FIGURES else "",
        *(_figure(name) for name in FIGURES if name.startswith(prefix)),
        _guarantees() if prefix == "psvr" else "",
    )


def _guarantees() -> str:
    return blocks(
        "## Guarantees",
        "These claims of the paper belong to no figure. Random cases can refute a guarantee, but cannot prove it."
        " Both counterexamples also work with Algorithm 3 as printed.",
        *(f'<a id="{x.anchor}"></a>{_with_cause(x)}<br>{x.measured}' for x in claims_in(verdicts.GUARANTEES)),
    )


def _introduction(prefix: str) -> str:
    return (
        "Below each figure are the command that produces it, and a verdict on each claim that it tests."
        " [The overview](README.md) describes the method, and [one table](verdicts.md) has all verdicts."
        + f" [The protocol's page](../systems/{prefix}.md) describes the algorithm."
        * (prefix in BUILT_IN)
    )


def summary(protocol: str) -> str:
    """Return the plots of a protocol's paper with the verdicts on its claims, which link to their reasons."""
    parts = []
    for name in (name for name in FIGURES if name.startswith(f"{protocol}-")):
        number = name.removeprefix(f"{protocol}-")
        if claims := [_linked(x, protocol) for x in claims_in(name) if x.paper]:
            parts += [
                f"### Fig. {number}" if number.isdigit() else f"### {_HEADINGS.get(name, name)}",
                NOTES.get(name, ""),
                f"[![The figure {name}](../figures/{name}.svg)](../figures/{name}.svg)",
                "\n".join(claims),
            ]
    introduction = (
        "Ringcast repeats the paper's experiments. Below each plot are the paper's claims, each with"
        " [a verdict](../figures/README.md#how-claims-are-judged). A claim links to its measurements, and to the reason"
        " for its verdict."
    )
    return blocks(introduction, *parts) if parts else ""


def _linked(claim: Claim, protocol: str) -> str:
    """Return a verdict and its claim as a list item on a protocol's page. A claim of another paper names its source."""
    source = f" ({plain(claim.source)})" * (claim.paper != protocol)
    return f"- {label(claim.verdict)} [{plain(claim.claim)}](../figures/{claim.link}){source}"


def _figure(name: str) -> str:
    claims = claims_in(name)
    return blocks(
        f"## {name}",
        NOTES.get(name, ""),
        SETTINGS.get(name, ""),
        f"[![The figure {name}]({name}.svg)]({name}.svg)",
        f"`ringcast figure {name} --scale full --out docs/figures` · [CSV]({name}.csv)"
        f" · Engine {claims[0].engine}",
        *(_evidence(claim, _method(claim, claims)) for claim in claims),
    )


def _method(claim: Claim, claims: list[Claim]) -> str:
    """Return how a claim was judged, or a link to the first of the figure's claims that was judged in the same way."""
    first = next(x for x in claims if x.why == claim.why)
    return (
        plain(claim.why)
        if first == claim or not claim.why
        else f"[The same method](#{first.anchor}) applies."
    )


def _evidence(claim: Claim, method: str) -> str:
    """Return a claim with its verdict and cause, and its measurements in folded details that Git hosts show too."""
    measured = (f"- {plain(sentence(x))}" for x in _SENTENCE_END.split(claim.measured))
    return blocks(
        f'<a id="{claim.anchor}"></a>{_with_cause(claim)}',
        f'<details class="evidence" markdown="1">\n<summary>Measurements{" and method" * bool(claim.why)}</summary>',
        "\n".join(measured),
        method,
        "</details>",
    )


def _with_cause(claim: Claim) -> str:
    """Return the verdict, the claim and its source, and on a second line the cause if the verdict has a cause."""
    source = "our own claim: " * (not claim.paper and claim.verdict != "finding") + plain(claim.source)
    cause = claim.cause and f"<br>{plain(claim.cause)}"
    return f"{label(claim.verdict)} **{plain(claim.claim)}** ({source}){cause}"
