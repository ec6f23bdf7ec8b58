"""Keeps the deprecated names that the modules of figures had up to version 2.2.0. The figures no longer use them."""

from typing import NamedTuple

from backend.research.figures import spine_16
from backend.research.figures.by_density import line as line
from backend.research.figures.by_density import means as means
from backend.research.figures.by_density import plot_line as plot_line
from backend.research.figures.psvr_8 import STANDARD
from backend.research.figures.psvr_8_claims import CLOSE as CLOSE
from backend.research.figures.radio_runs import SETTLED
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

SHENS = ("Shen, same tree", "Shen, same tree, tables every 4 s")
NO_FLOODS = {"beacon_s": 0.25, "memory": 0, "restless_s": 0}
NOMINAL = {30: 24}
SHEN = {"protocol.name": "shen"}
PSVR_2 = {"protocol.name": "psvr2", "protocol.params.beacon_s": 0.25}
FADING = {"radio.fading_db": 3.0}
PATIENT = {"protocol.params": SETTLED | {"forget_s": 60.0}}
IEEE = ", IEEE 802.15.4"
ON_STANDARD = {"PSVR" + IEEE: STANDARD, "Shen" + IEEE: SHEN | STANDARD, "PSVR 2" + IEEE: PSVR_2 | STANDARD}
LAYERS = ("tree", "ring", "pubsub")
PAIRS = {
    "without fading": ("PSVR", "Shen"),
    "slow fading": ("PSVR, slow fading", "Shen, slow fading"),
    "IEEE 802.15.4": ("PSVR" + IEEE, "Shen" + IEEE),
}
STYLES = {
    "PSVR": ("#0072B2", "-"),
    "Shen": ("#D55E00", "-"),
    "PSVR, forgetting after 60 s": ("#56B4E9", ":"),
    "PSVR, slow fading": ("#0072B2", "--"),
    "Shen, slow fading": ("#D55E00", "--"),
    "PSVR 2": ("#009E73", "-"),
    "PSVR 2, slow fading": ("#009E73", "--"),
}


class Outcome(NamedTuple):
    """Per publication: the share of working subscribers that got it. And how many came before peers joined anew."""

    shares: list[float]
    before_rejoining: int


def outcome(hello_s: float, seed: int, variant: str) -> Outcome:
    """Simulate one churn run of SPINE Fig. 16, and return each publication's delivery ratio (deprecated).

    The result also counts the publications made before the peers began to rejoin, which DISSOLVE messages show.
    """
    scenario = load_scenario(spine_16.document(hello_s, seed, variant))
    run = Run(scenario, trace="none", engine="compiled", drawn=False, judged=False)
    run.advance(spine_16.SETTLED_S)
    dissolves_before = run.counts["DISSOLVE"]
    while run.now < scenario.duration_s and run.counts["DISSOLVE"] == dissolves_before:
        run.advance(run.now + 0.5)
    # Count the publications made more than a second before the first further DISSOLVE was noticed.
    before_rejoining = sum(p.t < run.now - 1.0 for p in run.publications)
    run.advance(scenario.duration_s)
    return Outcome(
        [len(p.expected & p.delivered.keys()) / len(p.expected) for p in run.publications], before_rejoining
    )
