"""Formats node names for sentences, in which a bare number could be mistaken for a ring position or a time."""

import re


def capitalised(text: str) -> str:
    """Writes "Node 51" where that begins a sentence. Other names keep their case."""
    return re.sub(r"(^|\. )node (?=\d|I\b)", r"\1Node ", text)
