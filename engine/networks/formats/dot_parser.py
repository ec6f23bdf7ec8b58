"""Parses the DOT language of Graphviz into nodes and edges.

This is our own code, because pydot builds on a backtracking parser and PyGraphviz on a C library. This parser reads each
token once, and also runs in a browser.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DEPTH, MAX_LINKS, MAX_NODES

# Atomic groups, since Python before 3.11.5 matches a possessive group wrongly.
BLANKS = r"(?>(?:\s++|//[^\n]*+|\#[^\n]*+|/\*(?s:.*?)\*/)*)"
QUOTED = r'"(?>(?:[^"\\]++|\\(?s:.))*)"'
WORD = r"(?:(?<![\w.])-)?(?>(?:[\w.]|[^\x00-\x7f\s]|(?<=\d[eE])[+-](?=\d))+)"
_TOKEN = re.compile(
    rf"{BLANKS}(?:(?P<mark>--|->|[{{}}\[\];,=:+])|(?P<quoted>{QUOTED})|(?P<word>{WORD})|(?P<other>.)|(?P<end>\Z))"
)
_ANGLE = re.compile(r"[<>]")
_KEYWORDS = ("strict", "graph", "digraph", "subgraph", "node", "edge")
_MOST_EDGES = 2 * MAX_LINKS
"""Each link may stand in both directions. `{a b} -- {c d}` multiplies, so the size of the file is no limit."""


class _Token(NamedTuple):
    kind: str
    """`id`, `end`, a keyword or a mark."""
    text: str
    line: int


@dataclass
class DotGraph:
    """The first graph of a file. `nodes`: (line, attributes) by id; `edges`: (line, tail, head).

    `node_defaults` and `edge_attributes` collect what any statement sets; the last value stays.
    """

    is_directed: bool = False
    nodes: dict[str, tuple[int, dict[str, str]]] = field(default_factory=dict)
    edges: list[tuple[int, str, str]] = field(default_factory=list)
    node_defaults: dict[str, str] = field(default_factory=dict)
    edge_attributes: dict[str, str] = field(default_factory=dict)
    has_more_graphs: bool = False


def parse_dot(text: str, what: str) -> DotGraph:
    """Return the first graph in the text. `what` is the file's name. Raises ScenarioError with the line."""
    return _Parser(text, what).parse()


def _tokens(text: str, what: str) -> Iterator[_Token]:
    """Yield the tokens of a DOT text, and then `end` tokens without end. `what` is the file's name for errors.

    Quoted strings, HTML labels and words other than keywords all have the kind `id`.
    """
    offset, counted_until, line = 0, 0, 1
    while match := _TOKEN.match(text, offset):
        kind = match.lastgroup or ""
        start, offset, token = match.start(kind), match.end(), match[kind]
        # Only the line breaks since the previous token are counted, so that the text is scanned once.
        line, counted_until = line + text.count("\n", counted_until, start), start
        if kind == "quoted":
            # Inside quotes, a backslash continues the line or escapes a quote.
            yield _Token("id", token[1:-1].replace("\\\n", "").replace('\\"', '"'), line)
        elif kind == "word":
            yield _Token(token.lower() if token.lower() in _KEYWORDS else "id", token, line)
        elif token == "<" and (offset := _end_of_html(text, start)):
            # An HTML label keeps only its text, without the tags.
            yield _Token("id", " ".join(re.sub(r"<[^<>]*>", " ", text[start + 1 : offset - 1]).split()), line)
        elif kind == "other":
            allowed = "names with other characters than letters, digits and _ in double quotes"
            raise ScenarioError(f"{what}, line {line}", text[start : start + 30], allowed, "not DOT")
        else:
            # The kind of a punctuation mark is the mark itself. At the end of the text, the match is empty.
            yield _Token(token or "end", token or "the end of the file", line)


def _end_of_html(text: str, start: int) -> int:
    """Return the offset after the `>` that closes the `<` at `start`, or 0 if there is none."""
    depth = 0
    for angle in _ANGLE.finditer(text, start):
        depth += 1 if angle[0] == "<" else -1
        if not depth:
            return angle.end()
    return 0


class _Parser:
    """A recursive descent parser. Each method reads the part of the grammar that it is named after."""

    def __init__(self, text: str, what: str) -> None:
        self.what = what
        self.tokens = _tokens(text, what)
        self.next = next(self.tokens)
        self.graph = DotGraph()
        self.subgraphs: dict[str, dict[str, None]] = {}  # the nodes of each, by its name
        self.open: list[dict[str, None]] = []

    def parse(self) -> DotGraph:
        """Parse `[strict] graph|digraph [name] { … }`, and return the graph. Raises ScenarioError."""
        self._take("strict")
        self.graph.is_directed = self._take("digraph")
        if not self.graph.is_directed:
            self._expect("graph")
        self._take("id")
        self._block({})
        self._take(";")
        self.graph.has_more_graphs = self.next.kind in ("strict", "graph", "digraph")
        if not self.graph.has_more_graphs and self.next.kind != "end":
            raise self._error("nothing after the last }")
        return self.graph

    def _block(self, members: dict[str, None]) -> dict[str, None]:
        """Parse `{ statements }`, add the nodes that it mentions to the ordered set `members`, and return that set."""
        if len(self.open) >= MAX_DEPTH:
            raise self._error(f"at most {MAX_DEPTH} levels of nesting", "nested too deeply")
        self._expect("{")
        self.open.append(members)
        while not self._take("}"):
            if not self._take(";"):
                self._statement()
        return self.open.pop()

    def _statement(self) -> None:
        """Parse one DOT statement: default attributes, `name = value`, a chain of edges, or nodes with attributes."""
        defaults = {"node": self.graph.node_defaults, "edge": self.graph.edge_attributes, "graph": {}}
        if (kind := self.next.kind) in defaults:
            self._take(kind)
            defaults[kind].update(self._attributes())
            return
        first_id = self._id() if kind == "id" else None
        # `name = value` sets an attribute of the graph, which is not needed.
        if first_id is not None and self._take("="):
            self._id()
            return
        nodes = self._operand(first_id)
        if self.next.kind in ("--", "->"):
            self._edges(nodes)
            self.graph.edge_attributes.update(self._attributes())
        elif (attributes := self._attributes()) and first_id is not None:
            # Every listed node gets every attribute, so a short statement could otherwise take very long.
            if len(nodes) * len(attributes) > _MOST_EDGES:
                raise self._error("fewer nodes or attributes in one statement", "too many attributes")
            for node in nodes:
                self.graph.nodes[node][1].update(attributes)

    def _edges(self, tails: dict[str, None]) -> None:
        """Parse a chain such as `-- b -- {c d}` after the nodes `tails`, and link all nodes of adjacent operands."""
        while self._take("--") or self._take("->"):
            line = self.next.line
            heads = self._operand(self._id() if self.next.kind == "id" else None)
            if len(self.graph.edges) + len(tails) * len(heads) > _MOST_EDGES:
                raise self._error(f"at most {MAX_LINKS:,} links", "too many links")
            if heads:
                self.graph.edges += [(line, tail, head) for tail in tails for head in heads]
            tails = heads

    def _operand(self, first: str | None) -> dict[str, None]:
        """Parse one side of an edge, and return its nodes as an ordered set.

        It is a list such as `a, b` whose `first` id has already been read or, if `first` is None, a subgraph.
        """
        if first is not None:
            nodes = {self._node(first): None}
            while self._take(","):
                nodes[self._node(self._id())] = None
            return nodes
        if self._take("subgraph") and self.next.kind == "id":
            members = self.subgraphs.setdefault(self._id(), {})
            # A subgraph's name without a body refers to the nodes that it already has.
            return self._block(members) if self.next.kind == "{" else members
        if self.next.kind != "{":
            raise self._error("a node, a link or }")
        return self._block({})

    def _node(self, name: str) -> str:
        """Register a node in the graph and in all open subgraphs, skip its port, and return its name."""
        if name not in self.graph.nodes and len(self.graph.nodes) >= MAX_NODES:
            raise self._error(f"at most {MAX_NODES:,} nodes", "too many nodes")
        self.graph.nodes.setdefault(name, (self.next.line, {}))
        for members in self.open:
            members[name] = None
        while self._take(":"):  # a port says where on the node's shape a line ends
            self._id()
        return name

    def _attributes(self) -> dict[str, str]:
        """Parse any lists such as `[label=a, pos="1,2"]`, and return the values by attribute name."""
        attributes: dict[str, str] = {}
        while self._take("["):
            while not self._take("]"):
                if not self._take(",") and not self._take(";"):
                    key = self._id()
                    attributes[key] = self._id() if self._take("=") else "true"
        return attributes

    def _id(self) -> str:
        """Parse a name or a value, and return its text. DOT joins strings with `+`."""
        parts = [self._expect("id")]
        while self._take("+"):
            parts.append(self._expect("id"))
        return "".join(parts)

    def _take(self, kind: str) -> bool:
        """Consume the next token if it is of this kind, and return whether it was."""
        if self.next.kind != kind:
            return False
        self.next = next(self.tokens)
        return True

    def _expect(self, kind: str) -> str:
        """Consume the next token and return its text. Raises ScenarioError if it is of another kind."""
        text = self.next.text
        if not self._take(kind):
            raise self._error("a name" if kind == "id" else kind)
        return text

    def _error(self, allowed: str, problem: str = "not DOT") -> ScenarioError:
        return ScenarioError(f"{self.what}, line {self.next.line}", self.next.text[:40], allowed, problem)
