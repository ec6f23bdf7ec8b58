"""Detects when a user's file, such as `engine.py`, hides one of Ringcast's packages, which have common names."""

import os  # pathlib would slow down `ringcast --help`
import sys
from importlib.util import find_spec


def check_packages(*names: str) -> None:
    """Raise ImportError, naming the file, if Python finds another file instead of one of these packages."""
    for name in names:
        if name in sys.modules:
            origin = getattr(sys.modules[name], "__file__", None)
        else:
            origin = getattr(find_spec(name), "origin", None)
        if origin is None:
            continue
        folder, file = os.path.split(origin)
        is_package = os.path.splitext(file)[0] == "__init__"
        # The genuine package is a folder beside the folder `ringcast`.
        beside = os.path.join(os.path.dirname(folder), "ringcast", "_packages.py")
        if not (is_package and os.path.exists(beside)):
            raise ImportError(
                f"{folder if is_package else origin} hides Ringcast's own package {name!r}. Rename "
                "your file or folder, or start Python in another folder.",
                name=name,
                path=origin,
            )
