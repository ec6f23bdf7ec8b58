"""Defines the rules by which a lesson or an exercise is read, simulated and measured.

The defaults make no allowance for earlier versions. `earlier.py` says which rules each `Format:` line selects.
"""

from dataclasses import dataclass

from engine.run.run import Run
from engine.scenario.scenario import Scenario


@dataclass(frozen=True)
class FormatRules:
    """The named rules in which the formats of lessons and exercises differ."""

    name: str = "this format"
    """What an error message calls the format."""
    is_commonmark: bool = True
    """The file is CommonMark, and an instruction may be wrapped. Otherwise `earlier.as_markdown` translates it."""
    marks_options: bool = True
    """The author marks the right option, and `Answer:` is a condition. Otherwise `Answer:` names a measure."""
    has_goals: bool = True
    """A challenge needs lines `Goal:` and `Fails:`, and its results are stored under a hash. Otherwise they are text."""
    has_screen_lines: bool = True
    """The lines `Show:` and `Label:` are instructions. Otherwise they are text."""
    has_limits: bool = True
    """An exercise may have the settings `Leases:`, `Line:`, `Hop:` and `Memory:`."""
    checks_long_routes: bool = True
    """The cases of an exercise include networks of 17 nodes."""
    defaults_of: str = ""
    """The version whose examples and values for omitted settings apply, or "" for the present version."""
    selects_links: bool = True
    """Automatic link selection applies to a scenario that does not set `link_selection`."""
    waits_for_publications: bool = True
    """A step continues until no publication in transit can change its measures. Otherwise the author is warned."""
    rounds_seconds: bool = True
    """Seconds are rounded to tenths in texts and scores, as on the stopwatch of the web UI."""
    is_precise: bool = True
    """`delay`, shares and rates get three digits, and parameters all their digits. Otherwise they get one decimal."""
    hides_closing_text: bool = True
    """The closing text of a challenge appears only once the challenge is solved."""
    counts_leavers: bool = False
    """The measures `missed` and `lacks` count the subscribers that left while the publication was in transit."""
    counts_relapses: bool = False
    """The measure `healing` counts relapses, and restarts at every move."""
    counts_queued_messages: bool = False
    """The measure `sends` counts the messages that nodes handed to their radios, and not the frames on the air."""
    accepts_unused_links: bool = False
    """The judges do not count a good link that is still unused as an error."""
    yields_to_parameters: tuple[str, ...] = ()
    """The measures whose names mean the protocol's parameter if it has one of the same name."""

    def new_run(self, scenario: Scenario, saved: bytes | None = None) -> Run:
        """Create or resume a run with the judges that these rules need."""
        run = Run(scenario, saved=saved)
        if self.accepts_unused_links:
            run.simulation.expect_links(None)
        return run
