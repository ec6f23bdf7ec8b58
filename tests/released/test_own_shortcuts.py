"""The choice `shortcuts = on-path` changes nothing for the plug-ins and the stored sweeps of 2.6.0."""

from dataclasses import replace

import pytest

import ringcast
from backend import examples
from engine.layers.on_ring import SHORTCUTS
from engine.plugins.parts import digest_of
from engine.registry import BUILT_IN, as_tuple, parameters
from engine.sweeps import load_sweep
from engine.sweeps.earlier.definition_warnings import format_warning
from engine.sweeps.earlier.formats import format_numbered

MINE = ("mine", "a rule of my own")


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("before", [SHORTCUTS.choices, SHORTCUTS.choices[:2]], ids=["appended", "listed"])
def test_a_third_choice_of_a_plug_in_keeps_its_index_and_jumps_over_all_links(before):
    psvr = BUILT_IN["psvr"]
    params = tuple(p._replace(choices=(*before, MINE)) if p is SHORTCUTS else p for p in psvr.params)
    ringcast.register(spec := replace(psvr, name="mine", params=params))
    assert as_tuple(spec, parameters(spec, {"shortcuts": "mine"}, ["0"])).shortcuts == 2
    fan = examples.scenario("fan")
    protocol = {"name": "mine", "params": fan["protocol"]["params"] | {"shortcuts": "mine"}}
    run = ringcast.run(fan | {"protocol": protocol, "compare": []}, engine="interpreted")
    assert run.report["publications"][0]["messages"] == 19


@pytest.mark.parametrize(
    ("name", "released"),
    [("psvr", "2013114c6e7451eb"), ("psvr2", "8c4d123d9529b6a7"), ("ringps", "7a60cea8af14a868")],
)
def test_a_plug_in_on_the_ring_without_a_file_keeps_its_hash(name, released):
    assert digest_of(replace(BUILT_IN[name], name="mine"), "") == released


@pytest.mark.parametrize("shortcuts", ["all-links", "non-tree"])
def test_a_stored_sweep_that_may_have_given_ringps_the_counts_of_psvr_warns(shortcuts):
    base = {
        "version": 1,
        "topology": {"kind": "line", "n": 4},
        "protocol": {"name": "ringps", "params": {"shortcuts": shortcuts}},
        "workload": {"publishers": 1, "subscribers": 1},
        "duration_s": 60,
    }
    sweep = load_sweep({"version": 1, "base": base, "method": "routes"})
    metrics = ["delivery_ratio", "transmissions"]
    warning = format_warning(format_numbered(7), metrics, sweep) or ""
    assert warning.endswith(": transmissions.") == (shortcuts == "non-tree")
    assert format_warning(format_numbered(8), metrics, sweep) is None
