"""Generates the TypeScript in frontend/src/wire from the Python declarations.

messages.gen.ts has the messages, API bodies and frame constants. commands.gen.ts and metrics.gen.ts declare all commands
and metrics, radios.gen.ts has the facts about each radio and MAC, traffic.gen.ts has the sample traffic, and
titles.gen.ts has the titles of fields. secrets.gen.ts lists what is blanked before an upload.
The web UI uses shapes.gen.ts to check what comes out of the sandbox.

    python -m tools.gen_wire

A test compares these files with what this writes.
"""

import json
from pathlib import Path
from typing import Any, get_args, is_typeddict

from pydantic import BaseModel, TypeAdapter

from backend import demos, errors, examples, gallery
from backend.catalogue import file_formats, networks, protocols
from backend.choices import answers as choices
from backend.http import bodies, check_bodies
from backend.jobs import schemas
from backend.lessons import answers as lessons
from backend.lessons import exercise_task
from backend.live.wire import binary_frames
from backend.live.wire.connection import VERSION, Close
from backend.live.wire.controls import MAX_SPEED, MIN_SPEED
from backend.live.wire.log_lines import Line
from backend.live.wire.publications import KEPT_AIRS
from backend.live.wire.unions import ClientMessage, ServerMessage
from backend.workbench import answers as workbench
from engine.commands.registry import COMMANDS
from engine.core.trace import REASONS
from engine.documents import secret_fields
from engine.networks.builtin import CatalogueEntry
from engine.radios.registry import Models
from engine.registry import BUILT_IN
from engine.run.code import types as code_types
from engine.run.measure import live_metric_types
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.costs import LAYERS
from engine.run.measure.metrics import METRICS
from engine.run.why import types as why_types
from engine.scenario import field_titles as field_titles_module
from engine.scenario.proposal import proposed_workload
from engine.sweeps import chart_names, failure_losses, goal
from engine.sweeps.decision import answer
from engine.sweeps.earlier.removed_metrics import REMOVED
from engine.sweeps.families import STACKED
from engine.sweeps.names import MetricNames

WIRE = Path(__file__).resolve().parent.parent / "frontend" / "src" / "wire"

OPTIONAL = "x-optional"  # in the schema of a field that the server may leave out
SIMPLE_TYPES = {
    "string": "string",
    "integer": "number",
    "number": "number",
    "boolean": "boolean",
    "null": "null",
}
HEAD = """\
// Written by tools/gen_wire.py from {source}. Do not edit.
/* eslint-disable */

"""


def models() -> list[type]:
    """Everything that crosses the wire, in a stable order."""
    client = get_args(get_args(ClientMessage)[0])
    server = get_args(get_args(ServerMessage)[0])
    api = [
        m
        for module in (
            bodies,
            check_bodies,
            why_types,
            code_types,
            live_metric_types,
            schemas,
            chart_names,
            goal,
            answer,
            networks,
            file_formats,
            examples,
            demos,
            lessons,
            exercise_task,
            gallery,
            workbench,
            choices,
            errors,
        )
        for m in vars(module).values()
        if isinstance(m, type)
        and (issubclass(m, BaseModel) or is_typeddict(m))
        and m.__module__ == module.__name__
        and m is not bodies.Asked
    ]
    return [*client, *server, protocols.Protocol, CatalogueEntry, *api]


def ts_type(schema: dict[str, Any]) -> str:
    """A JSON schema as a TypeScript type."""
    if "$ref" in schema:
        return str(schema["$ref"]).rsplit("/", 1)[1]
    if "const" in schema:
        return _literal(schema["const"])
    if "enum" in schema:
        return " | ".join(_literal(v) for v in schema["enum"])
    for key in ("anyOf", "oneOf", "allOf"):
        if key in schema:
            return " | ".join(dict.fromkeys(ts_type(s) for s in schema[key]))
    match kind := schema.get("type", ""):
        case "array":
            return _array_type(schema)
        case "object":
            more = schema.get("additionalProperties", True)
            return f"Record<string, {ts_type(more) if isinstance(more, dict) else 'unknown'}>"
    return SIMPLE_TYPES.get(kind, "unknown")


def _array_type(schema: dict[str, Any]) -> str:
    """The JSON schema of a list or a tuple as a TypeScript type."""
    if "prefixItems" in schema:
        return f"[{', '.join(map(ts_type, schema['prefixItems']))}]"
    inner = ts_type(schema["items"])
    return f"({inner})[]" if " " in inner else f"{inner}[]"


def _literal(value: object) -> str:
    return "'" + value + "'" if isinstance(value, str) else json.dumps(value)


def _doc(text: str, indent: str = "") -> str:
    return f"{indent}/** {' '.join(text.split())} */\n" if text else ""


def interface(name: str, schema: dict[str, Any], asked: bool) -> str:
    """Return a model as a TypeScript interface. With `asked` (the browser sends it), defaults are optional."""
    out = _doc(schema.get("description", "")) + f"export interface {name} {{\n"
    required = set(schema.get("required", ()))
    for field, inner in schema.get("properties", {}).items():
        optional = "?" if (asked and field not in required) or OPTIONAL in inner else ""
        out += _doc(inner.get("description", ""), "  ") + f"  {field}{optional}: {ts_type(inner)};\n"
    return out + "}\n\n"


def definitions() -> tuple[dict[str, Any], set[str]]:
    """The JSON schema of each model, and the names of those that a browser sends."""
    asked = {m.__name__ for m in get_args(get_args(ClientMessage)[0])}
    asked |= {m.__name__ for m in bodies.Asked.__subclasses__()}
    _, schema = TypeAdapter.json_schemas(
        [(m, "validation" if m.__name__ in asked else "serialization", TypeAdapter(m)) for m in models()]
    )
    return dict(sorted(schema["$defs"].items())), asked


def shape(schema: dict[str, Any]) -> object:
    """A JSON schema as a `Shape` of frontend/src/sandbox/shape.ts."""
    if OPTIONAL in schema:
        return {"any": ["undefined", shape({key: x for key, x in schema.items() if key != OPTIONAL})]}
    if "const" in schema or "enum" in schema:
        return {"is": schema.get("enum") or [schema["const"]]}
    for key in ("anyOf", "oneOf", "allOf"):
        if key in schema:
            return {"any": [shape(s) for s in schema[key]]}
    match schema.get("type"):
        case "array":
            return {"list": shape(schema["items"])}
        case "object":
            more = schema.get("additionalProperties", True)
            return {"map": shape(more if isinstance(more, dict) else {})}
    return ts_type(schema)


def shapes_ts() -> str:
    """shapes.gen.ts: the fields of each model."""
    by_name, _ = definitions()
    out = HEAD.format(source="the models in backend/") + "export const SHAPES = {\n"
    for name, schema in by_name.items():
        fields = {field: shape(inner) for field, inner in schema.get("properties", {}).items()}
        out += f"  {name}: {json.dumps(fields, ensure_ascii=False)},\n\n"
    return out + "} as const;\n"


def messages_ts() -> str:
    """Return the text of messages.gen.ts: the interfaces of all models, and the constants of state frames."""
    by_name, asked = definitions()
    out = HEAD.format(source="the models in backend/")
    for name, definition in by_name.items():
        out += interface(name, definition, name in asked)
    unions = {"ClientMessage": ClientMessage, "ServerMessage": ServerMessage, "Line": Line}
    for name, union in unions.items():
        names = [m.__name__ for m in get_args(get_args(union)[0])]
        out += f"export type {name} =\n  | " + "\n  | ".join(names) + ";\n\n"
    sections = {
        name: value
        for name, value in vars(binary_frames).items()
        if name.isupper() and isinstance(value, int) and name not in ("VERSION", "FULL", "DELTA")
    }
    closes = {k: v for k, v in vars(Close).items() if k.isupper()}
    out += f"export const WIRE_VERSION = {VERSION};\n"
    out += f"export const HEADER_BYTES = {binary_frames.HEADER.size};\n"
    out += f"export const SECTION_HEADER_BYTES = {binary_frames.SECTION.size};\n"
    out += _const("FRAME", {"FULL": binary_frames.FULL, "DELTA": binary_frames.DELTA})
    out += _const("SECTION", sections)
    out += _const("CLOSE", closes)
    out += "export const DROP_REASONS = [" + ", ".join(f"'{r}'" for r in REASONS) + "] as const;\n"
    out += f"export const GOAL_SEEDS = {goal.GOAL_SEEDS};\nexport const ONE_SIDED_Z = {goal.ONE_SIDED_Z};\n"
    out += f"export const KEPT_AIRS = {KEPT_AIRS};\n"
    out += f"export const MIN_SPEED = {MIN_SPEED:g};\nexport const MAX_SPEED = {MAX_SPEED:g};\n"
    return out


def _const(name: str, values: dict[str, int]) -> str:
    """Return a TypeScript constant object with these values."""
    return (
        f"export const {name} = {{\n" + "".join(f"  {k}: {v},\n" for k, v in values.items()) + "} as const;\n"
    )


def declarations_ts(source: str, name: str, declared: object) -> str:
    """A file with declarations as plain data."""
    text = json.dumps(declared, indent=2, ensure_ascii=False)
    return HEAD.format(source=source) + f"export const {name} = {text} as const;\n"


def commands_ts() -> str:
    """Return the text of commands.gen.ts: the declarations, and one interface with the fields of all commands."""
    _, schema = TypeAdapter.json_schemas([(c, "validation", TypeAdapter(c)) for c in COMMANDS])
    models = schema["$defs"]
    fields: dict[str, list[dict[str, Any]]] = {}
    for command in COMMANDS:
        for name, inner in models.pop(command.__name__)["properties"].items():
            fields.setdefault(name, []).extend(_without_null(inner))
    del fields["do"]
    # What remains are the models that fields refer to.
    types = {
        model: {name: _without_null(inner) for name, inner in x["properties"].items()}
        for model, x in models.items()
    }
    out = declarations_ts("engine/commands", "COMMANDS", {c.name(): c.describe() for c in COMMANDS}) + "\n"
    for model, alternatives in (types | {"CommandFields": fields}).items():
        properties = {name: {"anyOf": schemas} for name, schemas in alternatives.items()}
        out += interface(model, models.get(model, {}) | {"properties": properties}, asked=True)
    return out.rstrip() + "\n"


def _without_null(schema: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the alternatives of a field's schema. An event leaves out a field instead of setting it to null."""
    return [x for x in schema.get("anyOf", [schema]) if x.get("type") != "null"]


def sample_traffic() -> dict[str, Any]:
    """Return the sample workload, and its numbers of nodes for each network size up to 1,000 at which they change."""
    sizes: dict[tuple[object, object], dict[str, object]] = {}
    for nodes in range(1, 1_001):
        workload = proposed_workload(nodes)
        counts = {"subscribers": workload.subscribers, "publishers": workload.publishers}
        sizes.setdefault((workload.subscribers, workload.publishers), {"from_nodes": nodes, **counts})
    return {
        "workload": proposed_workload(1).model_dump(exclude_unset=True),
        "sizes": list(sizes.values()),
    }


def radio_facts() -> list[dict[str, Any]]:
    """Return the facts about each radio model with each of its MACs."""
    return [facts._asdict() for model in get_args(Models) for facts in model.facts()]


def field_titles() -> dict[str, Any]:
    """Return the tables from which the forms title their fields."""
    words = field_titles_module
    return {"units": words.UNITS, "spelled": words.SPELLED, "named": words.NAMED, "labels": words.LABELS}


def secrets() -> dict[str, tuple[str, ...]]:
    """Return the patterns with which the web UI finds the secrets in a device's export."""
    lists = secret_fields
    return {
        "fields": lists.FIELDS,
        "channels": lists.CHANNELS,
        "urls": lists.URLS,
        "marks": lists.EXPORT_MARKS,
    }


def measures_ts() -> str:
    """Return the titles of the built-in protocols' metrics, as far as their declarations do not give them.

    The web UI shows them without a server's sweep, as in a comparison or in a form that has no estimate yet.
    """
    measures = {
        name: x.model_dump()
        for name, x in chart_names.measures_of(MetricNames(dict(BUILT_IN))).items()
        if ("." in name or len(x.model_dump()) > 1) and not name.startswith("sent.")
    }
    families = {name: family._asdict() for name, family in STACKED.items()}
    out = HEAD.format(source="engine/sweeps") + "export const MEASURES = {\n"
    out += "".join(f"  {json.dumps(k)}: {json.dumps(x, ensure_ascii=False)},\n" for k, x in measures.items())
    return out + f"}};\n\nexport const STACKED = {json.dumps(families, ensure_ascii=False)} as const;\n"


def generate() -> dict[Path, str]:
    """The text of each file."""
    metrics = {metric.name: metric.describe() for metric in METRICS}
    removed = {
        name: x.stored.describe() | {"successor": x.successor, "of_routes": x.of_routes}
        for name, x in REMOVED.items()
    }
    accounts = {"causes": {name: cause._asdict() for name, cause in CAUSES.items()}, "layers": LAYERS}
    losses = {"notable": failure_losses.NOTABLE, "lossy_seeds": failure_losses.LOSSY_SEEDS}
    return {
        WIRE / "losses.gen.ts": declarations_ts("engine/sweeps/failure_losses.py", "LOSSES", losses),
        WIRE / "accounts.gen.ts": declarations_ts("engine/run/measure", "ACCOUNTS", accounts),
        WIRE / "measures.gen.ts": measures_ts(),
        WIRE / "messages.gen.ts": messages_ts(),
        WIRE / "shapes.gen.ts": shapes_ts(),
        WIRE / "commands.gen.ts": commands_ts(),
        WIRE / "metrics.gen.ts": declarations_ts("engine/run/measure/metrics.py", "METRICS", metrics),
        WIRE / "removedMetrics.gen.ts": declarations_ts(
            "engine/sweeps/earlier/removed_metrics.py", "REMOVED_METRICS", removed
        ),
        WIRE / "radios.gen.ts": declarations_ts("engine/radios", "RADIOS", radio_facts()),
        WIRE / "secrets.gen.ts": declarations_ts("engine/documents/secret_fields.py", "SECRETS", secrets()),
        WIRE / "titles.gen.ts": declarations_ts("engine/scenario/field_titles.py", "TITLES", field_titles()),
        WIRE / "traffic.gen.ts": declarations_ts("engine/scenario/proposal.py", "TRAFFIC", sample_traffic()),
    }


if __name__ == "__main__":
    for path, text in generate().items():
        path.write_text(text, "utf-8")
