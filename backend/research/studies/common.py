"""Provides what the studies share: the choice of protocols, random networks, and histograms."""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.registry import protocol, protocols

OnProgress = Callable[[float], None]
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
    """The protocols with these names, or without names all that fit. Raises ScenarioError if one lacks a needed service."""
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
    """A histogram of whole numbers as lines of text."""
    width = max(1, -(-(max(values) + 1) // BARS))
    bars = Counter(x // width for x in values)
    most = max(bars.values())
    lines = [summary(values, unit)]
    for k in range(min(bars), max(bars) + 1):
        share = f"{k * width}" if width == 1 else f"{k * width}…{(k + 1) * width - 1}"
        lines.append(f"  {share:>9} {bars[k]:>6} {'█' * -(-bars[k] * BAR_WIDTH // most)}".rstrip())
    return lines
