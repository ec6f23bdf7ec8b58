"""Converts pydantic's errors to a ScenarioError with the path in the document, the value, and the allowed values.

Most field types provide their own error text (`engine.documents.field_types`). This module handles structural errors:
missing and unknown fields, wrong kinds, and lists and objects of the wrong shape.
"""

from functools import cache
from types import UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from pydantic import BaseModel, TypeAdapter, ValidationError
from pydantic.fields import FieldInfo
from pydantic_core import ErrorDetails

from engine.core.errors import ScenarioError
from engine.documents import code
from engine.documents.field_types import quotes_hint
from engine.documents.json_reader import check_tree
from engine.documents.wording import Loc, listed, nearest, path_of

TAGS = ("kind", "do")
NOTHING = "nothing"


_adapter = cache(TypeAdapter)


def load_part(kinds: Any, data: dict[str, Any], what: str) -> Any:
    """Validate one part of a document against the type `kinds`, and return it. `what` is its path. Raises ScenarioError."""
    check_tree(data, what)
    try:
        return _adapter(kinds).validate_python(data)
    except ValidationError as e:
        raise explain(e, data, kinds, (what,)) from None


def explain(
    error: ValidationError, document: Any, annotation: Any, at: tuple[str | int, ...] = ()
) -> ScenarioError:
    """Return the most helpful of pydantic's errors as a ScenarioError. `at` is the path of `document` in its parent."""
    ranked_errors = [_ranked(e, document, annotation, at) for e in error.errors(include_url=False)]
    # A misspelt field is reported both as missing and as unknown. Only the second error suggests the right name.
    return min(ranked_errors, key=lambda f: f[0])[1]


def _ranked(
    e: ErrorDetails, document: Any, annotation: Any, at: tuple[str | int, ...]
) -> tuple[int, ScenarioError]:
    """Convert one pydantic error, and return it with its rank. The error with the lowest rank is reported."""
    loc, value, declaration = _resolve(e["loc"], document, annotation)
    ctx = e.get("ctx", {})
    error_type = e["type"]
    path = path_of((*at, *loc))
    if error_type == "refused":
        # A whole object is no help as "found": the problem says what is wrong with it.
        return 1, ScenarioError(path, value, str(ctx["allowed"]), str(ctx["problem"]))
    # An unknown field ranks first if it looks like embedded code, and second if it looks like a misspelt known field.
    if error_type == "extra_forbidden" and code.holds_code((*at, *loc), value):
        return -1, ScenarioError(path, value, code.REMEDY, code.NEVER_RUN)
    if error_type == "extra_forbidden":
        fields = _field_names(declaration)
        guess = nearest(loc[-1], fields)
        meant = guess or _in_other_part(loc, annotation)
        hint = f"did you mean {meant!r}? Fields: " if meant else "the fields "
        return (0 if guess else 1), ScenarioError(path, value, hint + listed(fields, 20), "unknown field")
    if error_type == "missing":
        return 1, ScenarioError(path, NOTHING, allowed_by(declaration), "missing")
    if error_type in ("union_tag_invalid", "union_tag_not_found"):
        return 1, _wrong_tag(path, value, declaration)
    if error_type == "literal_error":
        return 1, _wrong_literal(path, value, str(ctx["expected"]).replace("'", '"'))
    if error_type in ("too_long", "too_short"):
        low, high = ctx.get("min_length"), ctx.get("max_length")
        allowed = f"at most {high:,} entries" if high is not None else f"{low:,} or more entries"
        return 1, ScenarioError(
            path, f"{ctx['actual_length'] or 0:,} entries", allowed, error_type.replace("_", " ")
        )
    return 1, ScenarioError(path, value, allowed_by(declaration), _wrong_shape(value))


def _wrong_literal(path: str, value: Any, allowed: str) -> ScenarioError:
    """Return the error for a value that is not among the `allowed` values, which are listed as in JSON."""
    hint = quotes_hint(value) if '"' not in allowed else ""
    return ScenarioError(path, value, allowed, f"not a number{hint}" if hint else "not a known value")


def _in_other_part(loc: Loc, annotation: Any) -> str | None:
    """Return the path of an unknown field in another part of the document, such as `radio.payload_bytes`, or None."""
    parts = annotation.model_fields if _is_model(annotation) else {}
    for name, part in parts.items():
        if name != loc[0] and any(loc[-1] in _field_names(member) for member in _members(part)):
            return f"{name}.{loc[-1]}"
    return None


def _wrong_tag(path: str, value: Any, spec: Any) -> ScenarioError:
    """Return the error for an object at `path` whose discriminator field, `kind` or `do`, is missing or unknown.

    `spec` is the union of pydantic models from which that field selects.
    """
    models = [m for m in _members(spec) if _is_model(m)]
    tag = next(t for t in TAGS if t in models[0].model_fields)
    known_tags = [_tag_of(m, tag) for m in models]
    if not isinstance(value, dict):
        return ScenarioError(path, value, f"an object with {tag!r} and its fields", _wrong_shape(value))
    tag_path = path_of((tag,)) if path == "scenario" else f"{path}.{tag}"
    if tag not in value:
        return ScenarioError(tag_path, NOTHING, "one of: " + listed(known_tags, 20), "missing")
    guess = nearest(value[tag], known_tags)
    hint = f"{guess!r}? " if guess else ""
    return ScenarioError(tag_path, value[tag], hint + "one of: " + listed(known_tags, 20), f"unknown {tag}")


def _wrong_shape(value: Any) -> str:
    """Describe a value of the wrong JSON type, as in "a list does not belong here"."""
    names = {
        dict: "an object",
        list: "a list",
        tuple: "a list",
        str: "text",
        bool: "a flag",
        type(None): "null",
    }
    return f"{names.get(type(value), 'a number')} does not belong here"


def allowed_by(spec: Any) -> str:
    """Describe the values that a field or type annotation allows, for error messages."""
    # The project's own field types describe themselves with a method `allowed`.
    if isinstance(spec, FieldInfo):
        for marker in spec.metadata:
            if hasattr(marker, "allowed"):
                return str(marker.allowed())
        return allowed_by(spec.annotation)
    if get_origin(spec) is Annotated:
        inner, *markers = get_args(spec)
        return next((str(m.allowed()) for m in markers if hasattr(m, "allowed")), "") or allowed_by(inner)
    if get_origin(spec) is Literal:
        return " or ".join(f'"{v}"' if isinstance(v, str) else str(v) for v in get_args(spec))
    # What remains is a union or a single type. In a union of models, `tags` are the values of `kind` or `do`.
    members = [m for m in _members(spec) if m is not type(None)]
    tags = [_tag_of(m, t) for t in TAGS for m in members if _is_model(m) and t in m.model_fields]
    if len(members) > 1 and tags:
        return f"an object of the kind {listed(tags, 20)}"
    # An optional or wrapped type is described by the type inside it.
    if len(members) == 1 and members[0] is not spec:
        return allowed_by(members[0])
    if members and all(_is_model(m) for m in members):
        fields = _field_names(members[0]) if len(members) == 1 else []
        return "an object" + (f" with {listed(fields, 20)}" if fields else "")
    origin = get_origin(spec) or spec
    if origin in (tuple, list):
        return "a list"
    return "an object" if origin is dict else "a value of the documented type"


def _resolve(loc: Loc, document: Any, annotation: Any) -> tuple[tuple[str | int, ...], Any, Any]:
    """Return an error's path without pydantic's union tags, the value at that path, and the value's declaration.

    For a missing field the value is None; for an unknown one the declaration is that of the object around it.
    """
    path: list[str | int] = []
    value, spec = document, annotation
    for part in loc:
        models = [m for m in _members(spec) if _is_model(m)]
        # For a union, pydantic puts the tag of the selected model into `loc`. It narrows the type, but is not a key.
        if isinstance(value, dict) and len(models) > 1:
            tagged_models = [m for m in models if part in [_tag_of(m, t) for t in TAGS]]
            if tagged_models:
                spec = tagged_models[0]
                continue
        # Descend into the value and its declaration together: by a model's field, a dictionary's key, or a list's index.
        if isinstance(value, dict) and models:
            path.append(part)
            field = next((f for n, f in models[0].model_fields.items() if part in (n, f.alias)), None)
            spec = field if field is not None else spec
            value = value.get(part)
        elif isinstance(value, dict) and isinstance(part, str) and part in value:
            path.append(part)
            value, spec = value[part], _args(spec, -1)
        elif isinstance(value, list | tuple) and isinstance(part, int) and part < len(value):
            path.append(part)
            value, spec = value[part], _args(spec, part)
        else:
            break
    return tuple(path), value, spec


def _args(spec: Any, index: int) -> Any:
    """Return the declared type of a tuple's entry at `index`, or of a dictionary's values for the index -1."""
    spec = _bare(spec)
    for member in _members(spec):
        args = get_args(member)
        if get_origin(member) in (tuple, dict) and args:
            # In `tuple[X, ...]`, every entry has the type X.
            return args[0] if args[-1] is Ellipsis else args[min(index, len(args) - 1)]
    return spec


def _bare(spec: Any) -> Any:
    """Return the underlying type, without FieldInfo and Annotated wrappers."""
    if isinstance(spec, FieldInfo):
        spec = spec.annotation
    while get_origin(spec) is Annotated:
        spec = get_args(spec)[0]
    return spec


def _members(spec: Any) -> tuple[Any, ...]:
    """The alternatives of a union, or the declaration itself."""
    spec = _bare(spec)
    if get_origin(spec) in (Union, UnionType):
        return tuple(_bare(m) for m in get_args(spec))
    return (spec,)


def _is_model(spec: Any) -> bool:
    return isinstance(spec, type) and issubclass(spec, BaseModel)


def _tag_of(model: Any, tag: str) -> str:
    """Return the value of a model's discriminator field `tag` (`kind` or `do`), or "" if it has no such field."""
    field = model.model_fields.get(tag)
    return str(get_args(field.annotation)[0]) if field is not None else ""


def _field_names(spec: Any) -> list[str]:
    """Return the JSON field names of the first pydantic model in a type annotation, or [] if it contains no model."""
    model = next((m for m in _members(spec) if _is_model(m)), None)
    return [f.alias or n for n, f in model.model_fields.items()] if model is not None else []
