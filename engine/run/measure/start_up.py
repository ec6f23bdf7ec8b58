"""Finds deliveries that were missed because written times made the traffic on a slow radio begin before the routes.

It reads only the scenario and the deliveries, and no judge, so that the row of a sweep warns like a single run.
"""

from engine.commands.change_links import ChangeLinks
from engine.commands.request import Request
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.documents.wording import enumerated
from engine.documents.written import written
from engine.layers.neighbourhood import Hood
from engine.run.measure.books import Books
from engine.run.records.deliveries import made_between
from engine.run.state import RunState
from engine.run.warnings.periodic_sends import class_timers
from engine.scenario.automatic.start_up import start_up_s

FEW_MISSED = 0.05
"""The start-up is harmless if it costs no more than this share of the deliveries."""


def has_start_up(run: RunState) -> bool:
    """Return whether the protocol needs periodic messages to find its neighbours or routes."""
    is_plugin = bool(run.protocol.origin)
    # A layer with routes that must converge declares a judge, which a plug-in may still lack.
    return bool(class_timers(run.simulation)) or any(
        x.every and (x.state is Hood or x.judge or (is_plugin and x.needs_judge)) for x in run.protocol.layers
    )


def of_start_up(run: RunState, books: Books) -> list[RunWarning]:
    """Return a warning if the start-up is long, and notably more deliveries are missed during it than later."""
    scenario = run.scenario
    is_automatic = written(scenario, "warmup_s") is None and scenario.warmup_s > 0
    if is_automatic or scenario.radio.time_scale == 1:
        return []
    total = books.counts()
    if total["missed"] <= FEW_MISSED * total["expected"] or not has_start_up(run):
        return []
    end_s = start_up_s(scenario, run.setup.first_network, run.protocol)
    # A fault explains the losses after it.
    faults = (x.t for x in run.disturbances() if x.t > 0 and not isinstance(x, Request | ChangeLinks))
    fault_s = next(faults, float("inf"))
    early = books.counts(made_between(books.measured, 0.0, min(end_s, fault_s)))
    later = books.counts(made_between(books.measured, end_s, fault_s))
    usual_share = later["missed"] / max(1, later["expected"])
    if early["missed"] - usual_share * early["expected"] <= FEW_MISSED * total["expected"]:
        return []
    times = {"workload.start_s": scenario.workload and written(scenario.workload, "start_s")}
    times["warmup_s"] = written(scenario, "warmup_s")
    remedy = f"Raise {titled('warmup_s')} and publish after it"
    if times["workload.start_s"] is not None:
        remedy = f"Leave out {enumerated(titled(path) for path, t in times.items() if t is not None)}"
    return WarningKind.WARMUP.of(
        f"The metrics count publications from {books.measured[0].t:,.0f} s on, but with these periods the start-up can "
        f"take up to {end_s:,.0f} s, and {early['missed']:,} of {early['expected']:,} deliveries in that time were "
        f"missed. The metrics may describe the start-up. {remedy}, or let the protocol repeat its messages sooner.",
        subject="start-up",
    )
