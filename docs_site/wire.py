"""Generates the reference of the WebSocket messages from the models in `backend.live.wire`."""

from collections.abc import Iterable
from types import NoneType
from typing import Any, get_args

from pydantic.fields import FieldInfo

from backend.catalogue.run_problems import Stop, WarningDetail
from backend.live.wire.base import Strict
from backend.live.wire.unions import CLIENT, ServerMessage
from docs_site import field_table
from docs_site.field_table import Model
from docs_site.markup import anchored, blocks, plain, table
from docs_site.typed_dicts import as_model
from engine.run.measure.link_losses import LinkLosses, LossyLink
from engine.run.measure.recovery_reading import RecoveryReading
from engine.run.measure.repair_steps import RepairSteps, StepPeriod, StepTotals

SERVER: tuple[Model, ...] = get_args(get_args(ServerMessage)[0])
_FROM_ENGINE: tuple[Any, ...] = (RecoveryReading, RepairSteps, StepPeriod, StepTotals, LinkLosses, LossyLink)
"""The typed dictionaries in the message `run`. The page links to the source of the longer descriptions, such as `Air`."""


def reference(part: str) -> str:
    """Return a section for each message of the `client` or the `server`, or for each of the `objects` inside them."""
    objects: list[Model] = [*_nested([*CLIENT, *SERVER]), WarningDetail, Stop, *map(as_model, _FROM_ENGINE)]
    links = {model: f"[{_title(model)}](#{_anchor(model)})" for model in [*CLIENT, *SERVER, *objects]}
    links |= {declared: links[as_model(declared)] for declared in _FROM_ENGINE}
    parts: dict[str, Iterable[Model]] = {"client": CLIENT, "server": SERVER, "objects": objects}
    return blocks(*(_section(model, links) for model in parts[part]))


def _nested(outer: Iterable[Model]) -> list[Model]:
    """Return the models of `backend.live.wire` that occur inside these models, and are not messages themselves."""
    found: list[Model] = []
    for model in outer:
        inner = [x for field in model.model_fields.values() for x in field_table.models(field)]
        own = [x for x in inner if x.__module__.startswith("backend.live.wire.") and not _type(x)]
        found += own + _nested(own)
    return list(dict.fromkeys(found))


def _type(model: Model) -> str:
    """Return the `type` of a message, or "" for an object inside a message."""
    field = model.model_fields.get("type")
    return get_args(field.annotation)[0] if field else ""


def _title(model: Model) -> str:
    return f"`{_type(model)}`" if _type(model) else model.__name__


def _anchor(model: Model) -> str:
    return _type(model) or f"object-{model.__name__.lower()}"


def _section(model: Model, links: field_table.Links) -> str:
    fields = {name: field for name, field in model.model_fields.items() if name != "type"}
    rows = [(f"`{name}`", _meaning(model, field, links)) for name, field in fields.items()]
    heading = f"### {_title(model)}" if _type(model) else anchored("###", _title(model), _anchor(model))
    return blocks(heading, plain(model.__doc__ or ""), table(("field", "meaning"), rows))


def _meaning(model: Model, field: FieldInfo, links: field_table.Links) -> str:
    """Describe a field. Only a client may omit a field, so the server's defaults are not shown."""
    text = field_table.meaning(field, links).removeprefix("<br>")
    if field.is_required():
        return text
    if NoneType in get_args(field.annotation):
        text += "<small>, or `null`</small>"
    if issubclass(model, Strict):
        default = "`null`" if field.default is None else field_table.default(field)
        text += f"<small>; default: {default}</small>"
    return text
