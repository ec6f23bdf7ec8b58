"""Defines the base class of a scenario's alternatives, such as radio models, with the hints for the web UI's forms."""

from typing import Any, ClassVar, NamedTuple

from pydantic import GetJsonSchemaHandler
from pydantic_core import CoreSchema

from engine.documents.field_types import Part


class Preset(NamedTuple):
    """Named settings that the web UI offers. All other settings keep their defaults."""

    title: str
    summary: str
    settings: dict[str, Any]


class Variant(Part):
    """One of several alternatives for a part of a document, selected by the field `kind`."""

    title: ClassVar[str]
    presets: ClassVar[tuple[Preset, ...]] = ()

    @classmethod
    def hints(cls) -> dict[str, Any]:
        """Return the extra entries of the JSON schema that the web UI reads, such as the title and the presets."""
        return {"title": cls.title, "presets": [preset._asdict() for preset in cls.presets]}

    @classmethod
    def __get_pydantic_json_schema__(
        cls, core_schema: CoreSchema, handler: GetJsonSchemaHandler
    ) -> dict[str, Any]:
        schema = handler(core_schema)
        handler.resolve_ref_schema(schema).update(cls.hints())
        return schema
