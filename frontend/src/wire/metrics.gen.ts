// Written by tools/gen_wire.py from engine/run/metrics.py. Do not edit.
/* eslint-disable */

export const METRICS = {
  "delivery_ratio": {
    "title": "delivery ratio",
    "group": "Outcome",
    "better": "more",
    "unit": "%",
    "counted": false,
    "help": "The share of expected deliveries that took place. A delivery is expected if the subscriber was reachable.",
    "family": "",
    "of_delivered": false
  },
  "delivery_of_published": {
    "title": "delivery to all subscribers",
    "group": "Outcome",
    "better": "more",
    "unit": "%",
    "counted": false,
    "help": "The share of all subscribers that were reached, counting unreachable subscribers too.",
    "family": "",
    "of_delivered": false
  },
  "delivery_of_routed": {
    "title": "delivery to known subscribers",
    "group": "Outcome",
    "better": "more",
    "unit": "%",
    "counted": false,
    "help": "The share that was reached of the subscribers known to a broker on the publication's route.",
    "family": "",
    "of_delivered": false
  },
  "delay_s": {
    "title": "time until delivery",
    "group": "Outcome",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "From publication to subscriber, on average.",
    "family": "",
    "of_delivered": true
  },
  "last_delivery_s": {
    "title": "time until the last delivery",
    "group": "Outcome",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "From publication to its last subscriber, on average.",
    "family": "",
    "of_delivered": true
  },
  "late_ratio": {
    "title": "late deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "%",
    "counted": false,
    "help": "More than 1 s after publication: a node stored the event until there was a route.",
    "family": "",
    "of_delivered": true
  },
  "hops_per_delivery": {
    "title": "hops per delivery",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": true
  },
  "most_hops": {
    "title": "most hops of a delivery",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The longest route of any delivery.",
    "family": "",
    "of_delivered": true
  },
  "messages_per_publication": {
    "title": "messages per publication",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The total number sent.",
    "family": "",
    "of_delivered": false
  },
  "transmissions_per_delivery": {
    "title": "transmissions per delivery",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Only transmissions of publications count.",
    "family": "",
    "of_delivered": false
  },
  "messages": {
    "title": "messages",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "All messages sent, of every kind.",
    "family": "",
    "of_delivered": false
  },
  "sent_by": {
    "title": "messages sent by a node ({})",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "A multi-hop message counts at every hop. A broadcast counts once.",
    "family": "senders",
    "of_delivered": false
  },
  "upkeep": {
    "title": "transmissions for {}",
    "group": "Cost",
    "better": "less",
    "unit": "a second",
    "counted": true,
    "help": "The average per node. A multi-hop message counts at every hop.",
    "family": "purpose",
    "of_delivered": false
  },
  "memory": {
    "title": "numbers kept for {}",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The average per node, at the end of the run.",
    "family": "purpose",
    "of_delivered": false
  },
  "bytes": {
    "title": "bytes sent",
    "group": "Cost",
    "better": "less",
    "unit": "B",
    "counted": true,
    "help": "By all nodes, with headers, retries and ACKs. A multi-hop message counts at every hop.",
    "family": "",
    "of_delivered": false
  },
  "bytes_for": {
    "title": "bytes sent for {}",
    "group": "Cost",
    "better": "less",
    "unit": "B",
    "counted": true,
    "help": "By all nodes.",
    "family": "traffic",
    "of_delivered": false
  },
  "air_time_s": {
    "title": "air time",
    "group": "Cost",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "The total transmission time of all nodes.",
    "family": "",
    "of_delivered": false
  },
  "energy_j": {
    "title": "energy use",
    "group": "Cost",
    "better": "less",
    "unit": "J",
    "counted": false,
    "help": "Of all nodes, to send and receive with a CC2420. Overheard frames count.",
    "family": "",
    "of_delivered": false
  },
  "listening_j": {
    "title": "energy use for listening",
    "group": "Cost",
    "better": "",
    "unit": "J",
    "counted": false,
    "help": "Of all nodes, while they neither send nor receive: radios never sleep.",
    "family": "",
    "of_delivered": false
  },
  "most_bytes": {
    "title": "bytes sent by the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "B",
    "counted": true,
    "help": "The most that one node has sent.",
    "family": "",
    "of_delivered": false
  },
  "most_air_time_s": {
    "title": "air time of the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "The longest that one node has sent.",
    "family": "",
    "of_delivered": false
  },
  "most_energy_j": {
    "title": "energy use of the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "J",
    "counted": false,
    "help": "The most that one node has used to send and receive.",
    "family": "",
    "of_delivered": false
  },
  "publications": {
    "title": "publications",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "unfinished": {
    "title": "unfinished publications",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Still on their way to a subscriber when the run ends. The simulation continues to find their outcome.",
    "family": "",
    "of_delivered": false
  },
  "kept": {
    "title": "kept deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Expected deliveries that a node still stores. The delivery ratio counts them as not delivered.",
    "family": "",
    "of_delivered": false
  },
  "missed": {
    "title": "missed deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Expected deliveries for which no copy of the publication is left.",
    "family": "",
    "of_delivered": false
  },
  "on_its_way": {
    "title": "deliveries still on their way",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Expected deliveries without an outcome, even after the simulation was continued.",
    "family": "",
    "of_delivered": false
  },
  "out_of_reach": {
    "title": "subscribers out of reach",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The sum over all publications of the subscribers that had failed or were in another partition.",
    "family": "",
    "of_delivered": false
  },
  "expected": {
    "title": "deliveries expected",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "delivered": {
    "title": "deliveries",
    "group": "Outcome",
    "better": "more",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "subscribed": {
    "title": "subscribers of all publications",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "received": {
    "title": "deliveries to all subscribers",
    "group": "Outcome",
    "better": "more",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "routed": {
    "title": "subscribers that brokers knew",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "duplicates": {
    "title": "duplicates",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "overflows": {
    "title": "overflows of tables",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The live entries and messages that bounded tables and rate limits have lost, also during a warm-up.",
    "family": "",
    "of_delivered": false
  },
  "transmissions": {
    "title": "transmissions of publications",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "hops": {
    "title": "hops of all deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "events": {
    "title": "engine events",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "end_s": {
    "title": "virtual time simulated",
    "group": "Cost",
    "better": "",
    "unit": "s",
    "counted": false,
    "help": "",
    "family": "",
    "of_delivered": false
  },
  "healed_s": {
    "title": "time to heal",
    "group": "Healing",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "From the last fault until all layers are correct.",
    "family": "",
    "of_delivered": false
  },
  "stabilised_s": {
    "title": "time until the {} is stable",
    "group": "Healing",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "After the last fault.",
    "family": "layer",
    "of_delivered": false
  },
  "stabilised_rounds": {
    "title": "rounds until the {} is stable",
    "group": "Healing",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "After the last fault.",
    "family": "layer",
    "of_delivered": false
  },
  "legitimate_s": {
    "title": "time since when the {} is legitimate",
    "group": "Healing",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "",
    "family": "layer",
    "of_delivered": false
  },
  "wrong": {
    "title": "wrong variables of the {}",
    "group": "Healing",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "At the end.",
    "family": "layer",
    "of_delivered": false
  },
  "sent": {
    "title": "{} messages",
    "group": "Messages",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "message",
    "of_delivered": false
  },
  "records": {
    "title": "subscriptions kept by a node ({})",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Subscriptions stored for other nodes, at the end of the run.",
    "family": "nodes",
    "of_delivered": false
  },
  "count": {
    "title": "count of {}",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": false,
    "help": "What the protocol itself counts, summed over all nodes.",
    "family": "counter",
    "of_delivered": false
  },
  "mean": {
    "title": "mean of {}",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": false,
    "help": "The mean of the values that the protocol itself observes, at all nodes.",
    "family": "observed",
    "of_delivered": false
  },
  "travel": {
    "title": "{} messages",
    "group": "Messages",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "cost",
    "of_delivered": false
  },
  "dropped": {
    "title": "messages lost ({})",
    "group": "Messages",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "reason",
    "of_delivered": false
  }
} as const;
