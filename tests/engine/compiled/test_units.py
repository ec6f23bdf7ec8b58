"""Tests that an edit of a plug-in compiles only the rules that it affects. The interpreted engine is the reference."""

import os
import sys

import pytest

from engine.compiled import cache
from engine.compiled.codegen import stack_of
from engine.core.errors import OutsideSubset, PluginError
from engine.plugins.starting_point import copy_of
from engine.registry import protocol, register
from engine.run.run import Run
from engine.run.setup.engine_choice import Code
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.engine_choice import uses_compiled_code
from tests.engine.compiled.changes import compiles
from tests.engine.plugins.support import DELIVER, GRID, SOURCE, written
from tests.engine.support import publish, subscribe

pytestmark = pytest.mark.usefixtures("own_registry")
COMMENT = "def on_pub(st, net, v, j, m):", '# moved\ndef on_pub(st, net, v, j, m):\n    """Pass it on."""'
JUDGED = SOURCE.replace("import (", "import (Judge, ").replace(
    'FLOOD = Layer("flood",',
    """
LEAST = 1

class Known(NamedTuple):
    least: Annotated[Table[int], "1"]

def update(st, truth):
    for v in range(st.env.n):
        truth.flood.least[v][0] = LEAST
    return True

def at_node(st, truth, v):
    return int(st.flood.seen[v][1] < truth.flood.least[v][0])

def everywhere(st, truth, wrong):
    for v in range(st.env.n):
        wrong[v] += at_node(st, truth, v)

FLOOD = Layer("flood", judge=Judge(at_node=at_node, update=update, truth=Known),""",
)


def loaded(folder, text):
    (folder / "mine.py").write_text(text, "utf-8")
    return register(folder / "mine.py")[0]


def played(engine, document=GRID, **options):
    run = Run(load_scenario(document), engine=engine, **options)
    run.advance(document["duration_s"])
    return run


@pytest.mark.parametrize(
    ("old", "new", "count"),
    [
        (*COMMENT, 0),
        ("A publication on its way.", "Another docstring.", 0),
        ('"my-flood"', '"another-name"', 0),
        ("Pub(m.channel, m.publication)", "Pub(0, m.publication)", 1),
        ("> 60", "> 61", 2),  # `on_publish` calls `on_pub`
        ("Pub(m.channel, m.publication))", "Pub(m.channel, m.publication)); assert v >= 0", 1),
        ("on_pub(st, net, v, NONE, Pub(m.channel, m.publication))", "pass", 1),  # it no longer sends
        ("LEAST = 1", "LEAST = 2", 1),
        ("[v][1] <", "[v][2] <", 1),
    ],
)
def test_an_edit_changes_only_the_keys_of_the_rules_and_judges_that_reach_it(tmp_path, old, new, count):
    assert JUDGED.count(old) == 1
    before, after = (stack_of(loaded(tmp_path, x), ()).places for x in (JUDGED, JUDGED.replace(old, new)))
    assert before[:2] == after[:2]  # the event loop and the kernel
    assert sum(a != b for a, b in zip(before, after, strict=True)) == count


def test_a_changed_declaration_changes_all_keys(tmp_path):
    swapped = SOURCE.replace("channel: int\n    publication: int", "publication: int\n    channel: int")
    before, after = (stack_of(loaded(tmp_path, x), ()).places for x in (SOURCE, swapped))
    assert set(before).isdisjoint(after)


def test_the_folders_of_units_have_a_limit_of_their_own(tmp_path, monkeypatch):
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    monkeypatch.setattr(cache, "MAX_UNITS", 2)
    places = [cache.folder("loop")]
    for k in range(3):
        os.utime(places[-1], (k, k))
        places.append(cache.folder(k, suffix=cache.UNIT))
    assert set(tmp_path.iterdir()) == {places[0], *places[2:]}


def test_auto_expects_a_short_compilation_after_an_edit_of_a_rule(tmp_path, monkeypatch):
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    monkeypatch.setattr("engine.run.setup.engine_choice._loaded", set())
    sweep = {"version": 1, "base": GRID, "repetitions": 3000}

    def state(text):
        code = Code.of(loaded(tmp_path, text), load_scenario(GRID).radio)
        return code, (code.place(), uses_compiled_code(load_sweep(sweep), 0))

    code, first = state(SOURCE)
    code.note_loaded(cache.folder("loop"))
    assert first == state(SOURCE.replace("since", "when"))[1] == ("missing", False)
    assert state(SOURCE.replace("> 60", "> 61"))[1] == ("edited", True)


@pytest.mark.slow
def test_two_versions_run_side_by_side_and_a_comment_compiles_nothing(tmp_path):
    runs = []
    for edit in ((), ("net.broadcast(v, m)", "net.unicast(v, 0, m)")):
        register(written(tmp_path, *edit))
        runs.append([Run(load_scenario(GRID), engine=x) for x in ("interpreted", "compiled")])
    for until in (1.015, 3):
        for run in (*runs[0], *runs[1]):
            run.advance(until)
    assert runs[0][0].digest == runs[0][1].digest != runs[1][0].digest == runs[1][1].digest
    # A later process does not have the modules of the earlier versions.
    sys.modules.pop(runs[0][0].protocol.rules[-1].__module__, None)
    register(written(tmp_path, *COMMENT))
    run, was_compiled = compiles(lambda: played("compiled"))
    assert (run.digest, was_compiled) == (runs[0][0].digest, False)


@pytest.mark.slow
def test_errors_name_the_present_line_after_a_comment_has_moved_the_rule(tmp_path):
    line = SOURCE[: SOURCE.index(DELIVER)].count("\n") + 1
    for moved in range(2):
        loaded(tmp_path, "#\n" * moved + SOURCE.replace(DELIVER, "assert v < 0"))
        with pytest.raises(PluginError) as error:
            played("compiled")
        assert error.value.path == f"mine.py:{line + moved}"
    loaded(tmp_path, SOURCE.replace(DELIVER, "net.deliver(v, m.channel, 0.5)"))
    with pytest.raises(OutsideSubset, match=rf"mine.py:{line}: `net.deliver.*whole numbers"):
        played("compiled")


@pytest.mark.long
@pytest.mark.parametrize("kind", ["at_node", "everywhere"])
def test_own_judges_follow_a_constant_that_changes_during_the_run(tmp_path, kind):
    spec = loaded(tmp_path, JUDGED.replace("at_node=at_node", f"{kind}={kind}"))
    runs = [Run(load_scenario(GRID), engine=x) for x in ("interpreted", "compiled")]
    assert runs[1].simulation.counts_compiled
    for until, least, wrong in ((0.5, 1, 9), (2, 1, 0), (3, 2, 9)):
        spec.rules[-1].__globals__["LEAST"] = least
        for run in runs:
            run.advance(until)
            assert sum(run.simulation.wrong_at(v)["flood"] for v in range(9)) == wrong
        assert runs[0].samples == runs[1].samples


@pytest.mark.long
@pytest.mark.parametrize("radio", [{"kind": "ideal"}, {"kind": "unit-disk"}], ids=str)
def test_a_copy_with_far_messages_equals_its_original(tmp_path, radio):
    loaded(tmp_path, copy_of(protocol("hash")).text)
    events = [subscribe("8", "a", 1.0), *(publish("0", t, "a") for t in range(2, 30))]
    document = GRID | {"radio": radio, "events": events, "duration_s": 30}
    original = played("interpreted", document | {"protocol": {"name": "hash"}}, causes=True)
    copy = played("compiled", document | {"protocol": {"name": "my-hash"}}, causes=True)
    assert copy.digest == original.digest
    assert any(p.delivered for p in copy.publications)
