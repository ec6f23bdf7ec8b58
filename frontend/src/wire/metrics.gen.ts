// Written by tools/gen_wire.py from engine/run/measure/metrics.py. Do not edit.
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
    "of_delivered": false,
    "says": "The delivery ratio was {}.",
    "covers": "publications",
    "barred_by": [
      "reachability"
    ],
    "is_ratio": true
  },
  "delivery_of_published": {
    "title": "delivery ratio of all subscribers",
    "group": "Outcome",
    "better": "more",
    "unit": "%",
    "counted": false,
    "help": "The share of all subscribers that were reached, counting unreachable subscribers too.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [],
    "is_ratio": true
  },
  "delivery_of_routed": {
    "title": "delivery ratio of known subscribers",
    "group": "Outcome",
    "better": "more",
    "unit": "%",
    "counted": false,
    "help": "The share that was reached of the subscribers known to a broker on the publication's route.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": true
  },
  "delay_s": {
    "title": "time until delivery",
    "group": "Outcome",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "From publication to subscriber, on average.",
    "family": "",
    "of_delivered": true,
    "says": "The average delivery took {}.",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "last_delivery_s": {
    "title": "time until the last delivery",
    "group": "Outcome",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "From publication to its last subscriber, on average.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "late_ratio": {
    "title": "share of late deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "%",
    "counted": false,
    "help": "More than 1 s after publication. The limit is longer on LoRa and on sleeping radios.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "hops_per_delivery": {
    "title": "hops per delivery",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": true
  },
  "most_hops": {
    "title": "hops of the longest route",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The longest route of any delivery.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "transmissions_per_publication": {
    "title": "transmissions per publication",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "How often all nodes together send one publication, on average. Retries count, and control messages do not.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": true
  },
  "optimum_per_publication": {
    "title": "optimum per publication",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": false,
    "help": "The fewest links that join a publisher and its reachable subscribers, on average. Only broadcasts can reach them all with fewer transmissions. With approximate optima, the true value is at most this.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach",
      "reachability"
    ],
    "is_ratio": true
  },
  "all_transmissions": {
    "title": "transmissions of all kinds",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The frames that went on the air, of publications and control messages. Every hop, retry and fragment counts, but ACKs do not.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "all_messages_per_publication": {
    "title": "transmissions of all kinds per publication",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The transmissions of publications and control messages, divided by the publications.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": true
  },
  "transmissions_per_delivery": {
    "title": "transmissions per delivery",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Only transmissions of publications count.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": true
  },
  "sent_by": {
    "title": "transmissions by {}",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "A multi-hop message counts at every hop, and a broadcast once. In a mean, a node counts only while it is on.",
    "family": "senders",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "upkeep_per_s": {
    "title": "control transmissions per second",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The control overhead: the transmissions of all nodes that carry no publication.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "subscription_upkeep_per_s": {
    "title": "subscription transmissions per second",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The part of the control overhead that is about subscriptions.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "transmissions_per_subscription": {
    "title": "transmissions per subscription and minute",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "An equal share of all transmissions about subscriptions. A subscription counts only while its node is on.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "upkeep": {
    "title": "transmissions per node and second for {}",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "A node counts only while it is switched on. A multi-hop message counts at every hop.",
    "family": "purpose",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "memory": {
    "title": "numbers stored per node for {}",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The average of the nodes that are switched on at the end of the run.",
    "family": "purpose",
    "of_delivered": false,
    "says": "",
    "covers": "state",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "bytes": {
    "title": "bytes sent",
    "group": "Cost",
    "better": "less",
    "unit": "B",
    "counted": true,
    "help": "By all nodes, with headers, retries and ACKs. A multi-hop message counts at every hop, and a train once.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "bytes_for": {
    "title": "bytes sent for {}",
    "group": "Cost",
    "better": "less",
    "unit": "B",
    "counted": true,
    "help": "By all nodes, with retries and ACKs. The layers add up to all bytes, and the control overhead is their subtotal without the publications.",
    "family": "traffic",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "air_time_s": {
    "title": "air time",
    "group": "Cost",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "The total transmission time of all nodes.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "total_energy_j": {
    "title": "total energy use",
    "group": "Cost",
    "better": "less",
    "unit": "J",
    "counted": false,
    "help": "Of all radios, to send, receive and listen. Listening takes most of it unless the radios sleep.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "energy_j": {
    "title": "energy use for sending and receiving",
    "group": "Cost",
    "better": "less",
    "unit": "J",
    "counted": false,
    "help": "Of all nodes, without listening and idle wake-ups. Overheard frames count. It favours broadcasts on radios that are always on.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "listening_j": {
    "title": "energy use for listening",
    "group": "Cost",
    "better": "",
    "unit": "J",
    "counted": false,
    "help": "Of all nodes, while their radios are on, but neither send nor receive.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "most_bytes": {
    "title": "bytes sent by the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "B",
    "counted": true,
    "help": "The most that one node has sent.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "most_air_time_s": {
    "title": "air time of the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "The longest that one node has sent.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "most_energy_j": {
    "title": "energy use of the busiest node for sending and receiving",
    "group": "Cost",
    "better": "less",
    "unit": "J",
    "counted": false,
    "help": "The most that one node has used, without listening and idle wake-ups.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "most_air_time_share": {
    "title": "air time share of the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "%",
    "counted": false,
    "help": "The largest share of its time that one node has spent sending. A duty cycle limits this share. Nodes that were on only briefly are left out.",
    "family": "",
    "of_delivered": true,
    "says": "The busiest node sent for {} of the time.",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "mean_channel_utilisation": {
    "title": "mean channel utilisation",
    "group": "Cost",
    "better": "less",
    "unit": "%",
    "counted": false,
    "help": "The share of its time in which a node or a neighbour was sending, on average. Damaged frames count. Nodes that were on only briefly are left out.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "most_channel_utilisation": {
    "title": "channel utilisation of the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "%",
    "counted": false,
    "help": "The largest share of its time in which one node or its neighbours were sending. Damaged frames count. Nodes that were on only briefly are left out.",
    "family": "",
    "of_delivered": true,
    "says": "The busiest node's channel was in use for {} of the time.",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "mean_radio_on_share": {
    "title": "mean time with the radio on",
    "group": "Cost",
    "better": "less",
    "unit": "%",
    "counted": false,
    "help": "The share of its time for which a node's radio was on, on average. It is 100 % unless the radios sleep. Nodes that were on only briefly are left out.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "most_radio_on_share": {
    "title": "time with the radio on at the busiest node",
    "group": "Cost",
    "better": "less",
    "unit": "%",
    "counted": false,
    "help": "The largest share of its time for which one node's radio was on. It is 100 % unless the radios sleep. Nodes that were on only briefly are left out.",
    "family": "",
    "of_delivered": true,
    "says": "The busiest node's radio was on for {} of the time.",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "least_battery_days": {
    "title": "shortest battery life",
    "group": "Cost",
    "better": "more",
    "unit": "days",
    "counted": false,
    "help": "A projection: when the first battery is empty if the traffic continues. It needs the radio's battery_mah. Nodes that were on only briefly are left out.",
    "family": "",
    "of_delivered": true,
    "says": "The first battery would be empty after {}.",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "briefly_on": {
    "title": "nodes that were on only briefly",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "For less than a tenth of the time and less than an hour. The shares of time and battery life leave them out.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "publications": {
    "title": "publications",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The number of publications made after the warm-up.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "unfinished": {
    "title": "unfinished publications",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Still on their way to a subscriber when the run ends. The simulation continues to find their outcome.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "kept": {
    "title": "kept deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Expected deliveries that a node still stores. The delivery ratio counts them as not delivered.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "missed": {
    "title": "missed deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Expected deliveries for which no copy of the publication is left.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach",
      "reachability"
    ],
    "is_ratio": false
  },
  "missed_by": {
    "title": "missed deliveries ({})",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The missed deliveries by the obstacle at which their publication stopped. They add up to all misses.",
    "family": "cause",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach",
      "reachability"
    ],
    "is_ratio": false
  },
  "on_its_way": {
    "title": "deliveries still on their way",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Expected deliveries without an outcome, even after the simulation was continued.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "out_of_reach": {
    "title": "publication–subscriber pairs out of reach",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The sum over all publications of the subscribers that had failed or were in another partition.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "cut_off": {
    "title": "deliveries cut off",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The sum over all publications of the working subscribers to which no route was left.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "expected": {
    "title": "deliveries expected",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The sum over all publications of the subscribers that were reachable at the time of publication.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach",
      "reachability"
    ],
    "is_ratio": false
  },
  "delivered": {
    "title": "deliveries to reachable subscribers",
    "group": "Outcome",
    "better": "more",
    "unit": "",
    "counted": true,
    "help": "The expected deliveries that took place.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach",
      "reachability"
    ],
    "is_ratio": false
  },
  "subscribed": {
    "title": "publication–subscriber pairs",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The sum over all publications of their subscribers, reachable or not.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [],
    "is_ratio": false
  },
  "received": {
    "title": "deliveries to all subscribers",
    "group": "Outcome",
    "better": "more",
    "unit": "",
    "counted": true,
    "help": "The deliveries that took place, also to subscribers that were unreachable at the time of publication.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [],
    "is_ratio": false
  },
  "routed": {
    "title": "publication–subscriber pairs that brokers knew",
    "group": "Outcome",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The sum over all publications of the subscribers that a broker on the route knew.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "duplicates": {
    "title": "duplicate deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The deliveries of a publication to a node that already had it.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "overflows": {
    "title": "entries and messages lost to overflows",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The live entries and messages that bounded tables and rate limits have lost, also during a warm-up.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "run",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "transmissions": {
    "title": "transmissions of publications",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "How often all nodes together sent the publications, with retries.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "optimum": {
    "title": "optimum of all publications",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": false,
    "help": "The sum of the fewest links that join each publisher and its reachable subscribers.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach",
      "reachability"
    ],
    "is_ratio": false
  },
  "approximate_optima": {
    "title": "approximate optima",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": true,
    "help": "The publications with more than 10 subscribers or on more than 500 nodes for which only an upper bound of the optimum is known.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach",
      "reachability"
    ],
    "is_ratio": false
  },
  "hops": {
    "title": "hops of all deliveries",
    "group": "Outcome",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The sum of the hops from the publisher to each subscriber that was reached.",
    "family": "",
    "of_delivered": true,
    "says": "",
    "covers": "publications",
    "barred_by": [
      "reach"
    ],
    "is_ratio": false
  },
  "events": {
    "title": "engine events",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The expired timers and the received messages of the whole run.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "run",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "end_s": {
    "title": "virtual time simulated",
    "group": "Cost",
    "better": "",
    "unit": "s",
    "counted": false,
    "help": "The simulated time at which the run ended.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "run",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "healed_s": {
    "title": "time to heal",
    "group": "Healing",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "From the last fault until all layers are correct. It is not measured if the top layer lacks a judge, or if faults last until the end.",
    "family": "",
    "of_delivered": false,
    "says": "Healing took {}.",
    "covers": "run",
    "barred_by": [
      "reach",
      "connectivity"
    ],
    "is_ratio": false
  },
  "missed_while_healing": {
    "title": "deliveries missed while healing",
    "group": "Healing",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "The expected deliveries that did not take place after the last fault and after its repair, each time until all layers were correct. It is not measured if the top layer lacks a judge, or if faults last until the end.",
    "family": "",
    "of_delivered": false,
    "says": "",
    "covers": "run",
    "barred_by": [
      "reach",
      "reachability",
      "connectivity"
    ],
    "is_ratio": false
  },
  "stabilised_s": {
    "title": "time until the {} is stable",
    "group": "Healing",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "After the last fault.",
    "family": "layer",
    "of_delivered": false,
    "says": "",
    "covers": "run",
    "barred_by": [
      "reach",
      "connectivity"
    ],
    "is_ratio": false
  },
  "stabilised_rounds": {
    "title": "rounds until the {} is stable",
    "group": "Healing",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "After the last fault.",
    "family": "layer",
    "of_delivered": false,
    "says": "",
    "covers": "run",
    "barred_by": [
      "reach",
      "connectivity"
    ],
    "is_ratio": false
  },
  "legitimate_s": {
    "title": "time since when the {} is legitimate",
    "group": "Healing",
    "better": "less",
    "unit": "s",
    "counted": false,
    "help": "The simulated time, counted from the start of the run, since which the layer has been correct.",
    "family": "layer",
    "of_delivered": false,
    "says": "",
    "covers": "run",
    "barred_by": [
      "reach",
      "connectivity"
    ],
    "is_ratio": false
  },
  "wrong": {
    "title": "wrong variables of the {}",
    "group": "Healing",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "At the end.",
    "family": "layer",
    "of_delivered": false,
    "says": "",
    "covers": "state",
    "barred_by": [
      "reach",
      "connectivity"
    ],
    "is_ratio": false
  },
  "sent": {
    "title": "transmissions of {}",
    "group": "Messages",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "By all nodes.",
    "family": "message",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "records": {
    "title": "subscriptions stored by {}",
    "group": "Cost",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Subscriptions stored for other nodes, by the nodes that are switched on at the end of the run.",
    "family": "nodes",
    "of_delivered": false,
    "says": "",
    "covers": "state",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "count": {
    "title": "count of {}",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": false,
    "help": "What the protocol itself counts, summed over all nodes.",
    "family": "counter",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "mean": {
    "title": "mean of {}",
    "group": "Cost",
    "better": "",
    "unit": "",
    "counted": false,
    "help": "The mean of the values that the protocol itself observes, at all nodes.",
    "family": "observed",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "travel": {
    "title": "{}",
    "group": "Messages",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "Of a content-based protocol: the messages (overlay), their hops between routers (underlay), or their hops between clients and routers (access).",
    "family": "cost",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  },
  "dropped": {
    "title": "lost receptions ({})",
    "group": "Messages",
    "better": "less",
    "unit": "",
    "counted": true,
    "help": "A broadcast counts once for each neighbour that does not receive it.",
    "family": "reason",
    "of_delivered": false,
    "says": "",
    "covers": "time",
    "barred_by": [
      "reach",
      "postponement"
    ],
    "is_ratio": false
  }
} as const;
