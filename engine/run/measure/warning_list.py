"""Makes the one list of a run's warnings, which its report, its row and every front end read.

A new warning needs a `WarningKind`. If it is cheap to know during a run, add it to `current_warnings`, which a session
announces. If it concerns the final results, add it to `all_warnings`, which a session shows beside its report.
A warning must not depend on the judges or the trace, which most runs of sweeps lack, unless it is about their metrics.
"""

import json
from collections.abc import Iterable, Sequence

from engine.core.declare import ProtocolSpec
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import in_web_ui
from engine.documents.wording import as_sentence
from engine.run.measure.books import Books
from engine.run.measure.healing_warnings import of_healing
from engine.run.measure.radio_budget import RadioBudget
from engine.run.measure.start_up import of_start_up
from engine.run.measure.traffic_gap import of_traffic_gap
from engine.run.measure.window import Window
from engine.run.state import RunState
from engine.run.warnings.radio_features import suited_to_mac
from engine.scenario.field_titles import titles_in_warnings


def all_warnings(run: RunState, books: Books, window: Window) -> list[RunWarning]:
    """Return all warnings of a run that ends now. `window` covers the time after its warm-up."""
    budget = window.radio_budget
    of_results = books.warnings() + budget.of_extremes(run.network.names) + of_healing(run)
    of_results += of_start_up(run, books)
    return current_warnings(run, books.untraced, budget) + suited_to_mac(of_results, run.scenario.radio)


def current_warnings(
    run: RunState, untraced: str, budget: RadioBudget | None, of_state: Sequence[RunWarning] | None = None
) -> list[RunWarning]:
    """Return the warnings that are cheap to know while the run goes on.

    `untraced` is the result of `why_untraced`. `budget` may be None if the radio has no duty cycle. `of_state` is the
    result of `run.warnings`, if the caller has cached it.
    """
    found = [
        *(run.warnings() if of_state is None else of_state),
        *WarningKind.UNTRACED.of(untraced),
        *of_traffic_gap(run),
        *(budget.of_duty_cycle(run.network.names) if budget else ()),
        *(budget.of_load(run.network.names) if budget else ()),
    ]
    return suited_to_mac(found, run.scenario.radio)


def with_titles(warning: RunWarning, spec: ProtocolSpec | None) -> str:
    """Return a warning with the titles of the web UI's forms. Without the protocol `spec`, parameters keep their names."""
    parameter_titles = {p.name: p.title or p.name for p in spec.all_params()} if spec else {}
    return as_sentence(in_web_ui(warning.wording, titles_in_warnings(), parameter_titles))


def as_columns(warnings: Sequence[RunWarning], spec: ProtocolSpec) -> dict[str, str | None]:
    """Return the columns `warnings`, `warnings_by_kind` and `titled_warnings`, which are None without warnings."""

    def by_kind(texts: Iterable[str]) -> str | None:
        joined: dict[str, str] = {}
        for warning, text in zip(warnings, texts, strict=True):
            joined[warning.name] = f"{joined.get(warning.name, '')} {text}".lstrip()
        return json.dumps(joined, ensure_ascii=False) if joined else None

    sentences = [f"{warning.text.removesuffix('.')}." for warning in warnings]
    return {
        "warnings": " ".join(sentences) or None,
        "warnings_by_kind": by_kind(sentences),
        "titled_warnings": by_kind(with_titles(warning, spec) for warning in warnings),
    }
