"""Decides the one reading of a run's latest recovery, which all views of the web UI show.

Its times are those of the report's episodes. This module chooses only the phase, the episode and the cause.
"""

from itertools import takewhile
from typing import Annotated, Any, Literal, NamedTuple, NotRequired, TypeAlias, TypedDict

from pydantic import Field, with_config

from engine.mobility.trace import Trace
from engine.run.measure.link_measurement import measured_at
from engine.run.records.recoveries import Recovery
from engine.run.state import RunState

_LINKING_S = 10.0
"""The errors that the first measured links cause appear within this time."""
_MOBILITY = frozenset(("halt", "go"))

Phase: TypeAlias = Literal["growing", "healing", "legitimate", "relapse", "unjudged"]


@with_config(extra="forbid")
class RecoveryReading(TypedDict):
    """The state of the latest recovery, with the times of its episode in the report."""

    phase: Annotated[
        Phase,
        Field(
            description="growing: the start-up lasts; healing: later errors last; relapse: chance has made layers "
            "wrong whose times were final; legitimate: all judged layers are correct; "
            "unjudged: no layer has a judge, or nodes move in a run without a fault"
        ),
    ]
    kind: Annotated[Literal["start", "fault", "subscription"], Field(description="what opened the episode")]
    cause: Annotated[
        int | dict[str, Any] | None,
        Field(description="the first of the faults that overlap, as in `Recovery.cause`; null: power-on"),
    ]
    more: Annotated[int, Field(description="the number of commands that have followed `cause`")]
    caused_s: Annotated[float, Field(description="the time of `cause`, or 0")]
    unsettled_s: Annotated[
        float, Field(description="`caused_s`, or when a subscription began that was still spreading then")
    ]
    wrong_since_s: Annotated[
        float | None,
        Field(description="`caused_s`, or when errors returned or a relapse began; null: none is known now"),
    ]
    counted_from_s: Annotated[float, Field(description="when the episode began, so the last of those faults")]
    correct_since_s: Annotated[
        float | None, Field(description="when all layers had recovered, also during a relapse; null: not yet")
    ]
    took_s: Annotated[float | None, Field(description="from `counted_from_s` until `correct_since_s`")]
    final: Annotated[bool, Field(description="whether `took_s` is final")]
    final_layers: Annotated[int, Field(description="how many of the lowest layers have final times")]
    faults_until_s: NotRequired[
        Annotated[
            float,
            Field(
                description="the end of the fault storms and loss bursts that last now",
                json_schema_extra={"x-optional": True},
            ),
        ]
    ]
    is_cut_off: NotRequired[
        Annotated[
            bool,
            Field(
                description="they have lasted until the run's end, so there is no healing time",
                json_schema_extra={"x-optional": True},
            ),
        ]
    ]


class Origin(NamedTuple):
    """The commands that led to an episode. `RecoveryReading` describes the fields."""

    cause: int | dict[str, Any] | None = None
    more: int = 0
    caused_s: float = 0.0
    unsettled_s: float = 0.0


def origin_of(run: RunState, last: Recovery) -> Origin:
    """Return the commands that led to an episode. The start-up and a run without judges have none."""
    if not (last.t and run.layers):
        return Origin()
    # The errors of unfinished episodes carry over, so their faults are causes too.
    # Errors that returned after a correct period have no known cause.
    earlier = (r for r in reversed(run.recoveries.all) if r.t < last.t)
    episodes = [last, *takewhile(lambda r: r.t and r.after is None and r.relapsed_s is None, earlier)]
    causes = [r for r in episodes if r.kind == "fault"] or episodes
    more = sum(sum(r.caused_by.values()) + sum(r.joined.values()) for r in causes) - 1
    index = causes[-1].command
    if index is None or index >= 0:
        return Origin(index, more, causes[-1].t, episodes[-1].t)
    generated = run.event(index)[1].model_dump(mode="json", by_alias=True, exclude_none=True)
    return Origin(generated, more, causes[-1].t, episodes[-1].t)


def reading_of(run: RunState) -> RecoveryReading:
    """Return the reading of the latest recovery."""
    last, fault = run.recoveries.last, run.recoveries.last_fault
    is_judged = bool(run.layers) and not _only_moves(run)
    # Until the links are measured, nodes are correct without them, so a subscription is a part of the start-up.
    is_starting = fault.kind == "start" and last.t < measured_at(run)
    is_relapsing = fault.end is not None and run.recoveries.relapses.current is not None
    episode = fault if is_starting or is_relapsing or not is_judged else last
    origin = origin_of(run, episode) if is_judged else Origin()
    phase, wrong_since_s = _phase(run, episode, origin) if is_judged else ("unjudged", None)
    is_cut_off = run.ends_in_faults
    end = episode.end if phase in ("legitimate", "relapse") and not is_cut_off else None
    judged_layers = range(1, len(run.layers) + 1) if is_judged and not is_cut_off else ()
    final_layers = sum(run.is_final(episode, k) for k in judged_layers)
    reading = RecoveryReading(
        phase=phase,
        kind=episode.kind,
        cause=origin.cause,
        more=origin.more,
        caused_s=origin.caused_s,
        unsettled_s=origin.unsettled_s,
        wrong_since_s=wrong_since_s,
        counted_from_s=episode.t,
        correct_since_s=end,
        took_s=None if end is None else end - episode.t,
        final=end is not None and final_layers == len(run.layers),
        final_layers=final_layers,
    )
    if (until_s := run.faults_until_s) is not None:
        reading.update({"faults_until_s": until_s, "is_cut_off": is_cut_off})
    return reading


def _phase(run: RunState, episode: Recovery, origin: Origin) -> tuple[Phase, float | None]:
    """Return the phase of an episode, and since when variables have been wrong."""
    recoveries = run.recoveries
    # A lower layer can relapse before the upper layers have recovered. The network is then still healing.
    relapse = recoveries.relapses.current if recoveries.last_fault.end is not None else None
    if relapse is None and recoveries.last.end is not None:
        return "legitimate", None
    returned_s = episode.relapsed_s if relapse is None else relapse.t
    linked_s = measured_at(run) and measured_at(run) + _LINKING_S
    if episode.kind == "start" and (returned_s or 0.0) <= linked_s:
        return "growing", 0.0
    return "healing" if relapse is None else "relapse", returned_s or origin.caused_s


def _only_moves(run: RunState) -> bool:
    """Return whether nodes are moving in a run without a fault, where the correct state changes all the time."""
    movement, mobility = run.simulation.movement, run.scenario.mobility
    if movement is None or movement.stands:
        return False
    if isinstance(mobility, Trace):
        moved_s = movement.steps * movement.step_s - run.scenario.trace_delay_s
        if all(path[-1][0] <= moved_s for path in mobility.paths.values()):
            return False
    return all(r.kind != "fault" or r.caused_by.keys() <= _MOBILITY for r in run.recoveries.all)
