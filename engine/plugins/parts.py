"""Finds the functions and classes that belong to a plug-in, and computes its hash."""

import inspect
from collections.abc import Iterable, Iterator, Sequence
from hashlib import blake2b
from types import CodeType, FunctionType, ModuleType
from typing import Any

from engine.core.author_code.annotations import annotations_of
from engine.core.declare import Derived, Layer, ProtocolSpec, fields
from engine.core.source import names, reachable
from engine.layers.application import CHANNELS
from engine.layers.shortcuts import without_on_path
from engine.plain import own_modules
from engine.plain.own_modules import NOT_PLUGINS
from engine.plain.parameters import Parameters
from engine.plain.protocol import Protocol
from engine.plugins.class_hash import Description
from engine.plugins.class_members import is_message
from engine.plugins.loaded_source import source_of
from engine.plugins.watched_sites import SEE, WATCHES


def is_foreign(thing: Any) -> bool:
    """Return whether a function or class may be a plug-in's: it is not from Ringcast, numpy or the standard library."""
    return str(getattr(thing, "__module__", "")).partition(".")[0] not in NOT_PLUGINS


def is_built_in(rule: object) -> bool:
    """Whether a rule is a function of Ringcast's own layers and protocols."""
    return isinstance(rule, FunctionType) and str(rule.__module__).startswith("engine.")


def own_functions(spec: ProtocolSpec) -> list[FunctionType]:
    """The rules, judges and other functions that the plug-in brings, with all that they call."""
    entry_points: list[Any] = [
        *spec.rules,
        spec.check,
        *(spec.objects.functions[::-1] if spec.objects else ()),
    ]
    for layer in spec.layers:
        entry_points += [layer.place, layer.facts, layer.table, layer.check]
        entry_points += vars(layer.judge).values() if layer.judge else ()
    functions = [f for f in reachable(entry_points[::-1]) if is_foreign(f)]
    if spec.objects is None:  # the functions of a class already include what it uses from other modules
        is_file = any(str(f.__module__).startswith(own_modules.PRIVATE) for f in functions)
        for f in functions:  # the list grows while the loop runs
            called = reachable(own_modules.values(own_modules.uses(f, is_file=is_file)))
            functions += [x for x in called if is_foreign(x) and x not in functions]
    return functions


def layer_of(code: CodeType, spec: ProtocolSpec) -> Layer:
    """The highest layer whose rules call this code of the plug-in; the top layer if none does."""
    layer_codes = [
        (layer, f.__code__)
        for layer in reversed(spec.layers)
        for f in reachable(layer.rules)
        if is_foreign(f)
    ]
    layers_with_code = [layer for layer, other in layer_codes if other is code]
    # A fused rule is a copy that has only the name of its original.
    layers_with_name = [layer for layer, other in layer_codes if other.co_name == code.co_name]
    return (layers_with_code or layers_with_name or [spec.layers[-1]])[0]


def own_classes(spec: ProtocolSpec) -> list[type]:
    """The types of state and messages that the plug-in declares."""
    truths = [layer.judge.truth for layer in spec.layers if layer.judge and layer.judge.truth]
    declared = [*(layer.state for layer in spec.layers), *(m.type for m in spec.messages), *truths]
    declared += spec.objects.classes if spec.objects else ()
    return [c for c in declared if is_foreign(c)]


def digest_of(
    spec: ProtocolSpec,
    text: str,
    *,
    modules: Sequence[tuple[str, str]] = (),
    classes: Sequence[type] = (),
    base_digest: str = "",
) -> str:
    """Return a hash, of 16 hexadecimal digits, of everything that determines the plug-in's behaviour in a run.

    text, modules: its sources, as in `Origin`. Without a file, as in a notebook, the declaration is hashed instead.
    classes: for a copy of a protocol's class, the copies of the original's classes, in the original's order.
    base_digest: for such a copy, the hash that its built-in base had when the original was pickled.
    """
    parts = [text or declaration_text(spec), *map(repr, modules)]
    if spec.objects is not None and not text:
        classes = [cls for cls in classes or spec.objects.classes if not is_built_in_class(cls)]
        # All that a built-in base contributes is in one part, which a stored subclass brings along.
        if base_digest := base_digest or digest_of_base(spec):
            parts = [base_digest, _added_declaration(spec, classes)]
        parts += Description(spec.objects.functions, classes).of(classes)
    else:
        functions = own_functions(spec)
        parts += (line for f in functions for line in _function(f, is_file=bool(text)))
        for module, name in (use for f in functions if not text for use in own_modules.uses(f)):
            parts += name, _plain(vars(module)[name])
    return _hash(parts)


def _hash(parts: Iterable[str]) -> str:
    return blake2b("\n".join(parts).encode(), digest_size=8).hexdigest()


def is_built_in_class(cls: type) -> bool:
    return str(cls.__module__).startswith("engine.")


def digest_of_base(spec: ProtocolSpec) -> str:
    """Return the hash of the built-in classes on which a protocol's class builds, or "" if there are none."""
    classes = list(filter(is_built_in_class, spec.nodes.classes))
    parameters = [repr(Parameters(cls).declared) for cls in classes if issubclass(cls, Protocol)]
    return _hash([*parameters, *Description(spec.nodes.functions, classes).of(classes)]) if classes else ""


def _added_declaration(spec: ProtocolSpec, classes: Sequence[type]) -> str:
    """Describe the parameters and messages that these classes of the author add to a built-in base, or declare again."""
    annotated = {name for cls in classes for name in annotations_of(cls)}
    members = {name.upper() for cls in classes for name in vars(cls)}
    parameters = sorted(repr(p._replace(size=None)) for p in spec.params if p.name in annotated)
    messages = sorted(repr((m.name, m.shape, fields(m.type))) for m in spec.messages if m.name in members)
    # The order of the author's methods decides the numbers of their messages.
    order = [[name for name, x in vars(cls).items() if is_message(x)] for cls in classes]
    return repr((parameters, messages, order))


def _function(f: FunctionType, *, is_file: bool) -> Iterator[str]:
    """Yield the texts that stand for a function in the hash: its source, defaults, closure and global constants."""
    inner = inspect.unwrap(f)
    try:
        # The loader keeps the text of a plug-in file, so only an imported module can differ from its file.
        is_kept = is_file or not isinstance(inner, FunctionType)
        definition = inspect.getsource(f) if is_kept else source_of(inner).definition
    except OSError:  # typed at a prompt that keeps no source
        definition = ""
    yield definition or f"{f.__code__.co_code.hex()} {f.__code__.co_names} {_plain(f.__code__.co_consts)}"
    yield _plain([f.__defaults__, *(cell.cell_contents for cell in f.__closure__ or ())])
    # Leave out what recompiling adds: the counter of loops, and the watches of comparisons.
    names_used = sorted(filter(str.isidentifier, names(f.__code__) - {SEE, WATCHES}))
    for name in names_used:
        value = f.__globals__.get(name)
        if isinstance(value, ModuleType):
            yield _plain([vars(value).get(attribute) for attribute in names_used])
        else:
            yield _plain(value)


def _plain(value: object, enclosing: tuple[int, ...] = ()) -> str:
    """Format numbers and strings, also within tuples and lists. Other objects have no stable text, and give ""."""
    if isinstance(value, tuple | list) and id(value) not in enclosing:  # a list may hold itself
        enclosing += (id(value),)
        return f"({', '.join(_plain(x, enclosing) for x in value)})"
    return repr(value) if isinstance(value, int | float | str) else ""


def declaration_text(spec: ProtocolSpec) -> str:
    """Describe the protocol's parameters, messages and layers as text for the hash."""
    # A class's higher limit of channels changes no result, so the class keeps the hash that it had with the usual limit.
    params = (CHANNELS if spec.objects and p.role is CHANNELS.role else p for p in spec.all_params())
    parts: list[Any] = [without_on_path(p)._replace(size=None) for p in params]
    parts += [(m.name, m.shape, fields(m.type)) for m in spec.messages]
    for layer in spec.layers:
        rules = [(m.__name__, _name(f)) for m, f in (*layer.on.items(), *layer.back.items())]
        timers = [(_name(f), period) for f, period in layer.every.items()]
        # An index changes no result, so a plug-in keeps its hash if a built-in layer gains an index.
        variables = tuple(f for f in fields(layer.state) if not isinstance(f.kind, Derived))
        parts.append((layer.name, layer.key, layer.gate, variables, rules, timers))
    return repr(parts)


def _name(rule: object) -> str:
    """Return a rule's name for the hash. Stored hashes fix the name of the rules that call a class's `@message` methods."""
    is_generated = is_built_in(rule) and hasattr(rule, "method")
    return "_receiver.<locals>.receive" if is_generated else str(getattr(rule, "__qualname__", ""))
