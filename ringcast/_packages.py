"""Ringcast's other packages have common names. A user's own file of such a name hides them from Python."""

import sys
from importlib.util import find_spec
from pathlib import Path


def check_packages(*names: str) -> None:
    """Raises: ImportError naming the file that Python finds instead of one of these packages."""
    for name in names:
        if name in sys.modules:
            origin = getattr(sys.modules[name], "__file__", None)
        else:
            origin = getattr(find_spec(name), "origin", None)
        if origin is None:
            continue
        path = Path(origin)
        is_package = path.stem == "__init__"
        if not (is_package and (path.parents[1] / "ringcast" / "_packages.py").exists()):
            raise ImportError(
                f"{path.parent if is_package else path} hides Ringcast's own package {name!r}. Rename "
                "your file or folder, or start Python in another folder.",
                name=name,
                path=origin,
            )
