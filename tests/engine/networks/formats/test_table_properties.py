"""Tests that tables written by NetworkX and pandas are never misread, and that other text is never read as a network."""

import cProfile
import inspect
import io
import pstats
from pathlib import Path
from random import Random

import networkx as nx
import numpy as np
import pandas as pd
import pytest

from engine.core.errors import ScenarioError
from engine.networks.formats.format import UnclearFormat
from engine.scenario.read_file import open_file
from tests.engine.support import long_unless

pytestmark = pytest.mark.slow

SEEDS = range(30)
NAMES = (lambda k: k, lambda k: k + 1, lambda k: f"n{k}", lambda k: f"10.0.0.{k}", lambda k: f"Sensor {k}")


def random_graph(seed, blanks):
    r = Random(seed)
    n = r.choice([3, 4, 5, 8, 20])
    graph = nx.gnm_random_graph(n, r.randint(n - 1, 2 * n), seed=seed)
    graph.remove_nodes_from(list(nx.isolates(graph)))
    for a, b in graph.edges:
        graph.edges[a, b]["weight"] = r.randint(1, 9) if seed % 2 else round(r.uniform(0.1, 9), 2)
    return nx.relabel_nodes(nx.convert_node_labels_to_integers(graph), r.choice(NAMES[: 5 if blanks else 4]))


def written(write, *args, **options):
    """Call a function that writes to a file, given as its last positional argument, and return the bytes."""
    out = io.BytesIO()
    write(*args, out, **options)
    return out.getvalue()


def matrix(graph, fmt, divider):
    out = io.BytesIO()
    np.savetxt(out, nx.to_numpy_array(graph, weight=None if fmt == "%d" else "weight"), fmt, divider)
    return out.getvalue()


def edge_frame(graph, **options):
    return written(nx.to_pandas_edgelist(graph).to_csv, **options)


WRITERS = {
    "edgelist": lambda g, d: written(nx.write_edgelist, g, delimiter=d),
    "bare edgelist": lambda g, d: written(nx.write_edgelist, g, delimiter=d, data=False),
    "weighted edgelist": lambda g, d: written(nx.write_weighted_edgelist, g, delimiter=d),
    "adjlist": lambda g, d: written(nx.write_adjlist, g, delimiter=d),
    "adjlist without header": lambda g, d: "\n".join(nx.generate_adjlist(g, d)).encode(),
    "multiline adjlist": lambda g, d: written(nx.write_multiline_adjlist, g, delimiter=d),
    "frame": lambda g, d: edge_frame(g, sep=d, index=False),
    "frame with index": lambda g, d: edge_frame(g, sep=d),
    "frame for Excel": lambda g, d: edge_frame(g, sep=d, decimal=",", encoding="utf-16", quoting=1),
    "frame of pairs": lambda g, d: written(pd.DataFrame(list(g.edges)).to_csv, sep=d),
    "named matrix": lambda g, d: written(nx.to_pandas_adjacency(g).to_csv, sep=d),
    "matrix below names": lambda g, d: written(nx.to_pandas_adjacency(g).to_csv, sep=d, index=False),
    "matrix": lambda g, d: matrix(g, "%d", d),
    "weighted matrix": lambda g, d: matrix(g, "%.18e", d),
}


@pytest.mark.parametrize("divider", [" ", ",", long_unless(False, ";"), long_unless(False, "\t")])
@pytest.mark.parametrize("writer", WRITERS)
def test_an_exported_graph_is_read_unchanged_or_reported_as_ambiguous(writer, divider):
    unclear = 0
    for seed in SEEDS:
        graph = random_graph(seed, blanks=divider != " ")
        if writer in ("matrix", "weighted matrix"):
            graph = nx.convert_node_labels_to_integers(graph)
        data = WRITERS[writer](graph, divider)
        try:
            back = open_file(data).network.topology
        except UnclearFormat:
            unclear += 1
            continue
        assert {node.id for node in back.nodes} == set(map(str, graph)), data
        assert set(map(frozenset, back.links)) == {frozenset(map(str, link)) for link in graph.edges}, data
    assert unclear <= len(SEEDS) // 5


@pytest.mark.parametrize("options", [{}, {"sep": ";", "decimal": ","}, {"sep": "\t", "index": False}])
def test_positions_exported_by_pandas_are_read_unchanged(options):
    for seed in SEEDS:
        r = Random(seed)
        name, digits = r.choice(NAMES), r.randint(0, 4)
        rows = [(str(name(k)), *(round(r.uniform(-200, 200), digits) for _ in "xy")) for k in range(6)]
        data = written(pd.DataFrame(rows, columns=["id", "x", "y"]).to_csv, **options)
        assert [(node.id, node.x, node.y) for node in open_file(data).network.topology.nodes] == rows


def assert_no_network(text):
    try:
        found = open_file(text.encode())
    except ScenarioError:
        return
    pytest.fail(f"read as {found.network.format}:\n{text}")


@pytest.mark.parametrize("source", ["prose", "code"])
def test_prose_and_source_code_are_never_read_as_a_network(source):
    if source == "prose":
        text = (Path(nx.__file__).parent / "algorithms/smallworld.py").read_text("utf-8").split('"""')[1]
        text += "\n".join(
            inspect.getdoc(f).split("\nParameters")[0] for f in (nx.pagerank, nx.hits, nx.k_core)
        )
    else:
        text = inspect.getsource(inspect)
    lines = [line for line in text.splitlines() if line.strip()]
    r = Random(source)
    for _ in range(200):
        start = r.randrange(len(lines) - 4)
        assert_no_network("\n".join(lines[start : start + r.randint(4, 30)]))


@pytest.mark.parametrize(
    "line",
    [
        "2024-03-0{k} 12:00:0{k} INFO node {n} joined",
        "2024-03-0{k}T12:00:0{k},{n}",
        "12:00:0{k} {n}",
        "INFO started{n}",
        "[{k}.{n}] eth0: link up",
        '10.0.0.{n} - - [01/Mar/2024:12:00:0{k}] "GET / HTTP/1.1" 200 {n}',
        "sent {n} bytes from a to b",
        "import module{n}",
        "x{k} = {n}",
        "key{k}: {n}",
        "f({k}, {n});",
        "Dear reader, this is line {k} of a short letter.",
    ],
)
def test_log_files_and_settings_files_are_never_read_as_a_network(line):
    for seed in SEEDS:
        r = Random(seed)
        assert_no_network("\n".join(line.format(k=k, n=r.randrange(200)) for k in range(1, r.randint(3, 9))))


@pytest.mark.parametrize(
    "text",
    [
        lambda n: "".join(f"{k} {k + 1} 0.5\n" for k in range(n)),
        lambda n: "source;target\n" + "".join(f"n {k};n {k + 1}\n#{k};n {k}\n" for k in range(n)),
        lambda n: "".join(f"{k} -> {k + 1}\n" for k in range(n)),
        lambda n: "".join(f"n{k} n{(k + 1) % n} n{(k + 2) % n}\n" for k in range(n)),
    ],
)
def test_the_number_of_function_calls_grows_linearly_with_the_table(text):
    def calls(n):
        with cProfile.Profile() as profile:
            open_file(text(n).encode())
        return pstats.Stats(profile).total_calls

    calls(10)  # compiles the patterns
    assert calls(3_000) < 11 * calls(300)
