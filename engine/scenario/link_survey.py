"""Surveys the delivery ratios of a run's links, from which link selection and the warnings draw their conclusions.

A link's ratio is that of its worse direction. Its *net* ratio also includes the radio's own `loss`.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from functools import cached_property
from itertools import pairwise
from math import inf
from statistics import fmean
from typing import TypeAlias

from engine.layers.good_links import USABLE
from engine.networks.network import Network
from engine.radios.radio import Radio

LUCK = 0.2
"""The share of hellos heard is a moving average, which now and then exceeds the true share by this much."""
HOPELESS = 0.2
"""A link that delivers less than this share of frames in a direction is of no practical use."""
POOR, MOST_LEFT_OUT = 0.5, 0.125
"""The thresholds may exclude links below the first share if no more than the second share of the nodes needs them."""
START_S = 30.0
"""The start of a trace is its mean over this time, in which nodes first measure their links."""
TAIL_S = 300.0
"""The last ratios of a trace hold for ever. In its mean, they count until this long after its last change."""

Link: TypeAlias = tuple[int, int]
History: TypeAlias = list[tuple[float, float]]
"""(time, ratio) for each change of a link."""


class LinkSurvey:
    """The links of a scenario's initial network and of its trace. Nothing is computed before it is needed."""

    def __init__(self, network: Network, radio: Radio, duration_s: float = inf) -> None:
        self.network, self._radio, self._duration_s = network, radio, duration_s

    @cached_property
    def ratios(self) -> list[tuple[float, Link, float]]:
        """(time, link, ratio) for each initial link and each change in the trace."""
        return list(link_ratios(self.network, self._radio))

    def partitions(
        self, least_ratio: float = 0.0, *, net: bool = False, added: Iterable[Link] = ()
    ) -> list[list[int]]:
        """Return the `radio_partitions` of the links that work both ways and reach this ratio before the run ends.

        `net` compares their net ratios. The links in `added` count in any case.
        """
        radio, end_s = self._radio, self._duration_s
        links = {
            link
            for t, link, ratio in self.ratios
            if t <= end_s and ratio > 0 and (with_loss(ratio, radio) if net else ratio) >= least_ratio - 1e-9
        }
        return radio_partitions(replace(self.network, links=(*links, *added), quality=None))

    def cut_off(self, least_ratio: float, *, net: bool = False) -> list[int]:
        """Return the nodes that lose their connection to most of their partition without the links below this ratio."""
        if len(parts := self.partitions(least_ratio, net=net)) == 1:
            return []
        partition_of = {v: k for k, nodes in enumerate(self.partitions()) for v in nodes}
        # Partitions come largest first, so in reverse order the largest piece of each original partition is stored last.
        largest = {partition_of[part[0]]: part for part in reversed(parts)}
        return sorted(v for part in parts if part is not largest[partition_of[part[0]]] for v in part)

    def accepted(self, quality_in: float) -> Network:
        """Return the network with the links that nodes with this threshold can be expected to use at some time."""
        network, radio = self.network, self._radio
        least_ratio = USABLE if radio.needs_metres else 0.0
        # A link's measured quality can exceed its true ratio by LUCK, so links slightly below the threshold are used too.
        good = {
            link
            for _, link, ratio in self.ratios
            if ratio >= least_ratio
            and (net_ratio := with_loss(ratio, radio)) > 0
            and net_ratio >= quality_in - LUCK
        }
        return replace(network, links=tuple(link for link in network.links if link in good), quality=None)

    @cached_property
    def weakest(self) -> float:
        """The lowest net ratio that any link has while it works."""
        return with_loss(min((ratio for _, _, ratio in self.ratios if ratio > 0), default=1.0), self._radio)

    @cached_property
    def means(self) -> list[dict[Link, float]]:
        """Each working link's mean net ratio. A trace has two of these: for its start, and for all of it."""
        if not self.network.changes:
            return [{link: mean for _, link, x in self.ratios if (mean := with_loss(x, self._radio))}]
        histories = defaultdict[Link, History](list)
        for t, link, ratio in self.ratios:
            changes, net_ratio = histories[link], with_loss(ratio, self._radio)
            # A repeated row must not move the end of the trace.
            if not changes or changes[-1][1] != net_ratio:
                changes.append((t, net_ratio))
        last_s = max((changes[-1][0] for changes in histories.values()), default=0.0)
        return [
            {link: mean for link, changes in histories.items() if (mean := _mean(changes, end_s))}
            for end_s in (START_S, last_s + TAIL_S)
        ]

    @cached_property
    def bottlenecks(self) -> list[float]:
        """The ratio of the weakest link that the network needs to stay connected, for each of the `means` that has any."""
        return [ratio for ratios in self.means if (ratio := _bottleneck(self.network.n, ratios))]

    def needs_weak_link(self, quality_in: float) -> bool:
        """Return whether the network's connectivity depends on a link whose net ratio is at most `quality_in`."""
        return any(ratio <= quality_in + 1e-9 for ratio in self.bottlenecks)


def link_ratios(network: Network, radio: Radio) -> Iterator[tuple[float, Link, float]]:
    """Yield (time, link, delivery ratio of its worse direction) for each initial link and each change in the trace."""
    losses, traced_ratios = radio.link_losses(network), network.first_ratios()
    for k, (a, b) in enumerate(network.links):
        # A radio with a signal model has computed each link's quality. Links with a trace come from the loop below.
        if radio.needs_metres and network.quality:
            yield 0.0, (a, b), min(network.quality[k])
        elif (a, b) not in traced_ratios:
            yield 0.0, (a, b), 1.0 - max(losses.get((a, b), 0.0), losses.get((b, a), 0.0))
    for t, a, b, there, back in network.changes:
        yield t, (a, b), min(there, back)


def with_loss(ratio: float, radio: Radio) -> float:
    """Return a link's delivery ratio combined with the radio's own `loss`.

    That loss adds to the loss of a signal model, but is only a lower bound for a measured loss.
    """
    return ratio * (1.0 - radio.loss) if radio.needs_metres else min(ratio, 1.0 - radio.loss)


def radio_partitions(network: Network) -> list[list[int]]:
    """Return the network's `components` without the clients that reach their routers without a radio link."""
    clients = without_radio(network)
    return [part for part in network.components() if part[0] not in clients]


def without_radio(network: Network) -> set[int]:
    """Return the clients if the network has no links between clients and their routers."""
    homes = () if network.access_links else network.home or ()
    return {v for v, router in enumerate(homes) if v != router}


def _mean(rows: History, end_s: float) -> float:
    """Return a link's mean delivery ratio over the time before `end_s` in which it works, or 0 if it never works.

    `rows` has (time, ratio) for each change. Times with a ratio of 0, as on a one-way link, do not count, because nodes
    never take such a link for a neighbour.
    """
    seconds_by_ratio = defaultdict[float, float](float)
    for (t, ratio), (until, _) in pairwise([*rows, (end_s, 0.0)]):
        if ratio > 0 and t < end_s:
            seconds_by_ratio[ratio] += min(until, end_s) - t
    if len(seconds_by_ratio) < 2:  # a constant link keeps its exact ratio
        return next(iter(seconds_by_ratio), 0.0)
    return fmean(seconds_by_ratio.keys(), list(seconds_by_ratio.values()))


def _bottleneck(nodes: int, ratios: Mapping[Link, float]) -> float:
    """Return the delivery ratio of the weakest link that the network needs to stay connected, or 0 if no link qualifies.

    The link is taken from a maximum spanning forest (Kruskal's algorithm) of the links that are not below HOPELESS.
    Links below POOR are given up if that cuts off only a few nodes.
    """
    leader, size = list(range(nodes)), [1] * nodes
    forest: list[tuple[float, int]] = []  # for each link its ratio, and the nodes on its smaller side

    def leader_of(v: int) -> int:
        """Return the representative of v's set in the union-find structure."""
        while leader[v] != v:
            v = leader[v]
        return v

    for link, ratio in sorted(ratios.items(), key=lambda entry: -entry[1]):
        small, large = sorted(map(leader_of, link), key=size.__getitem__)
        if small != large and ratio >= HOPELESS - 1e-9:
            forest.append((ratio, size[small]))
            leader[small] = large
            size[large] += size[small]
    # Give up the poorest links of the forest, as long as only few nodes are cut off by that.
    left_out = 0
    for ratio, nodes_behind in reversed(forest):
        left_out += nodes_behind
        if ratio >= POOR or left_out > MOST_LEFT_OUT * nodes:
            return ratio
    return 0.0
