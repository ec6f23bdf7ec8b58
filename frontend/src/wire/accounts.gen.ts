// Written by tools/gen_wire.py from engine/run/measure. Do not edit.
/* eslint-disable */

export const ACCOUNTS = {
  "causes": {
    "loss": {
      "title": "Radio loss",
      "obstacle": "a loss on the radio",
      "sentence": "The radio lost the copy."
    },
    "collision": {
      "title": "Collision",
      "obstacle": "a collision",
      "sentence": "The copy collided, or the channel was never free."
    },
    "dead-link": {
      "title": "Failed link, not yet noticed",
      "obstacle": "a failed link",
      "sentence": "A link or node on the route had failed unnoticed."
    },
    "neighbours": {
      "title": "Neighbours",
      "obstacle": "a link that was not accepted",
      "sentence": "A node did not accept a working link."
    },
    "tree": {
      "title": "Tree",
      "obstacle": "a gap in the tree",
      "sentence": "The tree did not join publisher and subscriber."
    },
    "ring": {
      "title": "Ring",
      "obstacle": "a gap in the ring",
      "sentence": "The ring positions along the route did not fit together."
    },
    "routes": {
      "title": "Routes",
      "obstacle": "a missing or outdated route",
      "sentence": "A routing entry was missing or outdated."
    },
    "new-subscription": {
      "title": "New subscription",
      "obstacle": "a subscription that was still spreading",
      "sentence": "The subscription was still spreading."
    },
    "left": {
      "title": "Subscriber left",
      "obstacle": "a subscriber that had left",
      "sentence": "The subscriber failed or unsubscribed meanwhile."
    },
    "not-forwarded": {
      "title": "Not forwarded",
      "obstacle": "a node that did not pass it on",
      "sentence": "A node did not pass it on, and nothing is known to be wrong."
    }
  },
  "layers": {
    "publications": "Publications",
    "neighbours": "Neighbours",
    "tree": "Tree",
    "ring": "Ring",
    "overlay": "Overlay",
    "routes": "Routes",
    "underlay": "Routes between routers",
    "other": "Other messages"
  }
} as const;
