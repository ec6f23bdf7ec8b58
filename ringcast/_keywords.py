"""Types the keywords of `ringcast.run` and `ringcast.sweep`. None removes a field; docs/reference.md describes them."""

import os
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Literal, SupportsFloat, SupportsIndex, TypedDict

from engine.core.declare import ProtocolSpec
from engine.plain.protocol import Protocol
from ringcast._documents import Frame, Source

type Part = Mapping[str, Any]
"""An object of a document."""


class ScenarioFields(TypedDict, total=False):
    """The fields of a scenario, followed by the options for reading its files."""

    version: Literal[1] | None
    name: str | None
    seed: SupportsIndex | None
    topology: Source | None
    clients: Part | None
    radio: Part | str | None
    mobility: Part | str | os.PathLike[str] | Frame | None
    protocol: Part | str | ProtocolSpec | type[Protocol] | None
    link_selection: Literal["auto", "off"] | None
    protocol_defaults: Literal["auto", "declared"] | None
    workload: Part | None
    events: Iterable[Part] | Frame | None
    duration_s: SupportsFloat | None
    warmup_s: SupportsFloat | None
    trace_delay_s: SupportsFloat | None
    compare: Sequence[Part] | None
    expect: Part | None

    format: str | None
    columns: str | Sequence[str] | None
    sheet: str | None
    header: SupportsIndex | None
    channel: SupportsIndex | None
    active_only: bool | None
    start_s: SupportsFloat | None
    speed: SupportsFloat | None
    range_m: SupportsFloat | None


class SweepFields(TypedDict, total=False):
    """The fields of a sweep document, apart from those that Ringcast fills in."""

    version: Literal[1] | None
    name: str | None
    base: Source | None
    axes: Sequence[Part] | None
    repetitions: SupportsIndex | None
    first_seed: SupportsIndex | None
    compare: str | None
    metrics: list[str] | tuple[str, ...] | None
    goal: Part | None
    method: Literal["auto", "compiled", "interpreted", "routes"] | None
    timeout_s: SupportsFloat | None
