"""Detects when a user's file, such as `engine.py`, hides one of Ringcast's packages, which have common names."""

import sys
from importlib.util import find_spec
from pathlib import Path


def check_packages(*names: str) -> None:
    """Raise ImportError, naming the file, if Python finds another file instead of one of these packages."""
    for name in names:
        if name in sys.modules:
            origin = getattr(sys.modules[name], "__file__", None)
        else:
            origin = getattr(find_spec(name), "origin", None)
        if origin is None:
            continue
        path = Path(origin)
        is_package = path.stem == "__init__"
        # The genuine package is a folder beside the folder `ringcast`.
        if not (is_package and (path.parents[1] / "ringcast" / "_packages.py").exists()):
            raise ImportError(
                f"{path.parent if is_package else path} hides Ringcast's own package {name!r}. Rename "
                "your file or folder, or start Python in another folder.",
                name=name,
                path=origin,
            )
