"""A plug-in of 2.1.0 may declare the state of a built-in protocol itself, and import that protocol's functions."""

import ast
import json
import subprocess
import sys
import warnings
from dataclasses import replace
from functools import cache

import pytest

import ringcast
from backend import originals
from engine import plugin_transfer
from engine.plugins.load import from_source
from engine.protocols import psvr
from engine.registry import BUILT_IN, add, protocol
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, publish, reached, subscribe
from tests.released.support import case, frozen

TEXTS = frozen("2.1.0", "originals.json")
CHANGED = ["brokers", "flooding", "hash", "mft", "psvr", "psvr2", "rb", "shen", "single-tree", "spine"]
GRID = {"kind": "grid", "rows": 2, "cols": 3}
EVENTS = [subscribe("0"), subscribe("5"), {"t": 40, "do": "fail-node", "node": "1"}, publish("3", 130)]

pytestmark = pytest.mark.usefixtures("own_registry")


def released(name):
    """Return the source code of a protocol as 2.1.0 had it."""
    return originals.read(name, TEXTS[name]["checksum"])


def importing(name, *own):
    """The released text, with imports in place of its messages and of all functions that are not `own`."""
    tree, state = ast.parse(released(name)), BUILT_IN[name].layers[-1].state.__name__
    module = f"engine.protocols.{name.replace('-', '_')}"
    for k, node in enumerate(tree.body):
        if isinstance(node, ast.FunctionDef | ast.ClassDef) and node.name not in (state, *own):
            tree.body[k] = ast.ImportFrom(module, [ast.alias(node.name)], 0)
    return ast.unparse(tree)


def simulated(text, name, events=EVENTS, engine="interpreted", **params):
    """Register this source code of the protocol `name` as a plug-in, and return its run of 135 s on a small grid."""
    renamed = f"{text}\nfrom dataclasses import replace\nMINE = replace({name.upper().replace('-', '_')}, name='mine')"
    add(from_source("mine.py", renamed, BUILT_IN.values())[-1:])
    run = Run(
        load_scenario(document_of("mine", GRID, events, 135, params=params)), engine=engine, judged=False
    )
    run.advance(135)
    return run


@cache
def released_digest(name, *earlier_subscribers):
    return simulated(released(name), name, [*map(subscribe, earlier_subscribers), *EVENTS]).digest


@pytest.mark.parametrize(
    "name",
    [
        case(x, x, fast="flooding phoenix simple-routing")
        for x in sorted(TEXTS.keys() & BUILT_IN.keys() - {"token-ring"})
    ],
)
def test_a_plugin_that_imports_built_in_rules_gives_the_released_digest(name):
    expected = released_digest(name)
    with warnings.catch_warnings(record=True, action="always") as caught:
        run = simulated(importing(name), name)
    assert {w.category for w in caught} == ({DeprecationWarning} if name in CHANGED else set())
    assert run.digest == expected


@pytest.mark.slow
def test_an_old_plugin_that_lacks_newer_psvr_state_fields_runs_on_the_compiled_engine():
    with pytest.deprecated_call(match="engine.protocols.psvr without relayed, unpaid"):
        run = simulated(importing("psvr", "clean"), "psvr", engine="compiled")
    assert run.digest == released_digest("psvr")


@pytest.mark.slow
@pytest.mark.parametrize(("name", "timer"), [("psvr", "clean"), ("shen", "exchange")])
def test_an_old_plugin_keeps_forwarding_subscriptions_although_it_never_resets_the_newer_rate_limit(
    name, timer
):
    """Node 2 subscribes more often than a node forwards SUBs in one period."""
    changes = [
        {"t": 20 + k / 10, "do": "unsubscribe" if k % 2 else "subscribe", "node": "2", "channel": "x"}
        for k in range(901)
    ]
    events = [*changes, {"t": 130, "do": "publish", "node": "3", "channel": "x"}]
    with pytest.deprecated_call():
        run = simulated(importing(name, timer), name, events)
    assert reached(run) == [["2"]]
    assert run.digest == simulated(released(name), name, events).digest


@pytest.mark.slow
@pytest.mark.parametrize("name", ["shen", "single-tree", "brokers"])
def test_a_plugin_that_imports_built_in_timers_gives_the_released_digest_with_injected_publications(name):
    inject = {"do": "inject", "from": "0", "to": "1", "message": "PUB"}
    events = [*(subscribe(str(v)) for v in range(6)), publish("3", 25)]
    events += [inject | {"t": 30 + 8 * k} for k in range(12)]
    timers = [timer.__name__ for timer in BUILT_IN[name].layers[-1].every]
    with pytest.deprecated_call():
        run = simulated(importing(name, *timers), name, events)
    assert run.digest == simulated(released(name), name, events).digest


def own_timer(st, net, v):
    """Replaces PSVR's `clean`."""


@pytest.mark.slow
def test_an_old_plugin_whose_missing_state_fields_were_added_can_be_pickled_for_spark():
    every = {
        own_timer if timer is psvr.clean else timer: period for timer, period in psvr.PUBSUB.every.items()
    }
    layers = (*psvr.PSVR.layers[:-1], replace(psvr.PUBSUB, every=every))
    with pytest.deprecated_call():
        ringcast.register(replace(psvr.PSVR, name="mine", layers=layers))
    packed = plugin_transfer.packed(protocol("mine"), "pyspark.cloudpickle")
    program = "import json, sys; from engine.plugin_transfer import unpack; unpack(json.load(sys.stdin))"
    subprocess.run([sys.executable, "-c", program], input=json.dumps(packed), text=True, check=True)


@pytest.mark.parametrize("own", [["on_publish"], ["on_pub"], ["on_publish", "on_pub"]])
def test_an_old_flooding_plugin_that_mixes_its_own_and_imported_handlers_keeps_its_digest(own):
    events = [subscribe("3"), *EVENTS]
    with pytest.deprecated_call():
        run = simulated(importing("flooding", *own), "flooding", events)
    assert run.digest == released_digest("flooding", "3")


@pytest.mark.slow
@pytest.mark.parametrize(
    "route",
    [
        "import engine.protocols.psvr as base\ndef route(*arguments):\n    base.route(*arguments)",
        "from engine.protocols.psvr import route\nroute = (lambda f: lambda *arguments: f(*arguments))(route)",
    ],
    ids=["module", "closure"],
)
def test_an_old_plugin_that_calls_a_built_in_handler_indirectly_gets_the_missing_state_fields(route):
    own = [x.name for x in ast.parse(released("psvr")).body if isinstance(x, ast.FunctionDef)]
    with pytest.deprecated_call(match="without unpaid"):
        run = simulated(f"{importing('psvr', *own)}\n{route}", "psvr")
    assert reached(run) == [["0", "5"]]
