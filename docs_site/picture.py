"""Draws runs as inline SVG for the manual. The style sheet colours the pictures, so they follow the theme."""

from backend.picture import HEIGHT, WIDTH, fitted, node, scale_bar, shapes
from engine.run.records.deliveries import Publication
from engine.run.run import Run


def draw(run: Run, publication: Publication | None) -> str:
    """Return an SVG of the current network and a publication's route. The text beside it must say what it shows."""
    x, y = run.network.x, run.network.y
    drawn = shapes(run, publication, fitted(x, y)) + scale_bar(x, y, run.network.scale_m)
    return f'<svg class="network" viewBox="0 0 {WIDTH} {HEIGHT}" aria-hidden="true">{drawn}</svg>'


def symbol(role: str) -> str:
    """One kind of node, for a legend."""
    return f'<svg class="network" viewBox="0 0 26 26" aria-hidden="true">{node(role, (13, 13), 6)}</svg>'
