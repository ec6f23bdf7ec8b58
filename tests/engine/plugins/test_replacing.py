"""Tests that a plug-in named `mpl` replaces the built-in protocol, and that stored data never confuses the two."""

from dataclasses import replace

import pytest

from backend import demos
from backend.live.autosave import changed_program
from backend.live.timeline.session_start import Start
from engine import ENGINE_VERSION, plugin_transfer, registry
from engine.core.errors import PluginError, ScenarioError
from engine.core.warning_kinds import texts
from engine.plugins import found, load
from engine.plugins.starting_point import plain_template, template
from engine.run import sharing
from engine.run.run import Run
from engine.sweeps.document import load_sweep
from tests.engine.support import document_of, play, publish, subscribe

DOCUMENT = document_of("mpl", {"kind": "line", "n": 3}, [subscribe("2"), publish("0", 1)], 2)
SWEEP = {"version": 1, "base": DOCUMENT, "axes": [], "repetitions": 1}


def loaded(start=template, name="mpl"):
    """Load a template under this protocol name, and return its protocols without registering them."""
    return load.from_source(*start(name), registry.BUILT_IN.values())


@pytest.mark.parametrize("start", [template, plain_template])
def test_a_plug_in_named_mpl_replaces_the_built_in_protocol_with_a_warning(start):
    assert texts(play(DOCUMENT).warnings()) == []
    (spec,) = registry.add(loaded(start))
    run = play(DOCUMENT)
    assert (run.protocol, len(run.publications[0].delivered)) == (spec, 1)
    assert texts(run.warnings())[0].startswith("The plug-in mpl.py replaces the built-in protocol mpl.")
    assert "now run the plug-in, and give other results" in texts(run.warnings())[0]
    assert (demos.of(spec).show, demos.of(spec).break_it, demos.of(spec).searches) == (None, None, [])
    packed = plugin_transfer.packed(spec, "numba.cloudpickle")
    registry.remove("mpl")
    assert registry.protocol("mpl") is registry.MPL
    plugin_transfer.unpack(packed)
    assert registry.digest_of("mpl") == spec.origin.digest


@pytest.mark.slow
def test_a_plug_in_cannot_take_the_name_of_a_built_in_protocol_other_than_mpl():
    for name in registry.BUILT_IN.keys() - {"mpl", "managed-flooding"}:
        with pytest.raises(PluginError, match="is taken"):
            registry.add(loaded(name=name))


@pytest.mark.parametrize("source", ["installed", "inherited"])
def test_a_plug_in_named_mpl_from_a_package_or_a_parent_process_replaces_the_built_in_protocol(
    source, monkeypatch
):
    (spec,) = loaded()
    monkeypatch.setattr(found, source, lambda built_in: [spec])
    registry._find_plugins.cache_clear()
    assert registry.protocol("mpl") is spec


def test_snapshots_links_and_sweeps_made_with_an_mpl_plug_in_are_refused_without_it():
    registry.add(loaded())
    run, sweep = play(DOCUMENT), load_sweep(SWEEP)
    link, saved, hashes = sharing.shared(run.scenario), run.snapshot(), changed_program.plugin_hashes(run)
    assert changed_program.note(Start(plugins=hashes), ENGINE_VERSION, run, replayed=True) is None
    registry.remove("mpl")
    assert not Run.can_resume(saved)
    with pytest.raises(ScenarioError, match="needs the plug-in"):
        sharing.require_plugins(link)
    with pytest.raises(ScenarioError, match="is not loaded"):
        sweep.check_plugins()
    compared = play(DOCUMENT | {"protocol": {"name": "flooding"}, "compare": [{"protocol": {"name": "mpl"}}]})
    for start, engine in ((Start(plugins=hashes), ENGINE_VERSION), (Start(), "2.1.0")):
        with pytest.raises(ScenarioError, match="used a plug-in named mpl"):
            changed_program.note(start, engine, play(DOCUMENT), replayed=True)
        assert "now shows the built-in" in changed_program.note(start, engine, compared, replayed=True)


def test_snapshots_and_sweeps_of_the_built_in_mpl_do_not_resume_with_an_mpl_plug_in():
    run, sweep = play(DOCUMENT), load_sweep(SWEEP)
    assert changed_program.note(Start(), ENGINE_VERSION, run, replayed=True) is None
    sweep.check_plugins()
    saved = run.snapshot()
    registry.add(loaded())
    assert not Run.can_resume(saved)
    with pytest.raises(ScenarioError, match="which a plug-in now replaces"):
        sweep.check_plugins()


def test_any_protocol_that_declares_its_first_release_can_be_replaced(monkeypatch):
    later = replace(registry.FLOODING, name="later", built_in_since="2.10.0")
    assert load.reserved_names([later, registry.PSVR]) == {"psvr"}
    assert [registry.describe(x)["replaceable"] for x in (registry.MPL, registry.PSVR)] == [True, False]
    monkeypatch.setitem(registry.BUILT_IN, "later", later)
    monkeypatch.setattr(changed_program, "REPLACEABLE", {"later"})
    stored_by = {"2.9.1": True, "2.10.0": False, "3.0.0": False}
    assert {v: changed_program._was_plugin(Start(), v, "later") for v in stored_by} == stored_by
