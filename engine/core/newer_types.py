"""Names the built-in types that Python 3.15 has added. On Python 3.14 they are classes without any objects."""

import builtins
import types
from typing import Any

FrozenDict: Any = getattr(builtins, "frozendict", type("frozendict", (), {}))
Sentinel: Any = getattr(builtins, "sentinel", type("sentinel", (), {}))
LazyImport: Any = getattr(types, "LazyImportType", type("lazy_import", (), {}))
DICTIONARIES: tuple[type[dict[Any, Any]], ...] = (dict, FrozenDict)
"""The classes for `isinstance`, because a `frozendict` is not a `dict`."""
