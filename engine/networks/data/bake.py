"""Write the built-in networks' JSON from their sources: `python -m engine.networks.data.bake SOURCES`.

SOURCES is a folder with `freifunk-leipzig.json`, `freifunk-bremen.json`, `freifunk-munich.json` (from
mwarning/meshnet-lab, data/freifunk), `meshnet-17.json` (the same, data/basics/17_node_mesh_network.json),
`iotlab-grenoble-m3.csv` and `iotlab-lille-m3.csv` (id, x_m, y_m, z_m of the motes, from
openwsn-berkeley/mercator). Run by hand; the result is committed.

The cities omit meshnet-lab's artificial node `ic-0`, and the routers' real names and coordinates. Their drawings spread
the routers out, with north at the top. Link qualities are rounded to three digits. The links of `mesh-17` are renumbered,
and its nodes named A to Q, to match the source's drawing. IoT-LAB nodes directly above one another are drawn 0.3 m apart.
"""

import csv
import json
import math
import sys
from pathlib import Path
from typing import Any

from engine.networks.data.mapped import draw_mapped
from engine.networks.layout import lay_out
from engine.networks.network import components, sorted_links
from engine.networks.packing import pack

HERE = Path(__file__).parent
SCALE = 40.0


def freifunk(source: Path) -> dict[str, Any]:
    """Return the ids, names, drawing and links of a Freifunk city network, with the links' transmit qualities.

    Many routers are in private homes and are named after the address, so their names and coordinates are left out.
    `ic-0`, which meshnet-lab adds to join separate segments, is not a router and is left out.
    """
    data = json.loads(source.read_text("utf-8"))
    ids = [str(node["id"]) for node in data["nodes"]]
    index = {name: i for i, name in enumerate(ids)}
    quality_by_link = {}
    for link in data["links"]:
        a, b = index.get(str(link["source"])), index.get(str(link["target"]))
        if a is None or b is None:
            continue
        # "tq" is the transmit quality that each end reports. A link is stored with its smaller node index first.
        there, back = (round(float(link.get(k) or 0.0), 3) for k in ("source_tq", "target_tq"))
        quality_by_link[min(a, b), max(a, b)] = (there, back) if a < b else (back, there)
    links = sorted(quality_by_link)
    # The source has the latitude in "x" and the longitude in "y".
    coordinates = [(node["y"], node["x"]) if "x" in node else None for node in data["nodes"]]
    x, y = _draw_city(len(ids), links, coordinates)
    return {
        "nodes": ids,
        "names": [f"R{i}" for i in ids],
        "x": x,
        "y": y,
        "links": links,
        "quality": [quality_by_link[link] for link in links],
    }


def _draw_city(
    n: int, links: list[tuple[int, int]], where: list[tuple[float, float] | None]
) -> tuple[list[float], list[float]]:
    """Return x and y of all nodes, with the components side by side. `where` has longitudes and latitudes."""
    adjacency: list[list[int]] = [[] for _ in range(n)]
    for i, j in links:
        adjacency[i].append(j)
        adjacency[j].append(i)
    latitudes = sorted(p[1] for p in where if p is not None)
    # A degree of longitude is shorter than a degree of latitude by the cosine of the (median) latitude.
    longitude_scale = math.cos(math.radians(latitudes[len(latitudes) // 2]))
    parts = components(n, adjacency)
    drawings = []
    for part in parts:
        local_index = {v: k for k, v in enumerate(part)}
        local_adjacency = [[local_index[w] for w in adjacency[v]] for v in part]
        drawings.append(
            draw_mapped(
                local_adjacency, [(p[0] * longitude_scale, p[1]) if (p := where[v]) else None for v in part]
            )
        )
    x, y = [0.0] * n, [0.0] * n
    # `pack` gives each component's drawing an offset at which it overlaps no other.
    for part, points, (ox, oy) in zip(parts, drawings, pack(drawings), strict=True):
        for v, (px, py) in zip(part, points, strict=True):
            x[v], y[v] = round((px + ox) * SCALE, 1), round((py + oy) * SCALE, 1)
    return x, y


def mesh17(source: Path) -> dict[str, Any]:
    """The 17-node mesh, its nodes called A … Q.

    The file lists its nodes from 0000 and links them from 0001: a link's 0001 is the first node, A. Read that
    way it has every link of the drawing it was made from; read literally, A is alone and 0011 does not exist.
    """
    data = json.loads(source.read_text("utf-8"))
    ends = ((int(link["source"], 16) - 1, int(link["target"], 16) - 1) for link in data["links"])
    links = sorted_links(ends)
    x, y = lay_out(len(data["nodes"]), links)
    return {"nodes": [node["name"] for node in data["nodes"]], "x": x, "y": y, "links": links}


def iotlab(source: Path) -> dict[str, Any]:
    """Return a testbed's positions in metres. Stacked motes are drawn 0.3 m apart, so that both can be clicked."""
    with source.open(encoding="utf-8") as lines:
        rows = list(csv.DictReader(lines))
    motes_at: dict[tuple[float, float], int] = {}
    x = []
    for row in rows:
        point = (float(row["x_m"]), float(row["y_m"]))
        x.append(round(point[0] + 0.3 * motes_at.get(point, 0), 3))
        motes_at[point] = motes_at.get(point, 0) + 1
    top = max(float(row["y_m"]) for row in rows)
    return {
        "nodes": [row["id"] for row in rows],
        "x": x,
        # Drawn y grows downwards, the testbed's upwards.
        "y": [round(top - float(row["y_m"]), 3) for row in rows],
        "z": [float(row["z_m"]) for row in rows],
    }


def main(sources: Path) -> None:
    """Write every network."""
    for name in ("leipzig", "bremen", "munich"):
        _write(name, freifunk(sources / f"freifunk-{name}.json"))
    _write("mesh-17", mesh17(sources / "meshnet-17.json"))
    for name in ("grenoble", "lille"):
        _write(f"iotlab-{name}", iotlab(sources / f"iotlab-{name}-m3.csv"))


def _write(name: str, data: dict[str, Any]) -> None:
    """Write a network with one field on each line, so that a diff shows which field has changed."""
    columns = [
        f"{json.dumps(k)}:{json.dumps(v, ensure_ascii=False, separators=(',', ':'))}" for k, v in data.items()
    ]
    (HERE / f"{name}.json").write_text("{\n" + ",\n".join(columns) + "\n}\n", "utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
