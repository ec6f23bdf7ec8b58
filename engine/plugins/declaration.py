"""Finds errors in a plug-in's declaration before it runs, and gives each a source line and a remedy."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from keyword import iskeyword
from math import inf
from numbers import Integral, Real
from typing import Any, NamedTuple, get_args, get_origin

from engine.core.author_code.annotations import field_hints, signature_of
from engine.core.declare import SLOTS_AND_TRAILER, Ints, Layer, Message, Param, ProtocolSpec, fields
from engine.core.errors import PluginError, ProtocolBug
from engine.core.origin import Origin
from engine.core.promises import Assumption, Promises
from engine.plugins import classes, places
from engine.plugins.bookkeeping import LIMITS
from engine.plugins.containers import container_named, instead_of

NAME = re.compile(r"[A-Za-z][A-Za-z0-9_-]{0,39}")
NAME_RULE = "up to 40 letters, digits, - and _, with a letter first"
AXES = ("slot", "pos", "near", "channel", "node")
SHAPES = ("publication", "subscription", "structure", "local")
CONTAINERS = ("Column[int]", 'Annotated[Table[int], "slot"]', 'Annotated[Cube[int], "slot", "channel"]')


class Mistake(NamedTuple):
    """An error in a declaration. `places.of` finds its source line from `at` and `field`."""

    problem: str
    remedy: str
    at: Any = None
    field: str = ""


def check_declaration(spec: ProtocolSpec, origin: Origin) -> None:
    """Raise PluginError for the first error in the declaration. Each group of checks relies on the groups before it."""
    checks = (
        _structure, _assumptions, _promises, _names, _parameters, _state_types, _message_types, _metrics, _rules,
        _handlers,
    )  # fmt: skip
    try:
        mistake = next((found for check in checks for found in check(spec)), None)
    except Exception as error:  # a declaration may hold any object
        guide = "declared-protocols" if spec.objects is None else "your-own-protocol"
        remedy = f"Compare its arguments and their types with docs/{guide}.md"
        mistake = Mistake(f"the declaration cannot be read: {error}", remedy)
    if mistake is not None and spec.objects is not None:
        # For a protocol that is written as a class, point at the class attribute from which the faulty part came.
        attribute = "promises" if mistake.field else "name" if mistake.at == spec.name else str(mistake.at)
        raise PluginError(*classes.place_of(spec.objects.cls, attribute), mistake.problem, mistake.remedy)
    if mistake is not None:
        raise PluginError(*places.of(origin, mistake.at, mistake.field), mistake.problem, mistake.remedy)


def _structure(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in the protocol's name, and arguments of the protocol or its layers that have the wrong type."""
    if not (type(spec.name) is str and NAME.fullmatch(spec.name)):
        yield Mistake(f"{spec.name!r} cannot be the name of a protocol", f"Use {NAME_RULE}", spec.name)
    if not spec.layers:
        yield Mistake(
            "the protocol has no layers", "Give them from the bottom up: layers=(SUBSCRIPTIONS, MINE)"
        )
    if spec.promises is not None and type(spec.promises) is not Promises:
        yield Mistake(
            "`promises` is not a Promises", "Write promises=Promises({Promise.BURST: 'the reason'})"
        )
    # Each item is (argument name, its value, required type of its items, name of its layer or None).
    tuple_arguments: list[tuple[str, Any, type, Any]] = [
        ("params", spec.params, Param, None),
        ("requests", spec.requests, Message, None),
    ]
    for layer in spec.layers:
        tuple_arguments += [
            ("params", layer.params, Param, layer.name),
            ("messages", layer.messages, Message, layer.name),
        ]
        for name in ("on", "every", "back"):
            if not isinstance(getattr(layer, name), Mapping):
                remedy = 'Write on={MessageClass: rule} and every={rule: "name_of_its_period"}'
                yield Mistake(f"`{name}` of layer {layer.name} is not a dictionary", remedy, layer.name)
    for name, value, kind, layer_name in tuple_arguments:
        if not (isinstance(value, tuple) and all(isinstance(x, kind) for x in value)):
            remedy = f"Write {name}=({kind.__name__}(…),), with a comma even after a single item"
            yield Mistake(f"`{name}` is not a tuple of {kind.__name__}", remedy, layer_name)


def _assumptions(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in the assumptions of the protocol's `Promises`."""
    assumptions: Any = spec.promised.assumptions
    remedy = 'Import Assumption from ringcast.declare, and write assumptions={Assumption.FIFO: "the reason"}'
    if not isinstance(assumptions, Mapping):
        yield _wrong_field("assumptions", "a dictionary", remedy)
    for assumption, reason in assumptions.items():
        if assumption not in list(Assumption):
            yield Mistake(f"{assumption!r} is not an assumption", remedy, field="assumptions")
        if not (isinstance(reason, str) and reason.strip()):
            yield Mistake(f"the assumption {assumption} has no reason", remedy, field="assumptions")


def _promises(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in the other fields of the protocol's `Promises`."""
    promises: Any = spec.promised
    if promises.subscribe_s is not None and not _is_amount(promises.subscribe_s, Real):
        remedy = (
            "Give the seconds until a new subscription is served, such as subscribe_s=2.0, or leave it out"
        )
        yield _wrong_field("subscribe_s", "a number of seconds from 0 on", remedy)
    if not _is_amount(promises.stores, Integral):
        remedy = (
            "Give the number of publications that are kept for a disconnected subscriber, such as stores=16"
        )
        yield _wrong_field("stores", "a whole number from 0 on", remedy)
    if not isinstance(promises.reconstructed, tuple):
        remedy = "Write reconstructed=(Promise.CHURN,), with a comma even after a single item"
        yield _wrong_field("reconstructed", "a tuple", remedy)
    for promise in promises.reconstructed:
        if promise not in list(promises.weaknesses):
            problem = f"`reconstructed` lists {str(promise)!r}, which is not one of the weaknesses"
            remedy = "List only promises that are keys of the first argument of Promises(…)"
            yield Mistake(problem, remedy, field="reconstructed")


def _wrong_field(field: str, expected: str, remedy: str) -> Mistake:
    return Mistake(f"`{field}` of the promises is not {expected}", remedy, field=field)


def _is_amount(value: Any, kind: type) -> bool:
    """Whether the value is a finite, non-negative number of the type `kind`, and not a bool."""
    return isinstance(value, kind) and not isinstance(value, bool) and 0 <= float(value) < inf  # type: ignore[arg-type]


def _names(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors for invalid or duplicate names of layers, layer keys and parameters."""
    keys, params = [layer.key for layer in spec.layers], [p.name for p in spec.all_params()]
    for name in (*keys, *params):
        if not name.isidentifier() or iskeyword(name) or name.startswith("_"):
            yield Mistake(f"{name!r} is not a valid Python name", "Use letters, digits and _", name)
    layer_names = [layer.name for layer in spec.layers]
    # The state reserves the keys "env", "par" and "content".
    for category, all_names in (
        ("key", ["env", "par", "content", *keys]),
        ("layer", layer_names),
        ("parameter", params),
    ):
        for name, count in Counter(all_names).items():
            if count > 1:
                yield Mistake(f"the {category} {name!r} is taken", "Rename it, or declare it only once", name)


def _is_unlimited(p: Param, spec: ProtocolSpec) -> bool:
    """Whether a class's parameter has an infinite default, which is allowed beside its range."""
    return spec.objects is not None and abs(p.default) == inf


def _parameters(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in the defaults, choices and ranges of parameters."""
    for p in spec.all_params():
        if p.optional and p.default is None:
            continue
        if p.kind not in ("choice", "node", "int", "float", "text"):
            remedy = 'Use an int or a float, 0 or 1 for a switch, or choices=(("value", "its meaning"), …)'
            yield Mistake(f"the default of {p.name} is {p.default!r}", remedy, p.name)
        if p.kind == "choice" and not all(type(c) is tuple and len(c) == 2 for c in p.choices):
            remedy = 'Write choices=(("value", "its meaning"), …)'
            yield Mistake(f"the choices of {p.name} are not pairs", remedy, p.name)
        if p.kind == "choice" and p.default not in dict(p.choices):
            yield Mistake(f"the default of {p.name} is none of its choices", "Use one of them", p.name)
        if p.kind in ("int", "float") and not (p.lo <= p.default <= p.hi or _is_unlimited(p, spec)):
            problem = f"the default of {p.name} is outside its range, {p.lo:g} to {p.hi:g}"
            remedy = "Give the parameter its range: lo=…, hi=…"
            if spec.objects is not None:
                remedy = "Change the default, or the range in its annotation"
            elif p.lo == p.hi == 0:
                problem = f"the parameter {p.name} has no range"
                example = f"lo={min(0, 2 * p.default)}, hi={max(0, 10 * p.default)}"
                remedy = f'Give its lowest and highest value, as in Param("{p.name}", {p.default}, {example})'
            yield Mistake(problem, remedy, p.name)


def _state_types(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in each layer's classes: unreadable declarations, and the axes and the gate of its state."""
    size_parameters = [p.name for p in (*spec.all_params(), *LIMITS) if p.kind == "int"]
    for layer in spec.layers:
        for declared in (layer.state, *layer.on, *layer.back, *(message.type for message in layer.messages)):
            yield from _readable(declared, layer)
        hints = field_hints(layer.state)
        for state_field in fields(layer.state):
            for axis in state_field.axes:
                if not (
                    type(axis) is str
                    and (axis.isdigit() or axis in (*AXES, SLOTS_AND_TRAILER, *size_parameters))
                ):
                    remedy = f'Write in quotes {", ".join(AXES)}, a number such as "16", or an int parameter'
                    yield Mistake(f"{axis!r} is not an axis", remedy, layer.state, state_field.name)
            # A field has one level of lists for the nodes, and one for each of its at most two axes.
            if _depth(hints[state_field.name]) != len(state_field.axes) + 1 or len(state_field.axes) > 2:
                problem = f"the type of {state_field.name} does not fit its axes"
                remedy = f"Write {CONTAINERS[0]} for one number per node, {CONTAINERS[1]} for a row, or {CONTAINERS[2]}"
                yield Mistake(problem, remedy, layer.state, state_field.name)
        if layer.gate and layer.gate not in hints:
            yield Mistake(f"the gate {layer.gate!r} is not a field", "Name a flag of this layer", layer.gate)


def _message_types(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in the shapes and fields of messages."""
    for message in spec.messages:
        if message.shape not in SHAPES:
            yield Mistake(
                f"{message.shape!r} is not a message shape", f"Use {', '.join(SHAPES)}", message.shape
            )
        hints = field_hints(message.type)
        if message.targets and message.targets not in hints:
            remedy = f"Name the field of {message.type.__name__} that holds the subscribers"
            yield Mistake(f"the targets {message.targets!r} are not a field", remedy, message.targets)
        for name, hint in hints.items():
            if hint is not int and not (hint == Ints and name == list(hints)[-1] and "size" in hints):
                remedy = "Declare it as int. Only the last field may be a list: Ints, after a field `size`"
                yield Mistake(
                    f"{message.type.__name__}.{name} is not a whole number", remedy, message.type, name
                )


def _metrics(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in the protocol's own metrics: a name that two layers use, and a title or unit that is not text."""
    column_counts = Counter(metric.column(name) for name, metric in spec.own_metrics)
    for name, metric in spec.own_metrics:
        location = name if spec.objects is None else "metrics"
        if column_counts[metric.column(name)] > 1:
            yield Mistake(
                f"two layers have the metric {metric.column(name)}", "Rename one of the fields", location
            )
        if metric.lo != 0 or not all(isinstance(text, str) for text in (metric.label, metric.unit)):
            remedy = f'Write {type(metric).__name__}("its title", unit="its unit")'
            yield Mistake(f"the metric {name} has wrong arguments", remedy, location)


def _readable(declared: Any, layer: Layer) -> Iterator[Mistake]:
    """Yield errors if a state or message class is not a NamedTuple, or if its fields have invalid declarations."""
    if not (isinstance(declared, type) and hasattr(declared, "_fields")):
        name = getattr(declared, "__name__", repr(declared))
        remedy = "Declare state and messages as `class Name(NamedTuple)`, and write on={MessageClass: rule}"
        kind = declared if isinstance(declared, type) else type(declared)
        if declared is layer.state and kind.__module__ in ("builtins", "collections"):
            container = container_named(kind.__name__)
            remedy = instead_of(container, layer.key, "seen", has_state=False) if container else remedy
        yield Mistake(
            f"{name} is not a NamedTuple", remedy, declared if isinstance(declared, type) else layer.name
        )
    try:
        fields(declared)
    except (NameError, TypeError, ProtocolBug) as error:
        # If the error's message begins with "Class.field", it names the faulty field. The caller reports only the first
        # mistake, so the more specific remedies are yielded first.
        remedy, field = "Correct the annotation of that field", str(error).partition(" ")[0].partition(".")[2]
        if isinstance(error, ProtocolBug) and error.remedy:
            yield Mistake(str(error), error.remedy, declared, field)
        if field in getattr(declared, "_fields", ()) and _entry_type(declared, field) is bool:
            example = "Column[int]" if declared is layer.state else "int"
            remedy = f"Hold 0 or 1 in an int: import Flag, and write `{field}: Annotated[{example}, Flag()]`"
            yield Mistake(str(error), remedy, declared, field)
        if declared is layer.state and field in getattr(declared, "_fields", ()):
            remedy = _instead_of_field(layer, field) or remedy
        yield Mistake(str(error), remedy, declared)


def _instead_of_field(layer: Layer, field: str) -> str:
    """Return advice on what to declare instead, if this state field is a set, dictionary or similar; otherwise ""."""
    hint = _entry_type(layer.state, field)
    container = container_named(getattr(get_origin(hint) or hint, "__name__", ""))
    return container and instead_of(container, layer.key, field, has_state=True)


def _entry_type(declared: type, field: str) -> Any:
    """Return the innermost element type of a field that is declared as nested lists."""
    hint = field_hints(declared)[field]
    while get_origin(hint) is list and get_args(hint):
        hint = get_args(hint)[0]
    return hint


def _depth(hint: Any) -> int:
    """Return how many levels of lists an annotation has."""
    return 1 + _depth(get_args(hint)[0]) if get_origin(hint) is list else 0


def _rules(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors in the rules: wrong arguments, invalid periods, and returned messages that never arrive."""
    periods = [p.name for p in spec.all_params() if p.kind in ("int", "float") and p.lo > 0]
    for layer in spec.layers:
        for rule in (*layer.on.values(), *layer.back.values()):
            yield from _takes(rule, "st, net, v, j, m", layer)
        for timer, period in layer.every.items():
            yield from _takes(timer, "st, net, v", layer)
            if period not in periods:
                remedy = 'Write every={rule: "tick_s"} and params=(Period("tick_s", 1.0),)'
                yield Mistake(f"the period {period!r} is not a parameter above 0", remedy, layer.name)
        for message in layer.back:
            if not any(message in other.on for other in spec.layers):
                remedy = f"Add {message.__name__} to `on`"
                yield Mistake(f"{message.__name__} comes back, but never arrives", remedy, message)


def _handlers(spec: ProtocolSpec) -> Iterator[Mistake]:
    """Yield errors for messages without exactly one handler, and for requests that no application makes."""
    handler_counts = Counter(m for layer in spec.layers for m in layer.on)
    for m in spec.messages:
        name = m.type.__name__
        if handler_counts[m.type] > 1:
            layers = " and ".join(repr(layer.name) for layer in spec.layers if m.type in layer.on)
            problem = f"{name} has {handler_counts[m.type]} rules, in the layers {layers}"
            remedy = f"Remove {name} from `on` in all but one of these layers"
            yield Mistake(problem, remedy, m.type)
        elif not handler_counts[m.type]:
            problem = f"{name} has no rules"
            yield Mistake(problem, f"Give one layer a rule for it: on={{{name}: on_{name.lower()}}}", m.type)
        # These two modules define the application's requests, which arrive only if the protocol lists them as requests.
        if m not in spec.requests and m.type.__module__ in (
            "engine.layers.application",
            "engine.layers.by_content",
        ):
            yield Mistake(
                f"no application asks for {name}", "Put SUBSCRIPTIONS first in `layers`, or give `requests`"
            )


def _takes(rule: Any, arguments: str, layer: Layer) -> Iterator[Mistake]:
    """Yield an error if the rule cannot be called with these comma-separated arguments."""
    try:
        signature_of(rule).bind(*arguments.split(", "))
    except TypeError, ValueError:
        name = getattr(rule, "__name__", repr(rule))
        location = rule if hasattr(rule, "__code__") else layer.name
        yield Mistake(
            f"{name} cannot be called as a rule",
            f"Give a function with the arguments ({arguments})",
            location,
        )
