"""Generates the reference of the scenario document and the run report, from their models."""

import json
from collections.abc import Mapping
from inspect import cleandoc
from types import NoneType
from typing import get_args, get_origin

from docs_site.field_table import Links, Model, default, fields, meaning, models
from docs_site.markup import anchored, blocks, plain, table
from docs_site.typed_dicts import as_model
from engine.commands.node_command import NodesByRole
from engine.radios.mac_choice import MacChoice
from engine.radios.sites import NodeSettings
from engine.run.measure.report_types import Report
from engine.scenario.scenario import Scenario

TAGS = ("kind", "do")
"""The fields that tell the kinds of a part apart."""
MANY_ROWS = 8
"""A kind that has so many fields of an earlier kind, and all of them, links there."""

SECTIONS: Links = {
    model: f"see [`{name}`](#{name})"
    for name, field in reversed(fields(Scenario).items())  # `compare` repeats earlier parts
    for model in models(field)
} | {NodeSettings: "see [Values of single nodes](#values-of-single-nodes)"}


def scenario(name: str = "") -> str:
    """The table of the document's own fields; with a name, the section of that field."""
    if not name:
        return _table(_rows(Scenario))
    if name == "radio.nodes":
        return _table(_rows(NodeSettings))
    kinds = models(fields(Scenario)[name])
    if len(kinds) == 1:
        return _table(_rows(kinds[0]))
    return blocks(_index(kinds), *(_kind(kind, kinds[:k]) for k, kind in enumerate(kinds)))


def role() -> str:
    """The table of a choice of nodes by role."""
    return _table(_rows(NodesByRole))


def report() -> str:
    """A table for the report, and a section for each kind of object in it."""
    return _report_tables(as_model(Report), "")


def _tag(kind: Model) -> str:
    """What `kind` or `do` says in a document."""
    return next(str(get_args(field.annotation)[0]) for name, field in fields(kind).items() if name in TAGS)


def _index(kinds: list[Model]) -> str:
    return " · ".join(f"[`{tag}`](#{tag})" for tag in map(_tag, kinds))


def _kind(kind: Model, earlier: list[Model]) -> str:
    """Return the section for one kind, such as a radio. It links to an earlier kind instead of repeating its fields."""
    rows, inherited = _rows(kind), ""
    for other in earlier:
        # Radios differ in their MACs, so each lists that field itself.
        shared = {row for row in _rows(other) if row[0] != "`mac`"}
        if len(shared) >= MANY_ROWS and shared <= set(rows):
            rows = [row for row in rows if row not in shared]
            inherited = f"It has all the fields of [`{_tag(other)}`](#{_tag(other)}), and also these fields:"
    return blocks(f"### `{_tag(kind)}`", _summary(kind), inherited, _table(rows), _macs(kind), *_inner(kind))


def _inner(outer: Model, path: str = "") -> list[str]:
    """Return a table for each object inside this model, unless the object has a section of its own."""
    return [
        blocks(
            f"{'Each entry of ' * bool(_step(field.annotation))}`{path}{name}` "
            f"{'can instead have' if k else 'has'} these fields:",
            _table(_rows(model)),
            *_inner(model, f"{path}{name}."),
        )
        for name, field in fields(outer).items()
        for k, model in enumerate(models(field))
        if model not in SECTIONS
    ]


def _macs(kind: Model) -> str:
    """Return a table of how each value of a radio's `mac` changes its other fields, or "" without that choice."""
    if not issubclass(kind, MacChoice):
        return ""

    def listed(values: Mapping[str, object]) -> list[str]:
        return [f"`{name}` {json.dumps(value).removesuffix('.0')}" for name, value in values.items()]

    rows = []
    for name, mac in kind.macs.items():
        limits = [f"`{field}` {x.low} to {x.high}" for field, x in mac.ranges.items()]
        cells = listed(mac.defaults), listed(mac.fixed) + limits, [f"`{field}`" for field in mac.refused]
        rows.append((f"`{name}`", *(", ".join(cell) or "–" for cell in cells)))
    return table(("MAC", "other defaults", "fixed or limited", "refused"), rows)


def _rows(model: Model) -> list[tuple[str, str, str]]:
    """Return a table row for each field, except the tag (the heading) and `t` (explained once for all commands)."""
    return [
        (f"`{name}`", default(field), meaning(field, SECTIONS))
        for name, field in fields(model).items()
        if name not in (*TAGS, "t")
    ]


def _table(rows: list[tuple[str, str, str]]) -> str:
    return table(("field", "default", "meaning and values"), rows)


def _summary(model: Model) -> str:
    return blocks(*map(plain, cleandoc(model.__doc__ or "").split("\n\n")))


def _report_tables(model: Model, path: str, described: set[str] | None = None) -> str:
    """Return the tables of a model and its nested models. `described` has the anchors of existing sections."""
    rows, sections, described = [], [], set() if described is None else described
    for name, field in fields(model).items():
        links = {}
        for inner in models(field):
            inner_path = f"{path}.{name}".lstrip(".") + _step(field.annotation)
            anchor = f"report-{inner.__name__.removeprefix('Reported').lower()}"
            links[inner] = f"see [`{name}`](#{anchor})"
            if anchor not in described:
                described.add(anchor)
                heading = anchored("###", f"`{inner_path}`", anchor)
                sections.append(
                    blocks(heading, _summary(inner), _report_tables(inner, inner_path, described))
                )
        rows.append((f"`{name}`", meaning(field, links)))
    return blocks(table(("field", "meaning and values"), rows), *sections)


def _step(annotation: object) -> str:
    """How a path goes on into a value: `[]` for each entry of a list, `.*` for each value of an object."""
    if NoneType in get_args(annotation):
        annotation = get_args(annotation)[0]
    origin = get_origin(annotation)
    return "[]" if origin in (list, tuple) else ".*" if origin is dict else ""
