"""Lists all MACs. To add a MAC, declare its `MacSettings` in a file of this package, and add them to `MACS`."""

from typing import Any

from engine.documents.variant import Preset
from engine.radios import ieee802154, simple_csma, sleep
from engine.radios.mac_choice import MacSettings

MACS = (ieee802154.SETTINGS, simple_csma.SETTINGS, sleep.SETTINGS)
"""The web UI offers their presets in this order. The first MAC that a radio model has is its default."""


def macs_of(kind: str) -> dict[str, MacSettings]:
    """Return the MACs of a radio model by name, the default first. Each MAC refuses the own settings of the others."""
    own = dict.fromkeys(name for mac in MACS for name in mac.own)
    return {
        mac.name: mac._replace(refused=(*(name for name in own if name not in mac.own), *mac.refused))
        for mac in MACS
        if kind in mac.presets
    }


def presets_of(kind: str) -> tuple[Preset, ...]:
    """Return the presets of all MACs of a radio model. Each preset selects its MAC, unless that is the default."""
    return tuple(
        preset._replace(settings={"mac": mac.name, **preset.settings}) if k else preset
        for k, mac in enumerate(macs_of(kind).values())
        for preset in mac.presets[kind]
    )


def help_of(kind: str) -> str:
    """Return the description of the setting `mac` of a radio model."""
    effects = (mac.effect for mac in macs_of(kind).values() if mac.effect)
    return "; ".join(("how nodes share the channel", *effects))


def titles_of(kind: str) -> dict[str, Any]:
    """Return the schema keyword that gives forms the titles of the MACs of a radio model, without an article."""
    return {"choice_titles": {name: mac.title.removeprefix("the ") for name, mac in macs_of(kind).items()}}
