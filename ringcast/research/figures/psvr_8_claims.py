"""Names the settings of PSVR Fig. 8, and judges the paper's claims."""

from collections.abc import Iterable
from statistics import fmean

from ringcast.research.figures.by_density import line, means
from ringcast.research.figures.evidence import Outcome, all_of, judge, less, within
from ringcast.research.figures.result import OPEN, Cell, Verdict

FAST, SLOW = "repair every 2 s", "repair every 10 s"
PERIODS = {FAST: 2.0, SLOW: 10.0}
"""The declared periods of Shen's tables and of PSVR's lease. Settings that name no period use 2 s."""
TESTBED_FADING = "fading of 0.4 dB"  # as measured in Grenoble
FADINGS = {TESTBED_FADING: 0.4, "fading of 1 dB": 1.0, "fading of 3 dB": 3.0}
ONE_SUBSCRIBER = {f"one subscriber, every {period_s:g} s": period_s for period_s in PERIODS.values()}
BOUNDS = {"at most 8 neighbours": 8, "at most 3 neighbours": 3}
IEEE = "IEEE 802.15.4"
PATIENT = f"PSVR, {SLOW}, forgetting after 125 s"
DEFAULTS = "PSVR, default periods"
CLOSE = 0.05  # the largest difference in the ratio that counts as "close to identical"
_CRITERION = f"the confidence interval of the difference in delivery lies within ±{CLOSE:g}"


def _differences(cells: list[Cell], setting: str, metric: str = "difference") -> list[Cell]:
    """Return the data points of PSVR's result minus Shen's in this setting, ordered by density."""
    return line(cells, f"PSVR - Shen, {setting}", metric)


def _close(cells: list[Cell], settings: Iterable[str]) -> list[Outcome]:
    """Return for each of these settings whether the delivery ratios are close to identical at every density."""
    return [all_of(within(c, -CLOSE, CLOSE) for c in _differences(cells, setting)) for setting in settings]


def _ratios(cells: list[Cell], settings: Iterable[str]) -> str:
    """Describe the delivery ratios of PSVR and Shen in these settings, and their differences."""
    texts = []
    for setting in settings:
        differences = _differences(cells, setting)
        degrees = ", ".join(f"{c.axes['degree']:.0f}" for c in differences)
        psvr, shen = (means(line(cells, f"{name}, {setting}", "ratio")) for name in ("PSVR", "Shen"))
        texts.append(
            f"{setting}, at degree {degrees}: PSVR {psvr}; Shen {shen}; difference {means(differences)}"
        )
    return "delivery ratios, and their differences paired by network. For " + ". For ".join(texts)


def _mean(cells: list[Cell], series: str, metric: str) -> float:
    """Return the mean of a series and metric over all densities."""
    return fmean(c.mean for c in line(cells, series, metric))


def verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the claims that PSVR delivers as much as Shen's protocol, and check that routes have several hops."""
    depth = line(cells, "network", "tree_depth")
    return [
        _without_fading(cells),
        _with_fading(cells),
        _compensation(cells),
        _bounded(cells),
        judge(
            "with repair every 2 s, PSVR's throughput is also close to Shen's on IEEE 802.15.4",
            "PSVR's Fig. 8 on another radio",
            _ratios(cells, [IEEE]),
            _close(cells, [IEEE]),
            f"The claim agrees if {_CRITERION} at every density. It does not extend to "
            "longer periods or to fading, which widen the difference with the simple CSMA.",
            whose="own",
            cause=OPEN,
        ),
        judge(
            "publications travel over several hops",
            "a precondition for a meaningful comparison",
            f"depth of the tree, from the sparsest to the densest networks: {means(depth)}",
            [all_of(less(1.5, c) for c in depth)],
            "The depth is measured from a central node, and is about half the length of the longest route.",
            whose="own",
            cause="The networks are too dense.",
        ),
    ]


def _without_fading(cells: list[Cell]) -> Verdict:
    """Judge the claim that PSVR and Shen deliver equally much without fading."""
    psvr_overhead, shen_overhead = (_mean(cells, f"{name}, {FAST}", "upkeep") for name in ("PSVR", "Shen"))
    return judge(
        "the throughput of PSVR and Shen's protocol is close to identical (without fading)",
        "PSVR §5, Fig. 8",
        _ratios(cells, PERIODS),
        _close(cells, PERIODS),
        f"The claim holds for a period if {_CRITERION} at every density. "
        "Both protocols “use the same dynamically computed spanning tree”, here with sticky parents, "
        "and PSVR renews subscriptions as often as Shen's "
        f"protocol exchanges tables. With {FAST}, PSVR sends {psvr_overhead:.1f} control frames per node and second, and "
        f"Shen's protocol sends {shen_overhead:.1f}. PSVR's count includes Ringcast's ring layer, which repeats "
        "unchanged state at a period that we chose.",
        cause="The paper's text states no timer period. PSVR needs a short period because its entries expire when "
        "unacknowledged renewals are lost, and become wrong when the ring is renumbered. Shen's entries do "
        f"neither. If entries expire after 125 s instead of 25 s, PSVR with {SLOW} delivers "
        f"{means(line(cells, PATIENT, 'ratio'))} at the lowest densities.",
    )


def _with_fading(cells: list[Cell]) -> Verdict:
    """Judge the claim that PSVR and Shen deliver equally much with slow fading."""
    # The number of wrong variables in PSVR's ring layer, without fading and with the strongest fading.
    wrong_without_fading, wrong_with_fading = (
        _mean(cells, f"PSVR, {x}", "wrong_ring") for x in (FAST, list(FADINGS)[-1])
    )
    is_close = [within(c, -CLOSE, CLOSE) for setting in FADINGS for c in _differences(cells, setting)]
    return judge(
        "the throughput of PSVR and Shen's protocol is close to identical (slow fading)",
        "PSVR §5, Fig. 8",
        _ratios(cells, FADINGS),
        _close(cells, FADINGS),
        f"The claim holds for a strength of fading if {_CRITERION} at every density. "
        "The paper's radio model “includes path loss and slow fading”, and its text gives no strength. The weakest fading "
        "here is that of the Grenoble testbed. Both protocols repair their tables every 2 s, which favours PSVR. "
        f"Of the {len(is_close)} data points, the ratios are close at {is_close.count(True)} and not close at "
        f"{is_close.count(False)}. At the others, the confidence interval contains the limit.",
        cause="Strong fading keeps changing the tree, and each change renumbers PSVR's ring. "
        "At the end of a run, the ring layer has "
        f"{wrong_with_fading:.0f} wrong variables with the strongest fading, and "
        f"{wrong_without_fading:.0f} without fading.",
    )


def _bounded(cells: list[Cell]) -> Verdict:
    """Judge the claim that PSVR and Shen deliver equally much if the number of neighbours is limited."""
    hops = {setting: _mean(cells, f"PSVR, {setting}", "hops") for setting in BOUNDS}
    return judge(
        "with repair every 2 s, PSVR's throughput is also close to Shen's if the neighbourhood is bounded",
        "PSVR's Fig. 8 with the limit of its §3",
        f"{_ratios(cells, BOUNDS)}. PSVR's hops per delivery: "
        + ", ".join(f"{x:.1f} with {setting}" for setting, x in hops.items()),
        [all_of(_close(cells, BOUNDS))],
        f"The claim agrees if {_CRITERION} with every limit and density. In the paper, "
        "“the number of maintained neighbors is limited to C_N”. Only the example in Fig. 1 names a value, which is "
        "3. The runs have the short period and no fading, which both favour PSVR.",
        whose="own",
        cause=OPEN,
    )


def _compensation(cells: list[Cell]) -> Verdict:
    """Judge the claim that shorter routes compensate for the cost of maintaining the ring."""
    hop_differences = {setting: _differences(cells, setting, "hops_difference") for setting in ONE_SUBSCRIBER}
    shorter = [all_of(less(c, 0) for c in row) for row in hop_differences.values()]
    return judge(
        "shorter routes compensate the handicap of maintaining the ring",
        "PSVR §5, Fig. 8 and 9",
        f"{_ratios(cells, ONE_SUBSCRIBER)}. Hops per delivery, PSVR minus Shen: "
        + "; ".join(f"{setting}: {means(row)}" for setting, row in hop_differences.items()),
        map(all_of, zip(shorter, _close(cells, ONE_SUBSCRIBER), strict=True)),
        "The sentence explains the throughput by “shorter routes as depicted in Fig. 9”, which has “a single "
        "subscriber and each node is a publisher”. The claim holds for a period if, at every density, PSVR's routes "
        "are significantly shorter in that scenario, and "
        f"{_CRITERION}.",
        cause="The paper's text states no timer period, and PSVR needs a short period to come close to Shen's protocol.",
    )
