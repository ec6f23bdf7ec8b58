"""This package describes the protocols, networks and file formats that the HTTP API and the command line offer."""
