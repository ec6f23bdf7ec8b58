"""Records what each earlier format of a sweep folder lacks.

Columns that were only added need no entry, because readers fill a missing column with nulls. Format 1 has no column
`engine`. Formats 1 and 2 have no `unfinished` and `kept`, formats 1 to 3 no `out_of_reach`, `overflows` and `warnings`,
formats 1 to 5 no `warnings_by_kind`, formats 1 to 6 no `connected_share`, and formats 1 to 8 no `titled_warnings`.
"""

from dataclasses import dataclass, replace

from engine.sweeps.versions import FORMAT

UNRECORDED_ENGINE = "2.0.1 or older"
"""Stands for the engine version in format 1, which did not record it."""


@dataclass(frozen=True)
class Format:
    """How a format differs from the current format, which the defaults describe."""

    number: int = FORMAT

    # What the summary lacks. The rows or the document can give it.
    lacks_unhealed: bool = False  # its summary also names no engine version, and some wrong worst runs
    lacks_reach: bool = False
    lacks_total_energy: bool = False
    lacks_metric_standings: bool = False  # its list of incomparable points is also missing or incomplete
    lacks_named_warnings: bool = False  # its warnings name points by their paths

    # How the rows are read and exported.
    lacks_goal_seeds: bool = False  # a goal did not change the default of `repetitions`
    has_removed_metrics: bool = False  # see `removed_metrics`
    lacks_all_transmissions: bool = False  # among the default metrics
    exports_total_energy: bool = False  # as the sum of its parts, although the document does not list it
    unjudged_protocols: tuple[str, ...] = ()  # they had no judge then, so their runs have no healing time
    judges_lasting_faults: bool = False  # a run whose faults last until the end is healed or unhealed
    warning_column: str = "format_warning"  # where the CSV export of rows warns about old definitions


CURRENT = Format()
# Each format is described by its differences from the next format.
_9 = replace(CURRENT, number=9, lacks_goal_seeds=True, judges_lasting_faults=True)
_8 = replace(_9, number=8, lacks_named_warnings=True, has_removed_metrics=True)
_7 = replace(
    _8, number=7, lacks_metric_standings=True, lacks_all_transmissions=True, exports_total_energy=True
)
_6 = replace(_7, number=6, lacks_total_energy=True)
_5 = replace(_6, number=5, lacks_reach=True)
_4 = replace(_5, number=4, warning_column="warnings")
_3 = replace(_4, number=3)
_2 = replace(_3, number=2)
_1 = replace(_2, number=1, lacks_unhealed=True, unjudged_protocols=("aodv",))

EARLIER = {record.number: record for record in (_1, _2, _3, _4, _5, _6, _7, _8, _9)}
"""The record of each earlier format, by its number."""
_FORMATS = {"2.0.": 1, "2.1.": 2, "2.2.": 3, "2.3.": 4, "2.4.": 5, "2.5.": 6, "2.6.": 7, "2.7.": 8, "3.0.": 9}
"""The format that each earlier release wrote, by the beginning of its version."""


def format_numbered(number: int) -> Format:
    """Return the record of the format with this number."""
    return EARLIER.get(number, CURRENT)


def format_written_by(engine: str) -> Format:
    """Return the record of the format that this engine version wrote, because an exported file states no format."""
    number = _FORMATS.get(engine[:4])
    return CURRENT if number is None else EARLIER[number]
