"""Divides a Pajek file into its sections: headings that begin with `*`, and the lines below them."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from engine.core.errors import ScenarioError
from engine.networks.formats.attributes import Unused
from engine.networks.formats.format import Content

PAIRS, LISTS = ("edges", "arcs"), ("edgeslist", "arcslist")
_LINKS = (*PAIRS, *LISTS, "matrix")
_OTHER_DATA = ("partition", "vector", "permutation", "cluster", "hierarchy")
"""Parts of a project. Each has a `*Vertices` of its own."""
_HEADINGS = ("network", "description", "vertices", *_LINKS, *_OTHER_DATA)
_HEADING = re.compile(r'"?\*\s*+([A-Za-z]++)(.*)')


@dataclass
class Section:
    """A heading such as `*Arcs :2 "likes"`, and the lines below it, each with its location in the file."""

    name: str
    rest: str
    where: str
    lines: list[tuple[str, str]] = field(default_factory=list)


def _lines(content: Content) -> Iterator[tuple[str, str]]:
    """Yield the location and the text of each line that is not a comment."""
    for number, line in enumerate(content.text.splitlines(), 1):
        text = " ".join(line.split()).strip(" ,;\x1a")  # DOS ends a file with 0x1a
        if text and not text.startswith(("%", "#", "//", "/*")):
            yield f"{content.name}, line {number}", text


def starts_with_heading(content: Content) -> bool:
    """Whether the first line that is no comment is one of Pajek's headings."""
    _, first = next(_lines(content), ("", ""))
    heading = _HEADING.match(first)
    return heading is not None and heading[1].lower() in _HEADINGS


def _sections(content: Content) -> list[Section]:
    """Return all sections. The first has no name, and holds the lines above all headings. Raises ScenarioError."""
    sections = [Section("", "", content.name)]
    for where, text in _lines(content):
        heading = _HEADING.match(text)
        if heading is not None and heading[1].lower() in _HEADINGS:
            sections.append(Section(heading[1].lower(), heading[2].strip(), where))
        elif text.startswith("*") and sections[-1].name not in ("", "description"):
            allowed = "*Network, *Vertices, *Edges, *Arcs, *Edgeslist, *Arcslist or *Matrix"
            raise ScenarioError(where, text[:40], allowed, "this part of a Pajek file is not read")
        else:
            sections[-1].lines.append((where, text))
    return sections


def first_network(content: Content, unused: Unused) -> list[Section]:
    """Return the `*Vertices` section of the first network, followed by its sections of links. Raises ScenarioError."""
    networks: list[list[Section]] = []
    # A partition, a vector or similar data has a `*Vertices` of its own, which begins no network. Such data lasts
    # until the next `*Network`.
    is_other_data = False
    for section in _sections(content):
        if section.name in _OTHER_DATA:
            is_other_data = True
            unused.part(f"*{section.name.capitalize()} {section.rest}".strip())
        elif section.name == "vertices":
            if not is_other_data:
                networks.append([section])
        elif section.name in _LINKS:
            if not networks or is_other_data:
                raise ScenarioError(section.where, f"*{section.name}", "*Vertices first", "out of place")
            networks[-1].append(section)
        else:
            is_other_data &= section.name != "network"
            # Free text is not read. The note names its first line, which is the last part of that line's location.
            if section.lines:
                unused.part(f"the text in {section.lines[0][0].rpartition(', ')[2]}")
    if not networks:
        raise ScenarioError(
            content.name, "no vertices", "a line such as *Vertices 12", "no network in this Pajek file"
        )
    if len(networks) > 1:
        unused.part(f"all but the first of {len(networks):,} networks")
    return networks[0]
