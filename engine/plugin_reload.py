"""Loads edited plug-in files again for the functions of the Python API. Servers and workers keep what they have loaded."""

import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from engine import registry
from engine.core.errors import ScenarioError
from engine.core.origin import Origin
from engine.plugins import load
from engine.plugins.folder import read_source, remember_source


@contextmanager
def current_plugins() -> Iterator[list[str]]:
    """Load the edited files again, and yield a list to which the block adds the names of the protocols that it will use.

    Raises: ScenarioError if the file of such a protocol no longer loads. Any other broken file is no obstacle.
    """
    errors: dict[str, ScenarioError] = {}
    outdated = _outdated()
    for path in dict.fromkeys(origin.path for origin in outdated.values()):
        origins = {name: origin for name, origin in outdated.items() if origin.path == path}
        try:
            _reload(path, origins)
        except ScenarioError as error:
            errors |= dict.fromkeys(origins, error)
            # The old code stays registered, and both engines read its source from this cache.
            for file, text in next(iter(origins.values())).texts.items():
                remember_source(file, text)
    used: list[str] = []
    try:
        yield used
    except ScenarioError:
        # The block may have missed a name or a parameter that only the broken file has.
        if errors:
            raise next(iter(errors.values())) from None
        raise
    for name in used:
        if name in errors:
            raise errors[name]
        if name in outdated and registry.PROTOCOLS[name].origin is outdated[name]:
            problem = f"{outdated[name].file} no longer defines {name}, so its earlier code is used"
            warnings.warn(problem, stacklevel=1)


def _outdated() -> dict[str, Origin]:
    """Return the origins of the registered protocols whose files have been edited, by name."""
    return {name: x.origin for name, x in registry.PROTOCOLS.items() if x.origin and _is_edited(x.origin)}


def _is_edited(origin: Origin) -> bool:
    """Return whether a plug-in's files differ from what was loaded. Without its main file, there is no newer code."""
    if not (origin.text and Path(origin.path).is_absolute() and Path(origin.path).is_file()):
        return False
    try:
        # A package without __init__.py is recorded as an empty file.
        files = ((Path(path), text) for path, text in origin.texts.items())
        return any((read_source(file) if file.exists() else "") != text for file, text in files)
    except ScenarioError:
        return True


def _reload(path: str, outdated: dict[str, Origin]) -> None:
    """Replace the outdated protocols of a file, and add its new protocols. Raises: ScenarioError"""
    own = (name for name, x in registry.PROTOCOLS.items() if x.origin and x.origin.path == path)
    if any(name not in outdated for name in own):
        return  # the present text is loaded already, and lacks these protocols
    specs = load.from_source(path, read_source(Path(path)), registry.BUILT_IN.values())
    # A name that another plug-in has taken over stays with that plug-in.
    registry.add([x for x in specs if x.name in outdated or registry.lacks_plugin(x.name)])
