"""Parses and checks the sweep documents of requests. The routes call these functions in workers."""

import gc

from backend.http.unparsed import Body
from backend.jobs import decisions, estimate, values
from backend.jobs.limits import load_within_limits
from backend.jobs.schemas import SweepAutomatic, SweepDocument, SweepEstimate, SweepValues
from backend.jobs.submission import Submission
from backend.settings import Settings
from engine.sweeps import Sweep
from engine.sweeps.public import public_sweep

CHECK_S = 10.0
"""The CPU time for checking a sweep, or for one of a form's questions about it."""
SAMPLES_S = 4.0
"""If the sample runs need more CPU time than this, the estimate has no duration."""


def checked(body: Body, settings: Settings) -> Submission:
    """Check a sweep that is to be stored, where anybody with its address can read it. Raises ScenarioError or Refusal."""
    return Submission.of(_loaded(public_sweep(body.parsed(SweepDocument)), settings))


def checked_and_sized(body: Body, settings: Settings) -> tuple[Submission, SweepEstimate]:
    """Check a sweep, and also return the estimate that applies if its sample runs exceed a limit."""
    sweep = _loaded(body.parsed(SweepDocument), settings)
    return Submission.of(sweep), estimate.without_samples(sweep, settings.master)


def _loaded(document: SweepDocument, settings: Settings) -> Sweep:
    """Load a sweep that the server can run, and whose goal it can answer. Raises ScenarioError."""
    sweep = load_within_limits(document, settings)
    if sweep.goal:
        decisions.check_points(sweep)
    return sweep


def sampled(submission: Submission, master: str, warm: bool, kept_runs: int) -> SweepEstimate:
    """Estimate a sweep from sample runs, and free their memory."""
    answer = estimate.estimate(submission.sweep(), master, warm, kept_runs=kept_runs)
    gc.collect()  # a run is full of reference cycles
    return answer


def tried_values(body: Body, path: str, settings: Settings) -> SweepValues:
    """Try the values of the axis at `path`. Raises ScenarioError or Refusal."""
    return values.try_values(body.parsed(SweepDocument), path, settings)


def automatic_values(body: Body, settings: Settings) -> SweepAutomatic:
    """Find the automatic values of a sweep. Raises ScenarioError or Refusal."""
    return values.automatic_of(body.parsed(SweepDocument), settings)
