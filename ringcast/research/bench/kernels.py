"""Implements `ringcast bench kernels`: compare the speed of the static kernels with the same analysis in networkx.

Only the kernels' times include generating the networks, which have 100 nodes. The benchmark fails if the results differ.
With `--prove N`, compares the results of the kernels with the event engine instead.
"""

import argparse
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from statistics import median
from typing import Any

lazy import networkx as nx

from backend.system.terminal import clear_progress, count, show_progress
from engine.core.errors import ScenarioError
from engine.kernels.studies import WAYS, gains, workload
from engine.networks.random_networks import Gnp
from ringcast.research.bench import networkx_analysis, proof
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.race import OnProgress
from ringcast.research.bench.report import publish_csv, three_digits

NODES, SUBSCRIBERS, PUBLICATIONS = 100, 10, 10
DEGREES = (8, 16)
COMPARED_WAYS = ("psvr_all_links", "tree_of_publisher", "tree_of_root")
CSV = "benchmarks/kernels.csv"


@dataclass
class Result:
    """The measurements of a contender on networks of one density."""

    name: str
    degree: int
    slices: list[tuple[int, float]] = field(default_factory=list)
    """(networks, CPU seconds)"""

    @property
    def rate(self) -> float:
        """Networks per CPU second, in the best slice."""
        return max(done / seconds for done, seconds in self.slices)

    @property
    def median_rate(self) -> float:
        """Networks per CPU second, in the median slice."""
        return median(done / seconds for done, seconds in self.slices)


def kernel(degree: int, seeds: Sequence[int], ways: Sequence[str] = COMPARED_WAYS) -> dict[str, list[int]]:
    """Return the kernel's message counts by routing scheme. The kernel also generates each seed's network and workload."""
    return gains(NODES, degree, SUBSCRIBERS, PUBLICATIONS, seeds, ways)


def networkx_cases(degree: int, seeds: Sequence[int]) -> list[tuple[Any, set[int], list[int]]]:
    """Return (graph, subscribers, publishers) for networkx, with the same networks and workloads as the kernel."""
    cases = []
    for seed in seeds:
        graph: Any = nx.Graph()
        graph.add_nodes_from(range(NODES))
        graph.add_edges_from(Gnp(kind="gnp", n=NODES, mean_degree=degree).build(seed, drawn=False).links)
        subscribers, publishers = workload(NODES, SUBSCRIBERS, PUBLICATIONS, seed)
        cases.append((graph, set(subscribers), publishers))
    return cases


def race(degree: int, slices: int, batch: int, on_progress: OnProgress) -> list[Result]:
    """Time the route-counting kernel and networkx alternately on networks of this mean degree, and return the results.

    In each of `slices` iterations, the kernel counts messages on `batch` networks, and networkx on the first two of them.
    Raises RuntimeError if their counts differ.
    """
    kernel(degree, range(1))  # compiles
    results = [Result(name, degree) for name in ("kernel", "kernel, all five schemes", "networkx")]
    for iteration in range(slices):
        on_progress(f"degree {degree}: slice {iteration + 1} of {slices}")
        seeds = range(iteration * batch, (iteration + 1) * batch)
        # Time the kernel on the routing schemes that networkx implements, and then on all schemes.
        for result, ways in zip(results, (COMPARED_WAYS, WAYS), strict=False):
            begin = time.process_time()
            counts = kernel(degree, seeds, ways)
            result.slices.append((batch, time.process_time() - begin))
        cases = networkx_cases(degree, seeds[:2])
        begin = time.process_time()
        reference = [networkx_analysis.analysis(*case) for case in cases]
        results[2].slices.append((len(cases), time.process_time() - begin))
        check_counts(degree, counts, reference)
    return results


def check_counts(degree: int, counts: dict[str, list[int]], reference: Sequence[dict[str, int]]) -> None:
    """Raise RuntimeError unless the kernel's counts for the first networks equal those of networkx."""
    for k, row in enumerate(reference):
        kernel_row = {name: counts[name][k] for name in row}
        if kernel_row != row:
            raise RuntimeError(f"degree {degree}: the kernel counts {kernel_row}, networkx {row}")


def markdown(results: Sequence[Result]) -> str:
    """Return the results as a Markdown table."""
    networkx_rate = {r.degree: r.rate for r in results if r.name == "networkx"}
    rows = [
        (
            str(r.degree),
            f"**{r.name}**" if r.name == "kernel" else r.name,
            three_digits(r.rate),
            three_digits(r.median_rate),
            three_digits(1e6 / r.rate),
            three_digits(r.rate / networkx_rate[r.degree]),
        )
        for r in results
    ]
    head = ("mean degree", "contender", "networks/s", "median", "µs/network", "× networkx")
    return machine_and_table(head, rows)


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument("--quick", action="store_true", help="takes a second, for tests")
    add_write_option(parser, [CSV])
    parser.add_argument(
        "--prove",
        type=count,
        metavar="N",
        help="do not measure speed, but compare the results with the event engine on N networks for each routing "
        "scheme",
    )
    parser.add_argument("--way", choices=tuple(proof.PLAYED), help="with --prove: only this routing scheme")


def measure(args: argparse.Namespace) -> int:
    """Print the speed of the kernels and of networkx, or with --prove compare the kernels with the event engine.

    Raises: ScenarioError if --way is given without --prove.
    """
    if args.way and not args.prove:
        raise ScenarioError(
            "--way", args.way, "with --prove N only", "the benchmark always measures all routing schemes"
        )
    if args.prove is not None:
        for scheme in (args.way,) if args.way else proof.PLAYED:
            begin = time.perf_counter()
            publication_count = proof.compare(scheme, range(args.prove), show_progress)
            seconds = time.perf_counter() - begin
            clear_progress()
            text = f"{scheme}: {publication_count:,} publications on {args.prove:,} networks, the same in both engines"
            sys.stdout.write(f"{text} ({seconds:.0f} s)\n")
        return 0
    slices, batch = (2, 50) if args.quick else (25, 500)
    results = [r for degree in DEGREES for r in race(degree, slices, batch, show_progress)]
    clear_progress()
    publish_csv(markdown(results), CSV, args.write)
    return 0
