"""Gives kinds to the notes on a file, so that clients can act on a note without reading its text."""

from typing import Literal, Self, TypeAlias

NoteKind: TypeAlias = Literal["remark", "other-reading", "other-channel", "inactive-nodes", "offered-range"]
"""What a note says about a file.

remark: something was read in a certain way, or left out. other-reading: another format, header or choice of columns may be
meant. other-channel: the trace has further radio channels. inactive-nodes: some nodes may not be on the air, or were left
out by `active_only`. offered-range: the file has only positions, so `range_m` is a suggestion.
"""
NoteForm: TypeAlias = Literal["file", "network"]

FORMS: dict[NoteKind, NoteForm | None] = {
    "remark": None,
    "other-reading": "file",
    "other-channel": "file",
    "inactive-nodes": "file",
    "offered-range": "network",
}
"""The form with the setting that each kind advises. `file` has the choices of how to read the file."""


class Note(str):
    """A note that advises a setting. It is a string, because readers and their callers hold notes as strings."""

    kind: NoteKind

    @classmethod
    def of(cls, kind: NoteKind, text: str) -> Self:
        """Return the text as a note of this kind."""
        note = cls(text)
        note.kind = kind
        return note


def kind_of(note: str) -> NoteKind:
    """Return the kind of a note. A plain string is a remark, which says what was read or left out."""
    return note.kind if isinstance(note, Note) else "remark"
