"""Runs every kind of network on every radio with nothing else set, and checks that Ringcast's choices work."""

from itertools import product
from statistics import fmean
from typing import get_args

import pytest

from engine.core.errors import ScenarioError
from engine.core.profile import Family
from engine.networks.builtin import catalogue
from engine.networks.explicit import Explicit
from engine.networks.topology import Topology
from engine.radios.lora import LoRa
from engine.radios.macs import macs_of
from engine.radios.registry import Models
from engine.registry import BUILT_IN
from engine.run.measure.books import books_of
from engine.run.measure.warning_list import all_warnings
from engine.run.measure.window import after_warmup
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

LINKS = [["a", "b"], ["b", "c"], ["c", "a"], ["c", "d"], ["d", "e"]]
PLACES = {"a": (0, 0), "b": (10, 0), "c": (5, 8), "d": (5, 18), "e": (5, 28)}
LISTED = {"kind": "explicit", "nodes": [{"id": name} for name in PLACES], "links": LINKS}
PLACED = LISTED | {"nodes": [{"id": name, "x": x, "y": y} for name, (x, y) in PLACES.items()], "unit": "m"}
RANDOM = {"kind": "geometric", "n": 6, "mean_degree": 3}
TOPOLOGIES = {
    "line": {"kind": "line", "n": 4},
    "ring": {"kind": "ring", "n": 5},
    "star": {"kind": "star", "n": 5},
    "grid": {"kind": "grid", "rows": 2, "cols": 3},
    "zones": {"kind": "zones", "Z": 2, "clients": 3},
    "geometric": RANDOM,
    "weak-links": RANDOM | {"weak_links": 0.45},
    "gnp": {"kind": "gnp", "n": 5, "mean_degree": 3},
    "builtin": {"kind": "builtin", "name": "psvr-fig5"},
    "links": LISTED,
    "positions": PLACED,
    "range": PLACED | {"links": [], "range_m": 11, "to_scale": True},
    "quality": LISTED | {"quality": [[0.6, 0.7], [1, 0.95], [0.98, 1], [1, 1], [1, 0.98]]},
    "trace": LISTED | {"trace": {"ratios": [[[0, 1, 1], [100, 0.7, 0.8], [5000, 1, 1]], *[[[0, 1, 1]]] * 4]}},
    "snr": LISTED | {"snr": [[20, 18]] * 5},
    "rssi": LISTED | {"rssi": [[-70, -75]] * 5},
    "device": PLACED
    | {"links": [], "range_m": 11, "device": {"radio": {"preset": "medium-fast"}, "hop_limit": 4}},
}
NETWORKS = {name: {"topology": topology} for name, topology in TOPOLOGIES.items()} | {
    "clients": {"topology": {"kind": "line", "n": 3}, "clients": {"at": "*"}}
}


def kind_of(model):
    return get_args(model.model_fields["kind"].annotation)[0]


def radios_of(model):
    """Return a radio for each MAC of the model, or for each offered preset of LoRa."""
    kind = kind_of(model)
    settings = [x.settings for x in LoRa.presets] if model is LoRa else [{"mac": x} for x in macs_of(kind)]
    return [{"kind": kind, **x} for x in settings or [{}]]


RADIOS = {"automatic": {}} | {
    "/".join(radio.values()): radio for model in get_args(Models) for radio in radios_of(model)
}
PROTOCOLS = ("flooding", "psvr", "hash", "mft")
SAMPLE = {
    ("geometric", "lora", "flooding"),
    ("links", "lora", "hash"),
    ("line", "lora/short-fast", "psvr"),
    ("snr", "automatic", "mft"),
}
"""These combinations are fast tests."""

WITHOUT_METRES = {"zones", "gnp", "builtin", "links", "quality"}


def refusal(network, radio, protocol):
    """Return the field at which a combination is refused because it cannot work, or None."""
    has_signal_model = radio.startswith(("log-distance", "lora"))
    # Such a radio makes its own links, so it needs positions in metres or signals, and cannot follow a trace.
    if has_signal_model and network in WITHOUT_METRES | {"trace"}:
        return "radio.kind"
    # An SNR depends on the bandwidth at which it was measured, and these presets have an unusual bandwidth.
    if network == "snr" and radio in ("lora/long-slow", "lora/meshcore"):
        return "radio.measured_bandwidth_hz"
    # A frame of LoRa's slowest preset takes seconds. These tiny networks bear the hellos, but not PSVR's ring as well.
    if (radio, protocol) == ("lora/long-slow", "psvr"):
        return "protocol.name"
    return None


def allowed_warnings(network, radio, protocol):
    """Return the kinds of warning that are about the document's own choices, and not about an automatic value."""
    # MFT-PubSub stores publications for subscribers whose link has timed out.
    kinds = {"kept"} if protocol == "mft" else set()
    if radio != "automatic" and network in ("snr", "rssi", "positions"):
        kinds.add("ignored-data")  # the written radio has no use for the signals, or for the listed links
    if network == "device" and radio.startswith("lora/"):
        kinds.add("device-settings")  # the written preset is not that of the device
    return kinds


def started(network, radio, protocol, seed=1):
    document = {"version": 1, "seed": seed, **network, "protocol": {"name": protocol}}
    document |= {"workload": {"publishers": 2, "subscribers": 3}} | ({"radio": radio} if radio else {})
    return Run(load_scenario(document), trace="none", drawn=False, judged=False, engine="interpreted")


def problems(network, radio, protocol):
    """Yield what is wrong with a combination."""
    expected = refusal(network, radio, protocol)
    try:
        run = started(NETWORKS[network], RADIOS[radio], protocol)
    except ScenarioError as error:
        if error.path != expected:
            yield f"{protocol} is refused: {error}"
        return
    if expected:
        yield f"{protocol} is not refused at {expected}"
    run.advance(run.scenario.duration_s)
    allowed = allowed_warnings(network, radio, protocol)
    warnings = all_warnings(run, books_of(run, None), after_warmup(run))
    yield from (f"{protocol} warns: {x.text}" for x in warnings if x.kind not in allowed)
    if protocol == "flooding":
        # With frames of seconds, a random network's few publications vary too much for a single seed.
        seeds = range(2, 11) if radio == "lora/long-slow" and network in ("geometric", "weak-links") else ()
        others = [started(NETWORKS[network], RADIOS[radio], protocol, seed) for seed in seeds]
        for other in others:
            other.advance(other.scenario.duration_s)
        if (reach := fmean(run_report(x)["reach"] for x in (run, *others))) < 0.9:
            yield f"flooding reaches {reach:.0%}"


def combinations():
    """Yield all cases. In the slow cases, each protocol runs on every network with one of the accepted radios, in turn."""
    for (i, network), (k, protocol) in product(enumerate(NETWORKS), enumerate(PROTOCOLS)):
        accepted = [radio for radio in RADIOS if not refusal(network, radio, protocol)]
        for radio in RADIOS:
            case = network, radio, protocol
            # A refusal needs no run.
            is_slow = radio not in accepted or radio == accepted[(i + 3 * k) % len(accepted)]
            mark = pytest.mark.slow if is_slow else pytest.mark.long
            yield pytest.param(*case, marks=() if case in SAMPLE else mark)


@pytest.mark.parametrize(("network", "radio", "protocol"), list(combinations()))
def test_a_run_with_nothing_else_set_works_or_is_refused(network, radio, protocol):
    assert list(problems(network, radio, protocol)) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", [entry.name for entry in catalogue()])
def test_a_built_in_network_starts_without_a_warning(name):
    # Most are too large to simulate here.
    run = started({"topology": {"kind": "builtin", "name": name}}, {}, "flooding")
    # The maps of Freifunk have nodes behind links that deliver next to nothing.
    assert {x.kind for x in run.warnings()} <= {"unreachable-nodes"}


def test_the_lists_cover_every_kind_of_network_and_every_family_of_protocols():
    assert {x["kind"] for x in TOPOLOGIES.values()} == set(map(kind_of, get_args(get_args(Topology)[0])))
    used = {name for x in TOPOLOGIES.values() if x["kind"] == "explicit" for name in x}
    # These two fields only describe the file from which a network was read.
    assert Explicit.model_fields.keys() - used == {"origin", "unusable"}
    assert {BUILT_IN[name].profile.family for name in PROTOCOLS} == set(Family) - {Family.OTHERS}
