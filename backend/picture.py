"""Draws a run as SVG with the web UI's symbols, for the documentation and notebooks. A style sheet adds the colours."""

from collections.abc import Collection, Sequence
from math import cos, floor, log10, sin, sqrt
from typing import Literal, NamedTuple

from engine.core.declare import NONE
from engine.run import views
from engine.run.records.deliveries import Publication
from engine.run.run import Run

WIDTH, HEIGHT, MARGIN = 560, 400, 34

Point = tuple[int, int]
_Role = Literal[
    "failed", "publisher", "publisher-subscriber", "delivered", "missed", "subscriber", "root", "forwards"
]
_REACH = {"publisher": 1.8, "publisher-subscriber": 1.8, "delivered": 1.8, "missed": 1.8, "root": 1.5}
"""The radii of the symbols that are larger than a plain node, in radii of a plain node."""
_ARC_ANGLE = 0.56
"""The arcs of a sender span this angle above and below the horizontal."""


class Marks(NamedTuple):
    """What a picture draws besides the nodes. Each pair of nodes is in ascending order."""

    links: set[tuple[int, int]]
    tree: set[tuple[int, int]]
    unicasts: set[tuple[int, int]]
    """The unicasts to nodes that got the publication. Mobile nodes move on, so these pairs need not be links."""
    broadcasters: list[int]
    """A broadcast does not travel along links, so only its sender is marked, as on the web UI's map."""


def marks_of(run: Run, publication: Publication | None) -> Marks:
    """Return the current links and spanning tree, and the publication's transmissions, for SVGs and thumbnails."""
    columns = views.node_columns(run.simulation)
    links = {_pair(v, w) for v in range(len(columns["flags"])) for w in run.simulation.receivers(v)}
    tree = {_pair(v, parent) for v, parent in enumerate(columns.get("parent", []))} & links
    # A client is also linked to its router. The `home` of any other node is the node itself.
    links |= {_pair(v, router) for v, router in enumerate(run.network.home or ()) if v != router}
    sends = publication.sends if publication else []
    reached = run.simulation.receivers_of(publication) if publication else set()
    unicasts = {_pair(v, to) for _, v, to, _ in sends if to in reached and to != v}
    return Marks(links, tree, unicasts, sorted({v for _, v, to, _ in sends if to == NONE}))


def shapes(
    run: Run, publication: Publication | None, points: list[Point], missed: Collection[int] = ()
) -> str:
    """Return the SVG elements of the current network, with its nodes at `points`, and of the publication's marks.

    missed: the subscribers that get the halo of a miss.
    """
    links, tree, unicasts, broadcasters = marks_of(run, publication)
    roles = [
        role_of(v, flags, publication, missed)
        for v, flags in enumerate(views.node_columns(run.simulation)["flags"])
    ]
    # The symbols shrink as the network grows, from 10 down to 3 pixels.
    radius = round(max(3.0, min(10.0, 36 / sqrt(len(points)))), 1)
    elements = [
        _lines("link", links - tree, points),
        _lines("tree", tree, points),
        _lines("way", unicasts & links, points),
        _lines("way gone", unicasts - links, points),
        *(node(role, point, radius) for role, point in zip(roles, points, strict=True)),
        _arcs([(points[v], _REACH.get(roles[v], 1) * radius) for v in broadcasters if roles[v] != "failed"]),
    ]
    return "".join(elements)


def role_of(v: int, flags: int, publication: Publication | None, missed: Collection[int] = ()) -> _Role:
    """Return the most important role of node v, which decides its symbol."""
    if not flags & views.ALIVE:
        return "failed"
    if publication and v == publication.node:
        return "publisher-subscriber" if flags & views.SUBSCRIBER else "publisher"
    if publication and v in publication.delivered:
        return "delivered"
    if v in missed:
        return "missed"
    if flags & views.SUBSCRIBER:
        return "subscriber"
    return "root" if flags & views.ROOT else "forwards"


def node(role: str, point: Point, radius: float) -> str:
    """Return the SVG symbol for a node's role, which `role_of` gives.

    For a legend, the role `sender` gives a plain node with the arcs of a broadcast.
    """
    if role == "sender":
        return node("forwards", point, radius) + _arcs([(point, radius)])
    large = '<circle r="1.8"/>'
    publisher = f'{large}<path d="M1.2 0-.8-.9-.3 0-.8.9Z"/>'
    shape = {
        "failed": f'{large}<path d="M-.7-.7 .7.7M-.7.7 .7-.7"/>',
        "publisher": publisher,
        "publisher-subscriber": publisher,
        "delivered": f'{large}<circle r="1"/>',
        "missed": f'{large}<circle r="1"/>',
        "root": '<rect x="-1.2" y="-1.2" width="2.4" height="2.4"/>',
    }.get(role, '<circle r="1"/>')
    return f'<g class="{role}" transform="translate({point[0]} {point[1]}) scale({radius})">{shape}</g>'


def _arcs(senders: list[tuple[Point, float]]) -> str:
    """Return an SVG path with two arcs on each side of each sender, which is given by its centre and its radius."""
    path = "".join(
        f"M{x + side * r * cos(_ARC_ANGLE):.1f} {y - side * r * sin(_ARC_ANGLE):.1f}"
        f"a{r:.1f} {r:.1f} 0 0 1 0 {2 * side * r * sin(_ARC_ANGLE):.1f}"
        for (x, y), rim in senders
        for r in (rim + min(3, rim / 2), rim + min(6, rim))
        for side in (1, -1)
    )
    return path and f'<path class="sender" d="{path}"/>'


def _pair(v: int, w: int) -> tuple[int, int]:
    """Return the two ends of a link in ascending order."""
    return min(v, w), max(v, w)


def _lines(name: str, pairs: set[tuple[int, int]], points: list[Point]) -> str:
    """Return an SVG path of the CSS class `name`, with a line for each pair of nodes."""
    path = "".join("M{} {}L{} {}".format(*points[v], *points[w]) for v, w in sorted(pairs))
    return f'<path class="{name}" d="{path}"/>'


def fitted(xs: Sequence[float], ys: Sequence[float]) -> list[Point]:
    """Return the nodes' coordinates in the SVG picture, in whole pixels."""
    return [(round(x), round(y)) for x, y in fit(xs, ys, WIDTH, HEIGHT, MARGIN)]


def scale_bar(xs: Sequence[float], ys: Sequence[float], unit_m: float | None) -> str:
    """Return the SVG of a scale bar in the margin below the `fitted` nodes, or nothing if they have no real distances."""
    span_x, span_y = max(xs) - min(xs), max(ys) - min(ys)
    if not unit_m or not (span_x or span_y):
        return ""
    pixel_m = unit_m / _scale(span_x, span_y, WIDTH, HEIGHT, MARGIN)
    most_m = pixel_m * WIDTH / 4
    power = 10.0 ** floor(log10(most_m))
    metres = power * next((digit for digit in (5, 2) if digit * power <= most_m), 1)
    text = f"{metres:g} m" if metres < 1000 else f"{metres / 1000:g} km"
    length = metres / pixel_m
    return (
        f'<path class="scale" d="M16 {HEIGHT - 9}v5h{length:.1f}v-5"/>'
        f'<text x="{22 + length:.0f}" y="{HEIGHT - 3}">{text}</text>'
    )


def _scale(span_x: float, span_y: float, width: int, height: int, margin: int) -> float:
    """Return the pixels per unit at which these spans fit a picture of this size."""
    return min((width - 2 * margin) / (span_x or 1), (height - 2 * margin) / (span_y or 1))


def fit(
    xs: Sequence[float], ys: Sequence[float], width: int, height: int, margin: int
) -> list[tuple[float, float]]:
    """Return the coordinates, scaled and centred to fit a picture of this size. Link previews use this too."""
    left, top = min(xs), min(ys)
    span_x, span_y = max(xs) - left, max(ys) - top
    scale = _scale(span_x, span_y, width, height, margin)
    offset_x, offset_y = (width - scale * span_x) / 2, (height - scale * span_y) / 2
    return [
        (offset_x + scale * (x - left), offset_y + scale * (y - top)) for x, y in zip(xs, ys, strict=True)
    ]
