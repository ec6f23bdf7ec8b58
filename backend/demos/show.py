"""Defines the *Show me* demos: for each protocol, a run of at most twelve nodes that shows its idea."""

from backend.demos.demo import LONG_LEASES, cut, publish, subscribe, written
from backend.demos.networks import FAN, FIG_4, FIG_5, LATTICE, LOOP, ROW, WALKING_BROKER, WALKING_CLIENT

SHOW = dict([
    written(
        "psvr", "PSVR as published",
        "Fig. 5, with the errata corrected. The SUBs of a and b spread over the tree. The PUB of d follows the ring, "
        "with a shortcut to c.",
        FIG_5, [*subscribe(22, "a"), *subscribe(23, "b"), *publish(27, "d")],
        from_s=21, root="r", shortcuts="non-tree", lease_s=4, forget_s=12,
    ),
    written(
        "psvr2", "PSVR 2 heals",
        "The link between a and c fails at 34 s. The next publication of h gets stuck at a, which floods it. Later "
        "publications reach g on the new ring, via f and e.",
        LOOP, [*subscribe(1, "g"), *publish(31, "h", 5), cut(34, "a", "c")],
        from_s=30, delay_s=0.2, root="r",
    ),
    written(
        "ringps", "One walk around the ring",
        "The publication of a is one message that walks around the ring and never splits. It continues past the last "
        "subscriber.",
        FIG_4, [*subscribe(12, "n2 n5 n16"), *publish(36, "a", 10)],
        from_s=34, root="X", shortcuts="non-tree", lease_s=10, forget_s=30,
    ),
    written(
        "shen", "One SUB over the tree",
        "The SUB of h floods the tree, once. The publications of g then go only into the branches that lead to h.",
        LOOP, [*subscribe(22, "h"), *publish(27, "g")],
        from_s=20, root="r",
    ),
    written(
        "single-tree", "The long route via the root",
        "e and f are neighbours, but their link is not in the tree. So each publication of e takes six messages, via the "
        "root r.",
        LOOP, [*subscribe(1, "f"), *publish(27, "e")],
        from_s=25, root="r",
    ),
    written(
        "source-trees", "Each publisher has its tree",
        "e and a take turns to publish for f and b. Each uses its own shortest paths: e sends via f, and a via r.",
        LOOP, [*subscribe(1, "f b"), *publish(27, "e", 10), *publish(32, "a", 10)],
        from_s=25,
    ),
    written(
        "flooding", "Everybody passes it on",
        "Only c subscribes, and it is next to the publisher g. Still all nine nodes send each publication once.",
        LOOP, [*subscribe(1, "c"), *publish(12, "g")],
        from_s=10,
    ),
    written(
        "mpl", "A gap is repaired",
        "The link to h is down while d publishes, so h misses the DATA. When the link is back, h hears a CONTROL "
        "that lists the publication and answers with its own. d sees the gap, and sends the DATA again.",
        LOOP,
        [
            *subscribe(1, "c h"), *publish(12, "d", 30, 4), cut(11, "d", "h"),
            {"t": 16, "do": "restore-link", "link": ["d", "h"]},
        ],
        from_s=10, delay_s=0.1,
    ),
    written(
        "managed-flooding", "Routers go first",
        "Five nodes hear p, and wait. The routers c and m repeat first, and bring the publication to s. A client that "
        "hears m while it still waits stays silent.",
        FAN, [*subscribe(1, "s"), *publish(12, "p", 12)],
        from_s=10, delay_s=0.2, slot_s=0.1, routers=["c", "m"],
    ),
    written(
        "hash", "One broker for a topic",
        "Both SUBs go to r2-1, the router selected by the hash of “news”. The publications of r0-0 go there too, and from "
        "there to the subscribers.",
        LATTICE, [*subscribe(12, "r0-2 r1-2"), *publish(17, "r0-0")],
        from_s=10, **LONG_LEASES,
    ),
    written(
        "sb", "A subscription floods",
        "The SUB of r2-2 reaches all nine routers. The publications of r0-0 follow the path of that SUB backwards, in four "
        "messages.",
        LATTICE, [*subscribe(12, "r2-2"), *publish(16, "r0-0")],
        from_s=10, **LONG_LEASES,
    ),
    written(
        "sf", "A subscription is sent once",
        "The SUB of h goes over each link of the tree, and is never sent again. The publications of g follow it back.",
        LOOP, [*subscribe(22, "h"), *publish(27, "g")],
        from_s=20, root="r",
    ),
    written(
        "brokers", "A lease is renewed",
        "The SUB of h crosses the tree every 10 s, or brokers would forget it. The publications of g follow it back.",
        LOOP, [*subscribe(22, "h"), *publish(27, "g", 10)],
        from_s=20, root="r", **LONG_LEASES,
    ),
    written(
        "spine", "A row meets a column",
        "The SUB of r2-0 runs along its row, and the publications of r0-2 along their column. Where the two cross, a "
        "publication turns towards the subscriber.",
        LATTICE, [*subscribe(32, "r2-0"), *publish(36, "r0-2")],
        from_s=30, delay_s=0.15, **LONG_LEASES,
    ),
    written(
        "rb", "A detour to the rendezvous",
        "r2-2 publishes for its neighbour r1-2. Each publication first travels to r0-0, which the hash of “news” "
        "leads to, and only then to the subscriber.",
        LATTICE, [*subscribe(42, "r1-2"), *publish(46, "r2-2")],
        from_s=40, delay_s=0.15, **LONG_LEASES,
    ),
    written(
        "simple-routing", "Static brokers",
        "The SUBs of s1 and s2 reach all four brokers. Each publication of p goes along the row once, and is copied only "
        "where the routes split.",
        ROW, [*subscribe(12, "s1"), *subscribe(14, "s2"), *publish(17, "p")],
        from_s=10, delay_s=0.25, brokers="b*",
    ),
    written(
        "phoenix", "A mobile subscriber",
        "s walks away from b1, and comes back at the other end of the row. b1 keeps the publications until the new broker "
        "reports that s is there. Some arrive late, but all arrive.",
        WALKING_CLIENT, [*subscribe(8, "s"), *publish(16, "p", 3, 12)],
        from_s=14, delay_s=0.1, brokers="b*",
    ),
    written(
        "mft", "A mobile broker",
        "b4 leaves with its subscriber s, and joins b1. Its BMIG turns the next hops of b1, b2 and b3, but not those of "
        "b5 and b6. b3 then sends the publications that it has stored.",
        WALKING_BROKER, [*subscribe(8, "s"), *publish(16, "p", 4, 5), *publish(56, "p")],
        from_s=14, delay_s=0.3, brokers="b*",
    ),
    written(
        "aodv", "A route on demand",
        "g has no route to h, so its requests flood the network, and h replies. The next publications use that route "
        "without a search.",
        LOOP, [*subscribe(1, "h"), *publish(7, "g", 2, 20)],
        from_s=5, delay_s=0.03,
    ),
    written(
        "token-ring", "One token",
        "Exactly one token goes around the ring. It comes to a node once for each of the node's positions.",
        FIG_5, [],
        from_s=40, delay_s=0.2, root="r",
    ),
])  # fmt: skip
