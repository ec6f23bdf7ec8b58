"""Completes the declaration of a plug-in whose text is older than the built-in layers that it imports.

A copy of a built-in protocol declares its own state. The layers have since gained counts of overflows, the parameters of
storm limits, the groups of the neighbourhood, early renewal and the index of MPL's buffer, so the loader adds whatever the
imported functions need. None of these changes a result by itself.
"""

import sys
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from types import FunctionType, ModuleType
from typing import Annotated, Any, NamedTuple, get_type_hints

from engine.core.declare import CROWDED, Column, Derived, Layer, ProtocolSpec, Table
from engine.core.declare import fields as fields_of
from engine.core.source import names, reachable
from engine.layers.mpl_sets import RESENDING, Mpl
from engine.layers.neighbourhood import NEIGHBOURHOOD, Hood
from engine.plugins.bookkeeping import LIMITS, STATISTICS
from engine.plugins.earlier import mpl_scans
from engine.plugins.parts import is_built_in
from engine.protocols import mpl


def completed(spec: ProtocolSpec) -> ProtocolSpec:
    """Return the plug-in's protocol with the state fields and parameters that its imported built-in functions need.

    A plug-in for an earlier version declares its own state, and lacks what these functions have started to use since.
    """
    spec, functions = _with_mpl_index(spec), _functions(spec.rules)
    names_used = {name for f in functions if is_built_in(f) for name in names(f.__code__)}
    layers, declared = [], {p.name for p in spec.all_params()}
    for layer in spec.layers:
        hints = _hints(layer.state)
        # Add the bookkeeping fields of this layer's tables, if a built-in function reads them.
        kinds = {name: kind for table, x in STATISTICS.items() if table in hints for name, kind in x.items()}
        # A field that exists only under a condition (`needs`) must have an axis, so it becomes a table of length 1.
        added_fields = tuple(
            (field_name, Annotated[Table[int], "1", x] if x.needs else Annotated[Column[int], x])
            for field_name, x in kinds.items()
            if field_name in names_used and field_name not in hints
        )
        # The built-in neighbourhood rules also need the fields for nodes with more neighbours than they may use.
        if layer.key == NEIGHBOURHOOD.key and "heard_group" in names_used:
            missing = (f.name for f in fields_of(Hood) if f.kind.needs == CROWDED and f.name not in hints)
            added_fields += tuple((name, _hints(Hood)[name]) for name in missing)
        # A parameter is needed if it is the size of a table. Those that functions read go to the top layer.
        needed = {axis for f in fields_of(layer.state) for axis in f.axes} | (
            names_used if layer is spec.layers[-1] else set()
        )
        params = tuple(p for p in LIMITS if p.name in needed - declared)
        declared |= {p.name for p in params}
        state = _extended(layer.state, _home(layer, functions), added_fields) if added_fields else layer.state
        layers.append(
            replace(layer, state=state, params=(*layer.params, *params)) if added_fields or params else layer
        )
    return with_holding(replace(spec, layers=tuple(layers)))


def with_holding(spec: ProtocolSpec) -> ProtocolSpec:
    """Declare how a plug-in that is derived from a built-in protocol holds publications, so that it keeps its counts.

    Copies of MPL up to version 2.4.0 lack `resending`. Conversely, `replace` passes on declarations that may be untrue
    for the plug-in. So exactly the layers with MPL's fields get MPL's `resending`, unless they declare their own.
    """

    def declared(layer: Layer) -> Layer:
        if layer.resending not in (None, RESENDING):
            return layer
        is_copy = getattr(layer.state, "_fields", ()) == Mpl._fields
        return replace(layer, resending=RESENDING if is_copy else None)

    return replace(spec, layers=tuple(map(declared, spec.layers)), holds_only_to_send=False)


def _with_mpl_index(spec: ProtocolSpec) -> ProtocolSpec:
    """Add the index of MPL's buffer to a plug-in that imports rules which use it.

    Code for version 2.3.0 may write the buffer without updating the index. `indexed` then starts so low that it never
    becomes positive, and the imported rules rebuild the index whenever they need it.
    """
    functions = _functions(spec.rules)
    layer = next((x for x in spec.layers if x.key == mpl.FORWARDING.key), None)
    if layer is None or not any(is_built_in(f) and "indexed" in names(f.__code__) for f in functions):
        return spec
    hints = _hints(layer.state)
    fields = {
        f.name: _hints(Mpl)[f.name]
        for f in fields_of(Mpl)
        if isinstance(f.kind, Derived) and f.name not in hints
    }
    others = (f for f in functions if not is_built_in(f) or f.__module__ == mpl_scans.__name__)
    own_names = {name for f in others for name in names(f.__code__)}
    # Messages have fields of these names too, so only code that also names the layer's state can write the buffer.
    may_write = layer.key in own_names and own_names & {"seed", "sequence", "buffered_at"}
    if may_write and "store_message" not in own_names:
        fields["indexed"] = Annotated[Column[int], Derived(lo=-(1 << 62), start=-(1 << 62))]
    if not fields:
        return spec
    extended = replace(layer, state=_extended(layer.state, _home(layer, functions), tuple(fields.items())))
    return replace(spec, layers=tuple(extended if x is layer else x for x in spec.layers))


def _home(layer: Layer, used: set[FunctionType]) -> str:
    """Return the module for an extended state class. Only classes in the plug-in's own modules are sent to workers."""
    plugin_modules = sorted({thing.__module__ for thing in used if not is_built_in(thing)})
    home = layer.state.__module__
    return plugin_modules[0] if plugin_modules and home.startswith("engine.") else home


def _functions(rules: Iterable[Any]) -> set[FunctionType]:
    """Return the rules and all functions that they call, also through a module attribute or a closure."""
    functions: set[FunctionType] = set()
    unvisited = list(rules)
    while unvisited:
        discovered = set(reachable(f.func if isinstance(f, partial) else f for f in unvisited)) - functions
        functions |= discovered
        unvisited = [thing for f in discovered if not is_built_in(f) for thing in _held_by(f)]
    return functions


def _held_by(f: FunctionType) -> Iterator[object]:
    """Yield the values that a function may use: its globals, defaults, closure, and attributes of modules among these."""
    names_used = names(f.__code__)
    values = [*(f.__globals__.get(name) for name in names_used), *(f.__defaults__ or ())]
    for cell in f.__closure__ or ():
        with suppress(ValueError):  # the variable has no value yet
            values.append(cell.cell_contents)
    for thing in values:
        yield from map(vars(thing).get, names_used) if isinstance(thing, ModuleType) else (thing,)


def _hints(state: type) -> dict[str, Any]:
    """Return the annotation of each field of a state class, including its `Annotated` metadata."""
    return get_type_hints(state, include_extras=True)


@cache
def _extended(state: type, module: str, fields: tuple[tuple[str, Any], ...]) -> type:
    """Return the state class with further fields. They come last, so corruption draws the same values for the others."""
    # The name lists the added fields, so that different extensions of one class get different names.
    name = "_".join([state.__name__, *(field for field, _ in fields)])
    make: Any = NamedTuple
    extended: type = make(name, list((_hints(state) | dict(fields)).items()))
    extended.__module__, extended.__doc__ = module, state.__doc__
    defaults = getattr(state, "_field_defaults", {})
    extended._field_defaults = {key: defaults[key] for key in defaults.keys() - dict(fields).keys()}  # type: ignore[attr-defined]
    # Keep the public methods of the original class.
    for key, method in vars(state).items():
        if isinstance(method, FunctionType) and not key.startswith("_"):
            setattr(extended, key, method)
    if module in sys.modules:  # numba's cache finds a class by its module and name
        setattr(sys.modules[module], name, extended)
    return extended
