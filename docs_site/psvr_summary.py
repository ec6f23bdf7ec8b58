"""Summarises the verdicts on the PSVR paper for the top of its page, and checks that summary against the verdicts."""

from docs_site.markup import blocks, table
from docs_site.verdicts import Claim, label, totals

SUMMARY: dict[str, dict[str, str]] = {
    "agrees": {
        "psvr-guarantees:1 psvr-guarantees:2": "[The two main guarantees]({}) hold: exactly-once delivery and"
        " self-stabilisation.",
        "psvr-9:1 psvr-9:2": "[Routes are shorter]({}) than on Shen's tree.",
        "psvr-10:1 psvr-10:2 psvr-10:3": "[The gain grows with the density]({}).",
        "ringps-flooding:4": "PSVR needs [fewer messages than its predecessor]({}).",
        "psvr-channels:1": "[One SUB for all channels]({}) divides the SUBs by the number of channels, if each"
        " subscriber wants all channels.",
        "psvr-joining:1": "[A new node receives publications]({}) within O(n) rounds.",
        "psvr-11:3": "[Delivery recovers]({}) after errors.",
    },
    "differs": {
        "psvr-7:6": "The paper's yardstick, a tree for each publisher, [is not close to the optimum]({}), except with"
        " one subscriber, and in some dense networks.",
        "psvr-guarantees:3": "When subscribers leave, [another subscriber can be skipped]({}).",
        "psvr-guarantees:4": "The tables can then [stay inconsistent for longer]({}) than the paper's bound.",
    },
    "undetermined": {
        "psvr-7:1": "[The overhead is below 8 %]({}) with the shortcuts of Definition 2, which are Ringcast's default,"
        " but not always with the narrower shortcuts of the examples. It also depends on how the trees break ties.",
        "psvr-7:2": "The overhead [falls with the subscribers]({}) in sparse networks, but not from p = 0.5 on.",
        "psvr-7:3": "The overhead [falls with the density]({}) if few nodes subscribe. If many subscribe, it first"
        " rises. The claim fails in all settings but one, which our runs do not decide.",
        "psvr-7:4": "The overhead over a single tree [is lower, as claimed]({}), but does not fall with both the"
        " density and the subscribers.",
        "psvr-7:5": "[Density shortens the paths]({}) to one subscriber, but not always to several.",
        "psvr-8:1 psvr-8:2 psvr-8:3": "[The throughput against Shen]({}) depends on timers and fading.",
        "psvr-11:1 psvr-11:2": "[The testbed's delivery ratios]({}) depend on the power and the nodes.",
        "psvr-9:3": "Our runs do not decide whether [each further subscriber diminishes the gain]({}).",
    },
    "not-tested": {
        "psvr-channels:2": "[The formula for the memory]({}) is true by construction, for each channel."
    },
}
"""By verdict: the claims, as figure and number, and the sentence about them. The sentence links to its first claim."""


def first_screen(claims: list[Claim]) -> str:
    """Return the summary. Raises ValueError unless it covers each of the paper's claims, under its present verdict."""
    by_name = {f"{x.figure}:{x.number}": x for x in claims if x.paper == "psvr"}
    stated = {(name, verdict) for verdict, row in SUMMARY.items() for names in row for name in names.split()}
    if outdated := stated ^ {(name, x.verdict) for name, x in by_name.items()}:
        raise ValueError(f"Rewrite the summary in {__name__} for these claims: {sorted(outdated)}")
    rows = [
        (
            label(verdict),
            "<br>".join(text.format(by_name[names.split()[0]].link) for names, text in row.items()),
        )
        for verdict, row in SUMMARY.items()
    ]
    return blocks(
        f"**{totals(by_name.values(), 'the claims of the PSVR paper')}** We rebuilt the experiments from the paper's"
        " text, without its plots, and run PSVR with [its errata corrected](../systems/psvr.md#errata-and-deviations)."
        " *Undetermined* means that the text leaves a decisive setting open, or that our runs do not decide the claim.",
        table(("Verdict", "Result"), rows),
        "[The time to stabilise](#psvr-stabilisation) is our own measurement, because the paper states no"
        " bound for it. See also [all verdicts](verdicts.md) and [how claims are judged](README.md#how-claims-are-judged)."
        " [Threats to validity](../trust.md#threats-to-the-results-on-psvr) lists what could change these results.",
    )
