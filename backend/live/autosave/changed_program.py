"""Detects whether the engine or a plug-in has changed since a session was stored, and writes a note about that."""

from backend.live.timeline.session_start import Start
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.core.origin import Origin
from engine.registry import BUILT_IN, REPLACEABLE, lacks_plugin, protocols
from engine.run.run import Run
from engine.scenario.earlier.plugins import has_plugin_changed, meant_plugin


def plugin_hashes(run: Run) -> dict[str, str]:
    """Return the hashes of the loaded plug-ins that a run and its compared runs use, by protocol name."""
    return {name: origin.digest for name, origin in _origins(run).items()}


def note(start: Start, engine: str, run: Run, *, replayed: bool) -> str | None:
    """Return the notice for viewers of a restored session, with a sentence for each change of the engine or a plug-in.

    `start` has the stored notice and plug-in hashes, and `engine` is the version that stored the session.
    `replayed`: the main run was not resumed from a snapshot. Compared runs are always replayed.
    Raises ScenarioError if a built-in protocol would replace the main run's plug-in.
    """
    if _was_plugin(start, engine, run.protocol.name):
        problem = f"this session used a plug-in named {run.protocol.name}, not the built-in protocol"
        raise ScenarioError(
            "protocol.name", run.protocol.name, "a server that was started with --plugin", problem
        )
    sentences = [
        f"A compared run used a plug-in named {choice.name}, which is not loaded. It now shows the built-in protocol."
        for choice in (variant.protocol for variant in run.scenario.compare)
        if choice and _was_plugin(start, engine, choice.name)
    ]
    if replayed and engine != ENGINE_VERSION:
        sentences.append(
            f"This run was made with engine {engine}. Engine {ENGINE_VERSION} simulates the same "
            "document, but the results may differ."
        )
    for name, origin in _origins(run).items():
        is_main = name == run.protocol.name
        if has_plugin_changed(
            start.plugins.get(name), origin.digest, is_replayed_main_run=is_main and replayed
        ):
            subject = "This run" if is_main else "A compared run"
            sentences.append(
                f"{subject} was simulated again with the current version of the plug-in {origin.file}, "
                "so the results may differ."
            )
    # Append to the stored notice each sentence that it does not contain yet, without duplicates.
    stored_notice = start.note or ""
    return (
        " ".join(
            [stored_notice, *(change for change in dict.fromkeys(sentences) if change not in stored_notice)]
        ).strip()
        or None
    )


def _was_plugin(start: Start, engine: str, name: str) -> bool:
    """Whether a name that now means a built-in protocol meant a plug-in when the session was stored."""
    # Only the few built-in protocols in REPLACEABLE may share their name with a plug-in.
    if name not in REPLACEABLE or not lacks_plugin(name):
        return False
    return meant_plugin(engine, start.plugins, BUILT_IN[name])


def _origins(run: Run) -> dict[str, Origin]:
    """Return the origin (file and hash) of each plug-in that the run or a compared run uses, by protocol name."""
    known = protocols()
    compared = (known.get(variant.protocol.name) for variant in run.scenario.compare if variant.protocol)
    return {spec.name: spec.origin for spec in (*compared, run.protocol) if spec and spec.origin}
