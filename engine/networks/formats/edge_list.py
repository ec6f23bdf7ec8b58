"""The format of edge lists, until the registry takes `TABLES`."""

from engine.networks.formats.tables import TABLES

EDGE_LIST = TABLES[0]
