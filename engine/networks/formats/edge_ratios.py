"""Reads the directions of a graph's edges, and the delivery ratios that they have as attributes, such as `pdr`.

Many programs call every graph directed, whatever its author means. A directed edge without a reverse edge is therefore
a one-way link only if the graph shows that directions matter: it has delivery ratios, or other links in both directions.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from statistics import fmean
from typing import Any, NamedTuple

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import MISSING, number_in
from engine.networks.formats.titles import is_delivery_ratio, is_loss, is_percent
from engine.networks.weak_links import NEVER

_Ends = tuple[str, str]
_Quality = tuple[float, float]
_WITH_DIRECTION = re.compile(
    r"(.+?)[_ -]?(?:(back|backward|rev|reverse|ba)|forward|fwd|ab)(?:_percent|_pct)?"
)


class _Meaning(NamedTuple):
    """What the name of an attribute says. `name` is the name without its direction."""

    name: str
    is_back: bool
    is_loss: bool


@lru_cache(maxsize=256)
def _meaning(key: str) -> _Meaning | None:
    match = _WITH_DIRECTION.fullmatch(key[:100].lower())
    name, is_back = (match[1], bool(match[2])) if match else (key[:100].lower(), False)
    is_ratio = name == "tq" or is_delivery_ratio(name) or is_loss(name)
    return _Meaning(name, is_back, is_loss(name)) if is_ratio else None


def ratio_keys(names: Iterable[str]) -> dict[str, _Meaning]:
    """Return the attributes that may give an edge's delivery ratios, in their order of precedence: losses come last."""
    meanings = [(name, meaning) for name in names if (meaning := _meaning(name))]
    return dict(sorted(meanings, key=lambda entry: entry[1].is_loss))


@dataclass
class EdgeRatios:
    """The directions and delivery ratios read so far, by sender and receiver."""

    is_always_directed: bool = False  # the format states each direction of every link
    zero_is_unreported: bool = False  # applies to `tq`, in the maps of Freifunk and in Ringcast's own files
    _directed: set[_Ends] = field(default_factory=set)  # the directions that the file states separately
    _undirected: set[_Ends] = field(default_factory=set)
    _measured: dict[_Ends, list[float]] = field(default_factory=dict)
    _transmit_qualities: dict[_Ends, float] = field(default_factory=dict)
    _has_transmit_qualities: bool = False

    def has(self, source: str, target: str) -> bool:
        """Return whether an edge has led from `source` to `target`."""
        ends = (source, target)
        return ends in self._directed or ends in self._undirected or ends[::-1] in self._undirected

    def link(
        self, source: str, target: str, fields: Mapping[str, Any], where: str, is_directed: bool
    ) -> None:
        """Record an edge, and the ratios among its attributes. Raises ScenarioError for an invalid value."""
        if source == target:
            return
        (self._directed if is_directed else self._undirected).add((source, target))
        meanings = ratio_keys(fields) if fields else {}
        for is_back, ends in ((False, (source, target)), (True, (target, source))) if meanings else ():
            keys = {key: meaning for key, meaning in meanings.items() if meaning.is_back == is_back}
            texts = {key: str(fields[key]).strip().lower() for key in keys}
            for key in [key for key in keys if keys[key].name == "tq"]:
                self._add_transmit_quality(ends, fields[key], f"{where}, {key[:40]}")
                del texts[key]
            if texts:
                # If all values are missing, the link may be dead or only unmeasured, so the first value is refused.
                key = min(texts, key=lambda name: texts[name] in MISSING)
                self._measured.setdefault(ends, []).append(_ratio(key, keys[key], texts[key], where))
            if is_back and any(fields[key] not in (None, "") for key in keys):
                self._directed |= {ends, ends[::-1]}

    def _add_transmit_quality(self, ends: _Ends, value: object, where: str) -> None:
        """Keep the best `tq` of a direction, because routers with several links between them use the best link."""
        self._has_transmit_qualities = True
        if value is None or value == "":
            return
        quality = transmit_quality(value, where)
        if quality or not self.zero_is_unreported:
            self._transmit_qualities[ends] = max(quality, self._transmit_qualities.get(ends, 0.0))

    def ignored_directions(self, links: Collection[_Ends]) -> list[_Ends]:
        """Return the directed edges that become links in both directions, because nothing shows that directions matter."""
        if self.is_always_directed or self._measured or self._transmit_qualities:
            return []
        one_way = [(a, b) for a, b in links if self.has(a, b) != self.has(b, a)]
        return one_way if len(one_way) == len(links) else []

    def finish(
        self, links: Collection[_Ends], notes: list[str], has_signals: bool
    ) -> dict[_Ends, _Quality | None]:
        """Return the quality there and back of each link that has one, or None if neither direction delivers anything.

        has_signals: the edges have signals, which are often known for only one direction of a link.
        """
        if not (self._directed or self._measured or self._has_transmit_qualities):
            return {}
        has_ratios = bool(self._measured or self._transmit_qualities)
        are_ignored = bool(self.ignored_directions(links))
        if are_ignored and not has_signals:
            notes.insert(0, "directions left out: every link works both ways")
        keeps_directions = has_ratios or not (are_ignored or has_signals)
        qualities = {link: self._quality(link, keeps_directions) for link in links}
        unrated = {link for link, x in qualities.items() if x is not None and not any(x)}
        notes += _counted(qualities.values(), lossless=len(unrated) if self._measured else 0)
        return {
            link: x for link, x in qualities.items() if link not in unrated or self._has_transmit_qualities
        }

    def _quality(self, link: _Ends, keeps_directions: bool) -> _Quality | None:
        """Return the quality of a link as a topology has it, with 0 for "not reported", or None if the link is dead."""
        directions = (link, link[::-1])
        ratios, is_tq = self._ratios(directions)
        there, back = (
            0.0 if keeps_directions and not self.has(*ends) else ratio
            for ends, ratio in zip(directions, ratios, strict=True)
        )
        if there is None or back is None:
            return self._partly_known(link, there, back, is_tq)
        return (there or NEVER, back or NEVER) if there or back else None

    def _ratios(self, directions: tuple[_Ends, _Ends]) -> tuple[list[float | None], bool]:
        """Return the ratio of each direction, and whether these are transmit qualities, which take precedence."""
        qualities = [self._transmit_qualities.get(ends) for ends in directions]
        if qualities != [None, None]:
            return qualities, True
        means = [round(fmean(x), 12) if (x := self._measured.get(ends)) else None for ends in directions]
        return means, False

    def _partly_known(
        self, link: _Ends, there: float | None, back: float | None, is_tq: bool
    ) -> _Quality | None:
        """Return the quality of a link that lacks the ratio of at least one direction."""
        if there is None and back is None:
            return 0.0, 0.0
        if known := there or back:
            return (there or 0.0, back or 0.0) if is_tq else (known, known)
        # One direction is dead. The other shares its fate, unless the file states it separately.
        unknown, quality = (link, (1.0, NEVER)) if there is None else (link[::-1], (NEVER, 1.0))
        return quality if unknown in self._directed else None


def _counted(qualities: Collection[_Quality | None], lossless: int) -> list[str]:
    """Return the notes on dead links, on one-way links, and on the `lossless` links that lack a ratio."""
    counts = {
        "links that deliver nothing left out": sum(x is None for x in qualities),
        "links that work in one direction only": sum(NEVER in (x or ()) for x in qualities),
        "links without a delivery ratio count as lossless": lossless,
    }
    return [f"{what}: {count:,}" for what, count in counts.items() if count]


def transmit_quality(value: object, where: str) -> float:
    """Return the value of an attribute such as `tq`, or 0 if it is not reported. Raises ScenarioError."""
    if value is None:
        return 0.0
    number = number_in(value.strip()) if isinstance(value, str) else value
    if isinstance(number, bool) or not isinstance(number, int | float) or not 0 <= number <= 1:
        raise ScenarioError(where, value, "a transmit quality from 0 to 1", "not a quality")
    return float(number)


def _ratio(key: str, meaning: _Meaning, text: str, where: str) -> float:
    """Return the share of frames that arrive, from the value of the attribute `key`. Raises ScenarioError."""
    number, whole = number_in(text.rstrip(" %")), 100 if "%" in text or is_percent(key) else 1
    if number is None or not 0 <= number <= whole:
        name = key[:40]
        allowed = (
            f"a share from 0 to 1, or a percentage as in 5% or under the name {name}_percent; "
            f"if {name} is no share of frames, rename it"
        )
        raise ScenarioError(f"{where}, {name}", text[:60], allowed, "not a delivery ratio")
    return 1 - number / whole if meaning.is_loss else number / whole
