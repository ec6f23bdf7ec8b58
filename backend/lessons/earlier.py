"""Opens the lessons and exercises of earlier Ringcast versions. No other module knows how these versions differ.

An earlier format cannot be converted into the present format, because the same lines mean other things in it, and
because students' results are stored under a hash of those lines. So the `Format:` line selects a `FormatRules`, and the
other modules follow its named rules. Three measures have changed without a new format. Their earlier definitions apply
only to a lesson that fails with the present definitions.
"""

import json
import re
from collections.abc import Mapping
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any, Protocol

from backend import examples
from backend.lessons.format_rules import FormatRules
from engine.core.errors import ScenarioError
from engine.plugins.earlier.names import present_name
from engine.registry import protocol
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.earlier.rules_3_0.record import record_of
from engine.scenario.earlier.rules_3_0.times import ends_warmup
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import Scenario, in_full, load_scenario

_VERSION_3_0 = "3.0.0"
_FORMAT_9 = FormatRules(
    "format 9", marks_options=False
)  # an exercise has no questions, but may have checklists
_FORMAT_8 = FormatRules("format 8")
_FORMAT_7 = FormatRules("format 7", is_commonmark=False, marks_options=False, defaults_of=_VERSION_3_0)
_FORMAT_6 = replace(_FORMAT_7, name="format 6")
# These measures are newer than format 5, so in an existing lesson their names may mean a plug-in's parameters.
_FORMAT_5 = replace(
    _FORMAT_6,
    name="format 5",
    defaults_of="2.7.0",
    is_precise=False,
    yields_to_parameters=("mean_radio_on", "most_radio_on", "battery_days", "first_empty"),
)
_FORMAT_4 = replace(
    _FORMAT_5, name="format 4", has_screen_lines=False, selects_links=False, hides_closing_text=False
)
_FORMAT_3 = replace(_FORMAT_4, name="format 3", has_limits=False, checks_long_routes=False)
_FORMAT_2 = replace(_FORMAT_3, name="format 2")
_FORMAT_1 = replace(
    _FORMAT_2,
    name="format 1",
    has_goals=False,
    waits_for_publications=False,
    rounds_seconds=False,
    counts_leavers=True,
)

LESSON_FORMATS = {"1": _FORMAT_1, "2": _FORMAT_2, "5": _FORMAT_5, "6": _FORMAT_6, "8": _FORMAT_8}
"""The rules of a lesson, by the value of its `Format:` line."""
EXERCISE_FORMATS = {"3": _FORMAT_3, "4": _FORMAT_4, "7": _FORMAT_7, "9": _FORMAT_9}
"""The rules of an exercise, by the value of its `Format:` line."""
WITHOUT_FORMAT_LINE = replace(_FORMAT_1, name="a file without `Format:`")

_SAME_CHALLENGE = {
    "8034fad4_304117f8": "8034fad4",
    "e1da36ad_f7f73bbf": "df999b3b",
    "a2297664": "6c921ce5",
    "8e8cabc5_59246687": "970f6a12",
    "0b9e952e": "ae8e859b",
    "c3e222f6": "16dcb2fe",
    "27ea5084": "c9ee7875",
    "03b29b29": "7dda7a70",
    "04d65a5e": "3c626ad0",
}
"""The earlier hashes of lessons 1, 2, 3, 8, 9, 11, 12, 14 and 15. Their challenges are the same, so results count."""


def results_key(digest: str) -> str:
    """Return the key under which students' results are stored for the challenge with this hash."""
    return _SAME_CHALLENGE.get(digest, digest)


def as_markdown(text: str) -> tuple[str, tuple[str, ...]]:
    """Return the text of an earlier format as Markdown, and the rules of markdown-it-py that did not apply to it.

    These formats accepted the bullets and dashes of word processors. Indentation made no code block, and `---` directly
    below a text made no heading. They had no quotes, and no emphasis except the `**bold**` that the web UI reads.
    """
    text = re.sub(r"(?m)^[–—][-–—]*[ \t]*$", "---", text)
    text = re.sub(r"(?m)^[•–](?=[^\S\n])", "-", text)
    return re.sub(r"(?m)^(#+|[-*+])\xa0", r"\1 ", text), ("code", "lheading", "blockquote", "emphasis")


def example(rules: FormatRules, name: str) -> dict[str, Any]:
    """Return the scenario that `"example": name` means under these rules. Raises Refusal for an unknown name."""
    earlier = _earlier_examples() if rules.defaults_of else {}
    return earlier.get(name) or examples.scenario(name)


@cache
def _earlier_examples() -> dict[str, dict[str, Any]]:
    """Return the examples of 2.7.0 and 3.0.0. The gallery may change, but a lesson's texts describe a particular run."""
    found: dict[str, dict[str, Any]] = json.loads(
        Path(__file__).with_name("earlier_examples.json").read_bytes()
    )
    return found


def with_defaults(rules: FormatRules, document: dict[str, Any]) -> dict[str, Any]:
    """Return a scenario of the file with the defaults that its format had. Raises ScenarioError."""
    if not rules.defaults_of:
        return document
    record = record_of(document, protocol) if rules.defaults_of == _VERSION_3_0 else None
    return as_simulated_by(rules.defaults_of, document, record)


def execute(rules: FormatRules, document: Mapping[str, Any], run: Run, command: dict[str, Any]) -> None:
    """Execute a step's command. `document` is the run's scenario as the file has it. Raises ScenarioError.

    In version 3.0.0, most commands removed an automatic warm-up that had not ended yet.
    """
    run.command(command)
    is_automatic = rules.defaults_of == _VERSION_3_0 and document.get("warmup_s") is None
    if is_automatic and run.now < run.scenario.warmup_s and ends_warmup(run.scenario.events[-1]):
        run.scenario = run.scenario.model_copy(update={"warmup_s": 0.0})


def as_hashed(rules: FormatRules, document: Mapping[str, Any], scenario: Scenario) -> dict[str, Any]:
    """Return an exercise's scenario in the form from which every version has computed the key of students' results.

    `document` is the scenario as the file has it. The form has all defaults, except those of the newer fields.
    """
    form = in_full(settled(scenario)[0])
    if rules.defaults_of == _VERSION_3_0:
        # That version left out the automatic parameters, which `with_defaults` has written.
        own = in_full(load_scenario(dict(document)))
        form |= {name: own[name] for name in ("protocol", "protocol_defaults", "compare")}
    if document.get("link_selection") != "off":
        del form["link_selection"]
    for name in ("protocol_defaults", "warmup_s", "trace_delay_s"):
        if not document.get(name):
            del form[name]
    if "workload" in form and document["workload"].get("end_s") is None:
        form["workload"].pop("end_s", None)
    return form


def present_places(name: str, params: Mapping[str, Any]) -> list[tuple[str, str]]:
    """Return each module and function that a line `Code: MODULE.FUNCTION` may mean today, among protocols and layers.

    Where a function no longer exists, the line means the function that does its work. For `psvr.route`, that depends on
    the routing rule which the protocol's `params` select.
    """
    successors = {
        "neighbourhood.narrow": "neighbourhood.hello",
        "psvr.route": "psvr.handle_pub_as_printed"
        if params.get("rule") == "as-printed"
        else "psvr.handle_pub",
    }
    module, _, function = successors.get(name, name).partition(".")
    return [present_name(f"engine.{package}.{module}", function) for package in ("protocols", "layers")]


class Playable(Protocol):
    """What `play_with_retries` needs of a lesson's player."""

    runs: list[Run]
    """The runs of the latest call of `play`, even if it has failed."""

    def play(self, rules: FormatRules) -> None:
        """Simulate the lesson from its beginning under these rules. Raises ScenarioError."""


def play_with_retries(player: Playable, rules: FormatRules) -> str | None:
    """Simulate a lesson, if necessary again with earlier measures. Return a warning if it has needed them.

    Raises ScenarioError.
    """
    try:
        return _play_with_either_links(player, rules)
    except ScenarioError as error:
        if all(run.scenario.radio.kind == "ideal" for run in player.runs):
            raise
        try:
            further = _play_with_either_links(player, replace(rules, counts_queued_messages=True))
        except ScenarioError:
            raise error from None
        warning = (
            "The lesson's measure `sends` counts the messages that nodes hand to their radios, as in Ringcast 2.7.0, "
            f"and so can differ from the transmissions in the web UI. Otherwise the lesson fails: {error}"
        )
        return f"{warning} {further}" if further else warning


def _play_with_either_links(player: Playable, rules: FormatRules) -> str | None:
    """Simulate a lesson. If it fails, try the rule of Ringcast 2.5.0, for which an unused good link was no error."""
    try:
        return _play_with_either_healing(player, rules)
    except ScenarioError as error:
        if not any(run.simulation.by_use for run in player.runs):
            raise
        player.play(replace(rules, accepts_unused_links=True, counts_relapses=True))
        return (
            "The lesson's measures ignore good links that are still unused, although the map shows "
            f"their nodes as wrong. If such links count, the lesson fails: {error}"
        )


def _play_with_either_healing(player: Playable, rules: FormatRules) -> str | None:
    """Simulate a lesson. If it fails, try the measure `healing` of 2.6.0, which counted relapses and every move."""
    try:
        player.play(rules)
    except ScenarioError as error:
        has_moves = any(command.do == "move-node" for run in player.runs for command in run.disturbances())
        if not (has_moves or any(run.recoveries.relapses.all for run in player.runs)):
            raise
        player.play(replace(rules, counts_relapses=True))
        return (
            "The lesson's measure `healing` counts relapses and restarts at every move, as in "
            f"Ringcast 2.6.0, and so can differ from the story line. Otherwise the lesson fails: {error}"
        )
    return None
