"""Tests that an unedited copy of a protocol behaves like the original under another name."""

import importlib
import inspect
import re
from dataclasses import replace

import pytest

from engine.check.generate import generate
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.plugins import load
from engine.plugins.starting_point import copy_of
from engine.registry import BUILT_IN, add, describe, register
from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import written
from tests.engine.support import long_unless

pytestmark = pytest.mark.usefixtures("own_registry")


def played(document, name):
    """Simulate a scenario with the protocol `name` and a full trace, and return the run."""
    run = Run(load_scenario({**document, "protocol": {"name": name}}), trace="all")
    run.advance(document["duration_s"])
    return run


def explained(run):
    """Return the answer of Why? for the last publication, without the folder and the prefix of the protocol's file."""
    answer = as_json_data(why(lambda t: Run(run.scenario), run.publications[-1], run.now))
    return re.sub(r"engine/protocols/|my-", "", str(answer)).replace("-", "_")


@pytest.mark.slow
@pytest.mark.parametrize("name", [long_unless(x in ("psvr", "managed-flooding"), x) for x in BUILT_IN])
def test_a_copy_of_a_built_in_protocol_differs_only_in_name_and_gives_the_same_run(name):
    original = BUILT_IN[name]
    file, text = copy_of(original)
    source = inspect.getsource(importlib.import_module(f"engine.protocols.{name.replace('-', '_')}"))
    changed = [b for a, b in zip(source.splitlines(), text.splitlines(), strict=True) if a != b]
    assert sorted('"my-' in line for line in changed) == [False, True]

    (copy,) = add(load.from_source(file, text, BUILT_IN.values(), stop_loops=True))
    assert (copy.name, copy.title) == (f"my-{name}", f"My {original.title}")
    for part in ("overlays", "params", "messages", "weaknesses", "has_table"):
        # The layer of a class has the protocol's name.
        assert str(describe(copy)[part]).replace(copy.name, name) == str(describe(original)[part])

    case = generate(original, [Promise.CORRUPTION if original.stabilises else Promise.REBOOT], 1, 6)
    document = case.document({}, case.events[-1]["t"] + 30)
    ours, theirs = played(document, copy.name), played(document, name)
    assert (ours.digest, ours.counts, ours.samples) == (theirs.digest, theirs.counts, theirs.samples)
    assert ours.drain() == theirs.drain()
    if theirs.publications:
        assert explained(ours) == explained(theirs)


def test_a_plug_in_can_be_copied_only_if_it_was_loaded_from_a_file(tmp_path):
    (spec,) = register(written(tmp_path))
    assert '"my-my-flood"' in copy_of(spec).text
    assert '"my-my-flood"' in copy_of(register(spec)[0]).text
    with pytest.raises(ScenarioError, match="cannot be copied"):
        copy_of(register(replace(spec))[0])  # an object that no file has returned
