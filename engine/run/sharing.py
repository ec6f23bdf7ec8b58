"""Records in a share link what its run depends on, and checks whether this Ringcast can reproduce that run."""

from collections.abc import Sequence

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.registry import digest_of, lacks_plugin, protocols
from engine.run.setup.settled import settled
from engine.run.setup.setup import Setup
from engine.scenario.automatic.record import Automatic, automatic_values, with_compared_runs
from engine.scenario.automatic.shared_times import compared_run
from engine.scenario.scenario import Scenario
from engine.scenario.share_link import Shared


def shared(
    scenario: Scenario, automatic: Automatic | None = None, compared: Sequence[Automatic | None] | None = None
) -> Shared:
    """Return the content of a share link to the start of this scenario, with all that its runs depend on.

    `automatic` has the automatic values of its main run, and `compared` those of each compared run. Finding them takes
    as long as building the networks, so pass them if the runs exist.
    """
    if automatic is None:
        automatic = _automatic(scenario) or {}
    if compared is None:
        compared = of_compared_runs(scenario)
    known = protocols()
    choices = [scenario.protocol, *(variant.protocol for variant in scenario.compare)]
    specs = [known.get(choice.name) for choice in choices if choice]
    plugins = {spec.name: (spec.origin.file, spec.origin.digest) for spec in specs if spec and spec.origin}
    recorded = with_compared_runs(automatic, scenario.compare, compared)
    return Shared(scenario, ENGINE_VERSION, plugins=plugins, automatic=recorded)


def of_compared_runs(scenario: Scenario) -> list[Automatic | None]:
    """Return the automatic values of each compared run. This builds their networks."""
    if not scenario.compare:
        return []
    try:
        main, _ = settled(scenario)
    except ScenarioError:
        return [None] * len(scenario.compare)
    # A compared run leaves out the commands that it cannot execute. Its settings may name nodes that join.
    joins = tuple(event for event in scenario.events if event.do == "add-node")
    plain = main.model_copy(update={"events": joins})
    return [_automatic(compared_run(plain, variant)) for variant in scenario.compare]


def _automatic(scenario: Scenario) -> Automatic | None:
    """Return a run's automatic values, or None if it cannot be simulated."""
    try:
        setup = Setup(scenario, None, drawn=False, judged=False)
    except ScenarioError:
        return None
    return automatic_values(setup.scenario, setup.automatic_params)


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
