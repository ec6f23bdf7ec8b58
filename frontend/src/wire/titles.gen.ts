// Written by tools/gen_wire.py from engine/scenario/field_titles.py. Do not edit.
/* eslint-disable */

export const TITLES = {
  "units": {
    "_m_per_s": "m/s",
    "_per_s": "/s",
    "_s": "s",
    "_dbm": "dBm",
    "_dbi": "dBi",
    "_db": "dB",
    "_bps": "bit/s",
    "_bytes": "bytes",
    "_hz": "Hz",
    "_mah": "mAh",
    "_ma": "mA",
    "_m": "m"
  },
  "spelled": {
    "tx": "transmit power",
    "acks": "acknowledgements",
    "ack": "acknowledgement",
    "cca": "clear channel"
  },
  "named": {
    "n": [
      "Nodes",
      ""
    ],
    "Z": [
      "Zones per side",
      ""
    ],
    "mac": [
      "Medium access",
      ""
    ],
    "cols": [
      "Columns",
      ""
    ],
    "t": [
      "Time",
      "s"
    ],
    "warmup_s": [
      "Warm-up",
      "s"
    ],
    "rate_per_s": [
      "Rate per publisher",
      "/s"
    ],
    "zipf": [
      "Zipf exponent",
      ""
    ]
  },
  "labels": {
    "link_selection": "Select links automatically",
    "protocol_defaults": "Adapt omitted parameters to the radio and the network",
    "topology.trace.start_s": "Start in the trace",
    "topology.trace.speed": "Speed of the trace"
  }
} as const;
