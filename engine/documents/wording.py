"""Formats the common phrases of error messages: spelling suggestions, shortened lists, and paths in a document."""

import re
from collections.abc import Iterable, Sequence
from difflib import get_close_matches

Loc = Sequence[str | int]


def path_of(loc: Loc) -> str:
    """Format `("events", 2, "link")` as `events[2].link`. The empty path is `scenario`."""
    out = ""
    # A long path keeps only its last eight parts. Long or unprintable keys are escaped and cut.
    if len(loc) > 8:
        loc, out = loc[-8:], "…"
    for part in loc:
        if isinstance(part, int):
            out += f"[{part}]"
        else:
            name = part if part.isprintable() and len(part) <= 40 else ascii(part)[:40] + "…"
            out += f".{name}" if out else name
    return out or "scenario"


def nearest(name: object, known: Iterable[str], cutoff: float = 0.6) -> str | None:
    """Return the known name that is most similar to `name`, or None if no name is similar."""
    if not isinstance(name, str) or len(name) > 200:
        return None
    known_names = list(known)
    # Case is ignored. Of names that differ only in case, the first wins.
    by_folded_name = {k.casefold(): k for k in reversed(known_names)}
    close_matches = get_close_matches(name.casefold(), by_folded_name, n=1, cutoff=cutoff)
    return by_folded_name[close_matches[0]] if close_matches else None


def listed(names: Sequence[str], limit: int = 8) -> str:
    """Join up to `limit` names with commas, and add the total number if there are more."""
    if len(names) <= limit:
        return ", ".join(names) if names else "none"
    return ", ".join(names[:limit]) + f", … ({len(names):,} in all)"


def did_you_mean(name: object, known: Iterable[str]) -> str:
    """Return "did you mean …? " with the most similar known name, or "" if no name is similar."""
    guess = nearest(name, known)
    return "" if guess is None else f"did you mean {guess!r}? "


def one_of(name: object, known: Sequence[str], limit: int = 8) -> str:
    """List the known names for an error message, after a suggestion if one of them is similar to `name`."""
    question = did_you_mean(name, known)
    return (f"{question}Known: " if question else "one of: ") + listed(known, limit)


def plural(count: int, noun: str) -> str:
    """Format a count with its noun, as in `1 row` or `1,200 rows`."""
    return f"{count:,} {noun}{'' if count == 1 else 's'}"


def enumerated(items: Iterable[object], word: str = "and") -> str:
    """Join items as in "a, b and c", with `word` before the last item."""
    texts = list(map(str, items))
    return f" {word} ".join(filter(None, (", ".join(texts[:-1]), *texts[-1:])))


def called(name: str) -> str:
    """Return a node's name, with "node" before it if it is a number or would be read as the pronoun "I"."""
    return f"node {name}" if name.isdecimal() or name == "I" else name


def all_called(names: Sequence[str]) -> str:
    """Join the names of nodes as in "a and b", or "nodes 3 and 4" if a name needs a noun."""
    needs_noun = any(called(name) != name for name in names)
    return f"node{'s' * (len(names) > 1)} " * needs_noun + enumerated(names)


def in_sentences(names: Sequence[str]) -> list[str]:
    """Return what the nodes with these names are `called`."""
    return list(map(called, names))


def as_sentence(text: str) -> str:
    """Begin the text with a capital letter, and end it with a full stop unless it has a final punctuation mark."""
    return text[:1].upper() + text[1:] + "." * (not text.endswith((".", "!", "?", "…")))


def capitalised(text: str) -> str:
    """Writes "Node 51" where that begins a sentence. Other names keep their case."""
    return re.sub(r"(^|\. )node (?=\d|I\b)", r"\1Node ", text)
