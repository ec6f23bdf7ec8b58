// Written by tools/gen_wire.py from engine/sweeps/earlier/removed_metrics.py. Do not edit.
/* eslint-disable */

export const REMOVED_METRICS = {
  "messages": {
    "title": "messages",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "All messages that the protocol handed to the radio. A multi-hop message counts once.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false,
    "successor": "all_transmissions",
    "of_routes": "transmissions"
  },
  "messages_per_publication": {
    "title": "messages of all kinds per publication",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "All messages, including control messages, divided by the publications. A multi-hop message counts once.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": true,
    "successor": "all_messages_per_publication",
    "of_routes": "transmissions_per_publication"
  },
  "delivery_while_healing": {
    "title": "delivery ratio while healing",
    "group": "Healing",
    "better": "",
    "unit": "%",
    "counted": false,
    "help": "Of the publications during the time to heal. Fast healing can lower it, so it ranks nothing.",
    "family": "",
    "of_delivered": false,
    "says": "The delivery ratio while healing was {}.",
    "covers": "run",
    "barred_by": [
      "reach",
      "reachability",
      "connectivity"
    ],
    "is_ratio": false,
    "successor": "missed_while_healing",
    "of_routes": ""
  }
} as const;
