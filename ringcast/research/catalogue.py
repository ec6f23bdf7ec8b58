"""Declares the studies. `ringcast study`, its help and the manual's table read this declaration.

A study's module is imported only when the study runs, so the declaration names modules only inside lambdas.
"""

import os
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import NamedTuple

from ringcast.research.progress import OnProgress
lazy from ringcast.research import (
    battery_comparison,
    contikimac,
    equal_terms,
    failure_map,
    link_selection,
    lora_comparison,
    measured_links,
    meshtasticator,
    paper_sweeps,
    renewal_period,
    system_sweeps,
    unstable_links,
    wake_interval,
    winner_maps,
)
lazy from ringcast.research.figures import systems
lazy from ringcast.research.figures.result import Cell, write_cells
lazy from ringcast.research.studies import convergence, exactly_once, joining, upkeep
lazy from ringcast.research.studies.common import Outcome


class Request(NamedTuple):
    """The name of a study, and the values of the command's arguments."""

    name: str
    on_progress: OnProgress
    file: str = ""
    out: Path = Path()
    cases: int | None = None
    seed: int = 1
    threads: int = os.cpu_count() or 1
    protocol: Sequence[str] = ()
    master: str | None = None


type Output = str | Path | Outcome
"""A named tuple evaluates its annotations, which would import the engine. It does not evaluate this alias."""


class Study(NamedTuple):
    """A study, which yields texts to print, the files that it has written, or each protocol's outcome of random cases."""

    about: str
    run: Callable[[Request], Iterable[Output]]
    needs: tuple[str, ...] = ()
    """The fields of `Request` that the user must give."""
    takes: tuple[str, ...] = ()
    """The fields that the user may give."""
    extras: tuple[str, ...] = ()


def _random_cases(about: str, cases: int, study: Callable[[], Callable[..., Iterator[Outcome]]]) -> Study:
    """Declare a study that tests a claim, by default on this many random cases for each protocol."""
    return Study(
        f"{about} (default: {cases:,} cases)",
        lambda r: study()(r.cases or cases, r.seed, r.threads, r.protocol, r.on_progress),
        takes=("cases", "seed", "protocol", "threads", "out"),
    )


def _data(about: str, measure: Callable[[], Callable[[OnProgress], list[Cell]]]) -> Study:
    """Declare a study that writes its data points to NAME.csv."""

    def run(request: Request) -> Iterator[Path]:
        cells = measure()(request.on_progress)
        request.out.mkdir(parents=True, exist_ok=True)
        write_cells(path := request.out / f"{request.name}.csv", cells)
        yield path

    return Study(about, run, needs=("out",))


STUDIES = {
    "convergence": _random_cases(
        "corrupt every variable in networks of up to 60 nodes, and print the healing times",
        1_000,
        lambda: convergence.study,
    ),
    "exactly-once": _random_cases(
        "check that every subscriber gets every publication exactly once in a legitimate state",
        10_000,
        lambda: exactly_once.study,
    ),
    "joining": _random_cases(
        "add a node, and count the rounds until delivery is correct again", 200, lambda: joining.study
    ),
    "upkeep": _random_cases("measure the delivery ratio and the control overhead", 5, lambda: upkeep.study),
    "winner-maps": Study(
        "run the sweeps of the two winner maps without faults on two radios, and write their verdicts; a second call "
        "continues the sweeps, which are kept in DIR too",
        lambda r: [winner_maps.write(r.out, r.master)],
        needs=("out",),
        takes=("master",),
        extras=("spark",),
    ),
    "map-unstable-links": Study(
        "tune four protocols in each cell of the map of unstable links, and write their verdicts on other seeds",
        lambda r: [unstable_links.write(r.out, r.on_progress)],
        needs=("out",),
    ),
    "systems-equal-terms": _data(
        "compare PSVR and PSVR 2 with equal timers and without fallback flooding",
        lambda: equal_terms.measure,
    ),
    "systems-lora": _data("compare protocols on LoRa", lambda: lora_comparison.measure),
    "systems-battery": _data(
        "tune protocols for sleeping radios, and measure the battery life of the best candidates",
        lambda: battery_comparison.measure,
    ),
    "systems-sweeps": Study(
        "write the sweep documents `protocols*.json`, which compare all protocols",
        lambda r: system_sweeps.write(r.out, {lora_comparison.FILE: lora_comparison.document()}),
        needs=("out",),
    ),
    "systems": Study(
        "write the figure `systems` from the results of its sweeps; INPUT has a folder for each sweep, named like "
        "its document",
        lambda r: systems.from_sweeps(Path(r.file), r.out),
        needs=("file", "out"),
        extras=("research", "spark"),
    ),
    "sweep-psvr-fig7": _data(
        "simulate the prepared sweep `psvr-fig7`", lambda: partial(paper_sweeps.measure, "psvr-fig7")
    ),
    "sweep-psvr-fig8": _data(
        "simulate the prepared sweep `psvr-fig8`", lambda: partial(paper_sweeps.measure, "psvr-fig8")
    ),
    "sweep-subscription-changes": _data(
        "simulate the prepared sweep `subscription-changes`",
        lambda: partial(paper_sweeps.measure, "subscription-changes"),
    ),
    "wake-interval": _data("simulate the prepared sweep `wake-interval`", lambda: wake_interval.measure),
    "failure-counts": _data(
        "fail each node of the Leipzig mesh, and count the failures that cost 5 % of the deliveries",
        lambda: failure_map.measure,
    ),
    "failure-causes": Study(
        "print how PSVR's losses after these failures depend on the renumbering of its ring",
        lambda _: failure_map.cause(),
    ),
    "failure-map": Study(
        "print the sweep document of these failures, whose results the web UI draws as a map",
        lambda _: [failure_map.text()],
    ),
    "link-selection": Study(
        "print PSVR's delivery ratio without and with link selection; a K7 trace as INPUT adds two rows",
        lambda r: [link_selection.networks_table(r.file, r.on_progress)],
        takes=("file",),
    ),
    "link-selection-restarts": Study(
        "print what link selection costs a subscriber that reboots or joins",
        lambda r: [link_selection.small_table("restarts", r.on_progress)],
    ),
    "link-selection-mobility": Study(
        "print what the thresholds of link selection do among mobile nodes",
        lambda r: [link_selection.small_table("mobility", r.on_progress)],
    ),
    "renewal-period": Study(
        "print the deliveries and bytes of PSVR and Shen's protocol with four renewal periods on four radios",
        lambda r: [renewal_period.renewal_table(r.on_progress)],
    ),
    "measured-links": Study(
        "compare Ringcast's links with the K7 trace INPUT, which must have the channels 11 and 26",
        lambda r: measured_links.link_table(measured_links.read(r.file)),
        needs=("file",),
    ),
    "measured-protocols": Study(
        "compare the protocols' results on generated links and on the links of the K7 trace INPUT",
        lambda r: measured_links.protocol_tables(measured_links.read(r.file), r.protocol),
        needs=("file",),
        takes=("protocol",),
    ),
    "meshtasticator": Study(
        "compare managed flooding on LoRa with stored results of Meshtasticator",
        lambda r: [meshtasticator.comparison(r.on_progress)],
    ),
    "contikimac": Study(
        "compare sleeping radios with stored results of Contiki's firmware",
        lambda r: [contikimac.comparison(r.on_progress)],
    ),
}
"""A study that writes a data file is named after this file in docs/figures."""

ARGUMENTS = {
    "file": "INPUT",
    "out": "--out DIR",
    "cases": "--cases N",
    "seed": "--seed SEED",
    "protocol": "--protocol NAME",
    "threads": "--threads N",
    "master": "--master URL",
}
"""How the command line spells each field of `Request`."""


def usage(name: str) -> str:
    """Return a study's name with its arguments, of which the optional ones are in brackets."""
    study = STUDIES[name]
    return " ".join(
        [name, *map(ARGUMENTS.__getitem__, study.needs), *(f"[{ARGUMENTS[x]}]" for x in study.takes)]
    )
