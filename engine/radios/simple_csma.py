"""Declares the simple CSMA, which is the default MAC of the unit disk. Its rules are in `engine.core.medium.medium`."""

from engine.documents.variant import Preset
from engine.radios.mac_choice import SIMPLE, MacSettings

SETTINGS = MacSettings(
    name=SIMPLE,
    title="the simple CSMA",
    label="simple CSMA",
    phrase="a simple CSMA radio",
    presets={
        "unit-disk": [
            Preset(
                "Unit disk",
                "One channel: linked nodes hear each other, two frames at once destroy each other.",
                {},
            )
        ],
        "log-distance": [
            Preset(
                "Simple CSMA",
                "Not a standard: Castalia’s signal model, as in the papers’ figures, with long backoffs. "
                "At 0 dBm, the range is 37 m.",
                {},
            ),
            Preset(
                "Simple CSMA at low power",
                "The same radio at −24 dBm, with a range of 3.7 m. On a network with longer links, the power is raised.",
                {"tx_dbm": -24.0},
            ),
        ],
    },
)
