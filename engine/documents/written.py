"""Tells the values that an author has written from those that Ringcast has chosen."""

from typing import Any

from engine.documents.field_types import Part


def written(part: Part, name: str) -> Any:
    """Return the value that the document gives this field, or None if it omits the field."""
    return getattr(part, name) if name in part.model_fields_set else None


def with_automatic[AnyPart: Part](part: AnyPart, **values: Any) -> AnyPart:
    """Return a copy of a document's part with these values, in which the same fields count as written as before."""
    copy = part.model_copy(update=values)
    copy.model_fields_set.difference_update(name for name in values if written(part, name) is None)
    return copy
