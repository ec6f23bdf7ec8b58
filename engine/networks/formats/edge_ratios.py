"""Reads the delivery ratios that the edges of a graph have as attributes, such as `pdr` or `loss`."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from statistics import fmean
from typing import Any

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import MISSING, number_in
from engine.networks.formats.titles import is_delivery_ratio, is_loss, is_percent
from engine.networks.weak_links import NEVER

_Ends = tuple[str, str]


@lru_cache(maxsize=256)
def _names_ratio(name: str) -> bool:
    return is_delivery_ratio(name) or is_loss(name)


def ratio_keys(names: Iterable[str]) -> list[str]:
    """Return the attributes that may give an edge's delivery ratio, in their order of precedence: losses come last."""
    return sorted(filter(_names_ratio, names), key=is_loss)


@dataclass
class EdgeRatios:
    """The delivery ratios read so far, by sender and receiver."""

    _measured: dict[_Ends, list[float]] = field(default_factory=dict)

    def link(self, source: str, target: str, fields: Mapping[str, Any], where: str) -> None:
        """Record the ratio among an edge's attributes, if there is one. Raises ScenarioError for an invalid value."""
        texts = {key: str(fields[key]).strip().lower() for key in ratio_keys(fields)}
        if texts and source != target:
            # If all values are missing, the link may be dead or only unmeasured, so the first value is refused.
            key = min(texts, key=lambda name: texts[name] in MISSING)
            self._measured.setdefault((source, target), []).append(_ratio(key, texts[key], where))

    def finish(self, links: Iterable[_Ends], notes: list[str]) -> dict[_Ends, tuple[float, float] | None]:
        """Return the quality of each measured link there and back, or None if neither direction delivers anything.

        Repeated edges are averaged, and a direction without an edge gets the ratio of the other direction.
        """
        if not self._measured:
            return {}
        means = {ends: round(fmean(ratios), 12) for ends, ratios in self._measured.items()}
        qualities: dict[_Ends, tuple[float, float] | None] = {}
        unmeasured = 0
        for a, b in links:
            if known := [means[ends] for ends in ((a, b), (b, a)) if ends in means]:
                qualities[a, b] = (known[0] or NEVER, known[-1] or NEVER) if any(known) else None
            else:
                unmeasured += 1
        counts = {
            "links that deliver nothing left out": sum(x is None for x in qualities.values()),
            "links without a delivery ratio count as lossless": unmeasured,
        }
        notes += [f"{what}: {count:,}" for what, count in counts.items() if count]
        return qualities


def transmit_quality(value: object, where: str) -> float:
    """Return the value of an attribute such as `tq`, or 0 if it is not reported. Raises ScenarioError."""
    if value is None:
        return 0.0
    if isinstance(value, bool) or not isinstance(value, int | float) or not 0 <= value <= 1:
        raise ScenarioError(where, value, "a transmit quality from 0 to 1", "not a quality")
    return float(value)


def _ratio(key: str, text: str, where: str) -> float:
    """Return the share of frames that arrive, from the value of the attribute `key`. Raises ScenarioError."""
    number, whole = number_in(text.rstrip(" %")), 100 if "%" in text or is_percent(key) else 1
    if number is None or not 0 <= number <= whole:
        name = key[:40]
        allowed = (
            f"a share from 0 to 1, or a percentage as in 5% or under the name {name}_percent; "
            f"if {name} is no share of frames, rename it"
        )
        raise ScenarioError(f"{where}, {name}", text[:60], allowed, "not a delivery ratio")
    return 1 - number / whole if is_loss(key) else number / whole
