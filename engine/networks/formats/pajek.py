"""Reads Pajek files (`.net`, `.paj`): `*Vertices`, then `*Edges`, `*Arcs`, `*Edgeslist`, `*Arcslist` or `*Matrix`.

A vertex has a number, which is its id, and perhaps a label, x and y; it need not be listed. All relations of a network
become links. Only the first network of a project is read.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_NODES
from engine.networks.formats.attributes import Unused, number_in, point_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.edge_ratios import ratio_keys
from engine.networks.formats.format import Content, Format
from engine.networks.formats.pajek_sections import LISTS, PAIRS, Section, first_network, starts_with_heading

_EXTENSIONS = (".net", ".paj", ".pajek")
_SHAPES = ("ellipse", "box", "diamond", "triangle", "cross", "empty", "house", "man", "woman")

_VERTICES = re.compile(r'^[ \t"]*+\*[ \t]*+vertices(?:[ \t,;:]*+\d|[ \t\r]*+$)', re.IGNORECASE | re.MULTILINE)
_VERTEX = re.compile(r"""([^\s,;]++)[\s,;]*+(?:(["'])(.*?)\2(?![^\s,;])|(\S++))?(.*)""")
_FIELD = re.compile(r'"[^"]*+"|[^\s,;"]++')
_POS = re.compile(r'\spos\s++("[^"]*+"|\S++)')


class _Links(NamedTuple):
    """The links from the first of the `ends` to all others, with their location in the file and their delivery ratios."""

    where: str
    ends: list[str]
    is_directed: bool
    ratios: dict[str, str]


def _recognises(content: Content) -> bool:
    if content.is_xml or not _VERTICES.search(content.text):
        return False
    return content.extension in _EXTENSIONS or starts_with_heading(content)


def _read(content: Content) -> NetworkFile:
    """Return the first network of a Pajek file: its listed vertices, its links, and any vertices that are only counted."""
    unused, draft = Unused(), Draft()
    vertices, *link_sections = first_network(content, unused)
    # A two-mode (bipartite) network also declares how many of its vertices belong to the first mode.
    declared_count, first_mode_count = _counts(vertices)
    _add_vertices(draft, vertices, unused)
    numbers = _numbers(draft, declared_count)
    for section in link_sections:
        if section.name == "matrix":
            pairs = _matrix(section, numbers, first_mode_count, unused)
        else:
            pairs = _pairs(section, unused)
        for where, ends, is_directed, ratios in pairs:
            source, *targets = (_end(draft, end, declared_count, where) for end in ends)
            for target in targets:
                draft.edge(source, target, ratios, where, is_directed)
    # Vertices that are declared, but neither listed nor linked, become isolated nodes.
    for number in _numbers(draft, declared_count):
        if number not in draft.nodes:
            draft.node(number, vertices.where)
    if declared_count and len(draft.nodes) > declared_count:
        draft.notes.append(
            f"*Vertices declares {declared_count:,} nodes, but the file names {len(draft.nodes):,}"
        )
    if first_mode_count:
        draft.notes.append("a two-mode network: the vertices of both modes became nodes")
    # A heading such as `*Arcs :2 "likes"` numbers one of several relations.
    relations = {section.rest.split()[0] for section in link_sections if section.rest.startswith(":")}
    if len(relations) > 1:
        draft.notes.append(f"relations joined into one network: {len(relations):,}")
    draft.notes += unused.notes()
    # Pajek's coordinates are those of a picture, not metres.
    draft.is_drawing = True
    return draft.finish("pajek", content.name)


def _counts(vertices: Section) -> tuple[int, int]:
    """Return the number of vertices, and the number in the first of two modes. A missing number is 0."""
    match = re.match(r"[\s,;:]*(?:(\d{1,18})(?:[\s,;]+(\d{1,18}))?\b|$)", vertices.rest, re.ASCII)
    if match is None:
        raise ScenarioError(vertices.where, vertices.rest[:40], "the number of vertices", "not a number")
    count, first_mode = int(match[1] or 0), int(match[2] or 0)
    if count > MAX_NODES:
        raise ScenarioError(vertices.where, f"{count:,}", f"at most {MAX_NODES:,} nodes", "too many nodes")
    return count, first_mode if first_mode < count else 0


def _add_vertices(draft: Draft, vertices: Section, unused: Unused) -> None:
    """Add the lines of the `*Vertices` section to the draft as nodes. Links may then also name a node by its label."""
    parsed_lines = [(where, *_vertex(text, unused)) for where, text in vertices.lines]
    # Programs write the same coordinates for all vertices where there are none.
    positions = [tuple(position) for *_, position in parsed_lines if position]
    has_real_positions = len(positions) == 1 or len(set(positions)) > 1
    for where, number, label, position in parsed_lines:
        if not _plain(number).isdecimal():
            raise ScenarioError(where, number[:40], "a number, then perhaps a label, x and y", "not a vertex")
        node = draft.node(_plain(number), where, label, position if has_real_positions else ())
        draft.addresses.setdefault(label, node)


def _vertex(text: str, unused: Unused) -> tuple[str, str, list[float]]:
    """Parse a Pajek vertex line such as `3 "barn" 0.1 0.5 box`, and return its number, its label and its position.

    The position is empty if the line has none. Any further attributes are recorded in `unused`.
    """
    match = _VERTEX.match(text)
    assert match is not None  # no line begins with a space or a separator
    number, quote, quoted, word, rest = match.groups("")
    words = _before_comment(rest.split())
    label = quoted if quote else word
    if not quote and all(part.isalpha() and part.istitle() for part in words):
        return number, " ".join([label, *words]), []  # spaces in a label without quotes
    numbers = [number_in(part.strip(",;").replace(",", ".")) for part in words[:3]]
    position = point_in(numbers[:2])
    # These are the words after the two or three coordinates. A z coordinate is skipped.
    extra_words = words[(3 if len(point_in(numbers)) == 3 else 2) if position else 0 :]
    if pos := _POS.search(rest):  # NetworkX adds attributes as pairs of words
        position = point_in(pos[1].strip('"')) or position
    if any(part not in _SHAPES for part in extra_words) and not pos:
        unused.of_nodes["colours, sizes, times or the like"] = None
    return number, label, position


def _before_comment(words: list[str]) -> list[str]:
    return words[: next((k for k, word in enumerate(words) if word.startswith(("%", "#"))), None)]


def _plain(number: str) -> str:
    """Return the number of a vertex in its plain spelling: `007` and `7.0` are the vertex 7."""
    found = re.fullmatch(r"(\d++)(?:\.0*+)?", number)
    return found[1].lstrip("0") or "0" if found else number.strip('"')


def _numbers(draft: Draft, count: int) -> list[str]:
    """Return the known vertex numbers and enough unused numbers to reach `count`, sorted. Some programs count from 0."""
    free = (str(k) for k in range(1, count + 1) if str(k) not in draft.nodes)
    # Zipping with the range takes only as many unused numbers as there are vertices missing.
    missing = [number for number, _ in zip(free, range(count - len(draft.nodes)), strict=False)]
    return sorted([*draft.nodes, *missing], key=lambda number: (len(number), number))


def _end(draft: Draft, word: str, count: int, where: str) -> str:
    """Return the id of the vertex that a number or a label names. Raises ScenarioError."""
    number = _plain(word)
    if number in draft.nodes:
        return number
    # A vertex within the declared count need not be listed.
    if number.isdecimal() and len(number) < 10 and int(number) <= count:
        return draft.node(number, where)
    if not number.isdecimal() and number not in draft.addresses:
        raise ScenarioError(where, word[:40], "the number of a vertex", "not a vertex")
    # What remains is a known label, or a number beyond the count, which is added with a note.
    return draft.end(number, where)


def _pairs(section: Section, unused: Unused) -> Iterator[_Links]:
    """Yield the links in each line of a section of arcs or edges."""
    is_directed = section.name.startswith("arcs")
    for where, text in section.lines:
        words = _before_comment(_FIELD.findall(text))
        # A prefix such as `2:` names the relation to which the line belongs.
        if words and words[0].endswith(":"):
            unused.of_links["relation"] = None
            del words[0]
        if len(words) < (2 if section.name in PAIRS else 1):
            raise ScenarioError(where, text[:40], "the numbers of two vertices", "not a link")
        if section.name in LISTS:
            # A minus stands for a negative weight.
            yield _Links(where, [word.removeprefix("-") for word in words], is_directed, {})
            continue
        # In `*Edges` and `*Arcs`, a weight and other attributes may follow the two vertices, as names and values.
        has_weight = len(words) > 2 and number_in(words[2]) is not None
        unused.link({"weight": words[2]} if has_weight else {})
        rest = [word.strip('"') for word in words[2 + has_weight :]]
        attributes = dict(zip(rest[::2], rest[1::2], strict=False))
        ratios = {key: attributes[key] for key in ratio_keys(attributes)}
        if len(rest) > 2 * len(ratios):
            unused.of_links["colours, labels, times or the like"] = None
        yield _Links(where, words[:2], is_directed, ratios)


def _matrix(section: Section, numbers: list[str], first_mode: int, unused: Unused) -> Iterator[_Links]:
    """Yield each link in a Pajek `*Matrix` section, that is, each entry other than 0.

    `numbers` are the ids of all vertices. In a two-mode (bipartite) network, the rows may be only the first `first_mode`
    vertices, and the columns the others. A row may continue in the next line. Raises ScenarioError.
    """
    cells = [(where, word) for where, text in section.lines for word in _before_comment(_FIELD.findall(text))]
    is_square = not first_mode or len(cells) == len(numbers) ** 2
    rows, columns = (numbers, numbers) if is_square else (numbers[:first_mode], numbers[first_mode:])
    if len(cells) != len(rows) * len(columns):
        allowed = f"{len(rows):,} rows of {len(columns):,} numbers"
        raise ScenarioError(section.where, f"{len(cells):,} numbers", allowed, "a matrix of the wrong size")
    for k, (where, word) in enumerate(cells):
        if (weight := number_in(word)) is None:
            raise ScenarioError(where, word[:40], "a number; 0 where there is no link", "not a number")
        row, column = divmod(k, len(columns))
        if not weight:
            continue
        unused.link({"weight": weight})
        # If the mirrored entry is set too, the link is yielded only once, from the upper triangle.
        is_mutual = is_square and bool(number_in(cells[column * len(columns) + row][1]))
        if not is_mutual or row <= column:
            yield _Links(where, [rows[row], columns[column]], is_square and not is_mutual, {})


PAJEK = Format("pajek", "Pajek", _recognises, _read, extensions=_EXTENSIONS)
