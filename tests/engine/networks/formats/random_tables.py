"""Generates random tables whose network is known, with extra columns, unknown column names, captions and sheets."""

import csv
import io
from datetime import datetime, timedelta
from itertools import combinations
from statistics import fmean
from typing import NamedTuple

import networkx as nx
import openpyxl

WORDS = (
    *("mill", "barn", "well", "gate", "hall", "attic", "porch", "yard"),
    *("shed", "roof", "cellar", "kitchen", "pond", "field", "tower", "dock"),
)
NAMES = (
    str,
    lambda k: str(k + 1),
    lambda k: str(1000 + 37 * k),
    lambda k: f"n{k}",
    lambda k: f"node{k + 1}",
    lambda k: f"10.0.0.{k}",
    lambda k: f"02:11:22:33:44:{k:02x}",
    lambda k: WORDS[k % 16] + "s" * (k // 16),
    lambda k: "abcdefghijklmnopqrstuvwxyz"[k],
)
KNOWN_ENDS = (
    "source,target",
    "From,To",
    "src,dst",
    "node1,node2",
    "sender,receiver",
    "tx,rx",
    "Node A,Node B",
)
UNKNOWN_ENDS = ("V1,V2", "u,v", "Column1,Column2", "_c0,_c1", "mac1,mac2", "here,there", "origen,destino")


class Truth(NamedTuple):
    """The ids, and the links, the positions or the number of waypoints of each node."""

    nodes: set
    links: set = frozenset()
    positions: dict | None = None
    waypoints: int = 0


def truth_of(opened):
    """Return the nodes with the links, positions or waypoints of an opened file, for comparison with a `Truth`."""
    topology = opened.network.topology
    nodes = {node.id for node in topology.nodes}
    if opened.mobility:
        return Truth(nodes, waypoints=max(map(len, opened.mobility.paths.values())))
    if opened.network.needs_range:
        return Truth(nodes, positions={node.id: (node.x, node.y) for node in topology.nodes})
    return Truth(nodes, set(map(frozenset, topology.links)))


def link_rows(r):
    """The links of a connected graph, in the order of their ends or in any order."""
    n, name = r.choice([4, 5, 8, 12, 24]), r.choice(NAMES)
    graph = nx.gnm_random_graph(n, r.choice([0, 1, n]), seed=r.randrange(10**6))
    graph.add_edges_from((r.randrange(k), k) for k in range(1, n))
    rows = [[name(a), name(b)] for a, b in graph.edges]
    if r.random() < 0.5:
        r.shuffle(rows)
    return rows, Truth({node for row in rows for node in row}, set(map(frozenset, rows)))


def position_rows(r, ids=None):
    """Return random rows of id, x and y, and the network that they describe. `r` is the random generator."""
    name, digits = r.choice(NAMES), r.choice([0, 1, 2])
    ids = ids or [name(k) for k in range(r.choice([4, 6, 12, 24]))]
    rows = [[node, *(round(r.uniform(0, 500), digits or None) for _ in "xy")] for node in ids]
    return rows, Truth(set(ids), positions={node: (x, y) for node, x, y in rows})


def extra_columns(r, count):
    """A block of columns that neither add nor remove nodes and links, with its header."""
    start = datetime(2024, 1, 1)
    header, row = r.choice(
        [
            ("rssi", lambda k: [-r.randint(40, 95)]),
            ("weight", lambda k: [round(r.uniform(0.1, 1), 2)]),
            ("cost", lambda k: [r.randint(1, 9)]),
            ("kind", lambda k: [r.choice(["wifi", "cable", "vpn"])]),
            ("remark", lambda k: [r.choice(["", "", "check again", "#N/A"])]),
            ("No.", lambda k: [k + 1]),
            ("tx,rx", lambda k: [r.randint(50, 400), r.randint(50, 400)]),
            ("sent,lost", lambda k: [r.randint(10, 29), r.randint(0, 9)]),
            ("indoor,powered", lambda k: [r.choice(["yes", "no"]), r.choice(["yes", "no"])]),
            ("installed", lambda k: [f"{start + timedelta(r.randrange(300)):%Y-%m-%d}"]),
        ]
    )
    return header.split(","), [row(k) for k in range(count)]


def with_extras(r, header, rows, most=2):
    """Return the header and the rows with up to `most` random groups of irrelevant columns added on either side."""
    for _ in range(r.randint(0, most)):
        names, block = extra_columns(r, len(rows))
        if set(names).isdisjoint(header):
            is_after = r.random() < 0.5
            header, *rows = (
                a + b if is_after else b + a for a, b in zip([header, *rows], [names, *block], strict=True)
            )
    return [header, *rows]


def named_links(r):
    """Return a random edge list below column names that the reader knows, and the network that it describes."""
    rows, truth = link_rows(r)
    return with_extras(r, r.choice(KNOWN_ENDS).split(","), rows), truth


def unknown_links(r):
    """Return a random edge list below column names that the reader does not know, and the network that it describes."""
    rows, truth = link_rows(r)
    return with_extras(r, r.choice(UNKNOWN_ENDS).split(","), rows), truth


def bare_links(r):
    """Return a random edge list without a header, perhaps with weights, and the network that it describes."""
    rows, truth = link_rows(r)
    weight = r.choice([list, lambda: [r.randint(1, 9)], lambda: [round(r.uniform(0.1, 1), 2)]])
    return [row + weight() for row in rows], truth


def named_positions(r):
    """Return random positions below column names that the reader knows, and the network that they describe."""
    rows, truth = position_rows(r)
    return with_extras(
        r, r.choice(["id,x,y", "Node,Pos X,Pos Y", "name,x (m),y (m)"]).split(","), rows
    ), truth


def unknown_positions(r):
    """Return random positions below unknown column names, and the network that they describe."""
    rows, truth = position_rows(r)
    return with_extras(r, r.choice(["Ding,Ost,Nord", "mote,u,v", "V1,V2,V3"]).split(","), rows), truth


def bare_positions(r):
    """Return random positions without a header, and the network that they describe."""
    return position_rows(r)


def movements(r):
    """Return a random table with each node's position at several times, and the expected result of reading it."""
    name, steps = r.choice(NAMES), r.randint(2, 5)
    ids = [name(k) for k in range(r.randint(2, 5))]
    time = r.choice(["time", "timestamp", "datetime", "Step", "frame", "recorded"])
    moment = (lambda t: f"2024-01-01 10:00:{t:02}") if time in ("datetime", "recorded") else (lambda t: t)
    rows = [[moment(t), *row] for t in range(steps) for row in position_rows(r, ids)[0]]
    header = [time, r.choice(["node", "uid", "device_id", "vehicle", "who"]), "x", "y"]
    if r.random() < 0.3:
        header, rows = ["id", *header], [[k + 1, *row] for k, row in enumerate(rows)]
    return with_extras(r, header, rows, most=1), Truth(set(ids), waypoints=steps)


def pairs_with_states(r):
    """Some rows say that their pair has no link."""
    rows, truth = link_rows(r)
    title, on, off = r.choice(
        [
            ("connected", "TRUE", "FALSE"),
            ("Zustand", "up", "down"),
            ("status", "active", "planned"),
            ("valid", 1, 0),
            ("broken", "no", "yes"),
            ("empfangen", 97, 0),
            ("pdr", 0.9, "NA"),
            ("loss (%)", 5, 100),
        ]
    )
    nodes = sorted(truth.nodes)
    absent = [[a, b, off] for a, b in combinations(nodes, 2) if {a, b} not in truth.links][:3]
    rows = [[*row, on] for row in rows] + absent
    return [[*r.choice(KNOWN_ENDS).split(","), title], *rows], truth


def routing_table(r):
    """Each node with its depth and its parent, below unknown names."""
    depths, rows = {1: 0}, []
    for node in range(2, r.choice([5, 8, 20])):
        parent = r.randrange(1, node)
        depths[node] = depths[parent] + 1
        rows.append([node, depths[parent] + 1, parent])
    links = {frozenset((str(node), str(parent))) for node, _, parent in rows}
    return [r.choice(["Knoten,Tiefe,Vater", "nodo,nivel,padre"]).split(","), *rows], Truth(
        set().union(*links), links
    )


def arrows_with_text(r):
    """Return random links as lines such as `a -> b (0.7)`, and the network that they describe."""
    rows, truth = link_rows(r)
    line = r.choice(
        ["{a} -> {b} (0.{k})", "12:00:{k:02} {a} -> {b}", "LINK {a} --> {b} rssi -{k}", "{a} → {b} q={k}"]
    )
    return [[line.format(a=a, b=b, k=r.randint(1, 59))] for a, b in rows], truth


def positions_with_a_unit(r):
    """Return random positions whose unit, km, is in a column or a comment, and the expected network in metres."""
    rows, truth = position_rows(r)
    scaled = truth._replace(positions={node: (x * 1000.0, y * 1000.0) for node, x, y in rows})
    if r.random() < 0.5:
        return [["id", "x", "y", r.choice(["unit", "Einheit"])], *([*row, "km"] for row in rows)], scaled
    return [[r.choice(["# coordinates in km", "# unit: km", "# in km"])], ["id", "x", "y"], *rows], scaled


def stacked_matrix(r):
    """The entries of an adjacency matrix in rows, as pandas and R write them, perhaps with the zeros."""
    rows, truth = link_rows(r)
    nodes = sorted(truth.nodes)
    rows = [[a, b, float({a, b} in truth.links)] for a in nodes for b in nodes]
    header = r.choice(["level_0,level_1,0", "Var1,Var2,value"]).split(",")
    return [header, *(filter(lambda row: row[2], rows) if r.random() < 0.5 else rows)], truth


def positions_with_neighbours(r):
    """Return random positions with a column that lists each node's neighbours, and the expected network."""
    rows, truth = link_rows(r)
    places = position_rows(r, sorted(truth.nodes))[0]
    lists = [[*row, "[" + " ".join(b for a, b in rows if a == row[0]) + "]"] for row in places]
    return [["id", "x", "y", r.choice(["neighbor_id", "linked to"])], *lists], truth


def marked_matrix(r):
    """A matrix of costs or signal strengths in which a mark stands for "no link", perhaps also on the diagonal."""
    truth = link_rows(r)[1]
    mark, low, high = r.choice([(-1, 1, 1), (-1, 2, 50), (-100, -90, -40), (-120, -90, -40), (9999, 2, 500)])
    nodes, own = sorted(truth.nodes), r.choice([0, mark, ""])
    values = {link: r.randint(low, high) for link in sorted(truth.links, key=sorted)}
    rows = [[a, *(own if a == b else values.get(frozenset((a, b)), mark) for b in nodes)] for a in nodes]
    return [["", *nodes], *rows], truth


def pandas_header(r):
    """pandas calls its columns 0 and 1. Ids that count on from 0 or 1 would make that line look like any link."""
    first, step = r.choice([(1, 2), (2, 1), (100, 1), (1000, 37)])
    rows, truth = link_rows(r)
    ids = {node: str(first + step * k) for k, node in enumerate(sorted(truth.nodes))}
    rows = [[ids[a], ids[b]] for a, b in rows]
    return [[0, 1], *rows], Truth(set(ids.values()), set(map(frozenset, rows)))


def counted_losses(r):
    """Pairs that lost every frame have no link."""
    rows, truth = link_rows(r)
    absent = [pair for pair in combinations(sorted(truth.nodes), 2) if set(pair) not in truth.links][:3]
    rows = [*([*row, 50, r.randrange(50)] for row in rows), *([*pair, 50, 50] for pair in absent)]
    return [["src", "dst", *r.choice(["sent,lost", "tx_count,dropped"]).split(",")], *rows], truth


def movement_log(r):
    """Unknown names for the times and the nodes, perhaps with row numbers as `id`, a gap, or sorted by node."""
    name, steps, start, period = r.choice(NAMES), r.randint(2, 5), r.choice([0, 1000]), r.choice([1, 20])
    ids = [name(k) for k in range(r.randint(3, 6))]
    rows = [[start + period * t, *row] for t in range(steps) for row in position_rows(r, ids)[0]]
    if r.random() < 0.5:
        rows.pop(r.randrange(len(rows)))
    if r.random() < 0.5:
        rows.sort(key=lambda row: row[1])
    header = [r.choice(["date", "k", "sample", "slot"]), r.choice(["uid", "who", "Fahrzeug"]), "x", "y"]
    if r.random() < 0.5:
        header, rows = ["id", *header], [[k, *row] for k, row in enumerate(rows)]
    return [header, *rows], Truth(set(ids), waypoints=steps)


def matrix_with_totals(r):
    """A pivot table with sums under any name, or with means under a usual name."""
    truth = link_rows(r)[1]
    nodes, values = sorted(truth.nodes), {link: r.randint(1, 3) for link in sorted(truth.links, key=sorted)}
    name = r.choice(["All", "Grand Total", "Sum", "Yhteensä"])
    total = sum if name == "Yhteensä" else r.choice([sum, fmean])
    rows = [[values.get(frozenset((a, b)), 0) for b in nodes] for a in nodes]
    rows = [[*row, total(row)] for row in rows]
    rows.append(list(map(total, zip(*rows, strict=True))))
    header = [r.choice(["", "source", "Row Labels"]), *nodes, name]
    return [header, *([a, *row] for a, row in zip(header[1:], rows, strict=True))], truth


def links_with_subtotals(r):
    """Return a random edge list with subtotal rows, as in a pivot table, and the network that it describes."""
    links, truth = link_rows(r)
    label, rows = r.choice(["{} Total", "Total {}", "{} Ergebnis", "{} Average", "Subtotal"]), []
    for source in sorted({a for a, _ in links}):
        group = [[a, b, 1] for a, b in links if a == source]
        rows += [*group, [label.format(source), "", len(group)]]
    return [[*r.choice(KNOWN_ENDS[:3]).split(","), "Count"], *rows, ["Grand Total", "", len(links)]], truth


WITH_RIVALS = (
    *(matrix_with_totals, links_with_subtotals),
    *(pairs_with_states, routing_table, arrows_with_text, positions_with_a_unit),
    *(stacked_matrix, positions_with_neighbours, marked_matrix, pandas_header, counted_losses),
)
"""The kinds in which a column or some text changes the network, although a reader might leave it out."""

KINDS = (
    named_links,
    unknown_links,
    bare_links,
    named_positions,
    unknown_positions,
    bare_positions,
    movements,
)


def as_text(r, rows):
    """The rows with any separator, perhaps below a caption."""
    is_plain = all(
        cell != "" and " " not in str(cell) and "#" not in str(cell) for row in rows for cell in row
    )
    out, separator = io.StringIO(), r.choice(",;\t " if is_plain else ",;\t")
    out.write(r.choice(["", "", "", "# measured in March\n"]))
    csv.writer(out, delimiter=separator, lineterminator=r.choice(["\n", "\r\n"])).writerows(rows)
    return out.getvalue().encode()


def as_workbook(**sheets):
    book, out = openpyxl.Workbook(), io.BytesIO()
    book.remove(book.active)
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    book.save(out)
    return out.getvalue()


def random_workbook(r):
    """The sheet with the network, among sheets of settings, of text and of the nodes' positions."""
    rows, truth = r.choice(KINDS[:4])(r)
    others = {
        "Settings": [["Range", 30], ["Nodes", r.randint(3, 9)], ["Seed", r.randint(3, 9)]],
        "Read me": [["The network of the farm"], ["Ask Ann for details"]],
        "Stock": [["part", "count", "price"], *([word, r.randint(1, 9), 2.5] for word in WORDS[:4])],
    }
    if truth.links:
        others["Nodes"] = [["id", "x", "y"], *position_rows(r, sorted(truth.nodes))[0]]
    sheets = [("Data", rows), *r.sample(sorted(others.items()), r.randint(1, 3))]
    r.shuffle(sheets)
    return as_workbook(**dict(sheets)), truth
