// Written by tools/gen_wire.py from engine/radios. Do not edit.
/* eslint-disable */

export const RADIOS = [
  {
    "kind": "ideal",
    "label": "Ideal radio",
    "family": "Without collisions",
    "phrase": "an ideal radio",
    "phrases": [
      [
        "order",
        "random",
        "an unfair scheduler"
      ],
      [
        "order",
        "newest-first",
        "an unfair scheduler"
      ],
      [
        "order",
        "slow-links",
        "an unfair scheduler"
      ],
      [
        "order",
        "stale",
        "an unfair scheduler"
      ]
    ],
    "shares_medium": false,
    "is_lossless": true,
    "has_weak_links": false,
    "shadowing_db": 0.0,
    "uses_heights": false,
    "mac": "",
    "is_default_mac": true,
    "mac_label": "",
    "carrier_sense": true,
    "sleeps": false,
    "has_long_periods": false
  },
  {
    "kind": "measured",
    "label": "Measured radio",
    "family": "Without collisions",
    "phrase": "measured link losses",
    "phrases": [],
    "shares_medium": false,
    "is_lossless": false,
    "has_weak_links": true,
    "shadowing_db": 0.0,
    "uses_heights": false,
    "mac": "",
    "is_default_mac": true,
    "mac_label": "",
    "carrier_sense": true,
    "sleeps": false,
    "has_long_periods": false
  },
  {
    "kind": "unit-disk",
    "label": "Unit disk radio",
    "family": "One shared channel",
    "phrase": "the unit-disk radio",
    "phrases": [],
    "shares_medium": true,
    "is_lossless": false,
    "has_weak_links": false,
    "shadowing_db": 0.0,
    "uses_heights": false,
    "mac": "simple",
    "is_default_mac": true,
    "mac_label": "simple CSMA",
    "carrier_sense": true,
    "sleeps": false,
    "has_long_periods": false
  },
  {
    "kind": "unit-disk",
    "label": "Unit disk radio",
    "family": "Saving energy",
    "phrase": "sleeping radios",
    "phrases": [],
    "shares_medium": true,
    "is_lossless": false,
    "has_weak_links": false,
    "shadowing_db": 0.0,
    "uses_heights": false,
    "mac": "low-power-listening",
    "is_default_mac": false,
    "mac_label": "sleeping radios",
    "carrier_sense": true,
    "sleeps": true,
    "has_long_periods": true
  },
  {
    "kind": "log-distance",
    "label": "Log-distance radio",
    "family": "One shared channel",
    "phrase": "an IEEE 802.15.4 radio",
    "phrases": [],
    "shares_medium": true,
    "is_lossless": false,
    "has_weak_links": true,
    "shadowing_db": 4.0,
    "uses_heights": false,
    "mac": "ieee802.15.4",
    "is_default_mac": true,
    "mac_label": "IEEE 802.15.4",
    "carrier_sense": true,
    "sleeps": false,
    "has_long_periods": false
  },
  {
    "kind": "log-distance",
    "label": "Log-distance radio",
    "family": "One shared channel",
    "phrase": "a simple CSMA radio",
    "phrases": [],
    "shares_medium": true,
    "is_lossless": false,
    "has_weak_links": true,
    "shadowing_db": 4.0,
    "uses_heights": false,
    "mac": "simple",
    "is_default_mac": false,
    "mac_label": "simple CSMA",
    "carrier_sense": true,
    "sleeps": false,
    "has_long_periods": false
  },
  {
    "kind": "log-distance",
    "label": "Log-distance radio",
    "family": "Saving energy",
    "phrase": "sleeping radios",
    "phrases": [],
    "shares_medium": true,
    "is_lossless": false,
    "has_weak_links": true,
    "shadowing_db": 4.0,
    "uses_heights": false,
    "mac": "low-power-listening",
    "is_default_mac": false,
    "mac_label": "sleeping radios",
    "carrier_sense": true,
    "sleeps": true,
    "has_long_periods": true
  },
  {
    "kind": "lora",
    "label": "LoRa radio",
    "family": "Long range",
    "phrase": "LoRa Long Fast",
    "phrases": [
      [
        "spreading_factor",
        null,
        "a custom LoRa radio"
      ],
      [
        "bandwidth_hz",
        null,
        "a custom LoRa radio"
      ],
      [
        "coding_rate",
        null,
        "a custom LoRa radio"
      ],
      [
        "preamble_symbols",
        null,
        "a custom LoRa radio"
      ],
      [
        "preset",
        "short-turbo",
        "LoRa Short Turbo"
      ],
      [
        "preset",
        "short-fast",
        "LoRa Short Fast"
      ],
      [
        "preset",
        "short-slow",
        "LoRa Short Slow"
      ],
      [
        "preset",
        "medium-turbo",
        "LoRa Medium Turbo"
      ],
      [
        "preset",
        "medium-fast",
        "LoRa Medium Fast"
      ],
      [
        "preset",
        "medium-slow",
        "LoRa Medium Slow"
      ],
      [
        "preset",
        "long-turbo",
        "LoRa Long Turbo"
      ],
      [
        "preset",
        "long-fast",
        "LoRa Long Fast"
      ],
      [
        "preset",
        "long-moderate",
        "LoRa Long Moderate"
      ],
      [
        "preset",
        "long-slow",
        "LoRa Long Slow"
      ],
      [
        "preset",
        "lite-fast",
        "LoRa Lite Fast"
      ],
      [
        "preset",
        "lite-slow",
        "LoRa Lite Slow"
      ],
      [
        "preset",
        "narrow-fast",
        "LoRa Narrow Fast"
      ],
      [
        "preset",
        "narrow-slow",
        "LoRa Narrow Slow"
      ],
      [
        "preset",
        "tiny-fast",
        "LoRa Tiny Fast"
      ],
      [
        "preset",
        "tiny-slow",
        "LoRa Tiny Slow"
      ],
      [
        "preset",
        "meshcore",
        "LoRa MeshCore"
      ]
    ],
    "shares_medium": true,
    "is_lossless": false,
    "has_weak_links": true,
    "shadowing_db": 4.0,
    "uses_heights": true,
    "mac": "",
    "is_default_mac": true,
    "mac_label": "",
    "carrier_sense": true,
    "sleeps": false,
    "has_long_periods": false
  }
] as const;
