"""Records the engine version and the plug-ins in a share link, and checks whether this Ringcast can reproduce its run."""

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.registry import digest_of, lacks_plugin, protocols
from engine.scenario.scenario import Scenario
from engine.scenario.share_link import Shared


def shared(scenario: Scenario) -> Shared:
    """Return the content of a share link to the start of this scenario, with the engine version and the needed plug-ins."""
    known = protocols()
    choices = [scenario.protocol, *(variant.protocol for variant in scenario.compare)]
    specs = [known.get(choice.name) for choice in choices if choice]
    plugins = {spec.name: (spec.origin.file, spec.origin.digest) for spec in specs if spec and spec.origin}
    return Shared(scenario, ENGINE_VERSION, plugins=plugins)


def require_plugins(link: Shared) -> None:
    """Raises ScenarioError if the link needs a plug-in that is not loaded. A link never loads one."""
    for name, (file, _) in link.plugins.items():
        if lacks_plugin(name):
            allowed = f"a Ringcast that was started with --plugin {file}, or ringcast.register in Python"
            raise ScenarioError(
                "link", name, allowed, f"this link needs the plug-in {file}, with the protocol {name}"
            )


def differences(link: Shared) -> str | None:
    """Return a note if the link was made with another engine version or other plug-ins, and None otherwise."""
    notes = []
    if link.engine != ENGINE_VERSION:
        ours = f"Engine {ENGINE_VERSION} simulates the same document, but the results may differ."
        notes.append(f"This link was made with engine {link.engine}. {ours}")
    for name, (file, digest) in link.plugins.items():
        if lacks_plugin(name):
            notes.append(f"This link needs the plug-in {file}, with the protocol {name}.")
        elif digest_of(name) != digest:
            notes.append(
                f"This link was made with another version of the plug-in {file}. The results may differ."
            )
    return " ".join(notes) or None
