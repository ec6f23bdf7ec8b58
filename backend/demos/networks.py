"""Defines the networks of the demos, as parts of a scenario document."""

from backend.demos.demo import Part


def _nodes(places: dict[str, tuple[int, int]]) -> list[Part]:
    """Convert `{id: (x, y)}` into the node list of an explicit topology."""
    return [{"id": node, "x": x, "y": y} for node, (x, y) in places.items()]


def _linked(links: str, **places: tuple[int, int]) -> Part:
    """Return a topology with links written as "a-b b-c", and with each node's coordinates as a keyword argument."""
    pairs = [link.split("-") for link in links.split()]
    return {"topology": {"kind": "explicit", "nodes": _nodes(places), "links": pairs}}


def _moving(paths: dict[str, list[list[int]]], **places: tuple[int, int]) -> Part:
    """Return a topology with a range of 30 m and these node coordinates, in which nodes follow the given paths."""
    topology = {"kind": "explicit", "range_m": 30, "nodes": _nodes(places)}
    return {"topology": topology} | ({"mobility": {"kind": "trace", "paths": paths}} if paths else {})


FIG_4 = {"topology": {"kind": "builtin", "name": "psvr-fig4"}}
FIG_5 = {"topology": {"kind": "builtin", "name": "psvr-fig5"}}
LATTICE = {"topology": {"kind": "zones", "Z": 3}}

LOOP = _linked(
    "r-a r-b a-c b-d c-e d-f e-f c-g d-h",
    r=(200, 0), a=(110, 60), b=(290, 60), c=(90, 160), d=(310, 160), e=(150, 250), f=(250, 250), g=(0, 210), h=(400, 210),
)  # fmt: skip
"""With r as the root, the link between e and f is the only one outside the tree."""

FAN = _linked(
    "p-a p-b p-c p-d p-e a-m b-m c-m d-m e-m m-s",
    p=(0, 120), a=(130, 0), b=(130, 60), c=(130, 120), d=(130, 180), e=(130, 240), m=(260, 120), s=(380, 120),
)  # fmt: skip
"""m has five neighbours that do not hear each other, and is the only neighbour of s."""

_ROW = {"b1": (10, 30), "b2": (34, 24), "b3": (58, 30), "b4": (82, 24), "p": (4, 12)}
ROW = _moving({}, **_ROW, s1=(60, 52), s2=(92, 8))
"""Four brokers, a publisher and two subscribers."""
WALKING_CLIENT = _moving({"s": [[16, 0, 46], [20, 0, 70], [30, 92, 70], [34, 92, 42]]}, **_ROW, s=(0, 46))
WALKING_BROKER = _moving(
    {
        "b4": [[18, 82, 24], [24, 100, 60], [32, 40, 80], [36, 14, 54]],
        "s": [[18, 98, 24], [24, 116, 60], [32, 40, 96], [36, 14, 72]],
    },
    **_ROW, b5=(36, 0), b6=(68, 3), s=(98, 24),
)  # fmt: skip
"""b4 leaves the row, with s beside it, and comes back at the other end. b5 and b6 are beside the row."""
