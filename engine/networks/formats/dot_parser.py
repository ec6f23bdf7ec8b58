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
from engine.networks.formats.defaults import edge_values, node_values, with_defaults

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
ARROW_KEYS = ("dir", "arrowtail", "arrowhead")
"""The attributes that say which ends of an edge have arrowheads."""


class _Token(NamedTuple):
    kind: str
    """`id`, `end`, a keyword or a mark."""
    text: str
    line: int


class DotEdge(NamedTuple):
    """An edge, with its signals, its delivery ratios and its ARROW_KEYS, of which `dir` is always present."""

    line: int
    tail: str
    head: str
    values: dict[str, str]


@dataclass
class _Scope:
    """A graph or subgraph: its nodes as an ordered set, and the defaults that apply to new nodes and edges."""

    members: dict[str, None] = field(default_factory=dict)
    node: dict[str, str] = field(default_factory=dict)
    edge: dict[str, str] = field(default_factory=dict)


@dataclass
class DotGraph:
    """The first graph of a file. `nodes`: (line, attributes) by id.

    `node_defaults` and `edge_attributes` collect what any statement sets, for notes; the last value stays.
    """

    nodes: dict[str, tuple[int, dict[str, str]]] = field(default_factory=dict)
    edges: list[DotEdge] = field(default_factory=list)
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


def _of_edge(attributes: dict[str, str]) -> dict[str, str]:
    return edge_values(attributes) | {key: attributes[key] for key in ARROW_KEYS if key in attributes}


def _merged(own: dict[str, str], defaults: dict[str, str]) -> dict[str, str]:
    """Return the values of an edge with their defaults. Without own values, edges share the dictionary `defaults`."""
    return with_defaults(own, defaults) if own else defaults


class _Parser:
    """A recursive descent parser. Each method reads the part of the grammar that it is named after."""

    def __init__(self, text: str, what: str) -> None:
        self.what = what
        self.tokens = _tokens(text, what)
        self.next = next(self.tokens)
        self.graph = DotGraph()
        self.subgraphs: dict[str, _Scope] = {}  # by name, each with only the defaults that it has set itself
        self.open: list[tuple[_Scope, _Scope]] = []  # each open block, and the defaults in effect there
        self.is_strict, self.edge_count = False, 0
        self.strict_edges: dict[tuple[str, str], int] = {}  # the index of each edge, by tail and head

    def parse(self) -> DotGraph:
        """Parse `[strict] graph|digraph [name] { … }`, and return the graph. Raises ScenarioError."""
        self.is_strict = self._take("strict")
        if not self._take("digraph"):
            self._expect("graph")
        self._take("id")
        self._block(_Scope())
        self._take(";")
        self.graph.has_more_graphs = self.next.kind in ("strict", "graph", "digraph")
        if not self.graph.has_more_graphs and self.next.kind != "end":
            raise self._error("nothing after the last }")
        return self.graph

    def _block(self, scope: _Scope) -> dict[str, None]:
        """Parse `{ statements }`, add the nodes that it mentions to the members of `scope`, and return these."""
        if len(self.open) >= MAX_DEPTH:
            raise self._error(f"at most {MAX_DEPTH} levels of nesting", "nested too deeply")
        self._expect("{")
        outer = self.open[-1][1] if self.open else _Scope()
        self.open.append((scope, _Scope({}, outer.node | scope.node, _merged(scope.edge, outer.edge))))
        while not self._take("}"):
            if not self._take(";"):
                self._statement()
        return self.open.pop()[0].members

    def _statement(self) -> None:
        """Parse one DOT statement: default attributes, `name = value`, a chain of edges, or nodes with attributes."""
        if (kind := self.next.kind) in ("node", "edge", "graph"):
            self._take(kind)
            self._set_defaults(kind, self._attributes())
            return
        first_id = self._id() if kind == "id" else None
        # `name = value` sets an attribute of the graph, which is not needed.
        if first_id is not None and self._take("="):
            self._id()
            return
        nodes = self._operand(first_id)
        if self.next.kind in ("--", "->"):
            self._edges(nodes)
        elif (attributes := self._attributes()) and first_id is not None:
            # Every listed node gets every attribute, so a short statement could otherwise take very long.
            if len(nodes) * len(attributes) > _MOST_EDGES:
                raise self._error("fewer nodes or attributes in one statement", "too many attributes")
            for node in nodes:
                self.graph.nodes[node][1].update(attributes)

    def _set_defaults(self, kind: str, attributes: dict[str, str]) -> None:
        """Apply `node [...]` or `edge [...]` to what the innermost block creates from now on."""
        if kind == "node":
            self.graph.node_defaults.update(attributes)
            for scope in self.open[-1]:
                scope.node |= node_values(attributes)
        elif kind == "edge":
            self.graph.edge_attributes.update(attributes)
            for scope in self.open[-1]:
                scope.edge = _merged(_of_edge(attributes), scope.edge)

    def _edges(self, tails: dict[str, None]) -> None:
        """Parse a chain such as `-- b -- {c d} [pdr=0.5]` after the nodes `tails`, and link adjacent operands."""
        chain: list[tuple[int, str, str, str]] = []
        while (mark := self.next.kind) in ("--", "->"):
            self._take(mark)
            line = self.next.line
            heads = self._operand(self._id() if self.next.kind == "id" else None)
            self.edge_count += len(tails) * len(heads)
            if self.edge_count > _MOST_EDGES:
                raise self._error(f"at most {MAX_LINKS:,} links", "too many links")
            if heads:
                chain += [(line, tail, head, mark) for tail in tails for head in heads]
            tails = heads
        attributes = self._attributes()
        self.graph.edge_attributes.update(attributes)
        own = _of_edge(attributes)
        values = _merged(own, self.open[-1][1].edge)
        by_mark = {"--": {"dir": "none"} | values, "->": {"dir": "forward"} | values}
        for line, tail, head, mark in chain:
            self._add_edge(DotEdge(line, tail, head, by_mark[mark]), own, mark)

    def _add_edge(self, edge: DotEdge, own: dict[str, str], mark: str) -> None:
        """Add an edge. In a strict graph, a repetition only sets its `own` attributes on the existing edge."""
        edges = self.graph.edges
        if self.is_strict:
            ends = (edge.tail, edge.head) if mark == "->" or edge.tail < edge.head else (edge.head, edge.tail)
            if (k := self.strict_edges.setdefault(ends, len(edges))) < len(edges):
                edges[k] = edges[k]._replace(values=_merged(own, edges[k].values))
                return
        edges.append(edge)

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
            scope = self.subgraphs.setdefault(self._id(), _Scope())
            # A subgraph's name without a body refers to the nodes that it already has.
            return self._block(scope) if self.next.kind == "{" else scope.members
        if self.next.kind != "{":
            raise self._error("a node, a link or }")
        return self._block(_Scope())

    def _node(self, name: str) -> str:
        """Register a node in the graph and in all open subgraphs, skip its port, and return its name."""
        if name not in self.graph.nodes:
            if len(self.graph.nodes) >= MAX_NODES:
                raise self._error(f"at most {MAX_NODES:,} nodes", "too many nodes")
            self.graph.nodes[name] = (self.next.line, dict(self.open[-1][1].node))
        for scope, _ in self.open:
            scope.members[name] = None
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
