"""A pickle of another version of Python runs with code that is compiled from its stored sources, or is refused.

Release 2.7.0 wrote the files in `cases/other_python`, with the digest of a run. The protocol's delays depend on lambdas
that share a line, closures, dataclasses, named tuples, enums, the order of a set, and the wrappers of `functools`.
"""

import base64
import json
import re
from pathlib import Path

import pytest

import ringcast
from engine.core.errors import ScenarioError
from engine.plugin_transfer import packed
from engine.registry import digest_of, protocols, register, remove
from engine.sweeps.sources import loaded
from tests.engine.plugins.test_class_mistakes import source

pytestmark = pytest.mark.usefixtures("own_registry")


def stored(python):
    return json.loads((Path(__file__).with_name("cases") / "other_python" / f"{python}.json").read_bytes())


def refusal(plugin):
    with pytest.raises(ScenarioError, match="bytecode of another Python") as raised, loaded(plugin):
        pass
    assert plugin["name"] not in protocols()
    assert raised.value.allowed.startswith(f"Python {plugin['python']} with the release of Ringcast")
    return raised.value.problem


@pytest.mark.parametrize("python", ["3.11", "3.14"])
def test_a_pickle_of_another_python_keeps_its_hash_and_the_digest_of_its_run(python):
    then = stored(python)
    with loaded(plugin := then["plugin"]):
        assert digest_of(plugin["name"]) == plugin["digest"]
        assert ringcast.run(then["scenario"]).digest == then["digest"]


@pytest.mark.parametrize(
    ("old", "new", "cause"),
    [
        ("class Hard(", "\nclass Hard(", r"Hard\.\w+ in line \d+ of mine.py has no matching source"),
        ("class Hard(", "class Hard((", "has no matching source"),
        ("x * z - a", "x * z", r"adder.<locals>.<lambda> in line \d+ of mine.py has no matching source"),
        ("def __repr__(self)", "def __str__(self)", r"Table.__repr__ in line \d+ of mine.py has no matching"),
        ("STEPS = [", "STEPS =" + " " * 80 + "[", "cannot be told from a similar function"),
        ("100_000", "200_000", r"source of Hard.flood in line \d+ of mine.py has been edited"),
    ],
    ids=["moved", "syntax", "closure", "own method of a dataclass", "lambdas", "edited"],
)
def test_a_pickle_is_refused_if_its_source_does_not_match(old, new, cause):
    plugin = stored("3.11")["plugin"]
    text = plugin["sources"]["mine.py"]
    assert text.count(old) == 1
    assert re.search(cause, refusal(plugin | {"sources": {"mine.py": text.replace(old, new)}}))


def test_a_class_that_was_typed_at_a_prompt_without_source_is_refused():
    exec(compile(source(), "<prompt>", "exec"), namespace := {"__name__": "cell"})
    plugin = packed(register(namespace["MyFlood"])[0], "numba.cloudpickle", for_storage=True)
    remove(plugin["name"])
    assert "of <prompt> has no matching source" in refusal(plugin | {"python": "3.12"})


def test_bytecode_in_a_nested_pickle_of_numba_is_refused():
    data = b"cnumba.core.serialize\n_unpickle__CustomPickled\n."
    assert "Numba" in refusal(stored("3.11")["plugin"] | {"pickle": base64.b64encode(data).decode()})
