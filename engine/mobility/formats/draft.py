"""Collects the paths of nodes while a movement file is being read, and checks every waypoint.

Movement files number their nodes. In a given network number k is its k-th node; without one the numbers become the ids of
a network of their own.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_COORDINATE, MAX_NODES, MAX_TIME_S
from engine.documents.wording import one_of
from engine.mobility.trace import Trace
from engine.networks.formats import draft as network_draft
from engine.networks.formats.cells import is_number
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.geography import around, check_not_degrees, flat, origin_of
from engine.networks.geo_origin import WITHOUT_FIX, AnyOrigin, GeoOrigin, Place, ProjectedOrigin, without_fix


class Stop(NamedTuple):
    """A waypoint: the node is at (x, y) at time t."""

    t: float
    x: float
    y: float


@dataclass(frozen=True)
class MovementFile:
    """The movements of a file, and the network that they imply: the nodes at their first positions, linked by a range.

    notes: those of the network's notes that are about the movements.
    """

    mobility: Trace
    network: NetworkFile
    notes: tuple[str, ...] = ()


class Draft:
    """The waypoints read so far. `where` is the location in the file, for errors. All methods raise ScenarioError.

    nodes, origin: the ids and the origin of a given network.
    """

    def __init__(self, nodes: Sequence[str] | None = None, origin: AnyOrigin = None) -> None:
        self.nodes, self.origin = nodes, origin
        self.in_degrees = False
        self.stops: defaultdict[int, list[Stop]] = defaultdict(list)
        self.notes: list[str] = []
        self.jumps = False
        self.read_as = ""  # for a table: which columns and rows were read
        self.names: dict[int, str] = {}  # of a file that names its nodes, without a given network
        self.first_lines: dict[int, str] = {}  # where each node has its first waypoint

    def node(self, cell: str, where: str) -> int:
        """Return the node number in a cell, after checking that the given network has such a node."""
        if not cell.isascii() or not cell.isdigit() or len(cell) > 9:
            raise ScenarioError(where, cell[:60], "the number of a node: 0, 1, 2 …", "not a node")
        number = int(cell)
        if self.nodes is not None and number >= len(self.nodes):
            allowed = f"0 to {len(self.nodes) - 1}, for the network has {len(self.nodes):,} nodes; or a larger network"
            raise ScenarioError(where, cell, allowed, "unknown node")
        return number

    def named(self, ids: Sequence[str], wheres: Sequence[str]) -> list[int]:
        """Return the node's index in the network for each id of a movement file. `wheres` are their lines, for errors.

        Without a given network, the ids are numbered in order of appearance. Whole numbers that are not ids of the
        given network are taken as indices, with a note.
        """
        if self.nodes is None:
            self.names = dict(enumerate(dict.fromkeys(ids)))
        index_by_id = {node: k for k, node in enumerate(self.nodes or self.names.values())}
        if all(node in index_by_id for node in ids):
            return [index_by_id[node] for node in ids]
        # A mixture of known and unknown ids is an error, unless the file counts from 0.
        if all(node.isdigit() for node in ids) and (
            "0" in ids or not any(node in index_by_id for node in ids)
        ):
            self.notes.append(
                "the file's ids are not the network's ids, so 0 was read as the first node, 1 as the second, and so on"
            )
            return [self.node(node, where) for node, where in zip(ids, wheres, strict=True)]
        node, where = next(pair for pair in zip(ids, wheres, strict=True) if pair[0] not in index_by_id)
        raise ScenarioError(where, node[:60], one_of(node, list(index_by_id)), "unknown node")

    def on_map(self, places: Sequence[Place], where: str) -> list[tuple[float, float]]:
        """Return x and y in metres for latitudes and longitudes, on the given network's map or else on a new map."""
        self.in_degrees = True
        if isinstance(self.origin, GeoOrigin) and self.origin.globe:
            allowed = "a network that spans at most 45 degrees of latitude and longitude"
            problem = "nodes move on a flat map, but this network lies on a globe"
            raise ScenarioError(where, "latitude and longitude", allowed, problem)
        if isinstance(self.origin, GeoOrigin):
            return around(self.origin, places)
        if self.nodes is not None:
            allowed = (
                "a network from a file with latitudes and longitudes, which a share link omits; "
                "a network and movements that are both in metres; or this file as a network of its own"
            )
            problem = "the network has no geographic origin, so these movements have no position in it"
            raise ScenarioError(where, "latitude and longitude", allowed, problem)
        self.notes.append("latitude and longitude were converted to metres from the centre of all positions")
        # No origin was given, so derive it from the positions. It is kept only if it describes a flat map.
        origin = origin_of(places)
        self.origin = None if origin.globe else origin
        return flat(places)

    def stop(self, node: int, stop: Stop, where: str) -> None:
        """Append a waypoint to the node's path, after checking the node limit, the waypoint's time and its coordinates.

        `where` is the location in the file, for the ScenarioError.
        """
        stops = self.stops[node]
        self.first_lines.setdefault(node, where)
        if len(self.stops) > MAX_NODES:
            raise ScenarioError(
                where, f"node {len(self.stops):,}", f"at most {MAX_NODES:,} nodes", "too many nodes"
            )
        if not 0 <= stop.t <= MAX_TIME_S:
            allowed = f"seconds from 0 to {MAX_TIME_S:,.0f}"
            raise ScenarioError(where, f"{stop.t:.15g}", allowed, "not a time")
        if stops and stop.t < stops[-1].t:
            allowed = f"at least {stops[-1].t:.15g}, the time before it"
            raise ScenarioError(where, f"{stop.t:.15g}", allowed, "a step back in time")
        if not max(abs(stop.x), abs(stop.y)) <= MAX_COORDINATE:
            allowed = f"metres within ±{MAX_COORDINATE:,.0f}"
            raise ScenarioError(where, f"{stop.x:.15g} {stop.y:.15g}", allowed, "not a position")
        stops.append(stop)

    def _check_metres(self, name: str) -> None:
        """Refuse paths that look like degrees. Only their ends count, so that all nodes have the same weight."""
        points = [(stop.x, stop.y) for path in self.stops.values() for stop in (path[0], path[-1])]
        if isinstance(self.origin, GeoOrigin):  # a node at rest shows degrees only by lying near the origin
            points.append((self.origin.longitude, self.origin.latitude))
        allowed = "a table of time, id, latitude and longitude; or metres with at most two decimals"
        check_not_degrees(points, name, allowed)

    def _leave_out_unknown_positions(self) -> None:
        """Remove the waypoints without a fix among coordinates such as UTM. A node waits at its first known position."""
        points = [(stop.x, stop.y) for path in self.stops.values() for stop in path]
        odd = without_fix(points, self.origin)
        if isinstance(
            self.origin, ProjectedOrigin
        ):  # other points near 0, 0 may be relative, and are refused
            odd = {point for point in odd if not (any(point) and self.origin.is_local(*point))}
        if not odd:
            return
        self.notes.append(f"{WITHOUT_FIX}: {sum(point in odd for point in points):,}")
        for node, path in list(self.stops.items()):
            known = [stop for stop in path if (stop.x, stop.y) not in odd]
            if not known:
                del self.stops[node]
            elif known[0].t > path[0].t:
                path[:] = [known[0]._replace(t=path[0].t), *known]
            else:
                path[:] = known

    def _count_from_origin(self, name: str) -> None:
        """Make coordinates such as UTM relative to the given network's origin, or to the corner of all paths."""
        points = [(stop.x, stop.y) for path in self.stops.values() for stop in path]
        if self.nodes is None and self.origin is None:
            self.origin = ProjectedOrigin.of(points)
        origin = self.origin
        if isinstance(origin, ProjectedOrigin) and any(origin.is_near(*point) for point in points):
            if local := next((point for point in points if origin.is_local(*point)), None):
                allowed = "only the map's coordinates, with 0, 0 for an unknown position; or only relative coordinates"
                problem = "a position near 0, 0 among the coordinates of a map"
                raise ScenarioError(name, f"{local[0]:.15g} {local[1]:.15g}", allowed, problem)
            for path in self.stops.values():
                path[:] = [Stop(t, *origin.relative(x, y)) for t, x, y in path]

    def finish(self, kind: str, name: str) -> MovementFile:
        """Return the movements and their network. `kind` is the format, and `name` is the file's name for errors."""
        # A table's reader has checked the unit, but without the network's origin.
        if not self.in_degrees and (isinstance(self.origin, GeoOrigin) or not self.read_as):
            self._check_metres(name)
        if not self.in_degrees:
            self._leave_out_unknown_positions()
        # Map the number of each node that has waypoints to its id: from the given network, or else from the file.
        ids = {
            index: self.names.get(index, str(index)) if self.nodes is None else self.nodes[index]
            for index in sorted(self.stops)
        }
        if self.nodes is not None and 0 < len(ids) < len(self.nodes):
            self.notes.append(f"nodes that the file does not move: {len(self.nodes) - len(ids):,}")
        if not self.in_degrees:
            self._count_from_origin(name)
        if isinstance(self.origin, GeoOrigin) and not self.in_degrees:
            self.notes.append(f"x and y were read as metres to the east and south of {self.origin}")
        network = network_draft.Draft(
            notes=list(self.notes), origin=self.origin, knows_unit=True, knows_origin=True
        )
        for index, node in ids.items():
            # A node starts at the x and y of its first waypoint, which is (t, x, y).
            network.node(node, self.first_lines[index], position=self.stops[index][0][1:])
        network_file = network.finish(kind, name, positions_only=True)
        paths: dict[str, tuple[tuple[float, float, float], ...]] = {
            node: tuple(self.stops[index]) for index, node in ids.items()
        }
        return MovementFile(
            Trace(kind="trace", paths=paths, jumps=self.jumps), network_file, tuple(self.notes)
        )


def number(cell: str, where: str) -> float:
    """Return the number in a cell. Raises ScenarioError."""
    if not is_number(cell):
        raise ScenarioError(where, cell[:60], "a number, such as 12.5", "not a number")
    return float(cell)
