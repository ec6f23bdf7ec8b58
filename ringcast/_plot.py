"""Arranges the panels, the legend and the notes of `SweepResults.plot` in a figure of Matplotlib."""

from collections.abc import Sequence
from math import ceil
from textwrap import fill
from typing import Any

import matplotlib as mpl
import matplotlib.pyplot as plt
import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from engine.core.errors import ScenarioError
from engine.documents.wording import plural
from engine.sweeps.families import FAMILIES
from ringcast._plot_drawings import PLAIN, Drawing, Means, Stacks
from ringcast._plot_layout import Layout
from ringcast.research.plots import style_axes

COLUMNS = 3
_NOTES = "_ringcast notes"


class PaperFigure(Figure):
    """A figure that is saved with TrueType fonts, because publishers refuse Matplotlib's default of Type 3."""

    def savefig(self, *args: Any, **options: Any) -> None:
        with mpl.rc_context({"pdf.fonttype": 42, "ps.fonttype": 42}):
            super().savefig(*args, **options)


def draw(
    layout: Layout,
    metric: str,
    summary: pd.DataFrame,
    starred: set[int],
    ax: Axes | Sequence[Axes] | None,
    label: str = "",
) -> Figure:
    """Draw a metric or a family. `starred` has the points that a low reach favours. Raises: ScenarioError"""
    if label and metric in FAMILIES:
        raise ScenarioError("label", label, "an Axes of its own for each plot", "stacked bars have no series")
    arguments = layout, metric, summary, starred
    drawing = Stacks(*arguments) if metric in FAMILIES else Means(*arguments, label)
    count = len(layout.panels)
    panels = _new_panels(count, drawing.height) if ax is None else list(np.ravel(np.array(ax, dtype=object)))
    if len(panels) != count or not all(isinstance(panel, Axes) for panel in panels):
        allowed = f"{count} Axes, one for each panel; at={{AXIS: VALUE}} leaves out the panels of an axis"
        raise ScenarioError("ax", plural(len(panels), "object"), allowed, "not the Axes that this plot needs")
    for panel, digits in zip(panels, layout.panels, strict=True):
        style_axes(panel)
        drawing.draw(panel, digits)
        if title := layout.label(digits | layout.held):
            panel.set_title(fill(title, 36), fontsize="medium", **PLAIN)
        if ax is None and panel is not panels[0] and panels.index(panel) % _columns(count):
            panel.set_ylabel("")
    for panel in panels:
        drawing.finish(panel)
    figure = panels[0].get_figure(root=True)
    _explain(figure, panels[0] if ax is not None else None, drawing)
    return figure  # type: ignore[no-any-return]


def _columns(count: int) -> int:
    return 2 if count == 4 else min(count, COLUMNS)


def _new_panels(count: int, height: float) -> list[Any]:
    """Return the panels of a new figure. They share their scales, so that they can be compared."""
    rows, columns = ceil(count / _columns(count)), _columns(count)
    size = (2.6 + 2.5 * columns, 0.5 + height * rows)
    figure = plt.figure(figsize=size, layout="constrained", FigureClass=PaperFigure)
    panels = list(figure.subplots(rows, columns, sharex=True, sharey=True, squeeze=False).flat)
    for panel in panels:
        panel.tick_params(labelbottom=True)
    for unused in panels[count:]:
        unused.remove()
    return panels[:count]


def _explain(figure: Figure, panel: Axes | None, drawing: Drawing) -> None:
    """Add the legend and the notes to a new figure, or to the first `panel` that the caller has given."""
    if handles := drawing.legend(panel):
        entries = [handle for _, handle in handles], [fill(label, 30) for label, _ in handles]
        style: dict[str, Any] = {"frameon": False, "fontsize": "small", "handlelength": 2.6}
        legend = (
            panel.legend(*entries, **style)
            if panel
            else figure.legend(*entries, loc="outside right upper", **style)
        )
        for text in legend.get_texts():
            text.set(**PLAIN)
    width = 15 * figure.get_figwidth() * (panel.get_position().width if panel else 1)
    filled = [fill(note, max(20, int(width))) for note in drawing.notes]
    if notes := "\n".join(filled):
        if earlier := next((x for x in (panel.texts if panel else ()) if x.get_label() == _NOTES), None):
            earlier.set_text(
                "\n".join([earlier.get_text(), *(x for x in filled if x not in earlier.get_text())])
            )
        elif panel:
            place: dict[str, Any] = {"ha": "center", "va": "top", "size": "small", "label": _NOTES}
            panel.annotate(notes, (0.5, 0), (0, -4), panel.xaxis.label, "offset points", **place)
        else:
            figure.supxlabel(notes, x=0.01, ha="left", fontsize="small")
