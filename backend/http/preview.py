"""Builds the preview that chat programs show for a short link: a title, a sentence, and a picture of the network.

The picture is drawn on request, from the scenario alone. Only a few previews are cached, so they cost the server little.
"""

import io
from html import escape
from typing import NamedTuple

from backend.jobs.networks import network_of
from backend.jobs.schemas import SweepPicture
from backend.picture import fit
from engine.commands.plant import Plant
from engine.core.errors import ScenarioError
from engine.registry import protocol
from engine.run.setup.settled import settled
from engine.scenario.scenario import Scenario, as_document
from engine.scenario.schedule import Schedule
from engine.scenario.share_link import Shared

WIDTH, HEIGHT, MARGIN = 1_200, 630, 70
"""The picture size that chat programs ask for, and its margin, in pixels."""
SHARPER = 2
"""The picture is drawn this many times as large and scaled down, which smooths the lines."""
COLOURS = 32
"""The size of the palette, including shades. It is small because some chat programs ignore large files."""
MOST_KEPT = 50

PAPER, LINK, TREE, INK, WRONG = "#faf9f6", "#cfcdc6", "#2a2d34", "#15171c", "#efa300"
"""The web UI's colours in the light theme."""


class Card(NamedTuple):
    """The title and description in a link's preview."""

    title: str
    about: str


def card_of(shared: Shared) -> Card:
    """Return the title and description for the preview of a shared run."""
    scenario = shared.scenario
    leads_to = "the same run" if shared.lead_s is None else "the very moment"
    about = f"{protocol(scenario.protocol.name).title} on a network that you can break. The link opens {leads_to}."
    return Card(shared.question or scenario.name or "A run in Ringcast", about)


def remember[T](latest: dict[str, T], name: str, value: T) -> T:
    """Store the value in the cache `latest`, evict the oldest entries beyond MOST_KEPT, and return the value."""
    latest[name] = value
    while len(latest) > MOST_KEPT:
        del latest[next(iter(latest))]
    return value


def head(card: Card, url: str) -> str:
    """The Open Graph tags of a short link's page."""
    tags = {
        "og:type": "website",
        "og:site_name": "Ringcast",
        "og:title": card.title,
        "og:description": card.about,
        "og:url": url,
        "og:image": f"{url}/preview.png",
        "og:image:width": str(WIDTH),
        "og:image:height": str(HEIGHT),
        "og:image:alt": "The network",
    }
    lines = [f'<meta property="{name}" content="{escape(value)}" />' for name, value in tags.items()]
    return "\n".join([*lines, '<meta name="twitter:card" content="summary_large_image" />\n'])


def picture(shared: Shared) -> bytes | None:
    """Return a PNG of a shared run's network, or None if it is invalid or too large to draw. Call it in a worker thread.

    The nodes that subscribe or have failed at the end of the run are coloured.
    """
    try:
        drawing = network_of(as_document(shared.scenario)).picture
        if drawing is None:
            return None
        colours = _colours(shared.scenario, shared.end_s or 0.0)
    except ScenarioError:  # the web UI will show the error
        return None
    return _draw(drawing, {v: colours[id] for v, id in enumerate(drawing.ids) if id in colours})


def _colours(scenario: Scenario, t: float) -> dict[str, str]:
    """The colours of the nodes that subscribe or have failed at time t. Raises ScenarioError.

    The engine's schedule knows both without a simulation. The picture must not give a hidden fault away.
    """
    schedule, hidden = Schedule(*settled(scenario)), set[str]()
    registry = schedule.registry
    while schedule.due is not None and schedule.due <= t:
        index, command = schedule.peek()
        if index >= 0:  # a link may hold commands that do not fit its network
            command.check_network(registry, f"events[{index}]")
        if isinstance(command, Plant) and command.fault == "silent-node":
            hidden |= set(command.where) - registry.failed
        schedule.pop()
        hidden &= registry.failed
    subscribers = (node for nodes in registry.subscribers.values() for node in nodes)
    return dict.fromkeys(subscribers, INK) | dict.fromkeys(registry.failed - hidden, WRONG)


def _draw(network: SweepPicture, colours: dict[int, str]) -> bytes:
    """Draw the network's links, tree and nodes as a PNG. `colours` has the fill colours by node index."""
    from PIL import Image, ImageDraw  # takes a while, and few visitors need it

    image = Image.new("RGB", (SHARPER * WIDTH, SHARPER * HEIGHT), PAPER)
    canvas = ImageDraw.Draw(image)
    positions = fit(network.x, network.y, SHARPER * WIDTH, SHARPER * HEIGHT, SHARPER * MARGIN)
    # `links` is a flat list, with two node indices for each link.
    for a, b in zip(network.links[::2], network.links[1::2], strict=True):
        canvas.line([positions[a], positions[b]], LINK, 2 * SHARPER)
    for v, parent in enumerate(network.parent or []):
        if parent >= 0 and parent != v:
            canvas.line([positions[v], positions[parent]], TREE, 2 * SHARPER)
    # Nodes shrink as their number grows. Coloured nodes and the roots of trees are larger, and roots are square.
    radius = SHARPER * max(4.0, min(15.0, 100 / len(positions) ** 0.5))
    for v, (x, y) in enumerate(positions):
        node_radius = radius * (1.6 if v in colours or v in network.roots else 1.0)
        box = [x - node_radius, y - node_radius, x + node_radius, y + node_radius]
        shape = canvas.rectangle if v in network.roots else canvas.ellipse
        shape(box, colours.get(v, PAPER), INK, 2 * SHARPER)
    out = io.BytesIO()
    # The picture was drawn enlarged, so that scaling it down smooths the lines. A small palette keeps the file small.
    small = image.resize((WIDTH, HEIGHT), Image.Resampling.LANCZOS)
    # Median cut keeps the colours of filled areas. Pillow's default, the octree, averages them with nearby shades.
    small.quantize(COLOURS, Image.Quantize.MEDIANCUT).save(out, "PNG", optimize=True)
    return out.getvalue()
