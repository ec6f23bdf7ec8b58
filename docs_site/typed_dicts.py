"""Derives a pydantic model from a typed dictionary, so that the reference describes both in the same way."""

from functools import cache, reduce
from keyword import iskeyword
from operator import or_
from types import UnionType
from typing import Annotated, Any, NotRequired, get_args, get_origin, is_typeddict

from pydantic import BaseModel, Field, create_model
from pydantic.fields import FieldInfo

from engine.run.measure.report_types import OMIT_NONE


@cache
def as_model(declared: Any) -> type[BaseModel]:
    """Return a pydantic model with the name, description, fields and first base class of a typed dictionary."""
    fields: dict[str, Any] = {}
    for key, annotation in declared.__annotations__.items():
        if iskeyword(key):  # the key `from` becomes the attribute `from_`
            fields[f"{key}_"] = Annotated[_with_models(annotation), Field(alias=key)]
        elif _may_be_absent(annotation):
            fields[key] = _or_none(_with_models(annotation)), OMIT_NONE
        else:
            fields[key] = _with_models(annotation)
    base = declared.__orig_bases__[0]
    return create_model(
        declared.__name__,
        __doc__=declared.__doc__,
        __base__=as_model(base) if is_typeddict(base) else BaseModel,
        __module__=__name__,
        __cls_kwargs__={"populate_by_name": True, **getattr(declared, "__pydantic_config__", {})},
        **fields,
    )


def _may_be_absent(annotation: Any) -> bool:
    """Return whether a key is optional but has no default, so that a model would otherwise require it."""
    is_optional = get_origin(annotation) is NotRequired
    return is_optional and FieldInfo.from_annotation(get_args(annotation)[0]).is_required()


def _or_none(annotation: Any) -> Any:
    """Return the annotation with None allowed. The union goes inside `Annotated`, or the field loses its description."""
    if get_origin(annotation) is Annotated:
        inner, *metadata = get_args(annotation)
        return Annotated[(inner | None, *metadata)]
    return annotation | None


def _with_models(annotation: Any) -> Any:
    """Return the annotation with a model in place of each typed dictionary, and without `NotRequired`."""
    if is_typeddict(annotation):
        return as_model(annotation)
    origin, arguments = get_origin(annotation), tuple(map(_with_models, get_args(annotation)))
    if origin is NotRequired:
        return arguments[0]
    if origin is UnionType:
        return reduce(or_, arguments)
    return annotation if origin is None else origin[arguments]
