"""Reads the Markdown of a lesson with markdown-it-py, and returns the blocks that a CommonMark preview shows.

Comments are left out. Other HTML stays text, because the web UI receives only text with **bold** and `code`.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Literal

from backend.lessons.inline import Style, written
from backend.lessons.limits import (
    DEEPEST_LIST,
    LONGEST_PARAGRAPH,
    MOST_CHARACTERS,
    MOST_LINES,
    MOST_LINES_IN_ALL,
)
from engine.core.errors import ScenarioError

if TYPE_CHECKING:
    from markdown_it.rules_block import StateBlock
    from markdown_it.rules_inline import StateInline
    from markdown_it.token import Token


@dataclass
class Block:
    """A block of Markdown, and the number of its first line."""

    kind: Literal["heading", "paragraph", "fence", "rule", "list", "item", "quote"]
    line: int
    source: str = ""
    """Its text as it is written. A comment leaves only its line breaks, so that the lines keep their numbers."""
    mark: str = ""
    """The level of a heading, such as `h2`; the language of a fence; or the number of an item, such as `1.`."""
    is_underlined: bool = False
    children: list[Block] = field(default_factory=list)

    def descendants(self) -> Iterator[Block]:
        """Yield the blocks inside this block, at any depth."""
        for child in self.children:
            yield child
            yield from child.descendants()


class Markdown:
    """The `blocks` of a text. `without` names rules of markdown-it-py that do not apply.

    Raises the ScenarioError that `error` makes of a line's number, a problem and a remedy.
    """

    def __init__(
        self, text: str, error: Callable[[int, str, str], ScenarioError], without: tuple[str, ...] = ()
    ) -> None:
        from markdown_it import MarkdownIt  # slow to import, and most visits open no lesson

        self._error = error
        self._lines: set[int] = set()
        self._characters = self._in_addresses = 0
        self._reads_emphasis = "emphasis" not in without
        self._references: dict[str, Any] = {}
        self._limit(MOST_LINES_IN_ALL + 1, text.count("\n"), MOST_LINES_IN_ALL, "lines")
        # Instructions such as `Do: corrupt node=* layer=*` are read as written, so `inline` is called only for texts.
        self._parser = MarkdownIt("commonmark").disable(["inline", *without])
        # An address is only shown as text, so it stays as it is written.
        vars(self._parser).update(normalizeLink=str, normalizeLinkText=str, validateLink=bool)
        everywhere = ["paragraph", "reference", "blockquote", "list"]
        self._parser.block.ruler.before("code", "limits", self._check_line, {"alt": everywhere})
        self._parser.block.ruler.after("limits", "item_text", _item_text)
        self._parser.block.ruler.at("html_block", _comment_block, {"alt": everywhere[:3]})
        self._parser.inline.ruler.before("autolink", "comment", _comment)
        self.blocks = list(self._blocks(iter(self._parser.parse(text, self._references))))

    def inline(self, source: str, line: int) -> str:
        """Return a text in one line, as the web UI takes it. Emphasis becomes bold, and a link shows its address."""
        pieces: list[tuple[Style, str]] = []
        depth, start, address = 0, 0, ""
        for token in self._inline_tokens(source, self._references):
            style: Style = "bold" if depth else "text"
            if not self._reads_emphasis and token.type != "text_special":
                style = "verbatim"
            if token.tag in ("strong", "em"):
                depth += token.nesting
            elif token.type == "link_open":
                start, address = len(pieces), str(token.attrs["href"])
                self._in_addresses += len(address)  # each use of a reference repeats its address
                self._limit(line, self._in_addresses, MOST_CHARACTERS, "characters in the addresses of links")
            elif token.type == "link_close":
                if not address.endswith("".join(text for _, text in pieces[start:])):
                    pieces.append((style, f" ({address})"))
            elif token.type == "code_inline":
                pieces.append(("code", token.content))
            else:
                pieces.append((style, " " if token.type.endswith("break") else token.content))
        return written(pieces)

    def _inline_tokens(self, source: str, env: dict[str, Any]) -> list[Token]:
        return self._parser.inline.parse(source, self._parser, env, [])

    def _limit(self, line: int, count: int, most: int, what: str) -> None:
        if count > most:
            raise self._error(line, f"too many {what}", f"at most {most:,}")

    def _check_line(self, state: StateBlock, line: int, _end: int, _silent: bool) -> bool:
        """A rule that matches nothing. The parser tries it on each line of text, so a limit ends the parsing at once."""
        self._lines.add(line)
        self._limit(line + 1, len(self._lines), MOST_LINES, "lines of text")
        length = state.eMarks[line] - state.bMarks[line]
        self._limit(line + 1, length, LONGEST_PARAGRAPH, "characters in a line")
        # A list and its item are two levels. At its own limit of 20 levels, the parser would drop text silently.
        self._limit(line + 1, state.level // 2, DEEPEST_LIST, "lists or quotes inside each other")
        return False

    def _blocks(self, tokens: Iterator[Token]) -> Iterator[Block]:
        """Consume the tokens up to the end of the enclosing block, and return their blocks."""
        for token in tokens:
            if token.nesting < 0:
                return
            assert token.map is not None
            line = token.map[0] + 1
            match token.type:
                case "heading_open":
                    source = "".join(text.source for text in self._blocks(tokens))
                    yield Block("heading", line, source, token.tag, is_underlined=token.markup in ("=", "-"))
                case "paragraph_open":
                    yield from self._blocks(tokens)
                case "inline" | "html_block":
                    if (source := self._without_comments(token.content, line)).strip():
                        yield Block("paragraph", line, source)
                case "fence" | "code_block":
                    yield Block("fence", line, token.content, token.info.strip())
                case "hr":
                    yield Block("rule", line)
                case "list_item_open":
                    number = token.info and token.info + token.markup
                    yield Block("item", line, mark=number, children=list(self._blocks(tokens)))
                case _:
                    children = list(self._blocks(tokens))
                    yield Block(
                        "quote" if token.type == "blockquote_open" else "list", line, children=children
                    )

    def _without_comments(self, source: str, line: int) -> str:
        """Replace each comment by its line breaks. Raises ScenarioError for a comment without an end."""
        self._characters += len(source)
        self._limit(line, self._characters, MOST_CHARACTERS, "characters of text")
        if "<!--" not in source:
            return source
        comments: dict[int, int] = {}
        self._inline_tokens(source, {"source": source, "comments": comments})
        kept, done = [], 0
        for start, end in sorted(comments.items()):
            if end < 0:
                remedy = "`-->` in the same paragraph, or `<!--` at the start of a line and `-->` below it"
                raise self._error(line + source.count("\n", 0, start), "this comment never ends", remedy)
            kept += [source[done:start], "\n" * source.count("\n", start, end)]
            done = end
        return "".join([*kept, source[done:]])


def _item_text(state: StateBlock, line: int, end: int, silent: bool) -> bool:
    """A rule that takes the rest of a bullet's line as text, so that `- 3.` or `- > 4` keeps its number and its sign."""
    from markdown_it.rules_block import paragraph

    opened = state.tokens[-1] if state.tokens else None
    if opened is None or opened.type != "list_item_open" or not opened.map or opened.map[0] != line:
        return False
    return not _begins(state, line, "<!--", "```", "~~~") and paragraph(state, line, end, silent)


def _comment_block(state: StateBlock, line: int, end: int, silent: bool) -> bool:
    """The rule for HTML blocks, limited to comments. Other HTML is text, and must not swallow a `---` below it."""
    from markdown_it.rules_block import html_block

    return _begins(state, line, "<!--") and html_block(state, line, end, silent)


def _begins(state: StateBlock, line: int, *starts: str) -> bool:
    return state.src.startswith(starts, state.bMarks[line] + state.tShift[line])


def _comment(state: StateInline, _silent: bool) -> bool:
    """A rule that notes where each comment outside `code` begins and ends. Without an end, it notes -1."""
    if state.src is not state.env.get("source") or not state.src.startswith("<!--", state.pos):
        return False
    end = state.src.find("-->", state.pos + 2)
    state.env["comments"][state.pos] = -1 if end < 0 else end + 3
    state.pos = len(state.src) if end < 0 else end + 3
    return True
