"""Measures control overhead in messages and bytes, and deliveries, with static nodes, mobile nodes and many channels.

The runs are those of the figure `systems`, on other networks. Shen's approach also runs on the tree of PSVR 2, and
PSVR 2 with single mechanisms changed: docs/psvr2.md.
"""

from collections.abc import Iterator, Sequence
from statistics import fmean
from typing import Any

from engine.core.rng import Stream
from engine.run.batch import results, varied
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.common_scenario import BASE, SETTINGS, WALKING
from ringcast.research.progress import OnProgress
from ringcast.research.studies.common import Document, Outcome, select_protocols
from ringcast.research.tuning import quiet_tree

SITUATIONS: dict[str, dict[str, Any]] = {
    "static": {},
    "32 channels": {
        "protocol.params.channels": 32,
        "workload.channels": 32,
        "workload.subscribers": 16,
        "workload.subscriptions": 8,
    },
    "0.2 m/s": SETTINGS[WALKING] | {"mobility.speed_m_per_s": 0.2},
    "1 m/s": SETTINGS[WALKING],
}
RING_ONLY = {"memory": 0, "restless_s": 0}
VARIANTS: dict[tuple[str, str], dict[str, dict[str, Any]]] = {
    ("psvr2", "1 m/s"): {
        ", never restless": {"restless_s": 0},
        ", and no floods": RING_ONLY,
        ", and quick hellos": RING_ONLY | {"hello_s": 0.25, "hello_timeout_s": 0.8},
    },
    **{("shen", situation): {", same tree": quiet_tree("shen")} for situation in SITUATIONS},
}
"""By protocol and situation: further lines, with their parameters."""
COLUMNS = ("delivered, %", "duplicates, %", "messages per delivery", "control messages/s", "control bytes/s")


def study(
    cases: int, seed: int, threads: int, names: Sequence[str], on_progress: OnProgress
) -> Iterator[Outcome]:
    """Yield for each protocol a table of mean delivery and control overhead, on the same networks. Raises ScenarioError."""
    specs = select_protocols(
        names or ["psvr2", "shen", "flooding"], ("subscribe", "publish"), lambda spec: True
    )
    seeds = [Stream(seed, "upkeep", number).below(2**31) for number in range(cases)]
    for protocols_done, spec in enumerate(specs):
        outcome = Outcome()
        outcome.lines.append(f"{spec.name}: {cases} cases".ljust(28) + "   ".join(COLUMNS))
        for done, (situation, changes) in enumerate(SITUATIONS.items(), 1):
            # Each situation has a line for the default parameters, and further lines for any variants of the protocol.
            for variant, params in {"": {}, **VARIANTS.get((spec.name, situation), {})}.items():
                base = varied(BASE, {"protocol": {"name": spec.name, "params": params}, **changes})
                # Transpose the results of the seeds into a sample for each column. A mean is as wide as its column's title.
                samples = zip(*(measure(base | {"seed": x}) for x in seeds), strict=True)
                means = (f"{fmean(x):{len(title)}.1f}" for title, x in zip(COLUMNS, samples, strict=True))
                outcome.lines.append(f"  {situation + variant:26}" + "   ".join(means))
            on_progress((protocols_done + done / len(SITUATIONS)) / len(specs))
        yield outcome


def measure(document: Document) -> tuple[float, ...]:
    """Simulate a scenario, and return its delivery and overhead metrics in the order of `COLUMNS`.

    Bytes are those of a real radio's frames, without acknowledgements.
    """
    run = Run(load_scenario(document), trace="none", engine="interpreted", drawn=False, judged=False)
    run.advance(document["duration_s"])
    row = results(run)
    return (
        100 * row["delivered"] / row["expected"],
        100 * row["duplicates"] / row["expected"],
        row["transmissions"] / max(1, row["delivered"]),
        row["upkeep.structure"] + row["upkeep.subscriptions"],
        row["bytes_for.upkeep"] / (len(run.network.ids) * (run.now - run.scenario.warmup_s)),
    )
