"""Gives source files the paths under which results store them. A full path usually contains the name of a user."""

from collections.abc import Mapping
from itertools import count
from pathlib import PurePath
from typing import Any


class RelativePaths:
    """Names each file relative to the folder from which it was imported, as in `study.py` or `parts/costs.py`.

    A path relative to the script would not do, because the path to a module elsewhere can name any folder.
    """

    def __init__(self) -> None:
        self._paths: dict[str, str] = {}

    def of(self, path: str, module: str = "") -> str:
        """Return the stored path of a file of this module. The first answer for a file stays, and is unique."""
        if path not in self._paths:
            file, names = PurePath(path), tuple(module.split("."))
            packages = names if file.stem == "__init__" else names[:-1]
            folders = packages if file.parent.parts[-len(packages) :] == packages else ()
            relative = "/".join([*folders, file.name])
            candidates = (relative if k == 1 else f"{k}/{relative}" for k in count(1))
            self._paths[path] = next(x for x in candidates if x not in self._paths.values())
        return self._paths[path]

    def of_module(self, namespace: Mapping[str, Any]) -> dict[str, Any]:
        """Return the stored values of `__file__` and `__path__`, as far as a module with these globals has them."""
        name, file = str(namespace.get("__name__")), namespace.get("__file__")
        found: dict[str, Any] = {"__file__": self.of(str(file), name)} if file else {}
        return found | ({"__path__": [name.replace(".", "/")]} if "__path__" in namespace else {})
