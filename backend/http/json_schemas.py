"""Provides the JSON schemas of the documents that Ringcast reads and writes."""

from collections.abc import Callable
from functools import cache, partial
from typing import Any

from pydantic import TypeAdapter

from backend.catalogue.protocols import Protocol
from backend.errors import Refusal
from engine.documents.wording import one_of
from engine.run.measure.report_types import Report
from engine.scenario import schemas as world
from engine.sweeps import schema as sweep

DIALECT = "https://json-schema.org/draft/2020-12/schema"

SCHEMAS: dict[str, Callable[[], dict[str, Any]]] = {
    **{name: partial(world.schema, name) for name in world.NAMES},
    "sweep": sweep,
    "run-report": lambda: TypeAdapter(Report).json_schema(),
    "protocols": lambda: TypeAdapter(list[Protocol]).json_schema(),
}


@cache
def schema(name: str) -> dict[str, Any]:
    """Return the JSON schema called `name`. Raises Refusal if there is none."""
    if name not in SCHEMAS:
        raise Refusal(404, "schema", name, one_of(name, list(SCHEMAS)), "there is no such schema")
    return {"$schema": DIALECT, **SCHEMAS[name]()}
