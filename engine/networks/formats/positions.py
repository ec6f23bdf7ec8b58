"""The format of positions, until the registry takes `TABLES`."""

from engine.networks.formats.tables import TABLES

POSITIONS = TABLES[1]
