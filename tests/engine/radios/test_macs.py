"""Tests what every MAC of the registry must fulfil, and the two time scales of a radio."""

from typing import get_args

import pytest

import ringcast
from engine.core.medium.medium import Mac, Physical
from engine.radios.mac_choice import MacChoice
from engine.radios.macs import MACS
from engine.radios.registry import Models, load_radio
from engine.radios.unit_disk import UnitDisk
from engine.run.measure.books import books_of
from engine.run.measure.warning_list import all_warnings
from engine.run.measure.window import after_warmup
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

MODELS = {get_args(model.model_fields["kind"].annotation)[0]: model for model in get_args(Models)}
RADIOS = [
    pytest.param({"kind": kind, "mac": mac.name, **preset.settings}, id=preset.title)
    for mac in MACS
    for kind, presets in mac.presets.items()
    for preset in presets
]


def on_a_line(radio, protocol="psvr"):
    """Return a scenario in which a publication must cross two links of 2 m, which every preset can bridge."""
    nodes = [{"id": node, "x": 2 * k, "y": 0} for k, node in enumerate("abc")]
    return load_scenario(
        {
            "version": 1,
            "topology": {"kind": "explicit", "unit": "m", "nodes": nodes, "links": [["a", "b"], ["b", "c"]]},
            "radio": radio,
            "protocol": {"name": protocol},
            "protocol_defaults": "declared",
            "events": [
                {"t": 20, "do": "subscribe", "node": "c", "channel": "x"},
                {"t": 30, "do": "publish", "node": "a", "channel": "x"},
            ],
            "duration_s": 50,
        }
    )


@pytest.mark.parametrize("mac", MACS, ids=lambda mac: mac.name)
def test_a_mac_names_only_radios_and_settings_that_exist(mac):
    assert mac.presets
    for kind, presets in mac.presets.items():
        assert presets
        assert issubclass(MODELS[kind], MacChoice)
        named = {*mac.own, *mac.refused, *mac.fixed, *mac.defaults, *mac.ranges}
        assert named <= MODELS[kind].model_fields.keys()
    assert set(mac.own) <= {*Physical._fields, *Mac._fields}


def test_the_schema_gives_forms_the_title_of_each_mac():
    field = MODELS["log-distance"].model_json_schema()["properties"]["mac"]
    assert set(field["choice_titles"]) == set(field["enum"])
    titles = {
        "simple": "simple CSMA",
        "ieee802.15.4": "IEEE 802.15.4",
        "low-power-listening": "low-power listening",
    }
    assert titles.items() <= field["choice_titles"].items()


def test_the_family_of_a_radio_follows_from_its_model_and_its_mac():
    families = {(x.kind, x.mac): x.family for model in MODELS.values() for x in model.facts()}
    assert {
        ("ideal", ""): "Without collisions",
        ("measured", ""): "Without collisions",
        ("unit-disk", "simple"): "One shared channel",
        ("log-distance", "simple"): "One shared channel",
        ("log-distance", "ieee802.15.4"): "One shared channel",
        ("unit-disk", "low-power-listening"): "Saving energy",
        ("log-distance", "low-power-listening"): "Saving energy",
        ("lora", ""): "Long range",
    }.items() <= families.items()


def test_the_names_of_macs_and_the_titles_of_presets_are_distinct():
    titles = [preset.title for model in MODELS.values() for preset in model.presets]
    assert len(set(titles)) == len(titles)
    assert len({mac.name for mac in MACS}) == len(MACS)


@pytest.mark.parametrize("radio", RADIOS)
def test_every_preset_of_a_mac_delivers_a_publication(radio):
    run = Run(on_a_line(radio, "flooding"), engine="interpreted")
    run.advance(50)
    assert [len(publication.delivered) for publication in run.publications] == [1]


@pytest.mark.slow
def test_both_engines_agree_on_every_preset_of_a_mac():
    for (radio,) in (case.values for case in RADIOS):
        runs = [Run(on_a_line(radio), engine=engine) for engine in ("interpreted", "compiled")]
        for run in runs:
            run.advance(50)
        assert runs[0].digest == runs[1].digest, radio


class Demanding(ringcast.Protocol):
    def publish(self, p):
        self.is_busy = self.channel_busy()

    def send_failed(self, node, name, arguments):
        pass


@pytest.mark.parametrize(
    ("setting", "value", "protocol"),
    [("carrier_sense", False, "demanding"), ("acks", False, "demanding"), ("duty_cycle", 1e-9, "psvr")],
)
def test_a_warning_advises_another_mac_if_the_mac_fixes_its_setting(monkeypatch, setting, value, protocol):
    def warning_on(radio):
        run = Run(on_a_line(radio, protocol), engine="interpreted")
        run.advance(50)
        (warning,) = all_warnings(run, books_of(run), after_warmup(run))
        return warning

    ringcast.register(Demanding)
    free = warning_on({"kind": "unit-disk", setting: value})
    assert free.advice == ("radio", setting)
    assert "radio.mac" not in free.text
    strict = UnitDisk.macs["simple"]._replace(title="the strict MAC", fixed={setting: value})
    monkeypatch.setitem(UnitDisk.macs, "simple", strict)
    fixed = warning_on({"kind": "unit-disk", "mac": "simple"})
    assert (fixed.kind, fixed.advice) == (free.kind, ("radio", "mac"))
    if setting == "duty_cycle":
        assert "send less or use a faster radio" in free.text
        assert fixed.text == free.text
    else:
        instead = f"Choose another radio.mac, because the strict MAC does not let you set {setting}"
        assert "Set it to true" in free.text
        assert fixed.text == free.text.replace("Set it to true", instead)


@pytest.mark.parametrize(
    ("radio", "hop_scale", "period_scale", "time_scale"),
    [
        ({"kind": "ideal"}, 1, 1, 1),
        ({"kind": "log-distance", "mac": "ieee802.15.4"}, 1, 1, 1),
        ({"kind": "unit-disk", "mac": "low-power-listening"}, 1, 50, 50),
        ({"kind": "lora"}, 10, 1, 10),
    ],
)
def test_lora_has_slow_hops_and_sleeping_radios_have_long_periods(radio, hop_scale, period_scale, time_scale):
    made = load_radio(radio)
    assert (made.hop_scale, made.period_scale, made.time_scale) == (hop_scale, period_scale, time_scale)
