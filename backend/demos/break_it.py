"""Defines the *Break it* demos, which show what goes wrong in a self-repairing protocol before it has recovered."""

from backend.demos.demo import LONG_LEASES, Part, cut, publish, restart, subscribe, written
from backend.demos.networks import FAN, FIG_5, LATTICE, LOOP


def _overwrite(t: float, node: str, layer: str, field: str, value: int) -> Part:
    """Return a `corrupt` command that sets one variable of a node to this value."""
    return {"t": t, "do": "corrupt", "node": node, "layer": layer, "field": field, "value": value}


BREAK_IT = dict([
    written(
        "psvr", "Old entries mislead",
        "The link between a and c fails at 34 s, and the ring gets new positions. Routing entries still name the old "
        "positions, and g misses publications until the entries are corrected.",
        LOOP, [*subscribe(1, "g"), *publish(31, "h", 3, 16), cut(34, "a", "c")],
        from_s=30, delay_s=0.2, root="r", **LONG_LEASES,
    ),
    written(
        "psvr2", "A wrong entry that nobody notices",
        "At 34 s h forgets what its neighbour said about subscribers. It notices no fault, so it does not flood, and g "
        "misses a publication before the neighbour's next CHECK.",
        LOOP, [*subscribe(1, "g"), *publish(31.25, "h", 3), _overwrite(34, "h", "pubsub", "steps", -1)],
        from_s=30, delay_s=0.2, root="r",
    ),
    written(
        "single-tree", "A link of the tree fails",
        "The link between r and a fails at 30 s. f is next to the publisher e, yet misses publications until there is a "
        "new tree.",
        LOOP, [*subscribe(1, "f"), *publish(27, "e", 3, 12), cut(30, "r", "a")],
        from_s=26, delay_s=0.3, root="r",
    ),
    written(
        "source-trees", "A shortest path fails",
        "The link between e and f fails at 30 s. h misses the publications of g until the new distances have spread.",
        LOOP, [*subscribe(1, "h"), *publish(27, "g", 3, 12), cut(30, "e", "f")],
        from_s=26, delay_s=0.3,
    ),
    written(
        "flooding", "Too little memory",
        "Here nodes remember only one publication, and g and h publish at once. Nodes treat old copies as new "
        "publications, and r gets duplicates.",
        LOOP, [*subscribe(1, "r"), *publish(14, "g", 12, 3), *publish(14, "h", 12, 3)],
        from_s=10, memory=1,
    ),
    written(
        "mpl", "Suppression starves a node",
        "Nothing fails, and control messages are turned off. m always hears another neighbour before its own turn and "
        "stays silent, so s misses publications. With control messages this is rare, but it is still possible.",
        FAN, [*subscribe(1, "s"), *publish(12, "p")],
        from_s=10, delay_s=0.1, control_expirations=0,
    ),
    written(
        "managed-flooding", "Silence leaves a node out",
        "Nothing fails, and all nodes are clients. m usually hears a second copy while it waits, and stays silent. It is "
        "the only neighbour of s, so s misses the publication.",
        FAN, [*subscribe(1, "s"), *publish(12, "p")],
        from_s=10, delay_s=0.2, slot_s=0.05,
    ),
    written(
        "hash", "The broker restarts",
        "r2-1, the broker of “news”, fails at 24 s and is back at 25 s, with empty memory. Publications end there "
        "until r0-2 renews its subscription.",
        LATTICE, [*subscribe(12, "r0-2"), *publish(22, "r2-2", 4), *restart(24, "r2-1")],
        from_s=20, delay_s=0.3, **LONG_LEASES,
    ),
    written(
        "sb", "The reverse path fails",
        "The link between r0-0 and r0-1 fails at 24 s. The publisher knows no other route, and r0-2 misses publications "
        "until its next SUB has flooded the network.",
        LATTICE, [*subscribe(12, "r0-2"), *publish(22, "r0-0", 3, 10), cut(24, "r0-0", "r0-1")],
        from_s=20, delay_s=0.3, **LONG_LEASES,
    ),
    written(
        "brokers", "Tables are lost",
        "At 36 s all brokers lose their tables. h misses publications until it renews its lease.",
        LOOP, [*subscribe(22, "h"), *publish(33, "g", 4), _overwrite(36, "*", "filters", "held", 0)],
        from_s=32, delay_s=0.3, root="r", **LONG_LEASES,
    ),
    written(
        "spine", "The crossing restarts",
        "Row and column cross at r0-0, which fails at 44 s and is back at 45 s, with empty memory. r2-0 misses "
        "publications until it renews its subscription.",
        LATTICE, [*subscribe(32, "r2-0"), *publish(42, "r0-2", 3, 10), *restart(44, "r0-0")],
        from_s=40, delay_s=0.15, **LONG_LEASES,
    ),
    written(
        "rb", "The rendezvous fails",
        "r0-0, the rendezvous of “news”, fails at 54 s. The next node on the ring takes over without its subscriptions, "
        "and r1-2 misses publications until it renews its subscription.",
        LATTICE, [*subscribe(42, "r1-2"), *publish(52, "r2-2", 3, 12), {"t": 54, "do": "fail-node", "node": "r0-0"}],
        from_s=50, delay_s=0.15, **LONG_LEASES,
    ),
    written(
        "aodv", "The only copy is lost",
        "The link to h fails at 13 s, so d keeps the publication and searches. Then d restarts, and h never gets it: the "
        "publisher does not send it again.",
        LOOP,
        [
            *subscribe(1, "h"), *publish(7, "g", 2, 4), cut(13.05, "d", "h"), *restart(15, "d"),
            {"t": 16, "do": "restore-link", "link": ["d", "h"]},
        ],
        from_s=10, delay_s=0.03,
    ),
    written(
        "token-ring", "Many tokens",
        "At 44 s every position gets an arbitrary value, and there are several tokens. They disappear until one is left.",
        FIG_5, [{"t": 44, "do": "corrupt", "node": "*", "layer": "token"}],
        from_s=40, delay_s=0.2, root="r",
    ),
])  # fmt: skip
