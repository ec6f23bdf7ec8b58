"""Draws the plots of PSVR Fig. 8: one panel for each setting that the paper's text leaves open."""

from matplotlib.figure import Figure

from ringcast.research.figures import psvr_8_claims as claims
from ringcast.research.figures.by_density import line, plot_line
from ringcast.research.figures.result import Cell
from ringcast.research.plots import GREY, style_axes

PANELS = {
    "repair period": tuple(claims.PERIODS),
    "slow fading (repair every 2 s)": tuple(claims.FADINGS),
    "other settings (repair every 2 s)": (claims.IEEE, *claims.BOUNDS),
}
COLOURS = {"PSVR": "#0072B2", "Shen": "#D55E00"}
DASHES = ("-", "--", ":")
SIZE = (11.5, 5.6)


def draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw the delivery ratio by density, with one panel for each group of settings."""
    panels = figure.subplots(1, len(PANELS), sharex=True, sharey=True)
    for axes, (title, settings) in zip(panels, PANELS.items(), strict=True):
        for name, colour in COLOURS.items():
            for k, setting in enumerate(settings):
                series = f"{name}, {setting}"
                plot_line(axes, line(cells, series, "ratio"), 100, colour, DASHES[k], series, shift=0.25 * k)
        axes.set(xlabel="mean number of neighbours", ylim=(0, 104))
        axes.set_title(title, loc="left", fontsize=11)
        style_axes(axes)
    plot_line(
        panels[0], line(cells, claims.DEFAULTS, "ratio"), 100, "#56B4E9", ":", claims.DEFAULTS, shift=0.5
    )
    panels[0].set_ylabel("publications delivered (%)", color=GREY)
    # The legends stand below the panels, because strong fading takes the lines far down.
    for axes in panels:
        axes.legend(frameon=False, fontsize=9, loc="upper left", bbox_to_anchor=(0, -0.17), handlelength=3.5)
