"""Writes GraphML and GML with NetworkX. `own_files` defines the attributes that only Ringcast reads."""

from io import BytesIO
from typing import TYPE_CHECKING

from engine.networks.explicit import OWN_KEYS, to_explicit
from engine.networks.formats.own_files import OWN_UNIT, graph_attributes, link_attributes, own_unit
from engine.networks.geo_origin import GeoOrigin
from engine.networks.network import Network

if TYPE_CHECKING:
    import networkx as nx


def write_graphml(network: Network) -> str:
    """Return the network as GraphML."""
    import networkx as nx  # slow to import, and missing in the standalone HTML file

    file = BytesIO()
    nx.write_graphml_xml(_graph(network), file, named_key_ids=True)
    return file.getvalue().decode()


def write_gml(network: Network) -> str:
    """Return the network as GML, with the nodes' ids as labels."""
    import networkx as nx

    return "\n".join([*nx.generate_gml(_graph(network)), ""])


def _graph(network: Network) -> nx.Graph[str]:
    """Return a graph with all attributes. Each link leads from the earlier node, which is how NetworkX writes edges."""
    import networkx as nx

    topology, origin = to_explicit(network), network.origin
    graph: nx.Graph[str] = nx.Graph()
    graph.graph.update({OWN_UNIT: own_unit(network)} | graph_attributes(topology))
    for node, (x, y) in zip(topology.nodes, network.true_points(), strict=True):
        values = {"x": x, "y": y} | node.model_dump(include={"z", *OWN_KEYS}, exclude_none=True)
        if isinstance(origin, GeoOrigin) and not origin.globe:
            values["latitude"], values["longitude"] = origin.place(x * network.unit_m, y * network.unit_m)
        # GraphML declares an attribute once for each type, so whole numbers must be floats too.
        values = {key: value if isinstance(value, str) else float(value) for key, value in values.items()}
        graph.add_node(node.id, name=node.name or node.id, **values)
    for k, (i, j) in enumerate(network.links):
        graph.add_edge(
            network.ids[i], network.ids[j], **link_attributes(topology, k) if topology.links else {}
        )
    return graph
