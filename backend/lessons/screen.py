"""Parses the lines `Show:` and `Label:`, which select the parts of the screen and label the map in a lesson's step."""

import re
from collections.abc import Iterable
from typing import get_args

from backend.lessons.answers import ScreenPart
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.run.run import Run
from engine.scenario.scenario import Scenario

PARTS: tuple[ScreenPart, ...] = get_args(ScreenPart)
_USUAL = ("map", "ring", "tree", "positions", "control", "story", "legend", "switch", "time")
_QUOTED = r""""[^"]*"|'[^']*'|“[^”]*”"""
_LABEL = re.compile(rf"""((?:{_QUOTED}|[^="'“])+)=\s*(\S.*)""")
_BETWEEN_ENDS = re.compile(r"\s*[-–—,]\s*|\s+")


def _in_order(names: Iterable[str]) -> list[ScreenPart]:
    """Return these screen parts without duplicates, in the standard order."""
    chosen = set(names)
    return [part for part in PARTS if part in chosen]


def usual_parts(scenarios: Iterable[Scenario]) -> list[ScreenPart]:
    """The parts for a step that declares none: the whole playground."""
    schedules = any(event.do.endswith("-message") for scenario in scenarios for event in scenario.events)
    return _in_order([*_USUAL, "messages"] if schedules else _USUAL)


def declared_parts(text: str) -> list[ScreenPart]:
    """The parts in a line `Show:`. Raises ScenarioError."""
    names = text.lower().replace(",", " ").split()
    for name in names:
        if name not in PARTS:
            raise ScenarioError("Show", name, one_of(name, PARTS, len(PARTS)), "there is no such part")
    pictures = {"map", "ring", "unfolding"}.intersection(names)
    if not pictures:
        raise ScenarioError("Show", text, "also map, ring or unfolding", "no picture is shown")
    if "unfolding" in pictures and len(pictures) > 1:
        problem = "the unfolding takes the place of the map and the ring"
        raise ScenarioError("Show", text, "unfolding without map and ring", problem)
    # The part "layers" implies the part "time".
    return _in_order([*names, "time"] if "layers" in names else names)


def check_ring(parts: list[ScreenPart], run: Run, step: str) -> None:
    """Raises ScenarioError if a part needs a virtual ring, and the run of this step has none."""
    for part in ("unfolding", "positions"):
        if part in parts and "ring" not in run.protocol.overlays:
            problem = f"the protocol {run.protocol.name} in the step “{step}” builds no ring"
            raise ScenarioError("Show", part, f"a line `Show:` without {part} in that step", problem)


def label_of(line: str, run: Run) -> tuple[list[str], str]:
    """The ids of the node or link in a line `Label:`, and the label's text. Raises ScenarioError."""
    found = _LABEL.fullmatch(line)
    if found is None:
        allowed = (
            '`a = text` or `a–b = text`; an id with = or a quotation mark in quotes, as in `"a=1" = text`'
        )
        raise ScenarioError("Label", line, allowed, "not a label")
    return _ids(found[1].strip(), run), found[2]


def _unquoted(name: str) -> str:
    return name[1:-1] if re.fullmatch(_QUOTED, name) else name


def _ids(target: str, run: Run) -> list[str]:
    """Return the id of the node, or the ids of the link's ends, that `target` names. An id may contain a dash or a
    space, so the network decides where to split. Raises ScenarioError.
    """
    network = run.network
    if (node := _unquoted(target)) in network:
        return [node]
    # Try each separator as the boundary between two ids, unless the whole target is quoted.
    separators = _BETWEEN_ENDS.finditer(target) if node == target else ()
    pairs = [
        [_unquoted(target[: separator.start()]), _unquoted(target[separator.end() :])]
        for separator in separators
    ]
    node_pairs = [pair for pair in pairs if all(end in network for end in pair)]
    if not node_pairs:
        # If one end of a split is a node, the other end is probably the misspelt id.
        likely_ids = (end for pair in pairs if any(end in network for end in pair) for end in pair)
        unknown = next((end for end in likely_ids if end not in network), node)
        raise ScenarioError("Label", unknown, one_of(unknown, network.ids), "there is no such node")
    if len(node_pairs) > 1:
        allowed = " or ".join(f'"{a}"–"{b}"' for a, b in node_pairs[:2])
        raise ScenarioError("Label", target, allowed, "this can mean more than one link")
    a, b = map(network.index, node_pairs[0])
    if network.link(a, b) is None and not run.schedule.registry.is_left_out(*node_pairs[0]):
        links = [f"{network.ids[a]}–{network.ids[peer]}" for peer in network.peers()[a]]
        raise ScenarioError("Label", target, one_of(target, links), "there is no such link")
    return node_pairs[0]
