"""Computes the received powers where links have measured signals, or nodes have their own power, gain or height.

The medium takes a power for each sender and receiver, so the engines need to know nothing of this. The two directions of
a link can differ. A link exists if either direction works, and the other direction is then silent, as in a trace.
Networks of equal nodes without signals use `Propagation` alone.
"""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from itertools import zip_longest
from types import ModuleType
from typing import Any, ClassVar

from engine.core.errors import ScenarioError
from engine.core.medium.gains import Gains
from engine.documents import limits
from engine.networks.explicit import SIGNALS, Explicit
from engine.networks.network import LinkChange, Network, Position
from engine.networks.source import Source
from engine.radios import scalar
from engine.radios.propagation import FARTHEST_M, PAIR_BYTES, Propagation, shadowing_cell
from engine.radios.radio import Radio
from engine.radios.sites import Sites

CANNOT_GROW = "the links have measured signals, so a new node or link would have no signal"
NEW_SITE = (
    "To try another site, give the network's file a row with the expected signal for each of its links. Or load only "
    "the nodes' positions, and set antenna_height_m in radio.nodes"
)


class OwnMesh(ABC):
    """The powers between the nodes of one topology on one radio. Nodes are named by their ids."""

    is_measured: ClassVar[bool] = False
    """Whether the powers follow from the signals of listed links, so that positions are only a drawing."""
    measured_dbm: float | None = None
    """The power at which the signals were measured, if the file leaves it open for any node."""
    is_needed = True
    """Whether any link or node has values of its own. Otherwise the radio alone gives the same powers."""

    def __init__(self, radio: Propagation, topology: Source, seed: int) -> None:
        self.radio, self.topology, self.seed = radio, topology, seed
        self.sites = Sites(radio, topology)
        self.has_unequal_powers = self.sites.has("tx_dbm")

    @abstractmethod
    def dbm(self, a: str, b: str, p: Position, q: Position) -> tuple[float, float] | None:
        """Return the mean received power from node a at p to node b at q and back, or None if there is no signal."""

    @abstractmethod
    def _directions(self, ids: Sequence[str], positions: Sequence[Position]) -> tuple[Any, Any, Any]:
        """Return three arrays with the sender, the receiver and the mean dBm of each direction that may be audible."""

    def qualities(self, a: str, b: str, p: Position, q: Position) -> tuple[float, float]:
        """Return the delivery ratios there and back, with 0 for a direction that does not work."""
        radio, powers = self.radio, self.dbm(a, b, p, q)
        if powers is None:
            return 0.0, 0.0
        ratios = (radio.quality(scalar.milliwatts(x)) if x >= radio.weakest_dbm else 0.0 for x in powers)
        there, back = (ratio if ratio >= radio.least_quality else 0.0 for ratio in ratios)
        return there, back

    def gain(self, ids: Sequence[str], positions: Sequence[Position]) -> Gains:
        """Return for each node the sorted list of (receiver, mean power in mW), like `Propagation.gain`."""
        from engine.radios import vectorised

        sender, receiver, dbm = self._directions(ids, positions)
        is_audible = dbm >= self.radio.weakest_dbm
        mw = vectorised.milliwatts(dbm[is_audible])
        return vectorised.by_sender(len(ids), sender[is_audible], receiver[is_audible], mw)

    def _working(self, ids: Sequence[str], positions: Sequence[Position]) -> dict[tuple[int, int], float]:
        """Return the delivery ratio of each direction that works, by the indices of its sender and its receiver."""
        heard = {(v, w): mw for v, row in enumerate(self.gain(ids, positions)) for w, mw in row}
        ratios, least = self.radio.qualities(list(heard.values())), self.radio.least_quality
        return {way: ratio for way, ratio in zip(heard, ratios, strict=True) if ratio >= least}

    @cached_property
    def too_weak(self) -> list[tuple[str, str]]:
        """The sender and the receiver of each direction of a listed link that has a signal, but does not work."""
        return []

    def linked(self, network: Network) -> Network:
        """Return the network with a link wherever at least one direction works. Raises ScenarioError."""
        if not self.is_measured:
            self.radio.check_network(network)
        working = self._working(network.ids, network.positions)
        links = tuple(sorted({(v, w) if v < w else (w, v) for v, w in working}))
        quality = tuple((working.get((v, w), 0.0), working.get((w, v), 0.0)) for v, w in links)
        one_way = tuple(
            LinkChange(0.0, v, w, float(there > 0), float(back > 0))
            for (v, w), (there, back) in zip(links, quality, strict=True)
            if not (there and back)
        )
        return replace(network, links=links, quality=quality, changes=one_way)


class _Measured(OwnMesh):
    """The file's signals, corrected by the changes of powers and gains since the measurement."""

    is_measured = True

    def __init__(self, radio: Propagation, topology: Explicit, seed: int) -> None:
        super().__init__(radio, topology, seed)
        noise_dbm, self.measured_dbm = measurement(radio, topology)
        self._ids, self._links = [node.id for node in topology.nodes], topology.links
        then = {node: self.sites.in_file(node, self.measured_dbm or 0.0) for node in self._ids}
        now = {node: self.sites.of(node) for node in then}
        self._dbm: dict[tuple[str, str], float] = {}
        for (a, b), signal in topology.signals().items():
            # Unchanged values add exactly 0, so that rounding cannot push a signal below the sensitivity.
            dbm = (
                noise_dbm
                + signal
                + (now[a].gain_dbi - then[a].gain_dbi)
                + (now[b].gain_dbi - then[b].gain_dbi)
            )
            self._dbm[a, b] = dbm + (now[a].tx_dbm - then[a].tx_dbm)
            # An unreported direction has the same path loss.
            self._dbm.setdefault((b, a), dbm + (now[b].tx_dbm - then[a].tx_dbm))

    @cached_property
    def too_weak(self) -> list[tuple[str, str]]:
        working = {(self._ids[v], self._ids[w]) for v, w in self._working(self._ids, ())}
        ways = (way for a, b in self._links for way in ((a, b), (b, a)))
        return [way for way in ways if way in self._dbm and way not in working]

    def dbm(self, a: str, b: str, p: Position, q: Position) -> tuple[float, float] | None:
        return (self._dbm[a, b], self._dbm[b, a]) if (a, b) in self._dbm else None

    def _directions(self, ids: Sequence[str], positions: Sequence[Position]) -> tuple[Any, Any, Any]:
        import numpy as np

        index = {node: v for v, node in enumerate(ids)}
        sender, receiver = (np.array([index[way[end]] for way in self._dbm]) for end in (0, 1))
        return sender, receiver, np.array(list(self._dbm.values()))


class Modelled(OwnMesh):
    """The radio's path loss and shadowing, with each node's power, gain and height."""

    _latest: tuple[list[tuple[str, Position]], tuple[Any, ...]] = ([], ())
    """The nodes and the result of the latest call of `_directions`."""

    def _path_db(self, p: Any, q: Any, one: Any, other: Any, number: ModuleType) -> Any:
        """Return the received power less the transmit power, without shadowing. It is the same in both directions.

        `one` and `other` are the gain and the height at p and q. `number` is as for `Propagation.loss_db`.
        """
        dx, dy, dz = (x - y for x, y in zip(p, q, strict=True))
        squared_m = number.at_least(dx * dx + dy * dy + dz * dz, 1.0)
        return one[0] + other[0] - self.radio.raised_loss_db(squared_m, one[1], other[1], number)

    def dbm(self, a: str, b: str, p: Position, q: Position) -> tuple[float, float]:
        one, other, cells = self.sites.of(a), self.sites.of(b), (shadowing_cell(p), shadowing_cell(q))
        db = self._path_db(p, q, one.antenna, other.antenna, scalar)
        db += self.radio.shadowing(self.seed, (min(cells), max(cells)), scalar)
        return one.tx_dbm + db, other.tx_dbm + db

    def _reach_m(self, best_antenna: Sequence[float], least_db: float) -> float:
        """Return a distance beyond which `_path_db` is below `least_db` even between two such antennas."""
        beyond_m = FARTHEST_M
        while beyond_m > 1.0:
            if (
                self._path_db((0, 0, 0), (0.8 * beyond_m, 0, 0), best_antenna, best_antenna, scalar)
                >= least_db
            ):
                break
            beyond_m *= 0.8
        return beyond_m

    def _directions(self, ids: Sequence[str], positions: Sequence[Position]) -> tuple[Any, Any, Any]:
        """After the first call, only the pairs with a node that is new or has moved are computed."""
        import numpy as np

        from engine.radios import vectorised

        radio, nodes, (before, cached) = self.radio, list(zip(ids, positions, strict=True)), self._latest
        is_same = np.array([new == old for new, old in zip_longest(nodes, before)])
        sites, at = list(map(self.sites.of, ids)), np.array(positions, float).T
        tx_dbm, antennas = np.array([x.tx_dbm for x in sites]), np.array([x.antenna for x in sites]).T
        # As in `Propagation`, the search allows for a shadowing gain of four standard deviations.
        least_dbm = radio.weakest_dbm - 4.0 * radio.shadowing_db
        reach_m = self._reach_m(antennas.max(axis=1).tolist(), least_dbm - tx_dbm.max())
        changed, most = np.flatnonzero(~is_same[: len(ids)]), limits.radio_memory() / PAIR_BYTES
        a, b = vectorised.pairs_within(at[0], at[1], at[2], reach_m, changed, most)
        db = self._path_db(at[:, a], at[:, b], antennas[:, a], antennas[:, b], vectorised)
        is_near = np.maximum(tx_dbm[a], tx_dbm[b]) + db >= least_dbm
        a, b, db = a[is_near], b[is_near], db[is_near]
        cell = np.array(list(map(shadowing_cell, positions)), np.uint64)
        db += radio.shadowing(
            self.seed, (np.minimum(cell[a], cell[b]), np.maximum(cell[a], cell[b])), vectorised
        )
        parts: list[Sequence[Any]] = [(a, b, tx_dbm[a] + db), (b, a, tx_dbm[b] + db)]
        if cached:
            is_kept = is_same[cached[0]] & is_same[cached[1]]
            parts.append([column[is_kept] for column in cached])
        sender, receiver, dbm = map(np.concatenate, zip(*parts, strict=True))
        self._latest = nodes, (sender, receiver, dbm)
        return sender, receiver, dbm


def has_all_powers(topology: Explicit) -> bool:
    """Return whether the network gives every node its own power."""
    return all(node.tx_dbm is not None for node in topology.nodes)


def measurement(radio: Propagation, topology: Explicit) -> tuple[float, float | None]:
    """Return the dBm to which the signals refer, and the power of the nodes without their own, if there are any.

    Raises ScenarioError if the radio's settings leave a value unclear.
    """
    noise_dbm = radio.measured_noise_dbm() if topology.snr else 0.0
    return noise_dbm, None if has_all_powers(topology) else radio.measured_power_dbm()


def unusable(topology: Source, key: str) -> str:
    """Return where the network's file has its first unusable value of `key`, or ""."""
    reasons: dict[str, str] = getattr(topology, "unusable", None) or {}
    return reasons.get(key, "")


def used_fields(radio: Radio, topology: Source) -> list[str]:
    """Return the signals and the values of nodes that this radio uses on this topology, where they are given."""
    if not isinstance(radio, Propagation):
        return []
    if isinstance(topology, Explicit):
        for key in SIGNALS:
            if unusable(topology, key) or any(x != (None, None) for x in getattr(topology, key) or ()):
                return [key, "tx_dbm", "gain_dbi"]
    return ["tx_dbm", "gain_dbi", *["antenna_height_m"] * radio.uses_heights]


def uses_signals(radio: Radio, topology: Source) -> bool:
    """Return whether this radio takes the links of this topology from their signals."""
    return not set(SIGNALS).isdisjoint(used_fields(radio, topology))


def _check_usable(topology: Source, used: Sequence[str]) -> None:
    """Raise ScenarioError if the network's file has an unusable value in one of the `used` columns."""
    for key in used:
        if reason := unusable(topology, key):
            allowed = (
                f"a file in which {key} is corrected or removed, or a radio without powers, such as ideal"
            )
            problem = f"this radio needs {key}, but {reason}"
            raise ScenarioError(f"topology.unusable.{key}", "an unusable value", allowed, problem)


def own_mesh(radio: Radio, topology: Source, seed: int) -> OwnMesh | None:
    """Return the powers, or None if no link and no single node has any of the `used_fields`. Raises ScenarioError."""
    if not isinstance(radio, Propagation):
        return None
    latest: list[OwnMesh] = radio.latest_mesh
    for mesh in latest:
        if mesh.radio is radio and mesh.topology is topology and mesh.seed == seed:
            return mesh if mesh.is_needed else None
    _check_usable(topology, used := used_fields(radio, topology))
    if isinstance(topology, Explicit) and used[0] in SIGNALS:
        mesh = _Measured(radio, topology, seed)
    else:
        mesh = Modelled(radio, topology, seed)
        mesh.is_needed = any(map(mesh.sites.has, used))
    latest[:] = [mesh]
    return mesh if mesh.is_needed else None
