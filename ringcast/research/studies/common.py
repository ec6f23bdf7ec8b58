"""Provides what the studies share: the choice of protocols, random networks, and histograms."""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.registry import protocol, protocols

Document = dict[str, Any]
MOST_NODES = 60
CASES_PER_BATCH = 50  # progress is reported after each batch
BARS = 12
BAR_WIDTH = 40


@dataclass
class Outcome:
    """The result for one protocol: lines of text, and the scenarios of failed cases."""

    lines: list[str] = field(default_factory=list)
    failed: list[Document] = field(default_factory=list)


def select_protocols(
    names: Sequence[str], needs: Sequence[str], fits: Callable[[ProtocolSpec], bool]
) -> list[ProtocolSpec]:
    """Return the protocols with these `names`, or without names all that offer the needed services and satisfy `fits`.

    `needs` lists services such as "publish". Raises ScenarioError if a named protocol lacks one of them.
    """
    capable = [spec for spec in protocols().values() if set(needs) <= spec.services.keys()]
    if not names:
        return [spec for spec in capable if fits(spec)]
    for name in names:
        if protocol(name) not in capable:
            allowed = ", ".join(spec.name for spec in capable)
            raise ScenarioError("--protocol", name, allowed, f"it has no {' and '.join(needs)}")
    return [protocol(name) for name in names]


def random_topology(stream: Stream) -> Document:
    """A random network of up to MOST_NODES nodes: line, ring, star, grid, G(n, p) or random geometric."""
    n = 2 + stream.below(MOST_NODES - 1)
    degree = min(float(n - 1), 4.0 + 6.0 * stream.uniform())
    # The two random kinds are listed twice, so that they are drawn twice as often.
    kind = ("line", "ring", "star", "grid", "gnp", "gnp", "geometric", "geometric")[stream.below(8)]
    match kind:
        case "ring":
            return {"kind": kind, "n": max(3, n)}
        case "grid":
            cols = 1 + stream.below(8)
            return {"kind": kind, "rows": max(1, n // cols), "cols": cols}
        case "gnp" | "geometric":
            return {"kind": kind, "n": n, "mean_degree": degree, "allow_disconnected": True}
        case _:
            return {"kind": kind, "n": n}


def node_count(topology: Document) -> int:
    """The number of nodes. Their ids are 0, 1, …"""
    n: int = topology["n"] if "n" in topology else topology["rows"] * topology["cols"]
    return n


def random_nodes(stream: Stream, n: int, most: int) -> list[str]:
    """The ids of one to `most` different nodes of n."""
    nodes = [str(v) for v in range(n)]
    return [nodes.pop(stream.below(len(nodes))) for _ in range(min(n, 1 + stream.below(most)))]


def summary(values: Sequence[float], unit: str) -> str:
    """Median, 99 % quantile and maximum in a line of text."""
    ordered = sorted(values)
    middle, p99 = ordered[len(ordered) // 2], ordered[(len(ordered) * 99) // 100]
    return f"  {unit}: median {middle:g}, 99th percentile {p99:g}, maximum {ordered[-1]:g}"


def histogram(values: Sequence[int], unit: str) -> list[str]:
    """Return lines of text with a summary of these whole numbers, and a histogram of at most `BARS` bars."""
    # The expression -(-a // b) divides and rounds up.
    bin_width = max(1, -(-(max(values) + 1) // BARS))
    bin_counts = Counter(x // bin_width for x in values)
    largest_count = max(bin_counts.values())
    lines = [summary(values, unit)]
    for k in range(min(bin_counts), max(bin_counts) + 1):
        bin_label = f"{k * bin_width}" if bin_width == 1 else f"{k * bin_width}…{(k + 1) * bin_width - 1}"
        lines.append(
            f"  {bin_label:>9} {bin_counts[k]:>6} {'█' * -(-bin_counts[k] * BAR_WIDTH // largest_count)}".rstrip()
        )
    return lines
