"""Formats the fields of a pydantic model as cells of a table: default, meaning, and the values that are allowed."""

import json
from collections.abc import Mapping, Sequence
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, TypeAlias, Union, get_args, get_origin

from pydantic import BaseModel, JsonValue
from pydantic.fields import FieldInfo

from docs_site.markup import plain, sentence

Model: TypeAlias = type[BaseModel]
Links: TypeAlias = Mapping[Model, str]
"""Markdown links to the sections that describe models."""

SIMPLE: dict[object, str] = {str: "a string", int: "a whole number", float: "a number", bool: "true or false"}


def fields(model: Model) -> dict[str, FieldInfo]:
    """The fields by their names in JSON."""
    return {field.alias or name: field for name, field in model.model_fields.items()}


def models(annotation: Any) -> list[Model]:
    """Return the pydantic models that a type refers to, except inside types that describe their own allowed values."""
    if isinstance(annotation, FieldInfo):
        return [] if _own_words(annotation.metadata) else models(annotation.annotation)
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        return [annotation]
    if get_origin(annotation) is Annotated and _own_words(get_args(annotation)[1:]):
        return []
    return [model for inner in get_args(annotation) for model in models(inner)]


def meaning(field: FieldInfo, links: Links) -> str:
    """The cell with the description, and below it the type, range and unit."""
    values = allowed(field.annotation, field.metadata, links)
    if field.is_required() and NoneType in get_args(field.annotation):
        values += ", or `null`"
    return f"{plain(_capitalised(field.description)) if field.description else ''}<br><small>{values}</small>"


def default(field: FieldInfo) -> str:
    """The cell with the default, as JSON."""
    if field.is_required():
        return "required"
    if field.default is None:
        return "–"
    value = field.default
    if isinstance(value, BaseModel):
        return f"`{value.model_dump()['kind']}`"
    return f"`{json.dumps(int(value) if isinstance(value, float) and value.is_integer() else value)}`"


def allowed(annotation: Any, markers: Sequence[Any], links: Links) -> str:
    """The values of a type, in the words of the error messages where it has them."""
    origin, inner = get_origin(annotation), get_args(annotation)
    if words := _own_words(markers):
        return plain(words)
    if origin is Annotated:
        return allowed(inner[0], [*inner[1:], *markers], links)
    if origin is Literal:
        return " or ".join(f"`{json.dumps(value)}`" for value in inner)
    if origin in (Union, UnionType):
        return " or ".join(dict.fromkeys(allowed(x, markers, links) for x in inner if x is not NoneType))
    if origin is dict:
        values = "" if inner[1] in (Any, JsonValue) else f"; each value: {_entry(inner[1], links)}"
        return f"an object{_size(markers)}{values}"
    if origin in (list, tuple):
        size = _size(markers) if origin is list or inner[-1] is ... else f" of {len(inner)} entries"
        return f"a list{size}; each entry: {_entry(inner[0], links)}"
    return SIMPLE.get(annotation) or links.get(annotation, "an object")


def _entry(annotation: Any, links: Links) -> str:
    """Return the allowed values of an entry of a list or an object, including `null` if the type has it."""
    return allowed(annotation, (), links) + (" or `null`" if NoneType in get_args(annotation) else "")


def _own_words(markers: Sequence[Any]) -> str:
    """Return the description of allowed values that one of a field's annotations provides, or ""."""
    return next((str(marker.allowed()) for marker in markers if hasattr(marker, "allowed")), "")


def _size(markers: Sequence[Any]) -> str:
    """How many entries a list or an object may have."""
    flat = [inner for marker in markers for inner in getattr(marker, "metadata", [marker])]
    least = next((marker.min_length for marker in flat if hasattr(marker, "min_length")), 0)
    most = next((marker.max_length for marker in flat if hasattr(marker, "max_length")), None)
    if most is None:
        return f" of {least:,} or more entries" if least else ""
    return f" of {least:,} to {most:,} entries" if least else f" of up to {most:,} entries"


def _capitalised(text: str) -> str:
    """A sentence; a name such as p1 at its start stays as it is."""
    first = text.split()[0].strip(",:;")
    whole = sentence(text).replace("….", "…")
    return whole if first.isalpha() else text[0] + whole[1:]
