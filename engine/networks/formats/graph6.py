"""Reads graph6 and sparse6, which encode a graph in one line. Only the first graph of a file is read.

NetworkX decodes the line, so the standalone HTML file cannot read these formats.
"""

import re
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_LINKS, MAX_NODES
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format

_EXTENSIONS = (".g6", ".s6", ".graph6", ".sparse6")
_HEADERS = (">>graph6<<", ">>sparse6<<")
_LINE = re.compile(
    r"(?:>>(?:graph|sparse)6<<)?(?P<sparse>:?)(?P<count>~~[?-~]{6}|~[?-~]{3}|[?-}])(?P<bits>[?-~]*+)"
)
_ZERO = ord("?")
"""A character holds six bits, counted from this one."""


def _recognises(content: Content) -> bool:
    """Return whether the file has the header or the extension, or is one long, valid line that is not a word."""
    text = content.text.strip()
    if text.startswith(_HEADERS):
        return True
    line = _LINE.match(text)
    # The encoded graph must be followed by white space or by the end of the file.
    if line is None or text[line.end() : line.end() + 1].strip():
        return False
    if content.extension in _EXTENSIONS:
        return True
    # Any word of letters is also valid in this alphabet, so one of its punctuation marks is required.
    is_no_word = len(text) > 8 and re.search(r"[?@~^`]", text) is not None
    return line.end() == len(text) and is_no_word and _has_its_length(line)


def _count(line: re.Match[str]) -> int:
    """Return the number of nodes that the line declares."""
    # The count is one base-64 digit, or `~` and three digits, or `~~` and six digits. The tildes are skipped.
    digits = line["count"][{1: 0, 4: 1, 8: 2}[len(line["count"])] :]
    return sum((ord(digit) - _ZERO) << 6 * k for k, digit in enumerate(reversed(digits)))


def _has_its_length(line: re.Match[str]) -> bool:
    """Return whether a graph6 line has one bit for each pair of nodes. A sparse6 line may have any length."""
    count = _count(line)
    # Each character holds six bits, and the last character is padded.
    return bool(line["sparse"]) or len(line["bits"]) == (count * (count - 1) // 2 + 5) // 6


def _check_size(line: re.Match[str], where: str) -> None:
    """Raise ScenarioError for too many nodes or links, because eight characters can declare billions of nodes."""
    count, bits = _count(line), line["bits"]
    if count > MAX_NODES:
        raise ScenarioError(where, f"{count:,}", f"at most {MAX_NODES:,} nodes", "too many nodes")
    if line["sparse"]:  # an entry is a link, or a step to another node
        # An entry has one flag bit and a node number. Subtracting the possible steps and padding gives a lower bound.
        links = 6 * len(bits) // (1 + max(1, (count - 1).bit_length())) - count - 3
    else:
        # In graph6, each set bit is a link.
        links = sum(bits.count(chr(_ZERO + value)) * value.bit_count() for value in range(64))
    if links > MAX_LINKS:
        raise ScenarioError(where, f"{links:,}", f"at most {MAX_LINKS:,} links", "too many links")


def _read(content: Content) -> NetworkFile:
    """Return the first graph of a graph6 or sparse6 file. Its size is checked before NetworkX decodes it."""
    first, *others = content.text.split() or [""]
    where = f"{content.name}, line 1"
    line = _LINE.fullmatch(first)
    if line is None or not _has_its_length(line):
        raise ScenarioError(where, first[:40], "a whole graph in one line", "not graph6 or sparse6")
    _check_size(line, where)
    try:
        import networkx as nx
    except ImportError:
        allowed = "the file as GraphML or an edge list; or the installed Ringcast, which reads it"
        problem = "this is graph6 or sparse6, which the standalone HTML file does not read"
        raise ScenarioError(content.name, "graph6", allowed, problem) from None
    # The optional header, such as `>>graph6<<`, is skipped.
    data: Any = first[
        line.start("sparse") :
    ].encode()  # the stubs of NetworkX ask for str, its code for bytes
    graph = nx.from_sparse6_bytes(data) if line["sparse"] else nx.from_graph6_bytes(data)
    draft = Draft()
    for node in graph:
        draft.node(node, where)
    for a, b in graph.edges():
        draft.link(str(a), str(b), where)
    if others:
        draft.notes.append(f"lines after the first graph left out: {len(others):,}")
    return draft.finish("graph6", content.name)


GRAPH6 = Format("graph6", "graph6 and sparse6", _recognises, _read, extensions=_EXTENSIONS)
