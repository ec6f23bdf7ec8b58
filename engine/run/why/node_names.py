"""Formats node names for sentences, in which a bare number could be mistaken for a ring position or a time."""

import re
from collections.abc import Sequence


def in_sentences(names: Sequence[str]) -> list[str]:
    """The names, with "node" before each name that is a number or would be read as the pronoun "I"."""
    return [f"node {name}" if name.isdecimal() or name == "I" else name for name in names]


def capitalised(text: str) -> str:
    """Writes "Node 51" where that begins a sentence. Other names keep their case."""
    return re.sub(r"(^|\. )node (?=\d|I\b)", r"\1Node ", text)
