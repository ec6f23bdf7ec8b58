"""Draws a run for a notebook, as an SVG picture with its own colours, a caption and a legend."""

from html import escape
from textwrap import wrap

from backend import picture
from engine.documents.field_types import is_printable
from engine.run.measure.delivery_states import DeliveryState, states
from ringcast._played import Played

MOST_NODES = 3_000
MOST_LABELS = 60
MOST_CHARACTERS = 72
"""The maximum length of a line of the caption."""
HEAD, FOOT = 44, 40
_LINE = 18
"""The height of a further line of the caption or the legend."""
LEGEND = {
    "publisher": "publishes",
    "publisher-subscriber": "publishes, subscribes",
    "delivered": "got it",
    "missed": "did not get it",
    "subscriber": "subscribes",
    "sender": "broadcast",
    "root": "root",
    "failed": "switched off",
}
# The colours of the web UI. The picture has its own background, since a notebook's theme need not be the system's.
STYLE = """
.ringcast{--panel:#fff;--line:#c9c3b5;--ink:#15171c;--soft:#474b54;--pub:#ce0f57;--tree:#2a2d34;--miss:#8a5200;--halo:#fdf0cf;
fill:none;stroke-linecap:round;stroke-linejoin:round;font:12px system-ui,sans-serif;max-width:100%;height:auto}
@media(prefers-color-scheme:dark){
.ringcast{--panel:#161a21;--line:#3d4552;--ink:#f0f2f5;--soft:#bac0cb;--pub:#ff6a9f;--tree:#c3c9d3;--miss:#ffcb63;--halo:#3a2c0c}}
.ringcast .panel{fill:var(--panel);stroke:var(--line)}
.ringcast .link{stroke:var(--line)}
.ringcast .tree,.ringcast .scale{stroke:var(--tree);stroke-width:1.2}
.ringcast .way{stroke:var(--pub);stroke-width:3}
.ringcast .sender{stroke:var(--pub);stroke-width:1.3}
.ringcast .gone{stroke-dasharray:0 9}
.ringcast g[class]{fill:var(--panel);stroke:var(--ink);stroke-width:.28}
.ringcast g.subscriber{fill:var(--ink)}
.ringcast g.publisher,.ringcast g.delivered{stroke:var(--pub)}
.ringcast .publisher :last-child,.ringcast .delivered :last-child{fill:var(--pub);stroke:none}
.ringcast g.publisher-subscriber{fill:var(--ink);stroke:var(--pub)}
.ringcast .publisher-subscriber :last-child{fill:var(--panel);stroke:none}
.ringcast g.missed{fill:var(--halo);stroke:var(--miss);stroke-dasharray:.6}
.ringcast .missed :last-child{fill:var(--ink);stroke:none}
.ringcast .failed circle{stroke-dasharray:.6}
.ringcast text{fill:var(--soft)}
.ringcast .title{fill:var(--ink);font-size:14px;font-weight:600}
.ringcast .label{font-size:10px;stroke:var(--panel);stroke-width:3;paint-order:stroke}
"""


def svg(played: Played) -> str | None:
    """Draw the network at the end of the run, with its last publication. Return None if it is too large."""
    run = played.run
    if len(run.network.ids) > MOST_NODES:
        return None
    publication = run.publications[-1] if run.publications else None
    run.simulation.list_sends(run.publications[-1:])
    points = picture.fitted(*played.coordinates)
    outcomes = states(run, publication) if publication else {}
    missed = {v for v, state in outcomes.items() if state is DeliveryState.MISSED}
    shapes = picture.shapes(run, publication, points, missed) + picture.scale_bar(
        *played.coordinates, run.network.scale_m
    )
    labels = "".join(
        _text("label", x + 9, y - 8, name, 10)
        for name, (x, y) in zip(run.network.names, points, strict=True)
        if len(points) <= MOST_LABELS
    )
    title = f"{run.scenario.name}: {played.title()}" if run.scenario.name else played.title()
    route_caption = (
        f" Coloured: {publication.id} on {run.channels[publication.channel]}." if publication else ""
    )
    lines = wrap(played.outcome() + route_caption, MOST_CHARACTERS)
    caption = "".join(_text("", 16, HEAD + k * _LINE, line) for k, line in enumerate(lines))
    top = HEAD + (len(lines) - 1) * _LINE
    legend, last_y = _legend(shapes, top + picture.HEIGHT + FOOT - 22)
    width, height = picture.WIDTH, last_y + 22
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" class="ringcast" role="img" width="{width}" height="{height}" '
        f'viewBox="0 0 {width} {height}"><title>{_safe(title)}</title><style>{STYLE}</style>'
        f'<rect class="panel" x=".5" y=".5" width="{width - 1}" height="{height - 1}" rx="8"/>'
        f"{_text('title', 16, 26, title, MOST_CHARACTERS - 8)}{caption}"
        f'<g transform="translate(0 {top})">{shapes}{labels}</g>{legend}</svg>'
    )


def _legend(shapes: str, y: int) -> tuple[str, int]:
    """Return the SVG of a legend for the node symbols in `shapes`, from height `y` on, and the height of its last row."""
    entries, x = [], 22
    for role in (role for role in LEGEND if f'class="{role}"' in shapes):
        entry_width = 36 + 6 * len(LEGEND[role])  # a letter is about 6 pixels wide
        if x + entry_width > picture.WIDTH:
            x, y = 22, y + _LINE + 4
        entries.append(picture.node(role, (x, y), 5) + _text("", x + 14, y + 4, LEGEND[role]))
        x += entry_width
    return "".join(entries), y


def _text(kind: str, x: int, y: int, text: str, most: int = MOST_CHARACTERS) -> str:
    """Return an SVG text element of the CSS class `kind`, shortened to `most` characters."""
    text = text if len(text) <= most else text[: most - 1] + "…"
    return f'<text class="{kind}" x="{x}" y="{y}">{_safe(text)}</text>'


def _safe(text: str) -> str:
    """Escape text for XML, and replace control characters, which XML cannot represent, by spaces."""
    return escape("".join(c if is_printable(c) else " " for c in text))
