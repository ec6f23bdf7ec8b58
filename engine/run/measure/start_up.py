"""Finds deliveries that were missed because the long periods of sleeping radios had not built the routes yet.

It reads only the scenario and the deliveries, and no judge, so that the row of a sweep warns like a single run.
The start-up is estimated: each periodic layer needs about one period for each hop from the root, and one more.
"""

from statistics import median_low

from engine.commands.change_links import ChangeLinks
from engine.commands.request import Request
from engine.core.engine import JITTER
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.documents.written import written
from engine.layers.neighbourhood import Hood
from engine.layers.truth import structure
from engine.run.measure.books import Books
from engine.run.records.deliveries import made_between
from engine.run.state import RunState
from engine.run.warnings.periodic_sends import class_timers
from engine.run.warnings.weak_links import accepting_s

FEW_MISSED = 0.05
"""The start-up is harmless if it costs no more than this share of the deliveries."""
CLASS_LAYERS = 3
"""A class declares no layers, so it is assumed to find neighbours, build a structure and spread subscriptions."""
HANDSHAKE = 3
"""The hello periods until a link is in use: each end must be heard, learn that it is heard, and ask for the link."""


def start_up_s(run: RunState) -> float:
    """Estimate how long the protocol's periodic messages need to find its neighbours and routes, or return 0."""
    layers = [layer for layer in run.protocol.layers if layer.every]
    periods = [float(run.params[name]) for layer in layers for name in layer.every.values()]
    steps, is_plugin = len(layers), bool(run.protocol.origin)
    if of_class := [period.seconds for period in set(class_timers(run.simulation).values())]:
        periods, steps = periods + of_class, max(steps, CLASS_LAYERS)
    # A layer with routes that must converge declares a judge, which a plug-in may still lack.
    elif not any(x.state is not Hood and (x.judge or (is_plugin and x.needs_judge)) for x in layers):
        # Without routes, only the neighbours must be found, which all nodes do at the same time.
        hellos_s = [float(run.params[name]) for x in layers if x.state is Hood for name in x.every.values()]
        return accepting_s(run.setup) + (1 + JITTER) * HANDSHAKE * max(hellos_s) if hellos_s else 0.0
    near = run.setup.first_network.adjacency
    works = [[True] * len(row) for row in near]
    depth = max(structure(near, works, [True] * len(near), root=run.root, most=len(near)).dist)
    # The median ignores the long periods of leases, which only repeat what has already spread.
    return accepting_s(run.setup) + (1 + JITTER) * median_low(periods) * steps * (depth + 1)


def of_start_up(run: RunState, books: Books) -> list[RunWarning]:
    """Return a warning if the radio has a long start-up, and notably more deliveries are missed during it than later."""
    if (
        written(run.scenario, "warmup_s") is None and run.scenario.warmup_s
    ) or run.scenario.radio.time_scale == 1:
        return []
    total = books.counts()
    if total["missed"] <= FEW_MISSED * total["expected"]:
        return []
    end_s, warmup_s = start_up_s(run), run.scenario.warmup_s
    # A fault in the measured time explains the losses after it.
    faults = (x.t for x in run.disturbances() if x.t > warmup_s and not isinstance(x, Request | ChangeLinks))
    fault_s = next(faults, float("inf"))
    early = books.counts(made_between(books.measured, 0.0, min(end_s, fault_s)))
    later = books.counts(made_between(books.measured, end_s, fault_s))
    usual_share = later["missed"] / max(1, later["expected"])
    if early["missed"] - usual_share * early["expected"] <= FEW_MISSED * total["expected"]:
        return []
    return WarningKind.WARMUP.of(
        f"The metrics count publications from {books.measured[0].t:,.0f} s on, but with these periods the start-up can "
        f"take about {float(f'{end_s:.2g}'):,.0f} s, and {early['missed']:,} of {early['expected']:,} deliveries in "
        f"that time were missed. The metrics may describe the start-up. Raise {titled('warmup_s')} and publish after it, "
        "or let the protocol repeat its messages sooner.",
        subject="start-up",
    )
