// Written by tools/gen_wire.py from engine/commands. Do not edit.
/* eslint-disable */

export const COMMANDS = {
  "fail-node": {
    "title": "Switch off",
    "subject": "[{node}][{nodes}]",
    "present": "fails",
    "past": "failed",
    "many": "nodes fail",
    "plural": [
      "fail",
      "failed"
    ],
    "story": [
      "switched off {who}",
      "{who} failed"
    ],
    "symbol": "cross",
    "effect": "fault",
    "outage": {
      "of": "nodes",
      "change": "fails"
    },
    "fields": [
      "node",
      "nodes"
    ],
    "menu": {
      "target": "node",
      "key": "f",
      "when": "works",
      "fields": {}
    }
  },
  "restore-node": {
    "title": "Switch on",
    "subject": "[{node}][{nodes}]",
    "present": "works again",
    "past": "worked again",
    "many": "nodes work again",
    "plural": [
      "work again",
      "worked again"
    ],
    "story": [
      "switched {who} on again",
      "{who} came back"
    ],
    "symbol": "restore",
    "effect": "repair",
    "outage": {
      "of": "nodes",
      "change": "restores"
    },
    "fields": [
      "node",
      "nodes"
    ],
    "menu": {
      "target": "node",
      "key": "f",
      "when": "failed",
      "fields": {}
    }
  },
  "corrupt": {
    "title": "Corrupt",
    "subject": "[{node}][{nodes}]",
    "present": "is corrupted[ in its {layer} layer][ (variable “{field}”)]",
    "past": "was corrupted[ in its {layer} layer][ (variable “{field}”)]",
    "many": "nodes are corrupted",
    "plural": [
      "are corrupted[ in their {layer} layer][ (variable “{field}”)]",
      "were corrupted[ in their {layer} layer][ (variable “{field}”)]"
    ],
    "story": [
      "corrupted [the variable “{field}” in ][the {layer} layer of ]{who}",
      "a fault corrupted [the variable “{field}” in ][the {layer} layer of ]{who}"
    ],
    "symbol": "corrupted",
    "effect": "fault",
    "fields": [
      "node",
      "nodes",
      "layer",
      "field",
      "value"
    ],
    "menu": {
      "target": "node",
      "key": "c",
      "when": "works",
      "fields": {
        "layer": "*"
      }
    }
  },
  "subscribe": {
    "title": "Subscribe",
    "subject": "{node}",
    "present": "subscribes to [{channel}][{content}]",
    "past": "subscribed to [{channel}][{content}]",
    "many": "nodes subscribe",
    "story": [
      "subscribed {who}[ to “{topic}”]",
      "{who} subscribed[ to “{topic}”]"
    ],
    "symbol": "sub",
    "effect": "change",
    "service": true,
    "fields": [
      "node",
      "channel",
      "content"
    ],
    "menu": {
      "target": "node",
      "key": "s",
      "when": "unsubscribed",
      "fields": {}
    }
  },
  "unsubscribe": {
    "title": "Unsubscribe",
    "subject": "{node}",
    "present": "unsubscribes from [{channel}][{content}]",
    "past": "unsubscribed from [{channel}][{content}]",
    "many": "nodes unsubscribe",
    "story": [
      "unsubscribed {who}[ from “{topic}”]",
      "{who} unsubscribed[ from “{topic}”]"
    ],
    "symbol": "unsub",
    "effect": "change",
    "service": true,
    "fields": [
      "node",
      "channel",
      "content"
    ],
    "menu": {
      "target": "node",
      "key": "s",
      "when": "subscribed",
      "fields": {}
    }
  },
  "publish": {
    "title": "Publish",
    "subject": "{node}",
    "present": "publishes[ on {channel}][ {content}]",
    "past": "published[ on {channel}][ {content}]",
    "many": "nodes publish",
    "story": [
      "published from {who}",
      "{who} published"
    ],
    "symbol": "pub",
    "effect": "none",
    "service": true,
    "fields": [
      "node",
      "channel",
      "content",
      "data"
    ],
    "menu": {
      "target": "node",
      "key": "p",
      "when": "works",
      "fields": {}
    }
  },
  "move-node": {
    "title": "Move",
    "subject": "{node}",
    "present": "moves",
    "past": "moved",
    "many": "nodes move",
    "story": [
      "moved {who}",
      "{who} moved"
    ],
    "symbol": "move",
    "effect": "change",
    "fields": [
      "node",
      "x",
      "y"
    ],
    "menu": {
      "target": "node",
      "key": "m",
      "when": "router",
      "fields": {}
    }
  },
  "attach": {
    "title": "Attach to a router",
    "subject": "{node}",
    "present": "moves to {to}",
    "past": "moved to {to}",
    "many": "clients move",
    "story": [
      "attached {who} to {to}",
      "{who} moved to {to}"
    ],
    "symbol": "move",
    "effect": "change",
    "fields": [
      "node",
      "to"
    ],
    "menu": {
      "target": "node",
      "key": "m",
      "when": "client",
      "fields": {}
    }
  },
  "add-node": {
    "title": "Add a node",
    "subject": "{id}",
    "present": "joins",
    "past": "joined",
    "many": "nodes join",
    "story": [
      "added {who}",
      "{who} joined the network"
    ],
    "symbol": "join",
    "effect": "change",
    "fields": [
      "id",
      "x",
      "y",
      "z",
      "links"
    ],
    "menu": null
  },
  "add-link": {
    "title": "Link",
    "subject": "{link}",
    "present": "are linked",
    "past": "were linked",
    "many": "links are added",
    "story": [
      "added {theLink}",
      "{theLink} appeared"
    ],
    "symbol": "join",
    "effect": "change",
    "outage": {
      "of": "links",
      "change": "restores"
    },
    "fields": [
      "link"
    ],
    "menu": {
      "target": "node",
      "key": "k",
      "when": "router",
      "fields": {}
    }
  },
  "leave": {
    "title": "Leave gracefully",
    "subject": "[{node}][{nodes}]",
    "present": "leaves",
    "past": "left",
    "many": "nodes leave",
    "plural": [
      "leave",
      "left"
    ],
    "story": [
      "let {who} leave",
      "{who} left"
    ],
    "symbol": "move",
    "effect": "change",
    "fields": [
      "node",
      "nodes"
    ],
    "menu": {
      "target": "node",
      "key": "g",
      "when": "works",
      "fields": {}
    }
  },
  "remove-node": {
    "title": "Remove",
    "subject": "{node}",
    "present": "is removed",
    "past": "was removed",
    "many": "nodes are removed",
    "story": [
      "removed {who}",
      "{who} left the network"
    ],
    "symbol": "cross",
    "effect": "fault",
    "outage": {
      "of": "nodes",
      "change": "removes"
    },
    "fields": [
      "node"
    ],
    "menu": {
      "target": "node",
      "key": "delete",
      "when": "",
      "fields": {}
    }
  },
  "fail-link": {
    "title": "Cut",
    "subject": "{link}",
    "present": "fails",
    "past": "failed",
    "many": "links fail",
    "story": [
      "cut {link}",
      "{theLink} failed"
    ],
    "symbol": "cross",
    "effect": "fault",
    "outage": {
      "of": "links",
      "change": "fails"
    },
    "fields": [
      "link",
      "oneway"
    ],
    "menu": {
      "target": "link",
      "key": "f",
      "when": "works",
      "fields": {}
    }
  },
  "restore-link": {
    "title": "Restore",
    "subject": "{link}",
    "present": "works again",
    "past": "worked again",
    "many": "links work again",
    "story": [
      "restored {link}",
      "{theLink} came back"
    ],
    "symbol": "restore",
    "effect": "repair",
    "outage": {
      "of": "links",
      "change": "restores"
    },
    "fields": [
      "link",
      "oneway"
    ],
    "menu": {
      "target": "link",
      "key": "f",
      "when": "failed",
      "fields": {}
    }
  },
  "remove-link": {
    "title": "Remove",
    "subject": "{link}",
    "present": "is removed",
    "past": "was removed",
    "many": "links are removed",
    "story": [
      "removed {theLink}",
      "{theLink} disappeared"
    ],
    "symbol": "cross",
    "effect": "fault",
    "outage": {
      "of": "links",
      "change": "removes"
    },
    "fields": [
      "link"
    ],
    "menu": {
      "target": "link",
      "key": "delete",
      "when": "",
      "fields": {}
    }
  },
  "partition": {
    "title": "Partition the network",
    "subject": "the network",
    "present": "is partitioned",
    "past": "was partitioned",
    "many": "cuts",
    "story": [
      "partitioned the network",
      "the network was partitioned"
    ],
    "symbol": "cross",
    "effect": "fault",
    "outage": {
      "of": "links",
      "change": "fails"
    },
    "fields": [
      "nodes"
    ],
    "menu": null
  },
  "restore-all": {
    "title": "Restore all links",
    "subject": "every link",
    "present": "works again",
    "past": "worked again",
    "many": "repairs of all links",
    "story": [
      "restored all links",
      "all links were restored"
    ],
    "symbol": "restore",
    "effect": "repair",
    "outage": {
      "of": "links",
      "change": "restores"
    },
    "fields": [],
    "menu": null
  },
  "set-loss": {
    "title": "Set the loss",
    "subject": "the loss[ on {link}]",
    "present": "is set to {loss}",
    "past": "was set to {loss}",
    "many": "losses are set",
    "story": [
      "set the loss[ on {link}] to {loss}",
      "the loss[ on {link}] was set to {loss}"
    ],
    "symbol": "loss",
    "effect": "fault",
    "fields": [
      "loss",
      "link",
      "oneway"
    ],
    "menu": null
  },
  "loss-burst": {
    "title": "Loss burst",
    "subject": "a burst of {loss} loss[ on {link}][ at {nodes}]",
    "present": "begins, for {duration_s}",
    "past": "began",
    "many": "loss bursts begin",
    "story": [
      "started a burst of {loss} loss[ on {link}][ at {who}]",
      "a burst of {loss} loss began[ on {link}][ at {who}]"
    ],
    "symbol": "loss",
    "effect": "fault",
    "fields": [
      "loss",
      "duration_s",
      "link",
      "oneway",
      "nodes"
    ],
    "menu": null
  },
  "corrupt-messages": {
    "title": "Corrupt messages",
    "subject": "{share} of the messages in flight",
    "present": "are corrupted",
    "past": "were corrupted",
    "many": "corruptions of messages",
    "story": [
      "corrupted [{share} of ]the messages in flight",
      "a fault corrupted [{share} of ]the messages in flight"
    ],
    "symbol": "corrupted",
    "effect": "fault",
    "fields": [
      "share"
    ],
    "menu": null
  },
  "inject": {
    "title": "Inject a message",
    "subject": "a made-up {message}",
    "present": "arrives at {to}",
    "past": "arrived at {to}",
    "many": "made-up messages arrive",
    "story": [
      "injected a made-up {message} at {to}",
      "a made-up {message} arrived at {to}"
    ],
    "symbol": "corrupted",
    "effect": "fault",
    "fields": [
      "to",
      "from",
      "message",
      "fields"
    ],
    "menu": null
  },
  "deliver-message": {
    "title": "Deliver a message",
    "subject": "[{nth} ]{message} from {from} to {to}",
    "present": "is delivered now",
    "past": "was delivered at once",
    "many": "messages are delivered now",
    "story": [
      "delivered {theMessage}",
      "{theMessage} was delivered"
    ],
    "symbol": "move",
    "effect": "change",
    "fields": [
      "from",
      "to",
      "message",
      "nth"
    ],
    "menu": null
  },
  "delay-message": {
    "title": "Delay a message",
    "subject": "[{nth} ]{message} from {from} to {to}",
    "present": "is delayed by {by_s}",
    "past": "was delayed by {by_s}",
    "many": "messages are delayed",
    "story": [
      "held {theMessage} for {by_s}",
      "{theMessage} was held for {by_s}"
    ],
    "symbol": "halt",
    "effect": "fault",
    "fields": [
      "from",
      "to",
      "message",
      "nth",
      "by_s"
    ],
    "menu": null
  },
  "drop-message": {
    "title": "Drop a message",
    "subject": "[{nth} ]{message} from {from} to {to}",
    "present": "is dropped",
    "past": "was dropped",
    "many": "messages are dropped",
    "story": [
      "dropped {theMessage}",
      "{theMessage} was dropped"
    ],
    "symbol": "loss",
    "effect": "fault",
    "fields": [
      "from",
      "to",
      "message",
      "nth"
    ],
    "menu": null
  },
  "set-timer": {
    "title": "Set a timer",
    "subject": "the {timer} timer of {node}",
    "present": "is set to fire in {in_s}",
    "past": "was set",
    "many": "timers are set",
    "story": [
      "set the {timer} timer of {who}",
      "the {timer} timer of {who} was set"
    ],
    "symbol": "halt",
    "effect": "change",
    "fields": [
      "node",
      "timer",
      "in_s"
    ],
    "menu": null
  },
  "halt": {
    "title": "Stop all mobile nodes",
    "subject": "everybody",
    "present": "stops",
    "past": "stopped",
    "many": "stops",
    "story": [
      "stopped all mobile nodes",
      "all mobile nodes stopped"
    ],
    "symbol": "halt",
    "effect": "change",
    "fields": [],
    "menu": null
  },
  "go": {
    "title": "Let mobile nodes move",
    "subject": "everybody",
    "present": "moves again",
    "past": "moved again",
    "many": "starts",
    "story": [
      "let the mobile nodes move again",
      "the mobile nodes began to move again"
    ],
    "symbol": "move",
    "effect": "change",
    "fields": [],
    "menu": null
  },
  "storm": {
    "title": "Fault storm",
    "subject": "a storm[ at {nodes}]",
    "present": "begins[, for {duration_s}]",
    "past": "began",
    "many": "fault storms begin",
    "story": [
      "started a fault storm[ at {who}]",
      "a fault storm began[ at {who}]"
    ],
    "symbol": "storm",
    "effect": "fault",
    "fields": [
      "duration_s",
      "seed",
      "nodes",
      "link_flaps_per_s",
      "crashes_per_s",
      "corruptions_per_s",
      "joins_per_s",
      "leaves_per_s",
      "churn_per_s",
      "repair_s",
      "repair_all"
    ],
    "menu": null
  },
  "plant": {
    "title": "Hide a fault",
    "subject": "a fault",
    "present": "is hidden",
    "past": "was hidden",
    "many": "faults are hidden",
    "story": [
      "hid a fault",
      "a fault was hidden"
    ],
    "symbol": "cross",
    "effect": "fault",
    "fields": [
      "fault",
      "where"
    ],
    "menu": null
  },
  "guess": {
    "title": "Guess",
    "subject": "an answer",
    "present": "is given",
    "past": "was given",
    "many": "answers are given",
    "story": [
      "made a guess",
      "a guess was made"
    ],
    "symbol": "halt",
    "effect": "none",
    "fields": [
      "where"
    ],
    "menu": null
  },
  "note": {
    "title": "Note",
    "subject": "note:",
    "present": "{text}",
    "past": "{text}",
    "many": "notes",
    "story": [
      "added a note",
      "a note was added"
    ],
    "symbol": "halt",
    "effect": "none",
    "fields": [
      "text"
    ],
    "menu": null
  },
  "loss-burst-over": {
    "title": "End of a loss burst",
    "subject": "a loss burst",
    "present": "is over",
    "past": "was over",
    "many": "loss bursts are over",
    "story": [
      "ended a loss burst",
      "a loss burst ended"
    ],
    "symbol": "restore",
    "effect": "repair",
    "fields": [
      "burst"
    ],
    "menu": null
  },
  "change-links": {
    "title": "Links change",
    "subject": "the links",
    "present": "change",
    "past": "changed",
    "many": "changes of links",
    "story": [
      "changed the links",
      "the links changed"
    ],
    "symbol": "move",
    "effect": "change",
    "fields": [
      "ratios"
    ],
    "menu": null
  }
} as const;

/** The nodes that have a role when the command runs. It does not depend on the protocol. */
export interface NodesByRole {
  role: 'router' | 'centre' | 'failed';
  count?: number;
}

/** A share of the nodes to choose from, rounded to the nearest whole number, at least one. */
export interface ShareOfNodes {
  share: number;
}

export interface CommandFields {
  t?: number;
  node?: string;
  nodes?: number | string | ShareOfNodes | NodesByRole | string[];
  layer?: string;
  field?: string;
  value?: number | number[];
  channel?: string;
  content?: Record<string, string | number | (string | number)[]>;
  data?: string;
  x?: number;
  y?: number;
  to?: string;
  id?: string;
  z?: number;
  links?: string[];
  link?: [string, string];
  oneway?: boolean;
  loss?: number;
  duration_s?: number;
  share?: number;
  from?: string;
  message?: string;
  fields?: Record<string, number | number[]>;
  nth?: number;
  by_s?: number;
  timer?: string;
  in_s?: number;
  seed?: number;
  link_flaps_per_s?: number;
  crashes_per_s?: number;
  corruptions_per_s?: number;
  joins_per_s?: number;
  leaves_per_s?: number;
  churn_per_s?: number;
  repair_s?: number;
  repair_all?: boolean;
  fault?: 'one-way-link' | 'silent-node' | 'wrong-table';
  where?: string[];
  text?: string;
  burst?: number;
  ratios?: ([string, string, number, number])[];
}
