"""Extracts the data for state frames, the node inspector and the report from a simulation, without changing it."""

from collections.abc import Iterator
from math import inf
from typing import Any

from engine.core.author_code.nodes import Call
from engine.core.declare import NONE, Kind, Layer, Role, fields
from engine.core.trace import BY_COMMAND, REASONS
from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import parameter
from engine.layers.shown import Shown
from engine.run.simulation.simulation import Simulation
from engine.run.warnings import link_limit

ALIVE, SUBSCRIBER, ROOT, CORRUPTED, PUBLISHER = 1, 2, 4, 8, 16
WRONG = 8  # bit of the lowest layer

SHOWN_ENTRIES = 8


def dropped(simulation: Simulation) -> dict[str, int]:
    """Return the number of lost messages by reason. `command` and `too-long` are listed only if they have occurred."""
    counts = zip(REASONS, simulation.sim.dropped, strict=True)
    return {reason: count for reason, count in counts if count or reason in REASONS[:BY_COMMAND]}


def receivers(simulation: Simulation, v: int, kind: int) -> list[int]:
    """Return the nodes that a broadcast of this message kind from v is meant for and can reach."""
    reach = simulation.receivers(v)
    if simulation.spec.messages[kind].over == "tree":
        # A broadcast over the tree is meant only for the sender's parent and children.
        own_parent, *their_parents = simulation.parents([v, *reach])
        return [w for w, parent in zip(reach, their_parents, strict=True) if w == own_parent or parent == v]
    return reach


def wrong_bits(simulation: Simulation) -> list[int]:
    """Return a bit mask for each node, with bit k set if layer k had wrong variables there at the latest sample."""
    bits = simulation.legitimacy.bits
    return bits + [0] * (simulation.sim.n - len(bits))


def believes_root(simulation: Simulation, v: int) -> bool:
    """Whether node v takes itself for the root of the tree."""
    return _is_top(simulation.overlay("tree", "parent"), simulation.overlay("tree", "root"), v)


def _is_top(parent: list[int] | None, root: list[int] | None, v: int) -> bool:
    """Return whether node v has no parent and, if the protocol stores roots, names itself as the root."""
    return parent is not None and parent[v] == NONE and (root is None or root[v] == v)


def node_columns(simulation: Simulation) -> dict[str, list[int]]:
    """Return the per-node columns of a state frame, such as flags, parent and depth; see docs/wire.md."""
    sim, wrong = simulation.sim, wrong_bits(simulation)
    publishers = {p.node for p in simulation.deliveries.all}
    wants, parent = simulation.overlay("subscriptions", "wants"), simulation.overlay("tree", "parent")
    root, kept_for = simulation.overlay("tree", "root"), simulation.overlay("store", "kept_for")
    place = next((layer.place for layer in simulation.spec.layers if layer.place is not None), None)
    # `wants` has each node's channels as a bit mask. If the protocol keeps no such masks, use the run's own records.
    if wants is None:
        subscribers = set[int]().union(*simulation.topics.subscribers.values())
        wants = simulation.topics.channel_bits(sim.n)
    else:
        subscribers = {v for v, channels in enumerate(wants) if channels}
    # A node's flags have its status in the low bits, and a bit for each wrong layer from bit WRONG on.
    flags = [ALIVE * alive | bits << WRONG for alive, bits in zip(sim.alive, wrong, strict=False)]
    roots = [v for v, j in enumerate(parent or ()) if j == NONE and sim.alive[v] and _is_top(parent, root, v)]
    marked = {SUBSCRIBER: subscribers, ROOT: roots, CORRUPTED: simulation.corrupted, PUBLISHER: publishers}
    for flag, nodes in marked.items():
        for v in nodes:
            flags[v] |= flag
    columns = {
        "flags": flags,
        "parent": None if parent is None else simulation.parents(range(sim.n)),
        "depth": simulation.overlay("tree", "depth"),
        "root": root,
        "ring_length": simulation.overlay("ring", "length"),
        "wants": wants,
        "part": simulation.with_clients(simulation.trees().part),
        "broker": brokers(simulation),
        "home": simulation.network.home if simulation.spec.has_far_messages else None,
        "place": None if place is None else [place(v) for v in range(sim.n)],
        "kept": None if kept_for is None else [len(row) - row.count(NONE) for row in kept_for],
    }
    # A protocol that divides the plane into zones also shows the edges of each peer's zone.
    if (peers := simulation.overlay("zones", "peer")) is not None:
        for edge in ("left", "right", "top", "bottom"):
            column = simulation.overlay("zones", edge) or []
            columns[f"zone_{edge}"] = [x if is_peer else 0 for x, is_peer in zip(column, peers, strict=True)]
    return {name: list(column) for name, column in columns.items() if column is not None}


def brokers(simulation: Simulation) -> list[int] | None:
    """Per node: the broker that it is attached to and can reach, itself if it is one; NONE: there is none."""
    is_broker, sim = simulation.overlay("brokers", "is_broker"), simulation.sim
    if is_broker is None:
        return None
    broker_of = []
    for v, neighbours in enumerate(sim.peers):
        # A client's broker is its parent, provided that the parent is a broker and the link to it works.
        broker = v if is_broker[v] else simulation.parent(v)
        reached = (
            broker != NONE
            and is_broker[broker]
            and (broker == v or (broker in neighbours and sim.works[v][neighbours.index(broker)]))
        )
        broker_of.append(broker if reached and sim.alive[v] and sim.alive[broker] else NONE)
    return broker_of


def positions(simulation: Simulation) -> list[list[int]]:
    """Return the ring positions that each node believes it has. A failed node has none."""
    own, sizes = simulation.overlay("ring", "positions"), simulation.overlay("ring", "size")
    if own is None or sizes is None:
        return [[] for _ in range(simulation.sim.n)]
    return [
        row[:size] if alive else [] for row, size, alive in zip(own, sizes, simulation.sim.alive, strict=True)
    ]


def lists(simulation: Simulation) -> list[list[int]]:
    """Return a list for each node in the web UI: its contacts if the protocol declares any, or else its ring positions."""
    declared = (simulation.overlay(name, "contacts") for name in simulation.spec.overlays)
    contacts = next((column for column in declared if column is not None), None)
    if contacts is None:
        return positions(simulation)
    return [row[:] if alive else [] for row, alive in zip(contacts, simulation.sim.alive, strict=True)]


def inspect(simulation: Simulation, v: int, channel: str | None = None) -> dict[str, Any]:
    """Return the inspector's data for node v: its variables by layer, and which are wrong; see docs/wire.md."""
    sim, network = simulation.sim, simulation.network
    wrong = simulation.wrong_at(v)
    layers = []
    for layer in simulation.spec.layers:
        count = wrong.get(layer.name, 0)
        shown = [
            {"label": label, "value": value, "help": note, "wrong": count > 0, **_details(value)}
            for label, value, note in facts(simulation, layer, v)
        ]
        layers.append({"name": layer.name, "title": layer.title, "wrong": count, "facts": shown})
    return {
        "node": network.ids[v],
        "name": network.names[v],
        "t": sim.now,
        "layers": layers,
        "subscriptions": simulation.topics.of_node(v),
        "table": _table(simulation, v, channel),
    }


def facts(simulation: Simulation, layer: Layer, v: int) -> list[tuple[str, str, str]]:
    """Return (label, value, help) for each fact that the inspector shows about a layer at node v."""
    if layer.facts is None:
        return _declared(simulation, layer, v)
    rows = layer.facts(simulation.state(), v, lambda w: node_name(simulation, w))
    found = [(label, _as_text(value), help_) for label, value, help_ in rows]
    return found if layer.nodes.declares_timers else found + _timer_facts(simulation, v)


def _as_text(value: object) -> str:
    """Return the value of a fact or cell as text. A plug-in may return numbers."""
    return value if isinstance(value, Shown) else str(value)


def _details(text: str) -> dict[str, Any]:
    """Return the fields that accompany the text of a fact or cell."""
    return text.details if isinstance(text, Shown) else {}


def due_timers(simulation: Simulation) -> Iterator[tuple[float, int, Any]]:
    """Yield the time, node and message of each pending timer of an ordinary-Python protocol."""
    if (nodes := simulation.spec.nodes).declares_timers:
        return
    sim = simulation.readable()
    for t, seq, v, _, _, m in sim.event_queue:
        if type(m) is nodes.timer_type and seq >= sim.crash_seq[v] and not nodes.is_cancelled(sim.st, v, m):
            yield t, v, m


def pending_timers(simulation: Simulation, v: int) -> list[tuple[Call, str]]:
    """Return the pending timers of node v in an ordinary-Python protocol, the next first, each with its time as text.

    A failed node has no timers.
    """
    if not simulation.sim.alive[v] or not (calls := simulation.spec.nodes.timers(simulation.state(), v)):
        return []
    due = {m: t for t, w, m in due_timers(simulation) if w == v}

    def when(m: Any) -> str:
        """Describe when a timer fires next, and its period if it has one."""
        at, period_s = [f"at {due[m]:.3f} s"] if m in due else [], calls[m].period_s
        return " and ".join(at if period_s is None else [*at, f"every {period_s:g} s"])

    return [(calls[m], when(m)) for m in sorted(calls, key=lambda m: due.get(m, inf))]


def _timer_facts(simulation: Simulation, v: int) -> list[tuple[str, str, str]]:
    """Return the inspector's facts about node v's next timers, and the number of later timers."""
    timers = pending_timers(simulation, v)
    found = [(f"Timer {call.number}", f"{call} {when}", "") for call, when in timers[:SHOWN_ENTRIES]]
    more = len(timers) - len(found)
    return found + [("Later timers", f"{more:,} more", "")] * (more > 0)


def _declared(simulation: Simulation, layer: Layer, v: int) -> list[tuple[str, str, str]]:
    """Return the inspector's (label, value, help) rows for node v in a layer that does not define such rows itself.

    They show the layer's declared fields with at most one axis, except for the inputs that the engine fills.
    """
    rows = []
    ring_positions, state = _own(simulation, v), getattr(simulation.state(), layer.key)
    for field in fields(layer.state):
        row, label = getattr(state, field.name)[v], field.kind.label or field.name
        if field.kind.name == "input":
            continue
        if not field.axes:
            rows.append((label, shown_value(simulation, field.kind, v, row), ""))
        elif field.axes == ("pos",) and field.kind.name == "flag":
            # A field with the axis `pos` has one value for each of the node's ring positions.
            places = [str(p) for p, x in zip(ring_positions, row, strict=False) if x]
            rows.append((label, f"at {', '.join(places)}" if places else "no", "by own position"))
        elif field.axes == ("pos",):
            shown = [
                shown_value(simulation, field.kind, v, x) for _, x in zip(ring_positions, row, strict=False)
            ]
            rows.append((label, ", ".join(shown) or "none", "by own position"))
        elif len(field.axes) == 1:
            # Any other list may be long, so show only the first entries that differ from the initial value.
            initial_value = field.kind.initial(simulation.state().env, v)
            changed = [(k, x) for k, x in enumerate(row) if x != initial_value]
            shown = [f"[{k}] {shown_value(simulation, field.kind, v, x)}" for k, x in changed[:SHOWN_ENTRIES]]
            text = ", ".join(shown + ["…"] * (len(changed) > SHOWN_ENTRIES)) or "as at the start"
            rows.append((label, text, "the entries that differ from their value at the start"))
    return rows


def shown_value(simulation: Simulation, kind: Kind, v: int, value: float) -> str:
    """Format the value of one of node v's variables for the inspector, according to its kind."""
    if kind.name == "flag":
        return "yes" if value else "no"
    if kind.name in ("node", "slot"):
        peers = simulation.sim.peers[v]
        w = int(value)
        if kind.name == "slot":
            w = peers[w] if 0 <= w < len(peers) else NONE
        return node_name(simulation, w) if w != NONE else "none"
    number = f"{value:.1f}" if kind.name == "seconds" else str(value)
    return f"{number} {kind.unit}".rstrip()


def _own(simulation: Simulation, v: int) -> list[int]:
    """Return the ring positions that node v believes it has."""
    own, sizes = simulation.overlay("ring", "positions"), simulation.overlay("ring", "size")
    return [] if own is None or sizes is None else list(own[v][: sizes[v]])


def node_name(simulation: Simulation, w: int) -> str:
    """Return the name of node w, or "?" if a corrupted value refers to no node."""
    return simulation.network.names[w] if 0 <= w < simulation.sim.n else "?"


def _table(simulation: Simulation, v: int, channel: str | None) -> dict[str, Any] | None:
    """Return node v's routing table for one channel, with the wrong rows and the last used rows marked, or None."""
    sim = simulation.sim
    layer = next((x for x in simulation.spec.layers if x.table is not None), None)
    names = simulation.topics.names
    if layer is None or layer.table is None or not names:
        return None
    channel_number = names.index(channel) if channel in names else 0
    # Each row of the layer's table is (entry number, the ring position or neighbour that it is for, cells).
    table = layer.table(simulation.state(), v, channel_number, sim.now)
    entries: list[int] = [entry for entry, _, _ in table["rows"]]
    wrong = simulation.wrong_entries(layer, v, channel_number, entries)
    # The node's transmissions of its latest publication tell which rows it has used.
    last_publication = simulation.last_sent(v)
    sends = (
        [(to, m) for _, sender, to, m in last_publication.sends if sender == v]
        if last_publication is not None and last_publication.channel == channel_number
        else []
    )
    root = simulation.overlay("tree", "root")
    # The table of a failed node refers to a ring that may have been renumbered since.
    ring_positions = positions(simulation) if sim.alive[v] else []
    owner = {p: w for w, row in enumerate(ring_positions) for p in row if root is None or root[w] == root[v]}
    rows: list[dict[str, Any]] = [
        {
            "cells": [
                cell(simulation, kind, x, owner) for (_, kind), x in zip(table["columns"], cells, strict=True)
            ],
            "wrong": is_wrong,
            "in_use": any(place == getattr(m, "from_pos", to) for to, m in sends),
            "key": entry,
        }
        for (entry, place, cells), is_wrong in zip(table["rows"], wrong, strict=True)
    ]
    for row in rows:
        row["details"] = [{"column": k, **_details(x)} for k, x in enumerate(row["cells"]) if _details(x)]
    about = "Publications about" if simulation.spec.by_content else "Channel"
    remark = f"{table['note']}"
    used_rows = sum(row["in_use"] for row in rows)
    if last_publication is not None and used_rows:
        rows_text = "row" if used_rows == 1 else "rows"
        remark += f" The last publication that this node sent (id {last_publication.id}) used the highlighted {rows_text}."
    return {
        "title": table["title"],
        "columns": [name for name, _ in table["columns"]],
        "rows": rows,
        "note": f"{about} {names[channel_number]}. {remark}",
        "channel": None if simulation.spec.by_content else names[channel_number],
        "remark": remark,
    }


def cell(simulation: Simulation, kind: str, value: Any, owner: dict[int, int]) -> str:
    """Format a cell of a routing table according to its kind. `owner` maps ring positions to their nodes."""
    if value is None or (value == NONE and kind):
        return "–"
    if kind == "node":
        return node_name(simulation, value)
    if kind == "channels":
        return ", ".join(name for c, name in enumerate(simulation.topics.names) if value >> c & 1) or "–"
    if kind == "filters":
        return ", ".join(map(simulation.topics.filter_name, value))
    if kind == "filter":
        return simulation.topics.filter_name(value)
    if kind == "position" and value in owner:
        name = node_name(simulation, owner[value])
        return Shown.of(f"{value} ({name})", position=int(value), owner=name)
    return _as_text(value)


def of_limits(simulation: Simulation, fixed_depth: bool) -> list[RunWarning]:
    """Return warnings if the limits on a node's links or on the tree's depth cut nodes off in the current network.

    `fixed_depth` says that the depth limit does not rise automatically.
    """
    sim, depth = simulation.sim, simulation.spec.name_of(Role.MAX_DEPTH)
    deepest = getattr(simulation.par, depth, sim.n)
    messages = link_limit.of_link_limit(simulation)
    # Computing the trees takes time, and no tree is deeper than the number of its nodes.
    may_cut = fixed_depth and deepest < sim.n
    lost = may_cut and sum(dist > deepest for dist in simulation.trees().dist)
    if lost and simulation.overlay("tree", "depth") is not None:
        messages += WarningKind.DEPTH_LIMIT.of(
            f"{parameter(depth)} = {deepest} is less than the depth of the tree: "
            f"{lost} of the nodes are farther from their root"
        )
    return messages
