"""Declares the kinds of warning that a run can have. `engine.run.measure.warning_list` makes the list of a run."""

import re
from collections.abc import Collection, Iterable
from enum import StrEnum
from typing import Literal, NamedTuple, Self

from engine.core.warning_text import in_report, parameters_in

Form = Literal["network", "protocol", "radio", "traffic"]
"""A section of the web UI's set-up panel."""


class Advice(NamedTuple):
    """The form that can fix a problem, and the field to change there. Without a field, the advice is another choice."""

    form: Form | None
    field: str = ""


NO_FORM = Advice(None)
"""The remedy is in a command, a file or code, or it is a setting that no form has, such as `warmup_s`."""
PROTOCOL = Advice("protocol")
"""The remedy is the first of the warning's `params`, or another protocol if the warning names no parameter."""
BY_CASE = None
"""The form or the field depends on the case, so each warning of the kind must be given its `advice`."""


class WarningKind(StrEnum):
    """A kind of warning, with its advice. The rows of sweeps store the values, so a released value keeps its meaning."""

    advice: Advice | None

    def __new__(cls, value: str, advice: Advice | None) -> Self:
        kind = str.__new__(cls, value)
        kind._value_, kind.advice = value, advice
        return kind

    # The scenario document
    REMOVED_PARAMETER = "removed-parameter", NO_FORM
    AFTER_THE_END = "after-the-end", NO_FORM
    TRACE_TIMES = "trace-times", NO_FORM
    WILDCARDS = "wildcards", BY_CASE
    SIMILAR_CHANNELS = "similar-channels", NO_FORM
    POSITIONS = "positions", NO_FORM
    IGNORED_DATA = "ignored-data", BY_CASE
    # The protocol
    CODE = "code", NO_FORM
    PROTOCOL_CHECK = "protocol-check", PROTOCOL
    REPLACED_PROTOCOL = "replaced-protocol", NO_FORM
    SMALL_TABLE = "small-table", PROTOCOL
    OVERFLOW = "overflow", BY_CASE
    NEIGHBOUR_LIMIT = "neighbour-limit", PROTOCOL
    DEPTH_LIMIT = "depth-limit", PROTOCOL
    REORDERING = "reordering", BY_CASE
    # Links and the radio
    UNREACHABLE_NODES = "unreachable-nodes", BY_CASE
    STRICT_THRESHOLD = "strict-threshold", PROTOCOL
    EARLY_PUBLICATIONS = "early-publications", BY_CASE
    RADIO_RANGE = "radio-range", BY_CASE
    MISSING_LINKS = "missing-links", Advice("radio", "antenna_height_m")
    DEVICE_SETTINGS = "device-settings", BY_CASE
    LONG_FRAMES = "long-frames", Advice("radio", "payload_bytes")
    OVERLOAD = "overload", BY_CASE
    NO_CARRIER_SENSE = "no-carrier-sense", Advice("radio", "carrier_sense")
    NO_ACKS = "no-acks", Advice("radio", "acks")
    # Commands
    NO_EFFECT = "no-effect", NO_FORM
    # The results
    UNTRACED = "untraced", NO_FORM
    DUTY_CYCLE = "duty-cycle", Advice("radio", "duty_cycle")
    SLEEP_OVERLOAD = "sleep-overload", Advice("radio", "wake_interval_s")
    BRIEFLY_ON = "briefly-on", NO_FORM
    TRAFFIC_GAP = "traffic-gap", BY_CASE
    BATTERY_CURRENT = "battery-current", Advice("radio", "tx_dbm")
    WARMUP = "warm-up", NO_FORM
    UNKNOWN_METRIC = "unknown-metric", NO_FORM
    OUT_OF_REACH = "out-of-reach", NO_FORM
    IGNORED_REQUESTS = "ignored-requests", NO_FORM
    UNFINISHED = "unfinished", NO_FORM
    KEPT = "kept", NO_FORM
    HEALING_NOT_FINAL = "healing-not-final", NO_FORM
    HEALING_OVERLAPS = "healing-overlaps", NO_FORM

    def of(
        self,
        *wordings: str,
        subject: str = "",
        case: str = "",
        params: Iterable[str] = (),
        advice: Advice | None = None,
    ) -> list[RunWarning]:
        """Return a warning of this kind for each wording that is not empty. `RunWarning` explains the arguments."""
        found, given = [], tuple(params)
        for wording in filter(None, wordings):
            assert (advice is None) != (self.advice is BY_CASE), f"{self} needs advice from exactly one place"
            place, names = advice or self.advice or NO_FORM, given or tuple(parameters_in(wording))
            if place == PROTOCOL and names:
                place = Advice("protocol", names[0])
            found.append(RunWarning(self, wording, subject, in_report(case), names, place))
        return found


class RunWarning(NamedTuple):
    """A warning of a run, as `WarningKind.of` makes it."""

    kind: WarningKind
    wording: str
    """The text with its parts, as `warning_text` explains. A plain string is the same in the report and the web UI."""
    subject: str
    """Separates unrelated problems of one kind, such as the overflows of two tables. Sweeps store it."""
    case: str
    """Separates the problems of one subject that a session announces separately. It ignores numbers that keep changing."""
    params: tuple[str, ...]
    """The protocol's parameters that the warning concerns. By default, these are the parameters among its parts."""
    advice: Advice

    @property
    def text(self) -> str:
        """The text in a report, which names settings as a document does."""
        return in_report(self.wording)

    @property
    def name(self) -> str:
        """The name under which a sweep counts this warning, such as `duty-cycle` or `overflow.memory`."""
        return f"{self.kind}.{self.subject}" if self.subject else self.kind.value


def names_in(text: str, names: Collection[str]) -> list[str]:
    """Return the names that occur as words in the text, in their order of appearance."""
    return [word for word in dict.fromkeys(re.findall(r"\w+", text)) if word in names]


def texts(warnings: Iterable[RunWarning]) -> list[str]:
    """Return the texts of these warnings."""
    return [warning.text for warning in warnings]
