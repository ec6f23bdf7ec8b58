"""Maps the names in stored code to the places where Ringcast has them now.

Plug-in texts, pickles and the `Code:` lines of lessons all use this table. Renaming something that they may name costs a
row here. Python's own import system does not read the table, so no other program can rely on an old name.
"""

from collections.abc import Sequence
from importlib import import_module
from types import ModuleType

_MPL_SCANS = "bitmap clear_entry find_entry forget_if_expired lowest_entry make_room offers_news summarise"
MOVED = {
    **{f"engine.layers.mpl_sets:{x}": f"engine.plugins.earlier.mpl_scans:{x}" for x in _MPL_SCANS.split()},
    "backend.python.checks": "ringcast._checks",
    "backend.real._inbox": "backend.real.delivery.inbox",
    "engine.compat._mpl_scans": "engine.plugins.earlier.mpl_scans",
    "engine.core._own_metrics": "engine.core.own_metrics",
    "engine.layers._good_links": "engine.layers.good_links",
    "engine.layers._index_lists": "engine.layers.index_lists",
    "engine.layers._shortcuts": "engine.layers.shortcuts",
    "engine.layers._shown": "engine.layers.shown",
    "engine.layers._slices": "engine.layers.slices",
    "engine.layers.on_ring:NON_TREE": "engine.layers.shortcuts:NON_TREE",
    "engine.layers.zones:leads": "engine.layers.zone_state:leads",
    "engine.plain._node_numbers": "engine.plain.node_numbers",
    "engine.plain._set_views": "engine.plain.set_views",
    "engine.plugin_transfer:_cached": "engine.plugins.pickles:make_cached",
    "engine.plugins._pickles": "engine.plugins.pickles",
    "engine.plugins._pickles:_cached": "engine.plugins.pickles:make_cached",
    "engine.plugins._pickles:_dispatcher": "engine.plugins.pickles:make_dispatcher",
    "engine.plugins._pickles:_make_class": "engine.plugins.pickles:make_class",
    "engine.plugins._pickles:_set_function": "engine.plugins.pickles:set_function",
    "engine.plugins.pickles:_cached": "engine.plugins.pickles:make_cached",
    "engine.plugins.pickles:_dispatcher": "engine.plugins.pickles:make_dispatcher",
    "engine.plugins.pickles:_make_class": "engine.plugins.pickles:make_class",
    "engine.plugins.pickles:_set_function": "engine.plugins.pickles:set_function",
}
"""The present place of each stored MODULE:NAME, or of a whole MODULE."""


def present_module(module: str) -> str:
    """Return the present name of a module that stored code names."""
    return MOVED.get(module, module)


def present_name(module: str, name: str) -> tuple[str, str]:
    """Return the present module and name of a function, class or constant that stored code names."""
    if (place := MOVED.get(f"{module}:{name}")) is None:
        return present_module(module), name
    module, name = place.split(":")
    return module, name


def stand_in(module: str, names: Sequence[str]) -> ModuleType | None:
    """Return a module from which `from MODULE import NAMES` can take these names, or None if none of them has moved."""
    places = {name: present_name(module, name) for name in names}
    if all(place == (module, name) for name, place in places.items()):
        return None
    found = ModuleType(module)
    vars(found).update(vars(import_module(present_module(module))))
    for name, (home, new) in places.items():
        if new in (there := vars(import_module(home))):
            setattr(found, name, there[new])
    return found
