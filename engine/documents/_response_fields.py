"""Declares fields of the models that the server returns as JSON."""

from typing import Any

from pydantic import Field


def if_set(description: str) -> Any:
    """Declare a field that a response leaves out unless it has a value."""
    return Field(
        default=None,
        exclude_if=lambda value: value is None,
        json_schema_extra={"x-optional": True},
        description=description,
    )
