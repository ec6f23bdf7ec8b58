"""Defines the facts that the web UI asks about a radio model and its MAC. `tools/gen_wire.py` passes them on.

They do not depend on other settings, so the web UI has them for every document, without a request to the server.
"""

from collections.abc import Sequence
from typing import NamedTuple


class Phrase(NamedTuple):
    """The words for a radio whose `setting` has this `value`. If `value` is None, any value that is set matches."""

    setting: str
    value: str | None
    text: str


class RadioFacts(NamedTuple):
    """The facts about one radio model with one of its MACs."""

    kind: str
    label: str
    """Names the model in the title of a compared run."""
    family: str
    """The heading under which the set-up panel lists the presets."""
    phrase: str
    """Ends the sentence "PSVR on a grid with …", unless one of the `phrases` matches."""
    phrases: Sequence[Phrase]
    shares_medium: bool
    is_lossless: bool
    """Whether only the setting `loss` makes the radio lose frames."""
    has_weak_links: bool
    """Whether automatic link selection has thresholds for the radio."""
    shadowing_db: float = 0.0
    """The default of this setting."""
    uses_heights: bool = False
    mac: str = ""
    """The value of the setting `mac`, or "" if the model has no such setting."""
    is_default_mac: bool = True
    mac_label: str = ""
    carrier_sense: bool = True
    """The value of this setting if a document leaves it out, as it does if the MAC fixes the setting."""
    sleeps: bool = False
    has_long_periods: bool = False
