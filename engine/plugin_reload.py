"""Loads edited plug-in files again for the functions of the Python API. Servers and workers keep what they have loaded."""

import sys
import warnings
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from engine import registry
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.origin import Origin
from engine.plugins import inputs, load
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
    kept = {name for name, origin in outdated.items() if registry.PROTOCOLS[name].origin is origin}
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
        if name in kept and registry.PROTOCOLS[name].origin is outdated[name]:
            problem = f"{outdated[name].file} no longer defines {name}, so its earlier code is used"
            warnings.warn(problem, stacklevel=1)


def follow_values(specs: Iterable[ProtocolSpec]) -> bool:
    """Bring the hashes of these registered protocols up to date with the values in memory. Return whether any has changed.

    A run simply uses these values, so only a sweep needs this. Raises: ScenarioError
    """
    has_changed = False
    for spec in specs:
        if (origin := spec.origin) is None or registry.PROTOCOLS.get(spec.name) is not spec:
            continue
        before = inputs.inputs_of(spec)
        if origin.text:
            # Workers load the file, so they lack what has been put into its variables since.
            if _has_file(origin) and inputs.present_inputs(spec).values != before.values:
                _reload(origin.path, {k: x.origin for k, x in _protocols_of(origin.path).items() if x.origin})
                has_changed = True
            continue
        has_changed |= inputs.record(spec).digest != before.digest
        if (now := load.with_present_values(spec)).name == spec.name and now.origin != origin:
            registry.add([now])
            has_changed = True
    return has_changed


def _protocols_of(path: str) -> dict[str, ProtocolSpec]:
    return {
        k: x for k, x in registry.PROTOCOLS.items() if x.origin and x.origin.text and x.origin.path == path
    }


def _has_file(origin: Origin) -> bool:
    return bool(origin.text) and Path(origin.path).is_absolute() and Path(origin.path).is_file()


def _outdated() -> dict[str, Origin]:
    """Return the origins of the registered protocols whose files or inputs have changed, by name."""
    return {name: x.origin for name, x in registry.PROTOCOLS.items() if x.origin and _is_edited(x)}


def _is_edited(spec: ProtocolSpec) -> bool:
    """Return whether a plug-in's files or inputs differ from what was loaded. Without its main file, nothing is newer."""
    if (origin := spec.origin) is None or not _has_file(origin):
        return False
    if (record := inputs.recorded(spec)) and record.changes():
        return True
    try:
        # A package without __init__.py is recorded as an empty file.
        files = ((Path(path), text) for path, text in origin.texts.items())
        return any((read_source(file) if file.exists() else "") != text for file, text in files)
    except ScenarioError:
        return True


def _reload(path: str, outdated: dict[str, Origin]) -> None:
    """Replace the outdated protocols of a file, and add its new protocols. Raises: ScenarioError"""
    if any(name not in outdated for name in _protocols_of(path)):
        return  # the present text is loaded already, and lacks these protocols
    # A name that another plug-in has taken over stays with that plug-in.
    if registry.add_file(Path(path), lambda name: name in outdated or registry.lacks_plugin(name)):
        sys.stderr.write(f"loaded {Path(path).name} again, because it or what it reads has changed\n")
