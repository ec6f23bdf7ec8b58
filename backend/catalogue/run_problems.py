"""Describes a run's warnings, and why it has stopped, with the facts that a client needs besides the text."""

from collections.abc import Iterable
from typing import Literal

from pydantic import BaseModel, Field

from engine.core.declare import ProtocolSpec
from engine.core.errors import PluginError, ScenarioError
from engine.core.warning_kinds import Form, RunWarning, WarningKind
from engine.documents.wording import as_sentence
from engine.interpreted.checked_port import ManyInFlight, MessageStorm
from engine.run.measure.warning_list import with_titles

StopKind = Literal["message-storm", "code-error", "scenario-error"]
_FORM_OF_PATH: dict[str, Form] = {"protocol.params": "protocol", "radio": "radio", "workload": "traffic"}


class Fixable(BaseModel):
    """A problem, and where the user can fix it."""

    text: str = Field(description="complete sentences for a reader; the wording may change in any version")
    form: Form | None = Field(
        description="the section of the set-up panel that can fix it; null: there is none"
    )
    field: str | None = Field(description="the setting to change in `form`; null: no single setting")


class WarningDetail(Fixable):
    """A warning about a run. Its text has the titles of the forms instead of the names of fields."""

    kind: str = Field(json_schema_extra={"enum": [kind.value for kind in WarningKind]})
    subject: str = Field(description="what it concerns, such as the table that has overflowed; may be empty")
    key: str = Field(
        description="identifies the warning within its run, while the numbers in its text change"
    )


class Stop(Fixable):
    """Why a run cannot continue."""

    kind: StopKind = Field(
        description="message-storm: a plug-in's messages kept multiplying; code-error: its code raised another error; "
        "scenario-error: a command could not take effect, or a table was too small"
    )
    reason: str = Field(description="`text` as a clause that can follow a colon")


def details(warnings: Iterable[RunWarning], spec: ProtocolSpec | None) -> list[WarningDetail]:
    """Return the warnings for a client. Without the run's protocol `spec`, parameters keep their names."""
    return [
        WarningDetail(
            kind=warning.kind.value,
            subject=warning.subject,
            key=f"{warning.name}/{warning.case}",
            text=with_titles(warning, spec),
            form=warning.advice.form,
            field=warning.advice.field or None,
        )
        for warning in warnings
    ]


def stop_of(error: ScenarioError) -> Stop:
    """Return why a run has stopped at this error."""
    kind: StopKind = "code-error" if isinstance(error, PluginError) else "scenario-error"
    if isinstance(error.__cause__, MessageStorm | ManyInFlight):
        kind = "message-storm"
    part, _, field = error.path.rpartition(".")
    form = _FORM_OF_PATH.get(part) if kind == "scenario-error" else None
    reason = error.problem or str(error)
    return Stop(kind=kind, reason=reason, text=as_sentence(reason), form=form, field=field if form else None)


def stop_for(reason: str) -> Stop:
    """Return the stop of a run for which only a reason is known."""
    return Stop(kind="scenario-error", reason=reason, text=as_sentence(reason), form=None, field=None)
